"""FedStale (Rodio and Neglia, arXiv:2405.04171): a convex combination of the updates of FedAvg and FedVARP.

Written from the abstract. That both ends are weighted by the inverse probabilities, and so unbiased, is our reading.
"""

import torch
from torch import Tensor

from outagefl.simulation.rules.server_round import Memory, ServerRound, combine

OPTION_SCHEMA = {"beta": {"type": "number", "minimum": 0, "maximum": 1, "description": "weight of stale updates"}}
NEEDS = {"divides by known probabilities": {"availability.kind": ["independent"]}}


def memory(clients: int, model: Tensor, *, beta: float) -> Memory:
    """Every client's last innovation h_i, (m, d), zero before its first."""
    return {"stale": model.new_zeros(clients, len(model))}


def step(view: ServerRound, memory: Memory, *, beta: float) -> Tensor:
    """Step x ← x − η_g · (1/m) (β Σ_i h_i + Σ_{i∈A} (G_i − β h_i) / p_i); then h_i ← G_i for i ∈ A."""
    assert view.probability is not None  # see NEEDS
    stale = memory["stale"]
    clients = torch.from_numpy(view.clients)
    fresh = combine(view.innovations - beta * stale[clients], 1 / view.probability[view.clients])
    update = (beta * stale.sum(dim=0) + fresh) / len(stale)
    stale[clients] = view.innovations
    return view.model - view.learning_rate * update
