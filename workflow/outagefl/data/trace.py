"""Traces: when devices were recorded to be online, slot by slot; their file, and what all formats of traces share."""

import csv
import gzip
import json
import logging
from array import array
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from math import inf, isfinite, nan
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl import components
from outagefl.data import storage
from outagefl.data.recipes import unread_folder
from outagefl.data.trace_states import OFFLINE as OFFLINE  # noqa: PLC0414
from outagefl.data.trace_states import ONLINE as ONLINE  # noqa: PLC0414
from outagefl.data.trace_states import UNKNOWN as UNKNOWN  # noqa: PLC0414
from outagefl.data.trace_states import States as States  # noqa: PLC0414
from outagefl.data.trace_windows import cut_windows
from outagefl.errors import DataError, InputError, faults_named
from outagefl.study.spec import WINDOW, DeviceWindow

log = logging.getLogger(__name__)

DAY = 86_400  # seconds
MOST_SLOTS = 10_000_000  # ten years by the minute are 5,270,400
MOST_STATES = 1_000_000_000  # devices × slots, a byte each; FedScale by half-hours has 31 million
REMARKS = ("notes", "warnings", "assumptions")

Seconds = NDArray[np.float64]  # from the start of the trace


@dataclass(frozen=True)
class Trace:
    """Devices over slots of equal length; a slot's state is that of its first instant (our choice).

    Taken at an instant, the share of slots online estimates the share of time online without bias; a majority within
    the slot would favour the more frequent state.
    """

    state: States  # (slots, devices), ONLINE, OFFLINE or UNKNOWN
    slot_minutes: float
    start: str | None  # local time of the first slot: ISO date and time, or time of day; None where it is not known
    counts: Mapping[str, int]  # of peculiarities in its source, e.g. malformed lines
    notes: tuple[str, ...] = ()  # what its reader converted or assumed
    warnings: tuple[str, ...] = ()  # what looked wrong to it
    assumptions: tuple[str, ...] = ()  # as in ``InputSummary``
    options: Mapping[str, Any] = field(default_factory=dict)  # as in ``InputSummary``
    has_gaps: bool = False  # whether it is normal for its format that most states are unknown


def create(spec: Mapping[str, Any], needs: Mapping[str, Path], target: Path) -> None:
    """Read the trace of ``spec`` (trace) from the ``source`` it needs, log its counts and write it to ``target``."""
    source = needs["source"]
    if source.is_dir() and spec["trace"]["kind"] != "custom":
        raise DataError(f"{source}: a folder; expected a file")
    if source.is_dir() and not is_parquet_folder(source):
        raise unread_folder(source, "a folder; expected a file")
    trace = read_checked(source, spec["trace"])
    log.info("%s: %d slots, %d devices", source, *trace.state.shape)
    for what, count in trace.counts.items():
        log.info("%s: %d %s", source, count, what)
    for remark in (*trace.notes, *trace.assumptions, *trace.warnings):
        log.info("%s: %s", source, remark)
    save(target, trace)


def read_checked(source: Path, settings: Mapping[str, Any]) -> Trace:
    """Read a trace with the reader that the settings name, ours or a plug-in's. Raises DataError if it is not valid."""
    read, options = components.load("trace", settings)
    window = options.pop(WINDOW, None) if WINDOW in components.common_settings("trace", settings) else None
    with faults_named(source):
        trace = read(source, **options)
    where = f"{source}: the reader {settings['kind']!r} returned"
    if not isinstance(trace, Trace):
        raise DataError(f"{where} a {type(trace).__name__}; expected an outagefl.api.Trace")
    state = np.asarray(trace.state)
    if not state.size:
        raise DataError(f"{source}: holds no device or no slot")
    if state.ndim != 2 or state.dtype.kind not in "biuf":
        raise DataError(f"{where} states of {state.dtype} {state.shape}; expected numbers of shape (slots, devices)")
    is_valid = state.dtype == np.int8 and state.min() >= UNKNOWN and state.max() <= ONLINE  # which needs no copy
    if not is_valid and len(wrong := np.argwhere(~np.isin(state, (UNKNOWN, OFFLINE, ONLINE)))):
        slot, device = wrong[0]
        expected = "expected 1 for online, 0 for offline or -1 for unknown"
        raise DataError(f"{where} the state {state[slot, device]} in slot {slot} of device {device}; {expected}")
    if not (isinstance(trace.slot_minutes, int | float | np.number) and 0 < trace.slot_minutes < inf):
        raise DataError(f"{where} slot_minutes {trace.slot_minutes!r}; expected a number above 0")
    counts = {what: int(count) for what, count in trace.counts.items()}
    stated = {**settings, **trace.options, **settings} if trace.options else {}
    trace = replace(trace, state=state.astype(np.int8, copy=False), counts=counts, options=stated)
    return trace if window is None else _in_windows(trace, DeviceWindow.model_validate(window))


def _in_windows(trace: Trace, window: DeviceWindow) -> Trace:
    state, note = cut_windows(trace.state, trace.slot_minutes, trace.start, window)
    assumed = () if trace.start else (f"trace.{WINDOW}: the trace has no dates, so its start is taken for a midnight",)
    return replace(
        trace,
        state=state,
        slot_minutes=window.slot_minutes or trace.slot_minutes,
        start="00:00",
        notes=(*trace.notes, note),
        assumptions=(*trace.assumptions, *assumed),
    )


def is_parquet_folder(path: Path) -> bool:
    """Whether a folder stands for one table."""
    return path.is_dir() and any(file.is_file() for file in path.rglob("*.parquet"))


def save(path: Path | str, trace: Trace) -> None:
    """Write a trace as one ``.npz``."""
    reading = {name: getattr(trace, name) for name in ("options", "has_gaps") if getattr(trace, name)}
    storage.write(
        path,
        state=trace.state,
        slot_minutes=np.array(float(trace.slot_minutes)),
        start=np.array(trace.start or ""),
        counts=np.array(json.dumps(dict(trace.counts))),
        **{name: np.array(getattr(trace, name)) for name in REMARKS if getattr(trace, name)},
        **({"reading": np.array(json.dumps(reading))} if reading else {}),
    )


def load(path: Path | str) -> Trace:
    """Read a trace. Raises DataError naming the file if it is missing, damaged or no trace."""
    state, slot_minutes, start, counts = storage.read(path, "state", "slot_minutes", "start", "counts")
    if state.dtype != np.int8 or state.ndim != 2 or not state.size or state.min() < UNKNOWN or state.max() > ONLINE:
        raise DataError(f"{path}: a trace holds 8-bit states -1, 0 or 1 of slots by devices")
    with faults_named(path), np.load(path) as archive:
        remarks: dict[str, Any] = {name: tuple(archive[name].tolist()) for name in REMARKS if name in archive}
        remarks |= json.loads(str(archive.get("reading", "{}")))
    return Trace(state, float(slot_minutes), str(start) or None, json.loads(str(counts)), **remarks)


# --- Slots, for the readers of traces ---


def whole_slots(slot_minutes: float, days: float) -> Seconds:
    """Return the first instants of all whole slots within ``days``."""
    if days * 1440 / max(slot_minutes, 1) > MOST_SLOTS:  # shorter slots are the likelier mistake
        slots = f"{days * 1440 / slot_minutes:.3g} slots"
        raise InputError(
            f"trace.days: {days:g} with trace.slot_minutes: {slot_minutes:g} makes {slots}; "
            f"expected at most {MOST_SLOTS:,}"
        )
    return first_instants(days * 1440 / slot_minutes + 1e-9, slot_minutes)


def first_instants(slots: float, slot_minutes: float) -> Seconds:
    """Return the first instant of each of so many slots; InputError where there is none, or more than MOST_SLOTS."""
    if not 1 <= slots <= MOST_SLOTS:
        raise InputError(f"trace.slot_minutes: {slot_minutes} makes {slots:.3g} slots, expected 1 to {MOST_SLOTS}")
    return np.arange(int(slots), dtype=np.float64) * (slot_minutes * 60)


def require_room(slots: int, devices: int, slot_minutes: float, days: float | None = None) -> None:
    """Raise InputError for a trace of more than MOST_STATES, before it is made."""
    if slots * devices > MOST_STATES:
        options = (f"trace.days: {days:g} with " if days else "") + f"trace.slot_minutes: {slot_minutes:g}"
        raise InputError(
            f"{options} makes {slots:,} slots of {devices:,} devices; expected at most {MOST_STATES:,} devices × slots"
        )


def latest_states(times: Seconds, states: States, at: Seconds, longest: float = inf) -> States:
    """Return the states ``at`` some instants, when a state recorded at one of ``times`` holds until the next.

    ``times`` are in order. Unknown before the first record, and from ``longest`` seconds after a record on.
    """
    last = np.searchsorted(times, at, side="right") - 1
    is_recorded = last >= 0
    is_recorded[is_recorded] = at[is_recorded] - times[last[is_recorded]] < longest
    latest = np.full(len(at), UNKNOWN, dtype=np.int8)
    latest[is_recorded] = states[last[is_recorded]]
    return latest


# --- Plain CSV files row by row, for the readers of plug-ins. Ours use ``data.tables`` ---


def rows(source: Path, columns: Sequence[str]) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the place (file and line, for messages) and the values by column of every row.

    Blanks around values and blank lines are skipped. Raises DataError if the first line lacks one of ``columns``, for a
    row of another length, and for one without a name in the first of ``columns``.
    """
    with open(source, "rb") as stream:
        opener = gzip.open if stream.read(2) == b"\x1f\x8b" else open
    with opener(source, "rt", encoding="utf-8-sig", newline="") as lines:
        reader = csv.reader(lines)
        header = [name.strip() for name in next(reader, [])]
        if missing := [name for name in columns if name not in header]:
            found, expected = ",".join(header)[:200], ",".join(columns)
            raise DataError(f"{source}: line 1: no column {missing[0]!r} in {found!r}; expected {expected}")
        for row in filter(None, reader):
            where = f"{source}: line {reader.line_num}"
            if len(row) != len(header):
                raise DataError(f"{where}: {len(row)} fields; expected {len(header)}, as in line 1")
            values = dict(zip(header, map(str.strip, row), strict=True))
            if not values[columns[0]]:
                raise DataError(f"{where}: {columns[0]}: the name is missing")
            yield where, values


def number(where: str, column: str, text: str) -> float:
    """Return the number in a field. Raises DataError, naming the place, for anything but a finite number."""
    try:
        value = float(text)
    except ValueError:
        value = nan
    if not isfinite(value):
        raise DataError(f"{where}: {column}: {text!r} is not a finite number")
    return value


def by_device(rows: Iterable[tuple[str, float, float]]) -> dict[str, NDArray[np.float64]]:
    """Gather the two numbers of every row (device, number, number) by device, each (rows, 2), in order."""
    numbers: defaultdict[str, array[float]] = defaultdict(lambda: array("d"))
    for device, first, second in rows:
        numbers[device].extend((first, second))
    return {device: np.frombuffer(pairs).reshape(-1, 2) for device, pairs in numbers.items()}
