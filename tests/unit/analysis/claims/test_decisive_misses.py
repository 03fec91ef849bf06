"""A miss withholds only the claims that rest on that baseline and data set, and a stray accuracy withholds none."""

import math

import pytest

from outagefl.analysis.claims.calibration import Basis, calibrate_basis
from outagefl.analysis.claims.calibration_check import PublishedComparison
from outagefl.analysis.claims.verdicts import CALIBRATED, MISSED
from outagefl.study.formats.claim import Claim
from outagefl.study.formats.study import Calibration

BASELINES = ["avg", "au", "amplified"]
TASKS = ("svhn", "cifar10")
SETTINGS = ("stationary", "staircase", "sine")


def levels(task, setting):
    return (("task", task), ("availability", setting))


def comparisons(missed):
    """Three accuracies and four rounds for each baseline and data set. ``missed`` gives the number that miss."""
    made = []
    for method in BASELINES:
        for task in TASKS:
            places = {"test": SETTINGS, "rounds": ["sine"] * 4}
            for metric, settings in places.items():
                for position, setting in enumerate(settings):
                    passed = position >= missed.get((method, task, metric), 0)
                    target = 20.0 * (position + 1) if metric == "rounds" else math.nan
                    described = (setting, method, metric, target, 60, 60 if passed else 40, passed)
                    made.append(PublishedComparison(*described, 3, levels(task, setting), False, task))
    return made


def status(baseline, task, missed):
    statistic = {"kind": "gain", "method": "ours", "baseline": baseline}
    claim = Claim(published=1.0, unit="points", statistic=statistic)
    basis = Basis(frozenset(levels(task, setting) for setting in SETTINGS), frozenset([task]), is_tuned=False)
    own = comparisons(missed)
    return calibrate_basis(claim, basis, Calibration(baselines=BASELINES), own, own).status


@pytest.mark.parametrize(
    ("metric", "count", "expected"),
    [("test", 1, CALIBRATED), ("test", 2, MISSED), ("rounds", 0, CALIBRATED), ("rounds", 1, MISSED)],
)
def test_a_baseline_fails_if_it_misses_half_of_its_accuracies_or_any_round(metric, count, expected):
    assert status("au", "svhn", {("au", "svhn", metric): count}) == expected


def test_a_collapsed_baseline_withholds_no_claim_about_other_baselines_or_data():
    collapsed = {("amplified", "svhn", "test"): 3}
    assert status("amplified", "svhn", collapsed) == MISSED
    assert status("amplified", "cifar10", collapsed) == CALIBRATED
    assert status("au", "svhn", collapsed) == CALIBRATED
    assert status("our_variant", "svhn", collapsed) == CALIBRATED


def test_a_claim_without_baselines_is_withheld_if_most_baselines_fail_on_its_data():
    two = {(method, "svhn", "test"): 3 for method in BASELINES[:2]}
    assert status("our_variant", "svhn", two) == MISSED
    assert status("our_variant", "cifar10", two) == CALIBRATED
