"""FedProx (Li et al., MLSys 2020): clients are drawn back to the global model while they train."""

from torch import Tensor

from outagefl.simulation.rules.server import fedavg_active, fedavg_weighted
from outagefl.simulation.rules.server_round import Memory, ServerRound, nothing
from outagefl.simulation.training.proximal import proximal_term

memory = nothing
gradient_term = proximal_term  # μ (w − x^t), the gradient of μ/2 · ‖w − x^t‖²

OPTION_SCHEMA = {
    "mu": {
        "type": "number",
        "minimum": 0,
        "description": "strength of the pull back to the model that a client started the round from",
    },
    "weighted": {
        "type": "boolean",
        "description": "whether updates are weighted by sample counts, as in the paper's experiments (false)",
    },
}


def step(view: ServerRound, memory: Memory, *, mu: float, weighted: bool = False) -> Tensor:
    """Average the updates with equal weights or, if ``weighted``, by the clients' numbers of training samples."""
    return fedavg_weighted.step(view, memory) if weighted else fedavg_active.step(view, memory)
