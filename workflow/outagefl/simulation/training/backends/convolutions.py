"""Check which convolutional layers the kernels support, and lay out their memory (see ``kernels.layouts``)."""

import ctypes
import math
from collections.abc import Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray
from torch import Tensor, nn

from outagefl.errors import InputError
from outagefl.simulation.training.backends.buffers import ParameterOffsets, offsets_of, scratch
from outagefl.simulation.training.kernels.layouts import (
    ABSENT,
    BAND,
    GROUP,
    LANES,
    TILE,
    TILE_POINTS,
    Convolution,
    FeatureMap,
)

KINDS = (nn.Conv2d, nn.MaxPool2d, nn.ReLU)
WINOGRAD_FROM = 8  # with fewer input channels, Winograd's transforms cost more than they save
LARGEST_FRAME = 2**31 - 1  # offsets within a frame are int32


def supports(modules: Sequence[nn.Module]) -> bool:
    """Whether layers are a series of plain convolutions, each followed by 2 × 2 max-pooling and ReLU in any order."""
    stages = [modules[place : place + len(KINDS)] for place in range(0, len(modules), len(KINDS))]
    return all(map(_is_stage, stages))


def _is_stage(modules: Sequence[Any]) -> bool:
    by_kind = {type(module): module for module in modules}
    if by_kind.keys() != set(KINDS) or type(modules[0]) is not nn.Conv2d:
        return False
    convolution, pool = by_kind[nn.Conv2d], by_kind[nn.MaxPool2d]
    is_plain = convolution.stride == convolution.dilation == (1, 1) and convolution.groups == 1
    is_padded_with_zeros = convolution.padding_mode == "zeros" and not isinstance(convolution.padding, str)
    pooling = [_pair(each) for each in (pool.kernel_size, pool.stride, pool.padding, pool.dilation)]
    halves = pooling == [(2, 2), (2, 2), (0, 0), (1, 1)] and not pool.ceil_mode and not pool.return_indices
    return is_plain and is_padded_with_zeros and halves


def _pair(size: int | Sequence[int]) -> tuple[int, ...]:
    return (size, size) if isinstance(size, int) else tuple(size)


class Convolutions:
    """Layers that this module ``supports``, at the start of a network.

    Attributes:
        layers: The structures that the kernels read, one for each convolution.
        features: The number of values that the last one gives for an image.
        parameters: The number of their weights and biases.
    """

    def __init__(
        self, modules: Sequence[Any], image_shape: tuple[int, ...], offsets: ParameterOffsets | None = None
    ) -> None:
        """Lay out the layers for images of the shape (H, W, C). Raise InputError if the shape does not fit."""
        convolutions = [module for module in modules if type(module) is nn.Conv2d]
        self.layers = (Convolution * len(convolutions))()
        self._maps = _feature_maps(convolutions, image_shape)
        self.features = self._maps[-1].channels * self._maps[-1].height * self._maps[-1].width
        self.parameters = 0
        self._offsets = offsets or offsets_of(modules)
        self._fixed: list[Tensor | NDArray[Any]] = []  # keeps alive the memory that the structures point to
        self._of_batch: list[Tensor] = []
        for depth, (layer, module) in enumerate(zip(self.layers, convolutions, strict=True)):
            layer.maps = ctypes.addressof(self._maps[depth])
            self._describe(layer, module, depth)
            self._allocate(layer, depth)

    def reserve(self, images: int) -> None:
        """Allocate memory for the activations of a batch of this size, which the backward pass needs."""
        self._of_batch.clear()
        for layer, source in zip(self.layers, self._maps, strict=False):
            frames = scratch(images * source.size).zero_()
            winners = scratch(images * layer.winner_count // ctypes.sizeof(ctypes.c_float))
            source.values = frames.data_ptr()
            layer.winners = winners.data_ptr()
            self._of_batch += [frames, winners]

    def _describe(self, layer: Convolution, module: Any, depth: int) -> None:
        """Note where the layer's parameters lie in a model, and where its inputs and outputs lie in their frames."""
        source, target = self._maps[depth : depth + 2]
        layer.outputs, channels, kernel_rows, kernel_columns = module.weight.shape
        layer.taps = channels * kernel_rows * kernel_columns
        layer.span = channels * kernel_columns
        layer.is_winograd = depth > 0 and channels >= WINOGRAD_FROM and module.weight.shape[2:] in ((3, 3), (5, 5))
        layer.kernel_columns = kernel_columns
        layer.weight = self._offsets[module.weight]
        layer.bias = ABSENT if module.bias is None else self._offsets[module.bias]
        self.parameters += sum(parameter.numel() for parameter in module.parameters())

        channel, row, column = np.indices((channels, kernel_rows, kernel_columns)).reshape(3, -1)
        block, lane = np.divmod(channel, source.pixel_stride)
        in_row = column * source.pixel_stride + lane
        row_start = block * source.block_stride + row * source.row_stride
        layer.tap_offsets = self._table(row_start + in_row)
        if depth:
            vector_offsets, vector = np.unique(row_start + column * LANES, return_inverse=True)
            layer.tap_slots = self._table(vector * LANES + lane)
            layer.patch_vectors = _rounded_up(len(vector_offsets), GROUP)  # the extra vectors have weights of 0
            layer.vector_offsets = self._table(np.resize(vector_offsets, layer.patch_vectors))
        else:  # the first layer copies its patches, row after row
            layer.tap_slots = self._table(row * layer.span + in_row)
            layer.patch_vectors = _rounded_up(layer.taps, 2 * LANES) // LANES

        row, column = np.indices((target.height, target.width)).reshape(2, -1)
        down, right = source.row_stride, source.pixel_stride
        layer.window_corners = self._table(2 * (row * down + column * right))
        layer.window_outputs = self._table(target.origin + row * target.row_stride + column * LANES)
        layer.winner_offsets = self._table(np.array([0, right, down, down + right, 0]))
        layer.winner_count = target.blocks * len(row) * LANES
        layer.list_room = _rounded_up(len(row), LANES) + LANES

    def _allocate(self, layer: Convolution, depth: int) -> None:
        source, target = self._maps[depth : depth + 2]
        if depth == len(self.layers) - 1:  # the dense layers take a panel of images at a time
            target.values = self._zeros(LANES * target.size)
            target.gradient = self._zeros(LANES * target.size)
        else:
            target.gradient = self._zeros(target.size)
        padded_outputs = target.blocks * LANES
        layer.by_block = self._zeros(padded_outputs * layer.taps)
        layer.padded_bias = self._zeros(padded_outputs)
        points = (layer.kernel_columns + 1) ** 2 if layer.is_winograd else 0
        layer.transformed_weights = self._zeros(padded_outputs * points * source.channels)
        layer.tiles = self._zeros(TILE_POINTS * TILE * source.blocks * LANES)
        layer.tile_sums = self._zeros(2 * TILE * TILE_POINTS * LANES)
        layer.by_patch = self._zeros(padded_outputs * layer.patch_vectors * LANES)
        layer.weight_gradient = self._zeros(padded_outputs * layer.patch_vectors * LANES)
        layer.bias_gradient = self._zeros(padded_outputs)
        layer.patches = None if depth else self._zeros((4 * BAND + 1) * layer.patch_vectors * LANES)
        layer.slopes = self._zeros(LANES * max(layer.list_room, BAND))
        layer.corners = self._zeros(LANES * layer.list_room)  # int32 has the size of float32
        layer.counts = self._table(np.zeros(LANES))

    def _zeros(self, count: int) -> int:
        """Allocate ``count`` zeros, and return their address."""
        memory = scratch(count).zero_()
        self._fixed.append(memory)
        return memory.data_ptr()

    def _table(self, values: NDArray[Any]) -> int:
        """The address of a copy of the values as int64."""
        table = np.array(values, dtype=np.int64)
        self._fixed.append(table)
        return int(table.ctypes.data)


def _feature_maps(convolutions: Sequence[Any], image_shape: tuple[int, ...]) -> "ctypes.Array[FeatureMap]":
    """The layouts of the images and of each convolution's output. Sizes come from the weights themselves."""
    maps = (FeatureMap * (len(convolutions) + 1))()
    height, width, channels = image_shape
    for depth, each in enumerate(maps):
        following = convolutions[depth] if depth < len(convolutions) else None
        top, left = (0, 0) if following is None else following.padding
        each.height, each.width, each.channels = height, width, channels
        each.pixel_stride = LANES if depth else channels
        each.blocks = math.ceil(channels / each.pixel_stride)
        each.row_stride = (width + 2 * left) * each.pixel_stride
        each.block_stride = (height + 2 * top) * each.row_stride
        each.origin = top * each.row_stride + left * each.pixel_stride
        each.size = _rounded_up(each.blocks * each.block_stride, LANES) + LANES  # room for a last whole vector
        if following is not None:
            outputs, inputs, kernel_rows, kernel_columns = following.weight.shape
            height = (height + 2 * top - kernel_rows + 1) // 2
            width = (width + 2 * left - kernel_columns + 1) // 2
            if inputs != channels or min(height, width) < 1 or min(top, left) < 0 or each.size > LARGEST_FRAME:
                raise InputError(f"images: found shape {image_shape}, expected one that fits {following} and pooling")
            channels = outputs
    return maps


def _rounded_up(count: int, multiple: int) -> int:
    return math.ceil(count / multiple) * multiple
