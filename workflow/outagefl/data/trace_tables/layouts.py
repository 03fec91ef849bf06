"""Tell the layout of a table, and read it by that."""

import re
from dataclasses import replace

import numpy as np

from outagefl.data.tables.cells import Cells
from outagefl.data.tables.delimited import TOP
from outagefl.data.trace_tables import doubts, events, intervals, link_names, links, matrices, times
from outagefl.data.trace_tables.columns import PARTS, Columns
from outagefl.data.trace_tables.names import is_index, is_vague_id, role_of
from outagefl.data.trace_tables.spans import Spans
from outagefl.data.trace_tables.states import NO_STATE, looked_up
from outagefl.errors import DataError

READERS = {
    "intervals": intervals.read,
    "events": events.read,
    "times_by_devices": matrices.times_by_devices,
    "devices_by_times": matrices.devices_by_times,
}
LABELS = {"times_by_devices": "time", "devices_by_times": "device"}  # what the first column of a matrix holds


def read_spans(columns: Columns) -> Spans:
    """Read a table in the layout that is given, or else that its columns have."""
    links.require_no_links(columns)
    layout = columns.options.layout or _layout(columns)
    if layout in LABELS and LABELS[layout] not in columns and _has_labels(columns):
        columns.candidates[LABELS[layout]] = [min(columns.left)]
    link_names.require_no_link_names(columns, layout)
    options = columns.options
    if layout in LABELS and options.intervals == "offline":
        raise _unused(columns, layout, "intervals", options.intervals)
    if options.rows and (layout == "intervals" or (layout in LABELS and options.rows == "overlapping")):
        raise _unused(columns, layout, "rows", options.rows)
    if options.empty_cells and layout == "intervals":
        raise _unused(columns, layout, "empty_cells", options.empty_cells)
    if layout not in LABELS:
        doubts.require_device_column(columns, layout)
    columns.inferred["layout"] = layout
    spans = READERS[layout](columns)
    if layout == "intervals" and options.longest_gap_minutes:
        raise _unused(columns, layout, "longest_gap_minutes", options.longest_gap_minutes)
    for role, name in options.columns.items():
        if columns.left & columns.of_roles(role):
            raise _unused(columns, layout, f"{role}_column", name)
    columns.warn_of_the_rest()
    return spans


def _unused(columns: Columns, layout: str, option: str, value: object) -> DataError:
    return DataError(
        f"{columns.table.source}: trace.{option}: {value!r} does not apply to the layout {layout}; set trace.layout, "
        "or remove the option"
    )


def _layout(columns: Columns) -> str:
    if "time" in columns.options.columns and "start" in columns:
        return "events"
    if columns.candidates.keys() == {"device", "start", "state"} and len(columns.left) == 3:  # a state since then
        columns.candidates["time"] = columns.candidates.pop("start")
    if doubts.may_be_samples(columns) and (columns.options.longest_gap_minutes or columns.options.rows):
        return "events"
    if any(role in columns for role in ("start", "end", "duration")):
        return "intervals"
    of_times = columns.of_roles("time", "zone", *PARTS)
    if of_times:
        others = [column for column in columns.of_matrix() if column not in of_times]
        # One of the devices of a matrix may be called phone.
        is_matrix = "device" not in columns or (len(others) > 1 and _share_of_states(columns, others) == 1)
        is_matrix &= "state" not in columns and _may_be_states(columns, others)
        return "times_by_devices" if is_matrix else "events"
    return _layout_without_times(columns)


def _layout_without_times(columns: Columns) -> str:
    has_labels = _has_labels(columns)
    others = columns.of_matrix()[has_labels:]
    if "state" in columns or _share_of_states(columns, others) <= 0.5:
        return "events" if "state" in columns else "intervals"  # which names the column that is missing
    across = _kind(matrices.header(columns.table, others))
    down = _kind(columns.table.cells(min(columns.left))) if has_labels else None
    if has_labels and columns.candidates.get("device") == [min(columns.left)]:
        name = columns.table.names[min(columns.left)]
        if across == "device" and down != "device" and is_vague_id(name) and "device" not in columns.options.columns:
            raise DataError(
                f"{columns.table.source}: the column {name!r} may number slots or devices. If each row is a slot, set "
                "trace.layout: times_by_devices and trace.unit: slots. If it is a device, set trace.layout: "
                "devices_by_times"
            )
        return "devices_by_times"
    if across == down:
        raise DataError(
            f"{columns.table.source}: a matrix whose rows may be times or devices; set trace.layout to "
            "times_by_devices or devices_by_times"
        )
    return "times_by_devices" if down == "time" or across == "device" else "devices_by_times"


def _has_labels(columns: Columns) -> bool:
    """Whether the first column of a matrix names its rows."""
    if not columns.left:
        return False
    first = min(columns.left)
    names = columns.table.names
    if any(names) and (is_index(names[first]) or columns.candidates.get("device") == [first]):
        return columns.table.cells(first).text.is_unique or _share_of_states(columns, [first]) < 1
    return _share_of_states(columns, [first]) < 1 and columns.table.cells(first).text.is_unique


def _may_be_states(columns: Columns, chosen: list[int]) -> bool:
    """Whether most cells are states, or all columns share a few values, which the user can then explain."""
    if _share_of_states(columns, chosen) > 0.5:
        return True
    return len(chosen) > 1 and _top(columns, chosen).text.nunique() <= 3 < len(columns.table.rows)


def _share_of_states(columns: Columns, chosen: list[int]) -> float:
    options = replace(columns.options, intervals=None)  # which makes 1 and 0 ambiguous, but no less states
    return float(np.mean(looked_up(_top(columns, chosen), options) != NO_STATE)) if chosen else 0


def _top(columns: Columns, chosen: list[int]) -> Cells:
    return replace(columns.table, rows=columns.table.rows[:TOP]).cells(*chosen)


def _kind(labels: Cells) -> str | None:
    """Whether labels are times or devices; None for numbers, which may be either."""
    if labels.match(r"[VX]?[\d.,]+").all():  # R numbers its columns V1, V2, …
        return None
    prefix = re.match(matrices.PREFIX, labels.text.iloc[0])
    if prefix:
        role = role_of(prefix[0])
        return "time" if role and role[0] == "time" else "device"
    is_time = labels.match(r"\d{1,4}[-/.]\d\d?[-/.]\d{1,4}([ T].*)?|" + times.FORMS["elapsed"]).all()
    return "time" if is_time else "device"
