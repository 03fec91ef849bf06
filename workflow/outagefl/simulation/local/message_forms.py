"""Bring what ``send_message`` and ``merge_messages`` return into one form, or say why it has no clear meaning."""

from collections.abc import Iterator, Mapping, Sequence
from numbers import Integral
from typing import Any

import numpy as np
import torch
from torch import Tensor

from outagefl.errors import RuleError
from outagefl.simulation.rules.checks import require_array

MODEL = "model"


def by_receiver(returned: object, receivers: Sequence[int], neighbours: Sequence[int]) -> dict[int, object] | None:
    """Return the message for each receiver that gets one, or None if ``returned`` is one message for all.

    Raises:
        RuleError: The messages do not fit the receivers, or might be the parts of one message.
    """
    if isinstance(returned, tuple):
        raise RuleError(
            "a tuple may hold the parts of one message, or several messages; expected a dictionary that names the "
            "parts, or a list with a message for each of peer.receivers"
        )
    if isinstance(returned, list | Iterator):
        messages = list(returned)
        if len(messages) != len(receivers):
            raise RuleError(
                f"expected a message for each of {len(receivers)} receivers, found {len(messages)}; a list follows "
                "peer.receivers, which lacks the neighbours that cannot be reached now"
            )
        addressed = dict(zip(receivers, messages, strict=True))
    elif isinstance(returned, Mapping) and any(isinstance(key, Integral) for key in returned):
        addressed = dict(returned)
        for key in addressed:
            if key not in neighbours:
                raise RuleError(
                    f"the key {key!r} is none of the neighbours {list(neighbours)}; expected a dictionary of messages "
                    "by receiver, or one message with only names as keys"
                )
    else:
        return None
    return {receiver: addressed[receiver] for receiver in receivers if addressed.get(receiver) is not None}


def with_tensors(message: object) -> object:
    """Return a message whose arrays and numbers have become tensors. Anything else stays as it is."""
    if isinstance(message, Mapping):
        return {name: _as_tensor(value) for name, value in message.items()}
    return _as_tensor(message) if isinstance(message, np.ndarray) else message


def merged_model(returned: object, width: int) -> Tensor:
    """Return the parameters (d,) that ``merge_messages`` has returned. Raise RuleError for anything else."""
    model: Any = with_tensors(returned)
    if isinstance(model, Mapping) and [*model] == [MODEL]:
        model = model[MODEL]
    if advice := _advice(model):
        raise RuleError(
            f"expected the new parameters as a Tensor of shape ({width},), found {type(model).__name__}; {advice}"
        )
    require_array(MODEL, model, Tensor, (width,))
    parameters: Tensor = model.detach()
    return parameters


def _advice(returned: object) -> str:
    """Return the likely cause of a result of ``merge_messages`` that is no tensor, or "" if none is known."""
    if returned is None:
        return "peer.model is a copy, so return it even if it was changed in place or no message has come"
    if isinstance(returned, int | float):
        return "a sum over no messages is 0, so add a change to peer.model, and return peer.model if none has come"
    if isinstance(returned, tuple) and hasattr(returned, "values"):
        return "return its attribute values"
    if isinstance(returned, Mapping | tuple):
        return "keep other values in peer.state"
    return ""


def _as_tensor(value: object) -> object:
    if isinstance(value, np.ndarray | np.generic) and value.dtype.kind in "biuf":
        return torch.from_numpy(np.array(value))
    return torch.tensor(value) if isinstance(value, int | float) else value
