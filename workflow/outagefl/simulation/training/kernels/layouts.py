"""The C structures that Python passes to the kernels. In them, ``int`` is int64 and ``float`` is float32.

Kernels compute on vectors of LANES numbers. A batch of b images with n features each has three layouts:

- rows: (b, n), as in PyTorch.
- panels: (⌈b / LANES⌉, n, LANES). A vector holds one feature of LANES images. Spare lanes repeat the last image.
- strips: (⌈n / LANES⌉, b rounded up to LANES, LANES). A vector holds LANES features of one image.

Convolutions take one image at a time, in a *frame*: a feature map with the zero padding of the convolution that reads
it. An image's frame is (H, W, C). All later ones are (⌈C / LANES⌉, H, W, LANES), so a vector holds a *block* of LANES
channels of one pixel.

The *winner* of a 2 × 2 pooling window is the index, 0 to 3, of its largest pixel. *Slopes* are the gradients of the
loss with respect to a layer's outputs.
"""

from ctypes import Structure, c_float, c_int64, c_void_p
from typing import Annotated, Any, TypeAlias, TypeVar

LANES = 16
TILE = 6  # rows of a product that are summed at once: they take 12 of AVX2's 16 registers
TILE_POINTS = 36  # the most values in Winograd's transform of a tile
GROUP = 3  # vectors of a patch that the backward pass of a convolution takes at once
BAND = 32  # the most pooling windows whose patches the first convolution's backward pass copies at once
STRIPE = 96  # inputs of a wide linear layer that its backward pass takes at once: a multiple of TILE and LANES
CUT_OFF = 4  # stored in place of a pooling window's winner if the ReLU's output is 0
LINEAR, LAYER_NORM, RELU, DROPOUT = range(4)
ABSENT = -1  # stored in place of the offset of a parameter that a layer lacks

# These types are pointers in a kernel, and integer addresses in Python.
Floats: TypeAlias = Annotated[Any, "float32"]
Doubles: TypeAlias = Annotated[Any, "float64"]
Ints: TypeAlias = Annotated[Any, "int64"]
Offsets: TypeAlias = Annotated[Any, "int32"]
Bytes: TypeAlias = Annotated[Any, "uint8"]
Layers: TypeAlias = Annotated[Any, "Layer"]
Convolutions: TypeAlias = Annotated[Any, "Convolution"]
FeatureMaps: TypeAlias = Annotated[Any, "FeatureMap"]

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
    weight: int  # the weights' offset in a model
    bias: int
    eps: float
    x: Floats  # the input, in panels
    y: Floats  # the output, in panels
    kept: Floats  # panels kept for the backward pass: dropout's mask, or LayerNorm's normalised input and 1 / σ
    masks: Floats  # the dropout masks of all images in the call, in rows


@_laid_out
class Dense(Structure):
    """The arguments of a call: the network's layers, its optimiser, and the batches to train or evaluate on."""

    layers: Layers
    depth: int
    convolutions: Convolutions
    convolution_count: int
    parameters: int
    front: int  # how many parameters belong to convolutions before the dense layers

    model: Floats
    gradient: Floats
    state: Floats  # the optimiser's state
    has_term: int
    term: Floats  # added to the clipped gradient
    is_proximal: int  # if set, ``term`` holds an anchor, and mu (model − anchor) is added instead
    mu: float

    is_adam: int
    is_nesterov: int
    momentum: float
    weight_decay: float
    clip_norm: float  # infinite without clipping
    rate: float
    steps_done: int

    steps: int
    sizes: Ints  # the size of each batch
    chosen: Ints  # the sample indices of all batches
    labels: Ints  # the labels of the whole data set
    has_features: int
    features: Floats  # the input in rows; without it, the input is gathered from ``floats`` or ``pixels``
    has_floats: int
    floats: Floats  # the whole data set in rows, if its samples are float32
    pixels: Bytes  # the whole data set, if its samples are 8-bit images, (images, H, W, C)
    channels: int
    scale: Floats  # normalisation of each feature of an image, (C, H, W)
    shift: Floats
    has_moves: int  # whether to augment; networks without convolutions get augmented images as ``features`` instead
    moves: Ints  # for each chosen image: by how many rows and columns its crop is shifted, and whether it is flipped
    pads_with_black: int  # whether a crop is padded before normalisation, or with 0 after it

    model_sum: float
    totals: Doubles  # the result of an evaluation: the number of correct predictions and the sum of the losses

    # Scratch memory
    planes: Bytes  # an image, (C, H, W)
    input_strips: Floats
    strips: Floats
    slopes: Floats  # the gradient of a layer's output, in panels
    spare: Floats
    stripe: Floats  # STRIPE columns of a linear layer's weights

    first_trained: int  # the first layer with parameters, where the backward pass ends; ABSENT after convolutions


@_laid_out
class FeatureMap(Structure):
    """The input or output of a convolution, and the layout of its frame."""

    height: int  # without the padding
    width: int
    channels: int
    blocks: int
    pixel_stride: int
    row_stride: int
    block_stride: int
    origin: int  # the offset of the first pixel after the padding
    size: int  # the distance between the frames of two images

    values: Floats  # a frame for each image of a batch; the last map has LANES frames
    gradient: Floats  # one frame; the last map has LANES frames


@_laid_out
class Convolution(Structure):
    """A convolution with 2 × 2 max-pooling and ReLU.

    A *tap* is one weight of an output channel, in PyTorch's order. A *patch* is the part of the input from which one
    output pixel is computed, and its *corner* is its first element.
    """

    maps: FeatureMaps  # its input, then its output
    outputs: int  # the number of output channels
    taps: int
    span: int  # the taps in a row of the kernel
    weight: int  # the weights' offset in a model
    bias: int
    is_winograd: int
    kernel_columns: int

    tap_offsets: Ints  # each tap's offset from the corner of a patch, in the input's frame
    patch_vectors: int  # the vectors that cover a patch: an even number in the first layer, else a multiple of GROUP
    vector_offsets: Ints  # each of these vectors' offset from the corner of the patch
    tap_slots: Ints  # the place of each tap among the lanes of these vectors
    window_corners: Ints  # the offset of each pooling window's first patch in the input's frame
    window_outputs: Ints  # the offset of each window's result in the output's frame
    winner_offsets: Ints  # the offset from a window's first patch to the patch of each possible winner

    winners: Bytes  # for each image of a batch, (blocks, H, W, LANES)
    winner_count: int  # the number of winners per image

    # Scratch memory of the forward pass
    by_block: Floats  # the weights, (blocks, taps, LANES)
    padded_bias: Floats
    transformed_weights: Floats  # (blocks, points, input channels, LANES)
    tiles: Floats  # the transformed input tiles, (points, tiles, input blocks, LANES)
    tile_sums: Floats  # (up to 2 blocks, tiles, points, LANES)

    # Scratch memory of the backward pass
    by_patch: Floats  # the weights, (padded outputs, patch_vectors, LANES)
    weight_gradient: Floats  # laid out like ``by_patch``
    bias_gradient: Floats
    patches: Floats  # the patches of a band, in the first layer only, (4 BAND + 1, patch_vectors, LANES)
    list_room: int
    slopes: Floats  # the listed gradients of a block of channels, (LANES, list_room), or those of a band
    corners: Offsets  # the corner of each listed gradient's patch
    counts: Ints  # the length of each list


@_laid_out
class Chunked(Structure):
    """Models to add up chunk by chunk."""

    count: int
    rows: Ints  # the models' addresses
    length: int
    chunk: int  # the length of each chunk except the last
    chunks: int
    shares: Floats  # the weight of each chunk of each model, (count, chunks)
    out: Floats
