"""Generalised FedAvg (Wang & Ji, NeurIPS 2022): FedAvg whose progress over a period is amplified at its end."""

from torch import Tensor

from outagefl.simulation.rules import server_round
from outagefl.simulation.rules.server import fedavg_active
from outagefl.simulation.rules.server_round import Memory, ServerRound

OPTION_SCHEMA = {
    "period": {"type": "integer", "minimum": 1, "description": "rounds from one amplification to the next"},
    "amplification": {"type": "number", "minimum": 1, "description": "factor on the progress of a period"},
}


def memory(clients: int, model: Tensor, *, period: int, amplification: float) -> Memory:
    """The model at the start of the running period, (d,)."""
    return {"anchor": model.clone()}


def step(view: ServerRound, memory: Memory, *, period: int, amplification: float) -> Tensor:
    """Step x ← x − η_g · (1/|A|) Σ_{i∈A} G_i; at the end of a period then x ← x₀ + amplification · (x − x₀), x₀ ← x.

    x₀ is the model at the period's start. The period is one of the clock: it ends with round t where (t + 1) mod
    ``period`` = 0, whoever is available then. The model from before the amplification is left to be measured.
    """
    model = fedavg_active.step(view, {})
    if (view.number + 1) % period:
        return model
    memory[server_round.UNAMPLIFIED] = model
    amplified = memory["anchor"] + amplification * (model - memory["anchor"])
    memory["anchor"] = amplified.clone()
    return amplified
