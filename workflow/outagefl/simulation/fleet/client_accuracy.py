"""How well the global model serves each client."""

import math

import numpy as np
from numpy.typing import NDArray
from torch import Tensor

from outagefl.data.image_data import PreparedData
from outagefl.simulation.objective import Objective
from outagefl.simulation.objectives.classification import BY_ACCURACY
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.scoring import is_plain_mean, takes_all

Floats = NDArray[np.float64]


class ClientAccuracy:
    """Computes the score of every client, such as its accuracy.

    If the partition gives clients test samples of their own, a client's score is that on its samples. Otherwise it is
    the mean of the classes' test scores, weighted by the client's mix of training labels. That is its expected score if
    clients differ only in their labels, and it needs classes and a score that is a mean over samples. A client for
    which nothing can be tested has no score.

    Attributes:
        online_share: The share of all slots or rounds in which each client is online, (m,).
    """

    def __init__(
        self,
        data: PreparedData,
        partition: Partition,
        availability: NDArray[np.bool_],
        objective: Objective = BY_ACCURACY,
    ) -> None:
        self.online_share: Floats = availability.mean(axis=0)
        self._name, self._score = objective.score, objective.metric(objective.score)
        self._tests, self._test_labels = partition.test, np.asarray(data.y_test)
        self._has_own_tests = any(map(len, partition.test))
        self._takes_one_pass = self._test_labels.ndim == 1 and is_plain_mean(self._score)
        self._takes_one_pass &= not (self._has_own_tests and takes_all(self._score))
        weighs_classes = self._takes_one_pass and not self._has_own_tests
        parts = partition.train if weighs_classes else partition.test
        owners = np.repeat(np.arange(len(parts)), [len(part) for part in parts])
        entries = np.concatenate(parts).astype(np.int64)
        if weighs_classes:
            self._class_sizes = np.bincount(self._test_labels, minlength=len(data.classes))
            labels = np.asarray(data.y_train)[entries]
            is_tested = self._class_sizes[labels] > 0
            owners, entries = owners[is_tested], labels[is_tested]
        self._owners, self._entries = owners, entries  # an entry is a test sample, or else a class
        self._counts = np.bincount(owners, minlength=len(parts))

    def measure(self, trainer: LocalTrainer, model: Tensor) -> Floats:
        """Return each client's score under one model (d,), or NaN, as (m,)."""
        if self._takes_one_pass:
            return self.of_clients(trainer.measure_samples(model, trainer.data.x_test, trainer.data.y_test)[0])
        scores, tested = np.full(len(self._counts), np.nan), np.flatnonzero(self._counts)
        if len(tested):
            own = [self._tests[client] for client in tested]
            scores[tested] = trainer.measure_each([model] * len(own), own)[:, 0].numpy(force=True)
        return scores

    def of_clients(self, is_right: Floats) -> Floats:
        """Return each client's score or NaN, (m,), given the score of each test sample, such as 1 for a right class."""
        if not self._has_own_tests:
            right_by_class = np.bincount(self._test_labels, is_right, len(self._class_sizes))
            is_right = right_by_class / np.maximum(self._class_sizes, 1)
        totals = np.bincount(self._owners, is_right[self._entries], len(self._counts))
        return np.where(self._counts > 0, totals / np.maximum(self._counts, 1), np.nan)

    def summary(self, accuracies: Floats) -> dict[str, float]:
        """Return the mean score of the worst tenth, and of the quarters that are least and most often online.

        Clients that tie at the edge of a quarter all belong to it.
        """
        is_known = (self._counts > 0) & ~np.isnan(accuracies)
        if not is_known.any():
            return {}
        known, share = accuracies[is_known], self.online_share[is_known]
        low, high = np.quantile(share, [0.25, 0.75])
        worst_first = np.sort(known) if self._score.higher_is_better else np.sort(known)[::-1]
        return {
            f"worst_tenth_{self._name}": float(worst_first[: math.ceil(len(known) / 10)].mean()),
            f"rarely_online_{self._name}": float(known[share <= low].mean()),
            f"often_online_{self._name}": float(known[share >= high].mean()),
        }
