"""FedProx (Li et al., MLSys 2020): clients are drawn back to the global model while they train."""

from torch import Tensor

from outagefl.simulation.rules.server import fedavg_active
from outagefl.simulation.rules.server_round import Memory, ServerRound, nothing

memory = nothing

OPTION_SCHEMA = {
    "mu": {
        "type": "number",
        "minimum": 0,
        "description": "strength of the pull back to the model that a client started the round from",
    }
}


def gradient_term(model: Tensor, start: Tensor, client: int, memory: Memory, *, mu: float) -> Tensor:
    """μ (w − x^t), the gradient of μ/2 · ‖w − x^t‖²."""
    return mu * (model - start)


def step(view: ServerRound, memory: Memory, *, mu: float) -> Tensor:
    """Step as ``fedavg_active``."""
    return fedavg_active.step(view, memory)
