"""Load the functions that a rule and a backbone define, with their options filled in. See ``components.HOOKS``."""

import inspect
from collections.abc import Callable, Mapping
from dataclasses import dataclass, fields
from functools import partial
from importlib import import_module
from numbers import Integral
from typing import Any, Self

from torch import Tensor

from outagefl import components
from outagefl.errors import RuleError


@dataclass(frozen=True)
class PeerHooks:
    """What a rule of either gossip engine defines besides its weights. A function that it lacks is None."""

    memory: Callable[..., Any] | None = None
    gradient_term: Callable[..., Tensor] | None = None
    local_training: Callable[..., object] | None = None
    personal_model: Callable[..., object] | None = None
    private_parameters: Callable[..., Any] | None = None
    send_message: Callable[..., object] | None = None
    upload_bytes: Callable[[int], object] | None = None
    merge_messages: Callable[..., Tensor] | None = None

    @classmethod
    def load(cls, family: str, rule: Mapping[str, Any], backbone: Mapping[str, Any] | None) -> Self:
        """Import a run's rule and backbone."""
        found = hooks_of(family, rule) | hooks_of("backbone", backbone)
        return cls(**{each.name: found.get(each.name) for each in fields(cls)})

    @property
    def changes_messages(self) -> bool:
        """Whether clients do anything but average their whole models."""
        return bool(self.private_parameters or self.send_message or self.merge_messages)

    def initial_memory(self, clients: int, model: Tensor) -> Any:
        """Return the rule's memory at the start. Its function may leave out the argument ``model``."""
        if self.memory is None:
            return {}
        arguments = inspect.signature(self.memory).parameters.values()
        required = [each for each in arguments if each.kind < each.VAR_POSITIONAL and each.default is each.empty]
        return self.memory(clients, model.clone()) if len(required) > 1 else self.memory(clients)


def hooks_of(family: str, settings: Mapping[str, Any] | None) -> dict[str, Callable[..., Any]]:
    """Return the hooks of a rule or backbone by name. A run without a backbone has None as its ``settings``."""
    if settings is None:
        return {}
    kind = settings["kind"]
    left_out = {"kind", *components.common_settings(family, settings)}
    options = {name: value for name, value in settings.items() if name not in left_out}
    module = import_module(components.module_name(family, kind))
    found = {name: getattr(module, name, None) for name in components.HOOKS[family]}
    return {
        name: _with_options(function, options)
        for name, function in found.items()
        if callable(function) and not components.is_helper(family, kind, name)
    }


def _with_options(function: Callable[..., Any], options: Mapping[str, Any]) -> Callable[..., Any]:
    """Fill in only the options that a function names, so that a rule can reuse the functions of another."""
    parameters = inspect.signature(function).parameters
    takes_all = any(each.kind is each.VAR_KEYWORD for each in parameters.values())
    return partial(function, **{name: value for name, value in options.items() if takes_all or name in parameters})


def declared_bytes(upload_bytes: Callable[[int], object], parameters: int) -> int:
    """Return the size of a message that a rule declares. Raise RuleError if it is no number of bytes."""
    size = upload_bytes(parameters)
    if isinstance(size, bool) or not isinstance(size, Integral) or int(size) < 1:
        raise RuleError(f"upload_bytes: expected a whole number above 0, found {size!r}")
    return int(size)
