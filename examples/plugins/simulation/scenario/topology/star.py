"""Join every client to client 0."""

import numpy as np


def edges(clients, rng):
    return np.array([[0, leaf] for leaf in range(1, clients)])
