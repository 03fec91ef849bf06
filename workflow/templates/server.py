"""FedAvg weighted by the clients' sample counts, with server momentum."""

import torch
from torch import Tensor

from outagefl.api import ServerMemory, ServerRound, combine

OPTION_SCHEMA = {"momentum": {"type": "number", "minimum": 0, "exclusiveMaximum": 1, "description": "server momentum"}}


def memory(clients: int, model: Tensor, *, momentum: float) -> ServerMemory:
    """Return the state that the server keeps between rounds."""
    return {"velocity": torch.zeros_like(model)}


def step(view: ServerRound, memory: ServerMemory, *, momentum: float) -> Tensor:
    """Return the next global model. An innovation is a client's model before training minus its model after it."""
    if not len(view.clients):
        return view.model
    assert view.sizes is not None
    sizes = view.sizes[view.clients]
    memory["velocity"] = momentum * memory["velocity"] + combine(view.innovations, sizes / sizes.sum())
    return view.model - view.learning_rate * memory["velocity"]
