"""A convolution with 2 × 2 max-pooling in compiled code: its memory, and the checks of what the kernels are given."""

import ctypes
import math
from collections.abc import Callable
from typing import Any

import numpy as np
from torch import Tensor
from torch.nn.functional import pad

from outagefl.errors import InputError
from outagefl.simulation.training.backends.buffers import address, scratch
from outagefl.simulation.training.kernels import machine_code
from outagefl.simulation.training.kernels.layouts import LANES, Pooled


def through(layer: Any, x: Tensor, first: bool) -> tuple[Tensor, Callable[[Tensor], Tensor]]:
    """As the functions of ``image_layers``, for a convolution without strides, dilation or groups."""
    outputs, inputs, kernel_rows, kernel_columns = layer.weight.shape
    framed, inside = _frame(x, *layer.padding)
    images, rows, columns, channels = framed.shape
    height = (rows - kernel_rows + 1) // 2
    width = (columns - kernel_columns + 1) // 2
    if channels != inputs or min(height, width) < 1:
        raise InputError(f"images: found shape {tuple(x.shape)}, expected one that fits {layer} and pooling")
    inside.copy_(x)

    span = kernel_columns * inputs
    weights = layer.weight.permute(0, 2, 3, 1).reshape(outputs, kernel_rows, span)
    blocks = math.ceil(outputs / LANES)
    by_block = pad(weights.flatten(1), (0, 0, 0, -outputs % LANES)).reshape(blocks, LANES, -1).mT.contiguous()
    bias = scratch(blocks * LANES).zero_()
    if layer.bias is not None:
        bias[:outputs] = layer.bias
    y = scratch(images, height, width, outputs)
    winners = scratch(*y.shape)
    call = Pooled(
        images=images,
        inputs=inputs,
        outputs=outputs,
        height=height,
        width=width,
        kernel_rows=kernel_rows,
        span=span,
        padded_span=math.ceil(span / LANES) * LANES,
        row_stride=columns * inputs,
        image_stride=rows * columns * inputs,
        x=framed.data_ptr(),
        by_block=address("weights", by_block, blocks, kernel_rows * span, LANES),
        bias=bias.data_ptr(),
        y=y.data_ptr(),
        winners=winners.data_ptr(),
        passes_on=not first,
    )
    machine_code.function("convolution", "forward")(ctypes.byref(call))

    def back(g: Tensor) -> Tensor:
        y_gradient = g.movedim(1, 3).contiguous()
        by_row = pad(weights, (0, -span % LANES)).contiguous()
        weight_gradient = scratch(*by_row.shape).zero_()
        bias_gradient = scratch(outputs).zero_()
        x_gradient, before = _frame(x[:0] if first else x, *layer.padding)
        slopes = scratch(height * width + 1)
        corners = np.empty(len(slopes), dtype=np.int64)
        call.x = framed.data_ptr()  # naming these two here keeps them alive
        call.winners = winners.data_ptr()
        call.y_gradient = address("gradient", y_gradient, *winners.shape)
        call.by_row = address("weights", by_row, outputs, kernel_rows, call.padded_span)
        call.weight_gradient = weight_gradient.data_ptr()
        call.bias_gradient = bias_gradient.data_ptr()
        call.x_gradient = x_gradient.data_ptr()
        call.slopes = slopes.data_ptr()
        call.corners = corners.ctypes.data
        machine_code.function("convolution", "backward")(ctypes.byref(call))
        layer.weight.grad.copy_(weight_gradient[..., :span].unflatten(2, (kernel_columns, inputs)).movedim(3, 1))
        if layer.bias is not None:
            layer.bias.grad.copy_(bias_gradient)
        return before

    return y.movedim(3, 1), back


def _frame(like: Tensor, top: int, left: int) -> tuple[Tensor, Tensor]:
    """Zeros for padded images, (b, H', W', C), and the view (b, C, H, W) of what is no padding."""
    images, channels, height, width = like.shape
    shape = (images, height + 2 * top, width + 2 * left, channels)
    framed = scratch(math.prod(shape) + LANES).zero_()[:-LANES].view(shape)
    return framed, framed[:, top : top + height, left : left + width].movedim(3, 1)
