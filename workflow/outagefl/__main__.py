"""Reproduce federated-learning papers about unreliable clients and links."""

import argparse
import logging
import signal
import sys
from pathlib import Path

from outagefl import __version__
from outagefl.commands import (
    archive,
    check,
    claims,
    costs,
    describe,
    doctor,
    dry_run,
    estimate,
    evidence,
    init,
    new,
    orphans,
    rank,
    record,
    repeat,
    report,
    reproduce,
    results,
    run,
    verify,
    watch,
    why,
)
from outagefl.commands.common.arguments import enter, with_study_flags
from outagefl.errors import OutageflError
from outagefl.execution.orchestration.job_log import format_error
from outagefl.terminal import allow_any_file_name, print_any_text

COMMANDS = (
    reproduce,
    rank,
    new,
    check,
    init,
    doctor,
    estimate,
    dry_run,
    why,
    watch,
    results,
    claims,
    report,
    describe,
    verify,
    archive,
    record,
    repeat,
    evidence,
    orphans,
    costs,
    run,
)
EXAMPLES = """examples:
  outagefl reproduce                       a demonstration of all papers: minutes, offline
  outagefl estimate --scale laptop         what a larger scale would take
  outagefl doctor --scale paper            whether it will work here; on a cluster with --profile
  outagefl reproduce --scale laptop --study sfg --local emnist=/data/gzip.zip
  outagefl rank --trace my.csv             which rule suits your fleet
  outagefl new mine                        a study of your own; then: outagefl reproduce mine
  outagefl COMMAND --help                  the flags of a command

Results go to results/ in the current folder. Your settings go into config/local.yaml."""


def command_line() -> argparse.ArgumentParser:
    """The parser of all commands."""
    common = argparse.ArgumentParser(add_help=False)
    common.add_argument("--version", action="version", version=f"outagefl {__version__}")
    common.add_argument(
        "--directory",
        type=Path,
        default=argparse.SUPPRESS,
        metavar="FOLDER",
        help="work in this folder; relative paths start there",
    )
    layout = argparse.RawDescriptionHelpFormatter
    parser = argparse.ArgumentParser(
        "outagefl", description=__doc__, epilog=EXAMPLES, parents=[common], formatter_class=layout
    )
    subparsers = parser.add_subparsers(title="commands", metavar="COMMAND")
    for command in COMMANDS:
        description = command.__doc__ or ""
        summary = description.partition("\n")[0].rstrip(".")
        subparser = subparsers.add_parser(
            command.__name__.rpartition(".")[2].replace("_", "-"),
            help=summary[:1].lower() + summary[1:],
            description=description,
            parents=[common],
            formatter_class=layout,
        )
        command.add_arguments(subparser)
        subparser.set_defaults(execute=command.execute)
    return parser


def main() -> int:
    """Parse the command line and execute the command; a user's mistake ends in one line and exit status 1."""
    allow_any_file_name()
    print_any_text()
    parser = command_line()
    logging.basicConfig(level=logging.INFO, format="%(message)s", stream=sys.stderr)
    logging.getLogger("fontTools").setLevel(logging.WARNING)  # it tells of every glyph in a PDF
    try:
        arguments, unparsed = parser.parse_known_args()
        arguments = parser.parse_args(with_study_flags(sys.argv[1:], arguments, unparsed))
        if "execute" not in arguments:
            parser.exit(2, parser.format_help())
        if "directory" in arguments:
            enter(arguments.directory, create="creates_directory" in arguments)
        status: int = arguments.execute(arguments)
    except OutageflError as error:
        sys.exit(f"outagefl: {error}")
    except OSError as error:  # the machine's, such as a full disk
        sys.exit(f"outagefl: {format_error(error)}")
    except KeyboardInterrupt:
        print("outagefl: interrupted", file=sys.stderr)
        return 128 + signal.SIGINT
    return status


if __name__ == "__main__":
    sys.exit(main())
