"""Write docs/reference/commands.md from the parser of the command line. Call it as ``make options``."""

import argparse
import re
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from pathlib import Path

from outagefl.__main__ import NAMES_BY_GROUP, command_line
from outagefl.commands.common import file_options
from outagefl.commands.common.arguments import add_config, add_folder
from outagefl.commands.common.launch import add_launch

PAGE = Path("docs/reference/commands.md")
HEAD = """# Commands

This page lists every command of `outagefl` with its arguments. `make options` generates it from the texts that
`outagefl COMMAND --help` prints. In a clone, run `.venv/bin/outagefl` or activate `.venv` first; `make help` lists the
shortcuts that the Makefile offers.

`reproduce` trains what a study lacks and writes its report, and `rank` does the same for a study that it builds from
your trace. `results` prints that summary again. `archive` packs results for others, who rebuild the report without
training by `report`, and train one run again by `repeat`. Most users need nothing under *Maintenance*.

Results go to `results/` in the current folder, and settings come from [`config/local.yaml`](../../config/README.md).
"""
# Heading → the function that declares a set of shared arguments. A set may include an earlier one.
SHARED: dict[str, Callable[[argparse.ArgumentParser], None]] = {
    "Configuration flags": add_config,
    "Workflow flags": add_launch,
    "Reader flags": partial(file_options.add_options, flags=("trace", "images", "data")),
    "Results folder": add_folder,
}
Row = tuple[str, str]  # an argument as it is typed, and its help


def page() -> str:
    """Return the Markdown page that lists all commands."""
    parser = command_line()
    [subparsers] = (action for action in parser._actions if isinstance(action, argparse._SubParsersAction))
    general = _rows(parser)
    shared = _shared_rows()
    lines = [HEAD]
    first_of_group = {names[0]: title for title, names in NAMES_BY_GROUP.items()}
    for name, command in subparsers.choices.items():
        if name in first_of_group:
            lines.append(f"## {first_of_group[name]}\n")
        lines += [f"### outagefl {name}\n", f"{_markdown(command.description.strip())}\n"]
        rows = [row for row in _rows(command) if row not in general]
        if taken := [_reference(title, group, rows) for title, group in shared.items() if set(group) & set(rows)]:
            *others, last = taken
            lines.append(f"It takes {', '.join(others)}{' and ' if others else ''}{last}.\n")
        lines += _table([row for row in rows if not any(row in group for group in shared.values())])
    lines.append("## Shared arguments\n")
    for title, rows in {"Flags of every command": general, **shared}.items():
        lines += [f"### {title}\n", *_table(rows)]
    return "\n".join(lines).rstrip() + "\n"


def _reference(title: str, group: list[Row], rows: list[Row]) -> str:
    """Link to a set of shared arguments. If a command's ``rows`` have only some of them, name those instead."""
    anchor = title.lower().replace(" ", "-")
    if set(group) <= set(rows):
        return f"the [{title.lower()}](#{anchor})"
    usages = " ".join(usage for usage, meaning in group if (usage, meaning) in rows)
    return ", ".join(f"[`{flag}`](#{anchor})" for flag in re.findall(r"--[\w-]+", usages))


def _shared_rows() -> dict[str, list[Row]]:
    """Return the rows of each set of shared arguments, without those that an earlier set has."""
    shared: dict[str, list[Row]] = {}
    for title, declare in SHARED.items():
        parser = argparse.ArgumentParser(add_help=False)
        declare(parser)
        shared[title] = [row for row in _rows(parser) if not any(row in earlier for earlier in shared.values())]
    return shared


def _rows(parser: argparse.ArgumentParser) -> list[Row]:
    """Return a row for each argument that the parser's help shows, except for ``--help`` itself."""
    rows = []
    for action in parser._actions:
        if action.help == argparse.SUPPRESS or isinstance(action, argparse._HelpAction | argparse._SubParsersAction):
            continue
        meaning = (action.help or "") % vars(action)
        if isinstance(action, argparse._VersionAction):
            meaning = "print the version"
        is_required = action.required and bool(action.option_strings)
        rows.append((_usage(action), meaning + " (required)" * is_required))
    return rows


def _usage(action: argparse.Action) -> str:
    """Return an argument as it is typed, such as ``--scale NAME``. Optional positional arguments get brackets."""
    value = "|".join(action.choices) if action.choices else str(action.metavar or action.dest.upper())
    if action.nargs == "*":
        value += " …"
    if not action.option_strings:
        return f"[{value}]" if action.nargs in ("?", "*") else value
    flags = ", ".join(action.option_strings)
    return flags if action.nargs == 0 else f"{flags} {value}"


def _table(rows: Iterable[Row]) -> Iterator[str]:
    """Yield a table of arguments, or nothing if there are none."""
    # Markdown processors disagree about a bar within code in a table, so a slash separates alternatives.
    lines = [f"| `{usage.replace('|', '/')}` | {_markdown(meaning)} |" for usage, meaning in rows]
    if lines:
        yield from ("| argument | meaning |", "|---|---|", *lines, "")


def _markdown(text: str) -> str:
    """Set flags and paths with placeholders as code, so that Markdown does not take ``<scale>`` for HTML."""
    return re.sub(r"(`[^`]*`)|(\S*<\w+>\S*[\w/]|\S*<\w+>/?|--[a-z][a-z-]*)", lambda m: m[1] or f"`{m[2]}`", text)


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
