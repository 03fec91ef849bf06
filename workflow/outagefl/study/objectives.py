"""What a run's objective implies for the rest of its spec."""

from typing import Any

from outagefl import components

DEFAULTS = (None, {"kind": "classification"}, {"kind": "classification", "score": "accuracy"})
TARGETS = {"regression": "numbers", "next_token": "tokens"}  # what the packaged objectives need from a data set


def with_objective(spec: dict[str, Any]) -> dict[str, Any]:
    """Return a spec whose data set is read with the targets that its objective needs.

    The default objective is left out, so that naming it gives the same run with the same cache key.
    """
    objective, dataset = spec.get("objective"), spec.get("dataset")
    if objective in DEFAULTS:
        return {key: value for key, value in spec.items() if key != "objective"}
    targets = TARGETS.get(spec["objective"]["kind"])
    if targets and dataset and "targets" in components.options_of("dataset", dataset["kind"]):
        return spec | {"dataset": components.ordered("dataset", {"targets": targets, **dataset})}
    return spec
