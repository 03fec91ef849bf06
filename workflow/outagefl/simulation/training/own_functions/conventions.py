"""Call a loss or metric as it expects: with its order of arguments, and its form of the predictions."""

import inspect
import math
import re
import threading
import warnings
from copy import deepcopy
from dataclasses import dataclass
from functools import partial
from typing import Any

from torch import Tensor, nn

from outagefl.data.targets import NO_TARGET
from outagefl.simulation.objective import Function

# The names of arguments that state what they take. `y` alone does not, since some write the outputs as y.
TARGETS = re.compile(
    r"(.*_)?(true|truth|targets?|labels?|actuals?|obs\w*|references?|gt|gold|real)(_.*)?|y_?(test|val|true|t)|y|t"
)
OUTPUTS = re.compile(
    r"(.*_)?(pred\w*|y?hat|scores?|prob\w*|logits?|out(puts?)?|forecasts?|sim\w*|est\w*)(_.*)?|y_?p(red)?|pr?"
)

_filtering = threading.RLock()  # the filters of warnings belong to the process, and clients are evaluated in threads


@dataclass(frozen=True)
class OwnFunction:
    """A user's function of outputs and targets, with what its trial has shown. It only ever gets copies of them.

    Attributes:
        function: Takes the outputs first.
        flat_outputs: Whether it takes outputs (n, 1) as (n,).
        flat_targets: The same for the targets.
        whole_targets: Whether it takes targets such as 1.0 as integers.
        as_arrays: Whether it takes NumPy arrays.
        is_mean: Whether its value on a batch is the mean of its values on the parts.
        in_batches: Whether an evaluation averages it over batches, in place of passing all samples at once.
    """

    function: Function
    flat_outputs: bool = False
    flat_targets: bool = False
    whole_targets: bool = False
    as_arrays: bool = False
    is_mean: bool = False
    in_batches: bool = False

    def __call__(self, outputs: Tensor, targets: Tensor) -> Any:
        """Return the function's value."""
        outputs = outputs[:, 0] if self.flat_outputs else outputs
        targets = targets[:, 0] if self.flat_targets else targets
        arguments: list[Any] = [outputs.clone(), targets.long() if self.whole_targets else targets.clone()]
        try:
            value = self.function(*(each.numpy(force=True) if self.as_arrays else each for each in arguments))
        except ZeroDivisionError as error:  # the metric is not defined for these samples
            raise ValueError(str(error)) from error
        except (ValueError, RuntimeError):
            if outputs.isfinite().all():
                raise
            return outputs.sum() * math.nan  # training has diverged, which is not the function's fault
        if hasattr(value, "statistic"):  # SciPy returns a correlation together with its p-value
            value = value.statistic
        shape = getattr(value, "shape", None)
        if shape == (1,):
            return value[0]
        if shape == (targets.numel(),):  # a value for each token, in one long row
            return value.reshape(targets.shape)
        return value


def with_standard_arguments(function: Function, outputs: Tensor, *, are_probabilities: bool) -> Function:
    """Return a loss or metric as a function of outputs and targets, on the device of these ``outputs``."""
    inner = function.func if isinstance(function, partial) else function
    if str(getattr(inner, "__module__", "")).startswith("sklearn."):
        return partial(_scikit_learn, function, _prediction_form(inner), are_probabilities)
    if isinstance(function, nn.Module) and any(each.device != outputs.device for each in function.buffers()):
        function = deepcopy(function).to(outputs.device)
    if all(callable(getattr(function, name, None)) for name in ("reset", "update", "compute", "to")):
        return partial(_accumulating, function)
    first, second, *_ = *_arguments(function), "", ""
    if TARGETS.fullmatch(first) and not OUTPUTS.fullmatch(first) and OUTPUTS.fullmatch(second):
        return lambda outputs, targets: function(targets, outputs)
    return function


def _arguments(function: Function) -> list[str]:
    try:
        return [*inspect.signature(function.forward if isinstance(function, nn.Module) else function).parameters]
    except (TypeError, ValueError):  # a compiled function has no signature
        return []


def _accumulating(metric: Any, outputs: Tensor, targets: Tensor) -> Any:
    """Apply an object of TorchMetrics. Each call has its own copy, so that no state reaches another evaluation."""
    metric = deepcopy(metric).to(outputs.device)
    metric.reset()
    if outputs.requires_grad:  # only this way keeps the gradient
        return metric(outputs, targets)
    metric.update(outputs, targets)
    with _filtering, warnings.catch_warnings():
        warnings.filterwarnings("error", "No (positive|negative) samples in targets")  # it would count that AUC as 0
        try:
            return metric.compute()
        except UserWarning as warning:
            raise ValueError(str(warning)) from None


def _prediction_form(function: Function) -> str:
    """Return what a metric of scikit-learn takes: numbers, labels, scores, decisions or probabilities."""
    second = [*_arguments(function), "", ""][1]
    if second.startswith("y_prob") or "log_loss" in getattr(function, "__name__", ""):
        return "probabilities"
    if function.__module__.endswith("_regression"):
        return "numbers"
    return {"y_score": "scores", "pred_decision": "decisions"}.get(second, "labels")


def _scikit_learn(function: Any, form: str, are_probabilities: bool, outputs: Tensor, targets: Tensor) -> Any:
    """Apply a metric of scikit-learn, which takes the targets first, and seldom takes logits."""
    outputs, targets = outputs.detach().cpu(), targets.cpu()
    if targets.ndim == 2 and not targets.is_floating_point():
        outputs, targets = outputs[targets != NO_TARGET], targets[targets != NO_TARGET]
    if outputs.numel() > targets.numel() and not targets.is_floating_point():  # an output for each class
        predictions = _of_classes(outputs.double().clamp(min=1e-300).log() if are_probabilities else outputs, form)
    elif form == "labels":
        predictions = (outputs > (0.5 if are_probabilities else 0)).long()
    else:
        predictions = outputs.double().sigmoid() if form == "probabilities" and not are_probabilities else outputs
    with _filtering, warnings.catch_warnings():  # they would recur for every client in every evaluation
        warnings.simplefilter("ignore", UserWarning)
        return function(*(each.reshape(len(each), -1).squeeze(1).numpy() for each in (targets, predictions)))


def _of_classes(logits: Tensor, form: str) -> Tensor:
    if form in ("labels", "numbers"):
        return logits.argmax(dim=1)
    if logits.shape[1] == 2:  # a score stays a difference of logits, since probabilities near 1 would tie
        odds = (logits[:, 1] - logits[:, 0]).double()
        return odds.sigmoid() if form == "probabilities" else odds
    return logits if form == "decisions" else logits.double().softmax(dim=1)
