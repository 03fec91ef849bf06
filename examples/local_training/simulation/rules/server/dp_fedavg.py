"""The clipping and noise of DP-FedAvg (McMahan et al., ICLR 2018). There is no privacy accounting.

This shows what clipping and noise cost in accuracy, and gives no guarantee of privacy: no ε is computed, the noise
follows from the run's seed, and buffers such as BatchNorm's statistics are sent as they are.

The clipping and the standard deviation of the noise are those of the fixed clipping in the package flwr. The sum is
divided by a fixed number of clients, so that the influence of one client stays bounded when few updates arrive.
"""

import torch
from torch import Tensor, nn

from outagefl.api import ClientView, ServerMemory, ServerRound, generator

OPTION_SCHEMA = {
    "clip": {"type": "number", "exclusiveMinimum": 0, "description": "largest norm of an update"},
    "noise": {"type": "number", "minimum": 0, "description": "standard deviation of the sum's noise, in units of clip"},
    "expected": {"type": "number", "exclusiveMinimum": 0, "description": "expected number of updates in a round"},
}


def local_training(module: nn.Module, client: ClientView, *, clip: float) -> Tensor:
    """Train as in FedAvg, and shorten the update to the norm ``clip`` if it is longer."""
    client.fit(module)
    update = client.update(module)
    return update * (clip / update.norm()).clamp(max=1)


def step(view: ServerRound, memory: ServerMemory, *, clip: float, noise: float, expected: float) -> Tensor:
    """Step x ← x − η_g · (Σ_{i∈A} G_i + noise · clip · N(0, I)) / expected, also in a round without updates."""
    draws = generator(view.seed, "privacy noise", view.number).standard_normal(len(view.model))
    total = view.innovations.sum(dim=0) + noise * clip * torch.from_numpy(draws).to(view.model)
    return view.model - view.learning_rate * total / expected
