"""A user's network in all three engines: its initial weights, its buffers, and the same bits twice."""

import numpy as np
import pandas as pd
import pytest
import torch
from torch import nn

from outagefl import components
from outagefl.errors import ConfigError, InputError, NetworkError
from outagefl.simulation.engines import events, gossip, server
from outagefl.simulation.engines.common import Checkpoint
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.stacked import make_trainer
from tests.support.networks import CLASSES, CLIENTS, PARTITION, samples

ROUNDS = 6
RING = np.array([[client, (client + 1) % CLIENTS] for client in range(CLIENTS)])
ONLINE = np.random.default_rng(0).random((ROUNDS, CLIENTS)) < 0.7
COMMON = {"seed": 0, "clients": CLIENTS, "training": {"steps": 3, "batch_size": 6, "learning_rate": 0.3}}
SPECS = {
    "gossip": {"order": "mix_then_train", "returning": "trains_and_mixes", "rule": {"kind": "dfedavg"}},
    "server": {"server_learning_rate": 1.0, "evaluated": "global", "rule": {"kind": "fedavg_active"}},
    "events": {"horizon": ROUNDS, "channel": {"kind": "bernoulli"}, "chunk": 8, "rule": {"kind": "ad_psgd"}},
}
SPECS["gossip"] |= {"rounds": ROUNDS, "evaluation": {"every": 2}}
SPECS["server"] |= {"rounds": ROUNDS, "evaluation": {"every": 2, "train_images": None}}
SPECS["events"] |= {"fill_at": "aggregation", "exchange": "all", "evaluation": {"every": 2, "clock": "seconds"}}


class Last(Checkpoint):
    """Keeps the state after the last round."""

    def offer(self, round_number, state):
        self.state = state


def play(engine, kind, model, checkpoint=None, **changes):
    spec = {**COMMON, "engine": engine, **SPECS[engine], "model": model, **changes}
    trainer = make_trainer(spec, samples(kind), PARTITION, "cpu")
    inputs = {"gossip": (RING, ONLINE), "server": (ONLINE,), "events": (RING, np.full(CLIENTS, 0.2), np.ones(CLIENTS))}
    run = {"gossip": gossip.run, "server": server.run, "events": events.run}[engine]
    return run(spec, trainer, *inputs[engine], lambda *_: None, checkpoint=checkpoint or Checkpoint())


def final(metrics, name):
    return metrics.query("metric == @name and client == -1")["value"].iloc[-1]


def normalised(shape, classes):
    layers = [nn.Conv2d(shape[2], 4, 3), nn.BatchNorm2d(4), nn.Dropout2d(0.1), nn.GroupNorm(2, 4), nn.Flatten()]
    return nn.Sequential(*layers, nn.LazyLinear(classes))


@pytest.mark.parametrize("engine", SPECS)
@pytest.mark.parametrize(
    ("kind", "model"),
    [
        ("images", {"kind": "normalised"}),
        ("float images", {"kind": "cnn", "channels": [4], "hidden": []}),
        ("vectors", {"kind": "mlp", "hidden": [8]}),
        ("series", {"kind": "lstm", "hidden": [8]}),
        ("tokens", {"kind": "lstm", "hidden": [8], "dropout": 0.1}),
    ],
)
def test_every_kind_of_sample_is_learnt_in_every_engine_with_the_same_bits_twice(engine, kind, model):
    training = {**COMMON["training"], "learning_rate": 0.03 if "images" in kind else 0.3}
    with components.defined("model", [normalised]):
        first, second = (play(engine, kind, model, training=training) for _ in range(2))
    pd.testing.assert_frame_equal(first, second, check_exact=True)
    assert final(first, "accuracy") > 1.5 / CLASSES


def overshooting(view, memory):
    return view.model - 50 * view.innovations.sum(dim=0)


@pytest.mark.parametrize(
    "rule", [{"kind": "fedswe", "k": 0, "innovation_clip": None}, {"kind": "scaffold"}, {"kind": "overshooting"}]
)
def test_no_server_rule_changes_the_average_of_the_running_statistics(rule):
    """The weights hardly move, so the statistics must be those that FedAvg gets."""
    slow = {"training": {**COMMON["training"], "learning_rate": 1e-8}, "server_learning_rate": 8.0}
    kept = [Last(), Last()]
    with components.defined("model", [normalised]), components.defined("server rule", [overshooting]):
        metrics = play("server", "images", {"kind": "normalised"}, kept[0], rule=rule, **slow)
        play("server", "images", {"kind": "normalised"}, kept[1], **slow)
    assert final(metrics, "diverged") == 0
    mean, variance = kept[0].state.buffers.chunk(2)
    assert mean.abs().min() > 0
    assert variance.min() > 0
    torch.testing.assert_close(kept[0].state.buffers, kept[1].state.buffers, rtol=1e-3, atol=1e-4)


def plain(shape, classes):
    return nn.Sequential(nn.Linear(5, 4), nn.ReLU(), nn.Linear(4, classes))


def changed(change):
    def own(shape, classes):
        module = plain(shape, classes)
        change(module)
        own.built = {name: each.clone() for name, each in module.state_dict().items()}
        return module

    return own


@pytest.mark.parametrize("head", ["kaiming", "pytorch"])
@pytest.mark.parametrize(
    "change",
    [
        lambda module: module.load_state_dict({name: each + 1 for name, each in module.state_dict().items()}),
        lambda module: module[0].weight.data.fill_(0.5),
        lambda module: nn.init.xavier_uniform_(module[2].weight),
        lambda module: setattr(module[0], "bias", nn.Parameter(torch.ones(4))),
        lambda module: module[0].requires_grad_(False),
        lambda module: module.insert(1, nn.GroupNorm(2, 4)),
    ],
)
def test_a_network_keeps_all_weights_that_its_build_gives_it(change, head):
    build = changed(change)
    with components.defined("model", [build]):
        module = initial_model({"kind": "own"}, (5,), CLASSES, 0, head)
    torch.testing.assert_close(dict(module.state_dict()), build.built, rtol=0, atol=0)


def test_plain_layers_with_default_weights_start_as_the_packaged_networks_do_unless_the_study_says_otherwise():
    with components.defined("model", [plain]):
        ours = initial_model({"kind": "plain"}, (5,), CLASSES, 0)
        spec = {**COMMON, "engine": "server", "model": {"kind": "plain"}, "init": "pytorch"}
        default = make_trainer(spec, samples("vectors"), PARTITION, "cpu").network.module
    packaged = initial_model({"kind": "cnn", "channels": [], "hidden": [4]}, (5,), CLASSES, 0)
    assert all(map(torch.equal, ours.parameters(), packaged.parameters()))
    assert not ours[0].bias.any()
    assert default[0].bias.all()


def test_a_build_that_returns_no_module_is_named():
    def forgetful(shape, classes):
        nn.Linear(5, classes)

    with components.defined("model", [forgetful]), pytest.raises(NetworkError, match="NoneType"):
        initial_model({"kind": "forgetful"}, (5,), CLASSES, 0)


@pytest.mark.parametrize(
    ("kind", "model"),
    [
        ("vectors", {"kind": "cnn", "channels": [4], "hidden": []}),
        ("tokens", {"kind": "resnet18"}),
        ("images", {"kind": "lstm", "hidden": [4]}),
    ],
)
def test_a_packaged_network_names_the_samples_that_it_expects(kind, model):
    with pytest.raises(ConfigError, match=r"model: .*samples of shape .*expected"):
        play("server", kind, model)


def test_gossip_refuses_a_partition_without_test_samples_instead_of_reporting_divergence():
    spec = {**COMMON, "engine": "gossip", **SPECS["gossip"], "model": {"kind": "mlp", "hidden": []}}
    partition = Partition(PARTITION.train, (np.arange(0),) * CLIENTS)
    with pytest.raises(InputError, match=r"no client has test samples.*partition.*test_images"):
        gossip.run(spec, make_trainer(spec, samples("vectors"), partition, "cpu"), RING, ONLINE, print)
