"""--only, --budget and --rehearse choose which runs train, and change none of them."""

import re
from pathlib import Path

import pytest

from outagefl.analysis.steps.planning import result_steps
from outagefl.commands.common.missing_sources import without_missing_files
from outagefl.errors import ConfigError
from outagefl.execution.cache.jobs import seconds_of_runs
from outagefl.execution.project import Project
from outagefl.execution.selection.narrow import finished_plan
from tests.support import paper_study


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)
    paper_study.write(tmp_path)


def project(**keys):
    return Project.resolve({"scale": "paper", "studies": ["./small"], "device": "cpu", **keys})


def cells(plan):
    return {
        (experiment.name, run.method, *run.factors.values())
        for experiment in plan.experiments.values()
        for _, run in experiment.members
    }


def finish(runs):
    for run in runs:
        Path("results", run).mkdir(parents=True, exist_ok=True)
        for name in ("metrics.parquet", "run.json"):
            Path("results", run, name).touch()


def hours(plan):
    return sum(seconds_of_runs(project().resolved, plan).values()) / 3600


P1 = {("main", "dfedavg", "0.5"), ("main", "sfg", "0.5")}
TABLE_2 = {("main", "local", "0.5"), ("main", "local", "0.9")}
MAIN = {("main", method, level) for method in ("dfedavg", "sfg", "local") for level in ("0.5", "0.9")}
AUDIT = {("longer", "dfedavg"), ("longer", "sfg")}


@pytest.mark.parametrize(
    ("only", "expected"),
    [
        ([], MAIN),
        (["small"], MAIN),
        (["headline"], P1),
        (["small/P1"], P1),
        (["small/table_2:digits"], TABLE_2),
        (["small/table_2", "small/headline"], TABLE_2 | P1),
        (["small/table_2:digits:availability.probability=0.90"], {("main", "local", "0.9")}),
        (["small/table_1:availability.probability=0.5:method=sfg+dfedavg"], P1),
        (["small/table_2:availability.probability=0.5", "small/table_2:availability.probability=0.9"], TABLE_2),
        (["audits"], AUDIT),
        (["small/longer"], AUDIT),
        (["papers", "audits"], MAIN | AUDIT),
    ],
)
def test_names_select_their_runs_under_the_same_cache_keys(only, expected):
    selection = project(only=only)
    plan, whole = selection.plan(), selection.whole_plan()
    assert cells(plan) == expected
    assert len(plan.runs) == 2 * len(expected)
    assert all(whole.runs[path] == run for path, run in plan.runs.items())
    assert plan.inputs.keys() <= whole.inputs.keys()


@pytest.mark.parametrize(
    ("conditions", "message"),
    [
        ("availability.probabilty=0.5", "unknown factor 'availability.probabilty'.*availability.probability"),
        ("availability.probability=0.5+0.7", "availability.probability: unknown level '0.7'.*0.9"),
        ("method=sfg", "method: unknown level 'sfg'.*local"),
        ("0.5", "'0.5' is not a data set; did you mean availability.probability=0.5"),
        ("method=", "expected: a data set, FACTOR=LEVEL or"),
        ("method=local:method=sfg", "names the method again"),
    ],
)
def test_a_wrong_condition_is_refused(conditions, message):
    with pytest.raises(ConfigError, match=message):
        project(only=[f"small/table_2:{conditions}"]).plan()


def test_a_table_keeps_a_finished_level_when_another_is_selected():
    three = {"small": {"experiments": {"main": {"factors": {"availability.probability": [0.5, 0.7, 0.9]}}}}}
    first = project(only=["small/table_2:availability.probability=0.5"], overrides=three)
    finish(runs := first.plan().runs)
    assert finished_plan(first.whole_plan(), first.resolved, {}, runs).runs == runs
    assert cells(project(only=["small/table_2:availability.probability=0.9"], overrides=three).plan()) == TABLE_2


@pytest.mark.slow
def test_one_cell_of_sfgs_table_needs_only_its_data_set():
    plan = project(studies=["sfg"], only=["sfg/table_3:cifar10:availability=bursty_0.8"]).plan()
    assert {cell[2:] for cell in cells(plan)} == {("cifar10", "bursty_0.8")}
    assert len(cells(plan)) == 12
    assert list(plan.sources) == ["cifar10"]


def test_other_scales_train_audits_too():
    assert cells(project(scale="quick").plan()) == MAIN | AUDIT


def test_an_audit_is_asked_for_by_an_override_or_a_target():
    overrides = {"small": {"experiments": {"longer": {"seeds": 1}}}}
    assert cells(project(overrides=overrides).plan()) == MAIN | AUDIT
    assert cells(project().with_targets(["results/paper/small/longer/comparisons.csv"]).plan()) == MAIN | AUDIT


def test_only_a_whole_experiment_gets_outputs_of_its_own():
    assert not project(only=["headline"]).plan().whole_experiments
    assert list(project(only=["small/table_1"]).plan().whole_experiments) == ["small/main"]


def test_the_plan_keeps_what_an_earlier_selection_has_finished():
    earlier = list(project(only=["small/table_2"]).plan().runs)
    finish(earlier[:1])
    assert cells(project(only=["headline"]).plan()) == P1
    finish(earlier[:-1])
    assert cells(project(only=["headline"]).plan()) == P1 | {("main", "local", "0.5")}
    finish(earlier)
    assert cells(project(only=["headline"]).plan()) == P1 | TABLE_2


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("small/tabel_2", "unknown name 'small/tabel_2'; did you mean 'small/table_2'"),
        ("Table 2", "did you mean 'small/table_2'"),
        ("p1", "did you mean 'small/P1'"),
        ("headlines", "did you mean 'headline'"),
        ("zzz", r"expected headline, papers, appendix, audits, a study, or STUDY/NAME .* \(studies: small\)"),
        ("small/table_2:digit", "unknown data set 'digit'; did you mean 'digits'"),
        ("small/run_times", "is not reproduced. They depend on the authors' hardware."),
    ],
)
def test_a_name_that_selects_nothing_is_refused_with_the_nearest(name, message):
    with pytest.raises(ConfigError, match=message):
        project(only=[name]).plan()


def test_a_budget_takes_headline_claims_first_and_says_what_it_leaves_out():
    headline = hours(project(only=["headline"]).plan())
    plan = project(budget=1.5 * headline).plan()
    assert cells(plan) == P1
    [note] = plan.notes
    assert "CPU-hours takes 1 of 5 pieces" in note
    assert "It takes small/P1.\n" in note
    assert "It leaves out small/table_1, small/table_2, 2 of the pieces of other claims and experiments." in note
    enough = float(re.search(r"--budget (\S+) would take all", note)[1])
    assert cells(project(budget=enough).plan()) == MAIN


def test_a_budget_skips_what_does_not_fit_and_never_spends_more():
    budget = 1.001 * hours(project(only=["headline", "small/table_2"]).plan())
    plan = project(budget=budget).plan()
    assert cells(plan) == P1 | TABLE_2
    assert hours(plan) <= budget


def test_an_interrupted_budget_selects_the_same_runs_again():
    budget = 1.001 * hours(project(only=["headline", "small/table_2"]).plan())
    runs = list(project(budget=budget).plan().runs)
    for done in (runs[-1:], runs[::2], runs):
        finish(done)
        assert list(project(budget=budget).plan().runs) == runs


def test_a_budget_that_buys_nothing_names_a_budget_that_does():
    with pytest.raises(ConfigError, match=r"1e-12 CPU-hours buy nothing; the cheapest piece, small/P1:digits") as error:
        project(budget=1e-12).plan()
    assert cells(project(budget=float(str(error.value).split()[-1])).plan()) == P1


def test_further_seeds_go_only_to_selected_headline_claims_and_within_the_budget():
    wanted = {"small/main": [{"methods": ["sfg"], "levels": {"availability.probability": ["0.5"]}, "seeds": 5}]}
    ordinary = project(only=["headline"]).plan()
    assert len(project(only=["headline"]).plan(wanted).runs) == len(ordinary.runs) + 3
    assert project(only=["headline"], budget=1.001 * hours(ordinary)).plan(wanted).runs == ordinary.runs
    assert len(project(only=["small/table_1"]).plan(wanted).runs) == 2 * len(MAIN)


def test_an_unavailable_source_costs_only_the_runs_that_need_it(tmp_path):
    two_data_sets = paper_study.STUDY.replace(
        "probability: [0.5, 0.9]}", "probability: [0.5], dataset: [digits, emnist]}"
    )
    paper_study.write(tmp_path, two_data_sets)
    plan = project(unavailable=["emnist"]).plan()
    assert {cell[-1] for cell in cells(plan)} == {"digits"}
    assert list(plan.sources) == ["digits"]
    assert {cell[-1] for cell in cells(project(only=["papers:emnist"]).plan())} == {"emnist"}


def test_a_rehearsal_has_every_selected_cell_once_briefly_and_in_a_folder_of_its_own():
    rehearsal = project(only=["audits"], rehearse=True)
    plan = rehearsal.plan()
    assert rehearsal.results == Path("results/paper-rehearsal")
    assert cells(plan) == AUDIT
    assert [run.spec["rounds"] for run in plan.runs.values()] == [3, 3]
    assert plan.runs.keys().isdisjoint(project().whole_plan().runs)


@pytest.mark.slow
def test_all_three_papers_can_be_rehearsed_with_the_outputs_that_skip_early_rounds():
    rehearsal = project(studies=["sfg", "dflaa", "fedswe"], rehearse=True)
    steps = result_steps(rehearsal.resolved, rehearsal.plan(), rehearsal.folder)
    assert "table/paper-rehearsal/fedswe/dynamics/rounds_to_target" in steps
    assert "figure/paper-rehearsal/fedswe/periodic/window_ends" in steps


def test_in_a_rehearsal_each_group_has_a_turn():
    overrides = {"fedswe": {"experiments": {"periodic": {"factors": {"availability.probability.groups": [2, 5]}}}}}
    rehearsal = project(scale="quick", studies=["fedswe"], only=["fedswe/periodic"], rehearse=True, overrides=overrides)
    plan = rehearsal.plan()
    assert {run.spec["rounds"] for run in plan.runs.values()} == {3, 5}
    steps = result_steps(rehearsal.resolved, plan, rehearsal.folder)
    assert "figure/quick-rehearsal/fedswe/periodic/window_ends" in steps


def test_a_result_is_narrowed_to_levels_that_are_whole_numbers(tmp_path):
    study = paper_study.STUDY.replace("[0.5, 0.9]", "[0.5, 1]")
    paper_study.write(
        tmp_path, study.replace("methods: [local]", "methods: [local]\n    where: {availability.probability: 1}")
    )
    assert cells(project(only=["small/table_2"]).plan()) == {("main", "local", "1")}


def test_offline_a_budget_goes_to_the_data_that_are_there(tmp_path):
    both = paper_study.STUDY.replace("probability: [0.5, 0.9]}", "probability: [0.5], dataset: [emnist, digits]}")
    paper_study.write(tmp_path, both)
    budget = 1.001 * hours(project(only=["headline:emnist"]).plan())
    selection = project(only=["headline"], budget=budget, offline=True)
    assert list(selection.plan().sources) == ["emnist"]
    remaining = without_missing_files(selection, selection.plan())
    assert list(remaining.plan.sources) == ["digits"]
    assert "the source emnist is not available" in remaining.warnings[0]


def test_a_result_at_a_scale_without_results_or_of_another_study_gets_the_remedy():
    with pytest.raises(
        ConfigError, match="only: dflaa/table_6: scale quick does not make the result table_6; add --scale paper"
    ):
        project(scale="quick", studies=["dflaa"], only=["dflaa/table_6"]).plan()
    with pytest.raises(ConfigError, match="the study dflaa is not among the configured ones"):
        project(only=["dflaa/table_6"]).plan()


def test_a_result_that_lacks_only_the_cells_of_an_absent_source_stays_finished():
    grid = {"factors": {"task": ["cifar10"], "availability": ["bursty_0.8", "stunner"]}}
    overrides = {"sfg": {"seeds": 1, "looks": [], "experiments": {"main": grid, "all_rules": {"skip": True}}}}
    earlier, later = (
        project(studies=["sfg"], only=[f"sfg/{name}"], overrides=overrides) for name in ("table_3", "figure_3a")
    )
    runs = set(earlier.plan().runs)
    assert len(runs) == 12
    finish(runs)
    assert set(later.plan().runs) == runs
    assert set(finished_plan(later.whole_plan(), later.resolved, {}, runs).runs) == runs
