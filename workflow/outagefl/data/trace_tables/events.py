"""A row for each change or sample of a state: device, time and state. Without states, each is a sign of life."""

import re
from collections.abc import Callable
from dataclasses import replace

import numpy as np

from outagefl.data.input_summary import format_duration
from outagefl.data.recipes import unread_form
from outagefl.data.tables.grid import Indices, Mask
from outagefl.data.tables.table import Table
from outagefl.data.trace import OFFLINE, ONLINE, UNKNOWN, Seconds, States
from outagefl.data.trace_tables import devices, doubts, logs, times
from outagefl.data.trace_tables.columns import Columns, some
from outagefl.data.trace_tables.options import Options
from outagefl.data.trace_tables.spans import Spans
from outagefl.data.trace_tables.states import are_bounds, assume_online, is_of_outages, of_column
from outagefl.data.trace_tables.steps import skips_empty_cells
from outagefl.errors import DataError

SEVERAL = r"\[.*\]|.*[,;|].*|\d+( \d+)+"
LONG_GAP = 10  # usual steps between samples


def read(columns: Columns) -> Spans:
    """A state holds until the device's next row. Before a first row that says online it is offline, else unknown.

    In a log of outages, a device is online until its first one.
    """
    table = columns.table
    options = columns.options
    device = devices.of_rows(columns)
    told = times.of_columns(columns, "time")
    cells = table.cells(columns.take("time"))
    cells.refuse(np.isnan(told.seconds), "is not a time")
    told = from_slot_zero(told, table, options)
    state, longest = _states(columns, told, device)

    start = told.seconds[:, 0]
    is_newest_first = start[0] > start[-1] and (np.diff(start) <= 0).all()
    row = np.arange(len(start))
    order = np.lexsort((-row if is_newest_first else row, start, device))
    of_states = table.cells(columns.take("state")) if "state" in columns else None
    log = logs.Log(device[order], start[order], state[order], order, of_states)
    if of_states is not None and UNKNOWN in state:
        is_empty = of_states.missing()[order] & (log.state == UNKNOWN)
        if skips_empty_cells(table, options, log.device, log.start, is_empty):
            log = without(log, is_empty)
    return spans_of(log, longest, told, lambda row: f"{cells.place(row)} {cells.text.iloc[row]}", columns)


def without(log: logs.Log, is_empty: Mask) -> logs.Log:
    """Return a log without its empty states. A device's first row stays, since nothing is known before a sample."""
    return log[~is_empty | log.is_first]


def spans_of(log: logs.Log, longest: float, told: times.Times, quote: Callable[[int], str], columns: Columns) -> Spans:
    """Return the spans for which the rows of a log hold.

    Args:
        log: The rows.
        longest: The seconds for which a row holds at most, or 0 for no limit.
        told: The times as the file names them.
        quote: Gives the place and text of one of those times, for messages.
        columns: The table's columns. Without a role ``state``, each row is a sign of life.
    """
    table = columns.table
    options = columns.options
    log_as_written = log
    log, is_sampled = logs.interpreted(log, table, options)
    if log.cells is not None:
        columns.inferred["rows"] = (
            "samples" if is_sampled else "overlapping" if logs.OVERLAPS in table.counts else "changes"
        )
    if not is_sampled:
        logs.require_state_before(log_as_written, table, options)
    device, start, state = log.device, log.start, log.state
    follows = ~log.is_first[1:]
    is_tied = follows & ~log.advances & (state[1:] != state[:-1])
    if is_tied.any():
        table.warnings.append(
            f"times at which a device has two states, of which the later row holds: {is_tied.sum():,}, "
            f"first in {table.rows.counts} {table.rows.number[log.row[1:][is_tied].min()]}"
        )
    end = np.append(np.where(follows, start[1:], np.inf), np.inf)
    if is_sampled and not longest:
        end = np.where(np.isinf(end), start + usual_step(log.steps, table, options), end)
    held = np.minimum(end, start + longest) if longest else end
    if still := np.count_nonzero(np.isinf(held) & (state == ONLINE)):
        table.notes.append(f"devices that stay online from their last row to the end of the trace: {still:,}")

    is_first = log.is_first & (state != ONLINE)
    lists_outages = options.intervals == "offline"
    before = np.where(lists_outages & (state[is_first] == OFFLINE), ONLINE, UNKNOWN)
    is_gap = (held < end) & np.isfinite(end) & ("state" in columns)
    return Spans(
        np.concatenate([device, device[is_first], device[is_gap]]),
        np.concatenate([start, np.zeros(is_first.sum()), held[is_gap]]),
        np.concatenate([held, start[is_first], end[is_gap]]),
        np.concatenate([state, before, np.full(is_gap.sum(), UNKNOWN)], dtype=np.int8),
        told,
        quote,
        {"events": len(start)},
        ONLINE if lists_outages and "state" not in columns else OFFLINE,
    )


def from_slot_zero(told: times.Times, table: Table, options: Options) -> times.Times:
    """Rounds that are counted from 1 begin with the first slot, too."""
    slot = 60 * options.slot_minutes
    if told.unit != "slots" or told.seconds.min() != slot:
        return told
    table.notes.append("slots are counted from 1")
    return replace(told, seconds=(np.round(told.seconds / slot, times.DIGITS) - 1) * slot)


def usual_step(steps: Seconds, table: Table, options: Options) -> float:
    """The time from one sample to the next, for which the last one holds."""
    if not len(steps):
        return 60 * options.slot_minutes
    step = float(np.quantile(steps, 0.5, method="lower"))
    table.notes.append(f"states are sampled every {format_duration(step)}, and devices are offline after their last")
    if steps.max() > LONG_GAP * step and not options.longest_gap_minutes:
        table.warnings.append(
            f"states hold across gaps of up to {format_duration(steps.max())}; "
            "trace.longest_gap_minutes ends them sooner"
        )
    return step


def _states(columns: Columns, told: times.Times, device: Indices) -> tuple[States, float]:
    """The state of each row, and the seconds for which it holds at most; 0 for no limit."""
    table = columns.table
    options = columns.options
    longest = 60 * (options.longest_gap_minutes or 0)
    if columns.has_states() or "state" in columns:
        column = columns.take("state")
        if are_bounds(table.cells(column)) and not is_of_outages(table.names[column]):
            columns.assumptions += assume_online(table, options)
        return of_column(table, column, options), longest
    times_of_day = [column for column in columns.left if re.fullmatch(r"\d\d?(:\d\d)*", table.names[column])]
    if len(times_of_day) > 2:
        labels = [name for column, name in enumerate(table.names) if column not in times_of_day]
        raise unread_form(
            table.source,
            "a matrix with a row for each device and day; expected one for each device, or the columns "
            "device,date,time,state",
            f"table = pd.read_csv(path).melt({labels}, var_name='time', value_name='state')",
        )
    doubts.require_no_unread_states(columns, device)
    if not longest and (told.unit != "slots" or columns.left):
        others = some([repr(table.label(column)) for column in sorted(columns.left)]) or "none"
        raise DataError(
            f"{table.source}: no column of states, ends or durations (other columns: {others}); set "
            "trace.state_column, with its values in trace.online and trace.offline; or trace.end_column or "
            "trace.duration_column; or, if each row is a sign of life, trace.longest_gap_minutes"
        )
    names = table.cells(*columns.take_devices())
    if (is_list := names.match(SEVERAL)).any():
        name = table.label(columns.take_devices()[-1])
        first = int(is_list.argmax())
        problem = f"{names.text.iloc[first][:80]!r} seems to be a list; expected a row for each device"
        split = f"table[{name!r}] = table[{name!r}].str.findall(r'[\\w.-]+')"
        steps = ("table = pd.read_csv(path, dtype=str)", split, f"table = table.explode({name!r}).dropna()")
        raise unread_form(table.source, problem, *steps, place=names.place(first))
    longest = longest or 60 * options.slot_minutes
    columns.assumptions += assume_online(table, options)
    meaning = columns.inferred["intervals"] = options.intervals or "online"
    table.notes.append(f"a device is {meaning} for {format_duration(longest)} after each of its rows")
    return np.full(len(table.rows), ONLINE if meaning == "online" else OFFLINE, dtype=np.int8), longest
