"""Server rules that bring their own local training: messages, client state, traffic, time and personal models."""

from dataclasses import replace
from functools import partial

import numpy as np
import pandas as pd
import pytest
import torch
from torch import nn

from outagefl import components
from outagefl.errors import InputError, RuleError
from outagefl.simulation.rules.server import fedavg_active, fedavg_weighted
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.stacked import backend_for
from outagefl.simulation.training.threads import using_threads
from outagefl.study.typed_run import typed_run
from tests.support.local_rules import (
    BASE,
    CLIENTS,
    DATA,
    ONLINE,
    PARTITION,
    ROUNDS,
    Kept,
    example,
    play,
    rule_of,
    values,
)
from tests.unit.simulation.engines.test_resumed_runs import require_same_when_killed

PARAMETERS = 162
UNEQUAL = np.column_stack([16 / np.array([5, 14, 31, 70]), np.ones((CLIENTS, 2))])
ALWAYS = np.ones_like(ONLINE)
FLEETS = {
    "plain": {},
    "cohort": {"cohort": {"kind": "power_of_choice", "size": 2, "candidates": 3}},
    "stragglers": {"clock": {"kind": "stragglers", "share": 0.5, "late": "partial"}},
    "deadline": {"speeds": UNEQUAL, "clock": {"kind": "synchronous", "deadline": 20}},
    "stale": {"speeds": UNEQUAL, "clock": {"kind": "synchronous", "deadline": 20, "late": "stale"}},
    "buffered": {"speeds": UNEQUAL, "clock": {"kind": "buffered", "buffer": 2}},
}


def plain(module, client):
    client.fit(module)
    return client.update(module)


PLAIN = {"local_training": plain}


def normalised(shape, classes):
    body = nn.Linear(16, 6).requires_grad_(False)
    return nn.Sequential(nn.Flatten(), body, nn.BatchNorm1d(6), nn.ReLU(), nn.Linear(6, classes))


def require_like_packaged(definitions, rule="fedavg_active", **changes):
    ours, packaged = play(definitions, **changes), play(None, rule={"kind": rule}, **changes)
    pd.testing.assert_frame_equal(ours, packaged, rtol=1e-3, atol=1e-5)


@pytest.mark.parametrize("fleet", FLEETS.values(), ids=FLEETS)
def test_ordinary_training_without_a_step_is_fedavg(fleet):
    require_like_packaged(PLAIN, **fleet)


@pytest.mark.parametrize(
    "training",
    [
        {"optimiser": "adam", "weight_decay": 0.1, "schedule": "inverse_sqrt"},
        {"momentum": 0.9, "nesterov": True, "clip_norm": 0.1, "augmentation": "image"},
        {"unit": "epochs", "steps": 1, "order": "whole_epochs"},  # two clients end with a batch of one sample
    ],
)
def test_fit_follows_the_runs_settings_with_buffers_and_frozen_layers(training):
    with components.defined("model", [normalised]):
        require_like_packaged(PLAIN, model={"kind": "normalised"}, training=BASE["training"] | training, speeds=UNEQUAL)


def test_the_loss_is_that_of_the_objective():
    y_train, y_test = (y[:, None].astype(np.float32) for y in (DATA.y_train, DATA.y_test))
    data = replace(DATA, y_train=y_train, y_test=y_test, classes=("y",))
    require_like_packaged(PLAIN, data=data, objective={"kind": "regression"}, evaluated="personal")


def test_a_rule_can_reuse_a_step_that_lacks_its_options():
    def scaled(module, client, *, factor):
        return factor * plain(module, client)

    ours = play({"local_training": scaled, "step": fedavg_weighted.step}, options={"factor": 2})
    packaged = play(None, rule={"kind": "fedavg_weighted"}, server_learning_rate=2)
    pd.testing.assert_frame_equal(ours, packaged, rtol=1e-3, atol=1e-5)


def test_only_such_rules_take_the_plain_back_end():
    with rule_of(PLAIN):
        assert backend_for(typed_run(BASE | {"rule": {"kind": "own"}}), "auto") == "autograd"
        assert backend_for(typed_run(BASE), "auto") == "auto"


def counting(seen):
    """Return a rule whose clients count their tasks and send no model. Its step notes what it gets."""

    def local_training(module, client):
        client.state["tasks"] = client.state.get("tasks", 0) + 1
        return {"facts": torch.tensor([client.index, client.round, client.state["tasks"], client.memory["steps"]])}

    def step(view, memory):
        assert not view.innovations.any()
        for client, staleness, message in zip(view.clients, view.staleness, view.messages, strict=True):
            started = view.number - staleness
            seen.append(client)
            assert message["facts"].tolist() == [client, started, seen.count(client), started]
        memory["steps"] += 1
        return view.model

    functions = {"local_training": local_training, "step": step, "upload_bytes": lambda parameters: 32}
    return functions | {"memory": lambda clients, model: {"steps": torch.tensor(0)}}


@pytest.mark.parametrize("fleet", FLEETS.values(), ids=FLEETS)
def test_the_step_gets_each_message_and_lost_tasks_leave_no_state(fleet):
    play(counting(seen := []), **fleet)
    assert len(seen) > CLIENTS


def test_a_task_that_is_cancelled_in_a_later_round_leaves_no_state():
    def impatient(fleet):
        if fleet.number == 1:
            fleet.cancel_running()
        fleet.start(fleet.select(fleet.size))
        fleet.run_until(fleet.state.time + 20)

    with components.defined("clock", [impatient]):
        play(counting(seen := []), online=ALWAYS, speeds=UNEQUAL, clock={"kind": "impatient"})
    assert set(seen) == set(range(CLIENTS))


def test_a_smaller_upload_takes_less_traffic_and_time():
    speeds = np.tile([16.0, 8e-6 * 324, 8e-6 * 4], (CLIENTS, 1))  # 324 bytes a second down, and 4 up
    table = play(example("top_k"), options={"share": 0.1}, online=ALWAYS, speeds=speeds)
    assert values(table, "bytes_sent")[-1] == ROUNDS * CLIENTS * (4 * PARAMETERS + 8 * 17)
    assert table["time"].max() == pytest.approx(ROUNDS * (2 + 1 + 34))
    assert values(table, "client_memory") == [PARAMETERS]


def test_buffers_are_added_to_the_declared_size():
    with components.defined("model", [normalised]):
        rule = PLAIN | {"upload_bytes": lambda parameters: parameters}
        table = play(rule, model={"kind": "normalised"}, online=ALWAYS, cohort={"kind": "uniform", "size": 1})
    assert values(table, "bytes_sent")[0] == 4 * (26 + 12) + 26 + 4 * 12


def restless(module, client):
    """Draw from every generator, keep every kind of state, and leave the module in a mess."""
    client.fit(module)
    kept = client.state.setdefault("kept", {"weights": module.state_dict(), "draws": [], "array": np.zeros(2)})
    kept["draws"].append((np.float32(np.random.rand()), torch.rand(1)))  # noqa: NPY002
    kept["array"] += kept["draws"][0][0]
    update = client.update(module) + 0.01 * torch.randn(PARAMETERS, generator=client.generator) * kept["array"][0]
    module.load_state_dict(kept["weights"])
    module.register_forward_hook(lambda *_: 1 / 0)
    return update + 0.1 * client.update(module.requires_grad_(False))


@pytest.mark.parametrize("fleet", ["plain", "stale", "buffered"])
def test_a_killed_run_resumes_to_the_same_bits(fleet, tmp_path, caplog):
    model = {"kind": "mlp", "hidden": [8], "dropout": 0.2}
    run = partial(play, {"local_training": restless}, model=model, **FLEETS[fleet])
    require_same_when_killed(run, tmp_path / "run.pt")
    assert not caplog.records or all(record.levelname == "INFO" for record in caplog.records)


def test_personal_models_with_buffers_survive_a_checkpoint(tmp_path):
    changes = {"model": {"kind": "normalised"}, "evaluated": "personal", **FLEETS["buffered"]}
    with components.defined("model", [normalised]):
        require_same_when_killed(partial(play, example("ditto"), options={"pull": 1}, **changes), tmp_path / "run.pt")


def test_threads_change_nothing():
    run = partial(play, example("ditto"), options={"pull": 1}, evaluated="personal")
    with using_threads(3):
        threaded = run()
    assert threaded.equals(run())


def test_each_client_round_and_seed_has_its_own_draws():
    draws = []

    def drawing(module, client):
        draws.extend([float(torch.rand(1, generator=client.generator)), float(torch.rand(1))])
        return client.update(module)

    for seed in (0, 1):
        play({"local_training": drawing}, seed=seed)
    assert len(set(draws)) == len(draws) == 4 * ONLINE.sum()


def test_evaluating_a_personal_model_does_not_change_training():
    def fine_tuned(module, client):
        client.fit(module)
        client.state.get("residual", torch.zeros(1)).add_(1)
        return module

    rule = example("top_k") | {"personal_model": fine_tuned}
    run = partial(play, rule, options={"share": 0.5}, evaluated="personal", cohort={"kind": "uniform", "size": 3})
    often, once = (
        run(evaluation=BASE["evaluation"] | {"every": 1}),
        run(evaluation=BASE["evaluation"] | {"every": ROUNDS}),
    )
    assert values(often, "loss")[-1:] == values(once, "loss")
    assert values(once, "client_accuracy") == pytest.approx(values(once, "accuracy"))


def test_a_rule_without_personal_models_is_measured_on_the_same_samples():
    by_client = play(None, evaluation=BASE["evaluation"] | {"every": 1, "by_client": True}, rounds=1, online=ONLINE[:1])
    personal = play(None, kept := Kept(), evaluated="personal", rounds=1, online=ONLINE[:1])
    assert values(personal, "accuracy") == pytest.approx(values(by_client, "client_accuracy"))
    assert values(personal, "loss") != pytest.approx(values(by_client, "loss"))
    assert not kept.per_client


def test_personal_evaluation_needs_test_samples_of_the_clients():
    with pytest.raises(InputError, match=r"no client has test samples of its own.*test_images"):
        play(PLAIN, evaluated="personal", parts=Partition(PARTITION.train, (np.arange(0),) * CLIENTS))


@pytest.mark.parametrize(
    ("name", "options"),
    [("ditto", {"pull": 1}), ("top_k", {"share": 0.1}), ("dp_fedavg", {"clip": 1, "noise": 1, "expected": 2})],
)
def test_divergence_is_a_result_and_no_error(name, options):
    table = play(
        example(name), options=options, evaluated="personal", training=BASE["training"] | {"learning_rate": 1e30}
    )
    assert values(table, "diverged") == [1] * 3
    assert values(table, "accuracy") == [0.5] * 3


def keeping(module, client):
    client.state["all"] = {"copy": module}
    return client.update(module)


@pytest.mark.parametrize(
    ("function", "message"),
    [
        (lambda module, client: client.fit(module), r"expected a Tensor, such as client.update.*found NoneType"),
        (lambda module, client: module, "found Sequential"),
        (lambda module, client: module.state_dict(), "expected the entry 'update', since the rule has no step"),
        (lambda module, client: client.model[1:], r"update: expected Tensor of shape \(162,\), found .*\(161,\)"),
        (lambda module, client: client.model.long(), "update: expected floating-point numbers, found torch.int64"),
        (lambda module, client: {"update": client.model, "loss": 1.0}, "'loss': expected a Tensor.*found float"),
        (lambda module, client: client.model.half(), "has 324 bytes, but .* count 648; expected a function upload_b"),
        (lambda module, client: client.update(module) / 0, "update: expected finite numbers, found 162 of 162"),
        (lambda module, client: client.update(nn.Linear(1, 1)), r"module: expected the network's tensor \S+ of shape"),
        (keeping, r"state\['all'\]\['copy'\]: expected tensors.*found Sequential"),
    ],
)
def test_a_wrong_return_names_its_cause(function, message):
    with pytest.raises(RuleError, match=f"local_training of client 0: .*{message}"):
        play({"local_training": function})


@pytest.mark.parametrize(
    ("others", "message"),
    [
        ({"upload_bytes": lambda parameters: parameters / 8}, "upload_bytes: expected a whole number.*found 20.25"),
        ({"personal_model": lambda module, client: None}, "personal_model of client 0: expected an nn.Module"),
        ({"gradient_term": fedavg_active.step}, "defines both local_training and gradient_term"),
    ],
)
def test_a_wrong_function_beside_it_names_its_cause(others, message):
    with pytest.raises(RuleError, match=message):
        play(PLAIN | others, evaluated="personal")


def test_a_shared_frozen_parameter_cannot_be_unfrozen():
    rule = {"local_training": lambda module, client: plain(module.requires_grad_(), client)}
    with components.defined("model", [normalised]), pytest.raises(RuleError, match=r"parameter 1\.weight was unfrozen"):
        play(rule, model={"kind": "normalised"})
