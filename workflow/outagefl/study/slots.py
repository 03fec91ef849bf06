"""The rows of a run's availability: one for each round or, where devices have speeds, one for each slot of time."""

import math
import sys
from collections.abc import Mapping
from typing import Any

from outagefl.study.lookup import get_dotted
from outagefl.study.spec import SLOT_MINUTES, SLOTS, WINDOW

MINUTES_PER_DAY = 24 * 60


def availability_rows(spec: Mapping[str, Any]) -> int:
    """Return the number of rows that are drawn for a run's availability and its probabilities."""
    if spec.get("horizon") and spec.get("round_seconds"):
        return math.ceil(min(float(spec["horizon"] / spec["round_seconds"]), sys.float_info.max))
    return int(spec.get("slots", SLOTS) if spec.get("devices") else spec["rounds"])


def trace_of(spec: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the settings of the trace that a run follows, which are empty if it follows none."""
    trace = get_dotted(spec, "availability.trace") or get_dotted(spec, "availability.of.trace")
    return trace if isinstance(trace, Mapping) else {}


def trace_slot_minutes(spec: Mapping[str, Any]) -> float | None:
    """Return the length of the slots of a run's trace, or None if it follows none or does not state one."""
    trace = trace_of(spec)
    minutes = trace.get("slot_minutes", SLOT_MINUTES if trace.get("kind") == "flash_matrix" else None)
    minutes = get_dotted(trace, f"{WINDOW}.slot_minutes") or minutes
    return minutes if _is_positive(minutes) else None


def with_slots(spec: Mapping[str, Any]) -> dict[str, Any]:
    """Write the defaults of ``slot_minutes`` and ``slots`` into a spec with devices. Those of its trace come first."""
    if not spec.get("devices"):
        return dict(spec)
    minutes, days = trace_slot_minutes(spec), trace_of(spec).get("days")
    slots = SLOTS
    hours = get_dotted(trace_of(spec), f"{WINDOW}.hours")
    if minutes and _is_positive(hours):
        slots = round(min(60 * hours / minutes, sys.float_info.max))
    elif minutes and days and _is_positive(days):
        # The quotient may overflow. It stays finite here, so that the limit on slots can refuse it.
        slots = math.ceil(min(float(days) * MINUTES_PER_DAY / minutes, sys.float_info.max))
    return {
        **spec,
        "slot_minutes": spec.get("slot_minutes", minutes or SLOT_MINUTES),
        "slots": spec.get("slots", slots),
    }


def _is_positive(value: object) -> bool:
    """Return whether a value that has not been validated yet is a finite number above 0."""
    return isinstance(value, int | float) and 0 < value < math.inf
