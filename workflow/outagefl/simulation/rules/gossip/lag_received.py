"""Discounts the neighbours' models by their effective lag, but never the receiver's own.

The SFG paper pins the own score in this way to show what SFG-L gains by discounting the receiver.
"""

import numpy as np

from outagefl.simulation.rules.gossip_view import GAMMA, Floats, GossipView, discount

OPTION_SCHEMA = {"gamma": GAMMA}


def scores(view: GossipView, *, gamma: float) -> Floats:
    """Neighbour j gets γ^{ℓ_j − min ℓ}, the minimum over the receiver's candidates; the receiver itself gets 1."""
    weights = discount(gamma, view.gap(view.lag))
    np.fill_diagonal(weights, 1.0)
    return weights
