"""Add the finished runs of a scale to a folder that is small enough to commit.

Each run keeps its settings, its provenance and its curves as means over the clients. `outagefl report FOLDER` makes the
tables and figures from them without data or training, and `outagefl repeat` checks a single run. Give the flags that
you trained with. You can call the command while training goes on, and again later: it never removes a run. To merge two
such folders, copy one into the other. If --output ends in .tar.xz, the runs are packed into one much smaller file, with
the scores of tuning trials in place of their runs, and without the values of single clients.
"""

import argparse
import logging
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from outagefl.commands.common.arguments import RESULTS, add_config, given_settings, require_output_outside, show
from outagefl.commands.common.signals import sigterm_as_interrupt
from outagefl.errors import ConfigError
from outagefl.execution.project import Project
from outagefl.execution.provenance.records import require_readable
from outagefl.execution.store import packed
from outagefl.execution.store.folders import is_recorded
from outagefl.study.display import counted


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    what = f"the folder, or a new file that ends in {packed.SUFFIX}; default: %(default)s"
    parser.add_argument("--output", type=Path, default=Path("recorded"), help=what)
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
    if _is_packed(output):
        with TemporaryDirectory() as scratch:
            coverage = record_scale(project, Path(scratch))
            coverage = replace(coverage, added=packed.pack(Path(scratch), output), rewritten=[])
    else:
        coverage = record_scale(project, output)
    lines = [f"  {name}: {present} of {planned} runs" for name, (present, planned) in coverage.experiments.items()]
    lines = lines or ["  no finished comparison yet"]
    lines += [f"Wrote {file}" for file in coverage.rewritten]
    lines += coverage.notes
    show("\n".join([f"Added {counted(str(coverage.added), 'runs')} to {output}, which now has:", *lines]))
    return 0


def _is_packed(output: Path) -> bool:
    return output.name.endswith(packed.SUFFIX) and not output.is_dir()


def _require_usable(output: Path) -> None:
    """Raise ConfigError unless the output is new, an empty folder, or a folder that this command has made."""
    if _is_packed(output) and output.exists():
        raise ConfigError(f"--output: {output} exists (expected: a new file; --reuse {output} puts its runs into that)")
    require_output_outside(output, RESULTS)
    if any(output.glob("[!.]*")) and not is_recorded(output):
        raise ConfigError(f"--output: {output} exists (expected: a new folder, or one that `outagefl record` wrote)")
