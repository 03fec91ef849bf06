"""The measures of staleness that gossip rules choose from: age, effective lag, and inherited update counts."""

import numpy as np

from outagefl.simulation.rules.gossip_view import Floats, GossipView

# The schema of the option ``staleness``.
STALENESS = {"enum": ["age", "lag", "count"], "description": "how staleness is measured; `count` is the update count"}


def staleness_by(measure: str, view: GossipView) -> Floats:
    """Return each model's age, its lag, or its negated count, (N,). A larger value is staler."""
    if measure == "count":
        return -counts(view)
    return {"age": view.age, "lag": view.lag}[measure]


def counts(view: GossipView) -> Floats:
    """Return each model's update count n before the round, (N,). Call it in every round, as it updates the memory.

    Counts start at 1. An online client inherits the largest count among its candidates and adds 1. This assumes that
    the rule merges a candidate with that count, as all packaged rules on counts do.
    """
    memory = view.memory
    if memory.get("counted_round") != view.number:  # a second call in the same round must not count again
        before_any_mixing = 1.0 + view.number - view.lag
        memory["counts"] = memory.get("next_counts", before_any_mixing)
        memory["next_counts"] = np.where(view.candidates, memory["counts"], 0.0).max(axis=1) + ~view.missing
        memory["counted_round"] = np.array(view.number)
    return memory["counts"]
