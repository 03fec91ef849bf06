"""An ablation of SFG-Cut that cuts by age in place of the effective lag.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

from outagefl.simulation.rules.gossip_view import MARGIN, Floats, GossipView

OPTION_SCHEMA = {"margin": MARGIN}


def scores(view: GossipView, *, margin: float) -> Floats:
    """Score 1 for the candidates that are at most ``margin`` rounds older than the youngest, and 0 for the others."""
    return (view.gap(view.age) <= margin).astype(float)
