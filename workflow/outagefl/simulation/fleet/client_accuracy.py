"""How well the global model serves each client."""

import math

import numpy as np
from numpy.typing import NDArray

from outagefl.data.image_data import ImageData
from outagefl.simulation.scenario.partitions import Partition

Floats = NDArray[np.float64]


class ClientAccuracy:
    """Computes the accuracy of every client from one pass over the test set.

    If the partition gives clients test samples of their own, a client's accuracy is that on its samples. Otherwise it
    is the mean of the classes' test accuracies, weighted by the client's mix of training labels. That is its expected
    accuracy if clients differ only in their labels. A client for which nothing can be tested has no accuracy.

    Attributes:
        online_share: The share of all slots or rounds in which each client is online, (m,).
    """

    def __init__(self, data: ImageData, partition: Partition, availability: NDArray[np.bool_]) -> None:
        self.online_share: Floats = availability.mean(axis=0)
        self._has_own_tests = any(map(len, partition.test))
        parts = partition.test if self._has_own_tests else partition.train
        owners = np.repeat(np.arange(len(parts)), [len(part) for part in parts])
        entries = np.concatenate(parts).astype(np.int64)
        self._test_labels = np.asarray(data.y_test)
        self._class_sizes = np.bincount(self._test_labels, minlength=len(data.classes))
        if not self._has_own_tests:
            labels = np.asarray(data.y_train)[entries]
            is_tested = self._class_sizes[labels] > 0
            owners, entries = owners[is_tested], labels[is_tested]
        self._owners, self._entries = owners, entries  # an entry is a test sample, or else a class
        self._counts = np.bincount(owners, minlength=len(parts))

    def of_clients(self, is_right: Floats) -> Floats:
        """Return each client's accuracy or NaN, (m,), given 1 for each test sample that is classified rightly."""
        if not self._has_own_tests:
            right_by_class = np.bincount(self._test_labels, is_right, len(self._class_sizes))
            is_right = right_by_class / np.maximum(self._class_sizes, 1)
        totals = np.bincount(self._owners, is_right[self._entries], len(self._counts))
        return np.where(self._counts > 0, totals / np.maximum(self._counts, 1), np.nan)

    def summary(self, accuracies: Floats) -> dict[str, float]:
        """Return the mean accuracy of the worst tenth, and of the quarters that are least and most often online.

        Clients that tie at the edge of a quarter all belong to it.
        """
        is_known = self._counts > 0
        if not is_known.any():
            return {}
        known, share = accuracies[is_known], self.online_share[is_known]
        low, high = np.quantile(share, [0.25, 0.75])
        return {
            "worst_tenth_accuracy": float(np.sort(known)[: math.ceil(len(known) / 10)].mean()),
            "rarely_online_accuracy": float(known[share <= low].mean()),
            "often_online_accuracy": float(known[share >= high].mean()),
        }
