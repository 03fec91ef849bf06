"""The backward pass of a convolution with max-pooling and ReLU, for one image.

Only the winner of each pooling window has a gradient, and only if the ReLU's output was positive. Skipping the zeros
leaves about an eighth of the arithmetic. The remaining gradients of each output channel are therefore first collected
in a list, each with the offset of its input patch. A patch is read as whole vectors, in groups of three, or a
whole 5 × 5 square at once where the registers hold it.

``first_convolution`` has the backward pass of a network's first layer.
"""

from outagefl.simulation.training.kernels.language import (
    IS_WIDE,
    add_product,
    fma,
    kernel,
    load,
    local_vectors,
    nth,
    prefetch,
    splat,
    store,
    total,
)
from outagefl.simulation.training.kernels.layouts import (
    ABSENT,
    CUT_OFF,
    GROUP,
    LANES,
    Bytes,
    Convolution,
    Floats,
    Ints,
    Offsets,
)

SIDE = 5
SQUARE = SIDE * SIDE


@kernel
def clear(numbers: Floats, count: int) -> None:
    """Set ``count`` numbers to 0. The count must be a multiple of LANES."""
    for i in range(0, count, LANES):
        store(numbers + i, splat(0))


@kernel
def begin_batch(layer: Convolution, model: Floats, passes_on: bool) -> None:
    """Zero the layer's gradients. If its input needs a gradient (``passes_on``), copy its weights into patch layout."""
    patch = layer.patch_vectors * LANES
    padded_outputs = nth(layer.maps, 1).blocks * LANES
    clear(layer.weight_gradient, padded_outputs * patch)
    clear(layer.bias_gradient, padded_outputs)
    if passes_on:
        taps, slots = layer.taps, layer.tap_slots
        for channel in range(layer.outputs):
            weights = model + layer.weight + channel * taps
            by_patch = layer.by_patch + channel * patch
            for tap in range(taps):
                by_patch[slots[tap]] = weights[tap]


@kernel
def end_batch(layer: Convolution, gradient: Floats) -> None:
    """Copy the layer's accumulated gradients into the gradient of the whole model."""
    taps, slots = layer.taps, layer.tap_slots
    for channel in range(layer.outputs):
        sums = layer.weight_gradient + channel * layer.patch_vectors * LANES
        target = gradient + layer.weight + channel * taps
        for tap in range(taps):
            target[tap] = sums[slots[tap]]
        if layer.bias != ABSENT:
            gradient[layer.bias + channel] = layer.bias_gradient[channel]


@kernel
def _list_slopes(layer: Convolution, y_gradient: Floats, winners: Bytes, slopes: Floats, corners: Offsets) -> int:
    """List a channel's gradients that pass the ReLU, followed by a vector of zeros, and return their number.

    The list runs down the columns, so that consecutive entries do not write to the same row of the input's gradient.
    """
    target = nth(layer.maps, 1)
    height, width, down = target.height, target.width, target.row_stride
    source = nth(layer.maps, 0)
    window_down, window_right = 2 * source.row_stride, 2 * source.pixel_stride
    in_window = layer.winner_offsets
    count = 0
    for column in range(width):
        for row in range(height):
            winner = winners[(row * width + column) * LANES]
            slopes[count] = y_gradient[row * down + column * LANES]
            corners[count] = row * window_down + column * window_right + in_window[winner]
            count += winner < CUT_OFF  # avoids a branch that the processor could not predict
    store(slopes + count, splat(0))
    return count


@kernel
def _add_group(
    x: Floats,
    x_gradient: Floats,
    offsets: Ints,
    slopes: Floats,
    corners: Offsets,
    count: int,
    weights: Floats,
    sums: Floats,
) -> None:
    """For one group of a patch, add a channel's terms to the gradients of the weights (``sums``) and the input."""
    x0, x1, x2 = x + offsets[0], x + offsets[1], x + offsets[2]
    g0, g1, g2 = x_gradient + offsets[0], x_gradient + offsets[1], x_gradient + offsets[2]
    weight0, weight1, weight2 = load(weights), load(weights + LANES), load(weights + 2 * LANES)
    sum0, sum1, sum2 = load(sums), load(sums + LANES), load(sums + 2 * LANES)
    for i in range(count):
        slope, corner = splat(slopes[i]), corners[i]
        sum0 = fma(slope, load(x0 + corner), sum0)
        sum1 = fma(slope, load(x1 + corner), sum1)
        sum2 = fma(slope, load(x2 + corner), sum2)
        store(g0 + corner, fma(slope, weight0, load(g0 + corner)))
        store(g1 + corner, fma(slope, weight1, load(g1 + corner)))
        store(g2 + corner, fma(slope, weight2, load(g2 + corner)))
    store(sums, sum0)
    store(sums + LANES, sum1)
    store(sums + 2 * LANES, sum2)


@kernel
def _add_square_to_weights(x: Floats, down: int, slopes: Floats, corners: Offsets, count: int, sums: Floats) -> None:
    """Add a channel's terms to the gradient of its weights, for one block of inputs."""
    square = local_vectors()
    for j in range(SQUARE):
        store(square + j * LANES, load(sums + j * LANES))
    for i in range(count):
        slope, patch = splat(slopes[i]), x + corners[i]
        for row in range(SIDE):
            for column in range(SIDE):
                add_product(square + (row * SIDE + column) * LANES, slope, load(patch + row * down + column * LANES))
    for j in range(SQUARE):
        store(sums + j * LANES, load(square + j * LANES))


@kernel
def _add_square_to_input(
    x_gradient: Floats, down: int, slopes: Floats, corners: Offsets, count: int, weights: Floats
) -> None:
    """Add a channel's terms to the gradient of one block of inputs."""
    square = local_vectors()
    for j in range(SQUARE):
        store(square + j * LANES, load(weights + j * LANES))
    for i in range(count):
        slope, patch = splat(slopes[i]), x_gradient + corners[i]
        for row in range(SIDE):
            for column in range(SIDE):
                add_product(patch + row * down + column * LANES, slope, load(square + (row * SIDE + column) * LANES))


@kernel
def _add_squares(layer: Convolution, x: Floats, first: int, lanes: int) -> None:
    """Add the listed terms of a block of channels. The two gradients take turns, so that each stays in the cache."""
    source = nth(layer.maps, 0)
    down = source.row_stride
    for block in range(source.blocks):
        start = block * source.block_stride
        for turn in range(2):
            for lane in range(lanes):
                listed = lane * layer.list_room
                terms = layer.slopes + listed, layer.corners + listed, layer.counts[lane]
                place = ((first + lane) * layer.patch_vectors + block * SQUARE) * LANES
                if turn == 0:
                    _add_square_to_weights(x + start, down, *terms, layer.weight_gradient + place)
                else:
                    _add_square_to_input(source.gradient + start, down, *terms, layer.by_patch + place)


@kernel
def _sum_slopes(slopes: Floats, count: int) -> float:
    sums = splat(0)
    for i in range(0, count, LANES):
        sums += load(slopes + i)
    result: float = total(sums)
    return result


@kernel
def backward(layer: Convolution, x: Floats, y_gradient: Floats, winners: Bytes) -> None:
    """Add one image's terms to the gradients of the weights and the bias, and write the gradient of its input."""
    source, target = nth(layer.maps, 0), nth(layer.maps, 1)
    room, vectors = layer.list_room, layer.patch_vectors
    slopes, corners, counts = layer.slopes, layer.corners, layer.counts
    x_gradient = source.gradient
    for i in range(0, source.size, LANES):
        prefetch(x + i)
        store(x_gradient + i, splat(0))
    for block in range(target.blocks):
        first = block * LANES
        lanes = min(LANES, layer.outputs - first)
        of_block = y_gradient + target.origin + block * target.block_stride
        winners_of_block = winners + first * target.height * target.width
        for lane in range(lanes):
            listed = lane * room
            counts[lane] = _list_slopes(
                layer, of_block + lane, winners_of_block + lane, slopes + listed, corners + listed
            )
        for lane in range(lanes):
            layer.bias_gradient[first + lane] += _sum_slopes(slopes + lane * room, counts[lane])
        if IS_WIDE and layer.kernel_columns == SIDE and layer.taps == SQUARE * source.channels:
            _add_squares(layer, x, first, lanes)
            continue
        for group in range(0, vectors, GROUP):
            offsets = layer.vector_offsets + group
            for lane in range(lanes):
                listed = lane * room
                place = ((first + lane) * vectors + group) * LANES
                weights, sums = layer.by_patch + place, layer.weight_gradient + place
                _add_group(x, x_gradient, offsets, slopes + listed, corners + listed, counts[lane], weights, sums)
