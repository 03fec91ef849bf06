"""Cut one window out of each device's log, so that devices which were recorded on different days can run together.

This is the option ``device_window`` of every trace, after Appendix D of the SFG paper (arXiv:2610.28545).
"""

import math
from datetime import time

import numpy as np
from numpy.typing import NDArray

from outagefl.data.trace_states import OFFLINE, ONLINE, UNKNOWN, States
from outagefl.errors import InputError
from outagefl.study.spec import DeviceWindow

KEY = "trace.device_window"
MINUTES_PER_DAY = 24 * 60


def cut_windows(logs: States, slot_minutes: float, start: str | None, window: DeviceWindow) -> tuple[States, str]:
    """Return the first eligible window of each device that has one, (slots, devices), and a note on how many do.

    Args:
        logs: The recorded states, (slots, devices).
        slot_minutes: The length of their slots.
        start: The local time of the first slot, as in ``Trace``. None stands for midnight.
        window: What to cut.

    Raises:
        InputError: The window's lengths do not fit the trace, or no device has an eligible window.
    """
    minutes = window.slot_minutes or slot_minutes
    if 60 * window.hours > len(logs) * slot_minutes:
        hours = len(logs) * slot_minutes / 60
        raise InputError(f"{KEY}.hours: {window.hours:g}; expected at most the {hours:g} hours of the trace")
    merged = _count_slots(minutes, slot_minutes, f"slot_minutes: {minutes:g}")
    length = merged * _count_slots(60 * window.hours, minutes, f"hours: {window.hours:g}")
    midnights = _midnights(len(logs), slot_minutes, start)
    kept = []
    coverages = []
    for log in logs.T:
        for first in _starts(log, midnights, length, window):
            recorded = log[first : first + length]
            coverage = np.mean(recorded != UNKNOWN)
            state = _majority(recorded.reshape(-1, merged))
            if coverage > 0 and coverage >= window.min_coverage and np.mean(state == ONLINE) >= window.min_online:
                kept.append(state)
                coverages.append(coverage)
                break
    outcome = (
        f"{KEY}: {len(kept):,} of {logs.shape[1]:,} devices have a window of {window.hours:g} hours "
        f"(begins: {window.begins}, min_online: {window.min_online:g}, min_coverage: {window.min_coverage:g})"
    )
    if not kept:
        raise InputError(f"{outcome}; expected at least one")
    return np.column_stack(kept), f"{outcome}, with a mean coverage of {np.mean(coverages):.2f}"


def _count_slots(minutes: float, slot_minutes: float, setting: str) -> int:
    slots = minutes / slot_minutes
    if not math.isclose(slots, round(slots)):
        raise InputError(f"{KEY}.{setting}; expected a whole number of slots of {slot_minutes:g} minutes")
    return round(slots)


def _midnights(slots: int, slot_minutes: float, start: str | None) -> NDArray[np.int64]:
    """Return the first slot of each day that begins within the trace."""
    clock = time.fromisoformat(start.replace("T", " ").split()[-1]) if start else time()
    first = -(60 * clock.hour + clock.minute) % MINUTES_PER_DAY
    minutes = np.arange(first, slots * slot_minutes, MINUTES_PER_DAY)
    return np.asarray(np.ceil(np.round(minutes / slot_minutes, 6)), dtype=np.int64)


def _starts(log: States, midnights: NDArray[np.int64], length: int, window: DeviceWindow) -> list[int]:
    """Return the slots in which a device's window of ``length`` slots may begin."""
    if window.begins == "any_midnight":
        return list(midnights[midnights + length <= len(log)])
    known = np.flatnonzero(log != UNKNOWN)
    if not len(known):
        return []
    is_within_log = (midnights >= known[0]) & (midnights + length <= known[-1] + 1)
    return list(midnights[is_within_log][:1])


def _majority(parts: States) -> States:
    """Return one state for each row: online if at least half of it is, unknown if most of it is, and else offline."""
    is_online = np.mean(parts == ONLINE, axis=1) >= 0.5
    is_unknown = np.mean(parts == UNKNOWN, axis=1) > 0.5
    return np.select([is_online, is_unknown], [ONLINE, UNKNOWN], OFFLINE).astype(np.int8)
