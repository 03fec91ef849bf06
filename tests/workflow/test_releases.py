"""Trained runs outlive a release, unless it corrects them. They never outlive the user's own edit."""

import os
import re
import shutil
import subprocess

import pytest
import yaml

from tests.workflow import warm
from tests.workflow.conftest import REPOSITORY

SFG = "outagefl.simulation.rules.gossip.sfg_cut"
RELEASE = """
from outagefl.execution.cache import revisions
from outagefl.files import write_json
write_json(revisions.TABLES / "current.json", revisions.library_digests())
"""


def python(project, *arguments):
    environment = {**os.environ, "PYTHONPATH": str(project.root / "workflow")}
    command = [warm.python(), *arguments]
    return subprocess.run(command, cwd=project.root, env=environment, capture_output=True, text=True, check=False)


def release(project, **correction):
    """Declare the code as released, without asking the recorded runs."""
    python(project, "-c", RELEASE).check_returncode()
    if correction:
        file = project.root / "workflow/outagefl/execution/cache/releases/corrections.yaml"
        earlier = yaml.safe_load(file.read_text())["corrections"]
        file.write_text(yaml.safe_dump({"corrections": earlier | {"sign": {"reason": "a wrong sign", **correction}}}))


def append(project, path, code):
    with (project.root / "workflow/outagefl/simulation" / path).open("a") as file:
        file.write(f"\n{code}\n")


def announced(project):
    return [line.partition("note: ")[2] for line in project.finish("-n").splitlines() if "trained again" in line]


def test_a_released_refactoring_retrains_nothing_and_an_own_edit_does(finished):
    append(finished, "engines/extracted.py", "LIMIT = 1")
    append(finished, "engines/gossip.py", "from outagefl.simulation.engines.extracted import LIMIT")
    release(finished)
    assert "train" not in finished.planned()
    append(finished, "engines/extracted.py", "LIMIT = 2")
    [note] = announced(finished)
    assert re.fullmatch("8 stored runs.*again.*none.*deleted.*code: outagefl.simulation.engines.extracted", note)


@pytest.mark.parametrize(
    "correction",
    [
        {"modules": [SFG]},
        {"modules": ["outagefl.simulation.engines.gossip"], "where": {"rule.kind": ["sfg"]}},
        {"modules": ["outagefl.simulation.scenario.availability.always"]},
    ],
)
def test_a_correction_retrains_the_runs_concerned_and_says_so_first(finished, correction):
    release(finished, **correction)
    [note] = announced(finished)
    assert note.startswith("2 stored runs are trained again")
    assert note.endswith("correction sign: a wrong sign")


def test_code_that_is_put_back_does_not_pass_for_released_code(finished):
    file = finished.root / "workflow/outagefl/simulation/rules/gossip/sfg_cut.py"
    before = file.read_text()
    append(finished, file, "LIMIT = 1")
    release(finished)
    file.write_text(before)
    [note] = announced(finished)
    assert re.fullmatch(f"2 stored runs.*again.*none.*deleted.*code: {SFG}", note)


def test_other_arithmetic_that_is_declared_neutral_fails(project):
    shutil.copytree(REPOSITORY / "tests/data/runs", project.root / "tests/data/runs")
    for name in ("__init__.py", "recorded.py"):
        shutil.copy(REPOSITORY / "tests" / name, project.root / "tests")
    append(
        project, "engines/gossip.py", "_run = run\nrun = lambda *a, **k: _run(*a, **k).eval('value = value * 1.001')"
    )
    release(project)
    done = python(project, "-m", "tests.recorded", "declare")  # compares as the tests of recorded runs do
    assert done.returncode == 1
    assert "gossip differs from its recording" in done.stderr
