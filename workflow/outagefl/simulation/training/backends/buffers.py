"""Validate the memory that is passed to the kernels, which check nothing themselves."""

from collections.abc import Iterable, Mapping
from itertools import accumulate
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor, nn

from outagefl.errors import InputError

ParameterOffsets = Mapping[nn.Parameter, int]  # where each parameter begins in a model


def offsets_of(modules: Iterable[nn.Module], first: int = 0) -> ParameterOffsets:
    """Return the offsets of parameters that lie one after the other, from the offset ``first`` on."""
    parameters = [each for module in modules for each in module.parameters()]
    return dict(zip(parameters, accumulate((each.numel() for each in parameters), initial=first), strict=False))


def address(what: str, tensor: Tensor, *shape: int) -> int:
    """Return a tensor's address. Raise InputError unless it is contiguous float32 of this shape on the CPU."""
    if tensor.shape != shape or tensor.dtype != torch.float32 or not tensor.is_cpu or not tensor.is_contiguous():
        found = f"{tensor.dtype} of shape {tuple(tensor.shape)} with strides {tensor.stride()} on {tensor.device}"
        raise InputError(f"{what}: found {found}, expected contiguous torch.float32 of shape {shape} on cpu")
    return tensor.data_ptr()


def indices(what: str, values: NDArray[Any], limit: int) -> NDArray[np.int64]:
    """Return a vector as contiguous int64. Raise InputError unless it holds integers from 0 to ``limit`` − 1."""
    if values.ndim != 1 or values.dtype.kind not in "iu":
        raise InputError(f"{what}: found {values.dtype} of shape {values.shape}, expected a row of whole numbers")
    whole = np.ascontiguousarray(values, dtype=np.int64)
    unsigned = whole.view(np.uint64)  # negative numbers wrap around, so one comparison checks both limits
    if len(whole) and unsigned[unsigned.argmax()] >= limit:  # ``max`` takes several times as long to call
        raise InputError(f"{what}: found {values.min()} to {values.max()}, expected 0 to {limit - 1}")
    return whole


def scratch(*shape: int) -> Tensor:
    """Memory for a kernel to write to: float32 on the CPU, whatever torch's defaults are."""
    return torch.empty(shape, dtype=torch.float32, device="cpu")
