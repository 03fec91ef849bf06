"""Decides what the rows of a log are: periodic samples, changes of state, or bounds of intervals that overlap."""

from dataclasses import dataclass, replace
from functools import cached_property

import numpy as np
import pandas as pd

from outagefl.data.tables.cells import Cells
from outagefl.data.tables.grid import Indices, Mask
from outagefl.data.tables.table import Table
from outagefl.data.trace import OFFLINE, ONLINE, UNKNOWN, Seconds, States
from outagefl.data.trace_tables.names import words
from outagefl.data.trace_tables.options import Options
from outagefl.data.trace_tables.states import looked_up
from outagefl.data.trace_tables.steps import is_steady, paces
from outagefl.errors import DataError

# Words that name a change, which a periodic sample would not use.
OPENING = {"start", "begin", "add", "join", "login", "logon", "connect", "raise", "raised", "opened", "triggered"}
CLOSING = {"end", "ended", "stop", "remove", "leave", "logout", "logoff", "disconnect", "clear", "cleared", "resolved"}
MOSTLY_REPEATS = 0.75  # overlapping pairs of intervals repeat two of three states
# Keys of Trace.counts.
REPEATED_CHANGES = "repeated states that are not samples"
OVERLAPS = "ends of intervals that overlap others"


@dataclass(frozen=True)
class Log:
    """Rows sorted by device, then by time.

    Attributes:
        device: The device of each row.
        start: The time of each row.
        state: The state that each row names.
        row: The place of each row in the table.
        cells: The column of states in the order of the table, if there is one.
    """

    device: Indices
    start: Seconds
    state: States
    row: Indices
    cells: Cells | None = None

    def __getitem__(self, chosen: Mask) -> "Log":
        return Log(self.device[chosen], self.start[chosen], self.state[chosen], self.row[chosen], self.cells)

    @cached_property
    def is_first(self) -> Mask:
        """Which rows are the first of their device."""
        return np.append(True, self.device[1:] != self.device[:-1])

    @cached_property
    def is_last(self) -> Mask:
        """Which rows are the last of their device."""
        return np.append(self.is_first[1:], True)

    @cached_property
    def advances(self) -> Mask:
        """Which rows, from the second on, are later than the row before and of the same device."""
        return np.asarray(~self.is_first[1:] & (np.diff(self.start) > 0))

    @cached_property
    def steps(self) -> Seconds:
        """The times by which rows advance."""
        return np.asarray(np.diff(self.start)[self.advances])

    def values(self, state: int) -> list[str]:
        """Return the distinct texts by which the table names a state."""
        return [] if self.cells is None else list(self.cells.text.iloc[self.row[self.state == state]].unique())


def interpreted(log: Log, table: Table, options: Options) -> tuple[Log, bool]:
    """Return the log with the state that follows each row, and whether its rows are samples.

    A log of changes rarely repeats a state. Samples do, and come at a steady pace. Intervals that overlap repeat their
    starts and their ends equally often.

    Raises:
        DataError: Several readings are plausible and give different states.
    """
    if options.rows in ("samples", "changes"):
        return log, options.rows == "samples"
    repeats = (log.state[1:] == log.state[:-1])[log.advances]
    has_repeats = bool(np.count_nonzero(repeats) > 1)
    is_periodic = has_repeats and is_steady(log.steps)
    seem_samples = is_periodic or (has_repeats and bool(repeats.mean() > 0.5))
    if log.cells is None and not options.rows:
        return log, seem_samples
    said = _opening_state(log)
    lists_outages = options.intervals == "offline"
    if is_periodic and said is None and not lists_outages and not options.rows:
        return log, True
    begins_offline = not options.intervals and bool((log.state[log.is_first] == OFFLINE).all())
    opening = said if said is not None else OFFLINE if lists_outages or begins_offline else ONLINE
    is_inner_end, is_paired = _inner_ends(log, opening)
    is_sure = is_paired and (said is not None or (lists_outages and not is_periodic))
    is_overlapping = bool(options.rows) or is_sure
    if is_overlapping:
        log = _held_open(log, is_inner_end, opening, table)
    elif is_inner_end.any() and (said is not None or (lists_outages and (is_paired or not seem_samples))):
        _doubt_repeated_starts(log, opening, table, begins_offline=begins_offline)
    elif is_paired and not seem_samples:
        _warn_of_repeated_starts(log, opening, table)
    if said is not None or is_overlapping:
        if seem_samples:
            table.counts[REPEATED_CHANGES] = int(repeats.sum())
        return log, False
    if seem_samples and not options.longest_gap_minutes:
        is_even = is_steady(paces(log.steps, log.device[1:][log.advances]), tolerance=0.25, share=0.5)
        matters = is_paired or (log.state[log.is_last] == ONLINE).any()
        if matters and not is_even and repeats.mean() <= MOSTLY_REPEATS:
            found = "rows repeat states as samples do, but come at uneven times as changes do"
            raise _question(table, found, begins_offline=begins_offline)
        if matters and (lists_outages or not is_even):
            table.warnings.append(
                "rows repeat states, so they are read as samples; if a device's last state holds to the end of the "
                "trace, set trace.rows: changes, else samples"
            )
    return log, seem_samples


def _opening_state(log: Log) -> int | None:
    """Return the state of the rows that say that something starts, if all others say that it ends."""
    said = {state: [set(words(text)) for text in log.values(state)] for state in (ONLINE, OFFLINE)}
    for state in (ONLINE, OFFLINE):
        starts = all(each & OPENING or {"started"} < each for each in said[state])
        if starts and said[state] and all(each & CLOSING for each in said[ONLINE + OFFLINE - state]):
            return state
    return None


def _inner_ends(log: Log, opening: int) -> tuple[Mask, bool]:
    """Find the ends after which another interval is still open, if each start needs an end of its own.

    Returns:
        Which rows are such ends, and whether there are any and their devices have an end for each start and no more.
        Ends before a device's first start are not counted, since their intervals began before the log.
    """
    is_start = log.state == opening
    has_begun = pd.Series(is_start).groupby(log.device).cummax().to_numpy()
    is_end = has_begun & (log.state == ONLINE + OFFLINE - opening)
    total = pd.Series(is_start.astype(np.int64) - is_end).groupby(log.device).cumsum()
    lowest = np.minimum(total.groupby(log.device).cummin().to_numpy(), 0)  # an end without a start closes nothing
    is_inner_end = is_end & (total.to_numpy() > lowest)
    last = log.is_last & np.isin(log.device, log.device[is_inner_end])
    return is_inner_end, bool(last.any()) and not (total.to_numpy()[last].any() or lowest[last].any())


def _held_open(log: Log, is_inner_end: Mask, opening: int, table: Table) -> Log:
    """Return the log in which only the last end of intervals that overlap changes the state."""
    if is_inner_end.any():
        table.counts[OVERLAPS] = int(is_inner_end.sum())
        table.notes.append(
            f"ends after which another interval of the device is still open (trace.rows): {is_inner_end.sum():,}, "
            f"first in {_line(log, is_inner_end, table)}"
        )
    return replace(log, state=np.where(is_inner_end, opening, log.state).astype(np.int8))


def _repeats(log: Log, state: int) -> Mask:
    return np.asarray(~log.is_first & (log.state == state) & (np.roll(log.state, 1) == state))


def _two_starts(log: Log, opening: int, table: Table) -> str:
    return f"a device has two starts in a row, first in {_line(log, _repeats(log, opening), table)}"


def _doubt_repeated_starts(log: Log, opening: int, table: Table, *, begins_offline: bool) -> None:
    """Refuse a log that repeats both starts and ends. Starts alone are rather reminders, or their end was lost."""
    if _repeats(log, ONLINE + OFFLINE - opening).any():
        raise _question(table, _two_starts(log, opening, table), begins_offline=begins_offline)
    _warn_of_repeated_starts(log, opening, table)


def _warn_of_repeated_starts(log: Log, opening: int, table: Table) -> None:
    table.warnings.append(
        f"{_two_starts(log, opening, table)}, and the next end closes both; if each has an end of its own, set "
        "trace.rows: overlapping, else changes"
    )


def _line(log: Log, chosen: Mask, table: Table) -> str:
    return f"{table.rows.counts} {table.rows.number[log.row[chosen].min() if chosen.any() else 0]}"


def _question(table: Table, found: str, *, begins_offline: bool) -> DataError:
    faults = ". If devices are online until their first row, also set trace.intervals: offline" * begins_offline
    return DataError(
        f"{table.source}: {found}. Set trace.rows: changes if each state holds until the device's next row or to the "
        "end, trace.rows: overlapping if each start has an end of its own, or trace.rows: samples if the device is "
        f"offline after its last row{faults}"
    )


def require_state_before(log: Log, table: Table, options: Options) -> None:
    """Ask what devices were before a first change to offline, if a log of changes may list outages.

    Raises:
        DataError: The rows name starts of outages, or most devices begin by going offline. Where only some do,
            the table gets a warning.
    """
    begins_offline = log.state[log.is_first] == OFFLINE
    late = np.count_nonzero(begins_offline & (log.start[log.is_first] > 0))
    if options.intervals or log.cells is None or not late:
        return
    advice = "trace.intervals: offline"
    distinct = ~log.cells.text.iloc[log.row].duplicated().to_numpy()
    cells = replace(log.cells, text=log.cells.text.iloc[log.row[distinct]])
    if (looked_up(cells, replace(options, intervals="offline")) != log.state[distinct]).any():
        for name, state in {"online": ONLINE, "offline": OFFLINE}.items():  # 1 or start could be said of an outage
            advice += f" and trace.{name}: {','.join(values)}" if (values := log.values(state)) else ""
    message = (
        f"devices whose first row says that they go offline: {late:,}. If they were online until then, as in a log of "
        f"faults, set {advice}. If their state is unknown until then, set trace.intervals: online"
    )
    if _opening_state(log) == OFFLINE or (begins_offline.mean() > 0.75 and UNKNOWN not in log.state):
        raise DataError(f"{table.source}: {message}")
    table.warnings.append(message)
