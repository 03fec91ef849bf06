"""The cells of a paper's table have the same seeds, also where some of their runs serve another purpose."""

from dataclasses import replace

import pytest

from outagefl.analysis.measurements.cells import CellFinder
from outagefl.execution.project import Project
from outagefl.study.config import read_study
from outagefl.study.formats.result import NamedResult
from tests.unit.study.test_config import CONFIG

FIVE, TEN = tuple(range(100, 105)), tuple(range(100, 110))


@pytest.fixture(scope="module")
def project():
    return Project.resolve({"scale": "paper", "studies": ["dflaa"], "device": "cpu"})


@pytest.fixture(scope="module")
def experiments(project):
    return {each.name: each for each in project.whole_plan().experiments.values()}


def seeds_of_cells(project, result, *experiments):
    finder = CellFinder("dflaa", read_study(CONFIG / "studies/dflaa.yaml"), experiments)
    cells = finder.cells(project.resolved.study_settings["dflaa"].results[result])
    return {tuple(seed for seed, _ in cell.runs) for cell in cells if cell.runs}


@pytest.mark.parametrize(
    ("result", "seeds"), [("table_3", FIVE), ("table_4", FIVE), ("table_5", TEN), ("table_6", FIVE), ("figure_4", FIVE)]
)
def test_a_setting_that_another_table_trains_more_often_has_the_seeds_of_its_neighbours(
    project, experiments, result, seeds
):
    assert seeds_of_cells(project, result, *experiments.values()) == {seeds}


def test_a_table_that_is_not_planned_has_the_seeds_that_its_cells_share(project, experiments):
    assert seeds_of_cells(project, "table_4", experiments["loss"], experiments["tau"]) == {FIVE}
    assert seeds_of_cells(project, "table_4", experiments["tau"]) == {TEN}


def test_further_seeds_count_once_all_cells_have_them(project, experiments):
    tau = experiments["tau"]
    first = [(path, run) for path, run in tau.members if run.seed in FIVE]
    further = [(path, run) for path, run in tau.members if run.seed not in FIVE]
    of_one_cell = [(path, run) for path, run in further if run.factors == further[0][1].factors]
    assert seeds_of_cells(project, "table_5", replace(tau, members=first, more=of_one_cell)) == {FIVE}
    assert seeds_of_cells(project, "table_5", replace(tau, members=first, more=further)) == {TEN}


def test_cells_without_a_common_seed_stay_trained(project, experiments):
    tau = experiments["tau"]
    seeds = {"swift": FIVE, "dflaa": TEN[5:]}
    members = [(path, run) for path, run in tau.members if run.seed in seeds.get(run.method, ())]
    assert seeds_of_cells(project, "table_4", replace(tau, members=members)) == set(seeds.values())


def test_the_figures_of_cyclic_participation_show_every_run_that_is_trained_for_them():
    project = Project.resolve({"scale": "paper", "studies": ["fedswe"], "device": "cpu"})
    short = [each for each in project.whole_plan().experiments.values() if each.name.startswith("cyclic_start")]
    finder = CellFinder("fedswe", read_study(CONFIG / "studies/fedswe.yaml"), short)
    shown = {
        name: {run for cell in finder.cells(result) for _, run in cell.runs}
        for name, result in project.resolved.study_settings["fedswe"].results.items()
    }
    assert set().union(*shown.values()) == {run for each in short for run, _ in each.members}
    assert len(shown["figure_10_start"]) == 6
    assert shown["figure_10_start"] == shown["figure_10_windows"]


def fedswe_experiment(name, **overrides):
    config = {"scale": "paper", "studies": ["fedswe"], "device": "cpu", "overrides": {"fedswe": overrides}}
    return Project.resolve(config).whole_plan().experiments[f"fedswe/{name}"]


def trained_methods_of_table_2(*experiments):
    study = read_study(CONFIG / "studies/fedswe.yaml")
    cells = CellFinder("fedswe", study, experiments).cells(NamedResult.model_validate(study["results"]["table_2"]))
    return {cell.method for cell in cells if cell.runs}


def test_a_table_does_not_rank_runs_with_another_normalisation_beside_those_with_the_papers():
    standardised = fedswe_experiment("own_seeds", presets={"task": {"cifar10": {"dataset": "cifar10"}}})
    dynamics = fedswe_experiment("dynamics")
    one_method = replace(dynamics, members=[each for each in dynamics.members if each[1].method == "fedavg_all"])
    assert trained_methods_of_table_2(standardised) == {"fedau", "fedswe_k0", "fedswe_km"}
    assert trained_methods_of_table_2(standardised, one_method) == {"fedavg_all"}


def test_the_table_of_our_own_seeds_never_shows_runs_with_the_authors_draws():
    study = read_study(CONFIG / "studies/fedswe.yaml")
    result = NamedResult.model_validate(study["results"]["table_2_own_seeds"])

    def shown(*experiments):
        return {run for cell in CellFinder("fedswe", study, experiments).cells(result) for _, run in cell.runs}

    standardised = fedswe_experiment("own_seeds", presets={"task": {"cifar10": {"dataset": "cifar10"}}})
    dynamics = fedswe_experiment("dynamics")
    assert shown(dynamics) == set()
    assert shown(dynamics, standardised) == {run for run, _ in standardised.members}
