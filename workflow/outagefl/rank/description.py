"""Describe the setting of a ranking, and what in it may mislead."""

from collections.abc import Iterator, Mapping
from typing import Any

from outagefl.execution.replayed_trace import ReplayedTrace
from outagefl.study.lookup import get_dotted

NEARLY_ALL = 0.85  # of a trace's slots; rounding the rounds to whole days may leave out a few


def describe_trace(fleet: ReplayedTrace) -> str:
    """Summarise the replayed part of the trace, such as ``500 of 723 devices, online in 10.5 % of 193 slots``."""
    devices = f"{fleet.devices:,}" + (f" of {fleet.all_devices:,}" if fleet.all_devices > fleet.devices else "")
    unknown = f", and unknown in {100 * fleet.unknown:.1f} %" if fleet.unknown else ""
    return f"{devices} devices, online in {100 * fleet.online:.1f} % of {fleet.slots:,} slots{unknown}"


def describe_setting(fleet: ReplayedTrace, setting: Mapping[str, Any]) -> str:
    """Explain in a paragraph which devices the runs follow, and how many clients take part in a round."""
    return " ".join([*_followed_devices(fleet), *_unknown_states(fleet, setting), *_rounds(fleet, setting)])


def _unknown_states(fleet: ReplayedTrace, setting: Mapping[str, Any]) -> Iterator[str]:
    if fleet.unknown and _follows(fleet, setting):
        yield (
            f"Of the replayed states, {100 * fleet.unknown:.1f} % are unknown and count as offline, so the fleet may "
            "be online more often than these runs assume. Of the known states, "
            f"{100 * fleet.online / (1 - fleet.unknown):.1f} % are online."
        )


def _follows(fleet: ReplayedTrace, setting: Mapping[str, Any]) -> bool:
    """Return whether the runs replay the trace as it was read. The user's changes may have replaced it."""
    return fleet.availability in (setting.get("availability"), get_dotted(setting, "availability.of"))


def _followed_devices(fleet: ReplayedTrace) -> Iterator[str]:
    if fleet.all_devices > fleet.devices or fleet.all_slots > fleet.slots:
        first = fleet.availability["start_slot"]
        yield (
            f"The whole trace has {fleet.all_devices:,} devices and {fleet.all_slots:,} slots. The ranking keeps slots "
            f"{first:,} to {first + fleet.slots - 1:,} and the {fleet.devices:,} devices that are ever online in them, "
            "so its online share differs from that of the whole trace."
        )


def _rounds(fleet: ReplayedTrace, setting: Mapping[str, Any]) -> Iterator[str]:
    if not _follows(fleet, setting):
        return
    share = fleet.online if "devices" in setting else fleet.online_in(setting["rounds"])
    online = share * setting["clients"]
    yield f"On average {online:,.1f} of the {setting['clients']:,} clients are online."
    cohort = setting.get("cohort")
    size = cohort.get("size") if isinstance(cohort, Mapping) else None
    if size and size > online:
        yield f"That is fewer than the cohort of {size:,}, so the server often selects them all; raise --clients."
    if "devices" in setting:
        if interval := get_dotted(setting, "clock.interval"):
            yield f"The trace is followed in simulated seconds, and a round starts at most every {interval:,g} s."
        else:
            yield "The trace is followed in simulated seconds, so short rounds see only its first slots."
    elif setting["rounds"] < NEARLY_ALL * fleet.slots:
        yield f"The {setting['rounds']:,} rounds see only the start of the {fleet.slots:,} slots; raise --rounds."
