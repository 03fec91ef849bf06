"""Predict one or more numbers for each sample, with the mean squared error as the loss."""

import math

from torch import Tensor

from outagefl.simulation.objective import Metric, Objective

OPTION_SCHEMA = {
    "score": {"enum": ["rmse", "mae", "r2", "loss"], "description": "the metric that tuning and verdicts follow"},
    "unit": {"type": "string", "not": {"const": "%"}, "description": "the unit of the targets, such as kW"},
}


def objective(*, score: str = "rmse", unit: str = "") -> Objective:
    """The network returns as many numbers as a sample has targets."""
    metrics = {
        "rmse": Metric(_squared_errors, higher_is_better=False, unit=unit, then=math.sqrt),
        "mae": Metric(_absolute_errors, higher_is_better=False, unit=unit),
    }
    if score == "r2":
        metrics["r2"] = Metric(_r2, higher_is_better=True, needs_all=True)
    return Objective(_squared_errors, metrics, score, "numbers")


def _squared_errors(predictions: Tensor, targets: Tensor) -> Tensor:
    return (predictions - targets).square()


def _absolute_errors(predictions: Tensor, targets: Tensor) -> Tensor:
    return (predictions - targets).abs()


def _r2(predictions: Tensor, targets: Tensor) -> float:
    """The coefficient of determination, averaged over the targets that vary."""
    from sklearn.metrics import r2_score  # noqa: PLC0415 (it takes a second to import)

    varies = (targets != targets[0]).any(dim=0)
    if not varies.any():
        raise ValueError("the targets are constant")
    return float(r2_score(targets[:, varies].numpy(), predictions[:, varies].numpy()))
