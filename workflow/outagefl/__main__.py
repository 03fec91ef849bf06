"""Find out whether a federated-learning method for unreliable devices really works."""

import argparse
import ast
import gc
import logging
import signal
import sys
from collections.abc import Container
from importlib import import_module
from itertools import chain
from pathlib import Path

from outagefl import __version__
from outagefl.errors import OutageflError
from outagefl.terminal import allow_any_file_name, print_any_text

NAMES_BY_GROUP = {
    "Reproduce a paper": ("reproduce", "estimate", "doctor"),
    "Compare your own method": ("new", "check"),
    "Choose a rule for your fleet": ("rank",),
    "Read and share results": ("results", "claims", "watch", "archive", "report", "repeat"),
    "Maintenance": ("init", "why", "dry-run", "describe", "verify", "orphans", "costs", "record", "evidence", "run"),
}
NAMES = tuple(chain.from_iterable(NAMES_BY_GROUP.values()))
EXAMPLES = """Examples:
  outagefl reproduce                                       a demonstration: minutes, offline
  outagefl reproduce --scale paper --only dflaa/table_6    one table of a paper
  outagefl new mine && outagefl reproduce mine             your own method; from Python, use outagefl.compare
  outagefl rank --trace my.csv                             which rule suits your fleet
  outagefl COMMAND --help                                  the flags of a command

Results go to results/ in the current folder. Your settings go into config/local.yaml."""


def _summary(name: str) -> str:
    """Return the first line of a command's description, without importing the command."""
    file = Path(__file__).with_name("commands") / f"{name.replace('-', '_')}.py"
    description = ast.get_docstring(ast.parse(file.read_bytes())) or ""
    return description.partition("\n")[0].rstrip(".")


def _overview() -> str:
    """Return the commands by group, each with the first line of its description."""
    lines = [__doc__]
    for title, names in NAMES_BY_GROUP.items():
        lines += ["", f"{title}:"]
        for name in names:
            summary = _summary(name)
            lines.append(f"  {name:<11}{summary[:1].lower()}{summary[1:]}")
    return "\n".join(lines)


def command_line(words: Container[str] = NAMES) -> argparse.ArgumentParser:
    """Return the parser. Only the commands among ``words`` are imported and get their arguments."""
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
    for name in NAMES:
        subparser = subparsers.add_parser(name, parents=[common], formatter_class=layout)
        if name in words:
            command = import_module(f"outagefl.commands.{name.replace('-', '_')}")
            subparser.description = command.__doc__
            command.add_arguments(subparser)
            subparser.set_defaults(execute=command.execute)
    return parser


def main() -> int:
    """Parse the command line and execute the command; a user's mistake ends in one line and exit status 1."""
    gc.set_threshold(50_000)  # imports and plans leave little garbage, and looking for it would take much of their time
    allow_any_file_name()
    print_any_text()
    parser = command_line(sys.argv[1:])
    logging.basicConfig(level=logging.INFO, format="%(message)s", stream=sys.stderr)
    logging.getLogger("fontTools").setLevel(logging.WARNING)  # it tells of every glyph in a PDF
    try:
        arguments, unparsed = parser.parse_known_args()
        from outagefl.commands.common.arguments import enter, with_study_flags  # noqa: PLC0415 (not for --help)

        arguments = parser.parse_args(with_study_flags(sys.argv[1:], arguments, unparsed))
        if "execute" not in arguments:
            parser.exit(2, parser.format_help())
        if "directory" in arguments:
            enter(arguments.directory, create="creates_directory" in arguments)
        status: int = arguments.execute(arguments)
    except OutageflError as error:
        sys.exit(f"outagefl: {error}")
    except OSError as error:  # the machine's, such as a full disk
        from outagefl.execution.orchestration.job_log import format_error  # noqa: PLC0415 (not for --help)

        sys.exit(f"outagefl: {format_error(error)}")
    except KeyboardInterrupt:
        print("outagefl: interrupted", file=sys.stderr)
        return 128 + signal.SIGINT
    return status


if __name__ == "__main__":
    sys.exit(main())
