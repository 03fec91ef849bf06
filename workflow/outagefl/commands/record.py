"""Add the finished runs of a scale to a folder that is small enough to commit.

Each run keeps its settings, its provenance and its curves as means over the clients. `outagefl report FOLDER` makes the
tables and figures from them without data or training, and `outagefl repeat` checks a single run. Give the flags that
you trained with. You can call the command while training goes on, and again later: it never removes a run. To merge two
such folders, copy one into the other.
"""

import argparse
import logging
from pathlib import Path

from outagefl.commands.common.arguments import RESULTS, add_config, given_settings, require_output_outside, show
from outagefl.commands.common.signals import sigterm_as_interrupt
from outagefl.errors import ConfigError
from outagefl.execution.project import Project
from outagefl.execution.provenance.records import require_readable
from outagefl.execution.store.folders import is_recorded
from outagefl.study.display import counted


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    parser.add_argument("--output", type=Path, default=Path("recorded"), help="the folder; default: %(default)s")
    add_config(parser)


@sigterm_as_interrupt()
def execute(arguments: argparse.Namespace) -> int:
    """Record the runs, and say how many each experiment has."""
    output = arguments.output
    _require_usable(output)
    project = Project.resolve(given_settings(arguments))
    for folder in (RESULTS, output):
        require_readable(folder)
    from outagefl.analysis.steps.stored.record import record_scale  # noqa: PLC0415 (Matplotlib takes a second)

    logging.getLogger("outagefl.execution.provenance.steps").setLevel(logging.WARNING)
    coverage = record_scale(project, output)
    lines = [f"  {name}: {present} of {planned} runs" for name, (present, planned) in coverage.experiments.items()]
    lines = lines or ["  no finished comparison yet"]
    lines += [f"Wrote {file}" for file in coverage.rewritten]
    lines += coverage.notes
    show("\n".join([f"Added {counted(str(coverage.added), 'runs')} to {output}, which now has:", *lines]))
    return 0


def _require_usable(output: Path) -> None:
    """Raise ConfigError unless the folder is new, empty or made by this command."""
    require_output_outside(output, RESULTS)
    if any(output.glob("[!.]*")) and not is_recorded(output):
        raise ConfigError(f"--output: {output} exists (expected: a new folder, or one that `outagefl record` wrote)")
