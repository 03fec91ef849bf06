"""A trace that is given by its file alone: its format, and which of its slots runs should follow."""

import math
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np

from outagefl import components
from outagefl.data.trace import DAY, ONLINE, rows
from outagefl.data.traces import custom, extrasensory
from outagefl.errors import ConfigError, DataError, faults_named
from outagefl.study.resolve import component

SUFFIXES = {".npy": "flash_matrix", ".json": "flash_events", ".npz": "custom"}
SKIPPED_DAYS = {"flash_matrix": 1, "flash_events": 1}  # most states of FLASH's first day are unknown
MOST_DAYS = 366  # later times are rather Unix times or milliseconds


@dataclass(frozen=True)
class Fleet:
    """A trace as runs follow it.

    ``availability``: the component. ``slots``: from its start to the last in which a device is online. ``day``: the
    slots of a day. ``devices``: those that are ever online, and ``online`` their share of the time.
    """

    availability: dict[str, Any]
    slots: int
    day: int
    devices: int
    online: float

    @property
    def source(self) -> str:
        """The name of the source that the file stands for."""
        return str(self.availability["trace"]["kind"])


def read_fleet(file: Path, kind: str | None = None, slot_minutes: float | None = None) -> Fleet:
    """Read a trace, by default of the kind that its suffix or columns tell; DataError for one that cannot be used."""
    if not file.is_file():
        raise ConfigError(f"{file}: no such file; expected a trace, such as a CSV file of device, start and end")
    with faults_named(file):
        settings: dict[str, Any] = {"kind": kind or _kind_of(file)}
        if slot_minutes is not None:
            settings["slot_minutes"] = slot_minutes
        if settings["kind"] == "custom":
            last = max((end for _, _, end in custom.read_intervals(file, MOST_DAYS)), default=0)
            settings["days"] = max(1, math.ceil(last / DAY))
        settings = component(settings, "trace", {}, str(file))
        read, options = components.load("trace", settings)
        trace = read(file, **options)
    day = max(1, round(DAY / 60 / trace.slot_minutes))
    start = SKIPPED_DAYS.get(settings["kind"], 0) * day
    online = trace.state[start:] == ONLINE
    if not online.any():
        raise DataError(f"{file}: no device is online at the start of any slot of {trace.slot_minutes:g} minutes")
    slots = int(np.flatnonzero(online.any(axis=1))[-1]) + 1
    followed = online[:slots, online.any(axis=0)]
    availability = {"kind": "trace", "trace": settings, "start_slot": start}
    return Fleet(availability, slots, day, followed.shape[1], float(followed.mean()))


def _kind_of(file: Path) -> str:
    if file.suffix in SUFFIXES:
        return SUFFIXES[file.suffix]
    try:
        next(rows(file, extrasensory.COLUMNS), None)
    except DataError:
        return "custom"
    return "extrasensory"
