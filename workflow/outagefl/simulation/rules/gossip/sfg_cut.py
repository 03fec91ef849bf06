"""SFG-Cut: merges only the models within a margin of the least effective lag, which may exclude the receiver's own.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

import numpy as np

from outagefl.simulation.rules.gossip_view import GAMMA, MARGIN, Floats, GossipView, discount

OPTION_SCHEMA = {"gamma": GAMMA, "margin": MARGIN}


def scores(view: GossipView, *, gamma: float | None = None, margin: float) -> Floats:
    """Equation 22 of the paper: in round t, candidate j gets 1 + t − ℓ_j if ℓ_j − min ℓ ≤ ``margin``, and else 0.

    With ``gamma``, the candidates within the margin get SFG-L's γ^{ℓ_j − min ℓ}. That variant is not in the paper.
    """
    kept = view.within(margin)
    if gamma is None:
        return np.where(kept, 1 + view.number - view.lag, 0.0)
    return np.where(kept, discount(gamma, view.gap(view.lag)), 0.0)
