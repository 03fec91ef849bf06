"""A search with ranges through Snakemake and the commands around it."""

import json
import os
import re
import shutil
import signal
import subprocess
import time

import pandas as pd
import pytest

from tests.workflow import warm
from tests.workflow.conftest import Project, one_figure

pytestmark = pytest.mark.slow


def with_budget(trials):
    def change(study):
        study["seeds"] = 2
        study["setting"]["model"] = {"kind": "cnn", "channels": [], "hidden": [64]}  # its costs are recorded
        study["setting"]["training"]["batch_size"] = 16
        experiment = study["experiments"]["outages"]
        experiment["methods"] = ["dfedavg", "sfg"]
        space = {"training.learning_rate": {"low": 0.01, "high": 0.1}, "rule.gamma": [0.5, 1]}
        experiment["tune"] = {"space": space, "seeds": [1000], "trials": trials, "keep_untuned": False}

    return change


def outagefl(project: Project, *arguments: str) -> str:
    environment = {**os.environ, "PYTHONPATH": str(project.root / "workflow")}
    command = [warm.python(), "-m", "outagefl", *arguments, "--scale", "tiny"]
    done = subprocess.run(command, cwd=project.root, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_a_search_is_estimated_resumed_extended_and_verified(project: Project):
    def finished():
        return {file.parent: file.read_bytes() for file in project.root.glob("results/runs/*/*/run.json")}

    def missing_runs():
        return json.loads(outagefl(project, "estimate", "--json"))["missing"]["in all"]["runs"]

    table = "results/tiny/sfg/outages/tables/tuned_values.csv"
    for scale in set(project.tiny.parent.glob("*.yaml")) - {project.tiny}:
        scale.unlink()  # `orphans` would plan them all
    project.change(one_figure)
    project.change(with_budget(3))
    assert missing_runs() == 2 * (3 + 2)
    project.finish(table, "--cores", "1")
    tidy = pd.read_csv(project.root / table)
    assert set(tidy["trials"]) == {3}
    assert not tidy["enclosed"].any()
    first = finished()

    project.change(with_budget(40))
    assert re.search(r"tuning trials.*at most 74\b", outagefl(project, "why"))
    workflow = project.start(table, "--cores", "1", is_warm=True)
    while len(finished()) == len(first) and workflow.poll() is None:
        time.sleep(0.02)
    os.killpg(workflow.pid, signal.SIGKILL)
    workflow.wait()
    at_kill = finished()
    orphans = outagefl(project, "orphans")
    assert not any(str(run.relative_to(project.root)) in orphans for run in at_kill.keys() - first)

    project.finish("--cores", "1")
    assert finished().items() >= at_kill.items() >= first.items()
    tidy = pd.read_csv(project.root / table)
    assert tidy.query("method == 'dfedavg'")["enclosed"].all()
    assert tidy["trials"].between(4, 39).all()
    assert missing_runs() == 0
    assert project.planned() == {}
    assert "all files match their records" in outagefl(project, "verify")

    outagefl(project, "orphans", "--remove", "--yes")
    assert len(finished()) == tidy.groupby("method")["trials"].first().sum() + 2 * 2
    trial = next(run for run, record in finished().items() if "holdout" in json.loads(record)["spec"])
    shutil.rmtree(trial)
    assert missing_runs() == 1
    project.finish("--cores", "1")
    assert trial in finished()
    assert "all files match their records" in outagefl(project, "verify")
