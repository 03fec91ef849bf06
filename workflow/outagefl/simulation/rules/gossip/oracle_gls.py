"""An oracle that knows which progress each model has missed, and weights by generalised least squares.

G is the covariance of the models' inherited errors (equation 14 of the paper). No real client could compute it.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

import numpy as np

from outagefl.simulation.rules.gossip_view import Floats, GossipView

OPTION_SCHEMA = {
    "rate": {"type": "number", "minimum": 0, "description": "cost of a missed round, relative to a model's own noise"}
}


def scores(view: GossipView, *, rate: float) -> Floats:
    """Give a receiver's candidates the scores (I + rate · G)⁻¹ 1, with negative entries set to 0."""
    before_any_mixing = np.minimum.outer(view.lag, view.lag)
    covariance = view.memory.setdefault("covariance", before_any_mixing)
    weights = np.eye(len(view.lag))
    for receiver in np.flatnonzero(view.neighbours.any(axis=1)):
        among = np.flatnonzero(view.candidates[receiver])
        errors = np.eye(len(among)) + rate * covariance[np.ix_(among, among)]
        weights[receiver, among] = np.linalg.solve(errors, np.ones(len(among))).clip(min=0)
    return weights


def update_memory(view: GossipView, weights: Floats) -> None:
    """Set G ← W G Wᵀ + o oᵀ, where o marks the offline clients."""
    offline = view.missing
    view.memory["covariance"] = weights @ view.memory["covariance"] @ weights.T + np.outer(offline, offline)
