"""Evaluate each client on its own samples, with its personal model if the rule has one: ``evaluated: personal``."""

from collections.abc import Callable, Sequence
from typing import overload

import numpy as np
from numpy.typing import NDArray
from torch import Tensor

from outagefl.errors import InputError, TrainingError
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.local_trainer import LocalTrainer

PERSONAL = "personal"


class ClientModels(Sequence[Tensor]):
    """The row of each client's model. A row is made when it is read, since all of them may not fit in memory."""

    def __init__(self, clients: int, make: Callable[[int], Tensor]) -> None:
        self._clients, self._make = range(clients), make

    def __len__(self) -> int:
        return len(self._clients)

    @overload
    def __getitem__(self, index: int) -> Tensor: ...
    @overload
    def __getitem__(self, index: slice) -> list[Tensor]: ...
    def __getitem__(self, index: int | slice) -> Tensor | list[Tensor]:
        if isinstance(index, slice):
            return [self._make(client) for client in self._clients[index]]
        return self._make(self._clients[index])


def require_own_tests(partition: Partition) -> None:
    """Raise InputError unless some client has test samples of its own."""
    if not any(map(len, partition.test)):
        raise InputError(
            f"evaluated: {PERSONAL!r}, but no client has test samples of its own (expected: a partition that gives "
            "them some, such as by_user, or dirichlet with the option test_images)"
        )


def measure_clients(
    trainer: LocalTrainer,
    models: Sequence[Tensor],
    train_samples: NDArray[np.int64],
    test_samples: NDArray[np.int64] | None = None,
) -> NDArray[np.float64]:
    """Measure each client's model on its own test samples, and on those of the ``train_samples`` that it holds.

    Common ``test_samples`` take the place of each client's own.

    Returns:
        The objective's v values for the test and the training samples of m clients, (2, v, m), or NaN without samples.

    Raises:
        TrainingError: A client's loss is not finite.
    """
    data, partition = trainer.data, trainer.partition
    values = np.full((2, len(trainer.objective.names), len(models)), np.nan)
    is_chosen = np.zeros(len(data.y_train), dtype=bool)
    is_chosen[train_samples] = True
    tests = partition.test if test_samples is None else [test_samples] * len(models)
    for client, (test, train) in enumerate(zip(tests, partition.train, strict=True)):
        model = models[client]
        parts = (data.x_test, data.y_test, test), (data.x_train, data.y_train, train[is_chosen[train]])
        for place, (x, y, chosen) in enumerate(parts):
            if len(chosen):
                values[place, :, client] = trainer.measure(model, x, y, chosen).tolist()
                if not np.isfinite(values[place, 1, client]):
                    raise TrainingError(f"client {client}: the loss of its model is not finite")
    return values
