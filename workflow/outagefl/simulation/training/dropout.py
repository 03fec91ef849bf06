"""Dropout whose draws belong to a client and a round, whatever else is trained."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager

import torch
from torch import Tensor, nn

from outagefl.simulation.training.devices import torch_seed
from outagefl.simulation.training.network import layers_met


class Dropout:
    """Draws the masks of a network's dropout layers: by what each multiplies its input, 0 or 1 / (1 − p)."""

    def __init__(self, module: nn.Module, image: Tensor, seed: int) -> None:
        """``image``: one like those that the network gets, (1, C, H, W); it shows what shape each layer's input has."""
        met = [(layer, shape) for layer, shape, _ in layers_met(module, image) if isinstance(layer, nn.Dropout)]
        self.layers, self._shapes = [layer for layer, _ in met], [shape for _, shape in met]
        self._seed, self._generator = seed, torch.Generator(image.device)

    def draws(self, client: int, round_number: int, images: int) -> list[Tensor]:
        """What the masks of a client's round are made from, uniform from 0 to 1, (images, …) for each layer.

        The layers come in the order in which they are met.
        """
        if not self.layers:
            return []
        self._generator.manual_seed(torch_seed(self._seed, "dropout", client, round_number))
        device = self._generator.device
        return [torch.rand(images, *shape, generator=self._generator, device=device) for shape in self._shapes]

    def masks(self, draws: Iterable[Sequence[Tensor]]) -> list[Tensor]:
        """The masks of several clients, those of a layer one after the other. The draws are used up."""
        drawn = [each[0] if len(each) == 1 else torch.cat(each) for each in zip(*draws, strict=True)]
        return [draw.ge_(layer.p).mul_(1 / (1 - layer.p)) for draw, layer in zip(drawn, self.layers, strict=True)]

    @contextmanager
    def using(self, masks: Sequence[Tensor]) -> Iterator[None]:
        """Within this context the layers multiply their inputs by ``masks``, and draw nothing."""
        left, layers = iter(masks), set(self.layers)  # one layer may be met twice
        hooks = [
            layer.register_forward_hook(lambda _layer, inputs, _output: inputs[0] * next(left)) for layer in layers
        ]
        for layer in layers:
            layer.eval()
        try:
            yield
        finally:
            for hook in hooks:
                hook.remove()
