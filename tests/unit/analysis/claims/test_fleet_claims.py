"""Claims about the time to an accuracy, including runs that end without reaching it."""

import numpy as np
import pytest

from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.steps.claims import evaluate
from tests.support.fleet_runs import write_experiment

FAST = [{"accuracy": [30, 60], "seconds": 10 + seed} for seed in range(7)]  # 40 to 64 s to reach 60 %


def judged(root, other, **changes):
    """Evaluate the claim that the other method needs longer than the fast one."""
    claim = {
        "experiment": "fleet",
        "statistic": {"kind": "gain", "method": "other", "baseline": "fast"},
        "measure": {"kind": "time_to_accuracy", "target": 60},
        "published": None,
        "unit": "s",
    }
    experiment = TrainedExperiment(write_experiment(root, {"fast": FAST, "other": other}), root, tail=0.1, margin=0.5)
    return evaluate({"mine": {"T": claim | changes}}, {"mine/fleet": experiment}, None, "quick").iloc[0]


def test_a_speed_up_is_the_ratio_of_paired_times(tmp_path):
    other = [{"accuracy": [30, 60], "seconds": (10 + seed) * 3 * 1.01 ** (seed - 3)} for seed in range(7)]
    result = judged(tmp_path, other, ratio=True, unit="×", published=3.0)
    assert (result["verdict"], result["ours"]) == ("reproduced", pytest.approx(3))


def test_a_run_that_lasts_longer_without_reaching_the_target_is_slower(tmp_path):
    result = judged(tmp_path, [{"accuracy": [30, 30], "seconds": 100}] * 7)
    assert (result["verdict"], result["ours"]) == ("reproduced", np.inf)


@pytest.mark.parametrize("changes", [{}, {"ratio": True, "unit": "×"}])
def test_a_run_that_ends_before_its_partner_reaches_the_target_decides_nothing(tmp_path, changes):
    result = judged(tmp_path, [{"accuracy": [30, 30], "seconds": 11.5}] * 7, **changes)  # ends after 46 s
    assert result["verdict"] == "unresolved"
    assert "5 of 7 favour neither" in result["note"]


def test_a_claim_about_a_time_after_the_end_of_the_runs_says_so(tmp_path):
    result = judged(tmp_path, FAST, measure={"kind": "accuracy_at", "seconds": 50}, unit="points")
    assert result["verdict"].startswith("not run")
    assert "ends after 40 s" in result["note"]
