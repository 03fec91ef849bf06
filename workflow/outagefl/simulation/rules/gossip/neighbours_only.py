"""Discounts the neighbours' models relative to the freshest neighbour, but never the receiver's own.

On ages and with ``ipw``, this is the synchronous form of DFL-AA that the SFG paper uses as a baseline.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

import numpy as np

from outagefl.simulation.rules.gossip_staleness import STALENESS, staleness_by
from outagefl.simulation.rules.gossip_view import GAMMA, Floats, GossipView, discount

OPTION_SCHEMA = {"gamma": GAMMA, "staleness": STALENESS}


def scores(view: GossipView, *, gamma: float, staleness: str = "age") -> Floats:
    """Give neighbour j the score γ^{s_j − min s}, where the minimum is over the neighbours, and the receiver 1."""
    stale = staleness_by(staleness, view)
    freshest = np.where(view.neighbours, stale, np.inf).min(axis=1, keepdims=True)
    return discount(gamma, np.where(view.neighbours, stale - freshest, 0.0))
