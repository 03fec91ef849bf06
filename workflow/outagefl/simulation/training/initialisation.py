"""Build the network of a run with its initial weights, which are the same for every method of a seed.

A network starts with the weights that its ``build`` gives it. The papers' Kaiming initialisation replaces them only in
a network that consists of the papers' layer types and whose weights are all still PyTorch's defaults.
"""

import sys
from collections.abc import Callable, Mapping
from typing import Any

import torch
from torch import Tensor, nn
from torch.overrides import TorchFunctionMode

from outagefl import components
from outagefl.data.global_random import seeded
from outagefl.errors import NetworkError
from outagefl.simulation.training.devices import torch_seed

KAIMING_LAYERS = (nn.Conv2d, nn.Linear)
NORMALISATION_LAYERS = (nn.BatchNorm2d, nn.LayerNorm)


def initial_model(
    settings: Mapping[str, Any],
    image_shape: tuple[int, ...],
    classes: int,
    seed: int,
    head: str = "kaiming",
    scheme: str = "kaiming",
) -> nn.Module:
    """Build a network on the CPU.

    Args:
        settings: The ``model`` of a spec.
        image_shape: The shape of one sample. For images it is (height, width, channels).
        classes: The number of classes.
        seed: The run's seed.
        head: Whether the last linear layer starts like the others (``kaiming``) or as PyTorch leaves it (``pytorch``,
            as in the released code of the FedSWE paper). The other layers are the same in both cases.
        scheme: ``kaiming`` replaces default weights, see this module's docstring. ``pytorch`` never replaces any, as in
            the released code of the DFL-AA paper.

    Raises:
        NetworkError: ``build`` returned no module.
    """
    build, options = components.load("model", settings)
    network_seed = torch_seed(seed, "init")
    defaults = _ConstructorValues()
    with seeded(network_seed, torch.device("cpu")), defaults:
        module = build(image_shape, classes, **options)
    if not isinstance(module, nn.Module):
        raise NetworkError(f"build returned {type(module).__name__}; expected a torch.nn.Module")
    is_declared = getattr(sys.modules.get(build.__module__), "REINITIALISE", False)
    if scheme == "pytorch" or not (is_declared or defaults.still_hold(module)):
        return module
    generator = torch.Generator().manual_seed(network_seed)
    initialise(module, generator)
    if head == "pytorch":
        initialise_head(module, generator)
    return module


class _ConstructorValues(TorchFunctionMode):
    """Records the values that each parameter gets from the first operation that writes to it: its layer's default."""

    def __init__(self) -> None:
        super().__init__()
        self._first: dict[Tensor, Tensor] = {}

    def __torch_function__(
        self, func: Callable[..., Any], types: Any, args: tuple[Any, ...] = (), kwargs: Mapping[str, Any] | None = None
    ) -> Any:
        result = func(*args, **(kwargs or {}))
        name = getattr(func, "__name__", "")
        is_in_place = name.endswith("_") and not name.endswith("__")
        if is_in_place and type(result) is nn.Parameter and not result.is_meta and result not in self._first:
            self._first[result] = result.detach().clone()
        return result

    def still_hold(self, module: nn.Module) -> bool:
        """Return whether every parameter is trainable, belongs to one of the papers' layers, and has its default."""
        owners = [layer for layer in module.modules() if list(layer.parameters(recurse=False))]
        return all(isinstance(layer, KAIMING_LAYERS + NORMALISATION_LAYERS) for layer in owners) and all(
            each.requires_grad and each in self._first and torch.equal(each, self._first[each])
            for each in module.parameters()
        )


def initialise(module: nn.Module, generator: torch.Generator) -> None:
    """Set Kaiming-normal weights (fan-in, ReLU) and zero biases, and reset normalisation; leave other layers alone."""
    for layer in module.modules():
        if isinstance(layer, KAIMING_LAYERS):
            nn.init.kaiming_normal_(layer.weight, nonlinearity="relu", generator=generator)
            if layer.bias is not None:
                nn.init.zeros_(layer.bias)
        elif isinstance(layer, NORMALISATION_LAYERS):
            layer.reset_parameters()


def initialise_head(module: nn.Module, generator: torch.Generator) -> None:
    """Set the last linear layer as PyTorch does by default: weights and biases uniform within ±1/√fan_in."""
    for head in [layer for layer in module.modules() if isinstance(layer, nn.Linear)][-1:]:
        bound = head.in_features**-0.5
        for parameter in head.parameters():
            nn.init.uniform_(parameter, -bound, bound, generator=generator)
