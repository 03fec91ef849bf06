"""Make Snakemake honour the priorities of jobs in a large workflow. Like ``patches``, this depends on its internals."""

from collections.abc import Iterable
from heapq import nlargest
from operator import attrgetter
from typing import Any

from snakemake.scheduling.job_scheduler import JobScheduler

PRIORITY = attrgetter("priority")


def offer_urgent_jobs() -> None:
    """Let the scheduler always see the ready jobs of the highest priority, and start jobs in the order of priority.

    With ``scheduler-subsample``, Snakemake chooses from a random sample of the ready jobs. Without this patch, an
    urgent job among thousands waits until a sample happens to contain it, and without the sample scheduling is slow.
    The chosen jobs also start in an arbitrary order, which a cluster's queue then keeps.
    """
    select = JobScheduler.job_selector

    def job_selector(scheduler: Any, sample: Iterable[Any]) -> list[Any]:
        urgent = nlargest(scheduler.subsample or 0, scheduler.open_jobs, key=PRIORITY)
        return sorted(select(scheduler, {*sample, *urgent}), key=PRIORITY, reverse=True)

    JobScheduler.job_selector = job_selector
