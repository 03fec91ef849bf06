"""CHOCO-SGD and gradient tracking equal their papers' matrix forms in plain PyTorch, also after an interruption."""

import math
from functools import partial
from runpy import run_path

import numpy as np
import pytest
import torch
from torch.nn.functional import cross_entropy

from outagefl import components
from outagefl.execution.training.checkpoints import RunCheckpoint
from outagefl.simulation.training.stacked import make_trainer
from tests.paths import REPOSITORY
from tests.support.engine_runs import CLIENTS, PARAMETERS, ROUNDS, inputs_of, play, spec_of
from tests.support.local_rules import Kept, values
from tests.unit.simulation.engines.test_resumed_runs import Fragile, Killed

RATE, SHARE, GAMMA = 0.1, 0.1, 0.5
SENT = math.ceil(SHARE * PARAMETERS)
SETTING = {"order": "train_then_mix", "training.steps": 1, "training.batch_size": 2000}  # all of a client's samples
EVERYONE = np.ones((ROUNDS, CLIENTS), dtype=bool)
SOME = np.random.default_rng(1).random(EVERYONE.shape) < 0.7


def example(name, share=SHARE, gamma=GAMMA):
    found = run_path(str(REPOSITORY / f"examples/gossip_algorithms/simulation/rules/gossip/{name}.py"))
    options = {"send_message": {"share": share}, "merge_messages": {"gamma": gamma}} if name == "choco" else {}
    return {
        hook: partial(found[hook], **options.get(hook, {})) for hook in components.HOOKS["gossip rule"] if hook in found
    }


@pytest.fixture(scope="module")
def problem():
    """The initial models (N, d), and a function that returns each client's gradient at its model."""
    inputs = inputs_of(spec := spec_of("gossip", SETTING))
    data, partition = inputs["dataset"], inputs["partition"]
    pixels = (torch.tensor(np.array(data.x_train)).flatten(1) / 255 - data.mean[0]) / data.std[0]
    labels = torch.tensor(np.array(data.y_train))

    def gradients(models):
        models = models.clone().requires_grad_()
        for model, own in zip(models, partition.train, strict=True):
            first, bias, second, last_bias = model.split([384, 6, 60, 10])
            hidden = (pixels[own] @ first.view(6, 64).T + bias).relu()
            cross_entropy(hidden @ second.view(10, 6).T + last_bias, labels[own]).backward()
        return models.grad

    return make_trainer(spec, data, partition, "cpu", "autograd").network.state.repeat(CLIENTS, 1), gradients


def mixing(online):
    """The Metropolis weights of the ring's online clients."""
    ring = torch.eye(CLIENTS).roll(1, 0)
    live = (ring + ring.T) * online * online.T
    degree = live.sum(dim=1)
    weights = live / (1 + torch.maximum(degree, degree[:, None]))
    return weights + torch.diag(1 - weights.sum(dim=1))


def choco(x, gradients, rounds):
    public = torch.zeros_like(x)
    for online in rounds:
        x = x - RATE * gradients(x)
        error = x - public
        public = public + error * (error.abs() >= error.abs().sort().values[:, [-SENT]])
        x = x + GAMMA * (mixing(online) @ public - public)
    return x


def gradient_tracking(x, gradients, rounds):
    y = before = torch.zeros_like(x)
    for online in rounds:
        now = torch.where(online, gradients(x), before)
        y = y + now - before
        x, y, before = mixing(online) @ (x - RATE * y * online), mixing(online) @ y, now
    return x


class Resumed(Kept, RunCheckpoint):
    pass


@pytest.mark.parametrize("interrupted", [False, True])
@pytest.mark.parametrize(
    ("plain", "online"), [(choco, EVERYONE), (gradient_tracking, EVERYONE), (gradient_tracking, SOME)]
)
def test_the_example_equals_a_plain_loop(plain, online, interrupted, problem, tmp_path):
    run = partial(play, "gossip", SETTING, example(plain.__name__), availability=online)
    if interrupted:
        with pytest.raises(Killed):
            run(Fragile(tmp_path / "checkpoint", 2))
    run(kept := Resumed(tmp_path / "checkpoint", "cpu", ROUNDS, 0))
    assert kept.resumed_from == [3] * interrupted
    expected = plain(*problem, torch.tensor(online)[:, :, None])
    torch.testing.assert_close(torch.stack(kept.models), expected, rtol=1e-4, atol=1e-5)


def test_choco_without_compression_is_plain_gossip_under_outages_and_failing_links():
    setting = SETTING | {"links": {"kind": "homogeneous", "loss": 0.3}}
    plain = play("gossip", setting | {"rule.kind": "metropolis"})
    assert values(play("gossip", setting, example("choco", 1, 1)), "loss") == pytest.approx(
        values(plain, "loss"), rel=1e-5
    )


@pytest.mark.parametrize(("name", "size"), [("choco", 8 * SENT), ("gradient_tracking", 8 * PARAMETERS)])
def test_traffic_is_the_size_of_the_messages(name, size):
    table = play("gossip", SETTING, example(name), availability=EVERYONE)
    assert values(table, "bytes_sent")[-1] == ROUNDS * CLIENTS * 2 * size
