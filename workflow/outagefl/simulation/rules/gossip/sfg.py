"""Self-inclusive Freshness-weighted Gossip (SFG article): every candidate, the receiver included, pays for its lag."""

from outagefl.simulation.rules.gossip_view import Floats, GossipView, discount

OPTION_SCHEMA = {
    "gamma": {
        "type": "number",
        "exclusiveMinimum": 0,
        "maximum": 1,
        "description": "discount of a model for each round of lag or age",
    }
}


def scores(view: GossipView, *, gamma: float) -> Floats:
    """Candidate j gets γ^{ℓ_j − min ℓ}, the minimum over the receiver's candidates; lags 2, 0, 0 give 1/9, 4/9, 4/9."""
    return discount(gamma, view.gap(view.lag))
