"""An ablation of SFG-Cut that never cuts the receiver's own model.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

import numpy as np

from outagefl.simulation.rules.gossip_view import MARGIN, Floats, GossipView

OPTION_SCHEMA = {"margin": MARGIN}


def scores(view: GossipView, *, margin: float) -> Floats:
    """Give 1 + t − ℓ_j to the receiver and to the candidates with ℓ_j − min ℓ ≤ ``margin``, and 0 to the others."""
    kept = view.within(margin)
    np.fill_diagonal(kept, True)
    return np.where(kept, 1 + view.number - view.lag, 0.0)
