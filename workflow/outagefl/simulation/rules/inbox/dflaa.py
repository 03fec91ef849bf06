"""DFL-AA: messages weighted by inverse reception rate and by age (DFL-AA paper, IV and Algorithm 1).

A neighbour's weight is the product of two factors. ``inverse_rates`` makes up for links that lose much, ``discount``
for messages that are old. The rules ``ipw_only``, ``aoi_only`` and ``dflaa_additive`` use the same factors.
"""

import numpy as np
import torch
from numpy.typing import NDArray

from outagefl.simulation.rules.inbox_view import Floats, InboxView, Memory

RECEPTION_RATES = "reception_rates"
"""Key of the estimates q̂_ij, float64 (n, n): row i the receiver, column j the sender, NaN before the first."""

OPTION_SCHEMA = {
    "tau": {
        "type": "number",
        "exclusiveMinimum": 0,
        "description": "virtual seconds in which the weight of a message falls to 1/e",
    },
    "beta": {
        "type": "number",
        "exclusiveMinimum": 0,
        "maximum": 1,
        "description": "weight of the newest observation in a running mean",
    },
    "c_min": {"type": "number", "minimum": 0, "maximum": 1, "description": "share of chunks that a message must have"},
    "q_floor": {
        "type": "number",
        "exclusiveMinimum": 0,
        "maximum": 1,
        "description": "lower bound on the reception rate that a weight is divided by",
    },
    "update_on": {
        "enum": ["reception", "aggregation"],
        "description": "what reception rates are estimated from: every message, or the inbox at every aggregation",
    },
}


def unknown_rates(nodes: int, **options: object) -> Memory:
    """The estimates q̂_ij of every link's reception rate, (n, n), before any message."""
    return {RECEPTION_RATES: torch.full((nodes, nodes), torch.nan, dtype=torch.float64)}


memory = unknown_rates


def weights(
    view: InboxView, memory: Memory, *, tau: float, beta: float, c_min: float, q_floor: float, update_on: str
) -> Floats:
    """a_j / (1 + Σ a_j) with a_j = exp(−AoI_j / τ) / max(q̂_ij, q_floor), (6); entries with c_j < c_min are skipped.

    ``beta``, ``update_on``: how q̂_ij is estimated, see ``inverse_rates``. ``tau``: virtual seconds.
    """
    inverse = inverse_rates(view, memory, beta=beta, c_min=c_min, q_floor=q_floor, update_on=update_on)
    return shares(discount(view, tau) * inverse, view.completeness >= c_min)


def inverse_rates(
    view: InboxView, memory: Memory, *, beta: float, c_min: float, q_floor: float, update_on: str
) -> Floats:
    """1 / max(q̂_ij, q_floor), (k,), after q̂_ij ← (1 − β) q̂_ij + β c_j, which starts from the first c_j.

    ``update_on``: which messages count. With ``reception`` (paper) it is every message received since the last
    aggregation, whatever arrived of it. With ``aggregation`` (released code) it is every inbox entry with c_j ≥ c_min,
    new or not.
    """
    rates: Floats = memory[RECEPTION_RATES][view.receiver].numpy()
    entries = zip(view.senders.tolist(), view.completeness.tolist(), strict=True)
    observed = view.receptions if update_on == "reception" else [(j, c) for j, c in entries if c >= c_min]
    for sender, completeness in observed:
        before = rates[sender]
        rates[sender] = completeness if np.isnan(before) else (1 - beta) * before + beta * completeness
    return np.reciprocal(np.maximum(rates[view.senders], q_floor))


def discount(view: InboxView, tau: float) -> Floats:
    """exp(−AoI_j / τ), (k,), where AoI_j is how much older j's message is than the newest in the inbox.

    Every entry counts for the newest, also one too incomplete to be used. ``tau``: virtual seconds.
    """
    newest = view.generated_at.max(initial=-np.inf)
    discounts: Floats = np.exp((view.generated_at - newest) / tau)
    return discounts


def shares(scores: Floats, usable: NDArray[np.bool_]) -> Floats:
    """a_j / (1 + Σ_j a_j), (k,), with the ``scores`` a of the entries that are ``usable``, bool (k,), and 0 for others.

    The receiver's own score is 1 (6).
    """
    kept = np.where(usable, scores, 0.0)
    weights: Floats = kept / (1 + kept.sum())
    return weights
