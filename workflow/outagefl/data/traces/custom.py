"""A trace in the plainest form: when each device is online.

A CSV, plain or gzip-compressed, with the columns device, start and end. A row says that the device, under any name, is
online from ``start`` to before ``end``, in seconds from the start of the trace; at all other times it is offline. Rows
come in any order and may overlap. A row that ends where it starts names a device that need not be online at all.

An ``.npz`` file with three arrays of these names is read likewise.
"""

from collections.abc import Iterator
from pathlib import Path

import numpy as np

from outagefl.data import storage
from outagefl.data.trace import DAY, Trace, by_device, number, rows, whole_slots
from outagefl.errors import DataError

COLUMNS = ("device", "start", "end")
ZIP = b"PK\x03\x04"  # what an .npz file begins with


def read(source: Path, *, slot_minutes: float, days: float) -> Trace:
    """Read the intervals in ``source`` into the slots of so many ``days``; devices are sorted by name.

    Raises DataError naming file and line of a row that cannot be used: a value missing or not a number, a start below
    0, an end before the start or after the last day.
    """
    at = whole_slots(slot_minutes, days)
    intervals = by_device(read_intervals(source, days))
    state = np.empty((len(at), len(intervals)), dtype=np.int8)
    for column, device in enumerate(sorted(intervals)):
        starts, ends = np.sort(intervals[device], axis=0).T
        begun = np.searchsorted(starts, at, side="right")
        ended = np.searchsorted(ends, at, side="right")
        state[:, column] = begun > ended
    return Trace(state, slot_minutes, None, {"intervals": sum(map(len, intervals.values()))})


def read_intervals(source: Path, days: float) -> Iterator[tuple[str, float, float]]:
    """Yield the device, start and end of each row."""
    with source.open("rb") as stream:
        is_archive = stream.read(len(ZIP)) == ZIP
    for where, row in _entries(source) if is_archive else rows(source, COLUMNS):
        start, end = (number(where, column, row[column]) for column in ("start", "end"))
        if not 0 <= start <= end <= days * DAY:
            expected = f"0 <= start <= end <= {days * DAY:g} (trace.days: {days:g}), seconds from the trace's start"
            raise DataError(f"{where}: start {row['start']}, end {row['end']}; expected {expected}")
        yield row["device"], start, end


def _entries(source: Path) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the entries of an ``.npz``, counted from 0, as ``rows`` yields those of a CSV."""
    arrays = storage.read(source, *COLUMNS)
    for column, array in zip(COLUMNS, arrays, strict=True):
        kinds = "iufU" if column == "device" else "iuf"
        if array.shape != (arrays[0].size,) or array.dtype.kind not in kinds:
            expected = "three one-dimensional arrays of one length, device of text or numbers, the others of numbers"
            raise DataError(f"{source}: {column} is {array.dtype} {array.shape}; expected {expected}")
    for entry, values in enumerate(zip(*arrays, strict=True)):
        where = f"{source}: entry {entry}"
        row = {column: str(value.item()).strip() for column, value in zip(COLUMNS, values, strict=True)}
        if not row["device"]:
            raise DataError(f"{where}: device: the name is missing")
        yield where, row
