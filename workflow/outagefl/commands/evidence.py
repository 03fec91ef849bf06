"""Write the few files of a scale's results that a repository should keep.

These are the claims, each run's score, the papers' tables, the configuration, the headline effects by length of
training, and figures of your choice. Other files in the folder stay. `outagefl record` keeps the runs.
"""

import argparse
import tempfile
from pathlib import Path

from outagefl.analysis.report.shipped import ORIGIN
from outagefl.commands.common.arguments import add_folder, require_output_outside, results_folder, show
from outagefl.commands.common.signals import sigterm_as_interrupt
from outagefl.commands.verify import SHOWN, check, format_faults
from outagefl.errors import ConfigError, DataError


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    add_folder(parser)
    parser.add_argument("--output", type=Path, default=Path("evidence"), help="the folder; default: %(default)s")
    what = "a figure to keep, as STUDY/EXPERIMENT/FIGURE or, for a paper's own, STUDY/FIGURE; may be repeated"
    parser.add_argument("--figure", action="append", default=[], help=what)
    what = "results of another scale, such as results/quick, whose effects are shown too; may be repeated"
    parser.add_argument("--beside", type=Path, action="append", default=[], metavar="FOLDER", help=what)


@sigterm_as_interrupt()
def execute(arguments: argparse.Namespace) -> int:
    """Verify the results, and replace the files only when all are made."""
    folder = results_folder(arguments)
    output = arguments.output.resolve()
    require_output_outside(arguments.output, folder.absolute().parent)
    from outagefl.analysis.steps.stored.evidence import write_evidence  # noqa: PLC0415 (Matplotlib takes a second)

    checked, faults = check(folder)
    if faults:
        show(format_faults(checked, faults, SHOWN))
        raise DataError(f"{folder}: not recorded, because of the problems listed above")
    output.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=output.parent) as scratch:
        write_evidence(folder.absolute(), Path(scratch), arguments.figure, arguments.beside)
        made = sorted(Path(scratch).iterdir())
        for file in made:
            if (output / file.name).exists() and not (output / ORIGIN).exists():
                raise ConfigError(
                    f"--output: {arguments.output / file.name} exists (expected: a new folder, or one that `outagefl "
                    "evidence` wrote)"
                )
        output.mkdir(exist_ok=True)
        for file in made:
            file.replace(output / file.name)
    show("\n".join(str(arguments.output / file.name) for file in made))
    return 0
