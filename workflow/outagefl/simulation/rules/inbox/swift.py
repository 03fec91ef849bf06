"""SWIFT (Bornstein et al., ICLR 2023), with local fill as in the DFL-AA paper, VI."""

import numpy as np

from outagefl.simulation.rules.inbox_view import Floats, InboxView, Memory, nothing

memory = nothing

OPTION_SCHEMA = {
    "own_weight": {"type": "number", "minimum": 0, "maximum": 1, "description": "weight of a node's own model"}
}


def weights(view: InboxView, memory: Memory, *, own_weight: float) -> Floats:
    """``own_weight`` of i (0.5) and the rest split evenly over the entries."""
    entries = len(view.senders)
    return np.full(entries, (1 - own_weight) / max(entries, 1))
