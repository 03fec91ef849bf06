"""Call the kernels for a network: allocate the memory of its dense layers, and validate all arguments."""

import ctypes
import math
from array import array
from collections.abc import Sequence
from typing import Any

import numpy as np
import torch
from numpy.typing import DTypeLike
from torch import Tensor, nn

from outagefl.errors import InputError
from outagefl.simulation.training.backends.buffers import ParameterOffsets, address, indices, offsets_of, scratch
from outagefl.simulation.training.backends.convolutions import Convolutions
from outagefl.simulation.training.backends.interface import Ids, Pixels, Setup
from outagefl.simulation.training.batches import PADDING
from outagefl.simulation.training.kernels import layouts, machine_code
from outagefl.simulation.training.kernels.layouts import ABSENT, LANES, STRIPE, Dense, Layer
from outagefl.simulation.training.proximal import Proximal

KINDS: dict[type[nn.Module], int] = {
    nn.Linear: layouts.LINEAR,
    nn.LayerNorm: layouts.LAYER_NORM,
    nn.ReLU: layouts.RELU,
    nn.Dropout: layouts.DROPOUT,
}
MEASURED = 64  # the batch size in evaluation, small enough for the activations to stay in the cache


class Split:
    """Samples and labels that are safe for the kernels to read. Raises InputError unless they fit the network."""

    def __init__(self, x: Pixels, y: Ids, shape: tuple[int, ...], classes: int, dtype: DTypeLike = np.uint8) -> None:
        if x.dtype != dtype or x.shape != (len(y), *shape):
            expected = f"{np.dtype(dtype)} of shape {(len(y), *shape)}"
            raise InputError(f"images: found {x.dtype} of shape {x.shape}, expected {expected}")
        self.x = np.ascontiguousarray(x)
        self.y = indices("labels", np.array(y), classes)  # copied, so that they cannot change after the check
        self.addresses = (self.x.ctypes.data, self.y.ctypes.data)


class DenseLayers:
    """A network's dense layers, of the types in ``KINDS``, and any ``convolutions`` before them."""

    def __init__(
        self,
        setup: Setup,
        modules: Sequence[nn.Module],
        convolutions: Convolutions | None,
        offsets: ParameterOffsets | None = None,
    ) -> None:
        options = setup.options
        self._shape = setup.data.x_train.shape[1:]
        self._dtype = setup.data.x_train.dtype
        self._convolutions = convolutions
        self._kernels = "convolutional" if convolutions else "dense"
        self._width = convolutions.features if convolutions else math.prod(self._shape)
        front = convolutions.parameters if convolutions else 0
        self._layers = _describe(modules, self._width, offsets or offsets_of(modules, front))
        self._dropouts = [layer for layer in self._layers if layer.kind == layouts.DROPOUT]
        self._state_size = setup.optimiser.state_size
        self._training = self.split(setup.data.x_train, setup.data.y_train)
        self._normalisation = scratch(2, math.prod(self._shape) + LANES).zero_()
        channels = self._shape[2] if self._dtype == np.uint8 else 1
        if self._dtype == np.uint8:
            by_channel = torch.stack([setup.load.scale, setup.load.shift]).expand(2, channels)
            self._normalisation[:, :-LANES] = by_channel.repeat_interleave(math.prod(self._shape[:2]), dim=1)
        self._gradient = setup.network.gradient
        self._net = Dense(
            layers=ctypes.addressof(self._layers),
            depth=len(modules),
            convolutions=ctypes.addressof(convolutions.layers) if convolutions else None,
            convolution_count=len(convolutions.layers) if convolutions else 0,
            parameters=len(self._gradient),
            front=front,
            first_trained=ABSENT if front else [layer.weight != ABSENT for layer in self._layers].index(True),
            gradient=address("gradient", self._gradient, len(self._gradient)),
            is_adam=options.optimiser == "adam",
            is_nesterov=options.nesterov,
            momentum=options.momentum,
            weight_decay=options.weight_decay,
            clip_norm=math.inf if options.clip_norm is None else options.clip_norm,
            has_floats=self._dtype == np.float32,
            channels=channels,
            scale=self._normalisation[0].data_ptr(),
            shift=self._normalisation[1].data_ptr(),
            pads_with_black=options.augmentation == "image",
        )
        self._in_use: dict[str, Any] = {}  # keeps alive the memory that the structure points to
        self._sizes: tuple[int, ...] = ()
        self._capacity = 0

    def split(self, x: Pixels, y: Ids) -> Split:
        """Validate samples and labels for this network."""
        return Split(x, y, self._shape, self._layers[-1].outputs, self._dtype)

    def begin(self, model: Tensor, state: Tensor, rate: float, steps_done: int) -> None:
        """Begin a client's round, in place on its model (p,) and its optimiser's state (s, p)."""
        self._point("model", model, self._net.parameters)
        if self._state_size:
            self._point("state", state, self._state_size, self._net.parameters)
        self._net.rate = rate
        self._net.steps_done = steps_done

    def train(
        self,
        chosen: Ids,
        sizes: tuple[int, ...],
        masks: Sequence[Tensor],
        features: Tensor | None,
        moves: Ids | None,
        term: Tensor | Proximal | None,
    ) -> None:
        """Take an optimiser step on each batch.

        Args:
            chosen: The indices of the training samples of all batches, (B,).
            sizes: The number of samples in each batch.
            masks: The mask of each dropout layer, (B, n).
            features: The augmented inputs (B, width) of a network without convolutions, or None to read the data set.
            moves: The augmentation for a network with convolutions, (3, B) as ``batches.draw_moves`` returns it.
            term: Added to each gradient: a constant (p,), or a proximal term, which the kernel computes at each step.
        """
        self._select(self._training, chosen, sizes, features)
        if moves is not None:
            self._move(moves, len(chosen))
        for layer, mask in zip(self._dropouts, masks, strict=True):
            layer.masks = address("dropout mask", mask, len(chosen), layer.inputs)
        self._net.has_term = term is not None
        self._net.is_proximal = isinstance(term, Proximal)
        if isinstance(term, Proximal):
            self._net.mu = term.mu
            self._point("term", term.anchor.contiguous(), self._net.parameters)
        elif term is not None:
            self._point("term", term, self._net.parameters)
        self._call("train")

    def model_sum(self) -> float:
        """Return the sum of the current model's parameters."""
        self._call("sum_model")
        return self._net.model_sum

    def measure(self, model: Tensor, split: Split, chosen: Ids) -> list[float]:
        """Return the number of correct predictions and the sum of the losses on the ``chosen`` samples."""
        sizes = tuple(min(MEASURED, len(chosen) - start) for start in range(0, len(chosen), MEASURED))
        self._select(split, chosen, sizes, None)
        self._point("model", model, self._net.parameters)
        totals = (ctypes.c_double * 2)()
        self._net.totals = ctypes.addressof(totals)
        self._call("measure")
        return list(totals)

    def _call(self, name: str) -> None:
        machine_code.function(self._kernels, name)(ctypes.byref(self._net))

    def _point(self, field: str, tensor: Tensor, *shape: int) -> None:
        setattr(self._net, field, address(field, tensor, *shape))
        self._in_use[field] = tensor

    def _select(self, split: Split, chosen: Ids, sizes: tuple[int, ...], features: Tensor | None) -> None:
        net = self._net
        if sum(sizes) != len(chosen) or min(sizes, default=1) < 1:
            raise InputError(f"batches: found sizes {sizes}, expected positive ones with the sum {len(chosen)}")
        if sizes != self._sizes:
            self._reserve(max(sizes, default=0))
            self._in_use["sizes"] = array("q", sizes)
            net.sizes, net.steps = self._in_use["sizes"].buffer_info()
            self._sizes = sizes
        self._in_use["chosen"] = indices("indices of images", chosen, len(split.y))
        net.chosen = self._in_use["chosen"].ctypes.data
        net.pixels, net.labels = split.addresses
        net.floats = net.pixels  # ``has_floats`` tells the kernel which of the two pointers to use
        net.has_moves = False
        net.has_features = features is not None
        if features is not None:
            self._point("features", features, len(chosen), self._width)

    def _move(self, moves: Ids, images: int) -> None:
        if moves.shape != (3, images):
            raise InputError(f"moves: found shape {moves.shape}, expected {(3, images)}")
        by_image = indices("moves", moves.T.ravel(), 2 * PADDING + 1).reshape(images, 3)
        self._in_use["moves"] = np.ascontiguousarray(by_image - [PADDING, PADDING, 0])
        self._net.moves = self._in_use["moves"].ctypes.data
        self._net.has_moves = True

    def _reserve(self, images: int) -> None:
        """Make sure that the scratch memory is large enough for a batch of this size."""
        if images <= self._capacity:
            return
        self._sizes = ()  # reset first, so that a failed allocation leaves nothing half-built in use
        self._capacity = 0
        capacity = math.ceil(images / LANES) * LANES
        memory = self._in_use["scratch"] = []

        def room(width: int) -> int:
            memory.append(scratch(capacity, width + LANES).zero_())  # transposing moves whole blocks
            return int(memory[-1].data_ptr())

        activations = room(self._width)
        for layer in self._layers:
            layer.x = activations
            layer.y = activations = room(layer.outputs)
            if layer.kind in (layouts.LAYER_NORM, layouts.DROPOUT):
                layer.kept = room(layer.inputs)
        widest = max(layer.outputs for layer in self._layers)
        net = self._net
        net.planes = room(self._width // capacity)
        net.input_strips = room(self._width)
        net.strips = room(max(widest, self._width))
        net.slopes = room(max(widest, self._width))
        net.spare = room(2 * widest + LANES)  # must also hold two blocks of LANES × LANES numbers
        memory.append(scratch(widest, STRIPE))
        net.stripe = memory[-1].data_ptr()
        if self._convolutions:
            self._convolutions.reserve(capacity)
        self._capacity = capacity


def _describe(modules: Sequence[Any], width: int, offsets: ParameterOffsets) -> "ctypes.Array[Layer]":
    """Return the kernels' structures for the layers. Sizes come from the weights, since attributes may be wrong."""
    layers = (Layer * len(modules))()
    for layer, module in zip(layers, modules, strict=True):
        layer.kind = KINDS[type(module)]
        layer.inputs = width
        if layer.kind == layouts.LINEAR:
            width = len(module.weight)
        layer.outputs = width
        layer.eps = getattr(module, "eps", 0)
        layer.weight = layer.bias = ABSENT
        for name, parameter in module.named_parameters():
            setattr(layer, name, offsets[parameter])
    return layers
