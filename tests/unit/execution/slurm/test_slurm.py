"""Our executor and the plug-in's own, with stand-ins for Slurm's commands: what the tests' cluster cannot show."""

import asyncio
import logging
import os
import shlex
from pathlib import Path
from unittest.mock import MagicMock

import pytest
import snakemake_executor_plugin_slurm as plugin
import yaml
from snakemake.iocontainers import ResourceList

from outagefl.compat.slurm import notice_lost_jobs
from outagefl.execution.slurm.executor import CHECKS, Executor

POLICY = "Job violates accounting/QOS policy (job submit limit, size and/or time limits)"
NEEDLESS = "the plug-in no longer needs this"
PARTITIONS = {
    "cpu": {"max_runtime": 300, "max_mem_mb": 8000, "max_threads": 4},
    "gpu": {"max_runtime": 480, "max_mem_mb": 16000, "max_gpu": 1},
}


class Slurm:
    """Commands that answer as they are told and note their calls, and an executor that uses them."""

    def __init__(self):
        for name in ("squeue", "sacct", "scancel"):
            self.answer(name, "")
        self.answer("sbatch", "echo 7")
        self.answer("scontrol", "echo MinJobAge = 300 sec")
        self.answer("sinfo", r"printf 'cpu*|infinite|1\nshort|30:00|1\nsmall|1-02:00:00|3000\nsmall|1-02:00:00|1000\n'")

    def answer(self, name, script):
        Path(name).write_text(f'#!/bin/sh\necho "$@" >> {name}.calls\n{script}\n')
        Path(name).chmod(0o755)
        Path(f"{name}.calls").write_text("")

    def calls(self, name):
        return Path(f"{name}.calls").read_text().splitlines()

    def start(self, kind=Executor, status_command="squeue"):
        file = Path("partitions.yaml")
        file.write_text(yaml.safe_dump({"partitions": PARTITIONS}))
        workflow = MagicMock(workdir_init=".", main_snakefile="Snakefile")
        workflow.remote_execution_settings.configure_mock(
            jobname="{jobid}", jobscript=None, max_status_checks_per_second=1000, seconds_between_status_checks=1
        )
        workflow.executor_settings = plugin.ExecutorSettings(
            status_command=status_command, partition_config=file, requeue=True, keep_successful_logs=True
        )
        workflow.scheduler._user_kill = None
        self.failed = workflow.scheduler.error_callback
        self.finished = workflow.scheduler.finish_callback
        self.executor = kind(workflow, logging.getLogger(__name__))

    def submit(self, rule="train", **resources):
        job = MagicMock(attempt=1, restart_times=3, output=["output"], wildcards=[])
        job.configure_mock(name=rule, params={}, is_group=lambda: False)
        job._resources = ResourceList(fromdict={"runtime": 240, "mem_mb": 2000} | resources)
        type(job).resources = property(lambda _: job._resources)
        type(job).threads = property(lambda _: job._resources.get("_cores", 1))
        self.executor.run_job(job)
        return job

    def check(self, times=1):
        """Check states as the executor's thread does; the number of jobs that are still active."""

        async def once(active):
            before = list(active)
            active.clear()
            active.extend([each async for each in self.executor.check_active_jobs(before)])

        for _ in range(times):
            asyncio.run(once(self.executor.active_jobs))
        return len(self.executor.active_jobs)

    def asked(self):
        words = shlex.split(self.calls("sbatch")[-1])
        return " ".join(words[words.index(option) + 1] for option in ("-p", "-t", "--mem"))


@pytest.fixture
def slurm(tmp_path, monkeypatch):
    for name in ("query_job_status", "is_query_tool_available", "set_gres_string", "delete_slurm_environment"):
        monkeypatch.setattr(plugin, name, getattr(plugin, name))  # so that it is put back at the end
    monkeypatch.setattr(plugin.Executor, "_wait_thread", lambda _: None)
    monkeypatch.setattr(plugin.Executor, "format_job_exec", lambda *_: "true")
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.chdir(tmp_path)
    return Slurm()


@pytest.mark.parametrize(
    "reason", ["QOSMaxSubmitJobPerUserLimit", "AssocGrpSubmitJobsLimit", "Unable to contact slurm controller"]
)
def test_refused_jobs_wait_and_only_the_first_asks_again(slurm, reason, capsys):
    slurm.answer("sbatch", f"echo '{reason}' >&2; exit 1")
    slurm.start(plugin.Executor)
    slurm.submit()
    assert slurm.failed.called, NEEDLESS
    slurm.start()
    for _ in range(3):
        slurm.submit()
    assert slurm.check(5) == 0
    assert len(slurm.calls("sbatch")) == 2 + 5
    slurm.answer("sbatch", "echo 7")
    slurm.submit("figure")
    assert len(slurm.calls("sbatch")) == 1
    assert slurm.check() == 4
    assert not slurm.failed.called
    assert capsys.readouterr().err.count(reason) == 1


@pytest.mark.parametrize(
    ("resources", "told"),
    [({}, "QOSMaxWallDuration"), ({"gpu": 1, "gres": "gpu:1"}, "exclusive"), ({"slurm_extra": "--qos=a"}, "quality")],
)
def test_a_lasting_refusal_fails_with_its_reason(slurm, resources, told, capsys):
    slurm.answer("sbatch", f"echo 'QOSMaxWallDurationPerJobLimit {POLICY}' >&2; exit 1")
    slurm.start()
    slurm.failed.assert_called_once_with(slurm.submit(**resources))
    assert told in capsys.readouterr().err


def test_a_workflow_that_ends_submits_no_waiting_job(slurm):
    slurm.answer("sbatch", "echo AssocMaxSubmitJobLimit >&2; exit 1")
    slurm.start()
    job = slurm.submit()
    slurm.executor.workflow.scheduler._user_kill = "graceful"
    slurm.check()
    slurm.failed.assert_called_once_with(job)
    slurm.start()
    slurm.submit()
    slurm.executor.cancel_jobs([])
    slurm.check()
    assert len(slurm.calls("sbatch")) == 2
    assert slurm.calls("scancel") == [f"--name={slurm.executor.run_uuid}"]


def test_the_job_of_a_submission_that_timed_out_is_cancelled(slurm):
    slurm.start()
    slurm.submit()
    slurm.answer("squeue", "echo '6|PENDING'; echo '7|PENDING'")
    assert slurm.check() == 1
    assert slurm.calls("scancel") == [f"--name={slurm.executor.run_uuid} 6"]


@pytest.mark.parametrize(
    ("resources", "asked"),
    [
        ({}, "cpu 240 2000"),
        ({"runtime": 480}, "cpu 300 2000"),
        ({"mem_mb": 12000}, "gpu 240 12000"),
        ({"gpu": 1, "runtime": 720, "mem_mb": 24000}, "gpu 480 16000"),
        ({"gpu": 0, "gres": "gpu:a100-80gb:1", "runtime": 720}, "gpu 480 2000"),
        ({"slurm_partition": "short"}, "short 30 2000"),
        ({"slurm_partition": "small", "runtime": 2000, "mem_mb": 4000}, "small 1560 3000"),
        ({"slurm_partition": "small,gpu", "runtime": 2000, "mem_mb": 4000}, "small,gpu 480 3000"),
    ],
)
def test_jobs_stay_within_their_partition(slurm, resources, asked):
    slurm.start()
    slurm.submit(**resources)
    assert slurm.asked() == asked


@pytest.mark.parametrize(("threads", "cpus"), [(1, 1), (3, 3), (8, 4)])
def test_threads_are_requested_as_cpus_within_the_limit_of_the_partition(slurm, threads, cpus):
    slurm.start()
    slurm.submit(_cores=threads)
    assert slurm.asked() == "cpu 240 2000"
    assert f"--cpus-per-task={cpus}" in slurm.calls("sbatch")[0].split()


def test_a_model_of_gpu_may_have_a_hyphen(slurm):
    slurm.start(plugin.Executor)
    slurm.submit(gpu=1, gpu_model="a100-80gb")
    assert slurm.failed.called, NEEDLESS
    slurm.start()
    slurm.submit(gpu=1, gpu_model="a100-80gb")
    assert "--gpus=a100-80gb:1" in slurm.calls("sbatch")[0]


@pytest.mark.parametrize(
    ("listed", "checks"), [("7|CANCELLED by 1000", 1), ("7|PREEMPTED", CHECKS), ("7|NODE_FAIL", CHECKS), ("", CHECKS)]
)
def test_jobs_that_will_not_come_back_fail(slurm, listed, checks):
    slurm.answer("sacct", f"case $1 in -X) echo '{listed}';; esac")
    slurm.answer("squeue", f"echo '{listed}'")
    slurm.start(plugin.Executor, "sacct")
    slurm.submit()
    assert slurm.check(CHECKS + 1) == 1, NEEDLESS
    slurm.start(Executor, "sacct")
    job = slurm.submit()
    assert slurm.check(checks - 1) == 1
    assert slurm.check() == 0
    slurm.failed.assert_called_once_with(job)
    assert len(slurm.calls("scancel")) == (checks > 1)


def test_a_forgotten_job_with_output_is_finished(slurm):
    slurm.answer("sacct", "exit 1")  # there is no accounting
    slurm.answer("squeue", 'case "$*" in *--jobs=7*) echo Invalid job id specified >&2; exit 1;; esac')
    slurm.start(Executor, "sacct")
    job = slurm.submit()
    Path("output").touch()
    assert slurm.check(CHECKS) == 0
    slurm.finished.assert_called_once_with(job)


@pytest.mark.parametrize("case", ["*) exit 1", "*--jobs=7*) exit 1", "*--jobs=7*) echo '7|RUNNING'"])
def test_a_job_is_not_lost_until_the_controller_says_so(slurm, case):
    slurm.answer("squeue", f'case "$*" in {case};; esac')
    slurm.start()
    slurm.submit()
    assert slurm.check(2 * CHECKS) == 1
    assert not slurm.calls("scancel")


def test_jobs_in_hidden_partitions_of_other_clusters_are_seen(slurm):
    slurm.answer("squeue", """case "$*" in *--all*--clusters=far*) echo CLUSTER: far; echo '7|COMPLETED';; esac""")
    slurm.start()
    job = slurm.submit(clusters="far", slurm_partition="hidden")
    assert slurm.check() == 0
    slurm.finished.assert_called_once_with(job)


def test_within_a_job_the_way_to_the_configuration_is_kept(slurm, monkeypatch):
    monkeypatch.setenv("SLURM_JOB_ID", "1")
    slurm.start()
    assert "SLURM_JOB_ID" not in os.environ
    assert "SLURM_CONF" in os.environ


@pytest.mark.parametrize("kind", [plugin.Executor, Executor])
def test_the_released_function_notice_lost_jobs_still_ends_lost_jobs(slurm, monkeypatch, kind):
    monkeypatch.setattr(plugin.Executor, "check_active_jobs", plugin.Executor.check_active_jobs)  # to be put back
    notice_lost_jobs()
    slurm.start(kind)
    job = slurm.submit()
    Path("output").touch()
    assert slurm.check(CHECKS - 1) == 1
    slurm.answer("squeue", "echo '7|COMPLETED'" if kind is Executor else "")
    assert slurm.check() == 0
    slurm.finished.assert_called_once_with(job)
