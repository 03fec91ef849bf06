"""The configuration's back end reaches the training jobs, and a change of it trains nothing again."""

import json

from tests.workflow.conftest import two_runs


def test_runs_of_autograd_serve_the_default_back_end(project):
    project.change(two_runs)
    project.finish("--until", "train", config="backend=autograd")
    records = (project.root / "results" / "runs").rglob("run.json")
    assert {json.loads(path.read_text())["backend"] for path in records} == {"autograd"}
    assert "train" not in project.planned()
