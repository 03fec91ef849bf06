"""A control for sparse mixing that averages a fixed number of random candidates.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

from outagefl.simulation.rules.gossip_view import Floats, GossipView, random_candidates

OPTION_SCHEMA = {"count": {"type": "integer", "minimum": 1, "description": "number of candidates that are averaged"}}


def scores(view: GossipView, *, count: int) -> Floats:
    """Score 1 for ``count`` random candidates, which need not include the receiver, and 0 for the others."""
    return random_candidates(view, count).astype(float)
