"""Discounts the neighbours' models by their age of information, but never the receiver's own.

The SFG paper calls this baseline AoI. It argues against it, because it protects a stale model for being local.
"""

import numpy as np

from outagefl.simulation.rules.gossip_view import GAMMA, Floats, GossipView, discount

OPTION_SCHEMA = {"gamma": GAMMA}


def scores(view: GossipView, *, gamma: float) -> Floats:
    """Neighbour j gets γ^{a_j}, the receiver itself 1."""
    weights = np.tile(discount(gamma, view.age), (len(view.age), 1))
    np.fill_diagonal(weights, 1.0)
    return weights
