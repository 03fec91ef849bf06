"""SFG: discounts every model by its age of information, including the receiver's own.

This is the simplest of the paper's three proposed rules. The kind ``sfg`` is its counterpart on lags, SFG-L.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

from outagefl.simulation.rules.gossip_view import GAMMA, Floats, GossipView, discount

OPTION_SCHEMA = {"gamma": GAMMA}


def scores(view: GossipView, *, gamma: float) -> Floats:
    """Give candidate j the score γ^{a_j − min a}, where the minimum is over the receiver's candidates."""
    return discount(gamma, view.gap(view.age))
