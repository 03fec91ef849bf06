"""Each check of the doctor, where it fails; and the timing of networks."""

import errno
import fcntl
import math
import os
import re
from types import SimpleNamespace

import pytest
import torch

from outagefl.__main__ import command_line
from outagefl.commands import costs
from outagefl.commands.common import timing
from outagefl.commands.common.launch import prepare
from outagefl.commands.doctor_checks import agreement, capacity, dispatch, node
from outagefl.execution.costs import read_costs
from outagefl.execution.project import Project
from outagefl.execution.training import checkpoints
from outagefl.execution.training.train_job import make_inputs
from outagefl.files import locked


def failing(number):
    def fail(*_):
        raise OSError(number, os.strerror(number))

    return fail


def test_the_users_partitions_and_conda_environments_are_found_from_the_doctors_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    words = ["doctor", "--", "--sdm", "conda", "--slurm-partition-config", "mine.yaml"]
    assert list(dispatch._absolute_path_options(prepare(command_line().parse_args(words)))) == [
        f"--slurm-partition-config={tmp_path}/mine.yaml",
        f"--conda-prefix={tmp_path}/.snakemake/conda",
    ]


def test_locks_must_reach_the_job(tmp_path, monkeypatch):
    file = tmp_path / "lock"
    with locked(file):
        assert node.check_locks(file).verdict == "ok"
    assert re.search("locks are not shared between machines", node.check_locks(file).found)
    monkeypatch.setattr(fcntl, "flock", failing(errno.ENOLCK))
    assert node.check_locks(file).found == "the file system has no locks"
    monkeypatch.setattr(fcntl, "flock", failing(errno.EIO))
    assert node.check_locks(file).verdict == "failed"


def test_a_folder_that_takes_no_files_names_its_setting(tmp_path, monkeypatch):
    assert "TMPDIR" in node.check_writing(tmp_path, tmp_path / "absent").remedy
    monkeypatch.setattr(os, "fsync", failing(errno.EDQUOT))
    assert "--directory" in node.check_writing(tmp_path, tmp_path).remedy
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize("extra", ["", "--signal=B:TERM@120"])
def test_a_signal_that_misses_the_training_is_a_warning(extra):
    assert "slurm_extra" in node.check_time_limit_signal({"slurm_extra": extra}).remedy


@pytest.fixture(params=["gossip", "server", "events"])
def tiny_run(request, tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)
    plan = Project.resolve({"studies": [str(dispatch.STUDIES / f"doctor_{request.param}")]}).plan()
    make_inputs(plan, node.OWN, "cpu", {})
    return next(iter(plan.runs.values()))


def test_a_checkpoint_that_is_not_written_fails(tiny_run, monkeypatch):
    monkeypatch.setattr(checkpoints, "write", failing(errno.ENOSPC))
    assert node.check_resuming(tiny_run, "cpu", "autograd").found == "could not be written or read back"


@pytest.mark.slow
@pytest.mark.parametrize(("precision", "factor"), [("float32", 0.9), ("bf16", 0.5)])
def test_the_tiny_runs_learn_enough_to_show_wrong_gradients(tiny_run, precision, factor):
    expected = node.reference_losses(tiny_run)
    tiny_run.spec["training"]["learning_rate"] *= factor
    finding = agreement.compare_losses("", precision, "", node.reference_losses(tiny_run), expected)
    assert finding.verdict == "failed", finding
    assert ("backend" if precision == "float32" else "training.precision") in finding.remedy


@pytest.mark.parametrize("found", [[], [2.0], [2.0, math.nan]])
def test_missing_losses_do_not_agree(found):
    assert agreement.compare_losses("", "bf16", "", found, [2.0, 2.0]).verdict == "failed"


@pytest.mark.parametrize(("free", "verdict"), [(9, "failed"), (14, "warning"), (15, "ok")])
def test_results_must_fit_the_disk_and_checkpoints_should(free, verdict):
    finding = capacity.disk(free, 10, 5)
    assert finding.verdict == verdict
    assert "need not reflect your quota" in finding.found


@pytest.mark.parametrize(
    ("said", "named"),
    [
        ("sbatch: error: Invalid account or account/partition combination specified", "slurm_account"),
        ("slurmstepd: error: Detected 1 oom_kill event in StepId=7.0", "mem_mb"),
        ("Missing files after 5 seconds.", "latency-wait"),
        ("outagefl: device: 'cuda' asked for, but torch cannot use a GPU here", "set device"),
        ("outagefl: 2 of 2 runs failed\nstudy a\nstudy b\n    set a smaller jobs_per_gpu\nExiting", "jobs_per_gpu"),
        ("WorkflowError:\nsomething new\nExiting", "something new"),
        ("", "snakemake.log"),
    ],
)
def test_a_failed_job_names_what_to_change(tmp_path, said, named):
    (tmp_path / dispatch.OUTPUT).write_text(said)
    [finding] = dispatch.failures(tmp_path)
    assert named in finding.found + finding.remedy


@pytest.mark.parametrize(("seconds", "fitting", "largest"), [(4, 1200, 1), (1e-4, 1200, 1200), (1e-4, 100, 64)])
def test_timed_work_grows_while_it_is_short_and_fits(monkeypatch, seconds, fitting, largest):
    amounts = []
    monkeypatch.setattr(timing, "time", SimpleNamespace(process_time=lambda: seconds * sum(amounts)))

    def call(amount):
        if amount > fitting:
            raise torch.OutOfMemoryError
        amounts.append(amount)
        return amount

    assert timing.seconds_per_unit(call, 1200, torch.device("cpu")) == pytest.approx(seconds)
    assert max(amounts) == largest


def test_costs_of_other_networks_stay_only_on_the_same_device(tmp_path):
    section = read_costs(dispatch.STUDIES.parents[1] / "config" / "costs.yaml")["cpu"]
    first, second, *_ = section["networks"]
    file = tmp_path / "costs.yaml"
    for entry in (first, second, first):
        costs.store(file, "cpu", section | {"networks": [entry]})
    assert len(read_costs(file)["cpu"]["networks"]) == 2
    costs.store(file, "cpu", section | {"device": "another", "networks": [second]})
    assert read_costs(file)["cpu"]["networks"] == [second]
