"""The helpers of theory checks that today's checks no longer share."""

from collections.abc import Callable
from typing import Any

import numpy as np
from numpy.typing import ArrayLike

from outagefl.analysis.theory.aggregation import Rule, error, receiver_weights
from outagefl.analysis.theory.echoing import durations
from outagefl.analysis.theory.mixing import mixing_matrices
from outagefl.compat import option_checks
from outagefl.errors import InputError

Array = np.ndarray


def numbers(key: str, values: object, check: Callable[[str, object], None], least: int = 1) -> list[float]:
    """Sort a list option. Raise InputError unless it has ``least`` or more distinct values that pass ``check``."""
    if not isinstance(values, list | tuple) or len(set(values)) != len(values) or len(values) < least:
        raise InputError(f"{key}: {values!r} is not a list of {least} or more different numbers")
    for value in values:
        check(key, value)
    return sorted(values)


def probability(key: str, value: object) -> None:
    """Raise InputError unless the value is above 0 and at most 1."""
    option_checks.positive(key, value, 1)


def not_negative(key: str, value: Any) -> None:
    """Raise InputError unless the value is a finite number of at least 0."""
    option_checks.number(key, value, 0)


def overtaken(neighbours: int, drift: float, dispersion: float) -> float:
    """Return the length of an outage after which discounting the receiver beats uniform weights."""
    return (neighbours + 1) * dispersion / (neighbours * drift)


def simulate(
    rng: np.random.Generator, weights: Array, lags: Array, drift: float, dispersion: float, repetitions: int
) -> Array:
    """Sample the squared errors (m, repetitions) of aggregates with weights (m, n + 1) and lags (n + 1,)."""
    steps = rng.normal(0, np.sqrt(drift), (repetitions, lags.max()))
    missing = np.hstack([np.zeros((repetitions, 1)), steps.cumsum(axis=1)])[:, lags]
    candidates = rng.normal(0, np.sqrt(dispersion), missing.shape) - missing
    return np.asarray((weights @ candidates.T) ** 2)


def class_weights(rng: np.random.Generator, draws: int, neighbours: int) -> Array:
    """Draw weights (draws, neighbours + 1) in which the receiver, at position 0, has the largest weight."""
    parts = rng.gamma(10 ** rng.uniform(-1, 3, (draws, 1)), size=(draws, neighbours + 1))
    first = parts.argmax(axis=1)[:, None]
    largest = np.take_along_axis(parts, first, axis=1)
    np.put_along_axis(parts, first, parts[:, :1], axis=1)
    parts[:, :1] = largest
    return np.asarray(parts / parts.sum(axis=1, keepdims=True))


def random_lags(rng: np.random.Generator, draws: int, neighbours: int) -> Array:
    """Draw lags (draws, neighbours + 1) between 0.01 and 10,000 rounds. About half of the neighbours have none."""
    lags = 10 ** rng.uniform(-2, 4, (draws, neighbours + 1))
    lags[:, 1:] *= rng.random((draws, neighbours)) < 0.5
    return lags


def with_receiver(away: ArrayLike, others: ArrayLike) -> Array:
    """Join a receiver's lags (outages,) and its neighbours' (outages or 1, draws, n) to (outages, draws, n + 1)."""
    rounds, rest = np.asarray(away, dtype=float), np.asarray(others, dtype=float)
    receiver = np.broadcast_to(rounds[:, None, None], (len(rounds), rest.shape[1], 1))
    return np.concatenate([receiver, np.broadcast_to(rest, (len(rounds), *rest.shape[1:]))], axis=-1)


def errors(rule: Rule, lags: Array, drift: float, dispersion: float) -> Array:
    """Return a rule's expected errors (…) at the lags (…, n + 1) of a receiver and its neighbours."""
    weights = np.array([receiver_weights(rule, row) for row in lags.reshape(-1, lags.shape[-1])])
    return error(weights.reshape(lags.shape), lags, drift, dispersion)


def fedswe(available: Array, optima: Array, k: float, progress: Array) -> tuple[Array, Array]:
    """Run FedSWE on quadratic losses, and return the global and the local models after each round.

    Args:
        available: Who is online, (rounds, m).
        optima: The optimum of each client, (…, m), for any number of problems.
        k: The weight of the global model.
        progress: The share of the way to its optimum that a client covers in each round, (rounds,).
    """
    model, local = np.zeros(optima.shape[:-1]), np.zeros(optima.shape)
    models, local_models = [], []
    for active, away, share in zip(available, durations(available), progress, strict=True):
        if active.any():
            sent = local - away * share * (local - optima)
            model = (sent[..., active].sum(-1) + k * model) / (active.sum() + k)
            local = np.where(active, model[..., None], local)
        models.append(model)
        local_models.append(local)
    return np.array(models), np.array(local_models)


def sampled_square(rng: np.random.Generator, p: Array, k: float, repetitions: int) -> Array:
    """Estimate E[W Wᵀ] for a window of rounds with the availabilities ``p`` (rounds, m)."""
    clients = p.shape[1]
    window = np.tile(np.eye(clients + 1), (repetitions, 1, 1))
    for chances in p:
        window = window @ mixing_matrices(rng.random((repetitions, clients)) < chances, k)
    return np.asarray(np.mean(window @ window.transpose(0, 2, 1), axis=0))


def second_eigenvalue(symmetric: Array) -> float:
    """Return the second largest eigenvalue of a positive semidefinite matrix."""
    return max(float(np.linalg.eigvalsh(symmetric)[-2]), 0.0)


def step(weights: Array, edges: Array, arrived: Array) -> Array:
    """Return the push-sum weights (…, n) after one round in which the shares ``arrived`` (…, E) of messages arrive."""
    nodes = weights.shape[-1]
    source, target = edges.T
    kept = weights / (1 + np.bincount(source, minlength=nodes))
    return np.asarray(kept + (kept[..., source] * arrived) @ (target[:, None] == np.arange(nodes)))
