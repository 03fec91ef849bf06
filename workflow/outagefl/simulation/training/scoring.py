"""Apply an objective to a network's outputs: the loss of a batch, and the metrics of many batches."""

import math
import warnings
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import Any

import numpy as np
import torch
from torch import Tensor
from torch.nn.functional import cross_entropy

from outagefl.data.image_data import PreparedData
from outagefl.data.targets import NO_TARGET
from outagefl.simulation.objective import LOSS, Metric, Objective
from outagefl.simulation.objectives import classification
from outagefl.simulation.training.own_functions.conventions import OwnFunction


def has_fast_loss(objective: Objective) -> bool:
    """Return whether the compiled and the stacked back end can train with an objective's loss."""
    return objective.loss is classification.losses


def shaped(outputs: Tensor, targets: Tensor) -> Tensor:
    """Return a batch's outputs in float32, with the axes of length 1 that a network's ``squeeze()`` has dropped.

    Without them, outputs (n,) and targets (n, 1) would silently broadcast to (n, n). A row of outputs for each
    sample, as the packaged networks return, takes the shape of targets with more axes.
    """
    outputs = outputs.float()
    is_flat = targets.ndim > 2 and outputs.shape == targets.flatten(1).shape
    if targets.is_floating_point() and (is_flat or outputs.squeeze().shape == targets.squeeze().shape):
        return outputs.reshape(targets.shape)
    lacks_batch = len(targets) == 1 and outputs.shape[:1] != (1,)
    return outputs[None] if lacks_batch else outputs


def batch_loss(objective: Objective, outputs: Tensor, targets: Tensor) -> Tensor:
    """Return the mean loss of a batch, which is 0 if no position has a target."""
    if has_fast_loss(objective):
        return cross_entropy(outputs, targets)
    values = objective.loss(outputs, targets)
    if not values.ndim:
        return values  # type: ignore[no-any-return]
    totals, counts = _totals(values, targets)
    return totals.sum() / counts.sum().clamp(min=1)


def measured(objective: Objective, batches: Iterable[tuple[Tensor, Tensor]], *, strict: bool = False) -> list[float]:
    """Return the values that ``objective.names`` lists, over all batches of outputs and targets.

    Args:
        objective: The objective.
        batches: The outputs and targets of each batch.
        strict: Whether to raise the ValueError of a metric that needs all samples. Otherwise its value is NaN.
    """
    values = _values({name: objective.metric(name) for name in objective.names}, batches, strict=strict)
    return [values[name] for name in objective.names]


def value_or_nan(metric: Metric, batches: Iterable[tuple[Tensor, Tensor]]) -> float:
    """Return a metric's value in a trial, without its warnings. It is NaN if the metric fails in any way."""
    with suppress(Exception), warnings.catch_warnings(action="ignore"), torch.no_grad():
        return _values({"": metric}, batches, strict=True)[""]
    return math.nan


def takes_all(metric: Metric) -> bool:
    """Return whether an evaluation passes all its samples to a metric at once."""
    return metric.needs_all or (isinstance(metric.function, OwnFunction) and not metric.function.in_batches)


def _values(
    metrics: Mapping[str, Metric], batches: Iterable[tuple[Tensor, Tensor]], *, strict: bool
) -> dict[str, float]:
    sums = {name: np.zeros(2) for name, metric in metrics.items() if not takes_all(metric)}
    kept = []
    for outputs, targets in batches:
        for name in sums:
            totals, counts = _totals(_as_tensor(metrics[name].function(outputs, targets), targets), targets)
            sums[name] += float(totals.sum()), float(counts.sum())
        if len(sums) < len(metrics):
            kept.append((outputs.cpu(), targets.cpu()))
    everything = [torch.cat(parts) for parts in zip(*kept, strict=True)]
    values = {name: float(total / max(count, 1)) for name, (total, count) in sums.items()}
    for name, metric in metrics.items():
        if name not in sums and kept:
            with suppress(*(() if strict or name == LOSS else (ValueError,))):
                device = "cpu" if metric.needs_all else targets.device
                values[name] = _of_all(metric, *(each.to(device) for each in everything))
    return {name: _finished(metric, values.get(name, math.nan)) for name, metric in metrics.items()}


def _of_all(metric: Metric, outputs: Tensor, targets: Tensor) -> float:
    values = _as_tensor(metric.function(outputs, targets), targets)
    if values.numel() == 1 or metric.needs_all:
        return float(values)
    totals, counts = _totals(values, targets)
    return float(totals.sum() / counts.sum().clamp(min=1))


def of_each_sample(metric: Metric, outputs: Tensor, targets: Tensor) -> Tensor:
    """Return the mean of a metric's values for each sample, (n,). It is NaN if it has no such values."""
    if metric.needs_all or metric.then:
        return torch.full((len(targets),), math.nan, dtype=torch.float64, device=targets.device)
    values = _as_tensor(metric.function(outputs, targets), targets)
    if not values.ndim:
        pairs = zip(outputs.split(1), targets.split(1), strict=True)
        return torch.stack([_as_tensor(metric.function(*pair), targets) for pair in pairs])
    totals, counts = _totals(values, targets)
    return totals / counts.clamp(min=1)


def is_plain_mean(metric: Metric) -> bool:
    """Return whether a metric is the mean of its values for single samples."""
    is_mean = not isinstance(metric.function, OwnFunction) or metric.function.is_mean
    return is_mean and not metric.needs_all and metric.then is None


def chance_outputs(data: PreparedData, shape: torch.Size) -> tuple[Tensor, Tensor]:
    """Return the outputs of a model that has learned nothing, and targets to measure them on.

    It predicts the mean of numbers, and otherwise returns zeros, which make all classes or tokens equally likely.

    Args:
        data: The data set.
        shape: The shape of the network's output for one sample.
    """
    if data.targets == "classes":  # each class once, so that exactly one guess is right
        targets = torch.arange(len(data.classes))
    elif data.targets == "tokens":  # the logits of all sequences would not fit in memory
        targets = torch.tensor(data.y_test[[np.argmax((data.y_test != NO_TARGET).sum(axis=1))]])
    else:
        targets = torch.tensor(data.y_test)
    outputs = torch.zeros(shape)
    if data.targets == "numbers" and shape == targets.shape[1:]:
        outputs += torch.from_numpy(np.asarray(data.y_train).mean(axis=0, dtype=np.float64)).float()
    return outputs.expand(len(targets), *shape), targets


def _as_tensor(values: Any, targets: Tensor) -> Tensor:
    return torch.as_tensor(values, dtype=torch.float64, device=targets.device)


def _totals(values: Tensor, targets: Tensor) -> tuple[Tensor, Tensor]:
    """Return the sum and the number of each sample's values, (n,) each. A scalar is taken as the batch's mean."""
    is_sequence = targets.ndim == 2 and not targets.is_floating_point()
    if not values.ndim:
        counts = (targets != NO_TARGET).sum(dim=1) if is_sequence else targets.new_ones(len(targets), dtype=torch.int64)
        return torch.where(counts > 0, values * counts, 0), counts
    if is_sequence and values.shape == targets.shape:
        counts = targets != NO_TARGET
        return torch.where(counts, values, 0).sum(dim=1), counts.sum(dim=1)
    rows = values.reshape(len(targets), -1)
    return rows.sum(dim=1), torch.full((len(rows),), rows.shape[1], device=rows.device)


def _finished(metric: Metric, value: float) -> float:
    return value if metric.then is None or math.isnan(value) else float(metric.then(value))
