"""`outagefl doctor` on this machine."""

import re
from pathlib import Path

import pytest
import yaml

from tests.workflow import workspaces
from tests.workflow.conftest import outagefl


def verdicts(printed: str) -> dict[str, str]:
    """Check → its verdict."""
    return {check: verdict for verdict, check in re.findall(r"^(ok|warning|failed) +(.+?)  ", printed, re.MULTILINE)}


@pytest.mark.slow
def test_a_sound_machine_is_ready_and_only_the_costs_are_left(tmp_path: Path, project_folder: Path) -> None:
    project = workspaces.new(project_folder)
    results = tmp_path / "scratch"
    results.mkdir()
    (results / "mine").write_text("kept")
    (project.root / "results").symlink_to(results)

    done = outagefl(project, "doctor", "--offline", "--scale", "tiny", "--cores", "2", "--device", "cpu")
    print(done.stdout, done.stderr)
    assert done.returncode == 0
    checks = ["jobs", "data", "locks", "writing", "device", "costs", "disk", "memory"]
    for engine in ("gossip", "server", "events"):
        checks += [f"checkpoint, {engine}", f"{engine}, float32"]
    assert verdicts(done.stdout) == dict.fromkeys(checks, "ok")
    assert {path.name for path in results.iterdir()} - {".cache"} == {"mine", "costs.yaml"}
    assert len(yaml.safe_load((results / "costs.yaml").read_text())["cpu"]["networks"]) == 3
    assert "(results/costs.yaml)" in outagefl(project, "estimate", "--scale", "tiny").stdout
    # A scale whose networks were not timed can still be estimated.
    assert "(config/costs.yaml)" in outagefl(project, "estimate", "--scale", "quick", "--study", "dflaa").stdout
