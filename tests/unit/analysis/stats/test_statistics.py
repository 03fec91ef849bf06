"""Statistics on frozen numbers, against textbook examples, hand calculations and the libraries called directly."""

import gc
import subprocess
import sys

import numpy as np
import pandas as pd
import pytest
from hypothesis import given
from hypothesis import strategies as st
from scipy import stats
from statsmodels.stats.multitest import multipletests

from outagefl.analysis.measurements.runs import setting
from outagefl.analysis.stats import effects
from outagefl.analysis.stats.comparisons import ALL, comparisons
from outagefl.analysis.stats.comparisons import compare as compare_pairs
from outagefl.analysis.stats.effects import holm, sign_test, t_half_width
from tests.paths import TEST_DATA

DATA = TEST_DATA / "analysis"

# Student (1908), extra hours of sleep under two drugs; the paired t-test as printed in R's ?t.test and textbooks.
SLEEP_1 = np.array([0.7, -1.6, -0.2, -1.2, -0.1, 3.4, 3.7, 0.8, 0.0, 2.0])
SLEEP_2 = np.array([1.9, 0.8, 1.1, 0.1, -0.1, 4.4, 5.5, 1.6, 4.6, 3.4])


def compare(differences, margin, seeds=None):
    """Compare over pairs, one a seed unless their ``seeds`` are given."""
    return compare_pairs(
        pd.DataFrame({"value": differences, "seed": range(len(differences)) if seeds is None else seeds}), margin
    )


def test_students_sleep_data():
    result = compare(SLEEP_1 - SLEEP_2, margin=0.5)
    assert result["n"] == 10
    assert result["difference"] == pytest.approx(-1.58)
    assert result["p_t"] == pytest.approx(0.002833, abs=5e-7)
    assert (result["wins"], result["losses"]) == (0, 9)
    # One pair is tied; of the 2⁹ sign patterns of the rest only two are as extreme.
    assert result["p_sign"] == pytest.approx(2 / 2**9)
    assert result["p_wilcoxon"] == pytest.approx(2 / 2**9)
    assert result["effect"] == pytest.approx(-4.0621 / np.sqrt(10), abs=1e-4)  # t / √n


def test_sleep_t_interval():
    difference = SLEEP_1 - SLEEP_2
    half = t_half_width(difference.std(ddof=1), 10)
    assert difference.mean() - half == pytest.approx(-2.4598858)
    assert difference.mean() + half == pytest.approx(-0.7001142)


def test_equivalence_by_hand():
    # mean 0, standard error 1/√3, 3 degrees of freedom: P(T > √3) = 1/4 − 1/(2π).
    assert compare([1, -1, 1, -1], margin=1)["p_equivalence"] == pytest.approx(0.25 - 1 / (2 * np.pi))


@pytest.mark.parametrize(
    ("wins", "losses", "expected"), [(9, 1, 22 / 1024), (5, 5, 1.0), (0, 0, 1.0), (119, 1, 2 * 121 / 2**120)]
)
def test_sign_test(wins, losses, expected):
    assert sign_test(wins, losses) == pytest.approx(expected)


@pytest.mark.parametrize("values", [[2.0, 2.0, 2.0], [0.1 + 0.2, 0.3, 0.3]])
def test_equal_differences_have_a_sign_test_but_no_t_test(values):
    result = compare(values, margin=5)
    assert np.isnan([result["low"], result["high"]]).all()
    assert [result["p_t"], result["p_sign"], result["p_equivalence"]] == pytest.approx([0.25, 0.25, 0.125])


@pytest.mark.parametrize("seeds", [2, 5, 6, 10])
def test_tied_seeds_are_as_much_evidence_of_equivalence_as_the_sign_test_finds(seeds):
    result = compare([0.0] * seeds, margin=0.5)
    assert result["p_equivalence"] == pytest.approx(0.5**seeds)
    assert (result["p_t"], result["p_sign"], result["wins"], result["losses"]) == (1, 1, 0, 0)
    interval = [0, 0] if seeds >= 6 else [np.nan, np.nan]
    assert [result["low"], result["high"]] == pytest.approx(interval, nan_ok=True)
    means = effects.over_seeds(pd.DataFrame({"setting": "", "method": "", "value": [0.0] * seeds}), possible=(-1, 1))
    assert list(means.loc[0, ["low", "high"]]) == pytest.approx(interval, nan_ok=True)


def test_rounding_errors_are_neither_spread_nor_a_lead():
    assert effects.p_nonzero(np.array([1e-14, 1.1e-14] * 5)) == 1


def test_one_pair_proves_nothing():
    result = compare([3.0], margin=1)
    assert result["difference"] == 3
    assert np.isnan([result["low"], result["high"], result["p_t"], result["p_equivalence"]]).all()
    assert result["p_sign"] == 1


def test_over_settings_the_means_of_seeds_are_tested():
    result = compare([0, 1, 3, 2, 3, 3], seeds=[0, 1, 2, 0, 1, 2], margin=4)
    # Seed means 1, 2, 3: mean 2, standard error 1/√3; two degrees of freedom have a closed form.
    assert result["difference"] == pytest.approx(2)
    assert result["p_t"] == pytest.approx(1 - np.sqrt(12 / 14))
    assert result["high"] - 2 == pytest.approx(4.302653 / np.sqrt(3), abs=1e-6)
    assert result["p_equivalence"] == pytest.approx((1 - np.sqrt(12 / 14)) / 2)


def test_a_seed_with_more_settings_counts_as_much_as_another():
    # Seed means 2 and 5: mean 7/2, standard error 3/2; t = 7/3 on one degree of freedom (Cauchy).
    result = compare([1, 3, 5], seeds=[0, 0, 1], margin=1)
    assert result["difference"] == 3.5
    assert result["p_t"] == pytest.approx(1 - 2 * np.arctan(7 / 3) / np.pi)
    assert (result["wins"], result["losses"], result["n"]) == (3, 0, 3)


def test_a_comparison_over_settings_needs_two_seeds():
    result = compare([1.0, 2.0, 3.0], seeds=[7, 7, 7], margin=1)
    assert result["difference"] == 2
    assert np.isnan([result["low"], result["p_t"], result["p_equivalence"]]).all()


def test_pairs_of_one_seed_do_not_count_as_new_evidence():
    differences, seeds = np.array([1.0, 2.0, 4.0]), np.array([0, 1, 2])
    once = compare(differences, 1, seeds)
    copied = compare(np.tile(differences, 10), 1, np.tile(seeds, 10))
    assert copied["p_t"] == pytest.approx(once["p_t"])
    assert once["p_t"] == pytest.approx(compare(differences, margin=1)["p_t"])


def test_holm_by_hand():
    assert holm([0.03, 0.01, 0.04, 0.02]) == pytest.approx([0.06, 0.04, 0.06, 0.06])
    assert holm([0.01, np.nan, 0.04]) == pytest.approx([0.02, np.nan, 0.04], nan_ok=True)
    assert np.isnan(holm([np.nan])).all()


@pytest.mark.parametrize("p", [[0.7], [0.5, 0.01, 0.01, 0.9, 0.0], [0.04, 0.03, 0.02, 1.0, 0.011, 0.03]])
def test_holm_only_raises_and_keeps_the_order(p):
    corrected = holm(p)
    assert (corrected >= np.array(p)).all()
    assert (corrected <= 1).all()
    assert (np.diff(corrected[np.argsort(p)]) >= 0).all()


@given(st.lists(st.integers(-50, 50), min_size=2, max_size=9))
def test_swapping_the_methods_mirrors_the_comparison(differences):
    one, other = compare(differences, margin=5), compare([-d for d in differences], margin=5)
    assert one["difference"] == -other["difference"]
    assert (one["wins"], one["losses"]) == (other["losses"], other["wins"])
    mirrored = [one["p_t"], one["p_sign"], one["p_equivalence"]]
    assert mirrored == pytest.approx([other["p_t"], other["p_sign"], other["p_equivalence"]], nan_ok=True)
    assert not one["low"] > one["difference"] + 1e-9  # tied seeds may have no interval
    assert not one["high"] < one["difference"] - 1e-9


def test_frozen_experiment():
    """Comparisons of a frozen result file; expected.csv was worked out with scipy and statsmodels alone."""
    scores = pd.read_csv(DATA / "scores.csv").rename(columns={"score": "value"})
    expected = pd.read_csv(DATA / "expected.csv")
    found = comparisons(scores.assign(setting=setting(scores)), ["dfedavg"], margin=0.5)
    found = found[found["method"] != "dfedavg"].reset_index(drop=True)
    assert list(found["setting"]) == list(expected["setting"])
    assert list(found["setting"])[-2:] == [ALL, ALL]
    for column in expected.columns[2:]:
        numbers = found[column].astype(float)
        assert numbers.to_numpy() == pytest.approx(expected[column].to_numpy(), rel=1e-6, nan_ok=True), column


@pytest.mark.parametrize("values", [[3], [1, -1], [1, 1, -2, 0, 3, 3, -3], [1, -2, 3, 4], [1, -1, 2, 3] * 4])
def test_the_signed_rank_test_drops_zeros_and_allows_for_ties(values):
    expected = stats.wilcoxon([value for value in values if value]).pvalue
    assert compare(values, margin=1)["p_wilcoxon"] == pytest.approx(expected)


@pytest.mark.parametrize(("values", "p"), [([0, 0, 0], 1), ([2, 2, 2], 0.25), ([3], 1)])
def test_differences_without_spread_have_ranks_but_no_effect_size(values, p):
    result = compare(values, margin=1)
    assert result["p_wilcoxon"] == p
    assert np.isnan(result["effect"])


def test_an_infinite_bound_leaves_a_one_sided_test():
    expected = stats.ttest_1samp(SLEEP_2, 1, alternative="greater").pvalue
    assert effects.p_between(SLEEP_2, 1, np.inf) == pytest.approx(expected)


@pytest.mark.slow
@pytest.mark.parametrize("size", [1, 2, 7, 60])
@pytest.mark.parametrize("decimals", [2, 15])  # two decimals give ties and zeros
def test_holm_equals_statsmodels_bit_for_bit(size, decimals):
    p = (np.random.default_rng(size).random(size) ** 4).round(decimals)
    corrected = holm(np.insert(p, size // 2, np.nan))
    assert np.isnan(corrected[size // 2])
    assert np.array_equal(np.delete(corrected, size // 2), multipletests(p, method="holm")[1])


@pytest.mark.parametrize("is_forked_job", [False, True])
def test_holm_keeps_the_garbage_collector_away_from_the_objects_that_exist(monkeypatch, is_forked_job):
    monkeypatch.setattr("outagefl.analysis.stats.effects._has_frozen_imports", lambda: is_forked_job)
    examined = []
    holm([0.5])  # imports statsmodels
    monkeypatch.setattr(gc, "collect", lambda: examined.append(len(gc.get_objects())))
    assert holm([0.01, 1.5]) == pytest.approx([0.02, 1])
    assert max(examined, default=0) < 1000
    assert bool(gc.get_freeze_count()) == is_forked_job


@pytest.mark.slow
def test_commands_and_planning_start_without_the_libraries_of_statistics():
    code = "import sys, outagefl.__main__, outagefl.analysis.steps.planning; print(*sys.modules)"
    loaded = subprocess.check_output([sys.executable, "-c", code], cwd=DATA.parents[2] / "workflow", text=True).split()
    assert "outagefl.analysis.steps.planning" in loaded
    assert not {"statsmodels", "seaborn"} & set(loaded)


def test_tuned_and_untuned_runs_are_not_pooled():
    rows = [
        {"hyperparameters": level, "setting": level + place, "method": method, "seed": seed, "value": value}
        for level, gain in (("untuned", 9), ("tuned", 1))
        for method, value in (("a", 50 + gain), ("b", 50))
        for place in "xy"
        for seed in range(2)
    ]
    table = comparisons(pd.DataFrame(rows), ["b"], 0.5).query("method == 'a'").set_index("setting")["difference"]
    assert table.filter(like="all").to_dict() == {"all settings, untuned": 9, "all settings, tuned": 1}
