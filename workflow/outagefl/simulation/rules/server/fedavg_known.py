"""FedAvg with known probabilities (Perazzone et al., ICC 2022): innovations weighted by the inverse of p_i^t."""

from torch import Tensor

from outagefl.simulation.rules.server_round import Memory, ServerRound, nothing

memory = nothing

NEEDS = {"divides by known probabilities": {"availability.kind": ["independent"]}}


def step(view: ServerRound, memory: Memory) -> Tensor:
    """Step x ← x − η_g · (1/m) Σ_{i∈A} G_i / p_i^t."""
    assert view.probability is not None  # see NEEDS
    return view.descend(1 / (len(view.available) * view.probability[view.clients]))
