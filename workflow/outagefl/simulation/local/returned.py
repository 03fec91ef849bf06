"""Check and copy what a rule's local training leaves behind: the client's message and its state."""

from collections import Counter, OrderedDict
from collections.abc import Mapping
from typing import Any

import numpy as np
from torch import Tensor

from outagefl.errors import RuleError
from outagefl.simulation.local.watched import WatchedEntries
from outagefl.simulation.rules.checks import require_array
from outagefl.simulation.rules.rule_hooks import PeerHooks
from outagefl.simulation.rules.server_rule import ServerRule

UPDATE = "update"  # the entry of a message that becomes the client's row of ``ServerRound.innovations``


def checked_message(returned: object, rule: ServerRule | PeerHooks, model: Tensor) -> dict[str, Tensor]:
    """Return a copy of a message as named tensors, on the device of the ``model`` (d,) that the client received.

    Raises:
        RuleError: The message has a wrong type, shape or size.
    """
    tensors = named_tensors(returned, UPDATE, model, "client.update(module)")
    if isinstance(rule, PeerHooks):
        if [*tensors] != [UPDATE]:
            raise RuleError(
                f"expected only the entry {UPDATE!r}, found {[*tensors]}; under gossip, keep other values in "
                "client.state and send them with send_message"
            )
        return tensors
    if UPDATE not in tensors and not rule.has_own_step:
        raise RuleError(f"expected the entry {UPDATE!r}, since the rule has no step of its own, found {[*tensors]}")
    size, counted = sum(each.nbytes for each in tensors.values()), rule.size_of_upload(len(model), 0)
    if rule.upload_bytes is None and size != counted:
        raise RuleError(
            f"the message has {size:,} bytes, but traffic and time would count {counted:,}; "
            "expected a function upload_bytes(parameters) that returns its size"
        )
    return tensors


def named_tensors(returned: object, main: str, model: Tensor, example: str) -> dict[str, Tensor]:
    """Return a copy of a message. A single tensor is its entry ``main``, which must have the shape of the ``model``."""
    message = {main: returned} if isinstance(returned, Tensor) else returned
    if not isinstance(message, Mapping):
        expected = f"a Tensor, such as {example}, or a dictionary of Tensors"
        raise RuleError(f"expected {expected}, found {type(returned).__name__}")
    for name, value in message.items():
        if not isinstance(name, str):
            raise RuleError(f"{name!r}: expected a string as the name of an entry, found {type(name).__name__}")
        if not isinstance(value, Tensor):
            raise RuleError(f"{name!r}: expected a Tensor under a name, found {type(value).__name__}")
    tensors = {name: value.detach().to_dense().to(model.device, copy=True) for name, value in message.items()}
    if main in tensors:
        require_array(main, tensors[main], Tensor, model.shape)
        if not tensors[main].is_floating_point():
            raise RuleError(f"{main}: expected floating-point numbers, found {tensors[main].dtype}")
    return tensors


def not_finite(message: Mapping[str, Tensor]) -> str:
    """Describe the first entry of a message that has numbers which are not finite. Return "" if there is none."""
    for name, values in message.items():
        if wrong := int((~values.isfinite()).sum()):
            return f"{name}: expected finite numbers, found {wrong} of {values.numel()} that are not"
    return ""


def copied_state(value: object, place: str = "state", owned: set[Tensor] | None = None) -> Any:
    """Return a copy of a client's state that a checkpoint can hold. Raise RuleError for any other content.

    Args:
        value: The state, or a part of it.
        place: Its name in errors.
        owned: Tensors that are the client's own copies already. Each is used once as it is, and leaves the set.
    """
    if isinstance(value, Tensor):
        return _own_tensor(value, owned or set())
    if isinstance(value, np.generic):
        return copied_state(value.item(), place)
    if isinstance(value, np.ndarray) and value.dtype.kind in "biuf":
        return value.copy()
    if value is None or type(value) in (bool, int, float, str):
        return value
    if isinstance(value, list | tuple) and type(value) in (list, tuple):
        return type(value)(copied_state(each, f"{place}[{index}]", owned) for index, each in enumerate(value))
    if isinstance(value, WatchedEntries):  # the content or the masks of a message
        value = dict(value)
    if isinstance(value, dict) and type(value) in (dict, OrderedDict, Counter):
        entries = (
            (copied_state(key, place), copied_state(each, f"{place}[{key!r}]", owned)) for key, each in value.items()
        )
        copy = type(value)(dict(entries))
        if hasattr(value, "_metadata"):  # a state_dict keeps its layers' versions here, which loading needs
            vars(copy)["_metadata"] = copied_state(value._metadata, place)
        return copy
    raise RuleError(
        f"{place}: expected tensors, arrays, numbers and strings, or plain lists and dictionaries of them such as "
        f"a state_dict(), found {type(value).__name__}"
    )


def _own_tensor(tensor: Tensor, owned: set[Tensor]) -> Tensor:
    if tensor.requires_grad or tensor not in owned:
        return tensor.detach().clone()
    owned.remove(tensor)
    return tensor


def tensors_in(value: object) -> set[Tensor]:
    """Return the tensors of a client's state."""
    if isinstance(value, dict | list | tuple):
        return set().union(*map(tensors_in, value.values() if isinstance(value, dict) else value))
    return {value} if isinstance(value, Tensor) else set()


def numbers_in(value: object) -> int:
    """Return how many numbers the tensors and arrays of a client's state hold."""
    if isinstance(value, Tensor | np.ndarray):
        return int(np.prod(value.shape))
    if isinstance(value, dict | list | tuple):
        return sum(map(numbers_in, value.values() if isinstance(value, dict) else value))
    return 0
