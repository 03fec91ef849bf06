"""Outages that strike the communities of the graph: clients of one community go offline and return together."""

import logging
from math import sqrt
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from outagefl.errors import InputError
from outagefl.simulation.scenario import inputs

KEPT, OFFLINE, ONLINE = -1, 0, 1

log = logging.getLogger(__name__)


def matrix(
    rounds: int,
    clients: int,
    rng: np.random.Generator,
    *,
    mean_on: float,
    mean_off: float,
    correlation: float,
    communities: Path,
) -> NDArray[np.bool_]:
    """``of_communities`` for the communities in a file of ``scenario.inputs``, (rounds, clients)."""
    community = inputs.load_array(communities)
    online = of_communities(rounds, community, rng, mean_on=mean_on, mean_off=mean_off, correlation=correlation)
    report(online, community)
    return online


def of_communities(
    rounds: int,
    community: NDArray[np.int64],
    rng: np.random.Generator,
    *,
    mean_on: float,
    mean_off: float,
    correlation: float,
) -> NDArray[np.bool_]:
    """Each client is the Markov chain of ``markov``, correlated with those of its community, (rounds, clients).

    ``community``: the number of each client's community (clients,), from 0. ``correlation``: that of the states of two
    clients of one community in one round, exactly; 0 makes them independent, 1 equal. Clients of different communities
    are independent.

    The model is our choice. A chain that is online for a share π of the time can be played like this: with probability
    ρ = 1 / mean_on + 1 / mean_off its state is drawn anew, online with probability π; else it is kept. Here a client
    follows, in each round with probability √s, what is drawn for its whole community, else what is drawn for itself.
    So two clients share a round's draw with probability s, and their correlation r is stationary where
    r = (1 - s) (1 - ρ)² r + s (ρ + (1 - ρ) r), that is s = r (2 - ρ) / (1 + r (1 - ρ)).

    All clients are in their joint stationary state from the first round on: where a state is kept in the first round,
    rounds before it are drawn until one has drawn it anew (coupling from the past, Propp and Wilson 1996).

    Raises InputError for ρ above 1, a chain that would rather change than keep its state.
    """
    anew = 1 / mean_on + 1 / mean_off
    if anew > 1:
        raise InputError(
            f"availability.mean_on, availability.mean_off: 1/{mean_on:g} + 1/{mean_off:g} is above 1; expected longer "
            "mean online or offline periods"
        )
    shared = correlation * (2 - anew) / (1 + correlation * (1 - anew))
    levels = [anew * mean_on / (mean_on + mean_off), anew]

    def states(columns: int) -> NDArray[np.int64]:
        return np.array([ONLINE, OFFLINE, KEPT])[np.digitize(rng.random((rounds, columns)), levels)]

    def draw() -> NDArray[np.int64]:
        of_community, of_client = states(community.max() + 1), states(len(community))
        return _carried_on(np.where(rng.random(of_client.shape) < sqrt(shared), of_community[:, community], of_client))

    state = draw()
    while (state[0] == KEPT).any():
        state[0] = np.where(state[0] == KEPT, draw()[-1], state[0])
    online: NDArray[np.bool_] = _carried_on(state) == ONLINE
    return online


def _carried_on(state: NDArray[np.int64]) -> NDArray[np.int64]:
    """Every state that is kept replaced by the last one before it that is not; those before all others stay."""
    last = np.maximum.accumulate(np.where(state == KEPT, 0, np.arange(len(state))[:, None]), axis=0)
    return np.take_along_axis(state, last, axis=0)


def report(online: NDArray[np.bool_], community: NDArray[np.int64]) -> None:
    """Log the ``correlations``."""
    within, between = correlations(online, community)
    log.info("correlation of two clients: %.3f within a community, %.3f between communities", within, between)


def correlations(online: NDArray[np.bool_], community: NDArray[np.int64]) -> tuple[float, float]:
    """Mean correlation over the rounds of two clients of one community, and of two clients of different ones.

    ``online``: (rounds, clients). Clients that are always or never online have no correlation and are left out; NaN
    where no pair is left.
    """
    standard = standardised(online)
    sums = np.zeros((community.max() + 1, len(online)))
    np.add.at(sums, community, standard.T)
    sizes = np.bincount(community, weights=standard.any(axis=0))
    # the sum of all products and their number, less those of a client with itself
    alike = np.array([(sums**2).sum(), (sizes**2).sum()]) - sizes.sum()
    all_pairs = np.array([(sums.sum(axis=0) ** 2).sum(), sizes.sum() ** 2]) - sizes.sum()
    within, between = (float(total / count) if count else np.nan for total, count in (alike, all_pairs - alike))
    return within, between


def standardised(online: NDArray[np.bool_]) -> NDArray[np.float64]:
    """Columns of mean 0 and length 1, whose products are correlations; of a client that never changes 0; same shape."""
    deviation = online - online.mean(axis=0)
    changing = online.any(axis=0) & ~online.all(axis=0)
    standard: NDArray[np.float64] = deviation * changing / np.where(changing, np.linalg.norm(deviation, axis=0), 1)
    return standard
