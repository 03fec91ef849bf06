"""Our variant of SFG-L with a cut, whose margin each client derives from past rounds, so that it needs no tuning.

A candidate's gap is its effective lag minus that of the freshest candidate. A client's margin is the mean gap of its
candidates in earlier rounds, so it ignores the models that are further behind than usual. This takes two numbers of
memory and no communication.

Gaps of 0 count, because a mean of the positive gaps would jump when rounding breaks a tie. One zero per round is left
out, since there is always a freshest candidate. The gaps of the current round do not count, or a stale candidate would
widen its own margin.

Until a client has met a neighbour, it uses SFG-L's weights. If all its earlier candidates were equally fresh, its
margin is 0. The freshest candidates are never ignored.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}

@misc{anonymous-sfg,
  author = {Anonymous},
  title = {A Stale Client Can Discount Itself---but Not Invent a Fresh Neighbor},
  note = {Article about {SFG}. The rules used here were written from it, and differ in part from the paper's},
}
"""

import numpy as np

from outagefl.simulation.rules.gossip_view import GAMMA, Floats, GossipView, discount

OPTION_SCHEMA = {"gamma": GAMMA}


def scores(view: GossipView, *, gamma: float) -> Floats:
    """SFG-L's γ^{ℓ_j − min ℓ}, but 0 where ℓ_j − min ℓ exceeds the receiver's mean gap so far."""
    return np.where(view.within(view.mean_gap), discount(gamma, view.gap(view.lag)), 0.0)
