r"""Limited merging (after Danner et al., ICCCI 2023): averages only the models that are nearly the freshest.

The original compares two models. If their update counts differ by more than a limit, it keeps the one with the higher
count. With ``staleness: count`` this is the SFG paper's baseline, which extends it to any number of candidates. The
variant on effective lags is ours.

@inproceedings{danner2023improving,
  author = {G{\'a}bor Danner and Istv{\'a}n Heged{\H{u}}s and M{\'a}rk Jelasity},
  title = {Improving Gossip Learning via Limited Model Merging},
  booktitle = {Advances in Computational Collective Intelligence},
  pages = {351--363},
  year = {2023},
}
"""

import numpy as np

from outagefl.simulation.rules.gossip_staleness import counts
from outagefl.simulation.rules.gossip_view import Floats, GossipView

OPTION_SCHEMA = {
    "limit": {"type": "number", "minimum": 0, "description": "rounds that a model may lag behind and still be merged"},
    "staleness": {"enum": ["lag", "count"], "description": "what the limit applies to; the SFG paper uses `count`"},
}


def scores(view: GossipView, *, limit: float, staleness: str = "lag") -> Floats:
    """On counts, candidate j gets n_j if max n − n_j ≤ ``limit``. On lags, it gets 1 if ℓ_j − min ℓ ≤ ``limit``."""
    if staleness == "lag":
        return view.within(limit).astype(float)
    count = counts(view)
    return np.where(view.gap(-count) <= limit, count, 0.0)
