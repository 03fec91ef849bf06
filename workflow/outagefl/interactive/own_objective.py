"""Turn the argument ``objective`` of ``compare`` into an ``Objective``."""

import inspect
from collections.abc import Callable
from typing import Any

from torch import nn

from outagefl.errors import ConfigError
from outagefl.simulation.objective import Objective

EXPECTED = "a name, a mapping with a kind, an Objective, a function that returns one, or a loss(outputs, targets)"


def as_objective(given: object) -> Objective:
    """Return the objective that a Python object stands for.

    Raises:
        ConfigError: The object is neither an objective, nor a function that makes one, nor a loss.
    """
    if isinstance(given, Objective):
        return given
    name = getattr(given, "__name__", f"an object of type {type(given).__name__}")
    if isinstance(given, type) and issubclass(given, nn.Module):
        raise ConfigError(f"objective: the class {name} (expected: an object of it, as in {name}())")
    if callable(given) and _takes(given):
        made = given()
        if not isinstance(made, Objective):
            raise ConfigError(f"objective: {name}() returned {type(made).__name__} (expected: an Objective)")
        return made
    if callable(given) and _takes(given, "outputs", "targets"):
        return Objective(given)
    raise ConfigError(f"objective: {name} (expected: {EXPECTED})")


def _takes(function: Callable[..., Any], *arguments: str) -> bool:
    """Return whether a function or a module can be called with these arguments alone."""
    try:
        inspect.signature(function.forward if isinstance(function, nn.Module) else function).bind(*arguments)
    except TypeError:
        return False
    except ValueError:  # a compiled function has no signature, and can only be a loss
        return bool(arguments)
    return True
