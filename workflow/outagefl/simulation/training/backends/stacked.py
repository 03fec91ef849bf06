"""The fast back end for GPUs, which trains many clients at once as a stack of models."""

import logging
import sys
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import groupby
from typing import TypeVar

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor

from outagefl.simulation.training.backends.autograd import adjust, sums_of
from outagefl.simulation.training.backends.interface import Backend, Ids, Pixels, Setup, Work
from outagefl.simulation.training.devices import moved
from outagefl.simulation.training.pack import TRAINING, together
from outagefl.simulation.training.precision import products
from outagefl.simulation.training.recognition.chain import Chain, UnsupportedError
from outagefl.simulation.training.shortage import is_out_of_memory
from outagefl.simulation.training.stacked_network import (
    MEASURED,
    MEASURED_NUMBERS,
    StackedNetwork,
    measure_stack,
    widest_layer,
)

log = logging.getLogger(__name__)

Item = TypeVar("Item")


def require_support(chain: Chain, setup: Setup) -> None:
    """Raise UnsupportedError unless a chain can be stacked in a run."""
    if chain.has_functional_dropout and setup.options.precision == "bf16":
        raise UnsupportedError("the masks of F.dropout depend on the precision")


class Stacked(Backend):
    """Trains clients together, as one stack of networks.

    Clients are sorted by their number of batches, largest first, so those that are still training are always at the
    start of the stack. A short batch is padded with samples of weight 0.

    A stack may hold clients of several runs (see ``training.pack``). These runs must have the same network, data set
    and training options, except for the learning rate.
    """

    name = "stacked"
    stacks = True

    def __init__(self, setup: Setup) -> None:
        self._setup = setup
        self._most_models = sys.maxsize  # the size of a stack, which is halved if memory runs out
        self._stack = StackedNetwork(setup.network, setup.dropout, setup.chain)
        image = setup.load.plain(setup.data.x_train, np.zeros(1, dtype=np.int64))
        self._widest = widest_layer(self._stack.layers, image)
        self._most_images = min(MEASURED_NUMBERS // self._widest, MEASURED)  # evaluated at once, over all models

    def measure(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids) -> Tensor:
        """See ``Backend``."""
        measure = partial(self._measure_stack, x, y, [chosen])
        return together((id(x), id(y), chosen.tobytes()), rows, partial(self._in_stacks, measure))

    def measure_each(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Sequence[Ids]) -> Tensor:
        """See ``Backend``."""
        models = list(zip(rows, chosen, strict=True))
        return together("own images", models, partial(self._in_stacks, partial(self._measure_own, x, y)))

    def train(self, work: Sequence[Work]) -> list[float]:
        """See ``Backend``."""
        together(TRAINING, work, self._train_sorted)
        return sums_of(work)

    def _train_sorted(self, work: Sequence[Work]) -> Tensor:
        """Train all clients in place. Return an empty row for each client, because ``together`` expects rows."""
        by_length = sorted(work, key=lambda one: (-len(one.portion.sizes), one.step_size, one.steps_done))
        return self._in_stacks(self._train_stack, by_length)

    def _in_stacks(self, work: Callable[[Sequence[Item]], Tensor], items: Sequence[Item]) -> Tensor:
        """Call ``work`` on stacks of items, each as large as memory allows, and return one row per item."""
        results: list[Tensor] = []
        done = 0
        while done < len(items):
            stack = items[done : done + self._most_models]
            try:
                with products(self._setup.options.precision):
                    results.append(work(stack))
                done += len(stack)
                continue
            except RuntimeError as error:
                if not is_out_of_memory(error) or len(stack) == 1:
                    raise
            self._most_models = -(-len(stack) // 2)
            log.info("not enough memory for %d models at once; continuing with %d", len(stack), self._most_models)
            torch.cuda.empty_cache()
        return torch.cat(results) if results else torch.empty(0, 0)

    def _train_stack(self, work: Sequence[Work]) -> Tensor:
        """Train a stack of sorted clients in place. Return an empty row for each client."""
        rows, states = torch.stack([one.row for one in work]), torch.stack([one.state for one in work], dim=1)
        for step, batches in enumerate(self._batches_by_step(work)):
            active = len(batches[0])
            gradients = self._stack.gradients(rows[:active], *batches, self._setup.numbers)
            adjust(gradients, rows[:active], work[:active], self._setup.options.clip_norm)
            for rate, alike in stretches(work[:active]).items():
                self._setup.optimiser.step(
                    [rows[place] for place, _ in alike],
                    [gradients[place] for place, _ in alike],
                    [states[:, place] for place, _ in alike],
                    rate,
                    [done + step for _, done in alike],
                )
        torch._foreach_copy_([one.row for one in work], list(rows))
        for slot, state in enumerate(states):
            torch._foreach_copy_([one.state[slot] for one in work], list(state))
        return torch.empty(len(work), 0)

    def _batches_by_step(self, work: Sequence[Work]) -> Iterator[tuple[Tensor, Tensor, Tensor, list[Tensor]]]:
        """For each step, yield the samples, labels, weights and masks of the clients that are still training."""
        masks = self._setup.dropout.masks(one.draws() for one in work)
        ends = np.cumsum([sum(one.portion.sizes) for one in work])
        for step in range(len(work[0].portion.sizes)):
            portions = [one.portion for one in work if len(one.portion.sizes) > step]
            sizes = np.array([portion.sizes[step] for portion in portions])[:, None]
            left = np.array([sum(portion.sizes[step:]) for portion in portions])[:, None]
            place = np.arange(sizes.max())
            images = place % sizes  # (k, b); a short batch is padded by repeating its samples
            shares = (place < sizes) / sizes.astype(np.float32)
            moves = [each.moves[step][:, own] for each, own in zip(portions, images, strict=True) if each.moves]
            batches = [each.batches[step][own] for each, own in zip(portions, images, strict=True)]
            x, y = (tensor.unflatten(0, images.shape) for tensor in self._setup.feed.loaded(batches, moves or None))
            drawn = moved(ends[: len(portions), None] - left + images, self._setup.load.device)
            yield x, y, moved(shares, self._setup.load.device), [layer[drawn] for layer in masks]

    def _measure_own(self, x: Pixels, y: Ids, models: Sequence[tuple[Tensor, NDArray[np.int64]]]) -> Tensor:
        rows, chosen = zip(*models, strict=True)
        return self._measure_stack(x, y, chosen, rows)

    def _measure_stack(self, x: Pixels, y: Ids, chosen: Sequence[Ids], rows: Sequence[Tensor]) -> Tensor:
        """Call ``measure_stack``, and retry with half the batch size whenever memory runs out.

        If the models take more memory than their activations, the error is raised, so that ``_in_stacks`` halves the
        number of models instead.
        """
        while True:
            batch = max(1, min(self._most_images // len(rows), max(map(len, chosen))))
            try:
                return measure_stack(self._stack, self._setup.load, x, y, chosen, rows, batch)
            except RuntimeError as error:
                if not is_out_of_memory(error) or batch == 1 or (len(rows) > 1 and batch * self._widest < len(rows[0])):
                    raise
            tried, self._most_images = batch * len(rows), -(-batch // 2) * len(rows)
            log.info("not enough memory to evaluate %d samples at once; continuing with %d", tried, self._most_images)
            torch.cuda.empty_cache()


def stretches(work: Sequence[Work]) -> dict[float, list[tuple[slice, int]]]:
    """Find the slices of a stack whose clients have the same learning rate and number of earlier steps.

    The optimiser updates each slice as one tensor. The result maps each learning rate to its pairs of slice and steps.
    """
    found: dict[float, list[tuple[slice, int]]] = {}
    start = 0
    for (rate, done), alike in groupby(work, key=lambda one: (one.step_size, one.steps_done)):
        end = start + len(list(alike))
        found.setdefault(rate, []).append((slice(start, end), done))
        start = end
    return found
