"""List the jobs that `reproduce` would start, without running them.

It counts the jobs of each rule, and `outagefl reproduce -- --dry-run` prints each job with its files and resources.
`outagefl why` explains why they are needed, and `outagefl estimate` predicts their cost.
"""

import argparse
import subprocess
from dataclasses import replace

from outagefl.commands.common.arguments import show
from outagefl.commands.common.launch import add_launch, prepare
from outagefl.commands.common.missing_sources import without_missing_files

TABLE = "Job stats:\n"
DETAILS = (
    "To see each job with its files and resources, give the same flags to `outagefl reproduce`, then `-- --dry-run`."
)
add_arguments = add_launch


def execute(arguments: argparse.Namespace) -> int:
    """Show the summary of Snakemake's dry run; returns its exit status."""
    launch = prepare(arguments)
    if launch.project.config.offline and not launch.is_partial:
        remaining = without_missing_files(launch.project, launch.project.plan())
        for warning in remaining.warnings:
            show(warning)
        launch = replace(launch, project=remaining.project)
    command = launch.command("--dry-run", "--quiet", "rules", "host")
    done = subprocess.run(command, stdout=subprocess.PIPE, encoding="utf-8", errors="replace", check=False)
    output = done.stdout.rstrip()
    if not done.returncode and output.count(TABLE) > 1:
        # Snakemake ends by repeating its table, with remarks that refer to the jobs which it has not printed.
        output = output.rpartition(TABLE)[0] + DETAILS
    if output:
        show(output)
    return done.returncode
