"""A workflow killed or asked to end in the middle of a run, which then goes on from its checkpoint.

The signal comes from within the run, at a round that the test names: it is always in time, on any machine.
"""

import json
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.workflow.conftest import Project, outagefl, two_runs, wait_for

RUNS = "results/tiny/runs.csv"
HIT = """
import os
_offer = RunCheckpoint.offer
def _hit(self, number, state):
    if number == {number}:
        os.killpg(0, {sent})  # Snakemake and all its jobs
    _offer(self, number, state)
RunCheckpoint.offer = _hit
"""
KILL_THE_COMMAND = """
import os, time
from outagefl.execution.training import interrupts
_offer = RunCheckpoint.offer
def _hit(self, number, state):
    if number == 1:
        os.kill(os.getpgid(0), 15)  # only the process that the user started
        deadline = time.monotonic() + 60
        while not interrupts._process.asked and time.monotonic() < deadline:
            time.sleep(0.02)
    _offer(self, number, state)
RunCheckpoint.offer = _hit
"""


def one_run(study) -> None:
    two_runs(study)
    study["setting"] |= {"rounds": 10, "evaluation": {"every": 4}}
    study["experiments"]["outages"] |= {"methods": ["dfedavg"], "analysis": {"baseline": "dfedavg"}}


def every(project: Project, minutes: float) -> None:
    main = project.root / "config" / "config.yaml"
    main.write_text(yaml.safe_dump(yaml.safe_load(main.read_text()) | {"checkpoint_minutes": minutes}))


def hit(project: Project, number: int, sent: signal.Signals) -> None:
    """Start the workflow, all of whose processes get a signal once the run has come to a round."""
    module = project.root / "workflow/outagefl/execution/training/checkpoints.py"
    kept = module.read_text()
    module.write_text(kept + HIT.format(number=number, sent=int(sent)))
    assert project.start("--cores", "1", RUNS, is_warm=sent == signal.SIGKILL).wait(300) != 0
    module.write_text(kept)


def log(project: Project) -> str:
    return "".join(path.read_text() for path in (project.root / "results/logs/train").glob("*.log"))


def checkpoints(project: Project) -> list[Path]:
    return list((project.root / "results" / ".checkpoints").glob("sfg/*.pt"))


def test_a_run_goes_on_after_its_processes_were_killed_and_after_they_were_asked_to_end(project):
    project.change(one_run)
    every(project, 1e-9)
    hit(project, 4, signal.SIGKILL)
    assert checkpoints(project)

    every(project, 0)  # from now on only when asked
    hit(project, 7, signal.SIGTERM)
    wait_for(lambda: "interrupted by SIGTERM; dfedavg-digits-bernoulli-s100" in log(project))
    assert checkpoints(project)

    project.finish("--cores", "1", RUNS)
    assert not checkpoints(project)
    [run] = project.metrics()
    record = json.loads((project.root / "results" / run / "run.json").read_text())
    killed, asked = record["resumed_from"]
    assert 0 < killed < 4
    assert asked == 7
    assert "goes on from round 7/10" in log(project)
    assert project.planned(RUNS) == {}

    done = outagefl(project, "run", f"results/{run}/run.json", "--output", "again", "--device", "cpu")
    assert done.returncode == 0, done.stderr
    undisturbed = project.root / "again" / "run" / "metrics.parquet"
    assert undisturbed.read_bytes() == (project.root / "results" / run / "metrics.parquet").read_bytes()


def killed_in_training(project: Project, command: str) -> subprocess.CompletedProcess[str]:
    """Run a command that gets SIGTERM after the first round of training."""
    project.change(one_run)
    every(project, 0)
    module = project.root / "workflow/outagefl/execution/training/checkpoints.py"
    module.write_text(module.read_text() + KILL_THE_COMMAND)
    return subprocess.run(
        [sys.executable, "-m", "outagefl", command, "--offline", "--scale", "tiny", "--cores", "1"],
        cwd=project.root,
        env=os.environ | {"PYTHONPATH": str(project.root / "workflow")},
        capture_output=True,
        text=True,
        check=False,
        start_new_session=True,
    )


def test_killing_the_command_stops_its_training_at_a_checkpoint(project):
    done = killed_in_training(project, "reproduce")

    assert done.returncode == 1
    assert "interrupted by SIGTERM; dfedavg-digits-bernoulli-s100" in done.stderr
    assert "Traceback" not in done.stderr
    assert checkpoints(project)


def test_killing_the_doctor_stops_its_jobs(project):
    done = killed_in_training(project, "doctor")

    assert done.returncode == 1
    assert "interrupted by SIGTERM" in done.stdout
    assert "Traceback" not in done.stderr


@pytest.mark.parametrize("begun", ["dfedavg", "sfg"])
def test_an_interrupted_run_is_continued_before_another_begins(project, begun):
    def train(*methods):
        def change(study):
            one_run(study)
            study["experiments"]["outages"] |= {"methods": list(methods), "analysis": {"baseline": begun}}

        project.change(change)

    every(project, 1e-9)
    main = project.root / "config" / "config.yaml"
    main.write_text(yaml.safe_dump(yaml.safe_load(main.read_text()) | {"runs_per_job": 1}))
    train(begun)
    hit(project, 4, signal.SIGKILL)

    train("dfedavg", "sfg")
    hit(project, 7, signal.SIGKILL)

    assert [file.name.partition("-")[0] for file in checkpoints(project)] == [begun]
    assert f"{begun}-digits-bernoulli-s100" in next(line for line in log(project).splitlines() if "goes on" in line)
