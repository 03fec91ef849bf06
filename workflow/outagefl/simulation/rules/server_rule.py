"""The functions of a server rule's module, with the rule's options filled in. ``server_round`` describes them."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from importlib import import_module
from typing import Any

from torch import Tensor

from outagefl import components
from outagefl.errors import RuleError
from outagefl.simulation.rules.rule_hooks import declared_bytes, hooks_of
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
        return declared_bytes(self.upload_bytes, parameters) + BYTES_PER_NUMBER * buffers


def trains_locally(settings: Mapping[str, Any]) -> bool:
    """Return whether the server rule with these settings brings its own local training."""
    return components.LOCAL_TRAINING in hooks_of("server rule", settings)


def load_rule(settings: Mapping[str, Any], backbone: Mapping[str, Any] | None = None) -> ServerRule:
    """Import a server rule and the run's backbone. Raise RuleError if their functions exclude each other."""
    own = hooks_of("server rule", settings) | hooks_of("backbone", backbone)
    if components.LOCAL_TRAINING in own and "gradient_term" in own:
        raise RuleError("defines both local_training and gradient_term; expected the term as a part of its own loss")
    models = getattr(import_module(components.module_name("server rule", settings["kind"])), "MODELS_PER_MESSAGE", 1)
    functions: dict[str, Any] = {"step": fedavg_active.step, "memory": nothing, **own}
    return ServerRule(**functions, has_own_step="step" in own, models_per_message=models)
