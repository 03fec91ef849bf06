"""The backward pass of a network's first convolution, for one image. Its input needs no gradient.

An image has few channels, so a patch is small, and listing the gradients as ``convolution_backward`` does would take as
long as the arithmetic. Here the patches of a band of pooling windows are copied into whole vectors, and each output
channel reads the patch of its window's winner.
"""

from collections.abc import Callable

from outagefl.simulation.training.kernels.language import (
    IS_WIDE,
    add_product,
    if_above,
    kernel,
    load,
    load_bytes,
    local_vectors,
    nth,
    splat,
    store,
)
from outagefl.simulation.training.kernels.layouts import BAND, CUT_OFF, LANES, Bytes, Convolution, Floats


@kernel
def _copy_patches(layer: Convolution, x: Floats, first: int, windows: int) -> None:
    """Copy the four patches of each window in a band. A store may overrun into memory that is written later."""
    image = nth(layer.maps, 0)
    right, down = image.pixel_stride, image.row_stride
    patch = layer.patch_vectors * LANES
    span, kernel_rows = layer.span, layer.taps // layer.span
    corners, patches = layer.window_corners + first, layer.patches
    for window in range(windows):
        for pixel in range(4):
            source = x + corners[window] + (pixel >> 1) * down + (pixel & 1) * right
            target = patches + (4 * window + pixel) * patch
            for row in range(kernel_rows):
                store(target + row * span, load(source + row * down))
                for i in range(LANES, span, LANES):
                    store(target + row * span + i, load(source + row * down + i))


@kernel
def _gate_slopes(layer: Convolution, y_gradient: Floats, winners: Bytes, first: int, windows: int, block: int) -> None:
    """Apply the ReLU's mask to a band's gradients for one block of channels, and add them to the bias's gradient."""
    slopes, outputs = layer.slopes, layer.window_outputs + first
    sums = load(layer.bias_gradient + block * LANES)
    for window in range(windows):
        winner = load_bytes(winners + window * LANES)
        slope = if_above(splat(CUT_OFF), winner, load(y_gradient + outputs[window]), splat(0))
        store(slopes + window * LANES, slope)
        sums += slope
    store(layer.bias_gradient + block * LANES, sums)


def _addition_of(vectors: int) -> Callable[[Floats, int, Floats, Bytes, int, Floats], None]:
    """Compile the addition of a band's terms to so many vectors of the weights' gradient, for two channels."""

    @kernel
    def add(patches: Floats, patch: int, slopes: Floats, winners: Bytes, windows: int, gradient: Floats) -> None:
        sums = local_vectors()
        for i in range(2 * vectors):
            store(sums + i * LANES, load(gradient + i // vectors * patch + i % vectors * LANES))
        for window in range(windows):
            of_window = patches + 4 * window * patch
            for lane in range(2):
                slope = splat(slopes[window * LANES + lane])
                source = of_window + winners[window * LANES + lane] * patch
                for i in range(vectors):
                    add_product(sums + (lane * vectors + i) * LANES, slope, load(source + i * LANES))
        for i in range(2 * vectors):
            store(gradient + i // vectors * patch + i % vectors * LANES, load(sums + i * LANES))

    return add


_add_two = _addition_of(2)
_add_five = _addition_of(5)  # a whole patch of 5 × 5 colour pixels


@kernel
def backward(layer: Convolution, x: Floats, y_gradient: Floats, winners: Bytes) -> None:
    """Add one image's terms to the gradients of the weights and the bias."""
    target = nth(layer.maps, 1)
    area = target.height * target.width
    patch = layer.patch_vectors * LANES
    band = BAND if layer.patch_vectors == 2 else BAND // 2  # its patches should stay in the cache
    is_five = IS_WIDE and 4 * LANES < layer.taps <= 5 * LANES
    for first in range(0, area, band):
        windows = min(band, area - first)
        _copy_patches(layer, x, first, windows)
        # A window marked CUT_OFF reads the next window's first patch and multiplies it by 0. The last window has no
        # successor, so it gets a patch of zeros.
        for i in range(0, patch, LANES):
            store(layer.patches + 4 * windows * patch + i, splat(0))
        for block in range(target.blocks):
            of_band = winners + (block * area + first) * LANES
            _gate_slopes(layer, y_gradient + block * target.block_stride, of_band, first, windows, block)
            for lane in range(0, min(LANES, layer.outputs - block * LANES), 2):
                sums = layer.weight_gradient + (block * LANES + lane) * patch
                if is_five:
                    _add_five(layer.patches, patch, layer.slopes + lane, of_band + lane, windows, sums)
                    continue
                for i in range(0, patch, 2 * LANES):
                    _add_two(layer.patches + i, patch, layer.slopes + lane, of_band + lane, windows, sums + i)
