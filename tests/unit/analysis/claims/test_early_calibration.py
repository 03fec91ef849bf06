"""Baselines with published values train first, and one that misses its value is reported as soon as it is finished."""

import json
from pathlib import Path

import numpy as np
import pytest

from outagefl.analysis.claims import calibration
from outagefl.analysis.claims.baseline_cells import baseline_cells
from outagefl.analysis.steps.checks.early_calibration import EarlyCalibration
from outagefl.execution.project import RESULTS, Project
from tests.support import own_study
from tests.support.synthetic_runs import metrics

STUDY = own_study.STUDY.replace(
    "    methods:\n", "    factors: {dataset: [digits, mnist], clients: [4, 6]}\n    methods:\n"
)
STUDY += "analysis: {published: published.csv}\n"
BASELINES = "calibration: {baselines: [dfedavg], points: 3}\n"
PUBLISHED = """\
table,clients,method,metric,target,mean,sd
1,4,dfedavg,test,,70,
1,6,dfedavg,test,,50,
1,,sfg,test,,90,
"""
CLAIM = """\
mine:
  M1:
    source: abstract
    quote: SFG is better
    text: SFG is better.
    experiment: first
    statistic: {kind: gain, method: sfg, baseline: dfedavg}
    published: null
    unit: points
"""


@pytest.fixture(autouse=True)
def _in_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("published.csv").write_text(PUBLISHED)


def cells(project):
    found = baseline_cells(project.resolved, project.plan(), project.folder)
    return [(cell.first.method, *cell.first.factors.values(), len(cell.runs)) for cell in found]


def finish(plan, method, clients, seeds=(100, 101), accuracy=0.5):
    """Write runs on the digits with this final accuracy, and return their folders."""
    folders = []
    for path, run in plan.experiments["mine/first"].members:
        if (run.method, *run.factors.values()) == (method, "digits", str(clients)) and run.seed in seeds:
            folders.append(folder := RESULTS / path)
            folder.mkdir(parents=True)
            metrics(accuracy, np.ones((20, clients), bool)).to_parquet(folder / "metrics.parquet", index=False)
            (folder / "run.json").write_text(json.dumps({"spec": run.spec, "data_note": ""}))
    return folders


@pytest.fixture
def watched():
    project = own_study.project(STUDY + BASELINES)
    plan = project.plan()
    return plan, EarlyCalibration(project, plan, RESULTS.absolute())  # metrics are cached by their path


def test_the_data_sets_take_turns_with_whole_cells_of_baselines():
    expected = [("dfedavg", dataset, clients, 2) for clients in "46" for dataset in ("digits", "mnist")]
    assert cells(own_study.project(STUDY + BASELINES)) == expected


def test_a_setting_without_published_values_does_not_train_first():
    Path("published.csv").write_text(PUBLISHED.replace("1,6,dfedavg", "1,7,dfedavg"))
    assert {clients for _, _, clients, _ in cells(own_study.project(STUDY + BASELINES))} == {"4"}


def test_without_a_list_of_baselines_the_subjects_of_claims_are_left_out():
    own_study.write(STUDY)
    Path("config/claims.yaml").write_text(CLAIM)
    assert {method for method, *_ in cells(Project.resolve({}))} == {"dfedavg"}


@pytest.mark.slow
def test_scale_quick_has_nothing_to_train_first():
    assert cells(Project.resolve({"scale": "quick"})) == []


def test_a_miss_is_reported_once_when_its_last_seed_is_finished(watched):
    plan, early = watched
    finish(plan, "dfedavg", 4, seeds=[100])
    assert list(early.warnings()) == []
    finish(plan, "dfedavg", 4, seeds=[101])
    [warning] = early.warnings()
    for part in ("mine/first", "DFedAvg", "50.0 %, published 70.0 %", "tolerance 3 points", "config/studies/mine.yaml"):
        assert part in warning
    assert list(early.warnings()) == []


def test_neither_a_baseline_within_the_tolerance_nor_the_method_under_test_is_reported(watched):
    plan, early = watched
    assert finish(plan, "dfedavg", 6, accuracy=0.52)
    assert finish(plan, "sfg", 6)
    assert list(early.warnings()) == []


def test_runs_that_two_experiments_share_are_reported_once():
    project = own_study.project(STUDY + BASELINES, "experiments: {again: {title: A, methods: [dfedavg]}}")
    plan = project.plan()
    assert set(finish(plan, "dfedavg", 6, accuracy=0.2)) == {
        RESULTS / path for path, _ in plan.experiments["mine/again"].members
    }
    assert len(list(EarlyCalibration(project, plan, RESULTS.absolute()).warnings())) == 1


def test_a_damaged_run_hides_no_other_miss(watched):
    plan, early = watched
    (finish(plan, "dfedavg", 4)[0] / "metrics.parquet").write_text("damaged")
    finish(plan, "dfedavg", 6, accuracy=0.2)
    fault, miss = early.warnings()
    assert "training continues" in fault
    assert "metrics.parquet" in fault
    assert "20.0 %, published 50.0 %" in miss


def test_an_unreadable_table_is_reported_once(watched):
    _, early = watched
    Path("published.csv").unlink()
    [fault] = [*early.warnings(), *early.warnings()]
    assert "published.csv" in fault


def test_a_bug_in_the_comparison_raises_nothing(watched, monkeypatch):
    plan, early = watched
    monkeypatch.setattr(calibration, "compare", lambda _: 1 / 0)
    finish(plan, "dfedavg", 4)
    [fault] = early.warnings()
    assert "ZeroDivisionError" in fault
