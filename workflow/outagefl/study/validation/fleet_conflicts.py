"""Find values of a server's cohort, devices and clock that are each valid, but that cannot be combined."""

from collections.abc import Iterator, Mapping
from typing import Any

from outagefl.study import slots
from outagefl.study.spec import SLOT_MINUTES

EXAMPLE_DEVICES = "{kind: lognormal, samples_per_second: 50, download_mbps: 20, upload_mbps: 5}"


def fleet_conflicts(spec: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """For each conflict in a valid spec, yield the dotted key of one of its values and what is expected there."""
    cohort, clock = spec.get("cohort") or {}, spec.get("clock") or {}
    if cohort.get("size", 0) > spec["clients"]:
        yield "cohort.size", f"at most the number of clients, {spec['clients']}"
    if cohort.get("kind") == "power_of_choice" and cohort["candidates"] < cohort["size"]:
        yield "cohort.candidates", f"at least cohort.size, {cohort['size']}"
    if clock.get("buffer", 0) > spec["clients"]:
        yield "clock.buffer", f"at most the number of clients, {spec['clients']}"
    if clock.get("over_selection", 1) > 1 and not cohort:
        yield "clock.over_selection", "1, since without a cohort every online client is selected"
    if clock.get("kind") == "stragglers":
        yield from _straggler_conflicts(spec)
    elif clock.get("kind") in ("synchronous", "buffered") and not spec.get("devices"):
        yield "devices", f"the speeds that the clock {clock['kind']} needs, such as {EXAMPLE_DEVICES}"
    if clock.get("kind") == "synchronous" and clock.get("late") == "partial" and clock.get("deadline") is None:
        yield "clock.deadline", "a deadline in seconds, into which clients fit their steps, since clock.late is partial"
    for key in ("slot_minutes", "slots"):
        if key in spec and not spec.get("devices"):
            yield (
                key,
                (
                    "this key only together with devices, since without devices each slot of the availability is one "
                    "round"
                ),
            )
    minutes = slots.trace_slot_minutes(spec)
    if spec.get("devices") and minutes and minutes != spec.get("slot_minutes", SLOT_MINUTES):
        yield "slot_minutes", f"{minutes:g}, the length of the trace's slots"


def _straggler_conflicts(spec: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    clock = spec["clock"]
    if spec.get("devices"):
        yield "clock.kind", "synchronous or buffered, since the devices' speeds determine who is late"
    if clock.get("late") == "stale":
        yield "clock.late", "drop or partial, since these stragglers never finish"
    if clock["share"] and spec["training"]["steps"] < 2:
        yield "training.steps", "at least 2, since stragglers take fewer steps than the others"
    size = (spec.get("cohort") or {}).get("size", spec["clients"])
    if clock.get("late", "drop") == "drop" and not round(size * (1 - clock["share"])):
        yield "clock.share", f"a share that leaves at least one of {size} clients, since stragglers are dropped"
