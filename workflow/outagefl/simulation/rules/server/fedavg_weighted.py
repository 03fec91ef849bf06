"""FedAvg (McMahan et al., AISTATS 2017): the mean of the updates that arrive, weighted by the clients' sample counts.

It agrees with the strategy ``FedAvg`` of the package flwr.
"""

import numpy as np
from numpy.typing import NDArray
from torch import Tensor

from outagefl.errors import RuleError
from outagefl.simulation.rules.server_round import Memory, ServerRound, combine


def step(view: ServerRound, memory: Memory) -> Tensor:
    """Step x ← x − η_g · Σ_{i∈A} n_i G_i / Σ_{i∈A} n_i, where n_i is the number of client i's training samples."""
    return view.descend(sample_weights(view))


def sample_weights(view: ServerRound) -> NDArray[np.float64]:
    """Return each update's share of the training samples behind the round's updates, (|A^t|,).

    The shares are all zero if none of these clients has a sample.
    """
    if view.sizes is None:
        raise RuleError("sizes: expected every client's number of training samples, found None")
    sizes = view.sizes[view.clients].astype(np.float64)
    return sizes / max(float(sizes.sum()), 1.0)


def weighted_mean(view: ServerRound) -> Tensor:
    """Return the mean of the round's updates, weighted by sample counts, (d,). It is zero in a round with nobody."""
    return combine(view.innovations, sample_weights(view))
