"""Finds or computes the summaries of a plan's data sets and traces. Each is stored in the input's provenance record."""

import logging
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from outagefl import components
from outagefl.data.input_summary import InputSummary
from outagefl.errors import DataError
from outagefl.execution.cache.keys import INPUTS
from outagefl.execution.cache.plan import Plan, make_input
from outagefl.execution.provenance import records
from outagefl.plugins import PACKAGE


def summarise_prepared(what: str, path: Path) -> InputSummary:
    """Compute the summary of a prepared input.

    Args:
        what: ``dataset``, ``trace`` or ``device_table``.
        path: The prepared folder or file.
    """
    from outagefl.data import device_table, trace, trace_summary  # noqa: PLC0415 (keeps NumPy out of planning)
    from outagefl.data.own_files import summarise  # noqa: PLC0415

    if what == "device_table":
        return device_table.summarise(path)
    return trace_summary.summarise(trace.load(path)) if what == "trace" else summarise(path)


def summary_from_record(path: str, root: Path) -> InputSummary | None:
    """Return the summary in an input's record, or None if the record is missing, invalid or too old.

    Args:
        path: The input's path in the plan, which begins with ``inputs/``.
        root: The results folder.
    """
    with suppress(records.InvalidRecordError):
        return InputSummary.of(records.read(root / f"provenance/input/{path.removeprefix('inputs/')}.json").content)
    return None


def stored_summary(plan: Plan, path: str, root: Path) -> InputSummary | None:
    """Return the summary of a stored input, computing it if the input's record has none.

    Args:
        plan: The plan that lists the input.
        path: The input's path in the plan.
        root: The results folder.

    Returns:
        None if the input has not been prepared yet or is damaged.
    """
    with suppress(DataError):  # the job that reads a damaged input reports it
        return summary_from_record(path, root) or summarise_prepared(plan.inputs[path].what, root / path)
    return None


def summarise_source(what: str, settings: Mapping[str, Any], source: Path) -> InputSummary:
    """Prepare an input in a temporary folder, as its job would, and return its summary.

    Args:
        what: ``dataset``, ``trace`` or ``device_table``.
        settings: The kind and the options of the data set or trace.
        source: The file or folder to read.
    """
    with TemporaryDirectory() as folder:
        target = Path(folder, what + INPUTS[what].suffix)
        logging.disable(logging.INFO)  # the summary already holds what the reader would log
        try:
            make_input(what, {what: settings}, {"source": source}, target)
        finally:
            logging.disable(logging.NOTSET)
        return summarise_prepared(what, target)


def local_inputs(plan: Plan) -> Iterator[str]:
    """Yield the paths of the plan's data sets and traces that are read from the user's own files."""
    return (path for path, planned in plan.inputs.items() if planned.source and plan.sources[planned.source].local)


def own_inputs(plan: Plan) -> Iterator[str]:
    """Yield the paths of the plan's data sets and traces that come from the user's files, objects or plug-ins."""
    for path, planned in plan.inputs.items():
        if planned.source and (
            plan.sources[planned.source].local or not has_packaged_reader(planned.what, planned.source)
        ):
            yield path


def has_packaged_reader(what: str, kind: str) -> bool:
    """Return whether a kind of data set or trace is read by this package, and not by a user's code."""
    file = components.source_file(what, kind)
    return PACKAGE in file.parents if file else components.is_fallback(what, kind)


def warnings(plan: Plan, root: Path, *, with_assumptions: bool = False) -> Iterator[str]:
    """Yield a line for each warning about the user's sources, and on request a note for each assumption."""
    for path in own_inputs(plan):
        if summary := stored_summary(plan, path, root):
            name = name_of(plan, path)
            if with_assumptions:
                yield from (f"note: {name}: {text}" for text in summary.assumptions)
            yield from summary.warning_lines(name)


def name_of(plan: Plan, path: str) -> str:
    """Return the name of an input's source for messages: that of the user's file, or else that in the catalog."""
    source = plan.sources[str(plan.inputs[path].source)]
    return (file_name(source.local) if source.local else "") or source.name


def file_name(path: Path) -> str:
    """Return the last part of a path, with bytes that are not valid UTF-8 replaced so that it can be written."""
    return path.name.encode(errors="surrogateescape").decode(errors="replace")


def local_names(plan: Plan) -> dict[str, str]:
    """Map the name of each local source to the name of the user's file or folder, without its path."""
    return {str(plan.inputs[path].source): name_of(plan, path) for path in local_inputs(plan)}
