"""The same spec gives the same bits, whatever is around it (``test_chaos.py``: and the same runs the same results)."""

import json
import os
import subprocess
from collections.abc import Callable
from functools import partial

import pytest

from tests.platforms import needs_linux
from tests.workflow import warm, workspaces
from tests.workflow.conftest import Project

pytestmark = needs_linux("CPU affinity")


@pytest.fixture(scope="module")
def workspace(tmp_path_factory: pytest.TempPathFactory) -> Project:
    return workspaces.finished(tmp_path_factory)


@pytest.fixture(scope="module")
def elsewhere(workspace: Project) -> Callable[..., subprocess.CompletedProcess[str]]:
    """Runs the library's commands on one core, with other threads, locale, time zone and hashes."""
    environment = os.environ | workspaces.SURROUNDINGS | {"PYTHONHASHSEED": "2"}
    cores = os.sched_getaffinity(0)
    os.sched_setaffinity(0, {min(cores)})
    try:
        python = warm.start(environment)
    finally:
        os.sched_setaffinity(0, cores)
    environment["PYTHONPATH"] = str(workspace.root / "workflow")
    return partial(subprocess.run, env=environment, executable=python, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    "run",
    ["sfg/sfg-*-bernoulli-s100-*", "sfg/dfedavg-*-trace-*", "fedswe/fedswe-*", "dflaa/dflaa-*", "chosen"],
)
def test_a_spec_alone_on_one_core_gives_the_bits_it_has_in_a_batch(workspace, elsewhere, tmp_path, run):
    runs = workspace.root / "results" / "runs"
    records = {path.parent: json.loads(path.read_text()) for path in runs.rglob("run.json")}
    folder = next(
        each for each, record in records.items() if (record["choice"] if run == "chosen" else each.match(run))
    )
    trace = ["--trace", str(workspace.root / "trace.csv")] if "trace" in str(run) else []
    command = ["python", "-m", "outagefl", "run", folder / "run.json", "--output", "again", "--device", "cpu"]
    done = elsewhere([*command, *trace], cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    again = tmp_path / "again" / "run"
    assert (again / "metrics.parquet").read_bytes() == (folder / "metrics.parquet").read_bytes()
    assert json.loads((again / "run.json").read_text())["choice"] == records[folder]["choice"]
