"""The contract of a partition: every client has indices of training samples, and may have some of test samples."""

from collections.abc import Iterator, Mapping, Sequence, ValuesView
from dataclasses import replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.data.image_data import PreparedData
from outagefl.errors import InputError
from outagefl.simulation.scenario.contracts.labels import require_labels_in_order
from outagefl.simulation.scenario.contracts.values import described, listed, numbers, require_no_strings, whole_numbers
from outagefl.simulation.scenario.partitions import Indices, Partition, check_partition

EXPECTED = "a Partition(train, test), or a list or dictionary with the training indices of each client"


def as_partition(value: Any, data: PreparedData, clients: int, *, own_tests: bool = False) -> Partition:
    """Return a partition with an array of training indices and one of test indices for each client.

    Args:
        value: A ``Partition``, or only its ``train``. That and ``test`` are sequences, or mappings from the clients'
            numbers. A client's samples are indices or a Boolean mask. ``test`` may be empty or None.
        data: The data set that it divides.
        clients: The number of clients.
        own_tests: Whether the run tests every client on its own samples.
    """
    given = value if isinstance(value, Partition) else Partition(value, ())
    train = _as_parts(given.train, "train", len(data.y_train), clients)
    if given is not value:
        _require_no_counts(train, data)
    test = () if given.test is None else _as_parts(given.test, "test", len(data.y_test), clients)
    if not any(map(len, test)):
        test = (np.zeros(0, dtype=np.int64),) * clients
    mix, held = _as_table(given.mix, "mix", clients), _as_table(given.held, "held", clients)
    partition = replace(given, train=train, test=test, mix=mix, held=held)
    check_partition(partition, data, clients, own_tests=own_tests)
    return partition


def _require_no_counts(train: tuple[Indices, ...], data: PreparedData) -> None:
    """Raise InputError if each client has one number for each class, and none exceeds the size of the largest class."""
    classes = len(data.classes)
    if classes < 2 or {len(part) for part in train} != {classes}:
        return
    _, sizes = np.unique(data.y_train, return_counts=True)
    if np.max(train) <= sizes.max():
        raise InputError(
            f"each client has {classes} small numbers, which may be its counts of the {classes} classes; expected the "
            "indices of its samples, so draw that many from each class. If they are indices, return "
            "Partition(train, ())"
        )


def _as_parts(parts: Any, split: str, samples: int, clients: int) -> tuple[Indices, ...]:
    require_labels_in_order(parts)
    if isinstance(parts, Mapping):
        require_no_strings(parts, f"the clients 0 to {clients - 1} as keys of {split}")
        others = [key for key in parts if key not in range(len(parts))]
        if others:
            raise InputError(f"expected the clients 0 to {clients - 1} as keys of {split}, found {others[0]!r}")
        parts = [parts[client] for client in range(len(parts))]
    is_ordered = isinstance(parts, Sequence | Iterator | ValuesView) or getattr(parts, "ndim", 0) > 0
    if not is_ordered:
        raise InputError(f"expected {EXPECTED}, found {described(parts)}")
    return tuple(_as_indices(part, f"{split} indices of client {k}", samples) for k, part in enumerate(parts))


def _as_indices(part: Any, meaning: str, samples: int) -> Indices:
    expected = f"{EXPECTED}; as the {meaning}, a flat array"
    array = numbers(listed(part), expected)
    is_flat = array.ndim == 1 or (array.ndim == 2 and 1 in array.shape)  # as from np.where or np.argwhere
    if not is_flat:
        found = f"the shape {array.shape}" if array.ndim else f"the single number {array}"
        raise InputError(f"expected {expected}, found {found}")
    if array.dtype == bool and array.size == samples:
        require_labels_in_order(part)
        return np.flatnonzero(array)
    return whole_numbers(array.ravel(), f"the {meaning}, or a mask of all {samples} samples")


def _as_table(value: Any, name: str, clients: int) -> NDArray[Any] | None:
    if value is None:
        return None
    expected = f"{name} with a row for each of the {clients} clients and a column for each class"
    require_labels_in_order(value)
    table = numbers(value, expected)
    if table.ndim != 2 or len(table) != clients:
        raise InputError(f"expected {expected}, found the shape {table.shape}")
    return table
