"""List the jobs that `reproduce` would start, without running them.

`outagefl why` explains why they are needed, and `outagefl estimate` predicts their cost.
"""

import argparse
import subprocess
from dataclasses import replace

from outagefl.commands.common.arguments import show
from outagefl.commands.common.launch import add_launch, prepare
from outagefl.commands.common.missing_sources import without_missing_files

add_arguments = add_launch


def execute(arguments: argparse.Namespace) -> int:
    """Show Snakemake's dry run; returns its exit status."""
    launch = prepare(arguments)
    if launch.project.config.offline and not launch.is_partial:
        remaining = without_missing_files(launch.project, launch.project.plan())
        for warning in remaining.warnings:
            show(warning)
        launch = replace(launch, project=remaining.project)
    return subprocess.call(launch.command("--dry-run"))
