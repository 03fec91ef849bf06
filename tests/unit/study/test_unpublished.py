"""A value that a paper omits: it is chosen once, can be stored, and leaves the runs those of the paper."""

import json
from pathlib import Path

import pytest

from outagefl.analysis.measurements.cells import CellFinder
from outagefl.analysis.measurements.fidelity import FullExperiment
from outagefl.analysis.wording.differences import describe_differences
from outagefl.errors import ConfigError
from outagefl.execution.cache.chosen_values import describe_choices
from outagefl.execution.project import Project
from outagefl.execution.training.train_job import make_inputs, train
from outagefl.files import write_json
from outagefl.study.config import read_study
from outagefl.study.resolve import check_spec
from tests.support import paper_study

RATE = "training.learning_rate"
STUDY = paper_study.STUDY.replace(
    "  sfg: {rule: {kind: sfg, gamma: 0.5}}\n",
    """\
  sfg:
    rule: {kind: sfg, gamma: 0.5}
    choose:
      key: training.learning_rate
      candidates: [0.1, 0.001]
      grid: [0.0005, 0.001, 0.1, 0.5, 1]
      setting: {rounds: 5}
""",
)


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)
    paper_study.write(tmp_path, STUDY)


def project(override=None, **keys):
    main = {"scale": "paper", "studies": ["./small"], "device": "cpu", "overrides": {"small": override or {}}}
    return Project.resolve(main | keys)


def sfg(**keys):
    return {"methods": {"sfg": keys}}


def with_rate(rate):
    return sfg(training={"learning_rate": rate})


def runs_of_sfg(plan, experiment="main"):
    return {path: run for path, run in plan.experiments[f"small/{experiment}"].members if run.method == "sfg"}


def full_study():
    return read_study(Path("small/study.yaml"))


def store(value):
    paper_study.write(Path(), STUDY.replace("      setting: {rounds: 5}", f"      chosen: {value}"))


def fidelity(override):
    runs = runs_of_sfg(project(override).plan()).values()
    return FullExperiment("small", "main", full_study()).fidelity(runs, {}, 0.1, "")


def test_all_settings_and_experiments_wait_for_one_choice():
    plan = project().whole_plan()
    [(path, choice)] = plan.choices.items()
    specs = [plan.runs[run].spec for run in choice.runs]
    assert [(spec["training"]["learning_rate"], spec["rounds"], spec["seed"]) for spec in specs] == [
        (0.001, 5, 1000),
        (0.1, 5, 1000),
    ]
    waiting = {name for name, run in plan.runs.items() if run.inputs.get("choice") == path}
    assert waiting == {*runs_of_sfg(plan), *runs_of_sfg(plan, "longer")}


def test_a_stored_outcome_gives_the_runs_of_the_plain_number():
    plain = project(sfg(choose=None, training={"learning_rate": 0.1})).whole_plan()
    store(0.1)
    stored = project().whole_plan()
    assert not stored.choices
    assert stored.runs == plain.runs


def test_a_scale_that_uses_no_choices_keeps_the_value_of_the_setting():
    store(0.1)
    assert project({"use_choices": False}).whole_plan().runs == project(sfg(choose=None)).whole_plan().runs


@pytest.mark.parametrize("stored", [False, True])
@pytest.mark.parametrize(
    "override",
    [
        with_rate(0.3),
        {"experiments": {"main": {"method_settings": {"sfg": {"training": {"learning_rate": 0.3}}}}}},
        {"experiments": {"main": {"factors": {RATE: [0.3]}}}},
        {"presets": {"task": {"fast": {RATE: 0.3}}}, "setting": {"task": "fast"}},
    ],
)
def test_a_method_a_factor_and_a_preset_keep_their_own_value(override, stored):
    if stored:
        store(0.1)
    plan = project(override).plan()
    assert not plan.choices
    assert {run.spec["training"]["learning_rate"] for run in runs_of_sfg(plan).values()} == {0.3}


def test_equal_tuning_replaces_the_choice():
    plan = project({"experiments": {"main": {"tune": {"space": {RATE: [0.2, 0.4]}}}}}).plan()
    tried = {run.factors["hyperparameters"]: run.spec["tuning"]["trials"] for run in runs_of_sfg(plan).values()}
    assert tried == {"untuned": [{RATE: 0.001}, {RATE: 0.1}], "tuned": [{RATE: 0.2}, {RATE: 0.4}]}


def test_a_selection_has_the_candidates_only_if_it_needs_them():
    assert len(project(only=["headline"]).plan().choices) == 1
    assert {run.spec["seed"] for run in project(only=["small/table_2"]).plan().runs.values()} == {100, 101}


def test_runs_are_left_out_if_the_data_of_their_choice_are_unavailable():
    elsewhere = sfg(choose={"setting": {"dataset": "cifar10"}})
    plan = project(elsewhere, unavailable=["cifar10"]).plan()
    assert set(plan.sources) == {"digits"}
    assert {run.method for run in plan.runs.values()} == {"dfedavg", "local"}


def test_a_rehearsal_shortens_the_candidates_and_recommends_nothing():
    rehearsal = project(rehearse=True)
    plan = rehearsal.plan()
    [path] = plan.choices
    assert {run.spec["rounds"] for run in plan.runs.values()} == {3}
    write_json(Path(path), {})
    assert not list(describe_choices(plan, rehearsal.resolved, Path()))


@pytest.mark.parametrize(
    ("override", "level", "words"),
    [
        ({}, "as published", ""),
        ({"use_choices": False}, "as published", ""),
        (sfg(choose={"chosen": 0.1}), "as published", "learning rate 0.1, which the paper leaves open"),
        (with_rate(0.001), "as published", "learning rate 0.001, which the paper leaves open"),
        (with_rate(0.5), "demonstration", "learning rate 0.5 instead of 0.2"),
        (
            sfg(choose={"candidates": [0.1, 0.5]}),
            "demonstration",
            "learning rate chosen from candidates that the study's file does not have",
        ),
    ],
)
def test_only_the_declared_values_are_as_published(override, level, words):
    found = fidelity(override)
    assert (found.level, describe_differences(found.differences)) == (level, words)


def test_runs_are_compared_with_the_stored_outcome():
    store(0.1)
    assert describe_differences(fidelity({}).differences) == ""
    guessed = fidelity({"use_choices": False})
    assert (guessed.level, describe_differences(guessed.differences)) == (
        "as published",
        "learning rate 0.2, which the paper leaves open",
    )


@pytest.mark.parametrize(("stored", "use_choices"), [(False, True), (True, True), (True, False)])
def test_a_named_result_finds_the_runs_in_any_experiment(stored, use_choices):
    if stored:
        store(0.1)
    other = {"title": "Other", "methods": ["sfg"], "analysis": {"baseline": "sfg"}}
    ours = project({"use_choices": use_choices, "experiments": {"main": {"skip": True}, "other": other}})
    plan = ours.whole_plan()
    finder = CellFinder("small", full_study(), plan.experiments.values())
    cells = finder.cells(ours.resolved.study_settings["small"].results["table_1"])
    assert [path for cell in cells for _, path in cell.runs] == list(runs_of_sfg(plan, "other"))


@pytest.mark.parametrize(
    ("value", "warning"), [(0.1, "highest candidate"), (0.001, "lowest candidate"), (0.5, ""), (1, "")]
)
def test_the_user_is_told_the_outcome_and_whether_the_grid_goes_on(value, warning):
    candidates = [0.001, 0.1] if warning else [0.1, 0.5, 1]
    ours = project(sfg(choose={"candidates": candidates}))
    plan = ours.plan()
    assert not list(describe_choices(plan, ours.resolved, Path()))
    [path] = plan.choices
    tried = [{"value": {RATE: each}, "mean": 50} for each in candidates]
    write_json(Path(path), {"value": {RATE: value}, "candidates": tried})
    outcome, *warnings = describe_choices(plan, ours.resolved, Path())
    assert f"add `chosen: {value}` under methods.sfg.choose" in outcome
    assert [warning in each for each in warnings] == ([True] if warning else [])


BEST_MEAN = {"kind": "best_mean", "candidates": [0, 3], "seeds": [1000], "tail": 0.1}


@pytest.mark.parametrize(
    ("keys", "parts"),
    [
        ({"choose": {"chosen": 0.5}}, ["choose.chosen", "0.5", "one of the candidates"]),
        ({"choose": {"candidates": [0.1, 0.3]}}, ["choose.candidates", "numbers of the grid"]),
        ({"choose": {"candidates": [0.1]}}, ["choose.candidates", "[0.1]"]),
        ({"choose": {"candidates": [0, 0.1], "grid": []}}, ["choose.candidates", "learning_rate", "above 0"]),
        ({"choose": {"key": "training.learning_rat"}}, ["choose.key", RATE]),
        ({"choose": {"key": "server_learning_rate"}}, ["choose.candidates", "this study's engine is gossip"]),
        ({"choose": {"seeds": [101]}}, ["choose.seeds", "101", "seeds that no experiment"]),
        ({"choose": {"setting": {"round": 5}}}, ["choose.setting", "did you mean 'rounds'"]),
        ({"rule": {"kind": "sfg_cut", "gamma": 0.5, "margin": BEST_MEAN}}, ["rule.margin is to be chosen too"]),
    ],
)
def test_a_mistake_in_a_choice_is_one_clear_line(keys, parts):
    with pytest.raises(ConfigError) as error:
        project(sfg(**keys)).plan()
    assert all(part in str(error.value) for part in parts), error.value


@pytest.mark.slow
def test_a_run_trains_with_the_best_candidate():
    def trained(plan):
        make_inputs(plan, Path("results"), "cpu", {})
        path = next(iter(runs_of_sfg(plan)))
        train(path, plan.runs[path], Path("results"), "cpu")
        return Path("results", path)

    waiting = trained(project(only=["headline"]).plan())
    record = json.loads((waiting / "run.json").read_text())
    check_spec(record["spec"], "run.json")
    best = max(record["choice"]["candidates"], key=lambda each: each["mean"])
    store(best["value"][RATE])
    stored = trained(project(only=["headline"]).plan())
    assert (stored / "metrics.parquet").read_bytes() == (waiting / "metrics.parquet").read_bytes()
