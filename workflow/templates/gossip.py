"""Gossip with a polynomial discount of models that lag behind."""

from outagefl.api import Floats, GossipView

OPTION_SCHEMA = {"power": {"type": "number", "minimum": 0, "description": "how fast a weight falls with the lag"}}


def scores(view: GossipView, *, power: float) -> Floats:
    """Return an (N, N) matrix of scores, receivers by candidates. The engine normalises each row."""
    return view.candidates / (1.0 + view.lag) ** power
