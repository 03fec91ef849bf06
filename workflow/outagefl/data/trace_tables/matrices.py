"""A matrix of states: times by devices, or devices by times."""

import re
from dataclasses import replace

import numpy as np
import pandas as pd

from outagefl.data.tables.cells import Cells
from outagefl.data.tables.grid import Indices, Mask
from outagefl.data.tables.table import Table
from outagefl.data.trace import DAY, OFFLINE, UNKNOWN, Seconds, States
from outagefl.data.trace_tables import times
from outagefl.data.trace_tables.columns import Columns, some
from outagefl.data.trace_tables.devices import devices, of_rows
from outagefl.data.trace_tables.events import from_slot_zero, spans_of, usual_step, without
from outagefl.data.trace_tables.logs import Log
from outagefl.data.trace_tables.names import is_index, role_of, unit_in
from outagefl.data.trace_tables.spans import Spans
from outagefl.data.trace_tables.states import NO_STATE, is_of_outages, looked_up, names_trouble, require_sense, states
from outagefl.data.trace_tables.steps import is_steady, skips_empty_cells
from outagefl.errors import DataError

PREFIX = r"^[A-Za-z_ ]+(?=\d+$)"  # of slot_0, t1, Round 2


def times_by_devices(columns: Columns) -> Spans:
    """A column for each device. Without a column of times, a row is a slot."""
    table = columns.table
    if "time" in columns:
        cells = table.cells(columns.take("time"))
        is_named = not is_index(table.names[columns.take("time")])
        told = times.of_columns(columns, "time") if is_named else _of_labels(cells, columns)
    else:
        cells = Cells(pd.Series(range(len(table.rows))).astype(str), table.place)
        told = _of_labels(cells, columns)
    taken, state, is_empty = _matrix(columns)
    names = header(table, taken)
    device = _each_once(devices(names, table), names) if any(table.names) else np.arange(len(taken))
    table.notes.append(
        f"rows are read as times, columns as devices (trace.layout): {some(list(map(table.label, taken)))}"
    )
    return _spans(state.T, is_empty.T, device, told, cells, columns)


def devices_by_times(columns: Columns) -> Spans:
    """A row for each device. Without a header, a column is a slot."""
    table = columns.table
    device = np.arange(len(table.rows))
    if "device" in columns:
        device = _each_once(of_rows(columns), table.cells(columns.take_devices()[-1]))
    taken, state, is_empty = _matrix(columns)
    cells = header(table, taken)
    table.notes.append("rows are read as devices, columns as times (trace.layout)")
    return _spans(state, is_empty, device, _of_labels(cells, columns), cells, columns)


def header(table: Table, taken: list[int]) -> Cells:
    """The names of some columns, or their numbers if the table has no header."""
    names = [table.names[column] for column in taken] if any(table.names) else list(map(str, taken))
    return Cells(pd.Series(names), lambda place: f"{table.source}: header of column {taken[place] + 1}")


def _matrix(columns: Columns) -> tuple[list[int], States, Mask]:
    """Return the columns of a matrix, their states, and which of their cells are empty."""
    table = columns.table
    taken = columns.of_matrix()
    if not taken:
        raise DataError(f"{table.source}: no column of states in {','.join(table.names)[:200]!r}")
    columns.take_all("states", taken)
    names = [table.names[column] for column in taken]
    _require_header(columns, taken)
    question = names[0] if all(map(is_of_outages, names)) else ""
    if question:
        table.notes.append(f"in columns such as {question!r}, 1 means offline (trace.online, trace.offline)")
    cells = table.cells(*taken)
    state = states(cells, columns.options, question).reshape(-1, len(taken))
    if not question and all(map(names_trouble, names)):  # such as a_loss,b_loss
        require_sense(table, cells, columns.options, names[0], of_matrix=True)
    is_empty = state == UNKNOWN
    if is_empty.any():
        is_empty &= cells.missing().reshape(state.shape)
    return taken, state, is_empty


def _require_header(columns: Columns, taken: list[int]) -> None:
    """Raise DataError if the names of a matrix's columns are states. ``time,0,1`` numbers two devices, though."""
    table = columns.table
    names = header(table, taken)
    if not any(table.names) or table.rows.has_names or (looked_up(names, columns.options) == NO_STATE).any():
        return
    has_corner = "time" in columns or is_index(table.names[0]) or role_of(table.names[0])
    if not (has_corner and names.text.is_unique and names.match(r"\w").all()) and not names.match("[A-Za-z]").all():
        raise DataError(
            f"{table.source}: the first row, {','.join(table.names)[:80]!r}, holds states; expected a header above it"
        )


def _each_once(device: Indices, names: Cells) -> Indices:
    names.refuse(pd.Series(device).duplicated(), "occurs twice; expected each device once in a matrix")
    return device


def _of_labels(cells: Cells, columns: Columns) -> times.Times:
    """Labels that count one by one are slots, unless they or the user name a unit."""
    labels = [re.sub(PREFIX, "", label) for label in cells.text]
    is_counting = all(map(str.isdecimal, labels)) and (np.diff(sorted(map(int, labels))) == 1).all()
    prefix = cells.text.iloc[0].removesuffix(labels[0])
    named = unit_in(prefix) if prefix.lower() != "s" else None  # s1 is rather a slot
    unit = columns.options.unit or named or ("slots" if is_counting and int(labels[0]) < 1e8 else None)
    told = times.of_cells(replace(cells, text=pd.Series(labels)), columns.table, columns.options, unit)
    return replace(told, seconds=told.seconds[:, None])


def _spans(state: States, is_empty: Mask, device: Indices, told: times.Times, cells: Cells, columns: Columns) -> Spans:
    """``state``: (devices, times). A span is a run of equal states."""
    options = columns.options
    cells.refuse(np.isnan(told.seconds), "is not a time")
    cells.refuse(pd.Series(told.seconds[:, 0]).duplicated(), "occurs twice; expected each time once in a matrix")
    told = from_slot_zero(told, columns.table, options)
    order = np.argsort(told.seconds[:, 0])
    edges = told.seconds[order, 0]
    state = state[:, order]
    counts = {"states": state.size}

    def quote(time: int) -> str:
        return f"{cells.place(time)}: {cells.text.iloc[time]}"

    if log := _as_log(state, is_empty[:, order], device, edges, columns):
        columns.candidates["state"] = []  # rows of a log without this role would be signs of life
        spans = spans_of(log, 60 * (options.longest_gap_minutes or 0), told, quote, columns)
        if options.days:
            return spans
        # A last sample that was taken a few seconds late must not add a day to the trace.
        midnight = (edges[-1] // DAY + 1) * DAY
        return replace(spans, end=np.minimum(spans.end, midnight))
    edges = np.append(edges, edges[-1] + usual_step(np.diff(edges), columns.table, options))
    if options.longest_gap_minutes:
        longest = 60 * options.longest_gap_minutes
        gaps = np.flatnonzero(np.diff(edges) > longest)
        state = np.insert(state, gaps + 1, UNKNOWN, axis=1)
        edges = np.insert(edges, gaps + 1, edges[gaps] + longest)
    changes = state[:, 1:] != state[:, :-1]
    row, first = np.nonzero(np.pad(changes, ((0, 0), (1, 0)), constant_values=True))
    _, last = np.nonzero(np.pad(changes, ((0, 0), (0, 1)), constant_values=True))
    return Spans(device[row], edges[first], edges[last + 1], state[row, first], told, quote, counts)


def _as_log(state: States, is_empty: Mask, device: Indices, at: Seconds, columns: Columns) -> Log | None:
    """Return a matrix (devices, times) as a log, if it lists changes or its devices have times of their own."""
    options = columns.options
    if options.rows != "changes" and not is_empty.any():
        return None
    is_uneven = not is_steady(np.diff(at))
    # An even grid may mark only the times online, and leave the others blank.
    may_be_joined = is_uneven or OFFLINE in state or options.empty_cells or options.longest_gap_minutes
    owner = np.repeat(np.arange(len(device)), len(at))
    start = np.tile(at, len(device))
    if not may_be_joined and is_empty.any():
        columns.table.warnings.append(
            "cells are either online or empty, and empty ones are unknown; if a state holds across them, set "
            "trace.empty_cells: skip, else unknown"
        )
    skips = may_be_joined and skips_empty_cells(columns.table, options, owner, start, is_empty.ravel())
    if not skips and options.rows != "changes":
        return None
    log = Log(device[owner], start, state.ravel(), np.zeros_like(owner))
    return without(log, is_empty.ravel()) if skips else log
