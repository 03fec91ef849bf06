"""Whether releases 93484b3 and a1b42fe made another trace of a table than today's reader does."""

import csv
import zlib
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any
from zipfile import is_zipfile

import numpy as np

from outagefl.data import storage
from outagefl.data.trace import DAY, States, by_device, number, require_room, rows, whole_slots
from outagefl.data.traces import custom
from outagefl.errors import DataError, OutageflError, faults_named

REFUSED = (OutageflError, OSError, EOFError, ValueError, TypeError, csv.Error, zlib.error)


def misread(settings: Mapping[str, Any], source: Path) -> bool:
    """False for what they read rightly, and for what they refused."""
    if settings["kind"] != "custom" or settings.keys() != {"kind", "slot_minutes", "days"}:
        return False
    slot_minutes = settings["slot_minutes"]
    days = settings["days"]
    try:
        if not next(_intervals(source, days), None):
            return False
        with faults_named(source):
            trace = custom.read(source, slot_minutes=slot_minutes, days=days)
    except REFUSED:
        trace = None
    if trace and not trace.notes:  # nothing was converted
        return False
    try:
        before = as_released(source, slot_minutes, days)
    except REFUSED:
        return False
    return trace is None or not np.array_equal(before, trace.state)


def as_released(source: Path, slot_minutes: float, days: float) -> States:
    """The states that those releases read."""
    at = whole_slots(slot_minutes, days)
    intervals = by_device(_intervals(source, days))
    require_room(len(at), len(intervals), slot_minutes, days)
    state = np.empty((len(at), len(intervals)), dtype=np.int8)
    for column, device in enumerate(sorted(intervals)):
        starts, ends = np.sort(intervals[device], axis=0).T
        state[:, column] = np.searchsorted(starts, at, side="right") > np.searchsorted(ends, at, side="right")
    return state


def _intervals(source: Path, days: float) -> Iterator[tuple[str, float, float]]:
    for where, row in _entries(source) if is_zipfile(source) else rows(source, custom.COLUMNS):
        start, end = (number(where, column, row[column]) for column in ("start", "end"))
        if not 0 <= start <= end <= days * DAY:
            raise DataError(f"{where}: outside the trace")
        yield row["device"], start, end


def _entries(source: Path) -> Iterator[tuple[str, dict[str, str]]]:
    for values in zip(*storage.read(source, *custom.COLUMNS), strict=True):
        yield str(source), dict(zip(custom.COLUMNS, (str(value.item()).strip() for value in values), strict=True))
