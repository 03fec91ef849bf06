"""A convolution and the 2 × 2 max-pooling after it, as one layer.

Forward, the four pixels of a window are summed in registers, and only the largest is stored. Backward, only that one
has a gradient, and none where a ReLU cut it off. Skipping the zeros leaves about an eighth of the arithmetic.
"""

from outagefl.simulation.training.kernels.language import fma, if_above, kernel, load, splat, store, store_first
from outagefl.simulation.training.kernels.layouts import LANES, Floats, Pooled


@kernel
def _window(layer: Pooled, corner: Floats, channel: int, place: int) -> None:
    """LANES channels of the output at a ``place``, from the input at the window's ``corner``."""
    span = layer.span
    c0 = c1 = c2 = c3 = load(layer.bias + channel)
    for row in range(layer.kernel_rows):
        weights = layer.by_block + (channel * layer.kernel_rows + row * LANES) * span
        x0 = corner + row * layer.row_stride
        x1 = x0 + layer.inputs
        x2 = x0 + layer.row_stride
        x3 = x2 + layer.inputs
        for k in range(span):
            weight = load(weights + k * LANES)
            c0 = fma(splat(x0[k]), weight, c0)
            c1 = fma(splat(x1[k]), weight, c1)
            c2 = fma(splat(x2[k]), weight, c2)
            c3 = fma(splat(x3[k]), weight, c3)
    winner = if_above(c1, c0, splat(1), splat(0))  # the first of equals, as in torch
    top = if_above(c1, c0, c1, c0)
    winner = if_above(c2, top, splat(2), winner)
    top = if_above(c2, top, c2, top)
    store_first(layer.winners + place, if_above(c3, top, splat(3), winner), layer.outputs - channel)
    store_first(layer.y + place, if_above(c3, top, c3, top), layer.outputs - channel)


def forward(layer: Pooled) -> None:
    """Write ``y`` and ``winners``."""
    for image in range(layer.images):
        for channel in range(0, layer.outputs, LANES):
            for row in range(layer.height):
                for column in range(layer.width):
                    corner = image * layer.image_stride + 2 * (row * layer.row_stride + column * layer.inputs)
                    place = ((image * layer.height + row) * layer.width + column) * layer.outputs + channel
                    _window(layer, layer.x + corner, channel, place)


@kernel
def _list_slopes(layer: Pooled, image: int, channel: int) -> int:
    """List a channel's gradients that are not 0, with where their inputs begin, then a 0. Returns their number."""
    slopes, corners = layer.slopes, layer.corners
    down, right = layer.row_stride, layer.inputs
    place = image * layer.height * layer.width * layer.outputs + channel
    count = 0
    sums = 0.0
    for row in range(layer.height):
        for column in range(layer.width):
            winner = int(layer.winners[place])
            slope = layer.y_gradient[place]
            slopes[count] = slope
            corners[count] = (2 * row + (winner >> 1)) * down + (2 * column + (winner & 1)) * right
            count += slope != 0  # without a branch, which could not be predicted
            sums += slope
            place += layer.outputs
    slopes[count] = 0
    corners[count] = 0
    layer.bias_gradient[channel] += sums
    return count


def backward(layer: Pooled) -> None:
    """Add to the gradients of the weights, the bias and, if it ``passes_on``, the input."""
    slopes, corners = layer.slopes, layer.corners
    for image in range(layer.images):
        for channel in range(layer.outputs):
            count = _list_slopes(layer, image, channel)
            for row in range(layer.kernel_rows):
                for k in range(0, layer.span, LANES):
                    in_image = image * layer.image_stride + row * layer.row_stride + k
                    in_weights = (channel * layer.kernel_rows + row) * layer.padded_span + k
                    x = layer.x + in_image
                    even = odd = splat(0)
                    for i in range(0, count, 2):
                        even = fma(splat(slopes[i]), load(x + corners[i]), even)
                        odd = fma(splat(slopes[i + 1]), load(x + corners[i + 1]), odd)
                    target = layer.weight_gradient + in_weights
                    store(target, load(target) + (even + odd))
                    if layer.passes_on:
                        weight = load(layer.by_row + in_weights)
                        before = layer.x_gradient + in_image
                        for i in range(count):
                            store(before + corners[i], fma(splat(slopes[i]), weight, load(before + corners[i])))


EXPORTS = (forward, backward)
