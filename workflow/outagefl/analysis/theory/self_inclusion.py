"""Discounting oneself separates bounded from unbounded error (SFG paper, Theorems 2 and 3, Corollary 4, Figure 3a).

The printed formulas are compared with the errors of the weights that the packaged rules give. The model is the paper's
Assumption 1 with random-walk drift (see ``aggregation``). Errors are in units of σ², so the drift is ρ = δ² / σ².
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Annotated

import numpy as np
import pandas as pd
from pydantic import Field

from outagefl.analysis.theory.aggregation import Rule, error, gossip_rules, least_error, receiver_weights
from outagefl.analysis.theory.panels import curves
from outagefl.analysis.theory.random_aggregates import class_weights, random_lags
from outagefl.analysis.theory.result import ROUNDING, Array, Checked, Finding, Several, TwoOrMore
from outagefl.study.spec import Count, Index, Positive

DFEDAVG, AOI, SFG = "dfedavg", "aoi_received", "aoi_inclusive"


def check(
    rng: np.random.Generator,
    *,
    neighbours: Count,
    gamma: Annotated[float, Field(gt=0, lt=1)],
    rho: Positive,
    draws: TwoOrMore,
    outages: Several[Index],
) -> Checked:
    """Check the theorems on ``draws`` of random ages, and the corollary for a receiver that returns from ``outages``.

    Values: method, outage, error and optimum. The last two are relative to the error of a fresh receiver.
    """
    rules = gossip_rules(
        {DFEDAVG: {"kind": DFEDAVG}, AOI: {"kind": AOI, "gamma": gamma}, SFG: {"kind": SFG, "gamma": gamma}}
    )
    ages = random_lags(rng, draws, neighbours).round()
    weights = _weights(rules, ages)
    of_class = np.array([weights[DFEDAVG], weights[AOI], class_weights(rng, draws, neighbours)])

    returns = np.outer(outages, np.eye(1, neighbours + 1))
    errors = {name: error(each, returns, rho, 1) for name, each in _weights(rules, returns).items()}
    optimum = np.array([least_error(row, rho, 1) for row in returns])
    findings = (
        _theorem_2(of_class, ages, rho),
        _theorem_3(weights[SFG], ages, rho, gamma),
        *_corollary_4(errors, optimum, outages, neighbours, rho, gamma),
    )
    fresh = least_error(np.zeros(neighbours + 1), rho, 1)
    lines = [
        pd.DataFrame({"method": name, "outage": outages, "error": each / fresh, "optimum": optimum / fresh})
        for name, each in errors.items()
    ]
    return Checked(pd.concat(lines, ignore_index=True), findings)


def _weights(rules: Mapping[str, Rule], ages: Array) -> dict[str, Array]:
    """Return the receiver's weights under each rule, for each row of ``ages`` (k, m + 1)."""
    return {name: np.array([receiver_weights(rule, row) for row in ages]) for name, rule in rules.items()}


def _theorem_2(weights: Array, ages: Array, rho: float) -> Finding:
    bound = (1 + rho * ages[:, 0]) / ages.shape[1] ** 2
    least = (error(weights, ages, rho, 1) / bound).min()
    statement = (
        "A receiver that weights itself at least like each neighbour has an error of at least σ² (1 + ρτ) / (m + 1)²"
    )
    note = f"the least error over bound of DFedAvg, AoI and random weights of this class, at {len(ages)} draws of ages"
    return Finding(statement, "Theorem 2, under Assumption 1", 1, least, least >= 1 - ROUNDING, note)


def _theorem_3(weights: Array, ages: Array, rho: float, gamma: float) -> Finding:
    """Check both inequalities of equation 9."""
    m = ages.shape[1] - 1
    noise = (weights**2).sum(axis=1)
    middle = noise + rho * (weights * ages).sum(axis=1)
    bound = noise + rho * (ages.min(axis=1) + m / (np.e * np.log(1 / gamma)))
    found = error(weights, ages, rho, 1)
    holds = (np.maximum(found / middle, middle / bound) <= 1 + ROUNDING).all()
    statement = "SFG's error is at most σ² ‖w‖² + δ² (min τ + m / (e ln(1/γ))), whatever the receiver's age"
    note = f"the largest error over bound at {len(ages)} draws of ages; both inequalities of equation 9 are checked"
    return Finding(statement, "Theorem 3, under Assumption 1", 1, (found / bound).max(), holds, note)


def _corollary_4(
    errors: Mapping[str, Array], optimum: Array, outages: Sequence[int], m: int, rho: float, gamma: float
) -> Iterator[Finding]:
    tau = np.array(outages, dtype=float)
    own = 1 + rho * tau  # the error of the receiver's model
    uniform = (m + own) / (m + 1) ** 2
    discounted = (m + gamma ** (2 * tau) * own) / (m + gamma**tau) ** 2
    for formula, printed, computed in (
        ("(m + 1 + ρτ) / (m + 1)² under DFedAvg", uniform, errors[DFEDAVG]),
        ("(m + 1 + ρτ) / (m + 1)² under AoI", uniform, errors[AOI]),
        ("(m + γ^(2τ) (1 + ρτ)) / (m + γ^τ)² under SFG", discounted, errors[SFG]),
        ("1 / (m + 1 / (1 + ρτ)) under the best weights", 1 / (m + 1 / own), optimum),
    ):
        agrees = np.isclose(computed, printed, rtol=ROUNDING, atol=0)
        statement = f"A client that returns to m fresh neighbours has the error {formula}"
        note = f"for σ² = 1, m = {m}, ρ = {rho:g} and τ = {outages[-1]}; {agrees.sum()} of {len(tau)} outages agree"
        yield Finding(statement, "Corollary 4, under Assumption 1", printed[-1], computed[-1], agrees.all(), note)


LABELS = "rounds the receiver missed", "relative error"
draw = partial(curves, x="outage", y="error", labels=LABELS, by="method", reference="optimum")
