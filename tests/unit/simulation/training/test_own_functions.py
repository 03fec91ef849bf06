"""A user's loss or metric has the value that it has in plain PyTorch on the whole test set."""

import math
from functools import partial

import numpy as np
import pytest
import torch
from scipy import stats
from sklearn import metrics as sk
from torch import nn
from torch.nn import functional

from outagefl.api import Metric, Objective
from outagefl.data.image_data import PreparedData
from outagefl.errors import ConfigError, NetworkError, TrainingError
from outagefl.execution.provenance.warnings import of_records
from outagefl.execution.store.run_record import RunRecord
from outagefl.simulation.objectives import classification, regression
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training import local_trainer, scoring
from outagefl.simulation.training.own_functions import trial
from outagefl.simulation.training.undefined_scores import check_score
from outagefl.study.typed_run import typed_run

RNG = np.random.default_rng(0)
X = np.sort(RNG.normal(size=(90, 4)), axis=0).astype(np.float32) + RNG.normal(size=(90, 4)).astype(np.float32)
SORTED = np.arange(90)  # batches of sorted targets differ the most from the whole
TASKS = {
    "numbers": ((SORTED / 30).astype(np.float32)[:, None], 1, nn.MSELoss()),
    "flags": ((SORTED >= 50).astype(np.float32)[:, None], 1, nn.BCEWithLogitsLoss()),
    "two": (SORTED // 50, 2, nn.CrossEntropyLoss()),
    "three": (SORTED // 35, 3, nn.CrossEntropyLoss()),
    "many": (SORTED, 90, nn.CrossEntropyLoss()),
}
PARTS = tuple(np.split(SORTED, 3))


@pytest.fixture(autouse=True)
def small_batches(monkeypatch):
    monkeypatch.setattr(local_trainer, "MOST_IMAGES", 16)


def trainer_of(task, loss=None, metric=None, *, last=(), width=None, objective=None, rate=0.05):
    y, outputs, usual = TASKS[task]
    data = PreparedData(X, y, X, y, tuple(map(str, range(outputs))), (), (), "")
    torch.manual_seed(0)
    module = nn.Sequential(nn.Linear(4, width or outputs), *last)
    metrics = {"own": Metric(metric, higher_is_better=True)} if metric is not None else {}
    objective = objective or Objective(usual if loss is None else loss, metrics, "own" if metrics else "loss")
    options = {"steps": 5, "batch_size": 30, "learning_rate": rate, "objective": objective, "backend": "autograd"}
    return local_trainer.LocalTrainer(module, data, Partition(PARTS, PARTS), 0, torch.device("cpu"), **options)


def trained(trainer):
    row = trainer.network.state.clone()
    trainer.train([row], np.array([1]), 1, np.array([0]))
    return row


def require_value(trainer, right):
    row, y = trained(trainer), trainer.data.y_test
    expected = float(right(trainer.predict(row, SORTED), torch.tensor(y)))
    assert trainer.measure(row, X, y)[0] == pytest.approx(expected, rel=1e-5)
    assert np.isfinite(trainer.chance_values).all()
    assert not trainer.warnings


def r2(out, y):
    return 1 - (out - y).square().mean() / y.var(correction=0)


def pearson(out, y):
    return torch.corrcoef(torch.stack([out.flatten(), y.flatten()]))[0, 1]


def auc(out, y):
    return sk.roc_auc_score(y.flatten(), out[:, 1] - out[:, 0] if out.shape[1] == 2 else out[:, 0])


def f1(out, y):
    return sk.f1_score(y, out.argmax(dim=1), average="macro")


@pytest.mark.parametrize(
    ("task", "metric", "right"),
    [
        ("numbers", r2, r2),
        ("numbers", lambda out, y: 1 - (out - y).square() / y.var(correction=0), r2),
        ("numbers", lambda y_true, y_pred: r2(y_pred, y_true), r2),
        ("numbers", lambda y, target: float(r2(y, target)), r2),
        ("numbers", lambda out, y: (out - y).abs().max(), lambda out, y: (out - y).abs().max()),
        ("numbers", lambda out, y: out.sub_(y).abs() + y.zero_(), functional.l1_loss),
        ("numbers", lambda out, y: np.abs(out.numpy().ravel() - y.numpy()).mean(), functional.l1_loss),
        ("numbers", lambda out, y: np.corrcoef(out, y)[0, 1], pearson),
        ("numbers", pearson, pearson),
        ("numbers", stats.pearsonr, pearson),
        ("numbers", lambda y_test, y_pred: float(sk.r2_score(y_test, y_pred)), r2),
        ("numbers", lambda obs, sim: 1 - np.mean((obs - sim) ** 2) / np.var(obs), r2),
        ("numbers", lambda out, y: r2(out, y)[None], r2),
        ("numbers", sk.r2_score, r2),
        (
            "flags",
            lambda out, y: ((out.squeeze() > 0) == y).float().mean(),
            lambda out, y: sk.accuracy_score(y, out > 0),
        ),
        ("flags", sk.precision_score, lambda out, y: sk.precision_score(y, out > 0)),
        ("flags", sk.roc_auc_score, auc),
        ("flags", sk.log_loss, functional.binary_cross_entropy_with_logits),
        ("two", sk.roc_auc_score, auc),
        ("two", sk.recall_score, lambda out, y: sk.recall_score(y, out.argmax(dim=1))),
        ("three", sk.log_loss, functional.cross_entropy),
        ("three", partial(sk.f1_score, average="macro"), f1),
        ("three", partial(sk.roc_auc_score, multi_class="ovr"), classification.METRICS["auc"].function),
    ],
)
def test_a_metric_is_its_value_on_the_whole_test_set(task, metric, right):
    require_value(trainer_of(task, metric=metric), right)


@pytest.mark.slow  # the import takes seconds
def test_torchmetrics_work_as_they_are_and_keep_no_state():
    import torchmetrics as tm  # noqa: PLC0415

    for task, metric, right in [
        ("numbers", tm.R2Score(), r2),
        ("numbers", tm.PearsonCorrCoef(), pearson),
        ("flags", tm.AUROC("binary"), auc),
        ("three", tm.F1Score("multiclass", num_classes=3, average="macro"), f1),
    ]:
        require_value(trainer_of(task, metric=metric), right)
        assert not metric.update_count
    require_value(trainer_of("numbers", tm.MeanSquaredError(), tm.functional.r2_score), r2)
    by_client = trainer_of("two", metric=tm.AUROC("multiclass", num_classes=2))
    assert by_client.measure_each([by_client.network.state] * 3, PARTS)[:, 0].isnan().tolist() == [True, False, True]
    assert "unlike its own object" in trainer_of("numbers", metric=tm.MeanSquaredError()).warnings[0]


def test_scikit_learn_gets_the_classes_of_probabilities():
    trainer = trainer_of("flags", nn.BCELoss(), sk.accuracy_score, last=[nn.Sigmoid(), nn.Identity()])
    require_value(trainer, lambda out, y: sk.accuracy_score(y, out > 0.5))


@pytest.mark.parametrize("weight", [None, torch.tensor([1.0, 4.0])])
def test_large_outputs_are_averaged_over_batches_only_if_the_function_is_a_mean(weight, monkeypatch):
    monkeypatch.setattr(trial, "MOST_OUTPUTS", 1)
    require_value(trainer := trainer_of("two", loss := nn.CrossEntropyLoss(weight)), loss)
    assert scoring.takes_all(trainer.objective.metric("loss")) == (weight is not None)


@pytest.mark.parametrize(
    "loss",
    [
        lambda out, y: (out.squeeze() - y).square().mean(),
        lambda out, y: (out[:, 0] - y).square(),
        lambda out, y: (out - y.flatten()).square().mean(),
        lambda out, y: functional.mse_loss(out, y.unsqueeze(1)),
        lambda out, y: ((out - y).square().mean() + (out.view(-1) - y).square().mean()) / 2,
    ],
)
def test_a_loss_cannot_broadcast_its_targets(loss):
    torch.testing.assert_close(trained(trainer_of("numbers", loss)), trained(trainer_of("numbers")))


def test_a_loss_that_always_broadcasts_is_refused_and_a_ranking_loss_is_not():
    with pytest.raises(ConfigError, match="combines every output with every target"):
        trainer_of("numbers", lambda out, y: (out.view(-1) - y.view(-1, 1)).square().mean())
    ranking = trainer_of("numbers", lambda out, y: (-(out - out.view(-1)) * (y - y.view(-1)).sign()).relu().mean())
    assert not scoring.takes_all(ranking.objective.metric("loss"))  # all pairs of a test set would not fit in memory


def test_a_loss_of_pytorch_cannot_broadcast_either():
    with pytest.raises(ConfigError, match=r"every output with every target.* as floats"):
        trainer_of("three", nn.PoissonNLLLoss(), width=1)
    squeezed = trainer_of("numbers", lambda out, y: functional.poisson_nll_loss(out.squeeze(), y))
    require_value(squeezed, functional.poisson_nll_loss)


def test_steps_are_not_taken_for_a_vocabulary_of_the_same_size():
    def trainer(loss):
        tokens = np.random.default_rng(0).integers(5, size=(90, 5))
        data = PreparedData(tokens, tokens, tokens, tokens, tuple("abcde"), (), (), "")
        options = {"steps": 1, "batch_size": 9, "learning_rate": 0.1, "objective": Objective(loss)}
        return local_trainer.LocalTrainer(
            nn.Embedding(5, 5), data, Partition(PARTS, PARTS), 0, torch.device("cpu"), **options
        )

    with pytest.raises(ConfigError, match="need outputs"):
        trainer(nn.CrossEntropyLoss())
    flat = trainer(lambda out, y: functional.cross_entropy(out.flatten(0, 1), y.flatten(), reduction="none"))
    assert flat.chance_values[0] == pytest.approx(math.log(5))


def test_a_division_by_zero_leaves_a_metric_undefined():
    trainer = trainer_of("two", metric=lambda out, y: out.argmax(dim=1)[y == 1].sum().item() / y.sum().item())
    assert trainer.measure_each([trainer.network.state] * 3, PARTS)[:, 0].isnan().tolist() == [True, False, False]


def likelihood(out, y):
    return -torch.distributions.Normal(out[:, :1], out[:, 1:]).log_prob(y).mean()


def test_a_loss_need_not_take_outputs_that_the_network_never_returns():
    require_value(trainer_of("numbers", likelihood, last=[nn.Softplus()], width=2, rate=1e-3), likelihood)


def test_a_loss_that_refuses_overflowed_outputs_has_diverged():
    with pytest.raises(TrainingError):
        trained(trainer_of("numbers", lambda out, y: -torch.distributions.Normal(out, 1).log_prob(y), rate=1e30))


def test_a_score_that_no_diverged_run_could_have_is_refused():
    with pytest.raises(ConfigError, match=r"own has no finite value .* a run that diverges"):
        trainer_of("two", metric=lambda out, y: out[y == 1, 1].std())


@pytest.mark.parametrize("metric", [lambda out, y: out.argmax(dim=1) == y, partial(sk.top_k_accuracy_score, k=1)])
def test_many_classes_are_tried_in_small_batches(metric, monkeypatch):
    monkeypatch.setattr(trial, "MOST_TRIAL_OUTPUTS", 20 * 90)
    monkeypatch.setattr(trial, "MOST_OUTPUTS", 20 * 90)
    sizes = []

    def loss(out, y):
        sizes.append(len(y))
        return functional.cross_entropy(out, y)

    assert trainer_of("many", loss, metric).chance_values == pytest.approx([1 / 90, math.log(90)])
    assert max(sizes) == 20


class Halves(nn.Module):
    def forward(self, x):
        return x[:, :1], x[:, 1:].exp()


def test_a_loss_that_needs_a_whole_tuple_is_refused():
    with pytest.raises(NetworkError, match="so join them"):
        trainer_of("numbers", lambda out, y: ((out[0] - y).square() / out[1]).mean(), last=[Halves()], width=2)
    require_value(trainer_of("numbers", last=[Halves()], width=2), functional.mse_loss)


@pytest.mark.parametrize(
    ("task", "loss", "last", "warning"),
    [
        ("two", None, [nn.Softmax(1)], "returns probabilities"),
        ("flags", None, [nn.Sigmoid()], "returns probabilities"),
        ("two", nn.NLLLoss(), [], "takes log-probabilities"),
        ("two", nn.NLLLoss(), [nn.LogSoftmax(1)], None),
        ("two", lambda out, y: functional.nll_loss(out.log(), y), [nn.Softmax(1)], None),
    ],
)
def test_outputs_that_do_not_suit_the_loss_get_one_warning(task, loss, last, warning):
    assert [warning in each for each in trainer_of(task, loss, last=last).warnings] == [True] * bool(warning)


def test_the_packaged_scores_suit_a_clients_own_samples():
    labels, logits = torch.tensor([0, 0, 1, 1]), torch.eye(5)[[0, 4, 1, 1]]
    assert classification.METRICS["macro_f1"].function(logits, labels) == pytest.approx((2 / 3 + 1) / 2)
    large = torch.tensor([[0, 60.0], [0, 61], [0, 900], [0, 901]])
    assert classification.METRICS["auc"].function(large, labels) == 1
    stuck = torch.full((20, 1), 0.7)
    assert math.isnan(scoring.measured(regression.objective(score="r2"), [(stuck + 0.01, stuck)])[0])


def test_undefined_scores_are_found_before_training():
    trainer = trainer_of("two", objective=classification.objective(score="auc"))
    own, common = (
        typed_run({"engine": "gossip", "seed": 0, "evaluated": each, "evaluation": {}})
        for each in ("personal", "clients")
    )
    [warning] = check_score(own, trainer, SORTED // 50, PARTS)
    assert warning.startswith("only 1 of 3 clients count towards auc")
    assert check_score(common, trainer, SORTED // 50, PARTS) == check_score(own, trainer, SORTED % 2, PARTS) == []
    with pytest.raises(ConfigError, match="for any client, of which the first has only one class"):
        check_score(own, trainer, SORTED // 60, PARTS)
    with pytest.raises(ConfigError, match="on the test set, which has only one class"):
        check_score(common, trainer, SORTED * 0, PARTS)
    stuck = np.maximum(TASKS["numbers"][0], 1.3)
    assert "is huge for some clients" in check_score(own, trainer_of("numbers", metric=r2), stuck, PARTS)[0]
    spec = {"model": {"kind": "mlp"}, "dataset": {"kind": "digits"}}
    [joined] = of_records(RunRecord(spec=spec, warnings=[warning.replace("only 1", f"only {n}")]) for n in (2, 1))
    assert "only 1 to 2 of 3 clients" in joined
