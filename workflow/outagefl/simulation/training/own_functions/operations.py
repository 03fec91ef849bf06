"""Watch the operations of PyTorch that a loss or metric applies to its outputs and targets."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from torch import Tensor
from torch.overrides import TorchFunctionMode


class Operations(TorchFunctionMode):
    """Follows a batch's outputs and targets through the operations in its context.

    Attributes:
        is_pairwise: Whether a result had a value for every pair of samples, as in a ranking loss.
        broadcasts: Whether an operation has paired a vector and a column, one of outputs and one of targets.
        inputs: The first argument of each operation on the outputs, by the operation's name.
    """

    def __init__(self, outputs: Tensor, targets: Tensor) -> None:
        self.is_pairwise = self.broadcasts = False
        self.inputs: dict[str, Tensor] = {}
        self._samples = len(targets)
        self._usual_axes = max(outputs.shape.count(len(targets)), 1)
        self._origins = {outputs: {"outputs"}, targets: {"targets"}}  # tensors are hashed by identity

    def __torch_function__(
        self, func: Callable[..., Any], types: object, args: Sequence[Any] = (), kwargs: Mapping[str, Any] | None = None
    ) -> Any:
        result = func(*args, **(kwargs or {}))
        given = [each for each in _tensors([*args, *(kwargs or {}).values()]) if each in self._origins]
        origins = {origin for each in given for origin in self._origins[each]}
        if "outputs" in origins:
            self.inputs.setdefault(getattr(func, "__name__", ""), given[0])
        n = self._samples
        for each in _tensors([result] if origins else []):
            self._origins[each] = origins
            has_pairs = each.shape.count(n) > self._usual_axes
            self.is_pairwise |= has_pairs
            if has_pairs or not each.ndim:  # PyTorch's losses hide the pairs in their mean
                self.broadcasts |= len(origins) > 1 and {(n,), (n, 1)} <= {tuple(one.shape) for one in given}
        return result


def _tensors(values: Sequence[Any]) -> Iterator[Tensor]:
    for value in values:
        if isinstance(value, Tensor):
            yield value
        elif isinstance(value, list | tuple):
            yield from _tensors(value)
