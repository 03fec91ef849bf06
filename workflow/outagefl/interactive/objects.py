"""Turn the Python objects that ``compare`` takes, such as rules, a model and a data set, into components of a run."""

import inspect
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field, replace
from importlib import import_module
from typing import Any, Self

import numpy as np
import pandas as pd
from torch import Tensor, nn
from torch.autograd.graph import get_gradient_edge
from torch.nn.parameter import is_lazy
from torch.utils.data import Dataset, IterableDataset

from outagefl import components
from outagefl.data.image_data import DataSplits, SampleShape
from outagefl.data.notes import format_names
from outagefl.data.own_files import from_hugging_face, from_torch, is_hugging_face
from outagefl.data.targets import Targets
from outagefl.errors import ConfigError, DataError
from outagefl.interactive.own_objective import as_objective
from outagefl.simulation.objective import Objective, objective_of
from outagefl.simulation.training.network_copy import copy_network

Build = Callable[[SampleShape, int], nn.Module]

ARRAYS = (np.ndarray, Tensor, pd.DataFrame, pd.Series)
FOR_TOKENS = {"kind": "lstm", "hidden": [64]}  # the studies' networks cannot take tokens
MODELS = "a name, a mapping with a kind, an nn.Module, or a function build(sample_shape, classes)"
DATASETS = (
    "a name, a mapping with a kind, a torch Dataset, arrays (x, y) or (x, y, users), a pair (train, test) of these, "
    "Hugging Face data, or DataSplits"
)


@dataclass(frozen=True)
class GivenObjects:
    """The user's code and data in a call of ``compare``.

    Worker processes get a copy of this object and enter ``registered``, so whatever it holds is available to them.

    Attributes:
        fields: The fields of a run that select them, by dotted key. They must win over the study's presets.
        functions: The component that stands for each object, by family. Names and mappings need none.
        rules: The aggregation rules, by family.
    """

    fields: dict[str, Any]
    functions: dict[str, Callable[..., Any]]
    rules: dict[str, Sequence[Callable[..., Any]]] = field(default_factory=dict)

    @classmethod
    def of(
        cls, model: Any, dataset: Any, training: Any, objective: Any = None, study: Mapping[str, Any] | None = None
    ) -> Self:
        """Check and convert the arguments of ``compare``. None stands for an argument that was not given.

        The labels of a data set are read as the objective needs them, which may also be that of the ``study``.

        Raises:
            ConfigError: An argument is not one of the accepted objects.
            DataError: The content of the data set cannot be used.
        """
        given = {"model": model, "dataset": dataset, "objective": objective}
        fields = {key: value for key, value in given.items() if value is not None}
        functions: dict[str, Callable[..., Any]] = {}
        if not isinstance(objective, str | Mapping | None):
            own = as_objective(objective)

            def given_objective() -> Objective:
                return own

            functions["objective"] = given_objective
        if not isinstance(model, str | Mapping | None):
            functions["model"] = _builder(model)
        if is_hugging_face(dataset) or not isinstance(dataset, str | Mapping | None):  # a DatasetDict is a mapping
            declared = own.targets if "objective" in functions else _targets_of(objective, study or {})
            expected = declared or _evident_targets(dataset)
            images = _as_splits(dataset, expected)

            def given_data(_source: None, *, targets: Targets = expected) -> DataSplits:
                return images if targets == expected else _as_splits(dataset, targets)

            functions["dataset"] = given_data
            asks_for_augmentation = isinstance(training, Mapping) and "augmentation" in training
            if images.train[0].dtype != np.uint8 and not asks_for_augmentation:
                fields["training.augmentation"] = "none"
            if images.vocabulary:
                fields.setdefault("model", FOR_TOKENS)
        return cls(fields | {family: {"kind": each.__name__} for family, each in functions.items()}, functions)

    def with_rules(self, family: str, rules: Sequence[Callable[..., Any]]) -> Self:
        """Return these objects together with the rules of a family, such as ``gossip rule``."""
        return replace(self, rules={**self.rules, family: rules})

    def without_data(self) -> Self:
        """Return these objects without the data set. Training reads only its prepared files, which processes share."""
        return replace(self, functions={family: each for family, each in self.functions.items() if family != "dataset"})

    @contextmanager
    def registered(self) -> Iterator[None]:
        """Make the objects available as components for the duration of the context."""
        with ExitStack() as stack:
            for family, function in self.functions.items():
                stack.enter_context(components.defined(family, [function]))
            for family, rules in self.rules.items():
                stack.enter_context(_registered_rules(family, rules))
            yield


@contextmanager
def _registered_rules(family: str, rules: Sequence[Callable[..., Any]]) -> Iterator[None]:
    """Register functions as rules for the duration of the context, like ``components.defined``.

    A function's attributes, such as ``memory``, take the place of the other definitions in a rule's module.
    """
    with components.defined(family, rules):
        for rule in rules:
            module = import_module(components.module_name(family, rule.__name__))
            vars(module).update({**vars(rule), components.role_of(family, rule)[0]: rule})
        yield


def _builder(model: Any) -> Build:
    """Return a ``build`` function whose networks share nothing with the user's objects."""
    if isinstance(model, nn.Module):
        return _copying_builder(model)
    if not callable(model):
        raise ConfigError(f"model: an object of type {type(model).__name__} (expected: {MODELS})")
    try:
        inspect.signature(model).bind("sample_shape", "classes")
    except (TypeError, ValueError) as error:
        raise ConfigError(f"model: {getattr(model, '__name__', model)}: {error} (expected: {MODELS})") from None
    reuses_tensors: bool | None = None

    def given_network(sample_shape: SampleShape, classes: int) -> nn.Module:
        nonlocal reuses_tensors
        network = model(sample_shape, classes)
        if not isinstance(network, nn.Module):
            raise ConfigError(f"model: the function returned {type(network).__name__} (expected: an nn.Module)")
        # A function may put a new head on a body that exists outside it, which training must not change. Other networks
        # are not copied, so that they are initialised exactly like those of a plug-in's file.
        if reuses_tensors is None:
            second = model(sample_shape, classes)
            reuses_tensors = not _tensors(network).isdisjoint(_tensors(second))
        return _copy(network) if reuses_tensors else network

    return given_network


def _copying_builder(model: nn.Module) -> Build:
    original = _copy(model)

    def given_network(_sample_shape: SampleShape, _classes: int) -> nn.Module:
        return copy_network(original)

    return given_network


def _tensors(network: nn.Module) -> set[Tensor]:
    return {*network.parameters(), *network.buffers()}


def _copy(network: nn.Module) -> nn.Module:
    for name, parameter in network.named_parameters():
        if _has_node_hook(parameter):
            raise ConfigError(
                f"model: {name} has a hook on its node of the autograd graph, which cannot be copied; expected a hook "
                "from the parameter's register_hook or register_post_accumulate_grad_hook"
            )
    try:
        return copy_network(network).cpu()
    except (RuntimeError, TypeError) as error:
        reason = " ".join(str(error).split())
        raise ConfigError(
            f"model: {type(network).__name__} cannot be copied ({reason:.120}); expected a module that copy.deepcopy "
            "accepts, or a function build(sample_shape, classes) that constructs it"
        ) from error


def _has_node_hook(parameter: nn.Parameter) -> bool:
    """Return whether the node that accumulates a parameter's gradient has a hook. Only a handle reveals the others."""
    if is_lazy(parameter) or not parameter.requires_grad or parameter.is_inference():
        return False
    node = get_gradient_edge(parameter).node
    with node.register_hook(print) as after, node.register_prehook(print) as before:
        return any(len(handle.hooks_dict_ref() or ()) > 1 for handle in (after, before))


def _targets_of(objective: Any, study: Mapping[str, Any]) -> Targets | None:
    """Return the targets of the objective with this name or these settings, or else of the study's objective."""
    objective = objective or study.get("setting", {}).get("objective")
    if isinstance(objective, str):
        objective = study.get("named", {}).get("objective", {}).get(objective, {"kind": objective})
    if objective:
        components.check("objective", objective, "objective")
    return objective_of(objective).targets


def _evident_targets(dataset: Any) -> Targets:
    """Tell the targets by the type of the first label, as PyTorch's losses do, if the objective leaves them open."""
    if isinstance(dataset, np.ndarray | Tensor):
        return "tokens"
    is_pair = isinstance(dataset, tuple | list) and len(dataset) == 2 and not _is_part(dataset, "tokens")
    part = dataset[0] if is_pair else dataset
    if not _is_part(part, "tokens") or isinstance(part, IterableDataset):  # a stream can be read only once
        return "classes"
    match next(iter(_items(part)), None):
        case (_, None, *_) | Tensor() | np.ndarray():
            return "tokens"
        case (sample, label, *_):
            y = label.numpy(force=True) if isinstance(label, Tensor) else np.asarray(label)
            if y.size == 1 or y.dtype.kind == "f":
                return "numbers" if y.dtype.kind == "f" else "classes"
            # Several whole numbers are tokens only beside as many tokens. Otherwise they are labels, counts or a mask.
            is_whole = (
                not sample.is_floating_point() if isinstance(sample, Tensor) else np.asarray(sample).dtype.kind in "iu"
            )
            are_tokens = is_whole and y.dtype.kind in "iu" and np.shape(sample) == y.shape == (y.size,)
            return "tokens" if are_tokens else "numbers"
    return "classes"


def _as_splits(dataset: Any, targets: Targets) -> DataSplits:
    if isinstance(dataset, DataSplits):
        return dataset
    if is_hugging_face(dataset):
        return from_hugging_face(dataset, targets=targets)
    if isinstance(dataset, tuple) and len(dataset) == 2 and all(map(is_hugging_face, dataset)):
        return from_hugging_face(*dataset, targets=targets)
    if targets == "tokens" and isinstance(dataset, np.ndarray | Tensor):
        dataset = (dataset, None)
    if targets == "tokens" and isinstance(dataset, list) and all(isinstance(row, list) for row in dataset):
        return from_torch([(row, None) for row in dataset], targets=targets)
    if _is_part(dataset, targets):
        return _from_parts([dataset], targets)
    is_sequence = isinstance(dataset, tuple | list)
    if is_sequence and len(dataset) == 2 and all(_is_part(each, targets) for each in dataset):
        _require_same_columns(*dataset)
        return _from_parts(dataset, targets)
    found = f"an object of type {type(dataset).__name__}"
    if is_sequence and len(dataset) <= 4:
        found = f"({', '.join(type(each).__name__ for each in dataset)})"
    raise ConfigError(f"dataset: {found} (expected: {DATASETS})")


def _from_parts(parts: Sequence[Any], targets: Targets) -> DataSplits:
    """Read the training part and any test part. A frame's columns keep their names, which warnings use."""
    data = from_torch(*(_items(part, targets) for part in parts), targets=targets)
    samples = None if isinstance(parts[0], Dataset) else parts[0][0]
    return replace(data, features=list(map(str, samples))) if isinstance(samples, pd.DataFrame) else data


def _require_same_columns(train: Any, test: Any) -> None:
    """Raise DataError if two parts have frames whose columns differ, since columns are read by position."""
    if isinstance(train, Dataset) or isinstance(test, Dataset):
        return
    for one, other in zip(train, test, strict=False):
        if isinstance(one, pd.DataFrame) and isinstance(other, pd.DataFrame) and list(one) != list(other):
            found, expected = (format_names([*map(str, frame)]) for frame in (other, one))
            raise DataError(f"dataset: the test part has the columns {found}; expected those of training, {expected}")


def _require_same_order(part: Sequence[Any]) -> None:
    """Raise DataError for pandas objects that have the same rows in different orders, since rows pair by position."""
    indexes = [each.index for each in part if isinstance(each, pd.DataFrame | pd.Series)]
    if any(not index.equals(indexes[0]) and set(index) == set(indexes[0]) for index in indexes[1:]):
        raise DataError(
            "dataset: the pandas objects have the same index in different orders; expected one order, as with "
            "y.loc[x.index], or arrays if rows pair by position"
        )


def _is_part(value: Any, targets: Targets) -> bool:
    """Return whether a value is a Dataset, or a tuple of samples, labels and possibly users. Tokens need no labels."""
    if isinstance(value, Dataset):
        return True
    if not isinstance(value, tuple | list) or len(value) not in (2, 3) or not isinstance(value[0], ARRAYS):
        return False
    given = [value[0], *value[2:]] if targets == "tokens" and value[1] is None else value
    return all(isinstance(each, list) or (isinstance(each, ARRAYS) and each.ndim) for each in given)


def _items(part: Any, targets: Targets | None = None) -> Any:
    if isinstance(part, Dataset):
        return part
    _require_same_order(part)
    samples, *others = part
    if others[0] is None:
        others[0] = [None] * len(samples)
    if targets == "tokens" and isinstance(samples, pd.DataFrame):
        samples = samples.to_numpy()
    if isinstance(samples, pd.DataFrame):
        samples = _features(samples)
    others = [each.to_numpy() if isinstance(each, pd.DataFrame) else each for each in others]
    columns = [samples, *others]
    if len(set(map(len, columns))) > 1:
        lengths = " and ".join(str(len(each)) for each in columns)
        raise DataError(f"dataset: arrays of {lengths} rows; expected one row for each sample in all of them")
    return zip(*columns, strict=True)


def _features(values: pd.DataFrame) -> Any:
    """Return a frame as an array. Its columns are features and not tokens, so even integers become floats."""
    if others := list(values.select_dtypes(exclude=["number", "bool"]).columns):
        raise DataError(f"dataset: column {others[0]!r} is of type {values[others[0]].dtype}; expected numbers")
    return values.to_numpy(dtype=float, na_value=np.nan)
