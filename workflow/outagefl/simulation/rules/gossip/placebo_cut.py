"""A control for SFG-Cut that keeps as many models, but chooses them at random.

The paper leaves two points open. Here the lags are those under this rule's own weights, and the receiver may be cut.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

from outagefl.simulation.rules.gossip_view import MARGIN, Floats, GossipView, random_candidates

OPTION_SCHEMA = {"margin": MARGIN}


def scores(view: GossipView, *, margin: float) -> Floats:
    """Score 1 for as many random candidates as have ℓ_j − min ℓ ≤ ``margin``, and 0 for the others."""
    return random_candidates(view, view.within(margin).sum(axis=1)).astype(float)
