"""SFG-L: discounts every model by its effective lag, including the receiver's own.

SFG stands for Self-inclusive Freshness-weighted Gossip. The paper calls this rule SFG on ages, SFG-L on lags, and
SFG-counts on update counts.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

from outagefl.simulation.rules.gossip_staleness import STALENESS, staleness_by
from outagefl.simulation.rules.gossip_view import GAMMA, Floats, GossipView, discount

OPTION_SCHEMA = {"gamma": GAMMA, "staleness": STALENESS}


def scores(view: GossipView, *, gamma: float, staleness: str = "lag") -> Floats:
    """Candidate j gets γ^{s_j − min s}, the minimum over the receiver's candidates; lags 2, 0, 0 give 1/9, 4/9, 4/9."""
    return discount(gamma, view.gap(staleness_by(staleness, view)))
