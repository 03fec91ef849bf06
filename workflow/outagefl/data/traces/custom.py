"""A table of your own: intervals, durations, an event log or a matrix of states.

In its plainest form it has the columns device, start and end. A row says that the device is online from ``start`` to
before ``end``, in seconds from the start of the trace. ``docs/how_to/own_traces.md`` has all forms.
"""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from outagefl.data.notes import inferred_options
from outagefl.data.tables.table import read_table
from outagefl.data.trace import UNKNOWN, Trace
from outagefl.data.trace_tables.columns import Columns, header_score, with_units
from outagefl.data.trace_tables.headers import holds_values, require_row_per_session
from outagefl.data.trace_tables.layouts import read_spans
from outagefl.data.trace_tables.options import Options, Value
from outagefl.data.trace_tables.spans import in_slots
from outagefl.errors import DataError

COLUMNS = ("device", "start", "end")


def read(
    source: Path,
    *,
    slot_minutes: float,
    days: float | None,
    layout: str | None = None,
    device_column: str | None = None,
    start_column: str | None = None,
    end_column: str | None = None,
    duration_column: str | None = None,
    time_column: str | None = None,
    state_column: str | None = None,
    ignore_columns: Sequence[str] = (),
    online: Sequence[Value] = (),
    offline: Sequence[Value] = (),
    intervals: str | None = None,
    longest_gap_minutes: float | None = None,
    unit: str | None = None,
    duration_unit: str | None = None,
    decimal: str | None = None,
    date_format: str | None = None,
    time_zone: str | None = None,
    start: str | None = None,
    crop: bool = False,
    encoding: str | None = None,
    sheet: str | int | None = None,
    rows: str | None = None,
    empty_cells: str | None = None,
    unknown_outside_rows: bool = False,
) -> Trace:
    """Read ``source`` into the slots of so many ``days``, or of as many as it needs; devices are sorted by name.

    The other options say what the file does not, see ``study.spec.Trace``. Raises DataError for a table that is
    ambiguous, with the option that settles it, and for a row that cannot be used, with its line.
    """
    named = {
        "device": device_column,
        "start": start_column,
        "end": end_column,
        "duration": duration_column,
        "time": time_column,
        "state": state_column,
    }
    options = Options(
        slot_minutes=slot_minutes,
        days=days,
        columns={role: name for role, name in named.items() if name is not None},
        layout=layout,
        ignore_columns=ignore_columns,
        online=online,
        offline=offline,
        intervals=intervals,
        longest_gap_minutes=longest_gap_minutes,
        unit=unit,
        duration_unit=duration_unit,
        decimal=decimal,
        date_format=date_format,
        time_zone=time_zone,
        start=start,
        crop=crop,
        rows=rows,
        empty_cells=empty_cells,
    )
    sheet = None if sheet is None else str(sheet)
    score = partial(header_score, options=options)
    is_values = partial(holds_values, options=options)
    table = with_units(read_table(source, score, encoding=encoding, sheet=sheet, holds_values=is_values))
    require_row_per_session(table, options)
    if not len(table.rows):
        raise DataError(f"{source}: holds no device or no slot: no row follows {','.join(table.names)[:200]!r}")
    columns = Columns(table, options)
    spans = read_spans(columns)
    if unknown_outside_rows:
        spans = replace(spans, otherwise=UNKNOWN)
    trace = in_slots(spans, table, options)
    stated = columns.as_options(spans.times.unit) | inferred_options(table.notes)
    return replace(trace, assumptions=tuple(columns.assumptions), options=stated)
