"""The forward pass of a convolution with the 2 × 2 max-pooling and the ReLU after it, for one image.

The four pixels of a pooling window are summed in registers, and only the largest is stored, with its place in the
window. ``winograd`` has a faster form for 3 × 3 and 5 × 5 kernels, and ``convolution_backward`` the backward pass.
"""

from collections.abc import Callable

from outagefl.simulation.training.kernels.language import (
    IS_WIDE,
    Vector,
    add_product,
    if_above,
    kernel,
    load,
    local_vectors,
    nth,
    splat,
    store,
    store_bytes,
)
from outagefl.simulation.training.kernels.layouts import ABSENT, CUT_OFF, LANES, Bytes, Convolution, Floats

WINDOWS = 2 if IS_WIDE else 1  # pooling windows that share each load of a weight


@kernel
def pack_weights(layer: Convolution, model: Floats) -> None:
    """Copy a model's weights and bias to where the forward pass reads them."""
    taps = layer.taps
    for channel in range(layer.outputs):
        weights = model + layer.weight + channel * taps
        packed = layer.by_block + (channel - channel % LANES) * taps + channel % LANES
        for tap in range(taps):
            packed[tap * LANES] = weights[tap]
        if layer.bias != ABSENT:
            layer.padded_bias[channel] = model[layer.bias + channel]


@kernel
def pool(c0: Vector, c1: Vector, c2: Vector, c3: Vector, y: Floats, winners: Bytes) -> None:
    """Store the ReLU of a window's largest pixel, and that pixel's index. Ties go to the first, as in PyTorch."""
    upper_winner = if_above(c1, c0, splat(1), splat(0))
    upper = if_above(c1, c0, c1, c0)
    lower_winner = if_above(c3, c2, splat(3), splat(2))
    lower = if_above(c3, c2, c3, c2)
    winner = if_above(lower, upper, lower_winner, upper_winner)
    top = if_above(lower, upper, lower, upper)
    store_bytes(winners, if_above(top, splat(0), winner, splat(CUT_OFF)))
    store(y, if_above(top, splat(0), top, splat(0)))


def _forward_of(blocks: int) -> Callable[[Convolution, Floats, Floats, Bytes, int], None]:
    """Compile the forward pass for this number of neighbouring blocks of output channels."""

    @kernel
    def forward_blocks(layer: Convolution, x: Floats, y: Floats, winners: Bytes, first_block: int) -> None:
        source, target = nth(layer.maps, 0), nth(layer.maps, 1)
        right, down = source.pixel_stride, source.row_stride
        taps, offsets, corners = layer.taps, layer.tap_offsets, layer.window_corners
        area = target.height * target.width
        weights = layer.by_block + first_block * taps * LANES
        sums = local_vectors()  # (blocks, WINDOWS, 4 pixels)
        for first in range(0, area, WINDOWS):
            for i in range(blocks * WINDOWS * 4):
                store(sums + i * LANES, load(layer.padded_bias + (first_block + i // (WINDOWS * 4)) * LANES))
            for tap in range(taps):
                for pixel in range(WINDOWS * 4):
                    corner = corners[min(first + pixel // 4, area - 1)]  # a short group repeats its last window
                    patch = x + corner + (pixel >> 1 & 1) * down + (pixel & 1) * right
                    value = splat(patch[offsets[tap]])
                    for block in range(blocks):
                        weight = load(weights + (block * taps + tap) * LANES)
                        add_product(sums + (block * WINDOWS * 4 + pixel) * LANES, value, weight)
            for i in range(blocks * WINDOWS):
                block, window = first_block + i // WINDOWS, min(first + i % WINDOWS, area - 1)
                c = sums + i * 4 * LANES
                output = y + block * target.block_stride + layer.window_outputs[window]
                winner = winners + (block * area + window) * LANES
                pool(load(c), load(c + LANES), load(c + 2 * LANES), load(c + 3 * LANES), output, winner)

    return forward_blocks


_one_block = _forward_of(1)
_two_blocks = _forward_of(2) if IS_WIDE else _one_block


@kernel
def forward(layer: Convolution, x: Floats, y: Floats, winners: Bytes) -> None:
    """Read an image from the frame ``x``. Write the output to the frame ``y``, and the indices to ``winners``."""
    blocks = nth(layer.maps, 1).blocks
    paired = blocks - blocks % 2 if IS_WIDE else 0
    for block in range(0, paired, 2):
        _two_blocks(layer, x, y, winners, block)
    for block in range(paired, blocks):
        _one_block(layer, x, y, winners, block)
