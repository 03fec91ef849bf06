"""Whole communities go offline together, and single clients also fail on their own.

These are the regional and scattered outages of the SFG paper (Table 5 and Appendix D).
"""

from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from outagefl.errors import InputError
from outagefl.simulation.scenario import inputs
from outagefl.simulation.scenario.availability.offline_share import draw_trace, nearest_trace

DRAWS = 2000  # as in offline_share

OPTION_SCHEMA = {
    "share": {
        "type": "number",
        "exclusiveMinimum": 0,
        "exclusiveMaximum": 1,
        "description": "target share of rounds offline, from both causes together",
    },
    "alone": {
        "type": "number",
        "minimum": 0,
        "exclusiveMaximum": 1,
        "description": "probability that a client fails on its own, independently in each round",
    },
    "scattered": {
        "type": "boolean",
        "description": "whether the clients are shuffled between the communities, which keep their sizes",
    },
}


def matrix(
    rounds: int,
    clients: int,
    rng: np.random.Generator,
    *,
    share: float,
    mean_off: float,
    communities: Path,
    alone: float = 0.0,
    scattered: bool = False,
) -> NDArray[np.bool_]:
    """Draw who is online when, (rounds, clients). Each community follows one chain of ``offline_share``.

    Raises:
        InputError: The lone failures exceed the share, or the communities' outages are too short to reach it.
    """
    most = 1 - (1 - alone) / (mean_off + 1)
    if not alone <= share <= most:
        raise InputError(
            f"availability.share: {share:g} is out of reach with alone = {alone:g} and outages of {mean_off:g} rounds; "
            f"expected a share from {alone:g} to {most:.3g}"
        )
    community = inputs.load_array(communities)
    if scattered:
        community = rng.permutation(community)
    rates = np.full(community.max() + 1, 1 - (1 - share) / (1 - alone))

    def draw() -> NDArray[np.bool_]:
        of_communities = draw_trace(rounds, rates, mean_off, rng)
        return of_communities.take(community, axis=1) & (rng.random((rounds, clients)) >= alone)

    return nearest_trace(draw, share, DRAWS)
