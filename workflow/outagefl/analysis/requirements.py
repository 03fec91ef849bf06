"""What a run's settings must contain for a metric, measure, table or figure, so that it is checked before training.

An engine's ``METRICS`` lists everything that its runs can record. The metrics here are recorded only with certain keys.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from outagefl import components
from outagefl.study.typed_run import Spec


@dataclass(frozen=True)
class Requirement:
    """A condition on the settings of a run.

    Attributes:
        is_met: Tests the condition on a run's spec.
        expected: Names the keys to set. It completes a sentence that ends with "needs".
    """

    is_met: Callable[[Spec], bool]
    expected: str


def has_devices(spec: Spec) -> bool:
    """Return whether a run simulates the speeds of devices, so that its times differ between seeds and methods."""
    return bool(spec.get("devices"))


def _has_fleet(spec: Spec) -> bool:
    return any(spec.get(key) for key in ("cohort", "devices", "clock"))


def _evaluates_by_client(spec: Spec) -> bool:
    by_client = spec.get("evaluation", {}).get("by_client")
    return _has_fleet(spec) if by_client is None else bool(by_client)


SECONDS = Requirement(
    lambda spec: has_devices(spec) or "horizon" in spec,
    "simulated seconds, which a server run has with the key 'devices'",
)
COSTS = Requirement(_has_fleet, "a server run with the key 'cohort', 'devices' or 'clock'")
BY_CLIENT = Requirement(_evaluates_by_client, "a server run with 'evaluation: {by_client: true}'")
ANY_FLEET_METRIC = Requirement(
    lambda spec: COSTS.is_met(spec) or BY_CLIENT.is_met(spec),
    f"{COSTS.expected}, or with 'evaluation: {{by_client: true}}'",
)
EQUAL_TIMES = Requirement(
    lambda spec: not has_devices(spec), "runs without the key 'devices', whose rounds all take the same time"
)

TOTALS = ("bytes_sent", "work", "wasted_work")  # metrics that are summed since the start of the run
OF_METRICS = {
    **dict.fromkeys(("selected", "updates", "staleness", *TOTALS), COSTS),
    **dict.fromkeys(("worst_tenth_accuracy", "rarely_online_accuracy", "often_online_accuracy"), BY_CLIENT),
    **dict.fromkeys(("client_accuracy", "online_share", "participations"), BY_CLIENT),
}
OF_MEASURES = {
    **dict.fromkeys(("time_to_accuracy", "total_time", "accuracy_at"), SECONDS),
    **dict.fromkeys(("bytes_to_accuracy", "total_bytes", "wasted_share"), COSTS),
    "area": EQUAL_TIMES,  # a slower run would have the larger area
}


def of_measure(measure: Mapping[str, Any]) -> list[Requirement]:
    """Return what a measure, given by its kind and options, requires of each run."""
    if components.added_by("measure", measure["kind"]):
        return []  # only its author knows what a plug-in reads
    found = (OF_MEASURES.get(measure["kind"]), OF_METRICS.get(measure.get("metric", "")))
    return [requirement for requirement in found if requirement]
