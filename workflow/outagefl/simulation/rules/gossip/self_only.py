"""Discounts only the receiver's own model, by its age. With γ = 0 a returning client discards it (Reset).

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

import numpy as np

from outagefl.simulation.rules.gossip_view import GAMMA, Floats, GossipView, discount

OPTION_SCHEMA = {"gamma": GAMMA}


def scores(view: GossipView, *, gamma: float) -> Floats:
    """Give every neighbour 1, and a receiver of age τ the score γ^τ. A receiver without neighbours keeps its model."""
    weights = np.ones(view.candidates.shape)
    np.fill_diagonal(weights, np.where(view.neighbours.any(axis=1), discount(gamma, view.age), 1.0))
    return weights
