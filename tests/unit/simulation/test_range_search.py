"""The search with ranges on synthetic objectives, and the axes that ranges become."""

import math
from itertools import pairwise

import numpy as np
import pytest

from outagefl.errors import ConfigError
from outagefl.simulation.range_search import INFEASIBLE, Axis, search
from tests.unit.study.test_tuning import members, study

RATE = "training.learning_rate"
SERVER = "server_learning_rate"
RATES = {RATE: {"low": 0.01, "high": 1}, SERVER: {"low": 0.5, "high": 4}}
TOLERANCE = 0.25


def axes_of(space, method="fast"):
    settings = study({"space": space, "keep_untuned": False}, methods=[method], analysis={"baseline": method}, seeds=1)
    return {key: Axis(**axis) for key, axis in members(settings)[0].spec["tuning"]["axes"].items()}


@pytest.fixture(scope="module")
def rates():
    return axes_of(RATES)


def searched(axes, score, budget=200):
    return search(axes, lambda trials: [score(trial) for trial in trials], budget, TOLERANCE)


def ridge(seed, noise=0.0):
    """A score that depends mostly on the product of both rates, and its peak, which lies up to 100 times outside.

    It is at chance level far from the peak, and diverges where the product is 16 times too large.
    """
    rng = np.random.default_rng(seed)
    peak = {RATE: 10 ** rng.uniform(-4, 2), SERVER: 10 ** rng.uniform(-1, 1)}

    def score(trial):
        client, server = (math.log2(trial[key] / peak[key]) for key in (RATE, SERVER))
        if client + server > 4:
            return None
        jitter = np.random.default_rng([seed, *(round(abs(each) * 1e6) for each in (client, server))]).normal(0, noise)
        return 10 + 80 * math.exp(-((client + server) ** 2) / 18 - server**2 / 100) + jitter

    return score, peak


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(40))
def test_the_search_follows_a_ridge_to_its_peak_and_encloses_it(rates, seed):
    score, _ = ridge(seed)
    result = searched(rates, score, budget=60)
    assert result.open_keys == {}
    points = [{RATE: rate, SERVER: server} for rate in rates[RATE].values for server in rates[SERVER].values]
    assert score(result.best) >= max(score(point) or 0 for point in points) - 1
    assert score(result.best) >= max(score(trial) or 0 for trial in result.trials) - TOLERANCE
    assert len({tuple(trial.items()) for trial in result.trials}) == len(result.trials)
    for key, other in ((RATE, SERVER), (SERVER, RATE)):
        on_line = [trial for trial in result.trials if trial[other] == result.best[other]]
        worse = [trial[key] for trial in on_line if (score(trial) or 0) < score(result.best)]
        assert min(worse) < result.best[key] < max(worse)


@pytest.mark.parametrize("seed", range(40))
def test_noise_at_chance_level_is_not_taken_for_a_peak(rates, seed):
    score, _ = ridge(seed, noise=0.5)
    result = searched(rates, score)
    assert result.open_keys == {}
    assert ridge(seed)[0](result.best) > 80


@pytest.mark.parametrize("seed", range(10))
def test_a_smaller_budget_makes_the_same_first_trials_and_says_that_it_is_not_done(rates, seed):
    score, _ = ridge(seed, noise=0.5)
    whole = searched(rates, score)
    for budget in range(1, len(whole.trials)):
        assert searched(rates, score, budget).trials == whole.trials[:budget]
    assert searched(rates, score, len(whole.trials) - 1).open_keys
    assert searched(rates, score, len(whole.trials)) == whole


def test_a_score_that_rises_without_end_is_never_enclosed():
    axes = axes_of({RATE: RATES[RATE]})
    for budget in (5, 200):
        assert searched(axes, lambda trial: 50 + math.log2(trial[RATE]), budget).open_keys == {RATE: "highest"}


def test_a_search_in_which_all_trials_diverge_is_not_enclosed(rates):
    assert searched(rates, lambda _: None).open_keys.keys() == {RATE, SERVER}


def test_a_key_without_effect_keeps_its_own_value_and_counts_as_enclosed(rates):
    result = searched(rates, lambda trial: 90 - math.log2(trial[RATE] / 0.125) ** 2)
    assert (result.best, result.open_keys) == ({RATE: 0.125, SERVER: 1}, {})
    assert len(result.trials) < 20


@pytest.mark.parametrize(
    ("method", "key", "sign", "limit"),
    [("f3ast", "rule.beta", 1, 1), ("fedprox", "rule.mu", -1, 0), ("gfedavg", "rule.amplification", -1, 1)],
)
def test_a_declared_limit_encloses(method, key, sign, limit):
    axes = axes_of({key: {"low": 2, "high": 8} if method == "gfedavg" else {"low": 0.01, "high": 0.1}}, method)
    result = searched(axes, lambda trial: 50 + sign * math.log2(trial[key] + 1e-9))
    assert (result.best, result.open_keys) == ({key: limit}, {})


def test_lists_stand_beside_ranges_and_are_never_left():
    axes = axes_of({RATE: RATES[RATE], SERVER: [1, 2, 4], "training.schedule": ["constant", "inverse_sqrt"]})

    def score(trial):
        return (
            70 - math.log2(trial[RATE] / 32) ** 2 / 4 + trial[SERVER] + 5 * (trial["training.schedule"] == "constant")
        )

    result = searched(axes, score)
    assert result.best[RATE] in (16, 32, 64)
    assert (result.best[SERVER], result.best["training.schedule"]) == (4, "constant")
    assert result.open_keys == {SERVER: "highest"}


def test_a_logarithmic_axis_passes_through_the_methods_own_value():
    axis = axes_of({"rule.mu": {"low": 0.001, "high": 3, "step": 3}}, "fedprox")["rule.mu"]
    assert axis.values[axis.start] == 0.1
    assert [high / low for low, high in pairwise(axis.values[1:])] == pytest.approx([3] * (len(axis.values) - 2), 1e-4)


@pytest.mark.parametrize(
    ("key", "given", "values"),
    [
        ("training.momentum", {"low": 0, "high": 0.8}, [0, 0.2, 0.4, 0.6, 0.8, 0.9, 0.95, 0.975]),
        ("training.steps", {"low": 1, "high": 4, "max": 20}, [1, 2, 4, 8, 16, 20]),
        ("training.steps", {"low": 1, "high": 3, "scale": "linear", "max": 5}, [1, 2, 3, 4, 5]),
        (SERVER, {"low": 1, "high": 2, "min": 0.3, "max": 4}, [0.3, 0.5, 1, 2, 4]),
        (SERVER, {"low": 1, "high": 2, "step": 1.5, "integer": True, "max": 6}, [1, 2, 3, 5, 6]),
    ],
)
def test_axes_end_at_their_limits(key, given, values):
    axis = axes_of({key: given})[key]
    assert axis.values == values
    assert axis.limits == [True, True]
    assert all(type(value) is int for value in axis.values) == (key == "training.steps" or "integer" in given)


@pytest.mark.parametrize(
    ("space", "message"),
    [
        ({RATE: {"low": 1}}, "learning_rate: the key 'high' is missing"),
        ({RATE: {"low": 1, "hihg": 2}}, "unknown key 'hihg'; did you mean 'high'"),
        ({RATE: {"low": "a", "high": 2}}, r"learning_rate.low: 'a' .*expected: a number"),
        ({RATE: {"low": 1, "high": math.inf}}, "learning_rate.high: inf"),
        ({RATE: {"low": 2, "high": 1}}, r"learning_rate.high: 1.* \(expected: a number above low, which is 2"),
        ({RATE: {"low": 1, "high": 2, "min": 1.5}}, r"learning_rate.min: 1.5 \(expected: at most low"),
        ({RATE: {"low": 1, "high": 2, "max": 1.5}}, r"learning_rate.max: 1.5 \(expected: at least high"),
        ({RATE: {"low": 1, "high": 2, "step": 0.5}}, r"learning_rate.step: 0.5 \(expected: a factor"),
        ({RATE: {"low": 1, "high": 2, "scale": "lin"}}, "learning_rate.scale: unknown value 'lin'"),
        (
            {RATE: {"low": 0, "high": 2, "scale": "log"}},
            r"learning_rate.low: 0.* \(expected: a number above 0 on a log",
        ),
        ({RATE: {"low": 0, "high": 2}}, r"learning_rate.low: 0 \(expected: a number above 0\)"),
        ({RATE: {"low": 1, "high": 2, "scale": "linear", "step": 1e-6}}, "past the limit of 1,000 steps"),
        ({RATE: {"low": 1, "high": 2, "scale": "linear", "step": 1e-320}}, "past the limit of 1,000 steps"),
        ({"training.momentum": {"low": 0, "high": 1}}, r"momentum.high: 1 \(expected: .*below 1"),
        ({"training.steps": {"low": 1.5, "high": 4, "max": 8}}, r"steps.low: 1.5 \(expected: a whole number"),
        ({"training.steps": {"low": 1, "high": 4}}, "training.steps: has no max"),
        ({"training.steps": {"low": 1, "high": 4, "max": 1e9}}, "the search may reach training.steps: 131072"),
        (
            {"training.momentum": {"low": 0, "high": 0.9}, "training.optimiser": ["sgd", "adam"]},
            "adam takes no momentum.*the search may reach training.momentum",
        ),
        ({"training.schedule": {"low": 1, "high": 2}}, "expected: a list.*training.schedule"),
        ({"rule.mu": {"low": 1, "high": 2}}, "method fast: .*none of.*rule.mu"),
        ({RATE: RATES[RATE], SERVER: [-1, 1]}, "server_learning_rate: -1"),
    ],
)
def test_a_bad_range_is_refused_with_key_value_and_expectation(space, message):
    with pytest.raises(ConfigError, match=message):
        members(study({"space": space}, methods=["fast", "fedprox"]))


def test_a_single_value_still_stands_for_a_list():
    assert axes_of({RATE: RATES[RATE], SERVER: 2})[SERVER].values == [2]


def test_the_search_makes_its_recorded_trials(rates):
    """Stored choices keep their cache keys across releases, so other trials need an entry in ``corrections.yaml``."""
    result = searched(rates, ridge(0)[0])
    assert [(trial[RATE], trial[SERVER]) for trial in result.trials] == [
        (1.0, 1.0),
        (0.0078125, 1.0),
        (0.125, 1.0),
        (0.125, 0.5),
        (0.125, 4.0),
        (0.0625, 1.0),
        (0.25, 1.0),
        (0.5, 1.0),
        (0.25, 0.5),
        (0.25, 2.0),
        (0.125, 2.0),
        (0.5, 0.5),
        (1.0, 0.25),
        (1.0, 0.5),
        (0.5, 0.25),
        (4.0, 0.0625),
    ]
    assert result.best == {RATE: 0.5, SERVER: 0.5}


def fleet_axis(key, values):
    setting = {
        "availability": "always",
        "cohort": {"kind": "power_of_choice", "size": 1, "candidates": 4},
        "devices": {"kind": "lognormal", "samples_per_second": 80, "download_mbps": 1, "upload_mbps": 1},
        "clock": {"kind": "buffered", "buffer": 1} if key == "clock.buffer" else {"kind": "synchronous", "interval": 2},
    }
    if key == "clock.buffer":
        setting["cohort"] = {"kind": "uniform", "size": 4}
    settings = study({"space": {key: values}, "keep_untuned": False}, methods=["fast"], seeds=1, setting=setting)
    return members(settings)[0].spec["tuning"]["axes"][key]


@pytest.mark.parametrize(
    ("key", "limits"), [("cohort.size", {}), ("cohort.candidates", {"max": 4}), ("clock.buffer", {"max": 4})]
)
def test_a_key_that_takes_only_whole_numbers_is_searched_in_them(key, limits):
    assert repr(fleet_axis(key, {"low": 1, "high": 3, **limits})["values"]) == "[1, 2, 4]"


def test_the_axes_of_a_fleet_that_may_be_cached_get_no_new_limits():
    assert fleet_axis("clock.interval", {"low": 1, "high": 4})["values"][0] > 0
    assert fleet_axis("cohort.size", {"low": 1, "high": 4, "max": 4, "integer": True})["limits"] == [False, True]


def test_an_infeasible_trial_is_worse_than_a_diverged_one():
    axes = axes_of({RATE: RATES[RATE]})
    assert searched(axes, lambda trial: INFEASIBLE if trial[RATE] > 0.1 else None).best[RATE] <= 0.1
