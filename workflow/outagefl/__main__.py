"""Find out whether a federated-learning method for unreliable devices really works."""

import argparse
import logging
import signal
import sys
from itertools import chain
from pathlib import Path
from types import ModuleType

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

GROUPS = {
    "Reproduce a paper": (reproduce, estimate, doctor),
    "Compare your own method": (new, check),
    "Choose a rule for your fleet": (rank,),
    "Read and share results": (results, claims, watch, archive, report, repeat),
    "Maintenance": (init, why, dry_run, describe, verify, orphans, costs, record, evidence, run),
}
COMMANDS = tuple(chain.from_iterable(GROUPS.values()))
EXAMPLES = """Examples:
  outagefl reproduce                                       a demonstration: minutes, offline
  outagefl reproduce --scale paper --only dflaa/table_6    one table of a paper
  outagefl new mine && outagefl reproduce mine             your own method; from Python, use outagefl.compare
  outagefl rank --trace my.csv                             which rule suits your fleet
  outagefl COMMAND --help                                  the flags of a command

Results go to results/ in the current folder. Your settings go into config/local.yaml."""


def name_of(command: ModuleType) -> str:
    """Return the name of a command as it is typed."""
    return command.__name__.rpartition(".")[2].replace("_", "-")


def _overview() -> str:
    """Return the commands by group, each with the first line of its description."""
    lines = [__doc__]
    for title, commands in GROUPS.items():
        lines += ["", f"{title}:"]
        for command in commands:
            summary = (command.__doc__ or "").partition("\n")[0].rstrip(".")
            lines.append(f"  {name_of(command):<11}{summary[:1].lower()}{summary[1:]}")
    return "\n".join(lines)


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
        "outagefl", description=_overview(), epilog=EXAMPLES, parents=[common], formatter_class=layout
    )
    subparsers = parser.add_subparsers(metavar="COMMAND", help="one of the commands above")
    for command in COMMANDS:
        subparser = subparsers.add_parser(
            name_of(command), description=command.__doc__, parents=[common], formatter_class=layout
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
