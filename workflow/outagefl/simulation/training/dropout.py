"""Masks for ``nn.Dropout`` that are drawn in advance, so that every back end applies the same ones.

A client's masks depend only on the seed, the client and the round. All other random layers draw from the global
generators, which the autograd back end seeds in the same way.
"""

import math
from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor, nn
from torch.nn.functional import dropout

from outagefl.data.global_random import seeded
from outagefl.simulation.training.devices import torch_seed
from outagefl.simulation.training.network import layers_met


class FunctionalDropout(nn.Dropout):
    """Stands for a call of ``F.dropout`` among the layers of a traced network."""


class Dropout:
    """Draws the masks of a network's dropout layers. A mask multiplies each input by either 0 or 1 / (1 − p)."""

    def __init__(self, module: nn.Module, image: Tensor, seed: int) -> None:
        """Find the layers and the shapes of their inputs by passing ``image``, a batch of samples."""
        met = [(layer, shape) for layer, shape, _ in layers_met(module, image) if type(layer) is nn.Dropout]
        self.layers, self._shapes = [layer for layer, _ in met], [shape for _, shape in met]
        self._seed, self._device = seed, image.device

    def draws(self, client: int, round_number: int, images: int) -> list[Tensor]:
        """Draw the uniform numbers behind a client's masks in a round: (images, …) for each layer, in their order."""
        if not self.layers:
            return []
        generator = self._generator(client, round_number)
        return [torch.rand(images, *shape, generator=generator, device=self._device) for shape in self._shapes]

    def functional_draws(self, seed: int, sizes: Sequence[int]) -> list[Tensor]:
        """Like ``draws``, but for the masks of ``F.dropout`` in batches of these sizes, after seeding with ``seed``."""
        draws = [torch.ones(sum(sizes), *shape, device=self._device) for shape in self._shapes]
        steps = zip(*(draw.split(list(sizes)) for draw in draws), strict=True)
        calls = [call for step in steps for call in zip(step, self.layers, strict=True)]
        if self._device.type == "cpu":
            generator = torch.Generator().manual_seed(seed)  # not the global one, which threads share
            for part, layer in calls:
                part.bernoulli_(1 - layer.p, generator=generator)
            return draws
        with seeded(seed, self._device):  # a GPU's kernel takes no generator, and its masks depend on the alignment
            for part, layer in calls:
                part.copy_(dropout(part.clone(), layer.p))
        return draws

    def masks(self, draws: Iterable[Sequence[Tensor]]) -> list[Tensor]:
        """Turn the draws of several clients into one mask for each layer. This overwrites the draws."""
        drawn = [each[0] if len(each) == 1 else torch.cat(each) for each in zip(*draws, strict=True)]
        return [draw.ge_(layer.p).mul_(_factor(layer)) for draw, layer in zip(drawn, self.layers, strict=True)]

    def masks_by_step(self, client: int, round_number: int, sizes: Sequence[int]) -> Iterator[list[Tensor | None]]:
        """Yield the ``masks`` of a client's round batch by batch. A layer that drops nothing may get None.

        A transformer's masks are as large as its activations, so a CPU keeps them as bits until their step. A GPU draws
        a round at once, because its generator gives other numbers when it is asked in parts.
        """
        if self._device.type != "cpu" or not self.layers:
            whole = [mask.split(sizes) for mask in self.masks([self.draws(client, round_number, sum(sizes))])]
            for step in range(len(sizes)):
                yield [layer[step] for layer in whole]
            return
        generator = self._generator(client, round_number)
        # A layer with p = 0 must still draw if a later layer does, so that the later one gets the same numbers.
        drawing = max((place + 1 for place, layer in enumerate(self.layers) if layer.p), default=0)
        bits = [
            [
                np.packbits(torch.rand(size, *shape, generator=generator).numpy() >= np.float32(layer.p))
                for size in sizes
            ]
            for layer, shape in zip(self.layers[:drawing], self._shapes, strict=False)
        ]
        factors = [_factor(layer) if layer.p else None for layer in self.layers]
        for step, size in enumerate(sizes):
            yield [
                None if factor is None else _unpacked(bits[place][step], (size, *shape)).mul_(factor)
                for place, (factor, shape) in enumerate(zip(factors, self._shapes, strict=True))
            ]

    def _generator(self, client: int, round_number: int) -> torch.Generator:
        generator = torch.Generator(self._device)  # a new one, since several threads may draw at once
        return generator.manual_seed(torch_seed(self._seed, "dropout", client, round_number))

    @contextmanager
    def using(self, masks: Sequence[Tensor | None], *, replay: bool = False) -> Iterator[None]:
        """Make the layers that are in training mode multiply their inputs by ``masks`` during one training step.

        A layer that has no mask of the right shape draws for itself, as when sequences come first or vary in length.

        Args:
            masks: One for each of ``layers``.
            replay: Whether a call that the backward pass repeats, as activation checkpointing does, gets the same mask
                again. Such a call is recognised by a draw from the global generator, which checkpointing restores.
        """
        waiting: dict[nn.Module, deque[Tensor | None]] = defaultdict(deque)  # a layer may be passed several times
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


def _factor(layer: nn.Dropout) -> float:
    """Return the factor by which a layer scales the inputs that it keeps."""
    return 1 / (1 - layer.p) if layer.p < 1 else 0


def _unpacked(bits: NDArray[np.uint8], shape: tuple[int, ...]) -> Tensor:
    """Undo ``np.packbits``, and return float32."""
    return torch.from_numpy(np.unpackbits(bits, count=math.prod(shape)).astype(np.float32)).view(shape)
