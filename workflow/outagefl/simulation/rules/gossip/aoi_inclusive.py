"""Age of information with the receiver itself included (our choice of a baseline): SFG by age instead of lag."""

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
    """Candidate j gets γ^{a_j − min a}, min over the receiver's candidates."""
    return discount(gamma, view.gap(view.age))
