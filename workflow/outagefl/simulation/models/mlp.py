"""A multi-layer perceptron with layer normalisation, as in the DFL-AA paper (its section VI)."""

from math import prod

from torch import nn

from outagefl.simulation.models._size import require_weights


def build(image_shape: tuple[int, int, int], classes: int, *, hidden: list[int], dropout: float = 0) -> nn.Module:
    """A network from images (B, C, H, W) to logits (B, classes); ``image_shape`` is (H, W, C).

    Per entry of ``hidden``: a linear layer without bias, layer normalisation, ReLU; then dropout of this probability,
    if above 0, and the linear head. The paper has hidden 256, 256 and dropout 0.1: 279,343 parameters for images of
    28×28 and 47 classes.
    """
    layers: list[nn.Module] = [nn.Flatten()]
    size = prod(image_shape)
    require_weights(size, [*hidden, classes][0], "hidden")
    require_weights([size, *hidden][-1], classes, "hidden")
    for units in hidden:
        layers += [nn.Linear(size, units, bias=False), nn.LayerNorm(units), nn.ReLU()]
        size = units
    drop = [nn.Dropout(dropout)] if dropout else []
    return nn.Sequential(*layers, *drop, nn.Linear(size, classes))
