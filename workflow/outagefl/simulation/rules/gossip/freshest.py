"""Averages only the models with the least effective lag. This is the SFG paper's Least-lagged, or SFG-L with γ = 0."""

from outagefl.simulation.rules.gossip_view import Floats, GossipView


def scores(view: GossipView) -> Floats:
    """Score 1 for the candidates with the smallest effective lag, which may include the receiver, and 0 for others."""
    return view.within(0.0).astype(float)
