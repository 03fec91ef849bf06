"""The parts that the engines share give the right values: training, messages, outages, evaluation and costs."""

import math
import tarfile
from functools import partial

import numpy as np
import pandas as pd
import pytest
import torch

from outagefl.errors import RuleError
from outagefl.execution.training import checkpoints
from outagefl.simulation.engines.activations import Activations
from outagefl.simulation.engines.common import Checkpoint
from tests.paths import REPOSITORY
from tests.support.engine_runs import CLIENTS, PARAMETERS, ROUNDS, inputs_of, play, spec_of
from tests.support.local_rules import Kept, values
from tests.unit.simulation.engines import test_resumed_runs as resumed

PEERS = ["gossip", "events"]
ENGINES = [*PEERS, "server"]
ALWAYS = {"availability": {"kind": "always"}}
WITH_BUFFERS = {"model": {"kind": "residual_cnn", "channels": [2], "hidden": []}, "rounds": 2, "evaluation.images": 9}
close = partial(torch.testing.assert_close, rtol=1e-4, atol=1e-5)


def models(engine, changes=None, hooks=None, **inputs):
    play(engine, changes, hooks, kept := Kept(), **inputs)
    return torch.stack(kept.models)


def of_clients(table, metric):
    rows = table[(table["metric"] == metric) & (table["client"] >= 0)]
    return rows.pivot(index="round", columns="client", values="value").to_numpy()


def fit(module, client):
    client.fit(module)
    return client.update(module)


def average(peer, messages):
    return peer.model + sum(each.weight * (each["model"] - peer.model) for each in messages)


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    "changes",
    [{"training.momentum": 0.9}, {"training.optimiser": "adam", "training.learning_rate": 0.01}, WITH_BUFFERS],
)
def test_own_training_that_only_fits_is_the_usual_training(engine, changes):
    close(models(engine, changes, {"local_training": fit}), models(engine, changes))


def test_own_training_catches_up_too():
    changes = {"rule.catch_up": 2}
    alone = models("gossip", changes | {"rule.kind": "local"})
    close(
        models(
            "gossip",
            changes | {"backbone": {"kind": "ditto", "pull": 0}, "order": "train_then_mix", "rule.kind": "local"},
        ),
        alone,
    )


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("backend", ["auto", "autograd"])
def test_a_gradient_term_equals_its_penalty_in_the_loss(engine, backend):
    def pulled(module, client):
        def loss(module, x, y):
            distance = torch.nn.utils.parameters_to_vector(module.parameters()) - client.model
            return client.loss(module, x, y) + distance.square().sum()

        client.fit(module, loss)
        return client.update(module)

    term = {"gradient_term": lambda model, start, client, memory: 2 * (model - start)}
    close(models(engine, hooks=term, backend=backend), models(engine, hooks={"local_training": pulled}))


@pytest.mark.parametrize(
    ("engine", "changes"),
    [
        *(("gossip", each) for each in ({}, WITH_BUFFERS, {"offline": "sends"}, {"offline": "sends_and_mixes"})),
        *(("events", each) for each in ({}, WITH_BUFFERS, {"fill_at": "reception"})),
        ("events", WITH_BUFFERS | {"exchange": "parameters", "fill_at": "reception"}),
    ],
)
@pytest.mark.parametrize("hooks", [{"merge_messages": average}, {"send_message": lambda peer: peer.model}])
def test_averaging_messages_by_hand_equals_the_weights(engine, changes, hooks):
    pd.testing.assert_frame_equal(play(engine, changes, hooks), play(engine, changes), rtol=1e-4)


@pytest.mark.parametrize("engine", PEERS)
def test_private_parameters_are_neither_sent_nor_changed_by_merging(engine):
    def merge(peer, messages):
        for each in messages:
            assert each["model"][-70:].equal(peer.model[-70:])
            assert not each.arrived["model"][-70:].any()
        return torch.zeros_like(peer.model)

    changes = (
        ALWAYS | {"backbone": {"kind": "personal_head"}} | ({"order": "train_then_mix"} if engine == "gossip" else {})
    )
    table = play(engine, changes, {"merge_messages": merge}, kept := Kept())
    assert all(row[-70:].all() and not row[:-70].any() for row in kept.models)
    assert values(table, "bytes_sent")[-1] == ROUNDS * CLIENTS * 2 * 4 * (PARAMETERS - 70)


@pytest.mark.parametrize("engine", PEERS)
def test_a_wholly_private_network_trains_alone_with_its_own_buffers(engine):
    alone = (
        {"scores": lambda view: np.eye(CLIENTS)}
        if engine == "gossip"
        else {"weights": lambda view, _: view.senders * 0.0}
    )
    close(
        models(engine, WITH_BUFFERS, {"private_parameters": lambda names: names}), models(engine, WITH_BUFFERS, alone)
    )


@pytest.mark.parametrize("engine", PEERS)
def test_each_receiver_gets_its_own_copy_in_which_lost_numbers_are_zero(engine):
    shares = []

    def merge(peer, messages):
        for each in messages:
            assert each["ones"].equal(each.arrived["ones"].float())
            shares.append(float(each["ones"].mean()))
            each["ones"].fill_(7)
            each.arrived["ones"].fill_(False)
        return peer.model

    play(engine, ALWAYS, {"send_message": lambda peer: {"ones": torch.ones(20, 50)}, "merge_messages": merge})
    assert np.mean(shares) == (1 if engine == "gossip" else pytest.approx(0.8, abs=0.05))


@pytest.mark.parametrize("engine", PEERS)
@pytest.mark.parametrize(
    ("hooks", "reason"),
    [
        ({"send_message": lambda peer: None}, r"send_message of client \d: expected a Tensor"),
        ({"send_message": lambda peer: peer.model.to_sparse()}, "would count as a dense one"),
        ({"send_message": lambda peer: []}, "a message for each of"),
        ({"send_message": lambda peer: {"x": peer.model}}, "has no merge_messages"),
        ({"merge_messages": lambda peer, messages: peer.model[1:]}, rf"of shape \({PARAMETERS},\)"),
        ({"merge_messages": lambda peer, messages: peer.model * math.nan}, "expected finite numbers"),
        ({"send_message": lambda peer: peer.state.update(seen=set()) or peer.model}, r"state\['seen'\]"),
        ({"private_parameters": lambda names: []}, "a list with some of"),
        ({"private_parameters": lambda names: ["head"]}, "unknown parameter 'head'"),
        ({"local_training": lambda module, client: {"x": client.model}}, "send them with send_message"),
        ({"memory": lambda clients: [1]}, "memory: expected a dictionary"),
    ],
)
def test_a_faulty_function_is_named(engine, hooks, reason):
    with pytest.raises(RuleError, match=reason):
        play(engine, hooks=hooks)


@pytest.mark.parametrize("engine", ENGINES)
def test_overflow_is_divergence_and_still_has_costs(engine):
    changes = {"evaluated": "client_mean", "evaluation.consensus": True, "training.learning_rate": 1e30}
    table = play(engine, changes, {"merge_messages": average} if engine in PEERS else None)
    assert [values(table, name)[-1] for name in ("diverged", "accuracy", "consensus_distance")] == [1, 0.1, math.inf]
    assert len(values(table, "local_steps")) == len(values(table, "bytes_sent")) == 2


@pytest.mark.parametrize("engine", PEERS)
def test_costs_end_with_the_training_that_diverges(engine):
    def overflows(module, client):
        if client.index == CLIENTS - 1:
            next(module.parameters()).data.fill_(math.inf)
        return fit(module, client)

    table = play(engine, ALWAYS, {"local_training": overflows})
    senders = CLIENTS if engine == "gossip" else CLIENTS - 1  # a node sends after its training
    assert [*values(table, "local_steps")] == [2 * CLIENTS] * 2
    assert [*values(table, "bytes_sent")] == [senders * 2 * 4 * PARAMETERS] * 2


def test_a_peers_state_is_copied_only_where_it_is_new():
    seen = []

    def keeps(peer, messages):
        peer.memory["calls"] += 1
        kept = peer.state.setdefault("first", peer.memory["calls"])
        if peer.index == 0 and peer.round:
            assert peer.state["twin"] is not kept
            seen.append(kept)
        peer.state["twin"] = kept
        return peer.model

    play("gossip", ALWAYS, {"merge_messages": keeps, "memory": lambda clients: {"calls": torch.zeros(1)}})
    assert seen[0] is seen[-1]
    assert seen == [1] * (ROUNDS - 1)


@pytest.mark.parametrize("engine", ENGINES)
def test_state_memory_and_costs_survive_interruptions(engine, tmp_path):
    def noisy(peer, messages):
        peer.memory["calls"] += 1
        noise = torch.rand(1, generator=peer.generator) + torch.rand(1)
        return average(peer, messages) + noise / peer.memory["calls"] / 99

    hooks = {"merge_messages": noisy, "memory": lambda clients: {"calls": torch.zeros(1)}} if engine in PEERS else None
    changes = {"backbone": {"kind": "ditto", "pull": 0.2}, "training.momentum": 0.5}
    resumed.require_same_when_killed(partial(play, engine, changes, hooks), tmp_path / "checkpoint")


@pytest.mark.parametrize("engine", ENGINES)
def test_a_checkpoint_of_an_earlier_release_resumes(engine, tmp_path):
    with tarfile.open(REPOSITORY / "tests/data/stored/checkpoints.tar.xz") as archive:
        archive.extractall(tmp_path, filter="data")

    class Stored(Checkpoint):
        def resume(self, *classes):
            versions = dict.fromkeys(("device", "torch", "numpy"), checkpoints.ANY)
            return checkpoints.read(tmp_path / engine, versions | {"format": checkpoints.FORMAT}, classes)[1]

    run = getattr(resumed, f"{engine}_run")
    pd.testing.assert_frame_equal(run(Stored()), run(), rtol=1e-3, atol=1e-5)


@pytest.mark.parametrize("engine", ENGINES)
def test_steps_and_bytes_follow_from_the_outages(engine):
    online = inputs_of(spec_of("gossip"))["availability"]
    pairs = online if engine == "server" else online & np.roll(online, 1, axis=1)
    table = play(engine, {"evaluation.every": 4})
    assert table.loc[table["metric"] == "bytes_sent", ["round", "time"]].to_numpy().tolist() == [[4, 4], [6, 6]]
    assert values(table, "local_steps") == [2 * online[:4].sum(), 2 * online.sum()]
    assert values(table, "bytes_sent") == [8 * PARAMETERS * pairs[:4].sum(), 8 * PARAMETERS * pairs.sum()]


def test_training_alone_sends_nothing():
    assert values(play("gossip", {"rule.kind": "local"}), "bytes_sent") == [0, 0]


@pytest.mark.parametrize("evaluated", ["personal", "clients", "client_mean"])
def test_gossip_among_all_is_scored_like_the_server_that_it_equals(evaluated):
    changes = ALWAYS | {"evaluated": evaluated} | ({} if evaluated == "personal" else {"evaluation.images": 50})
    among_all = play("gossip", changes | {"topology": {"kind": "complete"}, "order": "train_then_mix"})
    assert values(among_all, "loss") == pytest.approx(values(play("server", changes), "loss"), rel=1e-5)


@pytest.mark.parametrize("engine", PEERS)
def test_the_mean_model_and_the_consensus_distance_are_those_of_the_clients(engine):
    rows = models(engine)
    table = play(engine, {"evaluated": "client_mean", "evaluation.consensus": True}, checkpoint=(kept := Kept()))
    close(kept.models, [rows.mean(dim=0)])
    assert not kept.per_client
    assert not of_clients(table, "accuracy").size
    assert values(table, "consensus_distance")[-1] == pytest.approx(
        float(rows.var(dim=0, correction=0).sum()), rel=1e-4
    )


@pytest.mark.parametrize(
    ("mode", "progress", "lag", "age"),
    [
        ("idle", [0, 2], [2, 0], 1),
        ("trains", [2, 2], [0, 0], 0),
        ("sends", [0, 1.5], [2, 0.5], 1),
        ("sends_and_mixes", [0.5, 1.5], [1.5, 0.5], 1),
    ],
)
def test_what_an_offline_client_still_does(mode, progress, lag, age):
    """Client 0 misses both rounds. Training adds 1 to every parameter."""
    changes = {"clients": 2, "rounds": 2, "topology": {"kind": "complete"}, "offline": mode}
    online = np.array([[False, True]] * 2)
    start = models("gossip", changes, {"local_training": lambda _, client: client.model * 0})
    hooks = {"local_training": lambda _, client: -torch.ones_like(client.model)}
    table = play("gossip", changes, hooks, kept := Kept(), availability=online)
    assert (torch.stack(kept.models) - start).mean(dim=1).tolist() == pytest.approx(progress)
    assert of_clients(table, "lag")[-1].tolist() == lag
    assert of_clients(table, "age")[-1, 0] == age


def test_links_fail_at_their_own_rates_in_both_directions_and_age_nothing():
    seen = []
    changes = ALWAYS | {"links": {"kind": "homogeneous", "loss": 0}, "rounds": 200, "evaluation.every": 200}
    rates = np.array([0, 0.3, 0.6, 1, 1])
    hooks = {"scores": lambda view: seen.append(view.candidates) or view.candidates * 1.0}
    table = play("gossip", changes, hooks, backend="auto", links=rates)
    edges = inputs_of(spec_of("gossip"))["topology"]
    assert np.mean(seen, axis=0)[*edges.T] == pytest.approx(1 - rates, abs=0.1)
    assert all((each == each.T).all() for each in seen)
    assert not of_clients(table, "lag").any()


@pytest.mark.parametrize(
    ("interval", "at_once", "times"),
    [(10, False, [20, 50, 60]), (10, True, [10, 20, 50, 60]), (15, False, [45, 60]), (8, False, [18, 46, 54])],
)
def test_an_offline_node_pauses_its_work(interval, at_once, times):
    online = np.array([[0], [1], [0], [0], [1], [1]]) > 0
    activations = Activations(np.array([interval]), online, 10, at_once=at_once)
    assert [activations.time(0, count) for count in range(len(times) + 1)] == [*times, math.inf]
    assert isinstance(activations.time(0, 1), float)  # rules compare times with infinity


def test_rounding_moves_no_activation_into_another_round():
    changes = {"speeds.intervals": [0.1], "round_seconds": 0.3, "evaluation.every": 1}
    online = inputs_of(spec_of("events"))["availability"]
    assert values(play("events", changes), "local_steps") == (6 * online.sum(axis=1).cumsum()).tolist()


def test_an_offline_node_misses_messages_and_its_last_one_stays():
    seen = {0: [], 1: []}

    def merge(peer, messages):
        seen[peer.index].append([(int(each["round"]), each.is_new) for each in messages])
        return peer.model

    hooks = {"send_message": lambda peer: {"round": torch.tensor(peer.round)}, "merge_messages": merge}
    changes = {"clients": 2, "rounds": 3, "topology": {"kind": "complete"}, "links.loss": 0}
    play("events", changes, hooks, availability=np.array([[1, 1], [0, 1], [1, 1]]) > 0)
    assert seen == {0: [[], [(0, True)]], 1: [[(0, True)], [(0, False)], [(1, True)]]}


def test_nodes_that_are_always_online_run_as_without_an_availability():
    changes = {"rounds": None, "horizon": 6, "speeds.intervals": [0.7, 2.0]}
    without = play("events", changes | {"availability": None, "round_seconds": None})
    pd.testing.assert_frame_equal(play("events", changes | ALWAYS | {"round_seconds": 2.5}), without, check_exact=True)


def test_a_run_in_which_nobody_is_online_ends():
    assert values(play("events", availability=np.zeros((ROUNDS, CLIENTS), dtype=bool)), "local_steps") == [0, 0]
