"""Lend the idle cores of a local workflow to its training jobs. Like ``patches``, this uses Snakemake's internals.

Snakemake fixes a job's threads when the job starts. But cores become idle later: the last jobs of a study start while
all other cores are still busy. So a local training job reserves one core, and borrows those that the scheduler has no
job for. It returns them within a round when another job starts.
"""

import os
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from outagefl.execution.thread_shares import ThreadShares

VARIABLE = "OUTAGEFL_THREADS"  # the path of the file with the jobs' shares; it is not set on a cluster


def lend(workflow: Any) -> None:
    """Divide the idle cores among the running jobs that may borrow them, whenever jobs have started or ended."""
    from snakemake.scheduling.job_scheduler import JobScheduler  # noqa: PLC0415 (jobs import this module too)

    file = workflow.snakemake_tmp_dir / "threads.json"
    os.environ[VARIABLE] = str(file)
    shares = ThreadShares(file)
    select = JobScheduler.job_selector
    remove_failed = JobScheduler._error_jobs  # the scheduler calls it in every round, after removing the finished jobs

    def divide(running: Iterable[Any]) -> None:
        jobs = list(running)
        idle = workflow.cores - sum(job.threads for job in jobs)
        names = sorted(job.wildcards.job for job in jobs if borrows_cores(job))
        shares.divide(idle + len(names), names)

    def job_selector(scheduler: Any, ready: Iterable[Any]) -> Any:
        selected = select(scheduler, ready)
        divide([*scheduler.running, *selected])
        return selected

    def error_jobs(scheduler: Any) -> None:
        remove_failed(scheduler)
        if not scheduler.open_jobs:  # otherwise the free cores are first offered to these
            divide(scheduler.running)

    JobScheduler.job_selector = job_selector
    JobScheduler._error_jobs = error_jobs


def borrows_cores(job: Any) -> bool:
    """Return whether a Snakemake job uses the idle cores of the machine."""
    return not job.is_group() and bool(job.params.get("borrows_cores"))


def threads_of(name: str, reserved: int) -> int | Callable[[], int]:
    """Return the threads of the training job ``name`` for ``using_threads``: its ``reserved`` and borrowed cores."""
    if VARIABLE not in os.environ:
        return reserved
    shares = ThreadShares(Path(os.environ[VARIABLE]))
    return lambda: reserved - 1 + shares.read(name)
