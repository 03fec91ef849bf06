"""The intervals in which FLASH's phones were locked, charging and on Wi-Fi, as published with FLHetBench.

JSON: device → {isSuccess, trace_start, trace_end, ready_time: [[start, end]]}, in seconds from 2020-01-02 00:00.
FLASH's simulator has computed them from the raw events. Every log in the file lasts a whole number of days, so a
phone may count as offline for some hours after its last event.

@inproceedings{zhang2024flhetbench,
  author = {Junyuan Zhang and Shuang Zeng and Miao Zhang and Runxi Wang and Feifei Wang and Yuyin Zhou and
    Paul Pu Liang and Liangqiong Qu},
  title = {{FLHetBench}: Benchmarking Device and State Heterogeneity in Federated Learning},
  booktitle = {IEEE/CVF Conference on Computer Vision and Pattern Recognition},
  year = {2024},
}
"""

import json
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

import numpy as np
from pydantic import FiniteFloat, TypeAdapter, ValidationError

from outagefl.data.accounting import Account, audit, notes_and_warnings
from outagefl.data.trace import DAY, OFFLINE, ONLINE, UNKNOWN, Seconds, States, Trace, first_instants, require_room
from outagefl.errors import DataError

EPOCH = datetime.fromisoformat("2020-01-02 00:00")


@dataclass(frozen=True)
class _Log:
    """One phone's entry, with the names that the file uses."""

    trace_start: FiniteFloat
    trace_end: FiniteFloat
    ready_time: list[tuple[FiniteFloat, FiniteFloat]]

    def states(self, at: Seconds) -> States:
        """Return the states ``at`` some ascending instants. An interval excludes its end."""
        states = np.full(len(at), OFFLINE, dtype=np.int8)
        for interval in self.ready_time:
            first, end = np.searchsorted(at, interval)
            states[first:end] = ONLINE
        states[(at < self.trace_start) | (at >= self.trace_end)] = UNKNOWN
        return states


_LOG = TypeAdapter(_Log)


def read(source: Path, *, slot_minutes: float) -> Trace:
    """Read ``source`` from the midnight before its earliest log to the end of its latest."""
    entries = json.loads(source.read_bytes())
    logs = [_checked(entry, f"{source}: device {device}") for device, entry in entries.items() if entry["isSuccess"]]
    if not logs:
        raise DataError(f"{source}: none of its {len(entries)} devices has isSuccess: true; expected at least one")
    midnight = DAY * (min(log.trace_start for log in logs) // DAY)
    seconds = max(log.trace_end for log in logs) - midnight
    at = midnight + first_instants(np.ceil(seconds / (60 * slot_minutes)), slot_minutes)
    require_room(len(at), len(logs), slot_minutes)
    devices = Account("device", len(entries))
    devices.use("logs", len(logs))
    devices.skip("that the file marks as unusable", len(entries) - len(logs))
    state = np.column_stack([log.states(at) for log in logs])
    start = (EPOCH + timedelta(seconds=midnight)).isoformat(timespec="minutes")
    notes, warnings = notes_and_warnings(audit([devices]))
    return Trace(state, slot_minutes, start, {}, notes, warnings, has_gaps=True)


def _checked(entry: object, where: str) -> _Log:
    try:
        log = _LOG.validate_python(entry)
    except ValidationError as error:
        fault = error.errors()[0]
        key = ".".join(map(str, fault["loc"]))
        found = "missing" if fault["type"] == "missing" else f"{fault['input']!r:.60}"
        raise DataError(f"{where}: {key}: {found}; expected seconds, and pairs of them under ready_time") from None
    for start, end in [(log.trace_start, log.trace_end), *log.ready_time]:
        if end < start:
            raise DataError(f"{where}: an interval from {start:.0f} to {end:.0f} s; expected its end after its start")
    return log
