"""A study whose score is not in % is asked for its margin before training, and is then tuned and ranked by it."""

import json
from pathlib import Path

import pandas as pd
import pytest
import yaml

import outagefl
from outagefl import plugins
from outagefl.analysis.stats import judge
from outagefl.analysis.steps.planning import result_steps
from outagefl.analysis.steps.stored.record import record_scale
from outagefl.analysis.steps.stored.remake import remake
from outagefl.analysis.tables.standard.ranking import rank
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import RESULTS
from outagefl.execution.orchestration.job_log import PROGRESS, logged_score, training_progress, training_scores
from outagefl.execution.project import Project
from outagefl.execution.training.train_job import make_inputs, train_missing
from outagefl.files import checksum
from outagefl.simulation.metric_info import MetricInfo
from outagefl.simulation.range_search import Axis, search
from outagefl.simulation.scores import best_mean
from outagefl.study.config import merge
from tests.support import own_study

LOSS, ERROR_RATE = ({"kind": "classification", "score": name} for name in ("loss", "error_rate"))
RATE = "training.learning_rate"
STUDY = {
    "title": "T",
    "engine": "server",
    "setting": {
        "dataset": "digits",
        "clients": 4,
        "rounds": 4,
        "partition": {"kind": "dirichlet", "alpha": 1, "test_images": 10},
        "availability": {"kind": "markov", "mean_on": 2, "mean_off": 2},
        "model": {"kind": "mlp", "hidden": []},
        "training": {"steps": 2, "batch_size": 8, "learning_rate": 0.1},
        "evaluation": {"every": 1},
    },
    "methods": {rule: {"rule": rule} for rule in ("fedavg_active", "fedavg_all")},
    "seeds": 4,
    "experiments": {"a": {"title": "A", "methods": ["fedavg_active", "fedavg_all"]}},
}
BY_LOSS = {"setting": {"objective": LOSS}}
MARGIN = {"analysis": {"equivalence_margin": 0.02}}


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def planned(*layers, overrides="", claim=None):
    study = STUDY
    for layer in layers:
        study = merge(study, layer)
    project = own_study.project(yaml.safe_dump(study), overrides)
    if claim:
        statistic = {"kind": "gain", "method": "fedavg_all", "baseline": "fedavg_active"}
        entry = {"source": "s", "text": "t", "published": None, "experiment": "a", "statistic": statistic, **claim}
        (project.folder / "claims.yaml").write_text(yaml.safe_dump({"mine": {"M1": entry}}))
    plan = project.plan()
    result_steps(project.resolved, plan, project.folder)
    return plan


def experiment(**keys):
    return {"experiments": {"a": keys}}


@pytest.mark.parametrize(
    ("layers", "overrides", "message"),
    [
        ([BY_LOSS], "", r"mine.analysis.equivalence_margin is missing \(expected: the largest difference in loss"),
        ([MARGIN], f"experiments: {{a: {BY_LOSS}}}", "equivalence_margin is missing"),
        ([experiment(**BY_LOSS)], "", "equivalence_margin is missing"),
        ([MARGIN], f"setting: {{objective: {LOSS}}}", "equivalence_margin is missing"),
        (
            [BY_LOSS, MARGIN, experiment(factors={"objective.score": ["loss", "accuracy"]})],
            "",
            r"different scores, loss \(no unit, lower is better\) and accuracy \(%, higher is better\)",
        ),
        ([{"analysis": {"target": 150}}], "", r"analysis.target: 150 \(expected: a number from 0 to 100"),
        (
            [BY_LOSS, MARGIN, {"analysis": {"tables": ["rounds_to_target"], "chance": 2.3, "targets": {}}}],
            "",
            "analysis.targets.digits is missing",
        ),
    ],
)
def test_what_does_not_suit_the_score_is_refused_before_training(layers, overrides, message):
    with pytest.raises(ConfigError, match=message):
        planned(*layers, overrides=overrides)


def test_a_score_in_percent_keeps_the_default_margin_and_the_studys_own():
    override = f"setting: {{objective: {ERROR_RATE}}}"
    plans = [planned(overrides=override), planned(MARGIN, overrides=override)]
    assert [plan.experiments["mine/a"].analysis["equivalence_margin"] for plan in plans] == [0.5, 0.02]


def test_an_own_objective_in_percent_keeps_the_margin_of_the_study(tmp_path):
    file = tmp_path / "own/simulation/objectives/hits.py"
    file.parent.mkdir(parents=True)
    file.write_text(
        "from outagefl.simulation.objectives.classification import BY_ACCURACY\ndef objective(): return BY_ACCURACY\n"
    )
    main = "plugins: [own]\noverrides: {mine: {setting: {objective: hits}}}"
    own_study.write(yaml.safe_dump(STUDY | MARGIN), main)
    assert own_study.Project.resolve({}).plan().experiments["mine/a"].analysis["equivalence_margin"] == 0.02


@pytest.mark.parametrize(("given", "tolerance"), [({}, 0.01), ({"tolerance": 0.3}, 0.3)])
def test_the_tolerance_of_tuning_is_half_the_margin_unless_it_is_given(given, tolerance):
    tune = {"space": {RATE: {"low": 0.01, "high": 1}}, **given}
    plan = planned(BY_LOSS, MARGIN, experiment(tune=tune))
    assert {each.settings["tolerance"] for each in plan.searches.values()} == {tolerance}


def test_a_claim_has_the_unit_and_the_metrics_of_the_objective():
    planned(BY_LOSS, MARGIN, claim={"unit": "loss", "measure": {"kind": "final", "metric": "train_score"}})
    planned(BY_LOSS, MARGIN, claim={"unit": "points", "measure": {"kind": "final", "metric": "accuracy"}})
    with pytest.raises(ConfigError, match=r"M1\.unit: 'points', expected 'loss'"):
        planned(BY_LOSS, MARGIN, claim={"unit": "points"})
    with pytest.raises(ConfigError, match="unknown metric 'rmse'"):
        planned(BY_LOSS, MARGIN, claim={"unit": "rmse", "measure": {"kind": "final", "metric": "rmse"}})


@pytest.mark.slow
@pytest.mark.parametrize("rates", [{"low": 0.01, "high": 1}, [0.01, 0.3, 1e38]], ids=["range", "grid"])
def test_the_error_rate_gives_the_tuned_values_verdicts_and_ranking_of_the_accuracy(rates):
    tune = {"space": {RATE: rates, "server_learning_rate": [0.5, 1, 2]}, "seeds": [1000], "keep_untuned": False}
    outcomes = []
    for objective in ("classification", ERROR_RATE):
        plan = planned({"setting": {"objective": objective}}, experiment(tune=tune))
        make_inputs(plan, RESULTS.absolute(), "cpu", {})
        train_missing(plan.runs, RESULTS.absolute(), "cpu")
        [own] = plan.experiments.values()
        index = pd.DataFrame(own.rows(own.members)).astype({"seed": int})
        index["checksum"] = [checksum(RESULTS / run / "metrics.parquet") for run in index["run"]]
        choices = [json.loads((RESULTS / run / "run.json").read_text())["choice"] for run in index["run"]]
        judged = judge.judged_comparisons(index, RESULTS.absolute(), 0.1, ["fedavg_all"], 0.5)
        ranked = rank(index, RESULTS.absolute(), 0.1, 0.5, None)
        tried = [(choice["value"], [trial["value"] for trial in choice["candidates"]]) for choice in choices]
        outcomes.append((tried, judged, ranked))
    (tried, judged, ranked), (tried_too, judged_too, ranked_too) = outcomes
    assert tried_too == tried
    assert list(ranked_too["accuracy"]) == pytest.approx(list(100 - ranked["accuracy"]))
    same = ["method", "verdict", "reason", "decision", "difference", "low", "high"]
    pd.testing.assert_frame_equal(judged_too[same], judged[same])
    same += ["tied", "tuned", "rounds", "rising", "late_gain"]
    pd.testing.assert_frame_equal(ranked_too[same], ranked[same])


@pytest.mark.slow
def test_compare_shows_the_score_and_asks_for_a_margin_only_if_it_tunes():
    asked = {"study": "fedswe", "objective": LOSS, "seeds": 2, "rounds": 4, "cores": 1}
    with pytest.raises(ConfigError, match=r"^equivalence_margin is missing"):
        outagefl.compare(tune=True, **asked)
    assert list(outagefl.compare(**asked).table.columns.get_level_values(1)) == ["loss", "gain", "verdict"]
    tuned = outagefl.compare(tune={"space": {RATE: [0.1, 0.2]}, "seeds": [1000]}, equivalence_margin=0.02, **asked)
    assert "a positive gain means a lower loss" in tuned.table.attrs["note"]


def test_a_grid_takes_the_lowest_error_of_the_candidates_that_did_not_diverge(tmp_path):
    objective = {"score": "rmse", "metrics": {"rmse": {"unit": "", "higher_is_better": False}}}
    folders = [tmp_path / name for name in "abc"]
    for folder, values in zip(folders, ([3.0, 0], [2.0, 0], [1.0, 1]), strict=True):
        folder.mkdir()
        table = pd.DataFrame({"round": 1, "time": 1.0, "client": -1, "metric": ["rmse", "diverged"], "value": values})
        table.to_parquet(folder / "metrics.parquet")
        (folder / "run.json").write_text(json.dumps({"objective": objective}))
    assert best_mean(folders, [1, 2, 4], 0.1)["value"] == 2


@pytest.mark.parametrize("size", [1e-6, 1e6])
def test_a_range_search_finds_the_lowest_error_beside_diverged_trials_in_any_unit(size):
    def merits(trials):
        return [None if trial[RATE] > 22 else -size * (1 + min(abs(trial[RATE] - 20), 6)) for trial in trials]

    axes = {RATE: Axis(list(range(30)), 6, 3, 9, [False, False], "range")}
    result = search(axes, merits, 40, 0.1 * size, lambda: MetricInfo("rmse", "", False))
    assert (result.best, result.open_keys) == ({RATE: 20}, {})


@pytest.mark.parametrize(
    ("metric", "value", "shown"),
    [
        (MetricInfo(), 0.25, 25),
        (MetricInfo("error_rate", "%", False), 0.25, 25),
        (MetricInfo("rmse", "kW h", False), 3.5e-7, 3.5e-7),
        (MetricInfo("r2", ""), -12.5, -12.5),
    ],
)
def test_a_progress_line_has_the_score_and_its_unit(metric, value, shown):
    line = PROGRESS % ("run", 3, 40, logged_score(value, metric), 12)
    assert list(training_scores(line)) == [("run", 3, metric.name, metric.unit, shown)]
    assert next(training_progress(line))[:3] == ("run", 3, 40)


OWN_OBJECTIVE = """\
from torch.nn.functional import cross_entropy

from outagefl.api import Metric, Objective


def objective():
    return Objective(cross_entropy, {"surprise": Metric(cross_entropy, False, "nats")}, "surprise", "classes")
"""


@pytest.mark.slow
def test_recorded_runs_give_their_report_without_the_plugin_of_their_objective(tmp_path, monkeypatch):
    file = tmp_path / "own/simulation/objectives/surprising.py"
    file.parent.mkdir(parents=True)
    file.write_text(OWN_OBJECTIVE)
    table = {"title": "T", "experiment": "a", "table": {"rows": ["method"], "metrics": ["test"]}}
    study = merge(STUDY, {"setting": {"objective": "surprising"}, "seeds": 2, "results": {"table_1": table}, **MARGIN})
    own_study.write(yaml.safe_dump(study), f"plugins: [{tmp_path / 'own'}]")
    project = Project.resolve({})
    make_inputs(plan := project.plan(), RESULTS, "cpu", {})
    train_missing(plan.runs, RESULTS, "cpu")
    record_scale(project, Path("recorded"))
    plugins.use([])
    file.unlink()
    Path("new").mkdir()
    remake(Path("recorded/own"), Path("new"))
    folder = Path("new/results/own/mine")
    assert "surprise (nats)" in (folder / "a/comparison.html").read_text()
    assert pd.read_csv(folder / "table_1.csv")["surprise"].between(1, 3).tolist() == [True, True]
