"""The fast back end of a CPU, for sequential networks of known layers: those of images, ``Flatten``, dense ones.

A step of a small network takes autograd several times as long as its arithmetic. Here a client's whole round with a
dense network is one call of compiled code. With layers of images, or a method's term, there is a call for each step.
"""

from collections.abc import Sequence
from typing import Any

import numpy as np
import torch
from torch import Tensor, nn

from outagefl.simulation.training.backends import dense_layers, image_layers
from outagefl.simulation.training.backends.dense_layers import DenseLayers, Split
from outagefl.simulation.training.backends.image_layers import ImageLayers
from outagefl.simulation.training.backends.interface import Backend, Ids, Pixels, Setup, Work

SMALL = 1 << 20  # numbers of a model with its gradient and state, up to which the cost of a call matters


def knows(module: nn.Module) -> bool:
    """Whether this back end can train a network. Whatever is unusual is autograd's job."""
    if type(module) is not nn.Sequential:
        return False
    kinds = [type(layer) for layer in module]
    if kinds.count(nn.Flatten) != 1:
        return False
    place = kinds.index(nn.Flatten)
    parameters = [parameter for layer in module for parameter in layer.parameters()]
    return (
        image_layers.KINDS.keys() >= set(kinds[:place])
        and dense_layers.KINDS.keys() >= set(kinds[place + 1 :])
        and nn.Linear in kinds
        and all(map(_is_usual, module.modules()))
        and len(set(parameters)) == len(parameters)  # layers share none
        and all(each.device.type == "cpu" and each.dtype == torch.float32 for each in parameters)
        and all(each.requires_grad and each.numel() for each in parameters)
        and not list(module.buffers())
    )


def _is_usual(layer: Any) -> bool:
    hooks = (layer._forward_hooks, layer._forward_pre_hooks, layer._backward_hooks, layer._backward_pre_hooks)
    if any(hooks) or "forward" in vars(layer) or (type(layer) is not nn.Sequential and list(layer.children())):
        return False
    names = [name for name, _ in layer.named_parameters(recurse=False)]
    dimensions = {nn.Conv2d: 4, nn.Linear: 2, nn.LayerNorm: 1}.get(type(layer))
    if dimensions is None:
        return not names and (type(layer) is not nn.Flatten or (layer.start_dim, layer.end_dim) == (1, -1))
    if type(layer) is nn.Conv2d and (layer.padding_mode != "zeros" or isinstance(layer.padding, str)):
        return False
    if layer.weight is None:
        return not names and layer.bias is None and len(layer.normalized_shape) == 1
    if layer.bias is None:
        return names == ["weight"] and layer.weight.ndim == dimensions
    return names == ["weight", "bias"] and layer.weight.ndim == dimensions and layer.bias.shape == (len(layer.weight),)


class Compiled(Backend):
    """Trains one client after the other, with a network that it ``knows``."""

    name = "compiled"

    def __init__(self, setup: Setup) -> None:
        self._setup = setup
        module: Any = setup.network.module
        place = [type(layer) for layer in module].index(nn.Flatten)
        front = module[:place]
        with torch.inference_mode():
            width = front(setup.load.plain(setup.data.x_train, np.arange(1))).numel()
        self._has_front = place > 0
        self._front_parameters = sum(parameter.numel() for parameter in front.parameters())
        self._front = ImageLayers(list(front), setup.numbers)
        self._measured_front = ImageLayers(list(front), torch.float32)
        self._dense = DenseLayers(setup, list(module[place + 1 :]), width, self._front_parameters)
        self.stacks = not self._has_front and len(setup.network.state) * (2 + setup.optimiser.state_size) <= SMALL

    def train(self, work: Sequence[Work]) -> list[float]:
        """See ``Backend``."""
        sums = []
        for one in work:
            # Layers of images read their parameters from the network.
            model = self._setup.network.state.copy_(one.row) if self._has_front else one.row.contiguous()
            state = one.state.contiguous()
            self._dense.begin(model, state, one.step_size, one.steps_done)
            masks = self._setup.dropout.masks([one.draws()]) if self._setup.dropout.layers else []
            if self._has_front or one.term is not None:
                self._step_by_step(one, model, masks)
            else:
                self._whole_round(one, masks)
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
        totals = [self._totals(row, split, np.asarray(own)) for row, own in zip(rows, chosen, strict=True)]
        counts = torch.tensor([len(own) for own in chosen])
        return torch.tensor(totals, dtype=torch.float64).view(len(rows), 2) / counts[:, None]

    def _whole_round(self, one: Work, masks: Sequence[Tensor]) -> None:
        portion = one.portion
        features = None
        if portion.moves is not None:
            images, _ = self._setup.feed.loaded(portion.batches, portion.moves)
            features = images.flatten(1).contiguous()
        self._dense.train(portion.chosen, portion.sizes, masks, features, None)

    @torch.inference_mode()
    def _step_by_step(self, one: Work, model: Tensor, masks: Sequence[Tensor]) -> None:
        portion = one.portion
        masks_by_step = [mask.split(portion.sizes) for mask in masks]
        for step, batch in enumerate(portion.batches):
            features = None
            if self._has_front or portion.moves is not None:
                images, _ = self._setup.feed.loaded([batch], portion.moves and [portion.moves[step]])
                features, backward = self._front.forward(images)
            term = None if one.term is None else one.term(model).float().contiguous()
            self._dense.train(batch, (len(batch),), [layer[step] for layer in masks_by_step], features, term)
            if self._front_parameters:
                backward(self._dense.feature_gradient())
                self._dense.finish_step()

    def _totals(self, row: Tensor, split: Split, chosen: Ids) -> list[float]:
        """The number of a model's right answers and the sum of its losses."""
        if not self._has_front:
            return self._dense.measure(row.contiguous(), split, chosen)
        setup = self._setup
        totals = np.zeros(2)
        with torch.inference_mode():
            model = setup.network.state.copy_(row)
            for start in range(0, len(chosen), setup.at_once):
                batch = chosen[start : start + setup.at_once]
                features, _ = self._measured_front.forward(setup.load.plain(split.x, batch))
                totals += self._dense.measure(model, split, batch, features)
        return list(totals)
