"""The functions of a server rule's module, with the rule's options filled in. ``server_round`` describes them."""

import inspect
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from importlib import import_module
from numbers import Integral
from typing import Any

from torch import Tensor

from outagefl import components
from outagefl.errors import RuleError
from outagefl.simulation.rules.server import fedavg_active
from outagefl.simulation.rules.server_round import Memory, ServerRound, nothing

BYTES_PER_NUMBER = 4  # models are float32


@dataclass(frozen=True)
class ServerRule:
    """A rule as the engine calls it. A function that the module does not define is None.

    Attributes:
        has_own_step: Whether ``step`` is the module's. Otherwise it is FedAvg's.
        models_per_message: The size of a download in models. It is also that of an upload without ``upload_bytes``.
    """

    step: Callable[[ServerRound, Memory], Tensor]
    memory: Callable[[int, Tensor], Memory]
    gradient_term: Callable[..., Tensor] | None = None
    local_training: Callable[..., object] | None = None
    personal_model: Callable[..., object] | None = None
    upload_bytes: Callable[[int], object] | None = None
    has_own_step: bool = True
    models_per_message: int = 1

    def size_of_upload(self, parameters: int, buffers: int) -> int:
        """Return the bytes that a client sends, given the network's numbers of trained parameters and buffers."""
        if self.upload_bytes is None:
            return BYTES_PER_NUMBER * (parameters + buffers) * self.models_per_message
        size = self.upload_bytes(parameters)
        if isinstance(size, bool) or not isinstance(size, Integral) or int(size) < 1:
            raise RuleError(f"upload_bytes: expected a whole number above 0, found {size!r}")
        return int(size) + BYTES_PER_NUMBER * buffers


def trains_locally(settings: Mapping[str, Any]) -> bool:
    """Return whether the server rule with these settings brings its own local training."""
    return hasattr(import_module(components.module_name("server rule", settings["kind"])), components.LOCAL_TRAINING)


def load_rule(settings: Mapping[str, Any]) -> ServerRule:
    """Import the server rule with these settings. Raise RuleError if its functions exclude each other."""
    step, options = components.load("server rule", settings)
    module = import_module(components.module_name("server rule", settings["kind"]))
    models = getattr(module, "MODELS_PER_MESSAGE", 1)
    if not trains_locally(settings):
        module = import_module(step.__module__)
        term = partial(module.gradient_term, **options) if hasattr(module, "gradient_term") else None
        memory = partial(getattr(module, "memory", nothing), **options)
        return ServerRule(partial(step, **options), memory, term, models_per_message=models)
    if hasattr(module, "gradient_term"):
        raise RuleError("defines both local_training and gradient_term; expected the term as a part of its own loss")
    names = ("step", "memory", components.LOCAL_TRAINING, "personal_model", "upload_bytes")
    own = {name: _with_options(getattr(module, name), options) for name in names if hasattr(module, name)}
    functions: dict[str, Any] = {"step": fedavg_active.step, "memory": nothing, **own}
    return ServerRule(**functions, has_own_step="step" in own, models_per_message=models)


def _with_options(function: Callable[..., Any], options: Mapping[str, Any]) -> Callable[..., Any]:
    """Fill in only the options that a function names, so that a rule can reuse the ``step`` of another."""
    parameters = inspect.signature(function).parameters
    takes_all = any(each.kind is each.VAR_KEYWORD for each in parameters.values())
    return partial(function, **{name: value for name, value in options.items() if takes_all or name in parameters})
