"""``outagefl.compare`` with a loss or an objective that is a Python object."""

import numpy as np
import pytest
import torch
from torch import nn
from torch.nn.functional import huber_loss

import outagefl
from outagefl.api import Metric, Objective
from outagefl.errors import ConfigError, TrainingError

X = torch.randn(200, 3, generator=torch.Generator().manual_seed(0))
Y = X @ torch.tensor([1.0, -2.0, 0.5])
SETTING = {"study": "fedswe", "methods": ["fedavg_active"], "seeds": 1, "rounds": 4, "clients": 3, "partition": "iid"}
SETTING |= {"availability": "always"}


def with_largest_error():
    def largest(predictions, targets):
        return (predictions - targets).abs().max()

    return Objective(huber_loss, {"largest": Metric(largest, higher_is_better=False, needs_all=True)}, "largest")


@pytest.mark.parametrize("objective", [huber_loss, nn.HuberLoss(), with_largest_error, with_largest_error()])
def test_the_recorded_metrics_are_those_of_the_given_functions(objective):
    result = outagefl.compare(model=nn.Linear(3, 1), dataset=(X, Y), objective=objective, keep="predictions", **SETTING)
    kept = result.predictions["fedavg_active", 100]
    final = result.metrics.query("round == 4").set_index("metric")["value"]
    loss = huber_loss(torch.tensor(kept["output"]), torch.tensor(kept["target"]))
    assert final["loss"] == pytest.approx(loss.item(), rel=1e-5)
    assert "accuracy" not in final
    if objective is with_largest_error or isinstance(objective, Objective):
        assert final["largest"] == pytest.approx(np.abs(kept["output"] - kept["target"]).max())


@pytest.mark.parametrize(
    ("objective", "message"),
    [
        (nn.MSELoss, r"the class MSELoss \(expected: an object of it, as in MSELoss\(\)\)"),
        (lambda: 3, r"returned int \(expected: an Objective\)"),
        (lambda outputs: outputs, r"expected: .* a loss\(outputs, targets\)"),
        (3, "an object of type int"),
    ],
)
def test_other_objects_are_refused(objective, message):
    with pytest.raises(ConfigError, match=f"objective: .*{message}"):
        outagefl.compare(objective=objective, **SETTING)


def test_a_loss_that_broadcasts_is_refused():
    def squares(predictions, targets):
        return (predictions.view(-1) - targets.view(-1, 1)) ** 2

    with pytest.raises(TrainingError, match="loss combines every output with every target"):
        outagefl.compare(model=nn.Linear(3, 1), dataset=(X, Y), objective=squares, **SETTING)


def test_whole_numbers_under_a_loss_for_numbers_are_named_as_the_cause():
    with pytest.raises(TrainingError, match="whole numbers are read as classes, so give other targets as floats"):
        outagefl.compare(model=nn.Linear(3, 1), dataset=(X, 5 + (Y > 0).long()), objective=nn.L1Loss(), **SETTING)


class Recurrent(nn.Module):
    def __init__(self, bidirectional):
        super().__init__()
        self.embedding, self.head = nn.Embedding(6, 4), nn.LazyLinear(6)
        self.gru = nn.GRU(4, 4, batch_first=True, bidirectional=bidirectional)

    def forward(self, tokens):
        return self.head(self.gru(self.embedding(tokens))[0])


@pytest.mark.parametrize("bidirectional", [False, True])
def test_a_network_that_sees_the_next_tokens_gets_a_warning(bidirectional, recwarn):
    rows = [
        row[: 8 + number % 3] for number, row in enumerate(np.random.default_rng(0).integers(6, size=(60, 10)).tolist())
    ]
    outagefl.compare(model=Recurrent(bidirectional), dataset=rows, objective="next_token", **SETTING)
    assert any("sees what it predicts" in str(each.message) for each in recwarn) == bidirectional


@pytest.mark.slow
def test_a_dataset_dict_keeps_its_split():
    datasets = pytest.importorskip("datasets")
    parts = {"train": slice(150), "test": slice(150, None)}
    given = datasets.DatasetDict(
        {
            name: datasets.Dataset.from_dict({"x": X[rows].tolist(), "label": Y[rows].tolist()})
            for name, rows in parts.items()
        }
    )
    result = outagefl.compare(
        model=nn.Linear(3, 1), dataset=given, objective="regression", keep="predictions", **SETTING
    )
    np.testing.assert_array_equal(result.predictions["fedavg_active", 100]["target"][:, 0], Y[150:])


@pytest.mark.slow
def test_the_table_says_how_many_clients_count():
    x, users = np.random.default_rng(0).normal(size=(300, 2)), np.arange(300) % 3
    data = x, np.where(users == 2, x[:, 0] > 0, users), users
    setting = {"partition": "by_user", "clients": 3, "topology": "ring", "rounds": 1, "model": nn.Linear(2, 2)}
    with pytest.warns(UserWarning, match="only 1 of 3 clients count"):
        trial = outagefl.compare(
            dataset=data, objective={"kind": "classification", "score": "auc"}, seeds=2, cores=1, **setting
        )
    assert "Only 1 of 3 clients count towards auc" in repr(trial.table)


GRID = torch.randn(200, 2, 4, generator=torch.Generator().manual_seed(1))


@pytest.mark.parametrize(
    ("targets", "shape", "loss"),
    [
        (GRID, (2, 4), None),
        (GRID, (8,), None),
        (GRID, (2, 4), lambda outputs, targets: (outputs - targets)[:, :, -1].abs().mean()),
        ((GRID[:, 0, :3] > 0).long(), (3,), nn.MultiLabelSoftMarginLoss()),
        (GRID.abs().long().clamp(max=2), (3, 2, 4), nn.CrossEntropyLoss()),
    ],
)
def test_horizons_several_labels_and_masks_have_the_loss_of_plain_pytorch(targets, shape, loss):
    model = nn.Sequential(nn.Linear(3, int(np.prod(shape))), nn.Unflatten(1, shape))
    data = (X[:150], targets[:150]), (X[150:], targets[150:])
    objective = loss or {"kind": "regression", "score": "r2"}
    result = outagefl.compare(model=model, dataset=data, objective=objective, keep=["model", "predictions"], **SETTING)
    model.load_state_dict(result.models["fedavg_active", 100])
    outputs = model(X[150:])
    expected = loss(outputs, targets[150:]) if loss else (outputs.view(50, 2, 4) - targets[150:]).square().mean()
    assert result.metrics.query("metric == 'loss'")["value"].iloc[-1] == pytest.approx(expected.item(), rel=1e-5)
