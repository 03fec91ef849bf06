"""Train and evaluate a convolutional network. This module exports the same functions as ``dense``.

Each image goes through all convolutions before the next one does, so its activations stay in the cache. The dense
layers then take the whole batch.
"""

from numpy import float32

from outagefl.simulation.training.kernels import (
    convolution,
    convolution_backward,
    dense,
    first_convolution,
    matrices,
    winograd,
)
from outagefl.simulation.training.kernels.language import kernel, load, nth, prefetch, store
from outagefl.simulation.training.kernels.layouts import ABSENT, LANES, Dense, FeatureMap, Floats
from outagefl.simulation.training.kernels.updates import is_plain, plain_step, update


@kernel
def _read_image(net: Dense, place: int, image: FeatureMap, frame: Floats) -> None:
    """Crop, flip and normalise the image ``net.chosen[place]``, and write it into its frame."""
    height, width, channels = image.height, image.width, image.channels
    pixels = net.pixels + net.chosen[place] * height * width * channels
    down = right = flips = 0
    if net.has_moves:
        down, right, flips = net.moves[3 * place], net.moves[3 * place + 1], net.moves[3 * place + 2]
    # The columns from `begin` to `end` show the image, and the others the padding of the crop.
    begin = min(width, max(0, right if flips else -right))
    end = max(begin, min(width, width + right if flips else width - right))
    step = -channels if flips else channels
    first_column = (width - 1 - begin if flips else begin) + right
    for channel in range(channels):
        scale, shift = net.scale[channel * height * width], net.shift[channel * height * width]
        padding = shift if net.pads_with_black else float32(0)
        for row in range(height):
            target = frame + image.origin + row * image.row_stride + channel
            shown_end = end if 0 <= row + down < height else begin
            source = pixels + ((row + down) * width + first_column) * channels + channel
            for column in range(begin):
                target[column * channels] = padding
            for column in range(begin, shown_end):
                target[column * channels] = float32(source[(column - begin) * step]) * scale + shift
            for column in range(shown_end, width):
                target[column * channels] = padding


@kernel
def _features_to_panel(net: Dense, features: FeatureMap, images: int, panel: Floats) -> None:
    """Flatten the last feature maps of up to LANES images into a panel, in torch's order (C, H, W)."""
    area = features.height * features.width
    by_image, by_channel = net.spare, net.spare + LANES * LANES
    for block in range(features.blocks):
        for pixel in range(area):
            source = features.values + block * features.block_stride + pixel * LANES
            for lane in range(LANES):
                store(by_image + lane * LANES, load(source + min(lane, images - 1) * features.size))
            matrices.transpose(by_image, by_channel)
            for lane in range(min(LANES, features.channels - block * LANES)):
                store(panel + ((block * LANES + lane) * area + pixel) * LANES, load(by_channel + lane * LANES))


@kernel
def _panel_to_gradients(net: Dense, features: FeatureMap, panel: Floats) -> None:
    """Convert a panel of gradients back to feature maps. Unused lanes repeat the last channel."""
    area = features.height * features.width
    by_image, by_channel = net.spare, net.spare + LANES * LANES
    for block in range(features.blocks):
        for pixel in range(area):
            for lane in range(LANES):
                channel = min(block * LANES + lane, features.channels - 1)
                store(by_channel + lane * LANES, load(panel + (channel * area + pixel) * LANES))
            matrices.transpose(by_channel, by_image)
            target = features.gradient + block * features.block_stride + pixel * LANES
            for lane in range(LANES):
                store(target + lane * features.size, load(by_image + lane * LANES))


@kernel
def _prepare_weights(net: Dense) -> None:
    for depth in range(net.convolution_count):
        layer = nth(net.convolutions, depth)
        convolution.pack_weights(layer, net.model)
        if layer.is_winograd:
            winograd.transform_weights(layer)


@kernel
def _forward(net: Dense, start: int, images: int, trains: bool) -> None:
    """Take a batch through all layers. In training, each image keeps its frames and winners for the backward pass."""
    last = net.convolution_count - 1
    pictures = nth(nth(net.convolutions, 0).maps, 0)
    features = nth(nth(net.convolutions, last).maps, 1)
    picture_bytes = pictures.height * pictures.width * pictures.channels
    first_dense = nth(net.layers, 0)
    for image in range(images):
        slot = image if trains else 0
        _read_image(net, start + image, pictures, pictures.values + slot * pictures.size)
        following = net.pixels + net.chosen[start + min(image + 1, images - 1)] * picture_bytes
        for byte in range(0, picture_bytes, dense.CACHE_LINE):
            prefetch(following + byte)
        for depth in range(last + 1):
            layer = nth(net.convolutions, depth)
            source, target = nth(layer.maps, 0), nth(layer.maps, 1)
            x = source.values + slot * source.size
            y = target.values + (image % LANES if depth == last else slot) * target.size
            winners = layer.winners + slot * layer.winner_count
            if layer.is_winograd:
                winograd.forward(layer, x, y, winners)
            else:
                convolution.forward(layer, x, y, winners)
        if image % LANES == LANES - 1 or image == images - 1:
            panel = first_dense.x + (image - image % LANES) * first_dense.inputs
            _features_to_panel(net, features, image % LANES + 1, panel)
    dense.forward_layers(net, start, images, trains)


@kernel
def _backward(net: Dense, images: int) -> None:
    dense.backward(net, images)
    last = net.convolution_count - 1
    features = nth(nth(net.convolutions, last).maps, 1)
    for depth in range(last + 1):
        convolution_backward.begin_batch(nth(net.convolutions, depth), net.model, depth > 0)
    for image in range(images):
        if image % LANES == 0:
            _panel_to_gradients(net, features, net.slopes + image * nth(net.layers, 0).inputs)
        for depth in range(last, -1, -1):
            layer = nth(net.convolutions, depth)
            source, target = nth(layer.maps, 0), nth(layer.maps, 1)
            y_gradient = target.gradient + (image % LANES if depth == last else 0) * target.size
            winners = layer.winners + image * layer.winner_count
            x = source.values + image * source.size
            if depth:
                convolution_backward.backward(layer, x, y_gradient, winners)
            else:
                first_convolution.backward(layer, x, y_gradient, winners)
    for depth in range(last + 1):
        layer = nth(net.convolutions, depth)
        convolution_backward.end_batch(layer, net.gradient)
        if is_plain(net):
            plain_step(net, layer.weight, layer.outputs * layer.taps)
            if layer.bias != ABSENT:
                plain_step(net, layer.bias, layer.outputs)


def train(net: Dense) -> None:
    """Take a step on each batch."""
    start = 0
    for step in range(net.steps):
        images = net.sizes[step]
        _prepare_weights(net)
        _forward(net, start, images, True)
        dense.cross_entropy(net, start, images, True)
        _backward(net, images)
        update(net)
        start += images


def measure(net: Dense) -> None:
    """Add the number of correct predictions and the losses of all batches to ``net.totals``."""
    _prepare_weights(net)
    start = 0
    for step in range(net.steps):
        images = net.sizes[step]
        _forward(net, start, images, False)
        dense.cross_entropy(net, start, images, False)
        start += images


EXPORTS = (train, dense.sum_model, measure)
