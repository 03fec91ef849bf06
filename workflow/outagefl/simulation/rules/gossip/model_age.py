"""Weights every model by its inherited update count, as gossip learning does.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

import numpy as np

from outagefl.simulation.rules.gossip_staleness import counts
from outagefl.simulation.rules.gossip_view import Floats, GossipView


def scores(view: GossipView) -> Floats:
    """Give candidate j its count n_j."""
    return np.where(view.candidates, counts(view), 0.0)
