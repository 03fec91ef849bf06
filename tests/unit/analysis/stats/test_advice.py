"""The recommendation that follows from a ranking, the seeds that it needs, and the cost of outages."""

import re

import numpy as np
import pandas as pd
import pytest
from scipy import stats

from outagefl.analysis.measurements import runs
from outagefl.analysis.stats import advice, ranking
from outagefl.analysis.tables import outage_cost as cost_table
from outagefl.analysis.tables import ranking as ranking_table
from outagefl.analysis.wording.advice import advise
from outagefl.analysis.wording.outage_cost import describe_cost
from outagefl.analysis.wording.ranking import describe_ranking, too_few_seeds
from outagefl.errors import DataError

SIMPLE = {"changes_training": False, "client_bytes": 0, "server_bytes": 100, "options": 0}


def ranked(means, seeds=12, spread=1.0, **complexity):
    """Rank methods with these mean scores. ``complexity`` has, by method, the columns that differ from SIMPLE."""
    noise = np.random.default_rng(0).normal(0, spread, (seeds, len(means)))
    scores = pd.DataFrame(noise - noise.mean(axis=0) + list(means.values()), columns=list(means))
    table = ranking.against_best(scores).reset_index(names="method")
    table = table.join(pd.DataFrame([SIMPLE | complexity.get(method, {}) for method in table["method"]]))
    texts = {"setting": "one", "left_out": "", "edge": "", "tuned": "learning rate 1", "untuned": ""}
    numbers = {"rising": False, "late_gain": 0, "diverged": 0, "margin": 0.5, "target": 50, "rounds": 3}
    return table.assign(label=table["method"].str.upper(), **texts, **numbers)


def test_the_simplest_tied_rule_is_recommended_with_the_loss_that_its_interval_allows():
    tidy = ranked({"a": 90, "b": 89.7, "c": 60}, a={"options": 1}, b={"server_bytes": 50}, c={"server_bytes": 1})
    recommendation, steps = advise(tidy)
    loss = -tidy.set_index("method").loc["b", "low"]
    assert re.search(rf"^Recommendation: use B, with learning rate 1\..*best, A.*{loss:.1f} points", recommendation)
    assert int(re.search(r"--methods b,a --seeds (\d+)", steps)[1]) >= 24


def test_nothing_is_recommended_from_runs_that_received_no_update():
    tidy = ranked({"a": 90, "b": 70}).assign(updates=1.2, lost=40, without_updates=[0, 1])
    recommendation, participation, *_ = advise(tidy)
    assert re.search("^No recommendation: in 1 run no update.*--deadline", recommendation)
    assert re.search(r"1\.2 updates.*40 % were late", participation)


@pytest.mark.parametrize(
    ("of_a", "of_b", "simplest"),
    [
        ({"changes_training": True}, {"client_bytes": 9}, "b"),
        ({"client_bytes": 1}, {"server_bytes": 900}, "b"),
        ({"server_bytes": 101}, {"options": 3}, "b"),
        ({"options": 1}, {}, "b"),
        ({}, {}, "a"),
        ({"client_bytes": np.nan, "server_bytes": np.nan}, {"client_bytes": np.nan, "server_bytes": np.nan}, "a"),
    ],
)
def test_simplicity_goes_by_training_then_client_memory_server_memory_and_options(of_a, of_b, simplest):
    assert advice.recommend(ranked({"a": 90, "b": 89.9}, a=of_a, b=of_b)).rule["method"] == simplest


def test_a_complex_rule_is_recommended_if_all_simpler_ones_are_behind():
    (recommendation,) = advise(ranked({"a": 90, "b": 80}, a={"changes_training": True}))
    assert re.search(r"use A\b.*no other rule is better", recommendation)


@pytest.mark.parametrize("complexity", [{}, {"a": {"options": 1}}])
def test_two_seeds_give_no_recommendation_and_no_absurd_interval(complexity):
    tidy = ranked({"a": 99, "b": 31.5, "c": 30, "d": 20}, seeds=2, spread=8, **complexity)
    assert tidy["low"].min() < -300
    text = " ".join([*advise(tidy), *describe_ranking(tidy)])
    assert re.search(r"^No recommendation: 2 seeds.*--seeds 6 .*not informative.* 6 seeds", text)
    shown = ranking_table.for_readers(tidy)
    assert "not informative" in set(shown["95 % interval"])
    assert max(map(float, re.findall(r"\d+\.?\d*", text + shown["95 % interval"].to_string()))) <= 100


def test_a_tie_that_allows_a_large_loss_is_no_recommendation():
    recommendation, _ = advise(ranked({"a": 90, "b": 87}, spread=10, a={"options": 1}))
    assert re.search(r"^No recommendation: 12 seeds.* B .*simplest.*loss of \d+\.\d points", recommendation)


@pytest.mark.parametrize(
    ("seeds", "complexity", "expected"),
    [
        (4, {"a": {"options": 1}}, r"^No recommendation: 4 seeds.*--seeds"),
        (6, {"a": {"options": 1}}, r"^Recommendation: use B.*by 0\.0 points with each of the 6 seeds.*no interval"),
        (6, {}, r"^Recommendation: use A.*from B and C is the same for every seed"),
    ],
)
def test_tied_seeds_promise_no_bound_on_the_loss(seeds, complexity, expected):
    tidy = ranked({"a": 90, "b": 90, "c": 90}, seeds, spread=0, **complexity)
    assert re.search(expected, " ".join(advise(tidy)))


def test_open_tuning_makes_a_recommendation_provisional_and_each_doubt_has_a_next_step():
    tidy = ranked({"a": 90, "b": 80}).assign(edge=["", "highest mu"], rising=True, duration=600, dataset="digits")
    recommendation, steps = advise(tidy)
    assert recommendation.startswith("Provisional")
    assert re.search(r"Tune B.*--rounds.*10 minutes of simulated time.*--data", steps)


def test_untuned_options_are_named():
    tidy = ranked({"a": 90, "b": 80}).assign(untuned=["", "beta1, tau"])
    assert re.search(r"untuned in B \[beta1, tau\]", describe_ranking(tidy)[-1])


@pytest.mark.parametrize(("methods", "fewest"), [(2, 4), (15, 9)])
def test_more_rules_need_more_seeds(methods, fewest):
    level = 1 - 0.05 / (methods * (methods - 1))
    assert stats.t.ppf(level, fewest - 1) / fewest**0.5 <= 2 < stats.t.ppf(level, fewest - 2) / (fewest - 1) ** 0.5
    assert f"--seeds {fewest} " in too_few_seeds(fewest - 1, methods)
    assert not too_few_seeds(fewest, methods)


# For each method and seed: the final accuracy, and the time at which the run reaches it.
RUNS = {
    "plain": [(90, 400), (92, 500), (88, 660)],
    "slow": [(85, 900), (70, 900), (85, 900)],
    "always_online": [(95, 100), (96, 200), (94, 300)],
}


@pytest.fixture
def index(monkeypatch):
    """An index of the RUNS, whose readers are replaced."""
    rows = [
        {"method": method, "seed": seed, "run": method, "experiment": "rules", "value": value, "time": time}
        for method, seeds in RUNS.items()
        for seed, (value, time) in enumerate(seeds)
    ]
    reached = pd.DataFrame(rows)
    curves = pd.concat([reached.assign(value=10, time=50), reached, reached.assign(time=1000)], ignore_index=True)
    kinds = {"plain": "fedavg_active", "slow": "mifa", "always_online": "fedavg_active"}
    monkeypatch.setattr(runs, "scores", lambda index, *_: reached[reached["method"].isin(index["method"])])
    monkeypatch.setattr(runs, "over_time", lambda *_: curves)
    monkeypatch.setattr(runs, "spec_of", lambda run: {"rule": {"kind": kinds[run.name]}, "devices": {"a": 1}})
    return reached.drop(columns=["value", "time"])


def test_outages_cost_accuracy_and_simulated_time_in_pairs_of_seeds(index, tmp_path):
    table = cost_table.tabulate(index, tmp_path, tail=0.1, target=80)
    plain = table.tidy.set_index("method").loc["plain"]
    points = stats.ttest_rel([95, 96, 94], [90, 92, 88]).confidence_interval()
    seconds = stats.ttest_rel([400, 500, 660], [100, 200, 300]).confidence_interval()
    assert list(plain[["cost", "cost_low", "cost_high"]]) == pytest.approx([5, *points])
    assert list(plain[["delay", "delay_low", "delay_high"]]) == pytest.approx([320, *seconds])
    text = describe_cost(table.tidy, "slow")
    assert re.search(r"95\.0 %.*plain loses 5\.0 .*8\.7 minutes of simulated.*5\.3 minutes.*slow loses 15\.0", text)


def test_a_seed_that_misses_the_target_gives_no_delay(index, tmp_path):
    shown = cost_table.tabulate(index, tmp_path, tail=0.1, target=80).shown
    assert list(shown.loc["slow", ["time to 80 %", "delay"]]) == ["missed in 1 of 3", "–"]
    text = describe_cost(cost_table.tabulate(index, tmp_path, tail=0.1, target=91).tidy)
    assert re.search(r"91 % with 1 of 3 seeds.*no delay", text)


def test_the_cost_of_outages_needs_the_reference(index, tmp_path):
    with pytest.raises(DataError, match=r"always_online.*availability: always"):
        cost_table.tabulate(index[index["method"] != "always_online"], tmp_path, tail=0.1)
