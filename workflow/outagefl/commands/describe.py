"""Plot the data sets, partitions and traces that the studies use.

The command trains nothing. To include other data, set the key `describe`: `--config 'describe=[cifar100, femnist]'`.
"""

import argparse

from outagefl.analysis.figures.engine.missing_fonts import note_on_figures
from outagefl.commands.common.arguments import show
from outagefl.commands.common.launch import add_launch, prepare
from outagefl.commands.results import DESCRIPTIONS, FILES

add_arguments = add_launch


def execute(arguments: argparse.Namespace) -> int:
    """Make the page and say where it is; returns the exit status of Snakemake."""
    launch = prepare(arguments)
    page = launch.project.results / DESCRIPTIONS
    status = launch.run(launch.project.plan(), str(page))
    if not status and page.is_file():
        if note := note_on_figures(page.parent):
            show(note)
        show(f"{page}: {FILES[DESCRIPTIONS]}")
    return status
