"""Prepared tables of devices: float64 (devices, 3), with the ``COLUMNS`` in this order."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl import components
from outagefl.data import storage
from outagefl.data.input_summary import InputSummary
from outagefl.data.notes import format_count
from outagefl.errors import DataError, faults_named

COLUMNS = ("samples_per_second", "download_mbps", "upload_mbps")
SLOWEST = 1e-6  # this and the next are also the limits on the speeds in a study's settings
FASTEST = 1e12
USUAL_MBPS = 10_000  # a higher median bandwidth is rather in kbit/s or bit/s
REMARKS = ("notes", "warnings")


class Speeds(np.ndarray[Any, np.dtype[np.float64]]):
    """The rows of a table with the notes and warnings of its reader. A plug-in's reader returns a plain array."""

    notes: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()


def create(spec: Mapping[str, Any], needs: Mapping[str, Path], target: Path) -> None:
    """Read the ``source`` among the ``needs`` with the reader that the spec names, and write it to ``target``.

    Raises:
        DataError: The reader, ours or a plug-in's, does not return three speeds for each device.
    """
    source = needs["source"]
    read, options = components.load("device_table", spec["device_table"])
    with faults_named(source):
        speeds = read(source, **options)
        is_named = set(COLUMNS).issubset(getattr(speeds, "columns", ()))  # a data frame may have them in any order
        rows = np.asarray(speeds[list(COLUMNS)] if is_named else speeds, dtype=np.float64)
    where = f"{source}: the reader {spec['device_table']['kind']!r} returned"
    if rows.shape[1:] != (len(COLUMNS),) or not len(rows):
        raise DataError(f"{where} the shape {rows.shape}; expected a row for each device with {', '.join(COLUMNS)}")
    if len(wrong := np.argwhere(~((rows >= SLOWEST) & (rows <= FASTEST)))):
        device, column = wrong[0]
        found = f"{COLUMNS[column]} {rows[device, column]:g} for device {device}"
        raise DataError(f"{where} {found}; expected a speed from {SLOWEST:g} to {FASTEST:g}")
    remarks = {name: np.array(texts) for name in REMARKS if (texts := getattr(speeds, name, ()))}
    storage.write(target, array=rows, **remarks)


def load(path: Path) -> NDArray[np.float64]:
    """Read a prepared table. Raises DataError if the file is missing or damaged."""
    [rows] = storage.read(path, "array")
    return rows


def summarise(path: Path) -> InputSummary:
    """Describe a prepared table by the range and median of each column, which reveal a wrong unit."""
    rows = load(path)
    ranges = [
        f"{name} {column.min():g} to {column.max():g} (median {np.median(column):g})"
        for name, column in zip(COLUMNS, rows.T, strict=True)
    ]
    with np.load(path) as archive:
        notes, warnings = (archive[name].tolist() if name in archive else [] for name in REMARKS)
    for name, median in zip(COLUMNS[1:], np.median(rows[:, 1:], axis=0), strict=True):
        if median > USUAL_MBPS:
            warnings.append(f"half of the devices have {name} of {median:,.0f} or more; check that the unit is Mbit/s")
    summary = f"speeds of {format_count(len(rows), 'device')}: {', '.join(ranges)}"
    return InputSummary(summary, tuple(notes), tuple(warnings))
