"""A matrix of states: times by devices, or devices by times."""

import re
from dataclasses import replace

import numpy as np
import pandas as pd

from outagefl.data.tables.cells import Cells
from outagefl.data.tables.grid import Indices
from outagefl.data.tables.table import Table
from outagefl.data.trace import UNKNOWN, States
from outagefl.data.trace_tables import times
from outagefl.data.trace_tables.columns import Columns, some
from outagefl.data.trace_tables.devices import devices, of_rows
from outagefl.data.trace_tables.events import from_slot_zero, usual_step
from outagefl.data.trace_tables.names import is_index, unit_in
from outagefl.data.trace_tables.spans import Spans
from outagefl.data.trace_tables.states import is_of_outages, states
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
    taken, state = _matrix(columns)
    names = header(table, taken)
    device = _each_once(devices(names, table), names) if any(table.names) else np.arange(len(taken))
    table.notes.append(
        f"rows are read as times, columns as devices (trace.layout): {some(list(map(table.label, taken)))}"
    )
    return _spans(state.T, device, told, cells, columns)


def devices_by_times(columns: Columns) -> Spans:
    """A row for each device. Without a header, a column is a slot."""
    table = columns.table
    device = np.arange(len(table.rows))
    if "device" in columns:
        device = _each_once(of_rows(columns), table.cells(columns.take_devices()[-1]))
    taken, state = _matrix(columns)
    cells = header(table, taken)
    table.notes.append("rows are read as devices, columns as times (trace.layout)")
    return _spans(state, device, _of_labels(cells, columns), cells, columns)


def header(table: Table, taken: list[int]) -> Cells:
    """The names of some columns, or their numbers if the table has no header."""
    names = [table.names[column] for column in taken] if any(table.names) else list(map(str, taken))
    return Cells(pd.Series(names), lambda place: f"{table.source}: header of column {taken[place] + 1}")


def _matrix(columns: Columns) -> tuple[list[int], States]:
    table = columns.table
    taken = columns.of_matrix()
    if not taken:
        raise DataError(f"{table.source}: no column of states in {','.join(table.names)[:200]!r}")
    columns.left.difference_update(taken)
    table.require_width(taken[-1])
    names = [table.names[column] for column in taken]
    question = names[0] if all(map(is_of_outages, names)) else ""
    if question:
        table.notes.append(f"in columns such as {question!r}, 1 means offline (trace.online, trace.offline)")
    return taken, states(table.cells(*taken), columns.options, question).reshape(-1, len(taken))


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


def _spans(state: States, device: Indices, told: times.Times, cells: Cells, columns: Columns) -> Spans:
    """``state``: (devices, times). A span is a run of equal states."""
    options = columns.options
    cells.refuse(np.isnan(told.seconds), "is not a time")
    cells.refuse(pd.Series(told.seconds[:, 0]).duplicated(), "occurs twice; expected each time once in a matrix")
    told = from_slot_zero(told, columns.table, options)
    order = np.argsort(told.seconds[:, 0])
    edges = told.seconds[order, 0]
    state = state[:, order]
    counts = {"states": state.size}
    edges = np.append(edges, edges[-1] + usual_step(np.diff(edges), columns.table, options))
    if options.longest_gap_minutes:
        longest = 60 * options.longest_gap_minutes
        gaps = np.flatnonzero(np.diff(edges) > longest)
        state = np.insert(state, gaps + 1, UNKNOWN, axis=1)
        edges = np.insert(edges, gaps + 1, edges[gaps] + longest)
    changes = state[:, 1:] != state[:, :-1]
    row, first = np.nonzero(np.pad(changes, ((0, 0), (1, 0)), constant_values=True))
    _, last = np.nonzero(np.pad(changes, ((0, 0), (0, 1)), constant_values=True))

    def quote(time: int) -> str:
        return f"{cells.place(time)}: {cells.text.iloc[time]}"

    return Spans(device[row], edges[first], edges[last + 1], state[row, first], told, quote, counts)
