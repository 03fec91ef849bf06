"""Notice when a rule's function changes a tensor that all clients share, and that is too large to copy for each."""

from collections.abc import Iterator, Mapping
from typing import Any

import numpy as np
import torch
from torch import Tensor

from outagefl.errors import RuleError


class GuardedTensors(Mapping[str, Any]):
    """A read-only mapping that remembers the content of each tensor or array when it is first read.

    Checksums also see the writes through ``.data`` and NumPy, which PyTorch's version counters miss.

    Args:
        tensors: The tensors by name.
        message: The error for a changed one, with ``{}`` in place of its name.
    """

    def __init__(self, tensors: Mapping[str, Any], message: str) -> None:
        self._tensors, self._message = tensors, message
        self._checksums: dict[str, int] = {}

    def __getitem__(self, name: str) -> Any:
        if name not in self._checksums:
            self._checksums[name] = _checksum(self._tensors[name])
        return self._tensors[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._tensors)

    def __len__(self) -> int:
        return len(self._tensors)

    def remember_all(self) -> None:
        """Count all tensors as read, because a function can reach them without this mapping."""
        self._checksums = {name: _checksum(each) for name, each in self._tensors.items()}

    def require_unchanged(self) -> None:
        """Raise RuleError if anything that was read has changed since."""
        for name, checksum in self._checksums.items():
            if _checksum(self._tensors[name]) != checksum:
                raise RuleError(self._message.format(name))


def _checksum(values: object) -> int:
    """Return the sum of the numbers' bit patterns, mixed with their plain sum, which sees changes of sign."""
    tensor = values.detach().to_dense() if isinstance(values, Tensor) else torch.from_numpy(np.array(values))
    flat = tensor.contiguous().flatten()
    bits = flat.view(torch.int32 if flat.element_size() >= 4 else torch.uint8)
    return hash((int(bits.sum(dtype=torch.int32)), repr(flat.sum().item())))
