"""Read a fleet's availability trace from a file: detect its format, and select the slots that runs replay."""

import math
import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl import components
from outagefl.data.own_files import unpacked
from outagefl.data.recipes import unread_folder
from outagefl.data.trace import DAY, ONLINE, UNKNOWN, Trace, is_parquet_folder, read_checked
from outagefl.data.traces import extrasensory, flash_matrix
from outagefl.errors import ConfigError, DataError, faults_named
from outagefl.study.resolve import component
from outagefl.study.spec import WINDOW
from outagefl.study.validation.checks import check

ONLINE_FACTOR = 2  # a run whose online share differs from the trace's by a larger factor gets a warning
SKIPPED_DAYS = {"flash_matrix": 1, "flash_events": 1}  # most states of FLASH's first day are unknown


@dataclass(frozen=True)
class ReplayedTrace:
    """The part of a trace that runs replay.

    Attributes:
        availability: The settings of the availability component that replays the trace.
        slots: The number of slots from the component's start to the last slot in which a device is online.
        day: The number of slots in a day.
        devices: The number of devices that are online at least once.
        online: The fraction of the time that these devices are online.
        all_devices: The number of devices in the whole trace.
        all_slots: The number of slots in the whole trace.
        states: Whether each of those devices is online in each replayed slot.
        unknown: The fraction of these states that were not recorded. They count as offline.
    """

    availability: dict[str, Any]
    slots: int
    day: int
    devices: int
    online: float
    all_devices: int = 0
    all_slots: int = 0
    states: NDArray[np.bool_] | None = field(default=None, compare=False, repr=False)
    unknown: float = 0.0

    def online_in(self, rounds: int) -> float:
        """Return the online share of a run of so many rounds. It follows only the devices that are online in them."""
        if self.states is None:
            return self.online
        seen = self.states[:rounds]
        return float(seen[:, seen.any(axis=0)].mean()) if seen.any() else 0.0

    @property
    def source(self) -> str:
        """The name of the data source for which the file is the local copy."""
        return str(self.availability["trace"]["kind"])


def read_trace(file: Path, options: Mapping[str, Any]) -> tuple[dict[str, Any], Trace]:
    """Read a trace, and return its completed settings and the trace.

    Args:
        file: The trace's file, or a folder of Parquet files.
        options: The reader's options. By default ``kind`` is detected from the file, and ``days`` covers the whole of a
            custom table.
    """
    if not file.is_file() and not is_parquet_folder(file):
        if any(file.glob("*.csv")):
            raise unread_folder(file, "a folder of CSV files; expected one table, or Parquet files")
        found = "a folder without .parquet files" if file.is_dir() else "no such file"
        raise ConfigError(f"{file}: {found}; expected a trace, such as a CSV file of device, start and end")
    with faults_named(file):
        kind = options.get("kind") or _detect_kind(file, options)
        settings = component({**options, "kind": kind}, "trace", {}, str(file))
        check(settings, "Trace", f"{file}: trace")
    is_whole = kind == "custom" and "days" not in options
    if is_whole and WINDOW in options:  # the windows do not tell how long the whole table is
        whole, _ = read_trace(file, {key: value for key, value in options.items() if key != WINDOW})
        return read_trace(file, {**options, **whole})
    trace = read_checked(file, settings | {"days": None} if is_whole else settings)
    if is_whole:
        settings |= {"days": math.ceil(len(trace.state) * trace.slot_minutes * 60 / DAY - 1e-9)}
    return settings, replace(trace, options={**trace.options, **settings})


def read_replayed_trace(
    file: Path, kind: str | None = None, slot_minutes: float | None = None, options: Mapping[str, Any] | None = None
) -> ReplayedTrace:
    """Read a trace and select the slots that runs replay.

    Args:
        file: The trace's file, or a folder of Parquet files.
        kind: The trace's format. By default it is detected from the file.
        slot_minutes: The length of a slot. By default the reader decides.
        options: Further options of the reader. ``kind`` and ``slot_minutes`` take precedence over them.

    Raises:
        DataError: The trace cannot be used, for example because no device is ever online.
    """
    flags = {key: value for key, value in {"kind": kind, "slot_minutes": slot_minutes}.items() if value is not None}
    settings, trace = read_trace(file, {**(options or {}), **flags})
    day = max(1, round(DAY / 60 / trace.slot_minutes))
    skipped = 0 if WINDOW in settings else SKIPPED_DAYS.get(settings["kind"], 0) * day
    is_known = trace.state != UNKNOWN
    first_recorded = int(is_known.any(axis=1).argmax())
    start = max(skipped, first_recorded)
    online = trace.state[start:] == ONLINE
    if not online.any():
        message = f"{file}: no device is online at the start of any slot of {trace.slot_minutes:g} minutes"
        raise DataError("; ".join([message, *trace.warnings]))
    slots = int(np.flatnonzero(online.any(axis=1))[-1]) + 1
    is_followed = online.any(axis=0)
    replayed = online[:slots, is_followed]
    unknown = float(1 - is_known[start : start + slots, is_followed].mean())
    availability = {"kind": "trace", "trace": settings, "start_slot": start}
    if first_recorded > skipped:  # the time before the recording is no outage, also when the trace repeats
        availability["repeat_slot"] = start
    all_slots, all_devices = trace.state.shape
    return ReplayedTrace(
        availability, slots, day, replayed.shape[1], float(replayed.mean()), all_devices, all_slots, replayed, unknown
    )


def _detect_kind(file: Path, options: Mapping[str, Any]) -> str:
    kind = "custom" if file.is_dir() else _published_format(file)
    return "custom" if options.keys() - components.options_of("trace", kind).keys() - {"slot_minutes"} else kind


def _published_format(file: Path) -> str:
    if file.suffix.lower() == ".npy":
        return "flash_matrix" if len(np.load(file, mmap_mode="r")) == flash_matrix.SLOTS else "custom"
    # Dropping zero bytes lets UTF-16 text be read as UTF-8.
    head = unpacked(file)[:4096].replace(b"\0", b"").decode(errors="ignore")
    if re.match(r'\s*\{.*"messages"', head, re.DOTALL):
        return "flash_events"
    named = (extrasensory.named_columns(re.findall(r"\w+", line)) for line in head.splitlines())
    return "extrasensory" if len(extrasensory.COLUMNS) in named else "custom"


def short_run_warning(fleet: ReplayedTrace, rounds: int) -> str:
    """Return a warning if a run is too short to meet the outages of the trace, or else ""."""
    share = fleet.online_in(rounds)
    if fleet.online / ONLINE_FACTOR <= share <= fleet.online * ONLINE_FACTOR and (share < 1 or fleet.online == 1):
        return ""
    return (
        f"the runs see only the first {rounds:,} of the trace's {fleet.slots:,} slots, and the devices that are online "
        f"in them. So their clients are online {100 * share:.0f} % of the time, and not {100 * fleet.online:.0f} %"
    )
