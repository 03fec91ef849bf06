"""Computes on the CPU what the kernels of the fake GPU would have written, in the same memory."""

import threading
from collections.abc import Callable
from functools import cache, lru_cache
from typing import Any

import torch
from torch import Tensor
from torch.utils._python_dispatch import TorchDispatchMode

from tests.gpu import recurrent
from tests.gpu.build import is_fake

CPU = torch.device("cpu")
IS_FAKE = is_fake()
RUN_THREAD = threading.Thread.run  # as it is without an emulation
SEVERAL = (tuple, list)
aten = torch.ops.aten


def _normalise(*arguments: Any) -> tuple[Tensor, ...]:
    return *aten.native_batch_norm.default(*arguments), torch.empty(0, dtype=torch.uint8)


def _normalise_backward(x: Tensor, gradient: Tensor, weight: Tensor, *others: Any) -> Any:
    *statistics, epsilon, _ = others
    return aten.native_batch_norm_backward.default(gradient, x, weight, *statistics, True, epsilon, [True] * 3)


INSTEAD = {  # where a CPU has no such operation
    aten.cudnn_batch_norm.default: _normalise,
    aten.cudnn_batch_norm_backward.default: _normalise_backward,
    aten._cudnn_rnn.default: recurrent.forward,
    aten._cudnn_rnn_backward.default: recurrent.backward,
    aten._cudnn_rnn_flatten_weight.default: lambda *_: None,  # it only copies memory, which the fake GPU does
}


@cache
def _is_made_of_others(func: Any) -> bool:
    return bool(torch._C._dispatch_has_kernel_for_dispatch_key(func.name(), "CompositeImplicitAutograd"))


@lru_cache(1 << 14)
def _at(address: int, dtype: torch.dtype, shape: torch.Size, strides: tuple[int, ...], _inference: bool) -> Tensor:
    """A CPU tensor in this memory. Addresses recur, and making one takes longer than most operations."""
    if not shape.numel():
        return torch.empty_strided(shape, strides, dtype=dtype)
    numbers = 1 + sum((size - 1) * stride for size, stride in zip(shape, strides, strict=True))
    memory = torch._C._construct_storage_from_data_pointer(address, CPU, numbers * dtype.itemsize)
    return torch.empty(0, dtype=dtype).set_(memory, 0, shape, strides)


@cache
def _writes_no_number(func: Any) -> bool:
    return bool(func.is_view or torch.Tag.inplace_view in func.tags or func.__name__.startswith("set_"))


class Emulation(TorchDispatchMode):
    """Runs every operation twice: as it is, so that torch's code for CUDA checks it, and on CPU tensors that share the
    memory of those on the GPU. Random numbers are those of a CPU with the same seed. Holds for new threads as well.

    Without the fake GPU this context does nothing, so that the same tests run on a real one.
    """

    def __init__(self) -> None:
        super().__init__()
        self._draws = torch.Generator()

    @classmethod
    def _should_skip_dynamo(cls) -> bool:
        """Nothing is compiled, so no operation needs the guard against that."""
        return False

    def __enter__(self) -> Any:
        if not IS_FAKE:
            return self

        def run(thread: threading.Thread) -> None:
            with self:
                RUN_THREAD(thread)

        threading.Thread.run = run  # type: ignore[method-assign]
        return super().__enter__()

    def __exit__(self, *error: Any) -> None:
        if IS_FAKE:
            super().__exit__(*error)

    def __torch_dispatch__(self, func: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        kwargs = kwargs or {}
        if _is_made_of_others(func):
            with self:
                return func.decompose(*args, **kwargs)
        generator = kwargs.get("generator")
        if generator and generator.device.type == "cuda" and not generator.get_offset():
            self._draws.manual_seed(generator.initial_seed())
        results = func(*args, **kwargs)
        if _writes_no_number(func) or not (_is_on_gpu(results) or _is_on_gpu([*args, *kwargs.values()])):
            return results
        compute: Callable[..., Any] = INSTEAD.get(func, func)
        expected = compute(*self._on_cpu(args), **{name: self._on_cpu(value) for name, value in kwargs.items()})
        return self._filled(results, expected)

    def _filled(self, result: Any, expected: Any) -> Any:
        """What an operation gave, with the numbers that are expected; these decide how large some results are."""
        if result is None or expected is None:
            return result
        if isinstance(result, SEVERAL):
            return type(result)(map(self._filled, result, expected))
        if not _is_on_gpu(result):
            return expected
        if result.shape != expected.shape:
            result = torch.empty_like(expected, device=result.device)
        if result.data_ptr() != expected.data_ptr():
            self._on_cpu(result).copy_(expected)
        return result

    def _on_cpu(self, value: Any) -> Any:
        """A device, generator or tensor of the CPU in place of each of the GPU."""
        if getattr(value, "is_cuda", False):
            return _at(value.data_ptr(), value.dtype, value.shape, value.stride(), torch.is_inference_mode_enabled())
        if isinstance(value, SEVERAL):
            return type(value)(map(self._on_cpu, value))
        if isinstance(value, torch.device):
            return CPU
        if isinstance(value, torch.Generator) and value.device.type == "cuda":
            return self._draws
        return value


def _is_on_gpu(value: Any) -> bool:
    return any(map(_is_on_gpu, value)) if isinstance(value, SEVERAL) else getattr(value, "is_cuda", False)
