"""Draw and load the batches that a client trains on in a round.

1. ``Feed`` draws the samples of each batch. Their order is ``fresh`` in every round, or continues across rounds.
2. ``Feed`` draws each image's augmentation, called its *move*: the position of a crop, and whether to flip it.
3. ``ImageLoader`` puts the samples on the device, and normalises and augments images.

All draws come from named generators (``outagefl.randomness``), so a client gets the same batches under every method.
"""

import weakref
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cached_property, partial
from itertools import accumulate, pairwise
from typing import Any, TypeAlias, overload

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor
from torch.nn.functional import pad

from outagefl.data.image_data import PreparedData
from outagefl.randomness import generator
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.devices import moved
from outagefl.study.spec import Training

# Batches of equal size b may be one array (steps, b).
Batches: TypeAlias = Sequence[NDArray[np.int64]] | NDArray[np.int64]

PADDING = 4  # pixels of value 0 that augmentation adds on each side before it crops


class JoinedBatches(Sequence[NDArray[np.int64]]):
    """Batches of any sizes, stored one after the other in one array.

    A round of many epochs has thousands of batches, and making an array for each takes about as long as a small
    network's steps. The compiled back end reads only ``chosen`` and ``sizes``, so the arrays are made on demand.
    """

    def __init__(self, chosen: NDArray[np.int64], sizes: tuple[int, ...]) -> None:
        self.chosen = chosen
        self.sizes = sizes

    def __len__(self) -> int:
        return len(self.sizes)

    @overload
    def __getitem__(self, index: int) -> NDArray[np.int64]: ...
    @overload
    def __getitem__(self, index: slice) -> list[NDArray[np.int64]]: ...
    def __getitem__(self, index: int | slice) -> NDArray[np.int64] | list[NDArray[np.int64]]:
        return self._separate[index]

    @cached_property
    def _separate(self) -> list[NDArray[np.int64]]:
        return [self.chosen[start:end] for start, end in pairwise(accumulate(self.sizes, initial=0))]


@dataclass(frozen=True)
class Portion:
    """The batches of one client's round.

    Attributes:
        batches: The sample indices of each batch.
        moves: The augmentation of each batch, (3, b) as ``draw_moves`` returns it, or None without augmentation.
    """

    batches: Batches
    moves: Sequence[NDArray[np.int64]] | None

    @property
    def sizes(self) -> tuple[int, ...]:
        """The number of samples in each batch."""
        if isinstance(self.batches, JoinedBatches):
            return self.batches.sizes
        if isinstance(self.batches, np.ndarray):
            return self.batches.shape[1:] * len(self.batches)
        return tuple(map(len, self.batches))

    @property
    def chosen(self) -> NDArray[np.int64]:
        """The sample indices of all batches, concatenated."""
        if isinstance(self.batches, JoinedBatches):
            return self.batches.chosen
        return self.batches.ravel() if isinstance(self.batches, np.ndarray) else np.concatenate(self.batches)


class Feed:
    """Draws the clients' batches and puts them on the device with ``load``."""

    def __init__(
        self, data: PreparedData, partition: Partition, seed: int, options: Training, load: "ImageLoader"
    ) -> None:
        self._x, self._y, self._parts, self._load = data.x_train, data.y_train, partition.train, load
        self._seed, self._options, self._keep_rest = seed, options, options.order == "whole_epochs"

    def steps(self, client: int) -> int:
        """How many batches the client trains on in a round."""
        if self._options.unit == "batches":
            return self._options.steps
        images = len(self._parts[client])
        return self._options.steps * batches_per_epoch(images, self._options.batch_size, keep_rest=self._keep_rest)

    def portion(self, client: int, round_number: int, rounds_done: int, steps: int | None = None) -> Portion:
        """Draw the batches of a client's round.

        Args:
            client: The client's index.
            round_number: The round, which seeds a fresh order and the augmentation.
            rounds_done: How many rounds the client has trained in before. A persistent order continues after them.
            steps: If given, only this many of the round's batches are kept, from its start.
        """
        if self._options.augmentation == "none":
            return Portion(self._draw_batches(client, round_number, rounds_done, steps), None)
        # All of them, since the moves depend on their number.
        batches = self._draw_batches(client, round_number, rounds_done, None)
        moves = self._draw_moves(batches, generator(self._seed, "augmentation", client, round_number))
        return Portion(batches[:steps], moves[:steps])

    def lengthened(self, portion: Portion, client: int, round_number: int, rounds: int) -> Portion:
        """Append to a client's ``portion`` as many batches as it takes in this number of ``rounds``.

        They have their own generator, so the usual batches of this and all later rounds stay those of other methods.
        """
        images, steps, size = self._parts[client], rounds * self.steps(client), self._options.batch_size
        rng = generator(self._seed, "extra batches", client, round_number)
        if self._options.order == "fresh":
            extra = list(fresh(images, steps, size, rng))
        else:
            extra = list(persistent(images, steps, size, 0, lambda _: rng, keep_rest=self._keep_rest))
        moves = None if portion.moves is None else [*portion.moves, *self._draw_moves(extra, rng)]
        return Portion([*portion.batches, *extra], moves)

    def loaded(self, batches: Batches, moves: Sequence[NDArray[np.int64]] | None) -> tuple[Tensor, Tensor]:
        """Load batches, augment them by their ``moves``, and return the concatenated samples and targets."""
        chosen = np.concatenate(batches)
        labels = self._load.labels(self._y, chosen)
        if moves is None:
            return self._load.plain(self._x, chosen), labels
        all_moves = np.concatenate(moves, axis=1)
        return self._load.augmented(self._x, chosen, self._options.augmentation, all_moves), labels

    def _draw_moves(self, batches: Batches, rng: np.random.Generator) -> list[NDArray[np.int64]]:
        sizes = [len(batch) for batch in batches]
        groups = sizes if self._options.augmentation == "batch" else [1] * sum(sizes)
        moves = draw_moves(groups, rng, flip=self._options.flip)
        if self._options.augmentation == "flip":
            moves[:2] = PADDING  # the central crop is the whole image
        return np.split(moves, np.cumsum(sizes)[:-1], axis=1)

    def _draw_batches(self, client: int, round_number: int, rounds_done: int, limit: int | None) -> Batches:
        images, whole_round, size = self._parts[client], self.steps(client), self._options.batch_size
        steps = whole_round if limit is None else min(limit, whole_round)
        if self._options.order == "fresh":
            return fresh(images, steps, size, generator(self._seed, "batches", client, round_number))
        epochs = partial(generator, self._seed, "order", client)
        return persistent(images, steps, size, rounds_done * whole_round, epochs, keep_rest=self._keep_rest)


def fresh(images: NDArray[np.int64], steps: int, batch_size: int, rng: np.random.Generator) -> NDArray[np.int64]:
    """Draw one round's batches from a client's n sample indices, as an array (steps, b) with b = min(batch_size, n).

    New permutations of the samples are concatenated and cut into batches (our choice). Every sample is thus used once
    before any is used twice, and every batch is full.
    """
    size = min(batch_size, len(images))
    passes = -(-steps * size // len(images))
    order = images[None].repeat(passes, axis=0)
    for number in range(passes):
        rng.shuffle(order[number])
    return order.ravel()[: steps * size].reshape(steps, size)


def persistent(
    images: NDArray[np.int64],
    steps: int,
    batch_size: int,
    done: int,
    epoch_rng: Callable[[int], np.random.Generator],
    *,
    keep_rest: bool = False,
) -> JoinedBatches:
    """Return a client's next batches from a sequence of epochs that continues across rounds.

    Args:
        images: The indices of the client's samples. Each epoch is a permutation of them, cut into batches.
        steps: The number of batches to return.
        batch_size: The size of a batch, unless the client has fewer samples.
        done: The number of batches that the client has used before.
        epoch_rng: Returns the generator for an epoch's permutation, given the epoch's number.
        keep_rest: Whether the samples left at the end of an epoch form a smaller batch, as in DFL-AA's released code.
            Otherwise they are skipped, as in FedSWE's.
    """
    size = min(batch_size, len(images))
    per_epoch = batches_per_epoch(len(images), batch_size, keep_rest=keep_rest)
    used = min(per_epoch * size, len(images))  # images in the batches of one epoch
    first_epoch, skipped = divmod(done, per_epoch)
    epochs = -(-(skipped + steps) // per_epoch)
    orders = images[None].repeat(epochs, axis=0)
    for epoch, order in enumerate(orders, first_epoch):
        epoch_rng(epoch).shuffle(order)
    last_size = used - (per_epoch - 1) * size
    sizes = (((size,) * (per_epoch - 1) + (last_size,)) * epochs)[skipped : skipped + steps]
    return JoinedBatches(orders[:, :used].ravel()[skipped * size :][: sum(sizes)], sizes)


def batches_per_epoch(images: int, batch_size: int, *, keep_rest: bool) -> int:
    """Return the number of batches in one pass over the samples. With ``keep_rest``, a smaller last batch counts."""
    size = min(batch_size, images)
    return -(-images // size) if keep_rest else images // size


def draw_moves(groups: Sequence[int], rng: np.random.Generator, *, flip: bool) -> NDArray[np.int64]:
    """Draw the augmentation of n images, (3, n). The rows are ``top``, ``left`` and ``flip`` for ``crop_and_flip``.

    Args:
        groups: The sizes of consecutive groups of images that share one draw. They sum to n.
        rng: The generator. All positions of the crop are equally likely.
        flip: Whether to flip images, each with probability 1/2.
    """
    draws = rng.integers(0, [[2 * PADDING + 1], [2 * PADDING + 1], [2]], (3, len(groups)))
    draws[2] *= flip  # drawn in any case, so that the crops do not depend on ``flip``
    return draws.repeat(groups, axis=1)


def crop_and_flip(images: Tensor, top: NDArray[np.int64], left: NDArray[np.int64], flip: NDArray[np.bool_]) -> Tensor:
    """Pad images by ``PADDING`` pixels, crop them to their original size, and flip some of them horizontally.

    Args:
        images: The images, (n, H, W, C).
        top: The first row of each crop in the padded image, (n,). The value ``PADDING`` centres the crop.
        left: The first column of each crop, (n,).
        flip: Whether to flip each image, (n,).
    """
    _, height, width, _ = images.shape
    padded = pad(images, (0, 0, PADDING, PADDING, PADDING, PADDING))
    windows = padded.unfold(1, height, 1).unfold(2, width, 1).permute(0, 1, 2, 4, 5, 3)
    cropped = windows[tuple(moved(place, images.device) for place in (np.arange(len(images)), top, left))]
    return _flipped(cropped, flip)


def _flipped(images: Tensor, flip: NDArray[np.bool_]) -> Tensor:
    return torch.where(moved(flip, images.device)[:, None, None, None], images.flip(2), images)


class ImageLoader:
    """Puts the samples of a data set on the device, in the form that networks take.

    8-bit images are normalised by the data set's mean and standard deviation, and get the shape (…, C, H, W). Floats
    are passed on as they are, and tokens as int64. On a CPU samples are read from the arrays, which may be mapped
    files; a GPU keeps the arrays as a whole, see ``on_device``.
    """

    def __init__(self, data: PreparedData, device: torch.device, channels_last: bool = True) -> None:
        """With ``channels_last``, images stay in memory as (…, H, W, C); otherwise they are made contiguous."""
        self._channels_last = channels_last
        std = torch.tensor(data.std, dtype=torch.float32, device=device)
        mean = torch.tensor(data.mean, dtype=torch.float32, device=device)
        self.scale = 1 / (255 * std)
        self.shift = -mean / std
        self.device = device
        self._keeps_arrays = device.type != "cpu"

    def plain(self, x: NDArray[Any], chosen: NDArray[np.int64]) -> Tensor:
        """Return the samples of x with the indices ``chosen``, (B,) or (k, b), without augmentation."""
        samples = self._take(x, chosen)
        if samples.dtype == torch.uint8:
            return self._channels_first(self._normalise(samples))
        return samples if samples.is_floating_point() else samples.long()

    def augmented(
        self, x: NDArray[np.uint8], chosen: NDArray[np.int64], augmentation: str, moves: NDArray[np.int64]
    ) -> Tensor:
        """Return the images with the indices ``chosen`` (B,), cropped and flipped by ``moves`` (see ``draw_moves``).

        With the ``augmentation`` ``image``, images are cropped before normalisation, so the padding is black (our
        choice). With ``batch`` they are cropped afterwards, as in FedSWE's released code. With ``flip`` they are
        not cropped.
        """
        top, left, flip = moves
        pixels = self._take(x, chosen)
        if augmentation == "flip":
            images = self._normalise(_flipped(pixels, flip == 1))
        elif augmentation == "image":
            images = self._normalise(crop_and_flip(pixels, top, left, flip == 1))
        else:
            images = crop_and_flip(self._normalise(pixels), top, left, flip == 1)
        return self._channels_first(images)

    def _channels_first(self, images: Tensor) -> Tensor:
        moved_axes = images.movedim(-1, -3)
        # With one channel both layouts count as contiguous, so only a copy gives the strides of plain PyTorch.
        return moved_axes if self._channels_last else moved_axes.clone(memory_format=torch.contiguous_format)

    def labels(self, y: NDArray[np.int64], chosen: NDArray[np.int64]) -> Tensor:
        """Return the targets in y with the indices ``chosen``, which have the shape (B,) or (k, b)."""
        return self._take(y, chosen)

    def _take(self, array: NDArray[Any], chosen: NDArray[np.int64]) -> Tensor:
        if self._keeps_arrays:
            return on_device(array, self.device)[moved(chosen, self.device)]
        return torch.from_numpy(np.asarray(array).take(chosen, axis=0))  # a plain array is faster than a memmap

    def _normalise(self, pixels: Tensor) -> Tensor:
        return pixels.float().mul_(self.scale).add_(self.shift)


_copies: dict[tuple[int, torch.device], Tensor] = {}  # by the array's id and device


def on_device(array: NDArray[Any], device: torch.device) -> Tensor:
    """Return a copy of an array on the device. All callers share it until the array is garbage-collected."""
    key = (id(array), device)
    if key not in _copies:
        _copies[key] = torch.from_numpy(np.array(array)).to(device)
        weakref.finalize(array, _copies.pop, key)
    return _copies[key]
