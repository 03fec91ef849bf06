"""Gradient tracking (Pu and Nedić, Mathematical Programming 2021): clients follow the estimated mean gradient.

Each client adds the change of its own gradient to a tracker y, and gossips about y as about its model. Symmetric
weights keep the sum of all trackers equal to the sum of all latest gradients. The paper has one local step a round.
"""

import numpy as np
import torch
from torch import Tensor, nn
from torch.nn.utils import parameters_to_vector, vector_to_parameters

from outagefl.api import ClientView, Floats, GossipView, PeerMessage, PeerView

NEEDS = {
    "takes plain steps of its own": {
        "training.optimiser": ["sgd"],
        "training.momentum": [0],
        "training.weight_decay": [0],
        "training.clip_norm": [None],
    }
}


def scores(view: GossipView) -> Floats:
    """Return the Metropolis weights, which are symmetric."""
    degree = view.neighbours.sum(axis=1)
    weights: Floats = view.neighbours / (1 + np.maximum.outer(degree, degree))
    np.fill_diagonal(weights, 1 - weights.sum(axis=1))
    return weights


def local_training(module: nn.Module, client: ClientView) -> Tensor:
    """For each batch, set y ← y + g − g_before and x ← x − η y."""
    parameters = [each for each in module.parameters() if each.requires_grad]
    state = client.state
    for x, y in client.batches:
        gradient = parameters_to_vector(torch.autograd.grad(client.loss(module, x, y), parameters))
        state["tracker"] = state.get("tracker", 0) + gradient - state.get("gradient", 0)
        state["gradient"] = gradient
        model = parameters_to_vector(parameters).detach()
        vector_to_parameters(model - client.learning_rate * state["tracker"], parameters)
    return client.update(module)


def send_message(peer: PeerView) -> dict[str, Tensor]:
    """Send the model and the tracker."""
    return {"model": peer.model, "tracker": peer.state.get("tracker", torch.zeros_like(peer.model))}


def merge_messages(peer: PeerView, messages: list[PeerMessage]) -> Tensor:
    """Average both with the rule's weights."""
    mixed = {
        name: own + sum(message.weight * (message[name] - own) for message in messages)
        for name, own in send_message(peer).items()
    }
    peer.state["tracker"] = mixed["tracker"]
    return mixed["model"]
