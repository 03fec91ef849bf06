"""The checks that run on the machine that trains, in a job with the resources of a training job."""

import gc
import json
import logging
import os
import shutil
import socket
import tempfile
from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

import torch

from outagefl.commands.common import timing
from outagefl.commands.common.arguments import RESULTS, format_bytes
from outagefl.commands.doctor_checks import fast_paths
from outagefl.commands.doctor_checks.protocol import NETWORKS, REPORT, TO_CHECK, Finding, Report, losses, other_way
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.gpu.devices import gpu_fault, one_gpu, visible_devices
from outagefl.execution.gpu.fast_path import needs_check
from outagefl.execution.gpu.sharing import JobsPerGpu
from outagefl.execution.orchestration.job_log import format_error
from outagefl.execution.project import Project
from outagefl.execution.training.checkpoints import RunCheckpoint
from outagefl.execution.training.train_job import device_name, make_inputs
from outagefl.files import lock, wait_for_file, write_json
from outagefl.simulation.run import execute
from outagefl.simulation.training.devices import resolve
from outagefl.study.typed_run import typed_run

log = logging.getLogger(__name__)

OWN = RESULTS / "examined"  # for this job's inputs and checkpoints
PROBE = 8 << 20  # bytes to write in order to detect a full quota, which the free space does not show
AT_ONCE = 1e-9  # a checkpoint interval, in minutes, that makes a checkpoint due immediately
OTHER_DISK = "work on another file system with --directory"


def examine(device: str, jobs_per_gpu: JobsPerGpu, backend: str, granted: Mapping[str, Any] | None) -> None:
    """Run all checks of this machine, and rewrite the report file after each one.

    Args:
        device: The configured device.
        jobs_per_gpu: The configured number of jobs that share a GPU.
        backend: The training back end, ``auto`` or ``autograd``.
        granted: The job's resources on a cluster, or None for a local job.
    """
    installed = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    report = Report(
        host=os.environ.get("SLURMD_NODENAME") or socket.gethostname(),
        is_remote=granted is not None,
        memory=int((granted or {}).get("mem_mb") or 0) * 10**6 or installed,
        free_disk=shutil.disk_usage(RESULTS).free,
    )

    def save(*findings: Finding) -> None:
        report.findings += findings
        write_json(REPORT, report.model_dump())

    save(check_locks(RESULTS / ".workflow.lock"), check_writing(RESULTS, Path(tempfile.gettempdir())))
    if granted is not None and "SLURM_JOB_ID" in os.environ:
        save(check_time_limit_signal(granted))
    project = Project.inherited()
    assert project is not None
    plan = project.plan()
    has_gpu = device != "cpu" and bool(visible_devices())
    with one_gpu(device, jobs_per_gpu) as acquired:
        report.device = resolve(acquired).type
        make_inputs(plan, OWN, acquired, {})
        # The checks come first, because an exclusive GPU admits their processes only until this one uses it.
        backends = {path: fast_paths.backend_of_run(run, OWN, acquired, backend) for path, run in plan.runs.items()}
        if needs_check(acquired, backend):
            wait_for_file(TO_CHECK)
            for finding in fast_paths.check_all(json.loads(TO_CHECK.read_text(encoding="utf-8"))):
                save(finding)
        if report.device == "cuda":
            total = torch.cuda.get_device_properties().total_memory
            report.gpu_memory = int(total * torch.cuda.get_per_process_memory_fraction())
        save(_device(report, device, has_gpu))
        log.info("trains the tiny runs with plain PyTorch on the CPU")
        report.reference = {path: reference_losses(run) for path, run in plan.runs.items()}
        for path in {run.settings.engine: path for path, run in plan.runs.items()}.values():
            save(check_resuming(plan.runs[path], acquired, backends[path]))
        wait_for_file(NETWORKS)
        report.costs = section = timing.new_section(resolve(acquired))
        for spec, images, runs in timing.smallest_first(json.loads(NETWORKS.read_text(encoding="utf-8"))):
            name = f"{spec['model']['kind']} on {spec['dataset']['kind']} (study {spec['study']})"
            log.info("times %s", name)
            used = backend
            try:
                if needs_check(acquired, backend):
                    used = fast_paths.on_random_images(spec, images).outcome().backend
                section["networks"].append(timing.time_network(typed_run(spec), images, runs, resolve(acquired), used))
            except Exception as error:  # the network may be a faulty plug-in, and the other timings are still useful
                log.exception("%s failed", name)
                remedy = "change the study's model or training in overrides"
                if used != "autograd":
                    remedy = f"try --config backend=autograd, or {remedy}"
                report.findings.append(Finding("networks", "failed", f"{name}: {format_error(error)}", remedy))
            gc.collect()
            save()
    report.is_complete = True
    save()


def check_locks(held: Path) -> Finding:
    """Check that this process sees the lock that the workflow, perhaps on another machine, holds on ``held``."""
    try:
        with open(held, "a", encoding="utf-8") as stream:
            has_locks = lock(stream, wait=False)
    except BlockingIOError:
        return Finding("locks", "ok", "jobs see the lock that the workflow holds")
    except OSError as error:
        return Finding("locks", "failed", f"a job cannot lock a file: {error}", OTHER_DISK)
    found = "file locks are not shared between machines" if has_locks else "the file system has no locks"
    return Finding("locks", "warning", found, f"never start two workflows in this folder, or {OTHER_DISK}")


def check_writing(results: Path, temporary: Path) -> Finding:
    """Check that files can be written and flushed to disk in the results folder and the temporary folder."""
    for folder, remedy in ((results, OTHER_DISK), (temporary, "set TMPDIR, or tmpdir in default-resources")):
        try:
            with tempfile.TemporaryFile(dir=folder) as stream:
                stream.write(os.urandom(PROBE))
                stream.flush()
                os.fsync(stream.fileno())
        except OSError as error:
            return Finding("writing", "failed", f"{folder}: {error.strerror}", f"make space, or {remedy}")
    return Finding("writing", "ok", f"jobs can write to {results} and {temporary}")


def check_time_limit_signal(granted: Mapping[str, Any]) -> Finding:
    """Check that a training job's resources (``granted``) ask Slurm for a signal before the time limit."""
    extra = str(granted.get("slurm_extra", ""))
    if any(f"--signal{gap}{name}" in extra for gap in "= " for name in ("TERM", "SIGTERM", "15")):
        return Finding("time limit", "ok", "jobs get SIGTERM before the time limit and then save checkpoints")
    remedy = "put --signal=TERM@120 into set-resources: train: slurm_extra in the profile"
    return Finding(
        "time limit",
        "warning",
        "jobs get no signal before the time limit, so they lose the work since their last checkpoint",
        remedy,
    )


def _device(report: Report, asked: str, has_gpu: bool) -> Finding:
    if report.device == "cuda":
        return Finding(
            "device", "ok", f"{device_name('cuda')} on {report.host}, {format_bytes(report.gpu_memory)} for a job"
        )
    found = f"the CPU of {report.host}"
    if has_gpu:
        return Finding("device", "warning", f"{found}: torch cannot use the GPU", gpu_fault())
    if report.is_remote and asked == "auto":
        return Finding(
            "device",
            "warning",
            f"{found}: with device auto, no GPU is requested from a cluster",
            "set device to cuda or cpu",
        )
    return Finding("device", "ok", found)


def _inputs(run: PlannedRun) -> dict[str, Path]:
    return {what: OWN / path for what, path in run.inputs.items()}


def _silent(_round: int, _accuracy: float) -> None:
    """Report no progress."""


def reference_losses(run: PlannedRun) -> list[float]:
    """Train a run with plain PyTorch on the CPU in float32, and return its losses."""
    spec = {**run.spec, "training": {**run.spec["training"], "precision": "float32"}}
    return losses(execute(typed_run(spec), _inputs(run), "cpu", _silent, backend="autograd"))


class _StoppedError(Exception):
    """Raised to stop a run once it has written a checkpoint."""


def check_resuming(run: PlannedRun, device: str, backend: str) -> Finding:
    """Check that a run resumed from its checkpoint gives bit-identical results to an uninterrupted run."""
    check = f"checkpoint, {run.settings.engine}"
    log.info("tries a %s", check)
    file = OWN / f"{run.settings.engine}.pt"
    train = partial(execute, run.settings, _inputs(run), device, backend=backend)
    uninterrupted = train(_silent)
    checkpoint = partial(RunCheckpoint, file, device_name(device), len(losses(uninterrupted)))

    def stop_once_saved(_round: int, _accuracy: float) -> None:
        if file.exists():
            raise _StoppedError

    with suppress(_StoppedError):
        train(stop_once_saved, checkpoint=checkpoint(AT_ONCE))
    second = checkpoint(0)
    resumed = train(_silent, checkpoint=second)
    if not second.resumed_from:
        return Finding(check, "failed", "could not be written or read back", f"make space, or {OTHER_DISK}")
    if not resumed.equals(uninterrupted):
        remedy = other_way(is_plain=backend == "autograd")
        return Finding(check, "failed", "a resumed run differs from an uninterrupted one", remedy)
    return Finding(check, "ok", "a resumed run equals an uninterrupted one")
