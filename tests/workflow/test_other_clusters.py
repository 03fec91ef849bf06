"""Clusters without Slurm: long jobs finish through the executor cluster-generic, and staging is refused."""

import json
import os
import re
import sys
from importlib.util import find_spec

import pytest

from tests.slurm.test_faults import SLOW
from tests.workflow import mock_pbs
from tests.workflow.conftest import outagefl

INDEX = "results/tiny/runs.csv"
CLOUD = """
from snakemake_interface_executor_plugins.executors.remote import RemoteExecutor as Executor
from snakemake_interface_executor_plugins.settings import CommonSettings
common_settings = CommonSettings(non_local_exec=True, implies_no_shared_fs=True, job_deploy_sources=True)
"""


def one_long_run(study):
    study["seeds"] = 1
    study["experiments"]["outages"]["methods"] = ["dfedavg"]
    study["setting"].update(rounds=50, evaluation={"every": 10})


def finish(project, *arguments, **options):
    """Run in a new Python, which finds the plug-ins on PYTHONPATH. Return its exit status and output."""
    status = project.start(*arguments, **options).wait(1500)
    return status, (project.root / "output.log").read_text()


@pytest.mark.skipif(
    not find_spec("snakemake_executor_plugin_cluster_generic") and not os.environ.get("CI"),
    reason="needs the executor plug-in of envs/requirements-dev.lock",
)
def test_a_run_finishes_over_more_time_limits_than_it_has_retries(project, tmp_path, monkeypatch):
    (scheduler := tmp_path / "pbs").mkdir()
    for name in ("qsub", "qstat"):
        (scheduler / name).write_text(f'#!/bin/sh\nexec {sys.executable} {mock_pbs.__file__} {scheduler} {name} "$@"\n')
        (scheduler / name).chmod(0o755)
    monkeypatch.setenv("PATH", str(scheduler), prepend=os.pathsep)
    project.change(one_long_run)
    with (project.root / "workflow/outagefl/execution/training/checkpoints.py").open("a") as module:
        module.write(SLOW)
    (scratch := project.root / "scratch").mkdir()  # the status script must be found from there too
    (scratch / "config").symlink_to(project.root / "config")
    common = (INDEX, "--directory", "scratch", "--cores", "1")
    config = "checkpoint_minutes=0.005"
    project.finish(*common, "--until", "scenarios", config=config)

    profile = ("--profile", "profiles/pbs", "--seconds-between-status-checks", "1", "--retries", "1")
    limit = ("--set-resources", "train:runtime=min(20 * attempt, 480)")
    status, output = finish(project, *common, *profile, *limit, "--until", "train", config=config)
    assert status == 0, output[-6000:]
    endings = [int(file.read_text()) for file in sorted(scheduler.glob("*.status"))]
    assert (endings[:2], endings[-1]) == ([-9, -15], 0)
    requests = [file.read_text() for file in scheduler.glob("*.request")]
    assert {re.search(r"walltime=(\d+)", request)[1] for request in requests} == {"1200"}  # no attempt has counted
    assert "interrupted by SIGTERM" in output
    [record] = scratch.glob("results/runs/sfg/*/run.json")
    assert len(json.loads(record.read_text())["resumed_from"]) == len(endings) - 1

    told = finish(project, "-n", "--executor", "cluster-generic", "--cluster-generic-submit-cmd", "qsub", "-j", "1")[1]
    assert "without cluster-generic-status-cmd" in told
    assert "without cluster-generic-status-cmd" not in output


def test_plain_snakemake_refuses_an_executor_without_a_shared_file_system_in_a_dry_run(project, tmp_path, monkeypatch):
    (plugin := tmp_path / "snakemake_executor_plugin_cloud").mkdir()
    (plugin / "__init__.py").write_text(CLOUD)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=os.pathsep)
    status, output = finish(project, "-n", "--executor", "cloud", "--jobs", "1", "--shared-fs-usage", "none")
    assert status == 1
    assert "outagefl: executor: cloud assumes that there is no shared file system" in output
    assert "Remove executor and shared-fs-usage from" in output
    assert "Traceback" not in output


def test_a_dry_run_prints_its_table_once_and_the_jobs_only_on_request(project):
    summary = outagefl(project, "dry-run", "--offline", "--scale", "tiny").stdout
    assert re.findall(r"^train +(\d+)$", summary, re.MULTILINE) == ["2"]
    assert summary.endswith("`outagefl reproduce`, then `-- --dry-run`.\n")
    assert len(summary) < 1000
    details = outagefl(project, "reproduce", "--offline", "--scale", "tiny", "--", "--dry-run").stdout
    assert details.count("rule train:") == 2
