"""Try a user's loss and metrics on the network's real outputs, and find out how each one must be called."""

import math
import warnings
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import count, product

import numpy as np
import torch
from torch import Tensor, nn

from outagefl import components
from outagefl.data.global_random import seeded
from outagefl.data.image_data import PreparedData
from outagefl.errors import ConfigError, NetworkError
from outagefl.simulation.objective import LOSS, Function, Metric, Objective
from outagefl.simulation.training import scoring
from outagefl.simulation.training.batches import ImageLoader
from outagefl.simulation.training.network import first_outputs
from outagefl.simulation.training.network_probe import RETURNS_PROBABILITIES, are_probabilities
from outagefl.simulation.training.own_functions.conventions import OwnFunction, with_standard_arguments
from outagefl.simulation.training.own_functions.operations import Operations

PACKAGED = ("classification", "regression", "next_token")  # not imported, so that a plug-in may replace them
SAMPLES = 17
MOST_OUTPUTS = 1 << 26  # numbers; larger outputs of a data set are evaluated in batches, if a function allows that
MOST_TRIAL_OUTPUTS = 1 << 22  # numbers in a batch of a trial; every class twice would take 2 × classes² of them
TAKE_LOGITS = ("cross_entropy", "log_softmax", "binary_cross_entropy_with_logits")


def largest_trial_batch(shape: torch.Size) -> int:
    """Return how many samples with outputs of this shape a trial takes at once."""
    return max(SAMPLES, MOST_TRIAL_OUTPUTS // shape.numel())


def trial_batch(module: nn.Module, data: PreparedData, load: ImageLoader, shape: torch.Size) -> tuple[Tensor, Tensor]:
    """Return real outputs, of this ``shape`` for each sample, and targets with every class or a wide range of numbers.

    No other axis is as long as the batch, so that a result's shape shows where it has the samples. Of thousands
    of classes, it has only the first.
    """
    labels = np.asarray(data.y_train)
    least = max(SAMPLES, 2 * len(data.classes) if data.targets == "classes" else 0)
    size = next(n for n in count(min(least, largest_trial_batch(shape))) if n not in (*shape, *labels.shape[1:]))
    by_target = labels.reshape(len(labels), -1)[:, 0].argsort(kind="stable")
    chosen = by_target[np.linspace(0, len(labels) - 1, SAMPLES).astype(np.int64)]
    targets = load.labels(data.y_train, chosen)
    outputs = scoring.shaped(first_outputs(module, load.plain(data.x_train, chosen), 0), targets)
    places = torch.arange(size, device=targets.device)
    targets = places % len(data.classes) if data.targets == "classes" else targets[places % SAMPLES]
    return outputs[places % SAMPLES], targets


@dataclass(frozen=True)
class Trial:
    """The untrained network, with its outputs for a batch and targets for these."""

    module: nn.Module
    data: PreparedData
    outputs: Tensor
    targets: Tensor
    ends_in_sigmoid: bool = False  # as shown by a loss that takes the outputs as probabilities

    def fitted(self, objective: Objective) -> Objective:
        """Return the objective with each of the user's functions as an ``OwnFunction``.

        Raises:
            ConfigError: A function combines every output with every target, whichever form they have.
        """
        loss = self._fitted(LOSS, objective.loss)
        operations = self._watched(loss)
        taken = operations.inputs.get("binary_cross_entropy") if operations else None
        is_sigmoid = taken is not None and taken.flatten().equal(self.outputs.flatten())
        on_device = replace(self, ends_in_sigmoid=is_sigmoid)
        on_cpu = replace(on_device, outputs=self.outputs.cpu(), targets=self.targets.cpu())
        metrics = {
            name: replace(metric, function=(on_cpu if metric.needs_all else on_device)._fitted(name, metric.function))
            for name, metric in objective.metrics.items()
        }
        return replace(objective, loss=loss, metrics=metrics)

    def warnings_about(self, given: Objective, fitted: Objective) -> Iterator[str]:
        """Yield a phrase for each way in which the user's functions do not seem to suit the network."""
        operations = self._watched(fitted.loss) if isinstance(fitted.loss, OwnFunction) else None
        inputs = operations.inputs if operations else {}
        if any(name in inputs and self._are_probabilities(inputs[name]) for name in TAKE_LOGITS):
            yield RETURNS_PROBABILITIES
        if "nll_loss" in inputs and inputs["nll_loss"].max() > 0:
            yield "the loss nll_loss takes log-probabilities, but gets numbers above 0, so end with a log_softmax"
        if isinstance(given.loss, nn.Module) and any(each.requires_grad for each in given.loss.parameters()):
            yield "the loss has parameters, which are not trained; move them into the network"
        for name, metric in given.metrics.items():
            if getattr(metric.function, "higher_is_better", None) == (not metric.higher_is_better):
                yield f"the metric {name} has higher_is_better={metric.higher_is_better}, unlike its own object"

    def require_single_output(self, loss: Function, samples: Tensor, targets: Tensor) -> None:
        """Raise NetworkError if the loss is written for the whole tuple that the network returns."""
        with seeded(0, samples.device), torch.no_grad():
            returned = self.module.eval()(samples.clone())
        self.module.train()
        if type(returned) is not tuple:
            return
        of_tuple = _value(lambda _, y: loss(returned, y), returned[0], targets)  # type: ignore[arg-type]
        if math.isfinite(of_tuple) and not _are_close(of_tuple, _value(loss, returned[0], targets)):
            raise NetworkError(
                f"returns a tuple of {len(returned)} entries, of which the loss would get only the first; expected one "
                "tensor, so join them with torch.cat(…, dim=1), and split them again in the loss"
            )

    def _fitted(self, name: str, function: Function) -> Function:
        if isinstance(function, OwnFunction) or _is_packaged(function):
            return function
        function = with_standard_arguments(
            function, self.outputs, are_probabilities=self._are_probabilities(self.outputs)
        )
        working = [(form, seen) for form in self._forms(function, name) if (seen := self._watched(form))]
        if not working and name != LOSS:
            of_arrays = (replace(form, as_arrays=True) for form in self._forms(function, name))
            working = [(form, seen) for form in of_arrays if (seen := self._watched(form))]
        if not working:
            return OwnFunction(function)  # ``check_functions`` reports its error
        if not (sound := [(form, seen) for form, seen in working if not seen.broadcasts]):
            raise ConfigError(
                f"objective: {name} combines every output with every target, because it broadcasts a vector against a "
                f"column; expected equal shapes, given outputs {tuple(self.outputs.shape)} and targets "
                f"{tuple(self.targets.shape)}{advice_on(name, self.outputs, self.targets)}"
            )
        # NumPy's operations are not watched. If they broadcast, the value ignores which target belongs to which output.
        form, seen = next((each for each in sound if self._reads_pairs(each[0])), sound[0])
        is_mean = self._is_mean(form)
        is_large = self.outputs[0].numel() * max(len(self.data.y_train), len(self.data.y_test)) > MOST_OUTPUTS
        return replace(form, is_mean=is_mean, in_batches=(is_mean and is_large) or (name == LOSS and seen.is_pairwise))

    def _forms(self, function: Function, name: str) -> Iterator[OwnFunction]:
        """Yield the function with each form that single numbers can have. The first leaves everything as it is."""
        parts = (self.data.y_train, self.data.y_test) if name == LOSS else (self.data.y_test,)
        may_be_labels = self.targets.is_floating_point() and (name != LOSS or self.targets[0].numel() > 1)
        are_whole = may_be_labels and not any(np.any(np.asarray(part) % 1) for part in parts)
        # A loss for numbers must still fail on classes, which a reader may have numbered anew.
        may_flatten = name != LOSS or self.targets.is_floating_point()
        possible = are_whole, may_flatten and self.outputs.shape[1:] == (1,), self.targets.shape[1:] == (1,)
        for whole, flat_outputs, flat_targets in product(*([False, True][: 1 + each] for each in possible)):
            yield OwnFunction(function, flat_outputs, flat_targets, whole)

    def _watched(self, function: Function) -> Operations | None:
        """Return a function's operations on the batch, or None if it fails."""
        operations = Operations(self.outputs, self.targets)
        with suppress(Exception), warnings.catch_warnings(), operations:
            warnings.simplefilter("ignore")
            warnings.filterwarnings("error", "Using a target size")
            function(self.outputs, self.targets)
            return operations
        return None

    def _are_probabilities(self, outputs: Tensor) -> bool:
        return self.ends_in_sigmoid or are_probabilities(
            self.module, outputs[:, None] if outputs.ndim == 1 else outputs
        )

    def _varied_outputs(self) -> list[Tensor]:
        """Return the real outputs, and random ones that are as far apart as those of a trained network."""
        varied = random_outputs(self.outputs.shape).to(self.outputs)
        if self.outputs.shape == self.targets.shape:
            varied = self.targets + varied * self.targets.float().std()
        return [self.outputs, varied]

    def _reads_pairs(self, function: Function) -> bool:
        return any(
            not _are_close(_value(function, outputs, self.targets), _value(function, outputs, self.targets.flip(0)))
            for outputs in self._varied_outputs()
        )

    def _is_mean(self, function: Function) -> bool:
        """Return whether a function's value stays the same when the batch is cut into parts of several sizes."""
        sizes = (1, len(self.targets) // 2 + 1)
        agreements = [
            _are_close(whole, _value(function, outputs, self.targets, size))
            for outputs in self._varied_outputs()
            if math.isfinite(whole := _value(function, outputs, self.targets))
            for size in sizes
        ]
        return bool(agreements) and all(agreements)


def _is_packaged(function: Function) -> bool:
    modules = [
        components.module_name("objective", kind) for kind in PACKAGED if components.is_packaged("objective", kind)
    ]
    return getattr(function, "__module__", "") in modules


def advice_on(name: str, outputs: Tensor, targets: Tensor) -> str:
    """Return the usual reason, in brackets, why a loss or metric cannot take these outputs and targets, or else ""."""
    if targets.is_floating_point():
        return ""
    if targets.ndim > 1:
        return " (functions that take the classes on axis 1 need outputs.transpose(1, 2))"
    if name != LOSS and outputs.numel() > len(targets):
        return " (the outputs are logits; argmax(dim=1) gives classes, and softmax(dim=1) probabilities)"
    return " (whole numbers are read as classes, so give other targets as floats)"


def random_outputs(shape: tuple[int, ...]) -> Tensor:
    """Return standard normal numbers, which are the same in every call."""
    return torch.randn(shape, generator=torch.Generator().manual_seed(0))


def _value(function: Function, outputs: Tensor, targets: Tensor, part_size: int | None = None) -> float:
    """Return a function's mean over the parts of a batch, or NaN if it fails."""
    size = part_size or len(targets)
    averaged = Metric(OwnFunction(function, in_batches=True), higher_is_better=True)
    return scoring.value_or_nan(averaged, zip(outputs.split(size), targets.split(size), strict=True))


def _are_close(first: float, second: float) -> bool:
    return bool(np.isclose(first, second, rtol=1e-5, atol=0, equal_nan=True))
