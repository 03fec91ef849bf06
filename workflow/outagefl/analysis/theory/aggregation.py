"""The error of an aggregate of stale models (SFG paper, section 4), its bounds, and that of each gossip rule.

The model is the paper's Assumption 1 with random-walk drift. The paper writes τ for our ℓ, and m for our n.

The collaborative state z is a random walk: in a round each of its coordinates moves by a step of mean 0 and variance
``drift`` (δ²). Candidate j of lag ℓ_j holds z as it was ℓ_j rounds ago plus a dispersion of its own: independent, of
mean 0 and variance ``dispersion`` (σ²) per coordinate. Candidate 0 is the receiver, n the number of its neighbours. A
rule of *the class* has weights that are non-negative, sum to 1 and are largest for the receiver: w_0 ≥ w_j.
"""

import math
from collections.abc import Callable, Mapping
from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray

from outagefl.analysis.theory.result import Array
from outagefl.simulation.rules.gossip_rule import load_rule
from outagefl.simulation.rules.gossip_view import GossipView, normalise


def error(weights: Array, lags: Array, drift: float, dispersion: float) -> Array:
    """E(Σ_j w_j x_j − z)² per coordinate, (…), for weights that sum to 1 and lags, both (…, n + 1).

    It is δ² Σ_jk w_j w_k min(ℓ_j, ℓ_k) + σ² Σ_j w_j²: as Σ w_j = 1, the aggregate is off by Σ w_j (z(t − ℓ_j) − z(t))
    and by the dispersions; two lags share the steps of the last min(ℓ_j, ℓ_k) rounds, and steps are independent.
    """
    common = np.minimum(lags[..., :, None], lags[..., None, :])
    staleness: Array = np.einsum("...j,...jk,...k->...", weights, common, weights)
    expected: Array = drift * staleness + dispersion * (weights**2).sum(-1)
    return expected


def floor(lags: Array, drift: float, dispersion: float) -> Array:
    """δ² m + σ² / (n + 1), m the smallest lag (…, n + 1): no weights that sum to 1 have less error, whatever the rule.

    Proof: Σ_jk w_j w_k min(ℓ_j, ℓ_k) = ∫ W(s)² ds, W(s) = the weight of all candidates with ℓ_j > s, and W(s) = 1 for
    s < m. And Σ w_j² ≥ 1 / (n + 1) by Cauchy–Schwarz.
    """
    least: Array = drift * lags.min(-1) + dispersion / lags.shape[-1]
    return least


def bound(lags: Array, drift: float, dispersion: float) -> Array:
    """δ² (m + (ℓ_0 − m) / (n + 1)²) + σ² / (n + 1), m the smallest lag (…, n + 1): no rule of the class has less error.

    Proof, with W as in ``floor``: 1 = Σ w_j ≤ (n + 1) w_0, so for m ≤ s < ℓ_0, where the receiver is among the
    candidates with ℓ_j > s, W(s) ≥ w_0 ≥ 1 / (n + 1) (no other weight is negative). It is the error of uniform weights
    when every neighbour has lag m. With m fixed it grows without limit in ℓ_0, in proportion to δ² (ℓ_0 − m).
    """
    kept: Array = drift * (lags[..., 0] - lags.min(-1)) / lags.shape[-1] ** 2
    return floor(lags, drift, dispersion) + kept


def least_error(lags: Array, drift: float, dispersion: float) -> float:
    """Return 1 / (1ᵀ Σ⁻¹ 1), the error of the best weights that sum to 1 (Proposition 1), for lags (n + 1,)."""
    covariance = dispersion * np.eye(len(lags)) + drift * np.minimum.outer(lags, lags)
    return float(1 / np.linalg.solve(covariance, np.ones(len(lags))).sum())


# A receiver and its neighbours as the gossip rules of the study see them

Rule = Callable[[GossipView], NDArray[np.float64]]


def gossip_rules(methods: Mapping[str, Mapping[str, Any]]) -> dict[str, Rule]:
    """The rules of these methods, ready to be used: name → scores of a view; ``methods``: name → rule and options."""
    return {name: load_rule(rule) for name, rule in methods.items()}


def receiver_weights(rule: Rule, lags: ArrayLike) -> Array:
    """The weights (n + 1,) that a receiver, candidate 0, gives itself and its n neighbours of these lags (n + 1,).

    All are online and connected to each other. An age is as long as the lag: each has missed its lag's rounds, in a
    row, and has mixed with nobody since; nor has anyone met others before. The longest outage began in round 0.
    """
    stale, n = np.asarray(lags, dtype=float), np.size(lags)
    everyone = np.ones((n, n), dtype=bool)
    view = GossipView(everyone, lag=stale, age=stale, mean_gap=np.full(n, np.inf), number=math.ceil(stale.max()))
    return np.asarray(normalise(rule(view), everyone)[0])
