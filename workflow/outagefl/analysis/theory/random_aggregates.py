"""Random weights and lags, on which the bounds of ``aggregation`` are tried."""

import numpy as np

from outagefl.analysis.theory.result import Array


def class_weights(rng: np.random.Generator, draws: int, neighbours: int) -> Array:
    """Weights of random rules of the class, (draws, neighbours + 1), from nearly uniform to nearly one candidate's."""
    parts = rng.gamma(10 ** rng.uniform(-1, 3, (draws, 1)), size=(draws, neighbours + 1))
    rows, largest = np.arange(draws), parts.argmax(axis=1)
    parts[rows, largest], parts[:, 0] = parts[:, 0], parts[rows, largest]
    return np.asarray(parts / parts.sum(axis=1, keepdims=True))


def random_lags(rng: np.random.Generator, draws: int, neighbours: int) -> Array:
    """Lags (draws, neighbours + 1) from hundredths of a round to thousands; about half of the neighbours are fresh."""
    lags = 10 ** rng.uniform(-2, 4, (draws, neighbours + 1))
    lags[:, 1:] *= rng.random((draws, neighbours)) < 0.5
    return lags
