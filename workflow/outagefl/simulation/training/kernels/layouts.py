"""The C structures through which Python and the kernels talk. In both, ``int`` is int64 and ``float`` is float32.

Kernels compute on vectors of LANES numbers. A batch of b images with n features each has three layouts:

- rows: (b, n), as in torch.
- panels: (⌈b / LANES⌉, n, LANES). A vector holds one feature of LANES images. Spare lanes repeat the last image.
- strips: (⌈n / LANES⌉, b rounded up to LANES, LANES). A vector holds LANES features of one image.

Convolutions take one image at a time, in a *frame*: a feature map with the zero padding of the convolution that reads
it. An image's frame is (H, W, C). All later ones are (⌈C / LANES⌉, H, W, LANES), so a vector holds a *block* of LANES
channels of one pixel.
"""

from ctypes import Structure, c_float, c_int64, c_void_p
from typing import Annotated, Any, TypeAlias, TypeVar

LANES = 16
TILE = 6  # rows of a product that are summed at once: they take 12 of AVX2's 16 registers
TILE_POINTS = 16  # of Winograd's transform of 4 × 4 pixels
GROUP = 3  # vectors of a patch that the backward pass of a convolution takes at once
BAND = 32  # pooling windows whose patches the first convolution's backward pass copies at once
STRIPE = 96  # inputs of a wide linear layer that its backward pass takes at once: a multiple of TILE and LANES
CUT_OFF = 4  # in place of a pooling window's winner, 0 to 3, where the ReLU gives 0
LINEAR, LAYER_NORM, RELU, DROPOUT = range(4)
ABSENT = -1  # in place of the offset of a parameter that a layer lacks

# Pointers in a kernel, addresses in Python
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
    weight: int  # offset in a model
    bias: int
    eps: float
    x: Floats  # input, panels
    y: Floats  # output, panels
    kept: Floats  # for the backward pass, panels: dropout's mask, or LayerNorm's normalised input and 1 / σ
    masks: Floats  # dropout's for all images of the call, rows


@_laid_out
class Dense(Structure):
    """Dense layers, the convolutions before them if any, their optimiser, and what to train or measure them on."""

    layers: Layers
    depth: int
    convolutions: Convolutions
    convolution_count: int
    parameters: int
    front: int  # how many parameters belong to convolutions before the dense layers

    model: Floats
    gradient: Floats
    state: Floats  # the optimiser's
    has_term: int
    term: Floats  # joins the clipped gradient
    is_proximal: int  # if so, ``term`` holds an anchor, and mu (model − anchor) joins the gradient instead
    mu: float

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
    features: Floats  # the input as rows; else it is gathered from the floats or the pixels
    has_floats: int
    floats: Floats  # of a data set of float32 samples, as rows
    pixels: Bytes  # of the data set, (images, H, W, C)
    channels: int
    scale: Floats  # normalisation of each feature of an image, (C, H, W)
    shift: Floats
    has_moves: int  # only convolutions move the pixels; dense layers get moved images as features
    moves: Ints  # for each chosen image: by how many rows and columns its crop is shifted, and whether it is flipped
    pads_with_black: int  # whether a crop is padded before normalisation, or with 0 after it

    model_sum: float
    totals: Doubles  # result of measuring: right answers and the sum of the losses

    # Scratch memory
    planes: Bytes  # an image, (C, H, W)
    input_strips: Floats
    strips: Floats
    slopes: Floats  # the gradient of a layer's output, panels
    spare: Floats
    stripe: Floats  # STRIPE columns of a linear layer's weights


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
    origin: int  # the offset of the first pixel that is no padding
    size: int  # the distance between the frames of two images

    values: Floats  # a frame for each image of a batch; the last map has LANES frames
    gradient: Floats  # one frame; the last map has LANES frames


@_laid_out
class Convolution(Structure):
    """A convolution with 2 × 2 max-pooling and ReLU.

    A *tap* is one weight of an output channel, in torch's order. A *patch* is the input that the taps meet.
    """

    maps: FeatureMaps  # its input, then its output
    outputs: int  # channels
    taps: int
    span: int  # the taps in a row of the kernel
    weight: int  # offset in a model
    bias: int
    is_winograd: int

    tap_offsets: Ints  # in the input's frame, from the corner of a patch
    patch_vectors: int  # the vectors that cover a patch: an even number in the first layer, else a multiple of GROUP
    vector_offsets: Ints  # of these, from the corner of the patch
    tap_slots: Ints  # the place of each tap among the lanes of these vectors
    window_corners: Ints  # of each pooling window's first patch in the input's frame
    window_outputs: Ints  # of each window's pixel in the output's frame
    winner_offsets: Ints  # from a window's first patch to that of each winner

    winners: Bytes  # for each image of a batch, (blocks, H, W, LANES)
    winner_count: int  # of one image

    # Scratch memory of the forward pass
    by_block: Floats  # the weights, (blocks, taps, LANES)
    padded_bias: Floats
    transformed_weights: Floats  # (blocks, TILE_POINTS, input channels, LANES)
    tiles: Floats  # transformed, (TILE_POINTS, TILE, input blocks, LANES)
    tile_sums: Floats  # (TILE_POINTS, TILE, LANES)

    # Scratch memory of the backward pass
    by_patch: Floats  # the weights, (padded outputs, patch_vectors, LANES)
    weight_gradient: Floats  # as by_patch
    bias_gradient: Floats
    patches: Floats  # of the first layer: those of a band, (4 BAND + 1, patch_vectors, LANES)
    list_room: int
    slopes: Floats  # the listed gradients of a block of channels, (LANES, list_room), or those of a band
    corners: Offsets  # of their patches
    counts: Ints  # the length of each list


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
