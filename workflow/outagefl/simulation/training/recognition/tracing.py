"""Find the layers that a ``forward`` calls, by passing it a proxy of ``torch.fx`` in place of a batch.

``fx.symbolic_trace`` patches ``nn.Module`` for all threads, so it is not used. Only the layers of a private copy are
patched here. A proxy also knows the shape of a sample, so ``forward`` may compute with every size but the batch's.
"""

import math
from collections.abc import Callable, Mapping
from functools import partial
from typing import Any, NoReturn

import torch
from torch import Tensor, fx, nn
from torch.fx.proxy import GraphAppendingTracer
from torch.nn import functional
from torch.overrides import TorchFunctionMode

from outagefl.simulation.training.dropout import FunctionalDropout
from outagefl.simulation.training.network import logits_of
from outagefl.simulation.training.recognition.chain import LAYERS, UnsupportedError


def _flatten(start_dim: int = 0, end_dim: int = -1) -> nn.Module:
    return nn.Flatten(start_dim, end_dim)


def _max_pool(kernel_size: Any, stride: Any = None, padding: Any = 0, dilation: Any = 1, **options: bool) -> nn.Module:
    return nn.MaxPool2d(kernel_size, stride or None, padding, dilation, **options)


def _log_softmax(dim: int | None = None, _stacklevel: int = 0, dtype: torch.dtype | None = None) -> nn.Module:
    if dtype not in (None, torch.float32):
        raise UnsupportedError(f"it uses log_softmax in {dtype}")
    return nn.LogSoftmax(1 if dim is None else dim)


# For the name of a function or method, what makes its layer from the arguments after the input.
OPERATIONS: dict[str, Callable[..., nn.Module]] = {
    "relu": nn.ReLU,
    "leaky_relu": nn.LeakyReLU,
    "gelu": nn.GELU,
    "silu": nn.SiLU,
    "tanh": nn.Tanh,
    "sigmoid": nn.Sigmoid,
    "max_pool2d": _max_pool,
    "flatten": _flatten,
    "log_softmax": _log_softmax,
    "contiguous": nn.Identity,
    "clone": nn.Identity,
    "float": nn.Identity,
}


class _Batch(fx.Proxy):
    """Stands for a batch. ``empty`` is a tensor of its shape, but without samples."""

    tracer: "Tracer"
    empty: Tensor

    @property
    def shape(self) -> tuple[Any, ...]:
        return (self.tracer.batch_size, *self.empty.shape[1:])

    @property
    def ndim(self) -> int:
        return self.empty.ndim

    def size(self, dim: int | None = None) -> Any:
        return self.shape if dim is None else self.shape[dim]

    def dim(self) -> int:
        return self.ndim

    def __len__(self) -> int:
        self.tracer.has_read_length = True
        return self.tracer.length


class Tracer(GraphAppendingTracer):
    """Turns each operation of a ``forward`` into a layer, and stops at the first that does not continue a chain.

    Attributes:
        batch_size: Stands for ``x.size(0)``, which only ``view`` and ``reshape`` may use.
        length: The value of ``len(x)``, which Python requires to be a number.
        has_read_length: Whether ``forward`` has asked for it, and so may behave otherwise for another length.
    """

    def __init__(self, samples: Tensor, length: int, *, training: bool) -> None:
        super().__init__(fx.Graph())
        self.batch_size = fx.Proxy(self.graph.placeholder("batch_size"), self)
        self.length, self.has_read_length = length, False
        self._training = training
        self._called: list[nn.Module] = []
        self._refusal = ""
        self._latest = _Batch(self.graph.placeholder("x"), self)
        self._latest.empty = samples[:0].clone()

    def layers_called(self, module: nn.Module) -> list[nn.Module]:
        """Trace a network on the CPU that no other thread uses. A tracer can do this once."""
        leaves = [layer for layer in module.modules() if type(layer) in LAYERS]
        module.train(self._training)
        for layer in leaves:
            vars(layer)["forward"] = partial(self._append, layer)
        try:
            with _OnlyProxies(self):
                output = module(self._latest)
        finally:
            for layer in leaves:
                del vars(layer)["forward"]
        if self._refusal or (output if isinstance(output, fx.Proxy) else logits_of(output)) is not self._latest:
            self.refuse("it does not return the result of its last operation")
        return self._called

    def refuse(self, reason: str) -> NoReturn:
        """End the trace. The first reason is kept, since ``forward`` may catch the error."""
        self._refusal = self._refusal or reason
        raise UnsupportedError(self._refusal)

    def to_bool(self, obj: fx.Proxy) -> bool:
        """Refuse a condition."""
        self.refuse("it branches on its input")

    def create_proxy(self, kind: str, target: Any, args: Any, kwargs: Any, *_: Any, **__: Any) -> fx.Proxy:
        """Record the call of a function, method or operator."""
        name = target if kind == "call_method" else target.__name__
        options = dict(kwargs)
        x, *others = args or [options.pop("input", None)]
        if x is self.batch_size:
            self.refuse("it branches on the batch size, or computes with it")
        operations = OPERATIONS | {"view": self._reshape, "reshape": self._reshape, "dropout": self._dropout}
        is_pytorchs = kind == "call_method" or target in (getattr(torch, name, None), getattr(functional, name, None))
        if not is_pytorchs or name.removesuffix("_") not in operations:
            self.refuse(f"it uses {others[0] if target is getattr else name}")
        try:
            layer = operations[name.removesuffix("_")](*others, **options)
        except TypeError:
            self.refuse(f"it uses {name} with unusual arguments")
        return self._append(layer.train(self._training), x, in_place=name.endswith("_"))

    def _append(self, layer: nn.Module, x: object, *, in_place: bool = False) -> _Batch:
        kind = type(layer)
        if x is not self._latest:
            self.refuse(f"the input of its {kind.__name__} is not the result of the operation before")
        if not torch.is_grad_enabled() or torch.is_autocast_enabled("cpu") or torch.is_autocast_enabled("cuda"):
            self.refuse(f"it calls {kind.__name__} without gradients or under autocast")
        if kind is nn.Dropout and layer.training != self._training:
            self.refuse("its Dropout does not follow the network's mode")
        with torch._C.DisableTorchFunction(), torch.no_grad():
            before = self._latest.empty
            after = before if isinstance(layer, nn.Dropout) else kind.forward(layer, before)
        if not (kind is nn.Flatten and before.shape == after.shape):
            self._called.append(layer)
        # Autograd never applies the masks of nn.Dropout in place.
        if not (in_place or getattr(layer, "inplace", False)) or kind is nn.Dropout:
            self._latest = _Batch(self.graph.call_function(kind.forward, (self._latest.node,)), self)
        self._latest.empty = after
        return self._latest

    def _reshape(self, *sizes: Any, shape: Any = None) -> nn.Module:
        sizes = sizes or (shape,)
        first, *others = sizes[0] if isinstance(sizes[0], tuple | list) else sizes
        sample = list(self._latest.shape[1:])
        keeps_batch = first is self.batch_size or first == -1 or (self.has_read_length and first == self.length)
        if not keeps_batch or others not in (sample, [-1], [math.prod(sample)]):
            self.refuse("it uses a view or reshape that does not flatten each sample")
        return nn.Identity() if others == sample else nn.Flatten()

    def _dropout(self, p: float, *, training: bool, inplace: bool) -> nn.Module:
        if not p:
            return nn.Identity()
        if training != self._training:
            self.refuse("it uses F.dropout without training=self.training")
        # Otherwise the masks depend on the memory format, or come from another of PyTorch's algorithms.
        if self._latest.ndim != 2 or inplace or p == 1:
            self.refuse("it uses F.dropout before flattening, in place or with p=1")
        return FunctionalDropout(p)


class _OnlyProxies(TorchFunctionMode):
    """Refuses operations on real tensors, such as clipping a weight, of which a proxy would learn nothing."""

    def __init__(self, tracer: Tracer) -> None:
        super().__init__()
        self._tracer = tracer

    def __torch_function__(
        self, func: Callable[..., Any], types: Any, args: tuple[Any, ...] = (), kwargs: Mapping[str, Any] | None = None
    ) -> Any:
        kwargs = kwargs or {}
        name = getattr(func, "__self__", func).__name__ if func.__name__ in ("__get__", "__set__") else func.__name__
        # The tracer itself notices if gradients are off, and must be able to turn them on again.
        if name in ("shape", "size", "ndim", "_set_grad_enabled"):
            return func(*args, **kwargs)
        if not any(isinstance(each, fx.Proxy) for each in (*args, *kwargs.values())):
            self._tracer.refuse(f"it uses {name}")
        return self._tracer.create_proxy("call_function", func, args, kwargs)
