"""Check before training that a run's data, network and objective fit together."""

import math
import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import Any

import torch
from torch import Tensor

from outagefl.data.image_data import PreparedData
from outagefl.data.targets import Targets
from outagefl.errors import ConfigError, NetworkError, OutageflError
from outagefl.simulation.objective import LOSS, Function, Objective
from outagefl.simulation.training import scoring
from outagefl.simulation.training.own_functions.conventions import OwnFunction
from outagefl.simulation.training.own_functions.trial import advice_on, largest_trial_batch, random_outputs

SUITED = {"classes": "classification", "numbers": "regression", "tokens": "next_token"}  # objectives by their targets


def check_targets(objective: Objective, data: PreparedData) -> None:
    """Raise ConfigError if the data hold another kind of targets than the objective takes."""
    if objective.targets not in (None, data.targets):
        raise ConfigError(
            f"objective: it needs {objective.targets} as targets, but the data set holds {data.targets}; expected "
            f"objective: {SUITED[data.targets]}, or a data set with {objective.targets}"
        )


def check_label_numbers(data: PreparedData, found: Any) -> None:
    """Raise NetworkError if a network has an output for each label that occurs, but the labels begin above 0."""
    if not isinstance(found, Tensor) or found.ndim != 2:
        return
    if found.shape[1] < len(data.classes) and (first := int(min(data.y_train.min(), data.y_test.min()))):
        raise NetworkError(
            f"has {found.shape[1]} outputs, but the labels go from {first} to {len(data.classes) - 1}, and no sample "
            f"has the label 0; expected labels that count from 0, so subtract {first}"
        )


def checked_outputs(kind: Targets | None, classes: int, found: Any, targets: Tensor, given: str) -> Tensor:
    """Return a network's outputs for a batch as the objective gets them, or raise NetworkError for a wrong shape.

    Args:
        kind: The kind of targets that the objective declares.
        classes: The number of classes or tokens.
        found: What the network has returned.
        targets: The batch's targets.
        given: Describes the batch.
    """
    noun, expected = "a tensor", f"({len(targets)}, …)"
    shape = tuple(targets.shape)
    has_logits = kind in ("classes", "tokens")
    if kind:
        shape = (*shape, classes) if has_logits else shape
        noun, expected = "logits" if has_logits else "predictions", str(shape)
    if not isinstance(found, Tensor):
        raise NetworkError(f"returns {type(found).__name__} for {given}; expected {noun} of shape {expected}")
    outputs = scoring.shaped(found, targets)
    if has_logits:
        fits = outputs.shape[:-1] == shape[:-1] and outputs.shape[-1] >= shape[-1]
    else:
        fits = outputs.shape == shape if kind else outputs.shape[:1] == shape[:1]
    if not fits:
        expected += (
            ", or an Objective of your own without targets" if has_logits and outputs.numel() == len(targets) else ""
        )
        raise NetworkError(f"returns shape {tuple(found.shape)} for {given}; expected {noun} of shape {expected}")
    return outputs


def check_functions(objective: Objective, data: PreparedData, outputs: Tensor, targets: Tensor) -> None:
    """Try the loss and the metrics on the outputs of the untrained network; ConfigError names the one that fails."""
    if not outputs.isfinite().all():
        raise NetworkError("returns numbers that are not finite before any training; expected finite outputs")
    outputs = outputs.detach().clone().requires_grad_()
    with _blamed(LOSS, outputs, targets), torch.enable_grad():
        values = objective.loss(outputs, targets)
        if not isinstance(values, Tensor) or not values.requires_grad:
            raise ConfigError("objective: the loss has no gradient; expected a tensor that PyTorch can differentiate")
        _check_values(LOSS, objective.loss, outputs, targets)
        loss = scoring.batch_loss(objective, outputs, targets)
        (gradient,) = torch.autograd.grad(loss, outputs)
    if not (loss.isfinite() and gradient.isfinite().all()):
        what = "the gradient of the loss is not finite" if loss.isfinite() else f"the loss is {loss.item()}"
        raise ConfigError(
            f"objective: {what} before any training, for outputs {_span(outputs)} and targets {_span(targets)}; "
            "expected finite numbers. Look for a logarithm, root or division that these values do not allow"
        )
    for name, metric in objective.metrics.items():
        if isinstance(metric.function, OwnFunction) or not metric.needs_all:  # packaged ones can only be undefined
            _check_metric(replace(objective, metrics={name: metric}, score=name), data, outputs.detach(), targets)


def _check_metric(objective: Objective, data: PreparedData, outputs: Tensor, targets: Tensor) -> None:
    """Try an objective's score. If it is not defined on a few samples, it must be on all classes or test samples."""
    name, metric = objective.score, objective.metric(objective.score)
    with _blamed(name, outputs, targets):
        try:
            if not metric.needs_all:
                _check_values(name, metric.function, outputs, targets)
            scoring.measured(objective, [(outputs, targets)], strict=True)
        except ValueError:
            if data.targets == "classes" and len(targets) < len(data.classes):
                every = torch.arange(len(data.classes), device=targets.device)
            elif data.targets != "numbers":
                raise
            elif _has_constant_target(data):
                return
            else:
                every = torch.tensor(data.y_test, device=targets.device)
            if math.isnan(scoring.value_or_nan(metric, _repeated_in_batches(outputs, every))):
                raise


def _has_constant_target(data: PreparedData) -> bool:
    """Return whether a target never varies, as in a probe's few samples. ``check_score`` judges this for a real run."""
    return data.targets == "numbers" and bool((data.y_test == data.y_test[0]).all(axis=0).any())


def _repeated_in_batches(outputs: Tensor, targets: Tensor) -> Iterator[tuple[Tensor, Tensor]]:
    """Yield batches of outputs and targets, in which the outputs are repeated as often as the targets need."""
    for places in torch.arange(len(targets)).split(largest_trial_batch(outputs.shape[1:])):
        yield outputs[places % len(outputs)].to(targets.device), targets[places]


def chance_values(
    objective: Objective, data: PreparedData, shape: torch.Size, untrained: Tensor | None = None
) -> list[float]:
    """Return the values of a model that has learned nothing, which a run has after it has diverged.

    That model has constant outputs. Where a function has no finite value for these, as a correlation has none, it gets
    some outputs of the ``untrained`` network, and else random ones.

    Raises:
        ConfigError: The score or the loss is finite for none of these, so a diverged run could not be ranked.
    """
    constant, targets = scoring.chance_outputs(data, shape)
    choices = [constant, random_outputs(constant[: largest_trial_batch(shape)].shape)]
    if untrained is not None:
        choices.insert(1, untrained)
        targets = targets.to(untrained.device)

    def first_finite(name: str) -> float:
        values = (scoring.value_or_nan(objective.metric(name), _repeated_in_batches(each, targets)) for each in choices)
        value = next(filter(math.isfinite, values), math.nan)
        if math.isnan(value) and name in (objective.score, LOSS) and not _has_constant_target(data):
            samples = "one sample of each class" if data.targets == "classes" else "test samples"
            raise ConfigError(
                f"objective: {name} has no finite value for constant, untrained or random outputs on {samples}; "
                "expected a finite number, because a run that diverges is scored like a model with these outputs"
            )
        return value

    return [first_finite(name) for name in objective.names]


def _check_values(name: str, function: Function, outputs: Tensor, targets: Tensor) -> None:
    values, of_fewer = (torch.as_tensor(function(outputs[first:], targets[first:])) for first in (0, 1))
    if values.ndim and len(values) != len(targets):
        raise ConfigError(
            f"objective: {name} returns shape {tuple(values.shape)} for {len(targets)} samples; expected values for "
            f"each sample, ({len(targets)}, …), or their mean"
        )
    if values.shape[1:] != of_fewer.shape[1:]:
        raise ConfigError(
            f"objective: {name} returns shape {tuple(values.shape)} for outputs {tuple(outputs.shape)} and targets "
            f"{tuple(targets.shape)}, so it combines every output with every target; expected values for each sample"
        )


@contextmanager
def _blamed(name: str, outputs: Tensor, targets: Tensor) -> Iterator[None]:
    """Turn an error of a loss or metric, or PyTorch's warning that it broadcasts the targets, into a ConfigError."""
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # they would be about the trial's few samples
            warnings.filterwarnings("error", "Using a target size")
            yield
    except (OutageflError, torch.OutOfMemoryError):
        raise
    except Exception as error:
        advice = advice_on(name, outputs, targets)
        raise ConfigError(
            f"objective: {name} cannot take outputs of shape {tuple(outputs.shape)} and "
            f"{str(targets.dtype).removeprefix('torch.')} targets of shape {tuple(targets.shape)}{advice}: "
            f"{type(error).__name__}: {' '.join(str(error).split())}"
        ) from error


def _span(values: Tensor) -> str:
    return f"from {values.min().item():.3g} to {values.max().item():.3g}"
