"""Spans of time in which a device has a state. Every layout of a table comes down to them, and they to slots."""

import math
from collections.abc import Callable
from dataclasses import dataclass

import numpy as np

from outagefl.data.input_summary import format_duration
from outagefl.data.tables.grid import Indices, Mask
from outagefl.data.tables.table import Table
from outagefl.data.trace import DAY, OFFLINE, ONLINE, UNKNOWN, Seconds, States, Trace, require_room, whole_slots
from outagefl.data.trace_tables.options import Options
from outagefl.data.trace_tables.times import Times
from outagefl.errors import DataError

WIDE = 200  # devices from which adding rows beats cumsum, which walks down each column
FACTOR = 1.25  # by which the time online, or the rest of the time, may differ between rows and slots
MOST_DAYS = 366  # where the file alone says how long the trace is: later times are rather in another unit


@dataclass(frozen=True)
class Spans:
    """From ``start`` to before ``end``, which may be infinite; at other times a device is ``otherwise``.

    ``times``: those that the file names, a row of them for each of its rows, which ``quote`` finds for a message.
    """

    device: Indices
    start: Seconds
    end: Seconds
    state: States
    times: Times
    quote: Callable[[int], str]
    counts: dict[str, int]
    otherwise: int = OFFLINE


def in_slots(spans: Spans, table: Table, options: Options) -> Trace:
    """The trace. Without ``days`` it has as many whole days as the rows need."""
    _require_window(spans, table, options)
    last = np.max(spans.end, where=np.isfinite(spans.end), initial=np.nanmax(spans.times.seconds))
    days = options.days or min(max(1, math.ceil(last / DAY)), MOST_DAYS)
    at = whole_slots(options.slot_minutes, days)
    shape = len(at), int(spans.device.max()) + 1
    require_room(*shape, options.slot_minutes, days)
    first = np.searchsorted(at, spans.start)
    after = np.searchsorted(at, spans.end)
    state = _states(spans, first, after, shape, table)
    _warn_of_extent(spans, table, last, days)
    if not options.days and days > 1 and np.nanmax(spans.times.seconds) < (days - 1) * DAY:
        table.warnings.append(
            f"the last day has no row, only the rest of an earlier sample; trace.days: {days - 1} leaves it out"
        )
    table.warnings.extend(_rounding_warnings(spans, state, first, after, options.slot_minutes))
    notes = tuple(dict.fromkeys(table.notes))
    counts = spans.counts | table.counts
    return Trace(state, options.slot_minutes, spans.times.start, counts, notes, tuple(table.warnings))


def _states(spans: Spans, first: Indices, after: Indices, shape: tuple[int, int], table: Table) -> States:
    """Each span holds from its ``first`` slot to before ``after``. Offline wins over online, and that over unknown."""
    state: States | None = None
    for value in (UNKNOWN, ONLINE, OFFLINE):
        chosen = (spans.state == value) & (first < after)
        if not chosen.any():
            continue
        covered = _covered(spans.device[chosen], first[chosen], after[chosen], shape)
        if state is None:  # in place: for many devices, a second matrix costs more than all the rows
            state = covered.view(np.int8)
            state *= value - spans.otherwise
            state += spans.otherwise
            continue
        if value == OFFLINE and spans.otherwise != ONLINE and (both := np.count_nonzero(state[covered] == ONLINE)):
            table.warnings.append(
                f"slots in which rows call a device both online and offline, taken as offline: {both}"
            )
        np.copyto(state, value, where=covered)
    return np.full(shape, spans.otherwise, dtype=np.int8) if state is None else state


def _require_window(spans: Spans, table: Table, options: Options) -> None:
    seconds = spans.times.seconds
    days = options.days or MOST_DAYS
    is_outside = ((seconds < 0) | (seconds > days * DAY)).any(axis=1)
    if not is_outside.any():
        return
    if options.crop or options.start:
        count = f"{is_outside.sum():,} of {len(seconds):,}"
        table.notes.append(f"rows that are cut, since they reach outside the days that are read: {count}")
        return
    row = int(is_outside.argmax())
    if seconds[row, 0] < 0:
        raise DataError(f"{spans.quote(row)}; expected times from 0 on, or trace.crop: true to leave out earlier ones")
    as_read = f"From {spans.times.start}" if spans.times.start else f"Read as {spans.times.unit} (trace.unit),"
    raise DataError(
        f"{spans.quote(row)}; expected a time within {format_duration(days * DAY)}. "
        f"{as_read if spans.times.start or spans.times.unit else 'In all'} the rows need trace.days: "
        f"{math.ceil(np.nanmax(seconds) / DAY):g}; trace.crop: true leaves out the rest"
    )


def _warn_of_extent(spans: Spans, table: Table, last: float, days: float) -> None:
    """Where the rows say nothing of half the trace, or of a whole day."""
    length = days * DAY
    begin, end = np.clip([np.nanmin(spans.times.seconds), last], 0, length)
    if end - begin >= length / 2 and max(begin, length - end) < DAY:
        return
    advice = "check trace.days"
    if spans.times.unit and not spans.times.start:
        advice = f"times are read as {spans.times.unit}, so check trace.unit and trace.days"
    table.warnings.append(f"the rows cover {format_duration(end - begin)} of {format_duration(length)}; {advice}")


def _rounding_warnings(spans: Spans, state: States, first: Indices, after: Indices, slot_minutes: float) -> list[str]:
    """Return a warning if the slots give another picture than the rows, since each takes the state of an instant."""
    slot = 60 * slot_minutes
    length = len(state) * slot
    is_online = (spans.state == ONLINE) & (spans.start < spans.end) & (spans.end > 0) & (spans.start < length)
    if is_online.any() and (unseen := np.mean(first[is_online] == after[is_online])) > 0.75:
        return [
            f"{100 * unseen:.0f} % of the times online lie between the starts of two slots, and count nowhere; "
            f"check their unit, or lower trace.slot_minutes from {slot_minutes:g}"
        ]
    is_offline = (spans.state == OFFLINE) & (spans.start < spans.end)
    seconds = _seconds(spans, is_online | is_offline, length) - _seconds(spans, is_offline, length)
    if spans.otherwise == ONLINE:
        seconds += state.shape[1] * length - _seconds(spans, spans.start < spans.end, length)
    in_rows = seconds / slot
    has_unknown = spans.otherwise == UNKNOWN or UNKNOWN in spans.state
    in_slots = int(np.count_nonzero(state == ONLINE if has_unknown else state))  # OFFLINE is 0
    matters = abs(in_rows - in_slots) > state.size / 100
    if not _differ(in_rows, in_slots) and not (matters and _differ(state.size - in_rows, state.size - in_slots)):
        return []
    return [
        f"devices are online {100 * in_rows / state.size:.3g} % of the time in the rows, but in "
        f"{100 * in_slots / state.size:.3g} % of the slots, since a slot takes the state of its first instant; "
        f"lower trace.slot_minutes from {slot_minutes:g}"
    ]


def _differ(slots: float, other: float) -> bool:
    """Return whether two numbers of slots differ by more than FACTOR, and by more than a small count does by chance."""
    low, high = sorted((max(slots, 0), max(other, 0)))
    return high > FACTOR * low and high - low > 3 * math.sqrt(high)


def _seconds(spans: Spans, chosen: Mask, length: float) -> float:
    """Return the time that the chosen spans cover within the trace, summed over devices. Overlaps count once."""
    offset = spans.device[chosen] * length
    starts, ends = (np.sort(np.clip(times[chosen], 0, length) + offset) for times in (spans.start, spans.end))
    np.maximum(starts[1:], ends[:-1], out=starts[1:])
    return float((ends - starts).sum())


def _covered(device: Indices, first: Indices, after: Indices, shape: tuple[int, int]) -> Mask:
    """The union of ranges of slots, (slots, devices). Ranges that meet are joined, so a byte can count them."""
    slots, devices = shape
    begins = np.sort(device * (slots + 1) + first)
    ends = np.sort(device * (slots + 1) + after)
    is_gap = begins[1:] > ends[:-1]
    steps = np.zeros((slots + 1, devices), dtype=np.int8)
    steps.T[np.divmod(begins[np.append(True, is_gap)], slots + 1)] = 1
    steps.T[np.divmod(ends[np.append(is_gap, True)], slots + 1)] = -1
    if devices < WIDE:
        np.cumsum(steps, axis=0, dtype=np.int8, out=steps)
    else:
        for slot in range(1, slots):
            steps[slot] += steps[slot - 1]
    return steps[:-1].view(np.bool_)
