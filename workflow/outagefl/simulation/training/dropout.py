"""Masks for ``nn.Dropout`` that are drawn in advance, so that every back end applies the same ones.

A client's masks depend only on the seed, the client and the round. All other random layers draw from the global
generators, which the autograd back end seeds in the same way.
"""

from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager

import torch
from torch import Tensor, nn
from torch.nn.functional import dropout

from outagefl.simulation.training.devices import torch_seed
from outagefl.simulation.training.network import layers_met


class Dropout:
    """Draws the masks of a network's dropout layers: the factor, 0 or 1 / (1 − p), for each number of their input."""

    def __init__(self, module: nn.Module, image: Tensor, seed: int) -> None:
        """Find the layers and the shapes of their inputs by passing ``image``, a batch of samples."""
        met = [(layer, shape) for layer, shape, _ in layers_met(module, image) if type(layer) is nn.Dropout]
        self.layers, self._shapes = [layer for layer, _ in met], [shape for _, shape in met]
        self._seed, self._device = seed, image.device

    def draws(self, client: int, round_number: int, images: int) -> list[Tensor]:
        """Draw the uniform numbers behind a client's masks in a round: (images, …) for each layer, in their order."""
        if not self.layers:
            return []
        generator = torch.Generator(self._device)  # a new one, since several threads may draw at once
        generator.manual_seed(torch_seed(self._seed, "dropout", client, round_number))
        return [torch.rand(images, *shape, generator=generator, device=self._device) for shape in self._shapes]

    def masks(self, draws: Iterable[Sequence[Tensor]]) -> list[Tensor]:
        """Turn the draws of several clients into one mask for each layer. This overwrites the draws."""
        drawn = [each[0] if len(each) == 1 else torch.cat(each) for each in zip(*draws, strict=True)]
        factors = [1 / (1 - layer.p) if layer.p < 1 else 0 for layer in self.layers]
        return [draw.ge_(layer.p).mul_(factor) for draw, layer, factor in zip(drawn, self.layers, factors, strict=True)]

    @contextmanager
    def using(self, masks: Sequence[Tensor], *, replay: bool = False) -> Iterator[None]:
        """Make the layers that are in training mode multiply their inputs by ``masks`` during one training step.

        A layer that has no mask of the right shape draws for itself, as when sequences come first or vary in length.

        Args:
            masks: One for each of ``layers``.
            replay: Whether a call that the backward pass repeats, as activation checkpointing does, gets the same mask
                again. Such a call is recognised by a draw from the global generator, which checkpointing restores.
        """
        waiting: dict[nn.Module, deque[Tensor]] = defaultdict(deque)  # a layer may be passed more than once
        for layer, mask in zip(self.layers, masks, strict=True):
            if layer.training:
                waiting[layer].append(mask)
        used: dict[int, Tensor | None] = {}

        def apply(layer: nn.Dropout, _inputs: object, unchanged: Tensor) -> Tensor:
            call = int(torch.randint(2**62, (), device="cpu")) if replay else len(used)
            if call not in used:
                used[call] = waiting[layer].popleft() if waiting[layer] else None
            mask = used[call]
            if mask is None or mask.shape != unchanged.shape:
                return dropout(unchanged, layer.p)
            return unchanged * mask

        hooks = [each.eval().register_forward_hook(apply, prepend=True) for each in waiting]
        try:
            yield
        finally:
            for hook in hooks:
                hook.remove()
