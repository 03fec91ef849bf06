"""One training job per GPU of a machine; the GPUs are fakes that only nvidia-smi knows of."""

import logging
import os
import re
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from multiprocessing import get_context
from multiprocessing.connection import wait
from pathlib import Path

import pytest
import torch

from outagefl.errors import ConfigError, TrainingError
from outagefl.execution.cache.jobs import size_of_jobs
from outagefl.execution.gpu import devices
from outagefl.execution.gpu.builds import build_advice
from outagefl.execution.gpu.devices import commit_to_gpus, one_gpu, usable_gpus, visible_devices
from outagefl.execution.gpu.sharing import JobsPerGpu
from outagefl.study.config import load
from tests.paths import CONFIG
from tests.platforms import needs_linux

pytestmark = needs_linux("the abstract sockets that lock a GPU")

FORK = get_context("fork")
WAITS = "waits for a free GPU: {} in use"


class Job:
    """A process that asks for a slot, says which GPU CUDA would see, or that it waits, and keeps it until told."""

    def __init__(self, device: str, per_gpu: JobsPerGpu, environment: dict[str, str]) -> None:
        self.line, end = FORK.Pipe()
        self.process = FORK.Process(target=_job, args=(end, device, per_gpu, environment))
        self.process.start()
        end.close()

    def says(self, seconds: float = 60) -> str:
        assert self.line.poll(seconds), "said nothing"
        return self.line.recv()

    def end(self) -> None:
        self.line.send("end")
        self.process.join(60)
        assert self.process.exitcode == 0


def _job(line, device: str, per_gpu: JobsPerGpu, environment: dict[str, str]) -> None:
    class Tell(logging.Handler):
        def emit(self, record: logging.LogRecord) -> None:
            if "waits" in record.getMessage():
                line.send(record.getMessage())

    os.environ.update(environment)
    devices.POLL = 0.02
    devices.gpu_fault = lambda: ""
    devices.limit_memory = lambda _: None
    devices.log.setLevel(logging.INFO)
    devices.log.addHandler(Tell())
    with one_gpu(device, per_gpu):
        line.send(os.environ.get("CUDA_VISIBLE_DEVICES", "unset"))
        line.recv()


@contextmanager
def jobs(count: int, device: str = "auto", per_gpu: JobsPerGpu = 1, **environment: str) -> Iterator[list[Job]]:
    """So many jobs at once, none of which outlives the body."""
    started = [Job(device, per_gpu, environment) for _ in range(count)]
    try:
        yield started
    finally:
        for job in started:
            job.process.kill()
            job.process.join()


@pytest.fixture
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """Makes this a machine with so many GPUs; their UUIDs, which no other test has."""
    monkeypatch.delenv("CUDA_VISIBLE_DEVICES", raising=False)
    monkeypatch.delenv("SLURM_JOB_ID", raising=False)
    monkeypatch.setenv("CUDA_DEVICE_ORDER", "FASTEST_FIRST")
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setenv(devices.CHECKED, "")
    monkeypatch.setenv("CUDA_MPS_PIPE_DIRECTORY", str(tmp_path))
    monkeypatch.setattr(devices, "fault_in_new_process", lambda: "")

    def has(count: int, *memory_and_mode: str) -> list[str]:
        uuids = [f"GPU-{number}-{os.getpid()}-{tmp_path.name}" for number in range(count)]
        nvidia_smi(tmp_path, "".join(f"GPU {n}: NVIDIA A100 (UUID: {uuid})\n" for n, uuid in enumerate(uuids)))
        rows = (f"{uuid}, {told}\n" for uuid, told in zip(uuids, memory_and_mode, strict=False))
        (tmp_path / "queried").write_text("".join(rows))
        return uuids

    return has


def nvidia_smi(folder: Path, told: str, status: int = 0) -> None:
    tool = folder / "nvidia-smi"
    tool.write_text(
        f"#!/bin/sh\n[ \"$*\" = -L ] || exec cat '{folder}/queried'\ncat <<'END'\n{told}END\nexit {status}\n"
    )
    tool.chmod(0o755)


def test_no_two_jobs_have_one_gpu_all_are_used_and_the_others_wait_once_told(machine):
    uuids = machine(3)
    with jobs(5) as started:
        heard = [job.says() for job in started]
        holding = {told: job for told, job in zip(heard, started, strict=True) if told in uuids}
        waiting = [job for told, job in zip(heard, started, strict=True) if told == WAITS.format(3)]
        assert sorted(holding) == uuids
        assert len(waiting) == 2
        assert not any(job.line.poll(0.2) for job in waiting)  # told once, though it has looked again
        holding.pop(uuids[1]).end()
        [line] = wait([job.line for job in waiting], 60)
        [lucky] = [job for job in waiting if job.line is line]
        assert lucky.says() == uuids[1]
        holding.pop(uuids[0]).process.kill()  # SIGKILL frees a slot as well
        [last] = [job for job in waiting if job is not lucky]
        assert last.says() == uuids[0]


def test_several_jobs_may_share_a_gpu_when_each_has_one(machine):
    uuids = machine(2)
    with jobs(2, per_gpu=2) as first:
        assert sorted(job.says() for job in first) == uuids
        with jobs(3, per_gpu=2) as more:
            assert sorted(job.says() for job in more) == [*uuids, WAITS.format(2)]


def test_the_order_of_the_environment_is_kept_and_numbers_are_the_gpus_of_uuids(machine):
    uuids = machine(3)
    with jobs(1, CUDA_VISIBLE_DEVICES="2,0") as [first]:
        assert first.says() == "2"
        with jobs(2) as others:  # see all: 0 and 1 are left
            assert {job.says() for job in others} == set(uuids[:2])
            with jobs(1, CUDA_VISIBLE_DEVICES="2,0") as [last]:
                assert last.says() == WAITS.format(2)


def test_cuda_counts_as_nvidia_smi_does(machine, monkeypatch):
    machine(2)
    monkeypatch.setenv("CUDA_VISIBLE_DEVICES", "1")
    monkeypatch.setattr(devices, "gpu_fault", lambda: "")
    with one_gpu("cuda") as device:
        assert device == "cuda"
        assert os.environ["CUDA_DEVICE_ORDER"] == "PCI_BUS_ID"


def test_a_gpu_that_torch_cannot_use_is_left_to_others_and_the_job_trains_on_the_cpu(machine, monkeypatch, caplog):
    [uuid] = machine(1)
    monkeypatch.setenv("CUDA_VISIBLE_DEVICES", uuid)  # so that what the slot sets is undone after the test
    monkeypatch.setattr(devices, "gpu_fault", lambda: "the driver is too old")
    with one_gpu("auto") as device, jobs(1) as [other]:
        assert device == "cpu"
        assert other.says() == uuid
    assert re.search(f"on the CPU.*{uuid}.*the driver is too old", caplog.text)
    with pytest.raises(ConfigError, match=f"device: 'cuda'.*{uuid}.*the driver is too old"):
        one_gpu("cuda").__enter__()


@pytest.mark.parametrize("message", ["no kernel image is available", "The NVIDIA driver on your system is too old"])
def test_the_fault_of_a_gpu_is_the_first_line_of_what_torch_says(monkeypatch, message):
    def fails(*_, device):
        raise RuntimeError(f"{message}\nCUDA kernel errors might be reported later")

    monkeypatch.setattr(torch, "ones", fails)
    assert devices.gpu_fault().startswith(f"{message} ({devices.NEEDED}")
    assert "reported later" not in devices.gpu_fault()


@pytest.mark.parametrize(
    ("device", "environment", "seen"),
    [
        ("cpu", {}, "unset"),
        ("auto", {"CUDA_VISIBLE_DEVICES": ""}, ""),
        ("cuda", {"CUDA_VISIBLE_DEVICES": "-1"}, "-1"),
        ("cpu", {"SLURM_JOB_ID": "7"}, "unset"),
        ("auto", {"SLURM_JOB_ID": "7"}, ""),  # Slurm has given it no GPU
    ],
)
def test_a_job_that_uses_no_gpu_does_not_wait_for_one(machine, device, environment, seen):
    machine(1)
    with jobs(3, device, **environment) as started:
        assert [job.says() for job in started] == [seen] * 3


def test_what_slurm_gave_to_one_job_is_not_in_the_way_of_another(machine, tmp_path):
    """Where a job sees its own GPUs alone, every job's is number 0."""
    machine(0)
    (tmp_path / "nvidia-smi").unlink()
    with (
        jobs(1, CUDA_VISIBLE_DEVICES="0", SLURM_JOB_ID=f"a{tmp_path}") as [one],
        jobs(1, CUDA_VISIBLE_DEVICES="0", SLURM_JOB_ID=f"b{tmp_path}") as [other],
    ):
        assert one.says() == other.says() == "0"
        with jobs(1, CUDA_VISIBLE_DEVICES="0", SLURM_JOB_ID=f"a{tmp_path}") as [second]:
            assert second.says() == WAITS.format(1)


@pytest.mark.parametrize(
    ("device", "gpus", "fault", "usable", "size"),
    [
        ("auto", 2, "", 2, 9),
        ("auto", 2, "too old", 0, 4),
        ("auto", 0, "", 0, 4),
        ("cpu", 2, "", 0, 4),
        ("cuda", 0, "", 1, 9),
    ],
)
def test_a_workflow_knows_its_gpus_before_any_job(machine, monkeypatch, capsys, device, gpus, fault, usable, size):
    """So many jobs train at a time, and on a GPU they take more runs."""
    machine(gpus)
    monkeypatch.setattr(devices, "fault_in_new_process", lambda: fault)
    assert usable_gpus(device) == usable
    assert bool(capsys.readouterr().err) == bool(fault)
    assert size_of_jobs({"device": device, "runs_per_job": {"cpu": 4, "gpu": 9}}) == size


def test_cuda_without_a_gpu_ends_before_any_job(machine, monkeypatch):
    machine(0)
    monkeypatch.setattr(devices, "fault_in_new_process", lambda: "no NVIDIA driver")
    with pytest.raises(ConfigError, match=r"device: 'cuda' asked for, .*: no NVIDIA driver"):
        usable_gpus("cuda")


def test_without_nvidia_smi_the_driver_lists_the_gpus(machine, monkeypatch, tmp_path):
    machine(0)
    nvidia_smi(tmp_path, "", 9)
    monkeypatch.setattr(devices, "DRIVER", tmp_path / "gpus")
    for place in ("0000:81:00.0", "0000:01:00.0"):
        (tmp_path / "gpus" / place).mkdir(parents=True)
    assert visible_devices() == {"0": "0000:01:00.0", "1": "0000:81:00.0"}


def test_the_list_for_cuda_ends_at_the_first_entry_that_is_no_gpu(machine, monkeypatch):
    uuids = machine(4)
    monkeypatch.setenv("CUDA_VISIBLE_DEVICES", "3, GPU-0,x,1")
    assert visible_devices() == {"3": uuids[3], "GPU-0": "GPU-0"}


def test_each_mig_slice_counts_as_a_gpu(machine, tmp_path, monkeypatch):
    machine(0)
    nvidia_smi(
        tmp_path,
        "GPU 0: NVIDIA H100 (UUID: GPU-a)\n  MIG 3g.40gb     Device  0: (UUID: MIG-b)\n"
        "  MIG 3g.40gb     Device  1: (UUID: MIG-c)\nGPU 1: NVIDIA H100 (UUID: GPU-d)\n",
    )
    assert list(visible_devices()) == ["MIG-b", "MIG-c", "GPU-d"]
    assert commit_to_gpus("auto", "auto") == 4 + 4 + 1  # each by its own memory; that of the last is unknown
    with monkeypatch.context() as patch:
        patch.setenv("CUDA_VISIBLE_DEVICES", "1,0")
        assert visible_devices() == {"1": "GPU-d", "0": "MIG-b"}
    nvidia_smi(tmp_path, "NVIDIA-SMI has failed because it could not communicate with the NVIDIA driver.\n", 9)
    assert visible_devices() == {}


def test_the_scale_says_how_many_jobs_share_a_gpu_unless_the_configuration_does():
    paper = {"scale": "paper", "studies": ["sfg"], "device": "auto"}
    assert [load({**paper, "scale": scale}, CONFIG)["jobs_per_gpu"] for scale in ("quick", "paper")] == [1, "auto"]
    assert load({**paper, "jobs_per_gpu": 2}, CONFIG)["jobs_per_gpu"] == 2
    assert load({**paper, "scale": "quick", "jobs_per_gpu": "auto"}, CONFIG)["jobs_per_gpu"] == "auto"
    for wrong in (0, "all"):
        with pytest.raises(ConfigError, match=rf"jobs_per_gpu.*{wrong}.*auto"):
            load({**paper, "jobs_per_gpu": wrong}, CONFIG)


@pytest.mark.parametrize(
    ("card", "configured", "places"),
    [
        ("6144, Default", "auto", 1),
        ("15360, Default", "auto", 2),
        ("24564, Default", "auto", 3),
        ("40960, Default", "auto", 5),
        ("81920, Default", "auto", 6),
        ("[N/A], Default", "auto", 1),
        ("15360, Default", 8, 8),
        ("81920, Exclusive_Process", "auto", 1),
        ("81920, Exclusive_Process", 6, 1),
    ],
)
def test_memory_and_mode_say_how_many_jobs_share_a_gpu(machine, card, configured, places):
    machine(1, card)
    assert commit_to_gpus("auto", configured) == places


def test_the_multi_process_service_shares_an_exclusive_gpu(machine, tmp_path):
    machine(1, "81920, Exclusive_Process")
    (tmp_path / "control").touch()
    assert commit_to_gpus("auto", 4) == 4


def test_unlike_gpus_each_have_their_own_number_of_jobs(machine):
    small, large = machine(2, "8192, Default", "16384, Default")
    with jobs(4, per_gpu="auto") as started:
        assert sorted(job.says() for job in started) == [small, large, large, WAITS.format(2)]


def test_a_gpu_that_stays_busy_fails_the_job(machine, monkeypatch):
    monkeypatch.setenv("CUDA_VISIBLE_DEVICES", *machine(1))
    monkeypatch.setattr(devices, "gpu_fault", lambda: devices.BUSY)
    monkeypatch.setattr(devices, "PATIENCE", 0)
    with pytest.raises(TrainingError, match=r"it is busy.*jobs_per_gpu"):
        one_gpu("auto").__enter__()


def test_after_the_first_check_no_job_changes_to_the_cpu(machine, monkeypatch):
    monkeypatch.setenv("CUDA_VISIBLE_DEVICES", *machine(1))
    commit_to_gpus("auto", 1)
    monkeypatch.setattr(devices, "gpu_fault", lambda: "unknown error")
    with pytest.raises(ConfigError, match=r"torch cannot use the GPU .*: unknown error"):
        one_gpu("auto").__enter__()


def test_cuda_on_a_cluster_without_gres_names_the_variable(machine, monkeypatch):
    machine(1)
    monkeypatch.setenv("SLURM_JOB_ID", "7")
    for start in (one_gpu("cuda").__enter__, lambda: usable_gpus("cuda")):
        with pytest.raises(ConfigError, match="export CUDA_VISIBLE_DEVICES=0"):
            start()


def test_the_command_for_the_other_build_suits_the_installation(tmp_path, monkeypatch):
    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    assert "+cu126 --index-url https://download.pytorch.org/whl/cu126`" in build_advice("13.0", "driver is too old")
    (tmp_path / ".ready").touch()
    assert "`make setup TORCH_BUILD=cu126`" in build_advice("13.0", "no kernel image is available")
    assert "`make setup TORCH_BUILD=cu130`" in build_advice("12.6", "no kernel image is available")
    assert "make" not in build_advice("13.0", "uncorrectable ECC error")
