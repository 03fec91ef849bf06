"""What the command says where the cause lies outside the study: in a folder's name, missing data or the machine."""

import os
import signal
import subprocess
import sys
from contextlib import suppress

import psutil

from tests.workflow.conftest import outagefl, wait_for
from tests.workflow.test_storage_faults import disk, full


def test_a_folder_with_capitals_and_a_space_reaches_its_report(project):
    assert outagefl(project, "new", "My Study").returncode == 0
    scale = "seeds: 2\nsetting: {rounds: 5}\nexperiments: {main: {tune: null}}\n"
    (project.root / "My Study" / "scales" / "quick.yaml").write_text(scale)
    done = outagefl(project, "reproduce", "My Study", "--scale", "quick", "--cores", "2")
    assert done.returncode == 0, done.stdout + done.stderr
    assert (project.root / "results" / "quick" / "my_study" / "main" / "runs.csv").is_file()


def test_check_names_the_data_that_an_offline_start_would_lack(project):
    done = outagefl(project, "check", "--scale", "laptop", "--study", "dflaa", "--offline", "--no-trial")
    assert done.returncode == 1
    assert "offline: true forbids downloading the missing files (emnist" in done.stdout


def test_a_full_disk_at_the_start_is_named_with_advice(project):
    with disk(project.root / ".snakemake", "16k"), full(project.root / ".snakemake"):
        done = outagefl(project, "reproduce", "--scale", "tiny")
    assert done.returncode == 1
    assert f"0 MB in {project.root / '.snakemake'}" in done.stderr
    assert "make space" in done.stderr


def test_a_killed_snakemake_is_named(project):
    command = [sys.executable, "-m", "outagefl", "reproduce", "--scale", "tiny"]
    environment = os.environ | {"PYTHONPATH": str(project.root / "workflow")}
    process = subprocess.Popen(command, cwd=project.root, env=environment, stderr=subprocess.PIPE, text=True)

    def snakemakes():
        with suppress(psutil.NoSuchProcess):  # a short-lived child has just ended
            return [child for child in psutil.Process(process.pid).children() if "snakemake" in child.cmdline()]
        return []

    wait_for(snakemakes)
    snakemakes()[0].send_signal(signal.SIGKILL)
    _, output = process.communicate(timeout=60)
    assert process.returncode == signal.SIGKILL
    assert "Snakemake was killed by SIGKILL" in output
    assert "start the same command again" in output
