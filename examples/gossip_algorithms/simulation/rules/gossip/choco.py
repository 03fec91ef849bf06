"""CHOCO-SGD (Koloskova, Stich and Jaggi, ICML 2019): gossip with compressed corrections to public copies of the models.

In the paper, all neighbours of a client hold the same copy x̂ of its model. An offline neighbour would miss corrections,
so here each link has its own pair of copies. Without outages they are all equal, which is the paper's algorithm.
"""

import math

import numpy as np
import torch
from torch import Tensor

from outagefl.api import Floats, GossipView, PeerMessage, PeerView

OPTION_SCHEMA = {
    "share": {"type": "number", "exclusiveMinimum": 0, "maximum": 1, "description": "share of the numbers to send"},
    "gamma": {"type": "number", "exclusiveMinimum": 0, "maximum": 1, "description": "step size of the consensus"},
}
NEEDS = {"exchanges corrections in both directions": {"offline": ["idle", "trains", "sends_and_mixes"]}}


def scores(view: GossipView) -> Floats:
    """Return the Metropolis weights, which are symmetric."""
    degree = view.neighbours.sum(axis=1)
    weights: Floats = view.neighbours / (1 + np.maximum.outer(degree, degree))
    np.fill_diagonal(weights, 1 - weights.sum(axis=1))
    return weights


def send_message(peer: PeerView, *, share: float) -> list[dict[str, Tensor]]:
    """Send each receiver the largest entries of x − x̂, and apply them to x̂."""
    messages = []
    for receiver in peer.receivers:
        copy = peer.state.setdefault(("own", receiver), torch.zeros_like(peer.model))
        error = peer.model - copy
        places = error.abs().topk(math.ceil(share * len(error))).indices
        copy[places] += error[places]
        messages.append({"places": places.int(), "values": error[places]})
    return messages


def merge_messages(peer: PeerView, messages: list[PeerMessage], *, gamma: float) -> Tensor:
    """Apply the neighbours' corrections, and return x_i + γ Σ_j w_ij (x̂_j − x̂_i)."""
    model = peer.model
    for message in messages:
        copy = peer.state.setdefault(("other", message.sender), torch.zeros_like(model))
        copy[message["places"]] += message["values"]
        model += gamma * message.weight * (copy - peer.state["own", message.sender])
    return model
