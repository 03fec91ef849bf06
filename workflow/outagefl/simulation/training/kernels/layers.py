"""Forward and backward passes of dense layers over a batch in panels.

A backward pass finds the gradient of its output in ``net.slopes``, and leaves that of its input there.
"""

from outagefl.simulation.training.kernels.language import (
    fma,
    if_above,
    kernel,
    load,
    load_first,
    prefetch,
    root,
    splat,
    store,
    total,
)
from outagefl.simulation.training.kernels.layouts import ABSENT, LANES, STRIPE, Dense, Floats, Layer
from outagefl.simulation.training.kernels.matrices import padded, product
from outagefl.simulation.training.kernels.updates import is_plain, plain_step

WIDE = 1024  # from this many inputs on, a column of a linear layer's weights no longer stays in the cache
ROWS_AHEAD = 8  # the rows of a stripe lie too far apart for the processor to fetch them ahead by itself


@kernel
def bias_forward(net: Dense, layer: Layer, images: int) -> None:
    """Add the bias to the output."""
    bias = net.model + layer.bias
    for image in range(0, images, LANES):
        y = layer.y + image * layer.outputs
        for i in range(layer.outputs):
            store(y + i * LANES, load(y + i * LANES) + splat(bias[i]))


@kernel
def sum_over_images(net: Dense, panels: Floats, images: int, width: int, parameter: int) -> None:
    """Sum panels over the batch into the gradient at the offset ``parameter``. With plain SGD, also take the step."""
    gradient = net.gradient + parameter
    for i in range(width):
        sums = splat(0)
        for image in range(0, images, LANES):
            sums += load(panels + image * width + i * LANES)
        gradient[i] = total(sums)
    if is_plain(net):
        plain_step(net, parameter, width)


@kernel
def linear_forward(net: Dense, layer: Layer, images: int) -> None:
    """Compute Y = W X for the weights W (m, n)."""
    m, n = layer.outputs, layer.inputs
    weight = net.model + layer.weight
    product(m, n, padded(images), weight, n, 1, layer.x, n * LANES, layer.y, LANES, m * LANES, False, 0, 0)


@kernel
def _copy_stripe(weights: Floats, rows: int, stride: int, width: int, stripe: Floats) -> None:
    for row in range(rows):
        for i in range(0, width, LANES):
            prefetch(weights + (row + ROWS_AHEAD) * stride + i)
            store(stripe + row * STRIPE + i, load_first(weights + row * stride + i, width - i))


@kernel
def linear_backward(net: Dense, layer: Layer, images: int, strips: Floats, passes_on: bool) -> None:
    """Compute ∇W = G Xᵀ, where G is the output's gradient and ``strips`` holds the input X.

    With ``passes_on``, also compute ∇X = Wᵀ G. With plain SGD, the weights are updated instead of storing ∇W.
    """
    m, n = layer.outputs, layer.inputs
    lanes = padded(images)
    weight = net.model + layer.weight
    slopes = net.slopes
    by_output = net.spare  # G as (m, lanes)
    copy = net.spare + m * lanes  # a copy of G in panels, because the product overwrites the original
    for image in range(0, images, LANES):
        for i in range(m):
            slope = load(slopes + image * m + i * LANES)
            store(by_output + i * lanes + image, slope)
            store(copy + image * m + i * LANES, slope)
    target = weight if is_plain(net) else net.gradient + layer.weight
    step = is_plain(net), -net.rate, net.weight_decay
    is_wide = passes_on and n >= WIDE
    for first in range(0, n if is_wide else 1, STRIPE):  # a narrow layer is one stripe
        width = min(STRIPE, n - first) if is_wide else n
        if is_wide:
            _copy_stripe(weight + first, m, n, width, net.stripe)
        if passes_on:
            columns, stride = (net.stripe, STRIPE) if is_wide else (weight, n)
            of_inputs = slopes + first * LANES
            product(width, m, lanes, columns, 1, stride, copy, m * LANES, of_inputs, LANES, n * LANES, False, 0, 0)
        x = strips + first * lanes
        product(m, images, width, by_output, lanes, 1, x, lanes * LANES, target + first, n, LANES, *step)


@kernel
def norm_forward(net: Dense, layer: Layer, images: int) -> None:
    """Compute LayerNorm, except for the bias, which ``bias_forward`` adds."""
    width = layer.inputs
    for image in range(0, images, LANES):
        x = layer.x + image * width
        y = layer.y + image * width
        kept = layer.kept + image * (width + 1)
        sums = squares = splat(0)
        for i in range(width):
            sums += load(x + i * LANES)
        mean = sums / splat(width)
        for i in range(width):
            centred = load(x + i * LANES) - mean
            squares = fma(centred, centred, squares)
        factor = splat(1) / root(squares / splat(width) + splat(layer.eps))
        store(kept + width * LANES, factor)
        for i in range(width):
            normal = (load(x + i * LANES) - mean) * factor
            store(kept + i * LANES, normal)
            store(y + i * LANES, normal if layer.weight == ABSENT else normal * splat(net.model[layer.weight + i]))


@kernel
def norm_backward(net: Dense, layer: Layer, images: int) -> None:
    """Compute ∇x = (h − mean(h) − x̂ mean(h x̂)) / σ and ∇w = Σ g x̂, where g is the output's gradient and h = w g."""
    width = layer.inputs
    for image in range(0, images, LANES):
        slopes = net.slopes + image * width
        of_weight = net.spare + image * width
        kept = layer.kept + image * (width + 1)
        sums = products = splat(0)
        for i in range(width):
            slope = load(slopes + i * LANES)
            normal = load(kept + i * LANES)
            if layer.weight != ABSENT:
                store(of_weight + i * LANES, slope * normal)
                slope = slope * splat(net.model[layer.weight + i])
                store(slopes + i * LANES, slope)
            sums += slope
            products = fma(slope, normal, products)
        factor = load(kept + width * LANES)
        for i in range(width):
            explained = fma(load(kept + i * LANES), products / splat(width), sums / splat(width))
            store(slopes + i * LANES, (load(slopes + i * LANES) - explained) * factor)
    if layer.weight != ABSENT:
        sum_over_images(net, net.spare, images, width, layer.weight)


@kernel
def gate(source: Floats, by: Floats, target: Floats, count: int) -> None:
    """Copy ``source`` where ``by`` is positive, and write 0 elsewhere. This serves both passes of ReLU."""
    for i in range(0, count, LANES):
        store(target + i, if_above(load(by + i), splat(0), load(source + i), splat(0)))


@kernel
def multiply(source: Floats, by: Floats, target: Floats, count: int) -> None:
    """Multiply element by element. This serves both passes of dropout."""
    for i in range(0, count, LANES):
        store(target + i, load(source + i) * load(by + i))
