"""The raw FLASH trace (Yang et al., WWW 2021): a log of state changes for each of 1,000 phones.

JSON: device → {guid, model, messages}, the messages being lines ``YYYY-MM-DD HH:MM:SS <tab>state``. A phone is online
while it is idle, charging and on Wi-Fi. Each of these three carries over from one line about it to the next and is
unknown before its first; after a phone's last line everything is. A network named ``Unknown`` is not Wi-Fi, as in the
authors' simulator. Lines without use or meaning are counted: nothing is dropped in silence.

@inproceedings{yang2021characterizing,
  author = {Chengxu Yang and Qipeng Wang and Mengwei Xu and Zhenpeng Chen and Kaigui Bian and Yunxin Liu and
    Xuanzhe Liu},
  title = {Characterizing Impacts of Heterogeneity in Federated Learning upon Large-Scale Smartphone Data},
  booktitle = {The World Wide Web Conference},
  year = {2021},
}
"""

import json
import re
from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import datetime
from pathlib import Path

import numpy as np

from outagefl.data.accounting import Account, audit, loss_if_many, notes_and_warnings
from outagefl.data.trace import (
    DAY,
    OFFLINE,
    ONLINE,
    UNKNOWN,
    Seconds,
    States,
    Trace,
    latest_states,
    require_room,
    whole_slots,
)
from outagefl.errors import DataError

FORM = "a time such as 2020-01-29 08:00:00, a tab and a state"
STAMP = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d")
IDLE = {
    "screen_off": {"screen_off": ONLINE, "screen_on": OFFLINE},
    "screen_locked": {"screen_lock": ONLINE, "screen_unlock": OFFLINE},
}
CHARGING = {"battery_charged_on": ONLINE, "battery_charged_off": OFFLINE}
WIFI = {"wifi": ONLINE} | dict.fromkeys(("2g", "3g", "4g", "5g", "unknown"), OFFLINE)
KNOWN = CHARGING | WIFI | IDLE["screen_off"] | IDLE["screen_locked"]
COUNTED = ("lines", "malformed lines", "lines out of order", "unknown network states", "unrecognised states")

Event = tuple[float, str]  # seconds from the start of the trace, state in lower case


def read(
    source: Path,
    *,
    slot_minutes: float,
    idle: str,
    start: str,
    days: float,
    clock_tolerance_seconds: float,
    needs_charging: bool = True,
) -> Trace:
    """Read the events in ``source`` into slots from ``start`` (ISO date and time) on, for so many ``days``.

    ``idle``: what counts as idle, ``screen_off`` or ``screen_locked``. A line that is earlier than one before it by at
    most ``clock_tolerance_seconds`` is put in its place; DataError names file, device and both lines where one is
    earlier still. Without ``needs_charging``, a phone is online while it is idle and on Wi-Fi.
    """
    at, begin = whole_slots(slot_minutes, days), datetime.fromisoformat(start)
    devices, counts = json.loads(source.read_bytes()), Counter(dict.fromkeys(COUNTED, 0))
    require_room(len(at), len(devices), slot_minutes, days)
    state = np.empty((len(at), len(devices)), dtype=np.int8)
    lines = Account("line", 0)
    late = 0
    conditions = [IDLE[idle], WIFI, CHARGING] if needs_charging else [IDLE[idle], WIFI]
    for column, (device, record) in enumerate(devices.items()):
        events = _events(record["messages"], f"{source}: device {device}", begin, clock_tolerance_seconds, counts)
        state[:, column] = _states(events, conditions, at)
        lines.total += sum(bool(line.strip()) for line in record["messages"].split("\n"))
        within = sum(time < days * DAY for time, _ in events)
        lines.use("events", within)
        late += len(events) - within
    malformed = counts["malformed lines"]
    lines.skip("after the last slot (trace.start, trace.days)", late)
    lines.skip("that are malformed", malformed, loss_if_many(malformed, lines.total), f"Expected {FORM}")
    notes, warnings = notes_and_warnings(audit([lines]))
    return Trace(state, slot_minutes, begin.isoformat(timespec="minutes"), counts, notes, warnings, has_gaps=True)


def _events(messages: str, where: str, begin: datetime, tolerance: float, counts: Counter[str]) -> list[Event]:
    """Return one device's events in order of time, and add to ``counts``."""
    events: list[Event] = []
    latest, latest_line = -np.inf, ""
    for number, line in enumerate(messages.split("\n"), 1):
        if not line.strip():
            continue
        counts["lines"] += 1
        stamp, _, name = (part.strip() for part in line.strip().partition("\t"))
        time = _seconds(stamp, begin)
        if time is None or len(name.split()) != 1:
            counts["malformed lines"] += 1
            continue
        if time < latest - tolerance:
            raise DataError(
                f"{where}, line {number}: {stamp} is {latest - time:.0f} s before {latest_line}; one of the two is "
                f"wrong (trace.clock_tolerance_seconds allows {tolerance:g} s)"
            )
        counts["lines out of order"] += time < latest
        if time > latest:
            latest, latest_line = time, f"line {number} ({stamp})"
        events.append((time, name.lower()))
    names = Counter(name for _, name in events)
    counts["unknown network states"] += names["unknown"]
    battery_levels = {name for name in names if name.endswith("%")}
    counts["unrecognised states"] += sum(names[name] for name in names.keys() - KNOWN.keys() - battery_levels)
    return sorted(events, key=lambda event: event[0])


def _seconds(stamp: str, begin: datetime) -> float | None:
    """Return the time at the start of a line, in seconds from ``begin``; None if it is none, such as a 13th month."""
    try:
        return (datetime.fromisoformat(stamp) - begin).total_seconds() if STAMP.fullmatch(stamp) else None
    except ValueError:
        return None


def _states(events: list[Event], conditions: Sequence[Mapping[str, int]], at: Seconds) -> States:
    """Return one device's states ``at`` the slots' first instants.

    Online where all signals are; offline where one is known to be offline, whatever the others; else unknown.
    """
    signals = []
    for meanings in conditions:
        changes = [(time, meanings[name]) for time, name in events if name in meanings]
        times, states = np.array(changes).reshape(-1, 2).T
        signals.append(latest_states(times, states.astype(np.int8), at))
    together = np.where(np.any(np.equal(signals, OFFLINE), axis=0), OFFLINE, np.min(signals, axis=0))
    end = events[-1][0] if events else -np.inf
    return np.where(at <= end, together, UNKNOWN).astype(np.int8)
