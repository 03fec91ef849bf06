"""The layers before a network's dense ones, forward and backward without autograd's graph.

Each function takes images (b, C, H, W) through a layer, and returns the output and the backward pass. That gets the
gradient of the output, writes those of the parameters into their ``grad``, and returns that of the input. Where a
layer is the ``first`` that learns, nobody needs the gradient of its input, which may then be anything.
"""

from collections.abc import Callable, Sequence
from typing import Any, TypeAlias

import torch
from torch import Tensor, nn

from outagefl.simulation.training.backends import pooled_convolution

Back: TypeAlias = Callable[[Tensor], Tensor]
Through: TypeAlias = Callable[[Any, Tensor, bool], tuple[Tensor, Back]]

aten = torch.ops.aten


def _conv2d(layer: Any, x: Tensor, first: bool) -> tuple[Tensor, Back]:
    options = layer.stride, layer.padding, layer.dilation
    weight = layer.weight.to(x.dtype)
    bias = None if layer.bias is None else layer.bias.to(x.dtype)

    def back(g: Tensor) -> Tensor:
        wanted = [not first, True, bias is not None]
        before, *found = aten.convolution_backward.default(
            g, x, weight, [len(weight)], *options, False, [0, 0], layer.groups, wanted
        )
        for parameter, gradient in zip(layer.parameters(), found, strict=False):
            parameter.grad.copy_(gradient)
        return g if first else before

    return torch.conv2d(x, weight, bias, *options, layer.groups), back


def _pooling(layer: Any) -> list[Any]:
    sizes = [layer.kernel_size, layer.stride, layer.padding, layer.dilation]
    return [*([size, size] if isinstance(size, int) else list(size) for size in sizes), layer.ceil_mode]


def _max_pool2d(layer: Any, x: Tensor, first: bool) -> tuple[Tensor, Back]:
    options = _pooling(layer)
    y, places = aten.max_pool2d_with_indices.default(x, *options)
    return y, lambda g: aten.max_pool2d_with_indices_backward.default(g, x, *options, places)


def _relu(layer: Any, x: Tensor, first: bool) -> tuple[Tensor, Back]:
    y = x.relu()
    return y, lambda g: aten.threshold_backward.default(g, y, 0)


KINDS: dict[type[nn.Module], Through] = {nn.Conv2d: _conv2d, nn.MaxPool2d: _max_pool2d, nn.ReLU: _relu}


def _can_fuse(convolution: Any, pool: nn.Module) -> bool:
    if type(convolution) is not nn.Conv2d or type(pool) is not nn.MaxPool2d:
        return False
    is_plain = convolution.stride == convolution.dilation == (1, 1) and convolution.groups == 1
    return is_plain and _pooling(pool) == _pooling(nn.MaxPool2d(2))


class ImageLayers:
    """Layers of KINDS that compute with these ``numbers``; for use in inference mode."""

    def __init__(self, modules: Sequence[nn.Module], numbers: torch.dtype) -> None:
        self._numbers = numbers if any(type(module) is nn.Conv2d for module in modules) else torch.float32
        self._steps: list[tuple[Through, nn.Module]] = []
        for before, module in zip([None, *modules], modules, strict=False):
            if self._numbers == torch.float32 and _can_fuse(before, module):
                self._steps[-1] = (pooled_convolution.through, self._steps[-1][1])
            else:
                self._steps.append((KINDS[type(module)], module))

    def forward(self, images: Tensor) -> tuple[Tensor, Callable[[Tensor], None]]:
        """The features, float32 (b, n), and the backward pass, which takes their gradient."""
        way: list[Back] = []
        x = images.to(self._numbers)
        for through, layer in self._steps:
            x, back = through(layer, x, not way)
            if way or type(layer) is nn.Conv2d:
                way.append(back)

        def backward(gradient: Tensor) -> None:
            g = torch.empty_like(x).copy_(gradient.view(x.shape))  # in memory as x is
            for back in reversed(way):
                g = back(g)

        return x.flatten(1).float().contiguous(), backward
