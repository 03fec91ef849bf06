"""The C structures through which Python and the kernels talk. In both, ``int`` is int64 and ``float`` is float32.

Kernels compute on vectors of LANES numbers. A batch of b images with n features each has three layouts:

- rows: (b, n), as in torch.
- panels: (⌈b / LANES⌉, n, LANES). A vector holds one feature of LANES images. Spare lanes repeat the last image.
- strips: (⌈n / LANES⌉, b rounded up to LANES, LANES). A vector holds LANES features of one image.
"""

from ctypes import Structure, c_float, c_int64, c_void_p
from typing import Annotated, Any, TypeAlias, TypeVar

LANES = 16
LINEAR, LAYER_NORM, RELU, DROPOUT = range(4)
ABSENT = -1  # in place of the offset of a parameter that a layer lacks

# Pointers in a kernel, addresses in Python
Floats: TypeAlias = Annotated[Any, "float32"]
Doubles: TypeAlias = Annotated[Any, "float64"]
Ints: TypeAlias = Annotated[Any, "int64"]
Bytes: TypeAlias = Annotated[Any, "uint8"]
Layers: TypeAlias = Annotated[Any, "Layer"]

Declared = TypeVar("Declared", bound=type[Structure])


def _laid_out(structure: Declared) -> Declared:
    numbers: dict[type, Any] = {int: c_int64, float: c_float}
    structure._fields_ = [(name, numbers.get(kind, c_void_p)) for name, kind in structure.__annotations__.items()]
    return structure


@_laid_out
class Layer(Structure):
    """A dense layer."""

    kind: int
    inputs: int
    outputs: int
    weight: int  # offset in a model
    bias: int
    eps: float
    x: Floats  # input, panels
    y: Floats  # output, panels
    kept: Floats  # for the backward pass, panels: dropout's mask, or LayerNorm's normalised input and 1 / σ
    masks: Floats  # dropout's for all images of the call, rows


@_laid_out
class Dense(Structure):
    """Dense layers, their optimiser, and what to train or measure them on."""

    layers: Layers
    depth: int
    parameters: int
    front: int  # how many parameters belong to convolutions before the dense layers

    model: Floats
    gradient: Floats
    state: Floats  # the optimiser's
    has_term: int
    term: Floats  # joins the clipped gradient

    is_adam: int
    is_nesterov: int
    momentum: float
    weight_decay: float
    clip_norm: float  # infinite for none
    rate: float
    steps_done: int

    steps: int
    sizes: Ints  # of the batches
    chosen: Ints  # the images of all batches
    labels: Ints  # of the data set
    has_features: int
    features: Floats  # the input as rows; else it is made of the pixels
    pixels: Bytes  # of the data set, (images, H, W, C)
    channels: int
    scale: Floats  # normalisation of each feature
    shift: Floats

    feature_gradient: Floats  # result where there is a front, rows
    model_sum: float
    totals: Doubles  # result of measuring: right answers and the sum of the losses

    # Scratch memory
    planes: Bytes  # an image, (C, H, W)
    input_strips: Floats
    strips: Floats
    slopes: Floats  # the gradient of a layer's output, panels
    spare: Floats


@_laid_out
class Pooled(Structure):
    """A convolution with max-pooling. Images are (b, H, W, C), so a row of a kernel meets consecutive numbers."""

    images: int
    inputs: int  # channels
    outputs: int
    height: int  # of the output
    width: int
    kernel_rows: int
    span: int  # the numbers in a row of a kernel
    padded_span: int  # rounded up to LANES
    row_stride: int  # of the input
    image_stride: int

    x: Floats  # with its padding, and LANES numbers of room behind it
    by_block: Floats  # the weights, (⌈outputs / LANES⌉, kernel_rows, span, LANES)
    bias: Floats  # filled up to a multiple of LANES
    y: Floats
    winners: Floats  # which pixel of its window each output is, 0 to 3

    passes_on: int
    by_row: Floats  # the weights, (outputs, kernel_rows, padded_span), filled up with zeros
    y_gradient: Floats
    x_gradient: Floats
    weight_gradient: Floats  # as by_row
    bias_gradient: Floats

    # Scratch memory, for height × width + 1 numbers each
    slopes: Floats
    corners: Ints


@_laid_out
class Chunked(Structure):
    """Models to add up chunk by chunk."""

    count: int
    rows: Ints  # the models' addresses
    length: int
    chunk: int  # numbers in each but the last
    chunks: int
    shares: Floats  # (count, chunks)
    out: Floats
