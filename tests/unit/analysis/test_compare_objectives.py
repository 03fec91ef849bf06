"""``outagefl.compare`` with a loss or an objective that is a Python object."""

import numpy as np
import pytest
import torch
from torch import nn
from torch.nn.functional import huber_loss

import outagefl
from outagefl.api import Metric, Objective
from outagefl.errors import ConfigError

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
