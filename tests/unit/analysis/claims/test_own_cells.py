"""A part of SFG's grid is held against its own cells of Table 12, and never against the mean over all cells."""

import pytest

from outagefl.analysis.steps.claims import evaluate
from outagefl.errors import ConfigError
from outagefl.study.config import load
from outagefl.study.validation.checks import check
from tests.unit.analysis.claims.test_calibration import CLAIMS, packaged_runs
from tests.unit.study.test_config import CONFIG, main_config

pytestmark = pytest.mark.slow

BURSTY = {"dfedavg": 65.3, "sfg_cut": 71.8, "always_on": 73.7, "receiver_kept": 71.6, "placebo_cut": 64.0}


def judged(root, processes, accuracies, *names):
    """Judge packaged claims on made-up runs on CIFAR-10, in which SFG-Cut's accuracy varies a little."""
    main = {"factors": {"task": ["cifar10"], "availability": processes}, "methods": list(accuracies)}
    config = main_config(scale="paper", studies=["sfg"], overrides={"sfg": {"experiments": {"main": main}}})

    def accuracy(run):
        return {300: accuracies[run.method] + 0.01 * (run.seed - 102) * (run.method == "sfg_cut")}

    runs = packaged_runs(root, "sfg", load(config, CONFIG)["study_settings"]["sfg"], "main", accuracy)
    claims = {name: CLAIMS["sfg"][name] for name in names}
    return evaluate({"sfg": claims}, {"sfg/main": runs}, None, "paper").set_index("id")


def test_one_cell_is_held_against_that_cell(tmp_path):
    found = judged(tmp_path, ["bursty_0.8"], BURSTY, "S3", "S3-gap", "S3-wins", "S-receiver", "S-placebo")
    sized = found.loc[["S3", "S3-gap"]]
    assert list(sized["published"]) == list(sized["ours"].round(6)) == [6.5, 2.3]
    assert set(sized["verdict"]) == {"reproduced"}
    assert set(sized["calibration"]) == {"passed"}
    unsized = found.loc[["S3-wins", "S-receiver"]]
    assert unsized[["published", "size_low"]].isna().all(axis=None)
    assert unsized["note"].str.contains("only the direction is tested").all()
    assert found.loc["S-receiver", "verdict"] == "reproduced"
    assert found.loc["S-placebo", "verdict"] == "not run at this scale"


def test_the_overall_gain_is_too_small_for_the_best_cell(tmp_path):
    found = judged(tmp_path, ["bursty_0.8"], {"dfedavg": 65.3, "sfg_cut": 69.3}, "S3")
    assert found.loc["S3", "verdict"] == "direction only"


def test_several_cells_are_held_against_their_mean_and_calibrated(tmp_path):
    found = judged(tmp_path, ["bursty_0.8", "hetero_0.77"], {"dfedavg": 57.9, "sfg_cut": 62.0}, "S3")
    assert found.loc["S3", "published"] == pytest.approx((6.5 + 1.8) / 2)
    assert found.loc["S3", "verdict"] == "uncalibrated"


def test_a_cell_in_which_the_paper_has_no_effect_cannot_refute_it(tmp_path):
    found = judged(tmp_path, ["hetero_0.77"], {"dfedavg": 66, "sfg_cut": 67, "always_on": 73.7}, "S3-gap")
    assert found.loc["S3-gap", "verdict"] == "not run at this scale"
    assert "the paper itself has no such effect" in found.loc["S3-gap", "note"]


def test_a_pooled_claim_needs_a_published_value():
    with pytest.raises(ConfigError, match=r"pooled.*has a published value"):
        check({"sfg": {"S3": CLAIMS["sfg"]["S3"] | {"published": None}}}, "claims", "claims")


def test_runs_on_other_data_have_no_published_value(tmp_path):
    quick = load(main_config(studies=["sfg"]), CONFIG)["study_settings"]["sfg"]
    runs = packaged_runs(tmp_path, "sfg", quick, "main", lambda run: {200: 80 + len(run.method)})
    found = evaluate({"sfg": {"S3": CLAIMS["sfg"]["S3"]}}, {"sfg/main": runs}, None, "quick")
    assert found["published"].isna().all()
