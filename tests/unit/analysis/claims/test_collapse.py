"""A baseline is left out of a claim only if it collapses, and never if it is the one to beat."""

from dataclasses import replace

import pytest

from outagefl.analysis.claims import stability
from outagefl.analysis.claims.reasons import MissingRuns
from outagefl.analysis.claims.verdicts import from_table
from outagefl.analysis.steps.claims import evaluate
from outagefl.analysis.tables import accuracy_table
from outagefl.analysis.wording.outcomes import describe_outcome
from outagefl.commands.claims import format_claims
from outagefl.study.config import load
from tests.unit.analysis.claims.test_calibration import CLAIMS, packaged_runs, published
from tests.unit.analysis.claims.test_evaluation import experiment, gain, of, table
from tests.unit.study.test_config import CONFIG, main_config

GAINS = {"ours": 4, "a": 0, "b": 0, "broken": -40, "wrecked": -40, "weak": -10, "strong": 10}  # over 50 %


@pytest.fixture(scope="module")
def runs(tmp_path_factory):
    return experiment(tmp_path_factory.mktemp("runs"), {name: points / 100 for name, points in GAINS.items()}, seeds=6)


@pytest.mark.parametrize(
    ("paper", "verdict", "left_out"),
    [
        ({"a": 50, "b": 50, "broken": 50}, "reproduced", "broken"),
        ({"a": 50, "strong": 60, "broken": 50}, "not reproduced", "broken"),
        ({"a": 50, "weak": 50, "broken": 50}, "uncalibrated", "broken"),
        ({"a": 50, "b": 50, "weak": 50}, "uncalibrated", ""),
        ({"a": 50, "b": 50, "strong": 25}, "uncalibrated", ""),
        ({"a": 50, "b": 50, "broken": 52}, "uncalibrated", ""),  # the paper's strongest
        ({"a": 50, "b": 50, "broken": 50, "wrecked": 50}, "uncalibrated", ""),  # half of them
        ({"a": 99, "weak": 90, "broken": 10, "b": 50, "strong": 60}, "uncalibrated", ""),  # not the last in our runs
        ({"broken": 50}, "uncalibrated", ""),
    ],
)
def test_which_baselines_are_left_out(runs, tmp_path, paper, verdict, left_out):
    claim = gain(None, **of("ordering", order=["ours", list(paper)]))
    found = table({"C": claim}, replace(runs, published=published(tmp_path, **paper))).loc["C"]
    assert (found["verdict"], found["left_out"]) == (verdict, left_out)


def test_a_value_from_a_figure_is_marked_and_calibrates_nothing(runs, tmp_path):
    file = tmp_path / "values.csv"
    file.write_text("table,method,metric,target,mean,sd,read_from\n1,a,test,,50,,\n1,b,test,,70,,Figure 1\n")
    claim = gain(None, **of("ordering", order=["ours", ["a", "b"]]))
    assert table({"C": claim}, replace(runs, published=str(file))).loc["C", "calibration"] == "passed"
    shown = accuracy_table.tabulate(runs.index, runs.root, tail=0.1, published=str(file)).shown
    assert {text for text in shown.to_numpy().ravel() if "‡" in text} == {"70.0‡"}


def test_fedswes_main_claim_is_judged_without_gfedavg_once_its_cell_shows_the_collapse(tmp_path):
    dynamics = {"factors": {"task": ["cifar10"], "availability": ["stationary", "staircase"]}, "seeds": 3}
    config = main_config(
        scale="paper", studies=["fedswe"], overrides={"fedswe": {"experiments": {"dynamics": dynamics}}}
    )
    settings = load(config, CONFIG)["study_settings"]["fedswe"]

    def accuracy(member):
        final = {"fedswe_km": 67 + member.seed % 3 / 10, "gfedavg": 10, "fedavg_all": 57}.get(member.method, 63.5)
        return {2000: final}

    both = {
        f"fedswe/{name}": packaged_runs(tmp_path, "fedswe", settings, name, accuracy)
        for name in ("dynamics", "gfedavg")
    }
    claims = {"fedswe": {"F2-km": CLAIMS["fedswe"]["F2-km"]}}
    evaluated = evaluate(claims, both, None, "paper")
    (result,) = from_table(evaluated)
    assert describe_outcome(result) == "holds (without gFedAvg, run in 2 of 9 settings)"
    for words in ("10.0 %, published 62.2 %", "in 1 of 2"):
        assert words in format_claims(evaluated, 999)
    assert stability.by_length(evaluated, claims, both)["ours"].item() == pytest.approx(3.6)

    (unshown,) = from_table(evaluate(claims, {"fedswe/dynamics": both["fedswe/dynamics"]}, None, "paper"))
    assert not unshown.n
    assert unshown.reason(MissingRuns).collapse_experiment == "fedswe/gfedavg"
    assert "fedswe/gfedavg" in unshown.note
