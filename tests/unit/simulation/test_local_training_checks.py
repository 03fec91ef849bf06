"""Local training cannot change what clients share, and its update is compared with what happened to the module."""

from copy import deepcopy
from functools import partial

import pytest
import torch
from torch import nn
from torch.nn.utils import parameters_to_vector, vector_to_parameters

from outagefl import components, plugins
from outagefl.errors import RuleError
from outagefl.execution.cache.own_functions import corrections_of_functions
from outagefl.execution.training.tiny_round import WarningCollector
from outagefl.simulation import run
from tests.support import engine_runs
from tests.support.local_rules import values
from tests.unit.simulation.engines.test_resumed_runs import require_same_when_killed


def network(sample_shape=None, classes=10):
    frozen = nn.Linear(64, 8).requires_grad_(False)
    return nn.Sequential(nn.Flatten(), frozen, nn.BatchNorm1d(8), nn.Linear(8, classes))


def play(function, checkpoint=None, engine="server", hook="local_training"):
    hooks = {hook: function, "memory": lambda clients, model: {"shared": model.clone()}}
    with components.defined("model", [network]):
        return engine_runs.play(engine, {"model": {"kind": "network"}}, hooks, checkpoint or WarningCollector())


def trainable(module):
    return [each for each in module.parameters() if each.requires_grad]


def fit(module, client):
    client.fit(module)
    return client.update(module)


def loads_the_received_model(module, client):
    vector_to_parameters(client.model.clone(), trainable(module))
    client.fit(module)
    return client.model - parameters_to_vector(trainable(module))


def shares_the_received_model(module, client):
    vector_to_parameters(client.model, trainable(module))
    return fit(module, client)


def trains_a_second_network(module, client):
    (second := network()).load_state_dict(module.state_dict())
    module.load_state_dict({name: each for name, each in second.state_dict().items() if "num_batches" not in name})
    return fit(second, client)


def keeps_a_scheduler(module, client):
    scheduler = torch.optim.lr_scheduler.MultiStepLR(torch.optim.SGD(trainable(module)), [3])
    assert client.state.setdefault("scheduler", scheduler.state_dict())["milestones"] == {3: 1}
    return fit(module, client)


@pytest.mark.parametrize("engine", ["server", "gossip"])
@pytest.mark.parametrize(
    "function",
    [
        loads_the_received_model,
        shares_the_received_model,
        trains_a_second_network,
        lambda module, client: fit(deepcopy(module), client),
        lambda module, client: fit(nn.Sequential(module), client),
    ],
)
def test_other_ways_to_write_the_usual_training_equal_it(function, engine):
    assert play(function, heard := WarningCollector(), engine).equals(play(fit, engine=engine))
    assert not heard.warnings


@pytest.mark.parametrize(
    "halve",
    [
        lambda client: client.model.data.mul_(0.5),
        lambda client: client.model.mul_(0.5),
        lambda client: setattr(client, "model", client.model / 2),
    ],
)
def test_the_update_begins_at_an_edited_or_assigned_model(halve):
    def halves(module, client):
        halve(client)
        assert client.update(module).equal(-parameters_to_vector(trainable(module)) / 2)
        return loads_the_received_model(module, client)

    play(halves, heard := WarningCollector())
    assert not heard.warnings


def sharing(result):
    def trains_the_received_model(module, client):
        start = client.model.clone()
        vector_to_parameters(client.model, trainable(module))
        client.fit(module)
        return result(module, client, start)

    return trains_the_received_model


@pytest.mark.parametrize(
    "result",
    [
        lambda module, client, start: 0.01 * client.model + client.update(module),
        lambda module, client, start: client.model - parameters_to_vector(trainable(module)),
    ],
)
def test_an_update_from_a_model_that_training_has_overwritten_is_refused(result):
    with pytest.raises(RuleError, match=r"client\.model\.clone\(\)"):
        play(sharing(result))


def test_a_module_may_share_the_model_as_in_plain_pytorch():
    assert play(sharing(lambda module, client, start: start - client.model), heard := WarningCollector()).equals(
        play(fit)
    )
    assert ["share their memory" in each for each in heard.warnings] == [True]


def test_a_frozen_embedding_may_renormalise_itself():
    class Pixels(nn.Embedding):
        def forward(self, x):  # the second row is first used in a whole batch
            return x * super().forward(torch.tensor(int(len(x) > 3)))

    def embedded(sample_shape, classes):
        return nn.Sequential(nn.Flatten(), Pixels(2, 64, max_norm=1).requires_grad_(False), nn.Linear(64, classes))

    with components.defined("model", [embedded]):
        own, usual = (
            engine_runs.play("server", {"model": {"kind": "embedded"}}, hooks)
            for hooks in ({"local_training": fit}, None)
        )
    assert values(own, "loss") == pytest.approx(values(usual, "loss"))


def test_a_warning_about_the_first_update_is_logged_before_the_second(caplog):
    logged = []

    def idle(module, client):
        logged.append(caplog.text.count("an update of zeros"))
        return client.update(module)

    run._log_once.cache_clear()
    for _ in range(2):
        play(idle)
    assert logged[0] == 0
    assert set(logged[1:]) == {1}


def test_the_state_of_a_scheduler_survives_interruptions(tmp_path):
    require_same_when_killed(partial(play, keeps_a_scheduler), tmp_path / "checkpoint")


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        (lambda module, client: module[1].weight.data.mul_(2), "frozen parameter 1.weight was changed"),
        (lambda module, client: client.memory["shared"].neg_(), r"memory\['shared'\] was changed"),
        (lambda module, client: vector_to_parameters(client.memory["shared"], trainable(module)), "work on a clone"),
    ],
)
def test_changing_what_all_clients_share_is_refused(change, reason):
    with pytest.raises(RuleError, match=reason):
        play(lambda module, client: (change(module, client), fit(module, client))[1])


def test_a_gradient_term_cannot_change_the_models():
    with pytest.raises(RuleError, match="changes model or start in place"):
        play(lambda model, start, client, memory: model.sub_(start), hook="gradient_term")


def test_returning_the_weights_is_refused():
    with pytest.raises(RuleError, match="returns the model's weights"):
        play(lambda module, client: client.model - fit(module, client))


def trains_a_hidden_copy(module, client):
    client.fit(copy := deepcopy(module))
    return client.model - parameters_to_vector(trainable(copy))


@pytest.mark.parametrize(
    ("function", "warning"),
    [
        (lambda module, client: -fit(module, client), "undoes its training"),
        (lambda module, client: client.update(module), "an update of zeros"),
        (trains_a_hidden_copy, "statistics never change"),
    ],
)
def test_an_update_that_does_not_fit_the_module_gets_one_warning(function, warning):
    play(function, heard := WarningCollector())
    assert [warning in each for each in heard.warnings] == [True]


def test_the_first_argument_may_have_another_name():
    assert components.role_of("server rule", lambda model, client: None) == ("local_training", 2)


@pytest.mark.parametrize(
    ("field", "code", "is_corrected"),
    [
        ("objective", '"""Not sklearn."""\ndef objective(): return lambda p, t: (p - t).abs()', False),
        ("objective", "def objective(): return lambda p, t: p.squeeze() - t", True),
        ("objective", "from sklearn.metrics import r2_score\ndef objective(): ...", True),
        ("rule", "def local_training(module, client): return client.update(module)", False),
        ("rule", "def local_training(module, client): return client.update(module.copy)", True),
    ],
)
def test_only_runs_that_may_have_been_wrong_get_a_new_key(field, code, is_corrected, corrections_with):
    assert bool(corrections_with(field, code)) == is_corrected


@pytest.mark.parametrize("model", ["cnn", "residual_cnn", "torchvision"])
@pytest.mark.parametrize("code", ["c.state['own'] = m.state_dict()", "import copy; m = copy.deepcopy(m)", "c.fit(m)"])
def test_local_training_that_may_see_other_buffers_gets_a_new_key(model, code, corrections_with):
    found = corrections_with("rule", f"def local_training(m, c): {code}", model={"kind": model})
    assert bool(found) == (model != "cnn" and "fit" not in code)


@pytest.fixture
def corrections_with(tmp_path, monkeypatch):
    def corrections(field, code, **changes):
        folder = tmp_path / components.FAMILIES["server rule" if field == "rule" else field][0]
        folder.mkdir(parents=True)
        (folder / "mine.py").write_text(code)
        monkeypatch.setenv(plugins.VARIABLE, str(tmp_path))
        return corrections_of_functions(engine_runs.spec_of("server", {field: {"kind": "mine"}, **changes}))

    return corrections


@pytest.mark.parametrize(
    ("changes", "is_corrected"),
    [
        ({}, False),
        ({"evaluation.train_images": 400}, False),
        ({"evaluated": "personal"}, True),
        ({"evaluation.images": 9}, True),
        ({"evaluation.train_images": 9}, True),
        ({"dataset": {"kind": "own_data"}}, True),
        ({"dataset": {"kind": "own_data"}, "objective": {"kind": "regression", "score": "r2"}}, True),
        ({"dataset": {"kind": "own_data"}, "objective": {"kind": "regression", "score": "mae"}}, False),
    ],
)
def test_scores_get_a_new_key_unless_their_samples_have_every_class(changes, is_corrected):
    objective = {"kind": "classification", "metrics": ["macro_f1"]}
    whole = {"objective": objective, "evaluated": "global", "evaluation.train_images": None}
    assert bool(corrections_of_functions(engine_runs.spec_of("server", whole | changes))) == is_corrected
