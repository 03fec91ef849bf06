"""Training on a GPU, tested on a machine without one: builds the fake GPU and runs the files *on_gpu.py on it."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pandas as pd
import pytest
import yaml

from outagefl.interactive.compare import SHORT
from tests.gpu.build import build, files_on_gpu, obstacle
from tests.gpu.faults import emulate_checks
from tests.support.caches import own_cache
from tests.workflow import warm
from tests.workflow.conftest import Project, copy_folder

HERE = Path(__file__).parent


@pytest.fixture(scope="session")
def fake_gpu(tmp_path_factory: pytest.TempPathFactory) -> dict[str, str]:
    """The environment in which torch has the fake GPU, which is built in seconds."""
    if reason := obstacle():
        pytest.skip(reason)
    return build(tmp_path_factory.mktemp("fake_gpu"))


def test_training_on_the_fake_gpu(fake_gpu: dict[str, str]) -> None:
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", *files_on_gpu()]
    done = subprocess.run(command, check=False, env=fake_gpu, capture_output=True, text=True, cwd=HERE.parents[1])
    assert done.returncode == 0, done.stdout + done.stderr


def shortened_quick(root: Path) -> Project:
    """Scale quick with short schedules. The emulation is slow, and long runs amplify differences in rounding.

    Seeds are paired between the devices, so one is enough. One experiment has two, for a mean over seeds.
    """
    project = Project.new(root, ("sfg", "fedswe", "dflaa"))
    experiments = {
        "bias": {"setting": {"rounds": 20}, "seeds": 2},
        "periodic": {"setting": {"rounds": 60, "evaluation": {"every": 3}}, "analysis": {"tail": 0.2}},
    }
    overrides = {**SHORT, "fedswe": {**SHORT["fedswe"], "experiments": experiments}}
    overrides = {name: {**study, "seeds": 1, "theory": None, "results": None} for name, study in overrides.items()}
    (root / "config" / "local.yaml").write_text(yaml.safe_dump({"overrides": overrides}))
    return project


@pytest.mark.skipif("CI" not in os.environ, reason="takes minutes, so CI alone runs it")
def test_quick_gives_the_answers_of_a_cpu(
    fake_gpu: dict[str, str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Those to the headline claims. Two jobs share the GPU."""
    on_cpu = shortened_quick(tmp_path / "cpu")
    on_cpu.finish("--cores", "2", "results/quick/claims.csv", scale="quick", config="device=cpu")
    # Data and scenarios never use a GPU, so they are made only once.
    project = Project(copy_folder(on_cpu.root, tmp_path / "gpu"))
    shutil.rmtree(project.root / "results/runs")
    (project.root / "results/quick/claims.csv").unlink()
    with (project.root / "config" / "config.yaml").open("a") as settings:
        settings.write("jobs_per_gpu: 2\n")
    script = project.root / "workflow/outagefl/execution/cache/fill.py"
    emulated = script.read_text().replace("as taken:", "as taken, Emulation():")
    with_import = "    from tests.gpu.emulation import Emulation\n\n    gc.freeze()"
    script.write_text(emulated.replace("    gc.freeze()", with_import))
    emulate_checks(project.root)
    variables = {"PYTHONPATH": str(HERE.parents[1]), "XDG_CACHE_HOME": own_cache(tmp_path / "cache")}
    for name, value in (fake_gpu | variables).items():
        monkeypatch.setenv(name, value)
    python = warm.start(fake_gpu, "torch._inductor.config")  # which deterministic algorithms import
    monkeypatch.setattr(warm, "python", lambda: python)
    project.finish("--cores", "2", "results/quick/claims.csv", scale="quick", config="device=cuda")
    monkeypatch.undo()
    runs = (project.root / "results" / "runs").glob("*/*/run.json")
    assert {json.loads(run.read_text())["device"] for run in runs} == {"Fake GPU"}
    tables = (pd.read_csv(each.root / "results/quick/claims.csv", index_col="id") for each in (project, on_cpu))
    found, expected = (table.query("family == 'headline'")[["verdict", "ours"]] for table in tables)
    assert expected["ours"].count() >= 10
    pd.testing.assert_frame_equal(found, expected, atol=0.2)
