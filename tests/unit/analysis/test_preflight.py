"""Claims, tables and figures that need what the runs will not record are refused before training."""

from pathlib import Path

import pytest
import yaml

from outagefl.analysis.steps.planning import result_steps
from outagefl.errors import ConfigError
from outagefl.execution.project import Project
from tests.support import own_study
from tests.support.fleet_study import CLAIMS, STUDY

PLAIN = {"cohort": None, "devices": None}
WORST = {"kind": "final", "metric": "worst_tenth_accuracy"}


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def plan_results(setting, analysis=None, measure=None, unit="points"):
    """Plan the study with two methods that have no clock. A key of the setting that is None is left out."""
    study = yaml.safe_load(STUDY)
    study["setting"] = {key: value for key, value in (study["setting"] | setting).items() if value is not None}
    study["methods"] = {"wait": {"rule": {"kind": "fedavg_active"}}, "deadline": {"rule": {"kind": "fedavg_all"}}}
    study["experiments"]["clocks"]["methods"] = list(study["methods"])
    study["analysis"] = {"baseline": "wait", **(analysis or {})}
    own_study.write(yaml.safe_dump(study))
    claims = {"T2": yaml.safe_load(CLAIMS)["T2"] | {"measure": measure, "unit": unit}} if measure else {}
    Path("config/claims.yaml").write_text(yaml.safe_dump({"mine": claims} if claims else {}))
    project = Project.resolve({})
    return result_steps(project.resolved, project.plan(), project.folder)


@pytest.mark.parametrize(
    ("setting", "analysis", "message"),
    [
        (PLAIN, {"tables": ["fleet"]}, r"clocks.analysis.tables: 'fleet' needs .*'cohort'"),
        (PLAIN, {"figures": ["accuracy_by_client"]}, r"'accuracy_by_client' needs .*by_client: true"),
        ({}, {"tables": ["accuracy_table"], "metrics": ["AUC"]}, r"'AUC' needs .*without the key 'devices'"),
    ],
)
def test_a_table_or_figure_names_the_key_that_it_needs(setting, analysis, message):
    with pytest.raises(ConfigError, match=message):
        plan_results(setting, analysis)


@pytest.mark.parametrize(
    ("setting", "measure", "unit", "message"),
    [
        ({"devices": None}, {"kind": "time_to_accuracy", "target": 50}, "s", r"mine.T2.measure.*'devices'.*wait"),
        (PLAIN, {"kind": "total_bytes"}, "MB", r"'total_bytes' needs .*'cohort'"),
        ({"evaluation": {"by_client": False}}, WORST, "points", r"'worst_tenth_accuracy' needs .*by_client: true"),
        ({}, {"kind": "area", "metric": "accuracy"}, "% · s", r"without the key 'devices'"),
        ({}, {"kind": "final", "metric": "bytes_sent"}, "MB", r"running total.*total_bytes"),
        ({}, {"kind": "time_to_accuracy", "target": 50}, "points", r"unit: 'points', expected 's'"),
        ({}, {"kind": "accuracy_at", "seconds": -5}, "points", r"measure.seconds: -5"),
    ],
)
def test_a_claim_names_what_its_measure_needs(setting, measure, unit, message):
    with pytest.raises(ConfigError, match=message):
        plan_results(setting, measure=measure, unit=unit)


def test_evaluation_by_client_is_enough_for_the_accuracies_of_clients():
    analysis = {"tables": ["fleet"], "figures": ["accuracy_by_client"]}
    assert plan_results(PLAIN | {"evaluation": {"by_client": True}}, analysis, WORST)
