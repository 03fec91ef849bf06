"""The type that says which samples each client holds, and the functions that all kinds of partition share."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

import numpy as np
from numpy.typing import NDArray

from outagefl.data.image_data import PreparedData
from outagefl.errors import InputError
from outagefl.simulation.scenario.groups import labelled

Indices = NDArray[np.int64]
Floats = NDArray[np.float64]

# The schema of the option ``set_aside``, for the kinds that use ``with_share_set_aside``.
SET_ASIDE = {
    "type": "number",
    "minimum": 0,
    "exclusiveMaximum": 1,
    "description": "share of each client's training samples that is held out and never trained on",
}


@dataclass(frozen=True)
class Partition:
    """The samples that each client holds.

    Attributes:
        train: For each client, its indices into the training samples.
        test: For each client, its indices into the test samples. They are empty if it has no test set of its own.
        mix: The label mix that was drawn for each client, if any, (clients, classes). Each row sums to 1.
        held: Each client's number of training samples in each class, if there are classes, (clients, classes).
        stream: If it repeats the draws of FedAWE's code, the state of that code's generator (``fedawe_draws``).
    """

    train: tuple[Indices, ...]
    test: tuple[Indices, ...]
    mix: Floats | None = None
    held: NDArray[np.int64] | None = None
    stream: NDArray[np.uint32] | None = None

    def drawn_mix(self) -> Floats | None:
        """Each client's drawn label mix, (clients, classes), or its realised one if all its draws were zero."""
        realised = self.realised_mix()
        if self.mix is None or realised is None:
            return self.mix
        return np.where(self.mix.sum(axis=1, keepdims=True) > 0, self.mix, realised)  # false for NaN, too

    def realised_mix(self) -> Floats | None:
        """Return each class's share of each client's actual training samples, (clients, classes)."""
        return None if self.held is None else self.held / self.held.sum(axis=1, keepdims=True)


def check_partition(partition: Partition, data: PreparedData, clients: int, *, own_tests: bool = True) -> None:
    """Raise InputError unless every client has training samples, and all indices point into ``data``.

    Args:
        partition: The partition to check.
        data: The data set that it divides.
        clients: The expected number of clients.
        own_tests: Whether the engine tests each client on its own samples. Then all have some, or none has.
    """
    _check_split("train", partition.train, len(data.y_train), clients, may_be_empty=False)
    if own_tests:
        _require_tests_of_users(partition, data)
    if any(map(len, partition.test)):
        _check_split("test", partition.test, len(data.y_test), clients, may_be_empty=not own_tests)


def _check_split(split: str, parts: Sequence[Indices], samples: int, clients: int, *, may_be_empty: bool) -> None:
    if len(parts) != clients:
        raise InputError(f"partition: found {len(parts)} clients in the {split} split, expected {clients}")
    for client, images in enumerate(parts):
        if not len(images) and not may_be_empty:
            raise InputError(f"partition: client {client} has no {split} image, expected at least one")
        if len(images) and (images.min() < 0 or images.max() >= samples):
            raise InputError(
                f"partition: client {client} has {split} images {images.min()} to {images.max()}, expected 0 to "
                f"{samples - 1}, which are the positions in data.y_{split}"
            )


def _require_tests_of_users(partition: Partition, data: PreparedData) -> None:
    """Raise InputError, with the user's name, if the clients are users and one of them has no test samples."""
    # If the data set has classes, only a partition by user lacks a label mix.
    if data.writers is None or partition.mix is not None:
        return
    for train, test in zip(partition.train, partition.test, strict=False):
        if len(train) and not len(test) and np.ptp(data.writers.train[train]) == 0:
            raise InputError(
                f"partition: user {data.writers.names[data.writers.train[train[0]]]} has no test samples; expected at "
                "least one, since the gossip engine tests each client on its own (give the user some, or raise "
                "partition.min_samples)"
            )


def label_counts(indices: Sequence[Indices], labels: NDArray[np.int64], classes: int) -> NDArray[np.int64]:
    """Return each client's number of samples in each class, (clients, classes)."""
    return np.stack([np.bincount(labels[images], minlength=classes) for images in indices])


def without_tests(data: PreparedData, images: Sequence[Indices], mix: Floats | None = None) -> Partition:
    """Return a partition in which clients have training samples only.

    Args:
        data: The data set.
        images: For each client, the indices of its training samples.
        mix: The label mixes that were drawn, (clients, classes). If it is None, or a client's row is NaN or 0, the mix
            of the client's actual samples is used.

    Raises:
        InputError: A client has no sample, because there are more clients than samples.
    """
    train = tuple(np.sort(each) for each in images)
    if not all(map(len, train)):
        raise InputError(
            f"clients: {len(train)} is more than the {len(data.y_train)} training images there are to split"
        )
    nothing = (np.zeros(0, dtype=np.int64),) * len(train)
    if np.ndim(data.y_train) > 1:  # numbers and tokens have no label mix
        return Partition(train, nothing)
    partition = Partition(train, nothing, mix, label_counts(train, data.y_train, len(data.classes)))
    return replace(partition, mix=partition.realised_mix() if mix is None else partition.drawn_mix())


def with_tests(
    data: PreparedData, partition: Partition, test_images: int | None, rng: np.random.Generator
) -> Partition:
    """Return the partition with a test set for each client, which has the label mix of its training samples.

    Clients may share test samples. If the data set has no classes, they are drawn from all test samples.

    Args:
        data: The data set.
        partition: The partition of the training samples.
        test_images: The size of each test set, or None to return the partition unchanged. If a client's classes have
            fewer test samples, it gets all of them (our choice).
        rng: The generator.

    Raises:
        InputError: None of a client's classes has a test sample.
    """
    if test_images is None:
        return partition
    if not len(data.y_test):
        raise InputError(
            "partition: the data set has no test images from which to draw a test set with each client's labels"
        )
    data = labelled(data)
    held = label_counts(partition.train, data.y_train, len(data.classes))
    images = [np.flatnonzero(data.y_test == label) for label in range(len(data.classes))]
    supply = np.array([len(of_class) for of_class in images])
    for client in np.flatnonzero((held @ supply) == 0):
        labels = np.flatnonzero(held[client]).tolist()
        raise InputError(f"partition: client {client} holds classes {labels}, which have no test image")

    test = []
    for counts in held:
        wanted = _mirror(counts, supply, test_images)
        drawn = [rng.choice(images[c], wanted[c], replace=False) for c in np.flatnonzero(wanted)]
        test.append(np.sort(np.concatenate(drawn)))
    return replace(partition, test=tuple(test))


def with_share_set_aside(data: PreparedData, partition: Partition, share: float, rng: np.random.Generator) -> Partition:
    """Return the partition without a random share of each client's training samples. Each keeps at least one."""
    if not share:
        return partition
    kept = [rng.choice(own, max(1, round((1 - share) * len(own))), replace=False) for own in partition.train]
    return replace(without_tests(data, kept), test=partition.test, mix=partition.mix)


def _mirror(counts: Indices, supply: Indices, size: int) -> Indices:
    """Allocate ``size`` samples to the classes in proportion to ``counts``, by the largest remainder method.

    No class gets more than its ``supply``. The excess is allocated to the other classes in the same way.
    """
    weights = np.where(supply > 0, counts, 0)
    size = min(size, int(supply[weights > 0].sum()))
    taken = np.zeros_like(weights)
    while True:
        left = size - int(taken.sum())
        share, remainder = np.divmod(left * weights, max(int(weights.sum()), 1))
        share[np.argsort(-remainder, kind="stable")[: left - int(share.sum())]] += 1
        full = share > supply
        if not full.any():
            return taken + share
        taken[full] = supply[full]
        weights[full] = 0


def in_order(count: int, groups: int) -> NDArray[np.int64]:
    """Divide ``count`` items into consecutive groups of nearly equal size, and return each item's group, (count,)."""
    return np.arange(count) * groups // count


def divide(labels: NDArray[np.int64], shares: Floats, rng: np.random.Generator) -> list[Indices]:
    """Divide each class by its column of ``shares`` (clients, classes), and return each client's shuffled indices."""
    parts: list[list[Indices]] = [[] for _ in shares]
    for label, column in enumerate(shares.T):
        images = rng.permutation(np.flatnonzero(labels == label))
        order = rng.permutation(len(column))
        cuts = np.rint(column[order].cumsum() / column[order].sum() * len(images)).astype(np.int64)
        for client, part in zip(order, np.split(images, cuts[:-1]), strict=True):
            parts[client].append(part)
    return [rng.permutation(np.concatenate(part)) for part in parts]


def divide_in_order(labels: NDArray[np.int64], shares: Floats) -> list[Indices]:
    """Divide each class like ``divide``, but shuffle neither its samples nor the clients."""
    parts: list[list[Indices]] = [[] for _ in shares]
    for label, column in enumerate(shares.T):
        images = np.flatnonzero(labels == label)
        cuts = np.rint(len(images) * column.cumsum() / column.sum()).astype(np.int64)
        for own, part in zip(parts, np.split(images, cuts[:-1]), strict=True):
            own.append(part)
    return [np.concatenate(part) for part in parts]


def feed_empty(parts: list[Indices], clients: NDArray[np.int64]) -> None:
    """Move one sample to each of the ``clients`` that has none, from the one that currently has the most."""
    sizes = np.array([len(parts[client]) for client in clients])
    for poor in np.flatnonzero(sizes == 0):
        rich = int(sizes.argmax())
        giver, taker = clients[rich], clients[poor]
        parts[taker], parts[giver] = parts[giver][-1:], parts[giver][:-1]
        sizes[poor], sizes[rich] = 1, sizes[rich] - 1
