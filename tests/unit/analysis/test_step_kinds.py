"""The typed result steps: they reach their scripts intact, have only their own code, and write where they are told."""

import json
import subprocess
import sys
from importlib import import_module
from pathlib import Path

import pytest

from outagefl import packaged
from outagefl.analysis.steps.definition import ResultStep, with_found_files
from outagefl.analysis.steps.kinds.configuration import ConfigurationStep
from outagefl.analysis.steps.planning import plan_results
from outagefl.execution.cache.fingerprint import SCRIPTS, planned_digests
from outagefl.execution.orchestration import fork_server
from outagefl.execution.project import Project
from outagefl.execution.provenance.records import Records
from outagefl.execution.provenance.steps import ProjectFolder, Step
from tests.paths import LIBRARY
from tests.support import paper_study

KINDS = "outagefl.analysis.steps.kinds."
PUBLISHED = "config/published/sfg.csv"


@pytest.fixture
def steps(tmp_path, monkeypatch, no_plugins) -> list[ResultStep]:
    monkeypatch.chdir(tmp_path)
    paper_study.write(tmp_path)
    planned: list[ResultStep] = []
    for settings in ({"scale": "quick", "studies": ["sfg"]}, {"scale": "paper", "studies": ["./small"]}):
        project = Project.resolve(settings)
        planned += plan_results(project.resolved, project.plan(), project.folder).values()
    return planned


@pytest.mark.slow
def test_a_step_reaches_a_cluster_intact_and_its_code_has_no_other_kind(steps):
    files = (LIBRARY / "analysis/steps/kinds").glob("[!_]*.py")
    assert {type(step).__module__ for step in steps} == {KINDS + file.stem for file in files}
    for step in steps:
        sent = json.dumps(vars(step.to_step()))
        received = type(step).from_step(Step(**json.loads(sent)))
        assert json.dumps(vars(received.to_step())) == sent
        code = step.code()
        assert [module for module in planned_digests(code) if module.startswith(KINDS)] == [type(step).__module__]
        (script,) = code["scripts"]
        assert f"\n{type(step).__name__}.run_job(snakemake)" in (SCRIPTS / script).read_text()


@pytest.mark.slow
def test_a_copy_of_an_earlier_script_writes_a_named_result(steps):
    (step,) = (each for each in steps if each.name == "named_table/paper/small/table_1")
    untrained = step.to_step()
    for row in untrained.params["rows"]:
        row["runs"] = ()
    import_module("outagefl.analysis.named.write").write_named_result(untrained, Path("results"))
    assert all(Path(path).is_file() for path in step.output.values())
    assert callable(import_module("outagefl.analysis.paper.write").write_methods)
    assert callable(import_module("outagefl.analysis.write.theory").write_planned_check)


def test_a_step_writes_its_files_and_its_record_into_the_given_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    recorded = tmp_path / "elsewhere" / "recorded"
    ConfigurationStep(scale="quick", settings={"seeds": 3}).run(ProjectFolder(recorded.parent, recorded))
    assert Records(recorded).is_intact("results/quick/config.yaml")
    assert [path.name for path in tmp_path.iterdir()] == ["elsewhere"]


def test_published_values_come_from_the_given_project_or_the_package_but_not_the_working_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for project in ("own", "."):
        Path(project, PUBLISHED).parent.mkdir(parents=True)
        Path(project, PUBLISHED).write_text("edited")
    for project, expected in (("own", tmp_path / "own"), ("other", packaged.ROOT)):
        found = with_found_files({"published": PUBLISHED, "curves": None}, ProjectFolder.of(tmp_path / project))
        assert found == {"published": str(expected / PUBLISHED), "curves": None}


def test_the_fork_server_imports_the_writer_that_a_step_imports_late():
    assert "outagefl.analysis.steps.figure" in fork_server._imports(SCRIPTS / "figure.py")


@pytest.mark.slow
def test_counting_steps_loads_no_pandas_and_planning_them_no_matplotlib():
    program = (
        "import sys\n"
        "from outagefl.analysis.steps import job_count\n"
        "assert [job_count._count_kinds(unit) for unit in job_count.OnePer] == [2, 5]\n"
        "assert 'pandas' not in sys.modules\n"
        "import outagefl.analysis.steps.planning\n"
        "assert not {'matplotlib', 'torch'} & sys.modules.keys()\n"
    )
    subprocess.run([sys.executable, "-c", program], cwd=LIBRARY.parent, check=True)
