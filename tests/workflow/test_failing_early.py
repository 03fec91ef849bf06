"""`reproduce` tells of a source that fails and of a baseline that misses, and trains all that it can."""

import hashlib
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.support import own_study
from tests.support.mirrors import mirrors
from tests.workflow import warm
from tests.workflow.conftest import REPOSITORY, wait_for
from tests.workflow.test_sources import mat

SVHN = mat(80)  # serves as both of its files
STUDY = (
    own_study.STUDY.replace("rounds: 100", "rounds: 2")
    .replace("seeds: 2", "seeds: 1")
    .replace("images: 20", "images: 2")
    + """\
  second:
    title: Street numbers
    setting: {dataset: svhn}
    methods: [dfedavg, sfg]
analysis: {published: published.csv, figures: [], tables: []}
calibration: {baselines: [dfedavg]}
"""
)
COMMAND = ["-m", "outagefl", "reproduce", "--cores", "1"]
ENVIRONMENT = {**os.environ, "PYTHONPATH": str(REPOSITORY / "workflow")}
LOSS = "warning: the source svhn is not available, which costs 2 runs of mine/second."


@pytest.fixture
def serve(tmp_path, monkeypatch):
    """Make the study, and yield a function that takes SVHN from a new server on this machine with these faults."""
    monkeypatch.chdir(tmp_path)
    own_study.write(STUDY)
    Path("published.csv").write_text("table,dataset.kind,method,metric,target,mean,sd\n1,digits,dfedavg,test,,99,\n")
    with mirrors() as start:

        def serve(*faults):
            server = start(*faults, content=SVHN, always=bool(faults))
            file = {"urls": [server.url], "bytes": len(SVHN), "checksum": f"md5:{hashlib.md5(SVHN).hexdigest()}"}
            entry = yaml.safe_load((REPOSITORY / "config" / "sources.yaml").read_text())["svhn"]
            entry["files"] = [{"name": official["name"], **file} for official in entry["files"]]
            Path("config/sources.yaml").write_text(yaml.safe_dump({"svhn": entry}))
            return server

        yield serve


def reproduce(*arguments):
    command = [warm.python(), *COMMAND, *arguments]
    done = subprocess.run(command, env=ENVIRONMENT, capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def trained():
    return sorted(file.parent.name.split("-")[1] for file in Path("results/runs").rglob("metrics.parquet"))


def test_a_failed_download_costs_only_its_runs_which_train_once_it_works(serve):
    serve(404)
    status, output = reproduce()
    assert status == 1, output
    assert output.count(LOSS) == output.count("--local svhn=PATH") == 2, output
    assert "Reason: resources/svhn/test_32x32.mat: no mirror could serve it" in output
    assert output.count("mine/first: a baseline misses its published value") == 1
    assert trained() == ["digits"] * 2
    assert Path("results/own/report.html").exists()

    serve()
    status, output = reproduce()
    assert status == 0, output
    assert "Preparing the data" not in output  # all runs that are left need the same source
    assert output.count("a baseline misses its published value") == 1
    assert trained() == ["digits"] * 2 + ["svhn"] * 2


def test_ctrl_c_during_a_download_trains_nothing(serve):
    server = serve("stall")
    process = subprocess.Popen(
        [sys.executable, *COMMAND], env=ENVIRONMENT, stdout=subprocess.PIPE, text=True, start_new_session=True
    )
    wait_for(lambda: server.ranges or process.poll() is not None)
    os.killpg(process.pid, signal.SIGINT)
    output, _ = process.communicate()
    assert process.returncode
    assert "Preparing the data before training: svhn." in output
    assert LOSS not in output
    assert trained() == []
