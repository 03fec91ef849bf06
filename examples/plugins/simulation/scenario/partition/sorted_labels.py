"""Sort the samples by label, and give each client one stretch."""

import numpy as np

from outagefl.api import Partition


def split(data, clients, rng):
    train, test = (np.array_split(labels.argsort(kind="stable"), clients) for labels in (data.y_train, data.y_test))
    return Partition(tuple(train), tuple(test))
