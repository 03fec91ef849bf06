"""The benchmark on real phones: its design, its shipped record, and the parts of a study that it relies on."""

from pathlib import Path

import numpy as np
import pandas as pd
import pytest

from outagefl import components, packaged
from outagefl.analysis.steps.planning import plan_results
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.project import Project
from outagefl.execution.training.train_job import make_inputs, train_missing
from outagefl.simulation.scores import means, score
from outagefl.study.config import complete_study, merge, read_study, read_yaml
from outagefl.study.expand import experiment_runs
from outagefl.study.resolve import validation_specs
from tests.paths import REPOSITORY

FILE = REPOSITORY / "config/studies/benchmark.yaml"
NO_PUBLISHED_METHODS = {
    *("local", "age_cut", "freshest", "lag_received", "oracle_gls", "placebo_cut", "random_mixing", "receiver_kept"),
    *("self_only", "sfg_online", "aoi_only", "ipw_only", "dflaa_additive", "swift_adaptive"),
}
TINY = {
    "dataset": "digits",
    "clients": 6,
    "rounds": 12,
    "availability": {"kind": "markov", "mean_on": 3, "mean_off": 2},
    "topology": "ring",
    "model": {"kind": "mlp", "hidden": []},
    "evaluation": {"every": 2},
}


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)


def runs_of(changes):
    study = complete_study(merge(read_study(FILE), changes), "here")
    return list(experiment_runs("benchmark", study, "fleets"))


def test_every_published_rule_that_can_run_has_the_same_budget_and_ten_seeds():
    runs = runs_of({})
    kinds = {kind for engine in ("server", "gossip", "events") for kind in components.signatures(f"{engine} rule")}
    assert {run.spec["rule"]["kind"] for run in runs} == kinds - NO_PUBLISHED_METHODS - {"fedavg_known", "fedbuff"}
    assert len(runs) == 35 * 3 * 10
    assert {run.spec["tuning"]["budget"] for run in runs} == {120}
    assert {run.spec["training"]["clip_norm"] for run in runs} == {None}


def test_the_fleets_differ_only_in_who_gets_which_phone_and_in_the_links():
    specs = {(run.method, run.factors["fleet"]): run.spec for run in runs_of({"seeds": [600]})}
    random, tied, lossy = (specs["sfg_cut", fleet] for fleet in ("random_phones", "tied_phones", "lossy_links"))
    assert {**tied, "availability": tied["availability"]["of"]} == random
    assert lossy == {**random, "links": {"kind": "homogeneous", "loss": 0.3}}
    assert specs["mifa", "lossy_links"] == specs["mifa", "random_phones"]


@pytest.mark.parametrize("scale", ["quick", "paper"])
def test_it_is_in_no_default_selection_and_is_the_same_at_every_scale(scale):
    assert "benchmark" not in Project.resolve({"scale": scale}).config.studies
    study = Project.resolve({"scale": scale, "studies": ["benchmark"]}).settings["study_settings"]["benchmark"]
    assert study == read_study(FILE)


def test_a_users_own_folder_may_have_its_name():
    Path("benchmark").mkdir()
    Path("benchmark/study.yaml").write_text(FILE.read_text().replace("Which method works", "What works"))
    project = Project.resolve({"studies": ["./benchmark"]})
    assert project.resolved.study_settings["benchmark"].title.startswith("What works")


@pytest.mark.parametrize("method", ["fedau", "sfg_cut", "dflaa"])
def test_trials_without_curves_are_evaluated_only_where_they_are_scored_and_score_the_same(method):
    folders = []
    for curves in (True, False):
        experiment = {"tune": {"curves": curves}, "factors": {"fleet": ["lossy_links"]}, "seeds": 1}
        runs = runs_of({"setting": TINY, "analysis": {"last_rounds": 4}, "experiments": {"fleets": experiment}})
        spec = next(run.spec for run in runs if run.method == method)
        plan = Plan(Project.resolve({"studies": ["benchmark"]}).catalog)
        folders.append(Path("results", plan.add_run(validation_specs(spec)[0])).absolute())
        make_inputs(plan, Path("results"), "cpu", {})
        train_missing(plan.runs, Path("results"), "cpu")
    rounds = [list(means(folder).query("metric == 'accuracy'")["round"]) for folder in folders]
    assert rounds == [[2, 4, 6, 8, 10, 12], [10, 12]]
    assert score(folders[0], 4) == score(folders[1], 4)


def test_an_experiments_own_ranges_and_factors_go_before_the_standard_ones():
    experiment = {
        "tune": {
            "space": {"training.learning_rate": [0.1, 0.2]},
            "method_spaces": {"fedau": {"rule.longest_interval": [5, 9]}},
        },
        "factors": {"server_learning_rate": [1], "fleet": None},
        "methods": ["fedau", "fedprox"],
    }
    runs = runs_of({"experiments": {"fleets": experiment}, "analysis": {"baseline": "fedau"}})
    axes = {run.method: run.spec["tuning"]["axes"] for run in runs}
    assert {key: axis["values"] for key, axis in axes["fedau"].items()} == {
        "rule.longest_interval": [5, 9],
        "training.learning_rate": [0.1, 0.2],
    }
    assert axes["fedprox"]["rule.mu"]["kind"] == "range"


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"standard_methods": ["fedaw"]}, r"here: standard_methods: unknown method 'fedaw'.*fedau"),
        ({"standard_methods": {"fedau": 1}}, r"here: standard_methods: .*expected: a list of names"),
        ({"experiments": {"fleets": {"tune": {"standard": False}}}}, r"tune.*space.*unless standard is true"),
    ],
)
def test_mistakes_are_named(changes, message):
    with pytest.raises(ConfigError, match=message):
        complete_study(merge(read_yaml(FILE), changes), "here")


def test_the_figure_of_a_leaderboard_is_refused_before_training_if_runs_do_not_record_their_traffic():
    overrides = {"setting": {"evaluation": {"costs": False}}, "seeds": [600]}
    project = Project.resolve({"studies": ["benchmark"], "overrides": {"benchmark": overrides}})
    with pytest.raises(ConfigError, match=r"results\.figure\.leaderboard: .*evaluation: \{costs: true\}"):
        plan_results(project.resolved, project.plan(), project.folder)


@pytest.mark.slow
def test_the_shipped_record_is_small_and_holds_every_run_under_todays_keys():
    assert (REPOSITORY / packaged.BENCHMARK_RECORD).stat().st_size < 5e6
    plan = Project.resolve({"studies": ["benchmark"], "reuse": [packaged.BENCHMARK_RECORD]}).plan()
    assert (len(plan.runs), len(plan.searches)) == (900, 90)
    assert plan.reuse.taken.keys() == plan.runs.keys() | plan.searches.keys()
    table = pd.read_csv(REPOSITORY / "docs/evidence/benchmark/table.csv").set_index(["setting", "method"])
    members = plan.experiments["benchmark/fleets"].members
    paths = [path for path, run in members if (run.method, run.factors["fleet"]) == ("mifa", "tied_phones")]
    scores = [score(plan.stores[0].root.absolute() / path, 48) for path in paths]
    assert table.loc[("Phones tied to the data", "mifa"), "accuracy"] == pytest.approx(np.mean(scores))


def test_the_findings_on_the_page_have_the_numbers_of_the_table():
    table = pd.read_csv(REPOSITORY / "docs/evidence/benchmark/table.csv")
    accuracy = table.pivot_table("accuracy", "setting", "method", sort=False)
    page = " ".join((REPOSITORY / "docs/results/benchmark.md").read_text().split())
    assert set(accuracy.idxmax(axis=1)) == {"mifa"}
    lead = accuracy["mifa"] - accuracy["fedavg_active"]
    assert f"{lead.min():.1f} to {lead.max():.1f} points ahead" in page
    behind = accuracy[["fedswe_km", "fedswe_k0"]].rsub(accuracy["fedavg_active"], axis=0).to_numpy()
    assert f"loses {behind.min():.0f} to {behind.max():.0f}" in page
    to_best = accuracy[["sfg", "sfg_cut", "limited_merge"]].rsub(accuracy["mifa"], axis=0).to_numpy()
    assert f"within {to_best.max():.1f} points of MIFA" in page
    lost = accuracy.loc["Phones assigned at random"] - accuracy.loc["Gossip links lose 30 %"]
    assert list(lost.index[lost > 1.5]) == ["fedavg_drop"]
