"""Let the probabilities of being online fall to half during a run."""

import numpy as np


def matrix(rounds, *, base):
    return np.outer(np.linspace(1, 0.5, rounds), base)
