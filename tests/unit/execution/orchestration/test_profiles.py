"""The commands of the profiles for PBS, LSF and SGE, with stand-ins for the schedulers' programs."""

import argparse
import os
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest
from snakemake.profiles import ProfileConfigFileParser
from snakemake.utils import format as snakemake_format

from outagefl.commands.common.launch import add_launch, prepare
from outagefl.commands.doctor_checks import dispatch
from tests.paths import REPOSITORY

PROFILES = REPOSITORY / "profiles"
SGE_GONE = "Following jobs do not exist:\n7"


@pytest.fixture(autouse=True)
def _with_own_programs(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.chdir(tmp_path)


def answer(program, reply, status=0):
    Path(program).write_text(f"#!/bin/sh\necho \"$@\" > {program}.call\necho '{reply}'\nexit {status}\n")
    Path(program).chmod(0o755)


def setting(scheduler, key):
    with (PROFILES / scheduler / "config.yaml").open() as stream:
        return ProfileConfigFileParser().parse(stream)[f"cluster-generic-{key}"]


def submit(scheduler, threads, gpu):
    resources = SimpleNamespace(runtime=240, mem_mb=8000, gpu=gpu)
    command = snakemake_format(setting(scheduler, "submit-cmd"), threads=threads, resources=resources)
    return subprocess.check_output(f'{command} "job.sh"', shell=True, text=True).strip()


@pytest.mark.parametrize(
    ("scheduler", "program", "reply", "on_cpu", "on_gpu"),
    [
        ("pbs", "qsub", "7", "walltime=14400 -l select=1:ncpus=4:mem=8000mb", "ncpus=1:mem=8000mb:ngpus=1"),
        (
            "lsf",
            "bsub",
            "Job <7> is submitted to queue <a100>.",
            "-W 240 -wa TERM -wt 2 -n 4 -R span[hosts=1] rusage[mem=8000MB]",
            "-gpu num=1",
        ),
        ("sge", "qsub", "7", "h_rt=14400,mem_free=2000M -pe smp 4", "mem_free=8000M -l gpu=1"),
    ],
)
def test_a_submission_asks_for_the_jobs_resources_and_prints_its_number(scheduler, program, reply, on_cpu, on_gpu):
    answer(program, reply)
    for threads, gpu, request in ((4, 0, on_cpu), (1, 1, on_gpu)):
        assert submit(scheduler, threads, gpu) == "7"
        assert Path(f"{program}.call").read_text().endswith(f"{request} job.sh\n")
    answer(program, "no such queue", status=1)
    with pytest.raises(subprocess.CalledProcessError):
        submit(scheduler, 1, 0)


@pytest.mark.parametrize(
    ("scheduler", "replies", "state"),
    [
        ("pbs", {"qstat": "job_state = Q"}, "running"),
        ("pbs", {"qstat": "qstat: cannot connect to server"}, "running"),
        ("pbs", {"qstat": "job_state = F\nExit_status = 0"}, "success"),
        ("pbs", {"qstat": "job_state = F\nExit_status = -29"}, "failed"),
        ("pbs", {"qstat": "qstat: Unknown Job Id 7"}, "failed"),
        ("pbs", {"qstat": "qstat: PBS is not configured to maintain job history"}, ""),
        ("lsf", {"bjobs": "PEND"}, "running"),
        ("lsf", {"bjobs": "LSF is down. Please wait ..."}, "running"),
        ("lsf", {"bjobs": "DONE"}, "success"),
        ("lsf", {"bjobs": "EXIT"}, "failed"),
        ("lsf", {"bjobs": "Job <7> is not found"}, "failed"),
        ("sge", {"qstat": "job_number: 7"}, "running"),
        ("sge", {"qstat": "error: unable to contact qmaster"}, "running"),
        ("sge", {"qstat": "job_number: 7\nerror reason 1: no such folder", "qdel": "deleted"}, "failed"),
        ("sge", {"qstat": SGE_GONE, "qacct": "failed       0\nexit_status  0"}, "success"),
        ("sge", {"qstat": SGE_GONE, "qacct": "failed       0\nexit_status  137"}, "failed"),
        ("sge", {"qstat": SGE_GONE, "qacct": "error: job id 7 not found"}, "success"),
    ],
)
def test_the_status_script_translates_the_schedulers_reply(scheduler, replies, state):
    for program, reply in replies.items():
        answer(program, reply)
    done = subprocess.run([setting(scheduler, "status-cmd"), "7"], capture_output=True, text=True, check=False)
    assert (done.stdout.strip(), done.returncode) == (state, 0 if state else 1)
    assert all(Path(f"{program}.call").read_text().endswith("7\n") for program in replies)


def test_the_doctor_takes_a_profile_without_slurms_partitions():
    Path("site").mkdir()
    Path("site/config.yaml").write_text("jobs: 2")
    parser = argparse.ArgumentParser()
    add_launch(parser)
    launch = prepare(parser.parse_args(["--offline", "--profile", "site"]))
    assert list(dispatch._absolute_path_options(launch)) == []
