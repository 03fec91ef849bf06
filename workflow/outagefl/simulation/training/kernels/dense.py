"""Train and evaluate a dense network.

Kernels identify a batch by ``start``, its first position in ``net.chosen``, and ``images``, its number of samples.
"""

import math

from numpy import float32

from outagefl.simulation.training.kernels import layers, matrices
from outagefl.simulation.training.kernels.language import (
    exp,
    if_above,
    kernel,
    load,
    load_bytes,
    load_first,
    nth,
    prefetch,
    splat,
    store,
    total,
)
from outagefl.simulation.training.kernels.layouts import ABSENT, LANES, LAYER_NORM, LINEAR, RELU, Bytes, Dense
from outagefl.simulation.training.kernels.matrices import padded
from outagefl.simulation.training.kernels.updates import update

CACHE_LINE = 64  # bytes


@kernel
def _to_planes(pixels: Bytes, planes: Bytes, area: int, channels: int) -> None:
    """Reorder an image from (H, W, C) to (C, H, W)."""
    if channels == 3:  # with a known stride the loop is vectorised
        for i in range(area):
            for channel in range(3):
                planes[channel * area + i] = pixels[3 * i + channel]
        return
    for channel in range(channels):
        for i in range(area):
            planes[channel * area + i] = pixels[i * channels + channel]


@kernel
def _gather(net: Dense, start: int, images: int, width: int) -> None:
    """Normalise the batch's pixels into the input strips."""
    chosen = net.chosen + start
    scale, shift = net.scale, net.shift
    for image in range(images):
        for byte in range(0, width, CACHE_LINE):
            prefetch(net.pixels + chosen[image] * width + byte)
    for image in range(padded(images)):
        pixels = net.pixels + chosen[min(image, images - 1)] * width
        if net.channels > 1 or width % LANES:  # the last vector must not read past the end of the data set
            _to_planes(pixels, net.planes, width // net.channels, net.channels)
            pixels = net.planes
        strips = net.input_strips + image * LANES
        for i in range(0, width, LANES):
            store(strips + i * padded(images), load_bytes(pixels + i) * load(scale + i) + load(shift + i))


@kernel
def _gather_floats(net: Dense, start: int, images: int, width: int) -> None:
    """Copy the batch's float32 samples into the input strips."""
    chosen = net.chosen + start
    lanes = padded(images)
    whole = width - width % LANES
    for image in range(lanes):
        sample = net.floats + chosen[min(image, images - 1)] * width
        strips = net.input_strips + image * LANES
        for i in range(0, whole, LANES):
            store(strips + i * lanes, load(sample + i))
        if whole < width:  # the last vector must not read past the end of the data set
            store(strips + whole * lanes, load_first(sample + whole, width - whole))


@kernel
def forward_layers(net: Dense, start: int, images: int, trains: bool) -> None:
    """Take a batch from the input of the first dense layer to the logits."""
    for place in range(net.depth):
        layer = nth(net.layers, place)
        count = padded(images) * layer.inputs
        if layer.kind == LINEAR:
            layers.linear_forward(net, layer, images)
        elif layer.kind == LAYER_NORM:
            layers.norm_forward(net, layer, images)
        elif layer.kind == RELU:
            layers.gate(layer.x, layer.x, layer.y, count)
        elif trains:
            matrices.rows_to_strips(layer.masks + start * layer.inputs, net.strips, images, layer.inputs)
            matrices.strips_to_panels(net.strips, layer.kept, images, layer.inputs)
            layers.multiply(layer.x, layer.kept, layer.y, count)
        else:
            for i in range(0, count, LANES):
                store(layer.y + i, load(layer.x + i))
        if layer.bias != ABSENT:
            layers.bias_forward(net, layer, images)


@kernel
def _forward(net: Dense, start: int, images: int, trains: bool) -> None:
    first = nth(net.layers, 0)
    if net.has_features:
        matrices.rows_to_strips(net.features + start * first.inputs, net.input_strips, images, first.inputs)
    elif net.has_floats:
        _gather_floats(net, start, images, first.inputs)
    else:
        _gather(net, start, images, first.inputs)
    matrices.strips_to_panels(net.input_strips, first.x, images, first.inputs)
    forward_layers(net, start, images, trains)


@kernel
def cross_entropy(net: Dense, start: int, images: int, trains: bool) -> None:
    """In training, write the mean loss's gradient to ``net.slopes``. In evaluation, add to ``net.totals``."""
    last = nth(net.layers, net.depth - 1)
    classes = last.outputs
    for image in range(0, images, LANES):
        logits = last.y + image * classes
        slopes = net.slopes + image * classes
        top = load(logits)
        answer = sums = splat(0)
        for i in range(1, classes):
            logit = load(logits + i * LANES)
            answer = if_above(logit, top, splat(i), answer)
            top = if_above(logit, top, logit, top)
        for i in range(classes):
            power = exp(load(logits + i * LANES) - top)
            store(slopes + i * LANES, power)
            sums += power
        chosen = net.chosen + start + image
        used = min(LANES, images - image)
        if trains:
            shares = net.spare
            store(shares, splat(0))
            for lane in range(used):
                shares[lane] = float32(1 / images)
            for i in range(classes):
                store(slopes + i * LANES, load(slopes + i * LANES) / sums * load(shares))
            for lane in range(used):
                slopes[net.labels[chosen[lane]] * LANES + lane] -= shares[lane]
        else:
            answers, tops, divisors = net.spare, net.spare + LANES, net.spare + 2 * LANES
            store(answers, answer)
            store(tops, top)
            store(divisors, sums)
            for lane in range(used):
                label = net.labels[chosen[lane]]
                net.totals[0] += answers[lane] == label
                net.totals[1] += tops[lane] - logits[label * LANES + lane] + math.log(divisors[lane])


@kernel
def backward(net: Dense, images: int) -> None:
    """Compute the dense layers' gradients. Any convolutions then find their output's gradient in ``net.slopes``."""
    for place in range(net.depth - 1, -1, -1):
        layer = nth(net.layers, place)
        count = padded(images) * layer.inputs
        if layer.bias != ABSENT:
            layers.sum_over_images(net, net.slopes, images, layer.outputs, layer.bias)
        if layer.kind == LINEAR:
            strips = net.input_strips
            if place or net.front:
                strips = net.strips
                matrices.panels_to_strips(layer.x, strips, images, layer.inputs)
            layers.linear_backward(net, layer, images, strips, place > net.first_trained)
        elif layer.kind == LAYER_NORM:
            layers.norm_backward(net, layer, images)
        elif layer.kind == RELU:
            layers.gate(net.slopes, layer.y, net.slopes, count)
        else:
            layers.multiply(net.slopes, layer.kept, net.slopes, count)
        if place == net.first_trained:
            return


def train(net: Dense) -> None:
    """Take a step on each batch."""
    start = 0
    for step in range(net.steps):
        images = net.sizes[step]
        _forward(net, start, images, True)
        cross_entropy(net, start, images, True)
        backward(net, images)
        update(net)
        start += images


def sum_model(net: Dense) -> None:
    """Write the sum of the model's parameters to ``net.model_sum``."""
    whole = net.parameters - net.parameters % LANES
    sums = load_first(net.model + whole, net.parameters - whole)
    for i in range(0, whole, LANES):
        sums += load(net.model + i)
    net.model_sum = total(sums)


def measure(net: Dense) -> None:
    """Add the number of correct predictions and the losses of all batches to ``net.totals``."""
    start = 0
    for step in range(net.steps):
        images = net.sizes[step]
        _forward(net, start, images, False)
        cross_entropy(net, start, images, False)
        start += images


EXPORTS = (train, sum_model, measure)
