"""The fast back end of a CPU, for a chain of layers: convolutions with pooling and ReLU, ``Flatten``, dense layers.

A step of a small network takes autograd several times as long as its arithmetic. Here a client's whole round is one
call of compiled code. Only a method's gradient term, which is Python, needs a call for each step. The kernels compute
FedProx's ``Proximal`` term themselves.
"""

from collections.abc import Sequence
from typing import Any

import numpy as np
import torch
from torch import Tensor, nn

from outagefl.simulation.training.backends import convolutions, dense_layers
from outagefl.simulation.training.backends.buffers import offsets_of
from outagefl.simulation.training.backends.convolutions import Convolutions
from outagefl.simulation.training.backends.dense_layers import DenseLayers
from outagefl.simulation.training.backends.interface import Backend, Ids, Pixels, Setup, Term, Work
from outagefl.simulation.training.batches import Portion
from outagefl.simulation.training.kernels import machine_code
from outagefl.simulation.training.proximal import Proximal
from outagefl.simulation.training.recognition.chain import Chain, UnsupportedError, listed_chain

SMALL = 1 << 20  # the size of a model with its gradient and optimiser state up to which a call's overhead matters


def require_kernels(chain: Chain) -> None:
    """Raise UnsupportedError unless there are kernels for the layers of a chain."""
    front, dense = _split_at_flatten(chain.layers)
    for layer in chain.layers:
        known = dense_layers.KINDS if layer in dense else (*convolutions.KINDS, nn.Flatten)
        if type(layer) not in known or not _is_usual(layer):
            place = " before Flatten" if layer in front and type(layer) in dense_layers.KINDS else ""
            raise UnsupportedError(f"there is no kernel for {layer}{place}")
    for start in range(0, len(front), len(convolutions.KINDS)):
        block = front[start : start + len(convolutions.KINDS)]
        if not convolutions.supports(block):
            found = ", ".join(map(str, block))
            raise UnsupportedError(f"the kernels need a Conv2d of stride 1 with MaxPool2d(2) and ReLU, not {found}")


def require_support(chain: Chain, setup: Setup) -> None:
    """Raise UnsupportedError unless the kernels can train a chain on a run's samples. This compiles nothing."""
    require_kernels(chain)
    front, _ = _split_at_flatten(chain.layers)
    x, kinds = setup.data.x_train, {type(layer) for layer in chain.layers}
    if nn.Linear not in kinds or not (x.ndim == 2 or nn.Flatten in kinds):
        raise UnsupportedError("it has no Linear layer on flattened samples")
    if front and x.dtype != np.uint8:
        raise UnsupportedError("the kernels for Conv2d read only 8-bit images")


def _split_at_flatten(module: Any) -> tuple[list[nn.Module], list[nn.Module]]:
    """Return the layers before the first ``Flatten`` and those after it. A network for vectors need not have one."""
    layers = list(module)
    place = next((place for place, layer in enumerate(layers) if type(layer) is nn.Flatten), -1)
    return layers[: max(place, 0)], layers[place + 1 :]


def is_available(chain: Chain) -> bool:
    """Return whether the kernels for a chain compile on this machine."""
    front, _ = _split_at_flatten(chain.layers)
    return machine_code.is_available("convolutional" if front else "dense")


def _is_usual(layer: Any) -> bool:
    if not all(each.is_cpu and each.dtype == torch.float32 and each.numel() for each in layer.parameters()):
        return False
    names = [name for name, _ in layer.named_parameters(recurse=False)]
    dimensions = {nn.Conv2d: 4, nn.Linear: 2, nn.LayerNorm: 1}.get(type(layer))
    if dimensions is None:
        return not names and (type(layer) is not nn.Flatten or (layer.start_dim, layer.end_dim) == (1, -1))
    if layer.weight is None:
        return not names and layer.bias is None and len(layer.normalized_shape) == 1
    if layer.bias is None:
        return names == ["weight"] and layer.weight.ndim == dimensions
    return names == ["weight", "bias"] and layer.weight.ndim == dimensions and layer.bias.shape == (len(layer.weight),)


class Compiled(Backend):
    """Trains one client after the other, with a chain that has passed ``require_support``."""

    name = "compiled"
    part_size = 1024

    def __init__(self, setup: Setup) -> None:
        self._setup = setup
        chain = setup.chain or listed_chain(setup.network.module)
        declared = dict(setup.network.module.named_parameters())  # in the order of a row
        in_row = offsets_of([setup.network.module])
        offsets = {
            each: in_row[declared[name]] for name, each in zip(chain.names, chain.layers.parameters(), strict=True)
        }
        front, dense = _split_at_flatten(chain.layers)
        self._convolutions = Convolutions(front, setup.data.x_train.shape[1:], offsets) if front else None
        self._dense = DenseLayers(setup, dense, self._convolutions, offsets)
        self.stacks = not front and len(setup.network.state) * (2 + setup.optimiser.state_size) <= SMALL

    def train(self, work: Sequence[Work]) -> list[float]:
        """See ``Backend``."""
        sums = []
        for one in work:
            model = one.row.contiguous()
            state = one.state.contiguous()
            self._dense.begin(model, state, one.step_size, one.steps_done)
            masks = self._setup.dropout.masks([one.draws()]) if self._setup.dropout.layers else []
            if one.term is None or isinstance(one.term, Proximal):
                self._take_steps(one.portion, masks, one.term)
            else:
                self._step_by_step(one.portion, masks, one.term, model)
            if model is not one.row:
                one.row.copy_(model)
            if state is not one.state:
                one.state.copy_(state)
            sums.append(self._dense.model_sum())
        return sums

    def measure(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids) -> Tensor:
        """See ``Backend``."""
        return self.measure_each(rows, x, y, [chosen] * len(rows))

    def measure_each(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Sequence[Ids]) -> Tensor:
        """See ``Backend``."""
        split = self._dense.split(x, y)
        pairs = zip(rows, chosen, strict=True)
        totals = [self._dense.measure(row.contiguous(), split, np.asarray(own)) for row, own in pairs]
        counts = torch.tensor([len(own) for own in chosen])
        return torch.tensor(totals, dtype=torch.float64).view(len(rows), 2) / counts[:, None]

    def measure_part(self, row: Tensor, x: Pixels, y: Ids, chosen: Ids, start: int) -> Tensor:
        """See ``threaded.Divisible``."""
        part = np.asarray(chosen[start : start + self.part_size])
        totals = self._dense.measure(row.contiguous(), self._dense.split(x, y), part)
        return torch.tensor(totals, dtype=torch.float64)

    def _take_steps(self, portion: Portion, masks: Sequence[Tensor], term: Tensor | Proximal | None) -> None:
        """Take a step on each batch of a portion, in one call."""
        features = moves = None
        if portion.moves is not None and self._convolutions:
            moves = np.concatenate(portion.moves, axis=1)
        elif portion.moves is not None:
            images, _ = self._setup.feed.loaded(portion.batches, portion.moves)
            features = images.flatten(1).contiguous()
        self._dense.train(portion.chosen, portion.sizes, masks, features, moves, term)

    @torch.inference_mode()
    def _step_by_step(self, portion: Portion, masks: Sequence[Tensor], term: Term, model: Tensor) -> None:
        masks_by_step = [mask.split(portion.sizes) for mask in masks]
        for step, batch in enumerate(portion.batches):
            one_batch = Portion([batch], portion.moves and [portion.moves[step]])
            self._take_steps(one_batch, [layer[step] for layer in masks_by_step], term(model).float().contiguous())
