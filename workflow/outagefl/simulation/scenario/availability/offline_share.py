"""Independent, bursty or heterogeneous outages that are redrawn until a given share of all rounds is offline.

These are the synthetic processes of the SFG paper (Appendix D).
"""

from collections.abc import Callable

import numpy as np
from numpy.typing import NDArray

from outagefl.errors import InputError

TOLERANCE = 0.005  # by how much the realised share may miss its target
HIGHEST_RATE = 0.98  # of a client whose rate is drawn

OPTION_SCHEMA = {
    "share": {
        "type": "number",
        "exclusiveMinimum": 0,
        "exclusiveMaximum": 1,
        "description": "target share of rounds offline; with `mean_off`, no client exceeds mean_off / (mean_off + 1)",
    },
    "concentration": {
        "type": "number",
        "minimum": 0.1,
        "description": "sum of the two parameters of a Beta distribution of the clients' shares (default: all equal)",
    },
    "draws": {
        "type": "integer",
        "minimum": 1,
        "maximum": 100000,
        "description": "largest number of draws; if none comes within 0.005 of the share, the nearest is kept",
    },
}


def matrix(
    rounds: int,
    clients: int,
    rng: np.random.Generator,
    *,
    share: float,
    mean_off: float | None = None,
    concentration: float | None = None,
    draws: int = 2000,
) -> NDArray[np.bool_]:
    """Draw who is online when, (rounds, clients). Without ``mean_off``, the rounds are independent of each other.

    Raises:
        InputError: The outages are too short for the share, since a client is online for a round between two of them.
    """
    if mean_off is not None and share > (most := mean_off / (mean_off + 1)):
        raise InputError(
            f"availability.share: {share:g} is out of reach with outages of {mean_off:g} rounds; "
            f"expected at most {most:.3g}, or a larger availability.mean_off"
        )
    return nearest_trace(
        lambda: draw_trace(rounds, _rates(clients, share, concentration, rng), mean_off, rng), share, draws
    )


def nearest_trace(draw: Callable[[], NDArray[np.bool_]], share: float, draws: int) -> NDArray[np.bool_]:
    """Return the first trace whose share offline is within ``TOLERANCE`` of the target, or else the nearest one."""
    nearest, least_error = np.zeros((0, 0), dtype=bool), np.inf
    for _ in range(draws):
        online = draw()
        error = abs(1 - online.mean() - share)
        if error < least_error:
            nearest, least_error = online, error
        if error <= TOLERANCE:
            break
    return nearest


def _rates(clients: int, share: float, concentration: float | None, rng: np.random.Generator) -> NDArray[np.float64]:
    """Return the share of rounds that each client should be offline, (clients,)."""
    if concentration is None:
        return np.full(clients, share)
    drawn = rng.beta(concentration * share, concentration * (1 - share), clients)
    drawn = np.maximum(drawn, np.finfo(float).tiny)  # under a tiny share, all draws can underflow to 0
    rates: NDArray[np.float64] = np.minimum(drawn / drawn.mean() * share, HIGHEST_RATE)
    return rates


def draw_trace(
    rounds: int, rates: NDArray[np.float64], mean_off: float | None, rng: np.random.Generator
) -> NDArray[np.bool_]:
    """Draw one trace. Outages keep their mean length even where a client then cannot reach its rate."""
    uniform = rng.random((rounds, len(rates)))
    online = uniform >= rates
    if mean_off is not None:
        stays = uniform >= rates / ((1 - rates) * mean_off)
        returns = uniform < 1 / mean_off
        for now in range(1, rounds):
            online[now] = np.where(online[now - 1], stays[now], returns[now])
    return online
