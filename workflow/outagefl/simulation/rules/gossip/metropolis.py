"""Metropolis–Hastings weights among the online clients, which are symmetric and doubly stochastic.

The SFG paper uses them as a control for the receiver's own weight.
"""

import numpy as np

from outagefl.simulation.rules.gossip_view import Floats, GossipView


def scores(view: GossipView) -> Floats:
    """Neighbour j of i gets 1 / (1 + max(d_i, d_j)), d = the number of online neighbours; i itself gets the rest."""
    neighbours = view.neighbours
    degree = neighbours.sum(axis=1)
    weights: Floats = neighbours / (1.0 + np.maximum.outer(degree, degree))
    np.fill_diagonal(weights, 1.0 - weights.sum(axis=1))
    return weights
