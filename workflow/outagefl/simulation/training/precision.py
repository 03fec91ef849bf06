"""The precision in which networks compute. Lower precisions are faster on processors that support them.

- ``float32`` is full single precision. It turns off TF32, which PyTorch partly enables by default.
- ``tf32`` rounds the inputs of matrix products and convolutions to 10 bits of mantissa. A CPU uses float32 instead.
- ``bf16`` trains in bfloat16 wherever PyTorch's autocast considers that safe, and evaluates like ``tf32``. Recurrent
  layers on a GPU stay in float32. So does a CPU's compiled back end, which is faster than autograd in bfloat16.

Stored models, losses, optimisers, clipping and mixing always use float32.
"""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from functools import partial
from itertools import product
from typing import Any

import torch
from torch import Tensor, nn
from torch.utils._pytree import tree_map_only

# PyTorch's settings ``fp32_precision`` by back end and operation. With the value "none", one inherits from an earlier.
_SWITCHES = [("generic", "all"), *product(("cuda", "mkldnn"), ("all", "matmul", "conv", "rnn"))]


def set_tf32(on: bool) -> None:
    """Switch TF32 on or off for all float32 products and convolutions of this process on a GPU.

    PyTorch refuses to read ``allow_tf32`` if its successor ``fp32_precision`` disagrees, so that is cleared first.
    """
    for backend, operation in _SWITCHES:
        if backend != "cuda" or operation == "all":  # ``allow_tf32`` sets the others
            torch._C._set_fp32_precision_setter(backend, operation, "none")
    torch.backends.cuda.matmul.allow_tf32 = on
    torch.backends.cudnn.allow_tf32 = on


@contextmanager
def full_precision() -> Iterator[None]:
    """Compute in full float32, and then restore both of PyTorch's interfaces for TF32, even if they disagree."""
    read, write = torch._C._get_fp32_precision_getter, torch._C._set_fp32_precision_setter
    before = {switch: read(*switch) for switch in _SWITCHES}
    for switch in _SWITCHES:
        if read(*switch) != before[switch]:  # it has inherited from a switch that is cleared by now
            before[switch] = "none"
        write(*switch, "none")
    of_products = torch.get_float32_matmul_precision()
    try:
        of_cudnn = torch.backends.cudnn.allow_tf32
    except RuntimeError:  # it disagrees with the cleared switches
        of_cudnn = True
    set_tf32(False)
    try:
        yield
    finally:
        torch.set_float32_matmul_precision(of_products)
        torch.backends.cudnn.allow_tf32 = of_cudnn
        for switch, value in before.items():
            write(*switch, value)


@contextmanager
def products(precision: str) -> Iterator[None]:
    """Within this context, allow TF32 for products and convolutions unless the precision is ``float32``."""
    before = torch.backends.cuda.matmul.allow_tf32, torch.backends.cudnn.allow_tf32
    set_tf32(precision != "float32")
    try:
        yield
    finally:
        torch.backends.cuda.matmul.allow_tf32, torch.backends.cudnn.allow_tf32 = before


def trained_in(precision: str, device: torch.device) -> torch.dtype:
    """Return the type that layers train in. It is bfloat16 only if that is requested and supported by the hardware."""
    cpu_can = torch.cpu.get_capabilities().get("avx512_bf16", False)
    can = cpu_can if device.type == "cpu" else torch.cuda.is_bf16_supported(including_emulation=False)
    return torch.bfloat16 if precision == "bf16" and can else torch.float32


def in_effect(precision: str, device: torch.device, backend: str | None) -> str:
    """Return the precision that a back end actually trains in, which may be higher than the requested one."""
    if backend != "compiled" and trained_in(precision, device) == torch.bfloat16:
        return "bf16"
    has_tf32 = device.type != "cpu" and torch.cuda.is_tf32_supported()
    return "tf32" if precision != "float32" and has_tf32 else "float32"


def forward(numbers: torch.dtype, device: torch.device) -> AbstractContextManager[object]:
    """Return a context in which a forward pass computes with the type ``numbers``.

    Autocast's cache of converted weights is turned off, because it would not notice that they change in place.
    """
    return nullcontext() if numbers == torch.float32 else torch.autocast(device.type, numbers, cache_enabled=False)


@contextmanager
def recurrent_in_float32(module: nn.Module, numbers: torch.dtype, device: torch.device) -> Iterator[None]:
    """Within this context a network's recurrent layers ignore the lower precision of ``forward`` on a GPU.

    Autocast gives cuDNN's recurrent layers float16, whichever type it was asked for. Nothing scales the loss here, so
    small gradients would vanish.
    """
    is_affected = numbers != torch.float32 and device.type == "cuda"
    layers = [layer for layer in module.modules() if isinstance(layer, nn.RNNBase)] if is_affected else []
    own = [vars(layer).get("forward") for layer in layers]
    for layer in layers:
        vars(layer)["forward"] = partial(_without_autocast, layer.forward)
    try:
        yield
    finally:
        for layer, before in zip(layers, own, strict=True):
            del vars(layer)["forward"]
            if before is not None:
                vars(layer)["forward"] = before


def _without_autocast(call: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
    args, kwargs = tree_map_only(Tensor, lambda x: x.float() if x.is_floating_point() else x, (args, kwargs))
    with torch.autocast("cuda", enabled=False):
        return call(*args, **kwargs)
