"""The SFG study's theory: the model's formula, the bound and who is bound by it, and the article's toy."""

import numpy as np
import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st
from hypothesis.extra.numpy import arrays

from outagefl.analysis.theory import aggregation_bound, fresh_candidates, scalar_toy, self_inclusion
from outagefl.analysis.theory.aggregation import bound, error, floor, gossip_rules, receiver_weights
from outagefl.analysis.theory.aggregation_bound import class_weights, random_lags
from outagefl.analysis.theory.result import mean_interval
from outagefl.randomness import generator
from outagefl.simulation.engines.gossip import adjacency
from outagefl.study.display import label
from tests.paths import REPOSITORY

STUDY = yaml.safe_load((REPOSITORY / "config" / "studies" / "sfg.yaml").read_text())
METHODS = {name: STUDY["methods"][name]["rule"] for name in STUDY["theory"]["aggregation_bound"]["methods"]}
RULES = gossip_rules(METHODS)
PROTECTING = {"local", "dfedavg", "metropolis", "aoi_received", "lag_received"}
MODEL = (1.0, 4.0)
ROUNDING = 1e-9


def findings(kind, **options):
    checked = kind.check(generator(0, "test"), **options)
    return {finding.statement: finding for finding in checked.findings}


def labels(names):
    return {label(name) for name in names}


def test_the_error_by_hand():
    # Half of a model 3 rounds old, half of one 1 round old: they share a step, the older has two of its own.
    assert error(np.array([0.5, 0.5]), np.array([3.0, 1.0]), 2, 0) == pytest.approx(2 * (1 + 2 * 0.25))
    assert error(np.array([1 / 9, 4 / 9, 4 / 9]), np.array([2.0, 0, 0]), 1, 0) == pytest.approx(2 / 81)
    assert error(np.array([[0.5, 0.5], [1, 0]]), np.zeros(2), 1, 6) == pytest.approx([3, 6])
    assert error(np.array([1.0]), np.array([7.0]), 2, 3) == pytest.approx(17)


def simulate(rng, weights, lags, drift, dispersion, repetitions):
    """Squared errors of one coordinate, (m, repetitions), of aggregates with weights (m, n + 1) and lags (n + 1,)."""
    steps = rng.normal(0, np.sqrt(drift), (repetitions, lags.max()))  # the latest first
    missing = np.hstack([np.zeros((repetitions, 1)), steps.cumsum(axis=1)])[:, lags]
    candidates = rng.normal(0, np.sqrt(dispersion), missing.shape) - missing
    return (weights @ candidates.T) ** 2


def test_the_error_is_that_of_simulated_models():
    weights, lags = np.array([[0.5, 0.3, 0.2], [0, 1, 0], [1 / 3] * 3]), np.array([9, 4, 0])
    mean, low, high = mean_interval(simulate(generator(0, "test"), weights, lags, 0.5, 2, 40_000), 3)
    expected = error(weights, lags.astype(float), 0.5, 2)
    assert (low <= expected).all()
    assert (expected <= high).all()
    assert mean == pytest.approx(expected, rel=0.03)


def test_bounds_by_hand():
    lags = np.array([[8.0, 0, 0], [8, 2, 5], [3, 3, 3], [0, 4, 4]])
    assert floor(lags, 2, 6) == pytest.approx([2, 6, 8, 2])
    assert bound(lags, 2, 6) == pytest.approx([2 + 16 / 9, 6 + 12 / 9, 8, 2])
    uniform = np.full(3, 1 / 3)
    assert error(uniform, lags, 2, 6)[[0, 2]] == pytest.approx(bound(lags, 2, 6)[[0, 2]])  # reached


@st.composite
def aggregates(draw):
    """Non-negative weights with the receiver's the largest, and lags, of 1 to 6 candidates."""
    size = draw(st.integers(1, 6))
    parts = draw(arrays(float, size, elements=st.floats(0, 1)))
    parts[0] = max(parts.max(), 0.01)
    return parts / parts.sum(), draw(arrays(float, size, elements=st.one_of(st.just(0.0), st.floats(0, 1e6))))


@settings(max_examples=150)
@given(aggregates(), st.floats(0.01, 10), st.floats(0, 100))
def test_no_rule_of_the_class_is_below_the_bound(aggregate, drift, dispersion):
    weights, lags = aggregate
    found = error(weights, lags, drift, dispersion)
    assert found >= bound(lags, drift, dispersion) * (1 - ROUNDING)
    assert found >= drift * lags[0] / len(lags) ** 2 * (1 - ROUNDING)


@settings(max_examples=100)
@given(aggregates(), st.randoms(use_true_random=False))
def test_no_weights_at_all_are_below_the_floor(aggregate, order):
    weights, lags = aggregate
    order.shuffle(weights)
    assert error(weights, lags, *MODEL) >= floor(lags, *MODEL) * (1 - ROUNDING)


@pytest.mark.parametrize("name", sorted(METHODS))
def test_which_rules_protect_the_receiver(name):
    """Only the others can have less error than the bound."""
    lags = random_lags(generator(0, "test"), 100, 3)
    weights = np.array([receiver_weights(RULES[name], row) for row in lags])
    protects = (weights[:, :1] >= weights - ROUNDING).all()
    assert protects == (name in PROTECTING)
    assert (error(weights, lags, *MODEL) >= bound(lags, *MODEL) * (1 - ROUNDING)).all() == protects


def test_random_weights_are_of_the_class_and_of_every_kind():
    weights = class_weights(generator(0, "test"), 500, 3)
    assert weights.sum(axis=1) == pytest.approx(np.ones(500))
    assert weights.min() >= 0
    assert (weights[:, 0] == weights.max(axis=1)).all()
    assert weights[:, 0].min() < 0.3
    assert weights[:, 0].max() > 0.99


def test_findings_on_the_bound():
    options = {"neighbours": 4, "drift": 1, "dispersion": 4, "outages": [0, 4, 5, 30]}
    checked = aggregation_bound.check(generator(0, "test"), methods=METHODS, draws=2000, **options)
    assert all(finding.holds for finding in checked.findings)
    grows = [finding for finding in checked.findings if "without limit" in finding.statement]
    assert {finding.statement.split(": ")[1] for finding in grows} == labels(PROTECTING)
    values = checked.values.set_index(["panel", "method", "outage"]).sort_index()
    # γ⁴ = 1/16 against four fresh neighbours.
    own = 1 / 65
    expected = 4 * own**2 + 4 * (own**2 + 4 * (16 / 65) ** 2)
    assert values.loc[("Fresh neighbours", "sfg", 4), "error"] == pytest.approx(expected)
    # The bound of the class is reached by uniform weights. Discounting gets below it, but not where all were away.
    assert values.loc[("Fresh neighbours", "dfedavg", 30)].tolist() == pytest.approx([30 / 25 + 4 / 5] * 2)
    assert values.loc[("Fresh neighbours", "sfg", 30), "error"] == pytest.approx(4 / 4)
    sfg, uniform = (values.loc[("Fresh neighbours", method), "error"] for method in ("sfg", "dfedavg"))
    assert (sfg < uniform).to_dict() == {0: False, 4: False, 5: True, 30: True}
    together = values.loc["Neighbours away as long"]
    assert together.loc["sfg", "error"].tolist() == pytest.approx(together.loc["dfedavg", "error"].tolist())
    assert (together["error"] >= together["bound"] * (1 - ROUNDING)).all()


RETURNS = {"neighbours": 6, "gamma": 0.5, "rho": 2, "draws": 200, "outages": [0, 1, 49]}


def test_the_papers_theorems_hold_for_the_packaged_rules():
    checked = self_inclusion.check(generator(0, "test"), **RETURNS)
    assert [finding.holds for finding in checked.findings] == [True] * 6
    values = checked.values.set_index("method")
    assert values.loc["dfedavg", "error"].tolist() == pytest.approx([1, 9 / 7, 15])
    assert values.loc["aoi_inclusive", "error"].tolist() == pytest.approx([1, 7 * 6.75 / 6.5**2, 7 / 6])
    assert values.loc["dfedavg", "optimum"].tolist() == pytest.approx([1, 21 / 19, 693 / 595])


def test_the_theorems_fail_if_aoi_and_sfg_are_swapped(monkeypatch):
    monkeypatch.setattr(self_inclusion, "AOI", "aoi_inclusive")
    monkeypatch.setattr(self_inclusion, "SFG", "aoi_received")
    holds = [finding.holds for finding in findings(self_inclusion, **RETURNS).values()]
    assert holds == [False, False, True, False, False, True]


def test_an_error_below_its_bound_is_found_out(monkeypatch):
    monkeypatch.setattr(aggregation_bound, "floor", lambda lags, drift, dispersion: 2 * bound(lags, drift, dispersion))
    options = {"neighbours": 4, "drift": 1, "dispersion": 4, "outages": [0, 4]}
    found = findings(aggregation_bound, methods=METHODS, draws=200, **options)
    assert [statement[:16] for statement, finding in found.items() if not finding.holds] == ["A fresh neighbou"]


TRIANGLE = adjacency(np.array([[0, 1], [0, 2], [1, 2]]), 3)


def test_the_toy_by_hand():
    away = np.array([[0, 1, 1], [0, 1, 1], [1, 1, 1], [1, 0, 1]], dtype=bool)
    got, lags = scalar_toy.run_rounds(RULES["sfg"], TRIANGLE, away)
    assert got == pytest.approx(np.array([[1, 0, 0], [2, 0, 0], [2 / 9] * 3, [2 / 9, 11 / 9, 2 / 9]]), abs=1e-6)
    assert got == pytest.approx(lags, abs=1e-6)
    uniform, _ = scalar_toy.run_rounds(RULES["dfedavg"], TRIANGLE, away)
    assert uniform[2] == pytest.approx([2 / 3] * 3, abs=1e-6)


def test_the_numbers_that_the_docs_give():
    page = " ".join((REPOSITORY / "docs/results/sfg.md").read_text().split())
    online = np.array([[0, 1, 1]] * 8 + [[1, 1, 1]], dtype=bool)
    left = {name: scalar_toy.run_rounds(RULES[name], TRIANGLE, online)[0][-1, 0] for name in ("dfedavg", "sfg")}
    assert f"{left['dfedavg']:.2f} rounds" in page
    assert f"{left['sfg']:.3f}" in page
    assert "five rounds" in page
    for missed in range(1, 9):
        lags = np.array([missed, 0.0, 0, 0, 0])
        errors = {name: error(receiver_weights(RULES[name], lags), lags, *MODEL) for name in left}
        assert (errors["sfg"] < errors["dfedavg"]) == (missed >= 5)


def test_findings_on_the_toy():
    outages = {"kind": "markov", "mean_on": 4, "mean_off": 8}
    found = findings(
        scalar_toy, methods=METHODS, baseline="dfedavg", received="aoi_received",
        topology={"kind": "ring"}, availability=outages, clients=10, missed=8, rounds=30, repetitions=4,
    )  # fmt: skip
    assert all(finding.holds for finding in found.values())
    [of_received] = [finding for statement, finding in found.items() if "only received" in statement]
    assert of_received.computed == pytest.approx(1 / 2)


def counted(topology, **options):
    """The check with sfg; communities of one graph of 12 clients, 60 rounds."""
    small = {"clients": 12, "communities": 3, "correlation": 1, "mean_on": 4, "mean_off": 4, "rounds": 60}
    return fresh_candidates.check(
        generator(0, "test"), methods={"sfg": METHODS["sfg"]}, topology=topology, repetitions=6, **small | options
    )


def test_who_returns_alone_finds_nobody_and_who_has_company_does():
    """All clients are one community: fully correlated, they have all missed the same rounds."""
    together = counted({"kind": "complete"}, communities=1)
    shares = together.values.pivot_table(index=["topology", "draw"], columns="correlation", values="share")
    assert (shares[1] == 0).all()
    assert (shares.loc["complete"][0] > 90).all()
    by_outages, by_graph = together.findings
    assert by_outages.holds
    assert by_outages.computed == pytest.approx((shares[0] - shares[1]).mean())
    assert by_outages.low < by_outages.computed < by_outages.high
    assert by_graph.holds


def test_a_cause_that_changes_nothing_is_no_cause():
    """A random graph of degree 2 is a ring, and a correlation next to 0 leaves outages independent."""
    same = counted({"kind": "random_regular", "degree": 2}, correlation=1e-9)
    assert [finding.holds for finding in same.findings] == [False, False]


def test_a_return_counts_as_fresh_when_it_lowers_the_lag():
    online = np.array([[1, 1, 1, 0], [0, 0, 1, 0], [0, 0, 1, 0], [1, 1, 1, 0], [1, 1, 1, 1]], dtype=bool)
    lag = np.array([[0, 0, 0, 1], [1, 1, 0, 2], [2, 2, 0, 3], [0.5, 2, 0.1, 4], [0.2, 0.3, 0.1, 4.5]])
    # three returns: the first client's lag falls from 2 to 0.5, the others stay at 2 and rise to 4.5
    assert fresh_candidates.share_fresher(lag, online) == pytest.approx(100 / 3)
    assert np.isnan(fresh_candidates.share_fresher(lag, np.ones_like(online)))
