"""List the jobs that `reproduce` would start, without running them.

`outagefl why` explains why they are needed, and `outagefl estimate` predicts their cost.
"""

import argparse
import subprocess

from outagefl.commands.common.launch import add_launch, prepare

add_arguments = add_launch


def execute(arguments: argparse.Namespace) -> int:
    """Show Snakemake's dry run; returns its exit status."""
    return subprocess.call(prepare(arguments).command("--dry-run"))
