"""Check that the configured runs fit into the disk space and memory that the doctor's job found."""

import shutil
from collections.abc import Iterator
from pathlib import Path

from outagefl.commands.common.arguments import RESULTS, format_bytes
from outagefl.commands.costs import runs_and_trials
from outagefl.commands.doctor_checks.protocol import Finding, Report
from outagefl.commands.estimate import missing_downloads
from outagefl.execution.cache.plan import Plan
from outagefl.execution.costs import CostModel, checkpoint_bytes, data_bytes, input_bytes
from outagefl.execution.training.search_job import progress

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
    return Finding("data", "ok", found)


def capacity(plan: Plan, report: Report, costs: CostModel, at_once: int) -> Iterator[Finding]:
    """Yield findings on whether disk, memory and GPU memory suffice for the missing runs.

    Args:
        plan: The user's plan.
        report: What the doctor's job found on the machine that trains.
        costs: The plan's cost model. Runs that it cannot price are left out, which another finding reports.
        at_once: The number of runs that train at the same time, and so have checkpoints.
    """
    runs = runs_and_trials(plan)
    missing = {path: int(not plan.has(path, RESULTS)) for path in plan.runs}
    missing |= {path: progress(path, search, RESULTS).left(RESULTS) for path, search in plan.searches.items()}
    lasting = sum(input_bytes(plan, path) for path in plan.inputs if not (RESULTS / path).exists())
    if (RESOURCES if RESOURCES.exists() else Path()).stat().st_dev == RESULTS.stat().st_dev:
        lasting += sum(missing_downloads(plan).values())
    on_host = [0.0]
    on_gpu = [0.0]
    known = costs.known({path: run for path, run in runs.items() if missing[path]})
    for path, cost in known.items():
        lasting += missing[path] * cost.disk_bytes
        on_gpu.append(cost.model_bytes + data_bytes(costs.samples(runs[path])))
        on_host.append(cost.memory_mb * 1e6 - (cost.model_bytes if report.gpu_memory else 0))
    yield disk(report.free_disk, lasting, checkpoint_bytes(known.values(), at_once))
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
        f"{format_bytes(free)} free, which need not reflect your quota; about {format_bytes(lasting)} for data and "
        f"runs, up to {format_bytes(checkpoints)} for checkpoints"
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
