"""Prepared tables of devices: float64 (devices, 3), with the ``COLUMNS`` in this order."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl import components
from outagefl.data import storage
from outagefl.data.input_summary import InputSummary

COLUMNS = ("samples_per_second", "download_mbps", "upload_mbps")


def create(spec: Mapping[str, Any], needs: Mapping[str, Path], target: Path) -> None:
    """Read the ``source`` among the ``needs`` with the reader that the spec names, and write it to ``target``."""
    read, options = components.load("device_table", spec["device_table"])
    storage.write(target, array=read(needs["source"], **options))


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
    return InputSummary(f"speeds of {len(rows):,} device{'s' * (len(rows) != 1)}: {', '.join(ranges)}")
