"""Each patch of Snakemake has its effect, and without it Snakemake still needs it.

Those of the Slurm plug-in are in ``tests/unit/execution/slurm/test_slurm.py``, and those for other clusters in
``test_other_clusters.py``.
"""

import os
import shutil
import signal
import subprocess
import sys

import pytest

from outagefl.execution.orchestration import fork_server, patches
from tests.slurm.test_faults import ASK_OFTEN
from tests.workflow.conftest import REPOSITORY

CONFIG = "results/tiny/config.yaml"


def append(project, file, code):
    with (project.root / "workflow" / file).open("a") as stream:
        stream.write(f"\n{code}\n")


def without(project, patch):
    append(project, "outagefl/execution/orchestration/patches.py", f"{patch} = lambda *_: None")
    return project


def test_the_installed_versions_are_supported():
    assert list(patches.version_notes()) == []


@pytest.mark.parametrize(
    ("installed", "is_supported"),
    [
        *[(version, True) for version in ("9.27.1", "9.27.2", "9.27.10", "9.27.3.dev4+g1a2b3c")],
        *[(version, False) for version in ("9.27.0", "9.28.0", "9.28.0rc1", "10.27.1")],
    ],
)
def test_only_a_version_outside_the_supported_range_gets_a_note(monkeypatch, installed, is_supported):
    monkeypatch.setattr(patches, "VERSIONS", {"snakemake": "9.27.1"})
    monkeypatch.setattr(patches, "version", lambda _: installed)
    notes = list(patches.version_notes())
    assert len(notes) == (0 if is_supported else 1)
    assert all(word in note for note in notes for word in ("snakemake", installed, "9.27.1"))


def test_a_deleted_run_is_noticed(finished):
    shutil.rmtree(finished.root / "results" / next(iter(finished.metrics())))
    assert finished.planned()["train"] == 1
    assert without(finished, "force").planned() == {}


def test_copied_results_do_not_pass_for_those_of_other_settings(finished):
    shutil.rmtree(finished.root / ".snakemake")
    finished.change(lambda study: study.update(analysis={"tail": 0.5}))
    planned = finished.planned()
    assert (planned["comparisons"], "train" in planned) == (1, False)
    assert without(finished, "force_outputs_without_metadata").planned() == {}


def test_before_dag_runs_in_a_dry_run_and_onstart_does_not(project):
    append(project, "Snakefile", "patches.before_dag(workflow, lambda: print('ours'))\nonstart:\n    print('theirs')")
    assert {"ours", "theirs"}.intersection(project.finish("-n").splitlines()) == {"ours"}


def test_resources_of_a_rule_that_was_split_reach_its_parts(project):
    arguments = ("-n", "--set-resources", "analysis:mem_mb=4321", "table:mem_mb=1")
    assert project.finish(*arguments).count(" mem_mb=4321") == 6  # with the comparisons and four figures
    assert without(project, "inherit_resources").finish(*arguments).count(" mem_mb=4321") == 1


def test_a_python_with_a_blank_in_its_path_runs_scripts(project, monkeypatch):
    (folder := project.root / "my python").mkdir()
    (folder / "python").write_text(f'#!/bin/sh\nexec {sys.executable} "$@"\n')
    (folder / "python").chmod(0o755)
    append(project, "rules/library.smk", f"sys.executable = {str(folder / 'python')!r}")
    project.finish("--cores", "1", CONFIG)
    monkeypatch.setenv(fork_server.SWITCH, "0")  # only a job that is not forked is started by a shell
    project.finish("--cores", "1", CONFIG, "--force")
    without(project, "shorten_python_path").fail("--cores", "1", CONFIG, "--force")


@pytest.mark.skipif(sys.platform != "linux", reason="jobs are forked only on Linux")
def test_jobs_share_their_imports_unless_a_shell_prefix_may_change_them(project):
    append(project, "outagefl/execution/provenance/steps.py", "print(f'imported by {os.getpid()}', flush=True)")

    def imports():
        return project.finish("--cores", "1", "--forceall", "--until", "scenarios").count("imported by")

    assert imports() == 2  # by Snakemake and the server
    append(project, "Snakefile", "shell.prefix('export MY_SETTING=1; ')")
    assert imports() >= 3  # by Snakemake and each job


def test_no_timer_is_left_by_a_round_of_scheduling(project):
    append(project, "Snakefile", "import threading\nthreading.Timer.run = lambda _: print('a timer')")
    assert "a timer" not in project.finish("--cores", "1", CONFIG)
    assert "a timer" in without(project, "lift_rate_limit").finish("--cores", "1", CONFIG, "--force")


def test_a_job_whose_runs_are_cached_is_not_submitted(finished, tmp_path, monkeypatch):
    for command in ("sbatch", "squeue", "sacct", "sinfo", "scontrol", "sacctmgr"):
        (tmp_path / command).write_text("#!/bin/sh\nexit 1\n")
        (tmp_path / command).chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    append(finished, "outagefl/execution/orchestration/patches.py", ASK_OFTEN)
    arguments = ("--executor", "slurm", "--jobs", "2", "-R", "train", "--until", "train")
    assert finished.finish(*arguments).count("(Rule: train)") == 2
    assert "slurm-array-jobs: train: job arrays hang" in finished.fail(*arguments, "--slurm-array-jobs", "train")
    without(finished, "run_locally").fail(*arguments)


SIGTERM_UNDER_LOCK = """
import signal, sys, threading, types
from outagefl.execution.orchestration import patches
if sys.argv[1] == "patched":
    patches.end_on_sigterm()
scheduler = types.SimpleNamespace(_lock=threading.Lock(), _open_jobs=threading.Semaphore(0))
signal.signal(signal.SIGTERM, types.MethodType(patches.JobScheduler.exit_gracefully, scheduler))
signal.alarm(60 if sys.argv[1] == "patched" else 1)
with scheduler._lock:
    signal.raise_signal(signal.SIGTERM)
scheduler._open_jobs.acquire()
assert scheduler._user_kill == "graceful"
"""


def test_sigterm_ends_a_scheduler_that_holds_its_lock():
    for variant, status in {"patched": 0, "plain": -signal.SIGALRM}.items():
        command = [sys.executable, "-c", SIGTERM_UNDER_LOCK, variant]
        assert subprocess.run(command, cwd=REPOSITORY / "workflow", check=False).returncode == status
