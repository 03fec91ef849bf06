"""Collect the warnings about a plan's inputs and runs, so that every command can show them below its results."""

import json
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from outagefl.execution.cache.plan import Plan
from outagefl.execution.provenance import input_summaries


def warning_lines(plan: Plan, root: Path) -> list[str]:
    """Return a line for each different warning about the user's data and networks, from the results folder ``root``."""
    of_runs = (f"warning: {warning}" for warning in of_records(_records(plan.runs, root)))
    return list(dict.fromkeys([*input_summaries.warnings(plan, root), *of_runs]))


def closing_lines(plan: Plan, root: Path) -> list[str]:
    """Return the lines that follow the results in a terminal: the assumptions about inputs, then the warnings."""
    return [*dict.fromkeys(input_summaries.assumptions(plan, root)), *warning_lines(plan, root)]


def of_records(records: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return each different warning in the records of runs, with the network and data set that it is about."""
    texts = (
        f"model {record['spec']['model']['kind']!r} on {record['spec']['dataset']['kind']}: {warning}"
        for record in records
        for warning in record.get("warnings", ())
    )
    return list(dict.fromkeys(texts))


def _records(paths: Iterable[str], root: Path) -> Iterator[Mapping[str, Any]]:
    for path in paths:
        with suppress(OSError, ValueError):  # the run is not finished, or `verify` names its damaged record
            yield json.loads((root / path / "run.json").read_bytes())
