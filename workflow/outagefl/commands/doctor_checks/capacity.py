"""Check that the configured runs fit into the disk space and memory that the doctor's job found."""

import shutil
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from outagefl.commands.common.arguments import RESULTS, format_bytes
from outagefl.commands.doctor_checks.protocol import Finding, Report
from outagefl.commands.estimate import missing_downloads
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan, is_finished
from outagefl.execution.costs import Costs, data_bytes, model_bytes, network, published_images
from outagefl.study.typed_run import AnyRun

RUN_BYTES = 35_000  # the size of a short run, including its share of the inputs, records and figures
EVALUATION_BYTES = 12  # the size of one model's metrics at one evaluation
RESOURCES = Path("resources")


def check_downloads(plan: Plan, offline: bool) -> Finding:
    """Check that the missing downloads are allowed and fit on the disk. No server is contacted."""
    wanted = missing_downloads(plan)
    total = sum(wanted.values())
    if not total:
        return Finding("data", "ok", "nothing to download")
    found = f"up to {format_bytes(total)} to download ({', '.join(wanted)})"
    if offline:
        return Finding("data", "failed", found, "set offline to false, or give copies with --local SOURCE=PATH")
    free = shutil.disk_usage(RESOURCES if RESOURCES.exists() else Path()).free
    if free < total:
        return Finding("data", "failed", f"{found}, {format_bytes(free)} free", "give copies with --local SOURCE=PATH")
    return Finding("data", "ok", f"{found}; the download servers were not contacted")


def capacity(plan: Plan, report: Report, costs: Costs, at_once: int) -> Iterator[Finding]:
    """Yield findings on whether disk, memory and GPU memory suffice for the missing runs.

    Args:
        plan: The user's plan.
        report: What the doctor's job found on the machine that trains.
        costs: The measured costs of the networks.
        at_once: The number of runs that train at the same time, and so have checkpoints.
    """
    runs = [run for path, run in plan.runs.items() if not is_finished(RESULTS / path)]
    states = [0.0]
    on_host = [0.0]
    on_gpu = [0.0]
    for run in runs:
        with suppress(ConfigError):  # the network was not timed, which another finding reports
            images = published_images(plan, run.spec)
            measured = costs.of(network(run.settings, images))
            state = model_bytes(run.settings, measured)
            states.append(state)
            on_gpu.append(state + data_bytes(images))
            on_host.append(measured["memory_mb"] * 1e6 + data_bytes(images) + (0 if report.gpu_memory else state))
    lasting = _dataset_bytes(plan) + sum(_run_bytes(run.settings) for run in runs)
    # The extra state is for a checkpoint that is being replaced, which briefly exists twice.
    yield disk(report.free_disk, lasting, sum(sorted(states)[-at_once:]) + max(states))
    remedy = "raise set-resources: train: mem_mb in the profile" if report.is_remote else "take a smaller --scale"
    yield memory("memory", max(on_host), report.memory, remedy)
    if report.gpu_memory:
        remedy = "ask for a larger gpu_model in the profile" if report.is_remote else "set a smaller jobs_per_gpu"
        yield memory("GPU memory", max(on_gpu), report.gpu_memory, remedy)


def disk(free: int, lasting: float, checkpoints: float) -> Finding:
    """Check the disk space. No space for checkpoints is only a warning, since training continues without them.

    Args:
        free: The free bytes.
        lasting: The bytes that data sets and runs need permanently.
        checkpoints: The bytes that checkpoints need temporarily.
    """
    found = (
        f"{format_bytes(free)} free; about {format_bytes(lasting)} for data and runs, "
        f"up to {format_bytes(checkpoints)} for checkpoints"
    )
    remedy = "make space, or work on another file system with --directory"
    if free < lasting:
        return Finding("disk", "failed", found, remedy)
    if free < lasting + checkpoints:
        return Finding("disk", "warning", found, f"set checkpoint_minutes to 0, {remedy}")
    return Finding("disk", "ok", found)


def memory(check: str, needed: float, available: int, remedy: str) -> Finding:
    """Check one kind of memory. A shortage is only a warning, since the requirement is an estimate.

    Args:
        check: The name of the finding.
        needed: The bytes that the largest run needs.
        available: The bytes that a job has.
        remedy: The advice to give if memory is short.
    """
    found = f"the largest run needs about {format_bytes(needed)} of {format_bytes(available)}"
    return Finding(check, "ok", found) if needed <= available else Finding(check, "warning", found, remedy)


def _dataset_bytes(plan: Plan) -> int:
    """Return the bytes that the missing data sets will take on the file system of the results."""
    is_one_disk = (RESOURCES if RESOURCES.exists() else Path()).stat().st_dev == RESULTS.stat().st_dev
    total = sum(missing_downloads(plan).values()) if is_one_disk else 0
    for path, planned in plan.inputs.items():
        if planned.what == "dataset" and not (RESULTS / path).exists():
            with suppress(ConfigError):
                total += data_bytes(published_images(plan, planned.spec))
    return total


def _run_bytes(spec: AnyRun) -> float:
    length = spec.horizon if spec.engine == "events" else spec.rounds
    models = 1 if spec.engine == "server" else spec.clients
    return RUN_BYTES + length / spec.evaluation.every * models * EVALUATION_BYTES
