"""How low the error of an aggregate of stale models can be (SFG paper, section 4.2).

A rule that does not discount the receiver has an error that grows without limit with its outage. The model is the
paper's Assumption 1, see ``aggregation``. Our bound is tighter than its Theorem 2, which ``self_inclusion`` checks.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any

import numpy as np
import pandas as pd

from outagefl.analysis.theory.aggregation import Rule, bound, error, floor, gossip_rules, receiver_weights
from outagefl.analysis.theory.panels import curves
from outagefl.analysis.theory.random_aggregates import class_weights, random_lags
from outagefl.analysis.theory.result import ROUNDING, Array, Checked, Finding, Several, TwoOrMore
from outagefl.study import display
from outagefl.study.spec import Count, Index, Positive

FAR = 1_000_000  # rounds


def check(
    rng: np.random.Generator,
    *,
    methods: Mapping[str, Mapping[str, Any]],
    neighbours: Count,
    drift: Positive,
    dispersion: Positive,
    draws: TwoOrMore,
    outages: Several[Index],
) -> Checked:
    """Hold random weights against the bounds, and see how errors grow.

    ``drift``: δ², ``dispersion``: σ². ``draws``: of lags and weights.

    Values: panel, method, outage (rounds that the receiver missed), error of the method, bound (for the class). The
    neighbours are fresh, or were away as long.
    """
    model, rules = (drift, dispersion), gossip_rules(methods)
    lags = random_lags(rng, draws, neighbours)
    random = class_weights(rng, draws, neighbours)
    any_weights = rng.dirichlet(np.ones(neighbours + 1), draws)
    findings = (
        _no_less(
            "No rule whose own weight is at least each neighbour's has less error than δ² (m + (ℓ_0 − m) / (n + 1)²) + "
            "σ² / (n + 1), m = min ℓ",
            "Assumption 1; our tighter form of Theorem 2",
            error(random, lags, *model) / bound(lags, *model),
            "random rules of this class",
        ),
        _no_less(
            "A fresh neighbour cannot be invented: no weights that sum to 1 have less error than "
            "δ² min ℓ + σ² / (n + 1)",
            "article, title; our derivation",
            error(any_weights, lags, *model) / floor(lags, *model),
            "draws from all weights",
        ),
        *(_growth(name, rule, neighbours, model) for name, rule in rules.items()),
    )
    rows = []
    for panel, neighbour in (("Fresh neighbours", 0), ("Neighbours away as long", 1)):
        for outage in outages:
            lag = outage * np.array([1.0, *[neighbour] * neighbours])
            lowest = bound(lag, *model)
            for name, rule in rules.items():
                rows.append((panel, name, outage, error(receiver_weights(rule, lag), lag, *model), lowest))
    return Checked(pd.DataFrame(rows, columns=["panel", "method", "outage", "error", "bound"]), findings)


def _no_less(statement: str, source: str, ratio: Array, draws: str) -> Finding:
    note = f"error over bound, the least of {len(ratio)} {draws} at random lags; {(ratio < 1 - ROUNDING).sum()} below"
    return Finding(statement, source, 1, ratio.min(), ratio.min() >= 1 - ROUNDING, note)


def _growth(name: str, rule: Rule, neighbours: int, model: tuple[float, float]) -> Finding:
    """What happens as the receiver's outage grows and its neighbours are fresh."""
    lags = np.outer([FAR, 2 * FAR], np.eye(1, neighbours + 1))
    weights = np.array([receiver_weights(rule, row) for row in lags])
    far, twice = error(weights, lags, *model)
    if weights[0, 0] >= weights[0].max() - ROUNDING:
        expected, computed = model[0] / (neighbours + 1) ** 2, (twice - far) / FAR
        holds = computed >= expected * (1 - ROUNDING)
        statement = "The error grows without limit with the outage, by at least δ² / (n + 1)² a round"
        note = (
            f"growth a round between {FAR:g} and {2 * FAR:g} missed rounds, {neighbours} fresh neighbours; this rule "
            "weighs the receiver at least as much as each of them"
        )
    else:
        expected, computed = model[1] / neighbours, far
        holds = np.allclose([far, twice], expected, rtol=ROUNDING, atol=0)
        statement = "The error stays bounded as the outage grows and tends to that of the neighbours alone, σ² / n"
        note = f"error after {FAR:g} missed rounds, {neighbours} fresh neighbours; this rule discounts the receiver"
    source = "Assumption 1; Theorems 2 and 3"
    return Finding(f"{statement}: {display.label(name)}", source, expected, computed, holds, note)


# Error against the outage, a line for each rule; dotted: the bound for the class.
LABELS = "rounds the receiver missed", "expected error"
draw = partial(curves, x="outage", y="error", labels=LABELS, by="method", reference="bound", log="y")
