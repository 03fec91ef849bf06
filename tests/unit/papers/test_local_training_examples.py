"""The example rules with their own local training, against federated loops in plain PyTorch."""

from copy import deepcopy

import numpy as np
import pytest
import torch
from torch.nn.functional import cross_entropy
from torch.nn.utils import parameters_to_vector, vector_to_parameters

from outagefl.randomness import generator
from tests.support.local_rules import CLIENTS, DATA, ONLINE, PARTITION, Kept, example, play, trainer_of, values

RATE = 0.2
# One batch is all of a client's samples, so the loops need not know the order that the library draws.
WHOLE = {"training": {"steps": 3, "batch_size": 100, "learning_rate": RATE}}


def inputs(images):
    return (torch.from_numpy(images).permute(0, 3, 1, 2) / 255 - 0.45) / 0.25


def vector(module):
    return parameters_to_vector(module.parameters()).detach()


def descend(module, client, anchor=None, pull=0):
    x, y = inputs(DATA.x_train[PARTITION.train[client]]), torch.from_numpy(DATA.y_train[PARTITION.train[client]])
    optimiser = torch.optim.SGD(module.parameters(), RATE)
    for _ in range(3):
        optimiser.zero_grad()
        cross_entropy(module(x), y).backward()
        for v, w in zip(module.parameters(), anchor.parameters(), strict=True) if anchor else ():
            v.grad += pull * (v.detach() - w.detach())
        optimiser.step()
    return module


def federated(send, aggregate=lambda number, updates: torch.stack(updates).mean(dim=0)):
    """Return the last global model. ``send`` gets a client, the global model and the client's change of it."""
    model = trainer_of().network.module
    for number, online in enumerate(ONLINE):
        clients = np.flatnonzero(online)
        updates = [send(client, model, vector(descend(deepcopy(model), client)) - vector(model)) for client in clients]
        vector_to_parameters(vector(model) + aggregate(number, updates), model.parameters())
    return model


def test_ditto():
    personal = {}

    def send(client, model, change):
        descend(personal.setdefault(client, deepcopy(model)), client, model, pull=0.7)
        return change

    federated(send)
    table = play(example("ditto"), kept := Kept(), {"pull": 0.7}, evaluated="personal", **WHOLE)
    assert kept.per_client
    torch.testing.assert_close(kept.models, [vector(personal[client]) for client in range(CLIENTS)])
    outputs = [personal[client](inputs(DATA.x_test[own])).detach() for client, own in enumerate(PARTITION.test)]
    pairs = list(zip(outputs, (torch.from_numpy(DATA.y_test[own]) for own in PARTITION.test), strict=True))
    assert values(table, "loss")[-1] == pytest.approx(np.mean([cross_entropy(*pair) for pair in pairs]), rel=1e-4)
    assert values(table, "accuracy")[-1] == pytest.approx(
        np.mean([(o.argmax(1) == y).float().mean() for o, y in pairs])
    )


@pytest.mark.parametrize("feedback", [True, False])
def test_top_k(feedback):
    errors = {}

    def send(client, model, change):
        total = change + errors.get(client, 0) * feedback
        threshold = total.abs().sort().values[-17]  # a tenth of 162, rounded up
        sent = torch.where(total.abs() >= threshold, total, 0)
        errors[client] = total - sent
        return sent

    play(example("top_k"), kept := Kept(), {"share": 0.1, "feedback": feedback}, **WHOLE)
    torch.testing.assert_close(kept.models, [vector(federated(send))])


def test_dp_fedavg():
    norms = []

    def send(client, model, change):
        norms.append(float(change.norm()))
        return change / max(1, norms[-1] / 0.2)

    def aggregate(number, updates):
        noise = generator(0, "privacy noise", number).normal(0, 0.1 * 0.2 / 3, 162)
        return sum(updates) / 3 - torch.from_numpy(noise).float()

    play(example("dp_fedavg"), kept := Kept(), {"clip": 0.2, "noise": 0.1, "expected": 3}, **WHOLE)
    torch.testing.assert_close(kept.models, [vector(federated(send, aggregate))])
    assert min(norms) < 0.2 < max(norms)
