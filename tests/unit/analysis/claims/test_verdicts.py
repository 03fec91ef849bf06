"""Verdicts: the rule, the tests that it rests on, and how often it is wrong where the truth is known."""

import re
from itertools import product

import numpy as np
import pandas as pd
import pytest
from hypothesis import given
from hypothesis import strategies as st
from scipy import stats

from outagefl.analysis.claims.judgement import seeds_needed
from outagefl.analysis.claims.samples import Wins
from outagefl.analysis.claims.selection import RunFacts, TrainedExperiment
from outagefl.analysis.claims.verdicts import SIZE_OPEN, from_table, to_table
from outagefl.analysis.figures.standard.claims import draw
from outagefl.analysis.stats.effects import ALPHA
from outagefl.analysis.steps.claims import evaluate
from simulated_studies import FAMILIES, KINDS, SIZES, World, simulate

BASE = 50.0


class Given(TrainedExperiment):
    """An experiment whose index has the values."""

    def values(self, runs, measure):
        return runs

    def run_facts(self, runs):
        return RunFacts()


def results(gains, looks=(), levels=({},), kind="gain", **claim):
    """The rows of a claim on methods that gain so much over a baseline, seed by seed."""
    gains = gains if isinstance(gains, dict) else {"a": gains}
    every = {**gains, "base": np.zeros(len(next(iter(gains.values()))))}
    rows = [
        {**level, "method": method, "seed": seed, "value": BASE + gain}
        for level, method in product(levels, every)
        for seed, gain in enumerate(every[method])
    ]
    statistic = {"kind": kind, "method": list(gains), "baseline": "base"}
    claim = {"experiment": "e", "published": None, "unit": "points", "statistic": statistic, **claim}
    experiment = Given(pd.DataFrame(rows), None, 0.1, 0.5, "", looks)
    return from_table(evaluate({"s": {"C": claim}}, {"s/e": experiment}, None, "quick"))


def judged(gains, **more):
    [result] = results(gains, **more)
    return result


def around(mean, spread=0.1, seeds=10):
    return mean + spread * np.resize([1.0, -1.0], seeds)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("gains", "claim", "verdict"),
    [
        (around(4), {"published": 4}, "reproduced"),
        (around(3.2), {"published": 4}, "reproduced"),
        (around(3.2), {"published": 4, "size_within": 0.1}, "direction only"),
        (around(4, 2), {"published": 4}, SIZE_OPEN),
        (around(3), {"published": 4}, SIZE_OPEN),
        (around(2.8), {"published": 4}, "direction only"),
        (around(5.2), {"published": 4}, "larger than published"),
        (around(9), {"published": 4, "least": True}, "reproduced"),
        (around(2), {"published": 4, "least": True}, "direction only"),
        (around(0.2), {"published": 4}, "negligible"),
        (around(0.28, 0.01), {"published": 0.3}, "reproduced"),  # though below the study's margin
        (around(-2), {"published": 4}, "not reproduced"),
        (around(1, 5), {"published": 4}, "unresolved"),
        (around(2), {}, "reproduced"),
        (around(0.43, 0.3), {}, SIZE_OPEN),  # above zero, but perhaps of no interest
        (around(0.2), {}, "negligible"),
        (around(0.2), {"within": 0}, "reproduced"),
        (around(25), {"published": 1.5, "ratio": True, "unit": "×"}, "reproduced"),
        (around(15), {"published": 1.5, "ratio": True, "unit": "×"}, "direction only"),
        (around(0.5), {"published": 1.7, "says": "at most"}, "reproduced"),
        (around(9), {"published": 1.7, "says": "at least"}, "reproduced"),
        (around(2), {"published": 1.8, "says": "about"}, "reproduced"),
        (around(3), {"published": 1.8, "says": "about"}, "not reproduced"),
        ([0, 0, 0], {}, "unresolved"),  # a few tied seeds are no certainty
        ([0] * 10, {}, "not reproduced"),
        ([1e-13, 0, -1e-13], {"published": 0, "says": "about"}, "unresolved"),
        ([1e-13, 0, -1e-13] * 3, {"published": 0, "says": "about"}, "reproduced"),
        ([40] * 10, {}, "reproduced"),  # no spread: the sign test
        ([40] * 3, {}, "unresolved"),
        ([40], {}, "unresolved"),
    ],
)
def test_rule(gains, claim, verdict):
    assert judged(gains, **claim).verdict == verdict


def test_p_values_and_interval_are_those_of_scipy():
    gains = [3.5, 4.4, 3.9, 3.6, 4.1]
    found = judged(gains, published=4)
    assert found.p == pytest.approx(stats.ttest_1samp(gains, 0).pvalue)
    assert found.p_size == pytest.approx(stats.ttest_1samp(gains, 3).pvalue)
    assert (found.low, found.high) == pytest.approx(stats.ttest_1samp(gains, 0).confidence_interval())
    assert (found.size_low, found.size_high) == (3, 5)


@pytest.mark.slow
@given(st.floats(2, 6), st.floats(0.01, 2))
def test_a_size_is_reproduced_just_if_its_interval_lies_within_the_bounds(mean, spread):
    found = judged(around(mean, spread), published=4)
    assert (found.verdict == "reproduced") == (3 < found.low < found.high < 5)


def test_an_open_size_gets_more_seeds_and_stopping_early_does_not_reproduce_it():
    gains = around(2.4, 0.8, 40)
    claim = {"published": 4, "headline": "Gain", "looks": (6, 40)}
    early = judged(gains[:6], **claim)
    assert (early.verdict, early.next_seeds) == (SIZE_OPEN, 40)
    assert 6 < early.seeds_needed < 40
    late = judged(gains, **claim)
    assert (late.verdict, late.n) == ("direction only", 40)
    assert np.isnan([late.next_seeds, late.seeds_needed]).all()


def test_a_run_that_misses_its_target_reproduces_no_size():
    found = judged([np.inf, *around(0.5, seeds=9)], ratio=True, published=5, unit="×")
    assert found.verdict == "direction only"
    assert (found.low, found.ours, found.high) == pytest.approx((1.008, 1.012, 1.012))


def test_values_that_are_all_infinite_can_be_drawn():
    found = judged([np.inf] * 10, ratio=True, published=5, unit="×", headline="Rounds")
    assert found.verdict == "larger than published"
    assert np.isfinite(draw(to_table([found])).axes[0].get_xlim()).all()


@pytest.mark.parametrize("order", ["ac", "ca"])
def test_wins_must_hold_for_every_method(order):
    gains = {"a": around(5), "c": around(-5)}
    found = judged({name: gains[name] for name in order}, says="wins", published=90, unit="%")
    assert (found.verdict, found.ours) == ("not reproduced", 0)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocols", "claim", "rows"),
    [
        (["async"], {}, ["async"]),
        (["async", "sync"], {}, ["async", "sync"]),
        (["paper", "only_fill"], {"where": {"protocol": "only_fill"}}, ["only_fill"]),
    ],
)
def test_no_claim_vanishes_under_other_protocols(protocols, claim, rows):
    found = results(around(4), levels=[{"protocol": name} for name in protocols], **claim)
    assert [(each.protocol, each.verdict) for each in found] == [(name, "reproduced") for name in rows]


def test_a_peak_without_a_distant_level_says_so():
    peak = {"kind": "peak", "method": "a", "factor": "k", "at": 2}
    found = judged(around(4), levels=[{"k": k} for k in "123"], statistic=peak)
    assert found.verdict == "not run at this scale"
    assert re.search(r"peak.* level of k .*next to 2", found.note)


@pytest.mark.slow
def test_the_lead_over_the_best_baseline_is_shown_and_the_deciding_comparison_is_named():
    noisy = around(3, 9)
    found = judged({"tight": around(2), "noisy": noisy})
    assert (found.verdict, found.ours, found.comparison) == ("unresolved", 2, "tight against base")
    assert found.p == judged(noisy).p
    assert (found.low, found.high) == pytest.approx(stats.ttest_1samp(around(2), 0).confidence_interval(0.975))
    assert re.search(r"deciding.* noisy against base: 3 \[", found.note)
    found = judged({"tight": around(-1), "noisy": -noisy})
    assert (found.verdict, found.ours, found.comparison) == ("not reproduced", pytest.approx(-3), "noisy against base")
    assert "tight against base: -1 [" in found.note
    assert found.p_against / judged(around(-1)).p_against == pytest.approx(2)


@pytest.mark.parametrize("claim", [{"any": True}, {"kind": "best_gain"}])
def test_the_best_of_several_pays_for_its_selection(claim):
    found = judged({"weak": around(0), "strong": around(2, 2), "other": around(-1)}, **claim)
    assert found.ours == 2
    assert found.p == pytest.approx(3 * judged(around(2, 2)).p)


def test_settings_of_a_seed_are_not_independent():
    many = judged([1, 2.5, 2], levels=[{"place": str(place)} for place in range(50)])
    assert (many.p, many.n) == (pytest.approx(stats.ttest_1samp([1, 2.5, 2], 0).pvalue), 3)


@pytest.mark.parametrize("n", [2, 3, 10, 40])
@pytest.mark.parametrize("p", [1e-9, 0.01, 0.06, 0.5, 0.9])
def test_an_open_claim_needs_more_seeds_than_it_has_and_they_mostly_decide_it(n, p):
    needed = seeds_needed(n, p, ALPHA)
    assert needed > n
    effect = stats.t.isf(p / 2, n - 1) / np.sqrt(n)
    before, power = (stats.nct.sf(stats.t.isf(0.025, m - 1), m - 1, effect * np.sqrt(m)) for m in (needed - 1, needed))
    assert needed == n + 1 or before < 0.8 <= power


def uneven(won, lost, tied=0, pairs=(12, 5)):
    """So many seeds won, lost and tied in 12 settings: how many ``pairs`` the first and second win; all others tie."""
    kinds = [np.where(np.arange(12) < ahead, 1.0, -1.0) for ahead in pairs]
    by_seed = np.repeat([*kinds, np.zeros(12)], (won, lost, tied), axis=0)
    index = pd.MultiIndex.from_product([range(len(by_seed)), range(12)], names=["seed", "place"])
    return Wins("", pd.Series(by_seed.ravel(), index))


def test_a_share_of_wins_has_exact_tests():
    found = judged([1] * 8 + [-1], says="wins", published=90, unit="%")
    assert (found.verdict, found.note) == (SIZE_OPEN, "8 of 9 pairs; by seed 8 won, 1 lost")
    assert found.p == pytest.approx(stats.binomtest(8, 9).pvalue)
    assert (found.low / 100, found.high / 100) == pytest.approx(stats.binomtest(8, 9).proportion_ci(method="exact"))
    assert judged([1] * 40, says="wins", published=99, unit="%").verdict == "reproduced"
    assert judged([1] * 40, says="wins", published=60, unit="%").verdict == "larger than published"


def test_wins_are_decided_on_the_side_of_the_seeds():
    """Few seeds that win everything outweigh many that lose narrowly, in the share of pairs alone."""
    found = uneven(4, 16)
    assert found.value == pytest.approx(100 * 128 / 240)
    assert 2 * found.below(50) == pytest.approx(stats.binomtest(4, 20).pvalue)


def test_pairs_that_are_equal_count_half_and_for_no_side():
    found = uneven(8, 0, 12)
    assert (found.value, found.above(50), found.below(50)) == pytest.approx((70, 1 / 2**8, 1))


@pytest.mark.slow
@pytest.mark.parametrize("tied", [0, 0.4])
@pytest.mark.parametrize("pairs", [(12, 5), (7, 0), (7, 5)])
def test_neither_side_of_wins_is_taken_too_often_where_seeds_win_and_lose_alike(pairs, tied):
    """Exactly, over all numbers of seeds that win, lose and tie: at most half of 5 % for each side."""
    wrong = np.zeros(2)
    for won, lost in filter(lambda seeds: sum(seeds) <= 20, product(range(21), repeat=2)):
        seeds = (won, lost, 20 - won - lost)
        if chance := stats.multinomial.pmf(seeds, 20, [(1 - tied) / 2, (1 - tied) / 2, tied]):
            found = uneven(*seeds, pairs)
            wrong += chance * (np.array([found.above(50), found.below(50)]) < ALPHA / 2)
    assert wrong.max() <= ALPHA / 2


STUDIES = 80  # benchmarks/verdicts.py has 1,000
SLACK = 0.05 + 3 * np.sqrt(0.05 * 0.95 / STUDIES)  # 5 % and three standard deviations of so many draws


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_what_is_not_true_is_seldom_affirmed_and_what_is_true_often(kind):
    claim, published, _, reverse = KINDS[kind]
    assert simulate([World.untrue(kind)], [10], STUDIES).wrong_direction < SLACK
    assert simulate([World(claim, reverse, ())], [10], 20).affirmed == 0
    assert simulate([World(claim, published, ())], [10], 20).affirmed > 0.4


@pytest.mark.slow
@pytest.mark.parametrize("worlds", [[SIZES["true 3, published 4"]], FAMILIES["4 claims, mixed"]])
def test_few_studies_affirm_a_wrong_direction_or_size_at_any_interim_analysis(worlds):
    rates = simulate(worlds, [5, 10, 20], STUDIES)
    assert max(rates.wrong_direction, rates.wrong_size) < SLACK
