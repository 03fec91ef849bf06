"""Objectives: training equals plain PyTorch, metrics equal scikit-learn's, and mistakes are named before training."""

import math
from copy import deepcopy

import numpy as np
import pytest
import torch
from sklearn import metrics as sklearn
from torch import nn
from torch.nn import functional

from outagefl.data.image_data import PreparedData
from outagefl.data.targets import NO_TARGET
from outagefl.errors import ConfigError, NetworkError
from outagefl.simulation.engines import common, server
from outagefl.simulation.fleet.client_accuracy import ClientAccuracy
from outagefl.simulation.objective import Metric, Objective, objective_of
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training import local_trainer
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.threads import using_threads
from outagefl.study.objectives import with_objective
from tests import recorded
from tests.support.networks import CLASSES, CPU, PARTITION, SAMPLES, VOCABULARY, samples, trained_row

REGRESSION, NEXT_TOKEN = (objective_of({"kind": kind}) for kind in ("regression", "next_token"))


@pytest.fixture(autouse=True)
def several_batches(monkeypatch):
    monkeypatch.setattr(local_trainer, "MOST_IMAGES", 13)
    torch.manual_seed(0)


def numbers(outputs=2):
    rng = np.random.default_rng(0)
    x = rng.normal(size=(SAMPLES, 5)).astype(np.float32)
    y = (x @ rng.normal(size=(5, outputs)) + 3).astype(np.float32)
    return PreparedData(x, y, x, y, tuple("ab"[:outputs]), (), (), "")


def tokens():
    rng = np.random.default_rng(0)
    text = rng.integers(VOCABULARY, size=(SAMPLES, 7))
    y = np.where(np.arange(6) < rng.integers(0, 7, size=(SAMPLES, 1)), text[:, 1:], NO_TARGET)
    x = text[:, :-1].astype(np.int32)
    return PreparedData(x, y, x, y, tuple(map(str, range(VOCABULARY))), (), (), "", vocabulary=VOCABULARY)


def language_model():
    return nn.Sequential(nn.Embedding(VOCABULARY, 4), nn.Linear(4, VOCABULARY))


def token_loss(logits, y):
    return functional.cross_entropy(logits.transpose(1, 2), y)


def trainer_with(objective, module, data, partition=PARTITION):
    return LocalTrainer(module, data, partition, 0, CPU, objective=objective, steps=4, batch_size=6, learning_rate=0.05)


def measured(trainer, row=None):
    data = trainer.data
    values = trainer.measure(trainer.network.state if row is None else row, data.x_test, data.y_test)
    return common.named(trainer.objective, values.tolist())


def inputs(data, chosen=slice(None)):
    x = torch.tensor(data.x_train[chosen])
    return x if x.is_floating_point() else x.long(), torch.tensor(data.y_train[chosen])


@pytest.mark.parametrize(
    ("objective", "network", "data", "loss"),
    [
        (REGRESSION, lambda: nn.Linear(5, 2), numbers(), functional.mse_loss),
        (Objective(functional.l1_loss), lambda: nn.Linear(5, 2), numbers(), functional.l1_loss),
        (NEXT_TOKEN, language_model, tokens(), token_loss),
        (Objective(token_loss), language_model, tokens(), token_loss),
    ],
    ids=["regression", "own mean", "next token", "own mean over tokens"],
)
def test_one_client_trains_and_is_measured_as_in_plain_pytorch(objective, network, data, loss):
    plain = network()
    trainer = trainer_with(objective, deepcopy(plain), data)
    row = trained_row(trainer)
    optimiser = torch.optim.SGD(plain.parameters(), 0.05)
    for batch in trainer._feed.portion(1, 1, 0).batches:
        x, y = inputs(data, batch)
        optimiser.zero_grad()
        loss(plain(x), y).backward()
        optimiser.step()
    torch.testing.assert_close(row, nn.utils.parameters_to_vector(plain.parameters()))
    x, y = inputs(data)
    assert measured(trainer, row)["loss"] == pytest.approx(loss(plain(x), y).item(), rel=1e-5)


def test_the_metrics_of_regression():
    module, data = nn.Linear(5, 2), numbers()
    found = measured(trainer_with(objective_of({"kind": "regression", "score": "r2"}), module, data))
    pair = data.y_test, module(torch.tensor(data.x_test)).detach().numpy()
    assert found["rmse"] == pytest.approx(math.sqrt(sklearn.mean_squared_error(*pair)), rel=1e-5)
    assert found["mae"] == pytest.approx(sklearn.mean_absolute_error(*pair), rel=1e-5)
    assert found["r2"] == pytest.approx(sklearn.r2_score(*pair), rel=1e-5)


def test_padding_does_not_count_for_perplexity_and_accuracy():
    module, data = language_model(), tokens()
    found = measured(trainer_with(NEXT_TOKEN, module, data))
    x, y = inputs(data)
    assert found["perplexity"] == pytest.approx(token_loss(module(x), y).exp().item(), rel=1e-5)
    assert found["accuracy"] == pytest.approx((module(x).argmax(-1) == y)[y != NO_TARGET].double().mean().item())


def test_metrics_that_need_all_predictions_see_all_batches_on_any_number_of_threads():
    module, data = nn.Linear(5, CLASSES), samples("vectors")
    trainer = trainer_with(
        objective_of({"kind": "classification", "score": "macro_f1", "metrics": ["auc"]}), module, data
    )
    found = measured(trainer)
    with using_threads(2):
        assert measured(trainer) == found
    chances = module(torch.tensor(data.x_test)).detach().double().softmax(1).numpy()
    assert found["macro_f1"] == pytest.approx(sklearn.f1_score(data.y_test, chances.argmax(1), average="macro"))
    assert found["auc"] == pytest.approx(sklearn.roc_auc_score(data.y_test, chances, multi_class="ovr"))


def test_a_metric_that_is_not_defined_for_a_client_has_no_value():
    data = samples("vectors")
    partition = Partition(PARTITION.train, (np.flatnonzero(data.y_test == 0), *PARTITION.test[1:]))
    objective = objective_of({"kind": "classification", "score": "auc"})
    trainer = trainer_with(objective, nn.Linear(5, CLASSES), data, partition)
    scores = trainer.evaluate(trainer.network.state.repeat(4, 1), np.arange(4), 1)[0]
    assert np.isnan(scores).tolist() == [True, False, False, False]


def test_a_squeezed_output_does_not_broadcast():
    module, data = nn.Sequential(nn.Linear(5, 1), nn.Flatten(0)), numbers(1)
    x, y = inputs(data)
    expected = functional.mse_loss(module(x), y[:, 0]).item()
    assert measured(trainer_with(REGRESSION, module, data))["loss"] == pytest.approx(expected, rel=1e-5)


@pytest.mark.parametrize(
    ("settings", "network", "data", "score"),
    [
        ({"kind": "classification", "score": "error_rate"}, lambda: nn.Linear(5, 3), samples("vectors"), 2 / 3),
        ({"kind": "classification", "score": "auc"}, lambda: nn.Linear(5, 3), samples("vectors"), 0.5),
        ({"kind": "regression"}, lambda: nn.Linear(5, 1), numbers(1), numbers(1).y_test.std()),
        ({"kind": "next_token"}, language_model, tokens(), VOCABULARY),
    ],
)
def test_a_diverged_run_has_the_score_of_guessing(settings, network, data, score):
    assert trainer_with(objective_of(settings), network(), data).chance_values[0] == pytest.approx(score, rel=1e-5)


def test_the_worst_tenth_has_the_largest_errors():
    trainer = trainer_with(REGRESSION, nn.Linear(5, 2), numbers())
    by_client = ClientAccuracy(trainer.data, PARTITION, np.ones((1, 4), dtype=bool), REGRESSION)
    scores = by_client.measure(trainer, trainer.network.state)
    x, y = inputs(trainer.data, PARTITION.test[2])
    assert scores[2] == pytest.approx(functional.mse_loss(trainer.network.module(x), y).sqrt().item(), rel=1e-5)
    assert by_client.summary(scores)["worst_tenth_rmse"] == scores.max()


def squares(outputs, targets):
    return (outputs - targets).square()


@pytest.mark.parametrize(
    ("objective", "outputs", "error", "message"),
    [
        (REGRESSION, 3, NetworkError, r"returns shape \(3, 3\) .* expected predictions of shape \(3, 2\)"),
        (
            NEXT_TOKEN,
            2,
            ConfigError,
            "needs tokens as targets, but the data set holds numbers; expected objective: reg",
        ),
        (Objective(functional.mse_loss), 1, ConfigError, r"loss cannot take outputs of shape \(17, 1\) .* \(17, 2\)"),
        (
            Objective(lambda o, t: (o - 99).log()),
            2,
            ConfigError,
            "the loss is nan before any training, for outputs from",
        ),
        (Objective(lambda o, t: (o - o).sqrt()), 2, ConfigError, "the gradient of the loss is not finite"),
        (Objective(lambda o, t: squares(o, t).detach()), 2, ConfigError, "the loss has no gradient"),
        (Objective(lambda o, t: squares(o, t).sum(0)), 2, ConfigError, r"loss returns shape \(2,\) for 17 samples"),
        (Objective(squares, {"bad": Metric(lambda o, t: o @ t, True)}), 2, ConfigError, "bad cannot take outputs"),
        (
            Objective(squares, {"f1": Metric(sklearn.f1_score, True, needs_all=True)}),
            2,
            ConfigError,
            "f1 cannot take outputs .* ValueError",
        ),
    ],
)
def test_mistakes_are_named_before_training(objective, outputs, error, message):
    with pytest.raises(error, match=message):
        trainer_with(objective, nn.Linear(5, outputs), numbers())


def test_a_language_model_must_predict_at_every_position():
    last_only = nn.Sequential(nn.Embedding(VOCABULARY, 4), nn.Flatten(), nn.Linear(24, VOCABULARY))
    with pytest.raises(NetworkError, match=r"returns shape \(3, 7\) .* expected logits of shape \(3, 6, 7\)"):
        trainer_with(NEXT_TOKEN, last_only, tokens())


def test_an_objective_names_its_own_mistakes():
    with pytest.raises(ConfigError, match=r"score: 'mea' \(expected: one of mae, loss\)"):
        Objective(squares, {"mae": Metric(squares, False)}, "mea")
    with pytest.raises(ConfigError, match="metric 'mae': an object of type function"):
        Objective(squares, {"mae": squares})
    with pytest.raises(ConfigError, match="the engine records 'online' itself"):
        common.metric_names(server.METRICS, Objective(squares, {"online": Metric(squares, False)}))


@pytest.mark.parametrize("named", [None, {"kind": "classification"}, {"kind": "classification", "score": "accuracy"}])
def test_naming_the_default_gives_the_same_spec(named):
    assert with_objective({"dataset": {"kind": "digits"}, "objective": named}) == {"dataset": {"kind": "digits"}}


@pytest.mark.parametrize("engine", ["gossip", "server", "events"])
def test_every_engine_records_the_error_rate_of_the_same_training(engine, tmp_path):
    spec = next(spec for spec in recorded.RUNS.values() if spec["engine"] == engine)
    by_errors = spec | {"objective": {"kind": "classification", "score": "error_rate"}}
    (tmp_path / "errors").mkdir()
    default, found = recorded.play(spec, tmp_path), recorded.play(by_errors, tmp_path / "errors")
    for name in ("accuracy", "loss"):
        np.testing.assert_allclose(found[name], default[name], rtol=1e-5)
    np.testing.assert_allclose(found["error_rate"], 1 - found["accuracy"])
