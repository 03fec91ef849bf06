"""The forward pass of a 3 × 3 or 5 × 5 convolution by Winograd's algorithm (Lavin and Gray 2016), for one image.

A tile of 4 × 4 or 6 × 6 input pixels gives exactly one pooling window. Each pair of channels then takes 16 products in
place of 36, or 36 in place of 100. With the kernel g and the tile d, the window is Aᵀ [Σ (G g Gᵀ) ⊙ (Bᵀ d B)] A, summed
over the input channels. At each *point* of the transformed tile, that sum is a matrix product of tiles and weights.
"""

from collections.abc import Callable
from dataclasses import dataclass

from outagefl.simulation.training.kernels.convolution import pool
from outagefl.simulation.training.kernels.language import (
    IS_WIDE,
    add_product,
    kernel,
    linear_map,
    load,
    local_vectors,
    nth,
    splat,
    store,
)
from outagefl.simulation.training.kernels.layouts import LANES, TILE, Bytes, Convolution, Floats


@dataclass(frozen=True)
class _Algorithm:
    """The side length of a kernel, the number of tiles to multiply at once, and the matrices Bᵀ, G and Aᵀ."""

    size: int
    at_once: int
    of_tile: list[list[float]]
    of_kernel: list[list[float]]
    of_sums: list[list[float]]


_THREE = _Algorithm(
    size=3,
    at_once=TILE,
    of_tile=[[1, 0, -1, 0], [0, 1, 1, 0], [0, -1, 1, 0], [0, 1, 0, -1]],
    of_kernel=[[1, 0, 0], [0.5, 0.5, 0.5], [0.5, -0.5, 0.5], [0, 0, 1]],
    of_sums=[[1, 1, 1, 0], [0, 1, -1, -1]],
)
_FIVE = _Algorithm(
    size=5,
    at_once=5,  # the usual network for 32 × 32 images has 25 windows
    of_tile=[
        [4, 0, -5, 0, 1, 0],
        [0, -4, -4, 1, 1, 0],
        [0, 4, -4, -1, 1, 0],
        [0, -2, -1, 2, 1, 0],
        [0, 2, -1, -2, 1, 0],
        [0, 4, 0, -5, 0, 1],
    ],
    of_kernel=[
        [1 / 4, 0, 0, 0, 0],
        [-1 / 6, -1 / 6, -1 / 6, -1 / 6, -1 / 6],
        [-1 / 6, 1 / 6, -1 / 6, 1 / 6, -1 / 6],
        [1 / 24, 1 / 12, 1 / 6, 1 / 3, 2 / 3],
        [1 / 24, -1 / 12, 1 / 6, -1 / 3, 2 / 3],
        [0, 0, 0, 0, 1],
    ],
    of_sums=[[1, 1, 1, 1, 1, 0], [0, 1, -1, 2, -2, 1]],
)


def _weight_transform(algorithm: _Algorithm) -> Callable[[Convolution], None]:
    size, side = algorithm.size, algorithm.size + 1
    # Neighbouring rows of G share the sum of their even terms.
    times_g = linear_map(algorithm.of_kernel, order=[*range(0, size, 2), *range(1, size, 2)])

    @kernel
    def transform(layer: Convolution) -> None:
        channels = nth(layer.maps, 0).channels
        stride = channels * LANES
        half_done = local_vectors()  # G g
        for block in range(nth(layer.maps, 1).blocks):
            for channel in range(channels):
                g = layer.by_block + (block * channels + channel) * size * size * LANES
                target = layer.transformed_weights + block * side * side * stride + channel * LANES
                for column in range(size):
                    times_g(g + column * LANES, size * LANES, half_done + column * LANES, size * LANES)
                for row in range(side):
                    times_g(half_done + row * size * LANES, LANES, target + row * side * stride, stride)

    return transform


def _multiplication(algorithm: _Algorithm, blocks: int) -> Callable[[Convolution, int], None]:
    """Compile the sums over the input channels, for the transformed tiles and this number of blocks of outputs."""
    points, at_once = (algorithm.size + 1) ** 2, algorithm.at_once

    @kernel
    def multiply(layer: Convolution, first_block: int) -> None:
        channels, tile_stride = nth(layer.maps, 0).channels, nth(layer.maps, 0).blocks * LANES
        sums, results = local_vectors(), layer.tile_sums
        for point in range(points):
            tiles = layer.tiles + point * at_once * tile_stride
            weights = layer.transformed_weights + (first_block * points + point) * channels * LANES
            for i in range(blocks * at_once):
                store(sums + i * LANES, splat(0))
            for channel in range(channels):
                for tile in range(at_once):
                    value = splat((tiles + tile * tile_stride)[channel])
                    for block in range(blocks):
                        weight = load(weights + (block * points * channels + channel) * LANES)
                        add_product(sums + (block * at_once + tile) * LANES, value, weight)
            for i in range(blocks * at_once):
                store(results + (i * points + point) * LANES, load(sums + i * LANES))

    return multiply


def _forward_pass(algorithm: _Algorithm) -> Callable[[Convolution, Floats, Floats, Bytes], None]:
    side, at_once = algorithm.size + 1, algorithm.at_once
    times_b, times_a = linear_map(algorithm.of_tile), linear_map(algorithm.of_sums)
    one_block = _multiplication(algorithm, 1)
    two_blocks = _multiplication(algorithm, 2) if IS_WIDE else one_block

    @kernel
    def transform_tile(corner: Floats, down: int, target: Floats, stride: int) -> None:
        half_done = local_vectors()  # Bᵀ d
        for column in range(side):
            times_b(corner + column * LANES, down, half_done + column * LANES, side * LANES)
        for row in range(side):
            times_b(half_done + row * side * LANES, LANES, target + row * side * stride, stride)

    @kernel
    def finish_window(sums: Floats, bias: Floats, y: Floats, winners: Bytes) -> None:
        half_done, c = local_vectors(), local_vectors()
        for row in range(side):
            times_a(sums + row * side * LANES, LANES, half_done + row * 2 * LANES, LANES)
        for column in range(2):
            second_row = half_done + (2 + column) * LANES  # Aᵀ adds it to both rows of the window
            store(second_row, load(second_row) + load(bias))
            times_a(half_done + column * LANES, 2 * LANES, c + column * LANES, 2 * LANES)
        pool(load(c), load(c + LANES), load(c + 2 * LANES), load(c + 3 * LANES), y, winners)

    @kernel
    def forward_pass(layer: Convolution, x: Floats, y: Floats, winners: Bytes) -> None:
        source, target = nth(layer.maps, 0), nth(layer.maps, 1)
        tile_stride = source.blocks * LANES
        windows = target.height * target.width
        paired = target.blocks - target.blocks % 2 if IS_WIDE else 0
        for first in range(0, windows, at_once):
            count = min(at_once, windows - first)  # any remaining slots hold earlier tiles, whose sums are ignored
            for tile in range(count):
                for block in range(source.blocks):
                    corner = x + layer.window_corners[first + tile] + block * source.block_stride
                    transformed = layer.tiles + tile * tile_stride + block * LANES
                    transform_tile(corner, source.row_stride, transformed, at_once * tile_stride)
            for block in range(target.blocks):
                in_pair = block % 2 if block < paired else 0
                if block >= paired:
                    one_block(layer, block)
                elif in_pair == 0:
                    two_blocks(layer, block)
                for tile in range(count):
                    sums = layer.tile_sums + (in_pair * at_once + tile) * side * side * LANES
                    pixel = y + block * target.block_stride + layer.window_outputs[first + tile]
                    winner = winners + (block * windows + first + tile) * LANES
                    finish_window(sums, layer.padded_bias + block * LANES, pixel, winner)

    return forward_pass


_transform_three, _transform_five = _weight_transform(_THREE), _weight_transform(_FIVE)
_forward_three, _forward_five = _forward_pass(_THREE), _forward_pass(_FIVE)


@kernel
def transform_weights(layer: Convolution) -> None:
    """Compute G g Gᵀ from the packed weights."""
    if layer.kernel_columns == 3:
        _transform_three(layer)
    else:
        _transform_five(layer)


@kernel
def forward(layer: Convolution, x: Floats, y: Floats, winners: Bytes) -> None:
    """As ``convolution.forward``, for an input in blocks of channels."""
    if layer.kernel_columns == 3:
        _forward_three(layer, x, y, winners)
    else:
        _forward_five(layer, x, y, winners)
