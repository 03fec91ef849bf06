"""The convolutional networks of the FedSWE paper (its Table 5) and of the SFG paper."""

from math import prod

from torch import nn

from outagefl.errors import ConfigError

HALVES_IMAGES = True

OPTION_SCHEMA = {
    "kernel": {"type": "integer", "minimum": 1, "maximum": 31, "description": "side length of the convolutions"},
    "padding": {"type": "integer", "minimum": 0, "maximum": 15, "description": "pixels of zeros around their inputs"},
}


def build(
    image_shape: tuple[int, ...],
    classes: int,
    *,
    channels: list[int],
    hidden: list[int],
    dropout: float = 0,
    kernel: int = 3,
    padding: int = 1,
) -> nn.Module:
    """Build a network that maps images (B, C, H, W) to logits (B, classes).

    Each convolution is followed by 2×2 max-pooling and ReLU. FedSWE puts ReLU before the pooling. Both are
    monotone, so the order changes neither outputs nor gradients, but ReLU costs only a quarter after the pooling.

    FedSWE's networks all have the channels [32, 32]:

    - SVHN: hidden [128], 273,706 parameters;
    - CIFAR-10: hidden [256, 64], 551,786 parameters;
    - CINIC-10: hidden [512, 256] and dropout 0.2, 1,193,130 parameters.

    SFG's has the channels [32, 64], hidden [512], kernel 5 and padding 0: 878,538 parameters on CIFAR-10.

    Args:
        image_shape: The shape of one image, (H, W, C).
        classes: The number of outputs.
        channels: The number of output channels of each convolution.
        hidden: The width of each hidden linear layer, which is followed by ReLU.
        dropout: The probability of dropout before every linear layer.
        kernel: The side length of the convolutions.
        padding: The pixels of zeros around the input of each convolution.

    Raises:
        ConfigError: The images are too small for the convolutions, or there are none for their options.
    """
    # Without convolutions, the samples may have any shape.
    height, width, depth = image_dimensions(image_shape) if channels else (1, 1, prod(image_shape))
    require_halvings((height, width, depth), channels)
    options = f"model: kernel {kernel} and padding {padding}"
    if not channels and (kernel, padding) != (3, 1):
        raise ConfigError(f"{options} have no effect; expected at least one entry in model.channels")
    border = kernel - 1 - 2 * padding  # the pixels that a convolution takes off a side's length
    layers: list[nn.Module] = []
    for number, channel in enumerate(channels, start=1):
        if min(height, width) < border + 2:
            raise ConfigError(
                f"{options} need inputs of at least {border + 2}×{border + 2}, but convolution {number} gets "
                f"{height}×{width}; expected larger images, a smaller kernel or more padding"
            )
        layers += [nn.Conv2d(depth, channel, kernel, padding=padding), nn.MaxPool2d(2), nn.ReLU()]
        height, width, depth = (height - border) // 2, (width - border) // 2, channel
    layers.append(nn.Flatten())
    drop = [nn.Dropout(dropout)] if dropout else []
    size = height * width * depth
    for units in hidden:
        layers += [*drop, nn.Linear(size, units), nn.ReLU()]
        size = units
    return nn.Sequential(*layers, *drop, nn.Linear(size, classes))


def image_dimensions(shape: tuple[int, ...]) -> tuple[int, int, int]:
    """Return the height, width and channels of 8-bit images (H, W, C) or floats (C, H, W); else raise ConfigError."""
    if len(shape) != 3:
        raise ConfigError(
            f"model: a convolutional network got samples of shape {tuple(shape)}; expected images, or another model, "
            "such as mlp for vectors or lstm for sequences"
        )
    height, width, depth = (*shape[1:], shape[0]) if getattr(shape, "is_as_passed", False) else shape
    return height, width, depth


def require_halvings(image_shape: tuple[int, int, int], channels: list[int]) -> None:
    """Raise ConfigError unless images of ``image_shape`` (H, W, C) can be halved once per entry of ``channels``."""
    height, width, _ = image_shape
    if min(height, width) < 2 ** len(channels):
        raise ConfigError(
            f"model.channels: {list(channels)} halves images of {height}×{width} {len(channels)} times; "
            f"expected at most {min(height, width).bit_length() - 1} entries"
        )
