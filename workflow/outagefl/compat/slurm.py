"""The patch of release a1b42fe for Slurm's plug-in, for programs that use the plug-in's own executor.

That executor waits without end for a job that Slurm no longer lists. The workflow has ``execution.slurm.executor``.
"""

from collections import Counter
from collections.abc import AsyncIterator, Iterable
from pathlib import Path
from typing import Any

import snakemake_executor_plugin_slurm as plugin

from outagefl.execution.slurm.controller import has_accounting
from outagefl.execution.slurm.executor import CHECKS, Executor


def notice_lost_jobs() -> None:
    """Let the plug-in end a job that is no longer listed: as finished if its output is there, else as failed."""
    query = plugin.query_job_status
    check = plugin.Executor.check_active_jobs
    if not has_accounting():  # the plug-in would ask it all the same, in vain and without end
        plugin.is_query_tool_available = lambda tool: tool != "sacct"
    missed: Counter[str] = Counter()
    listed: set[str] | None = None  # jobs and arrays, without the numbers of tasks; None where Slurm did not answer

    async def query_job_status(*arguments: Any) -> Any:
        nonlocal listed
        states, seconds = await query(*arguments)
        listed = None if states is None else {number.partition("_")[0] for number in states}
        return states, seconds

    async def check_active_jobs(executor: Any, active_jobs: Iterable[Any]) -> AsyncIterator[Any]:
        unfinished = [job async for job in check(executor, active_jobs)]
        if isinstance(executor, Executor):  # it settles lost jobs itself
            for job in unfinished:
                yield job
            return
        for job in active_jobs if listed is None else unfinished:
            number = job.external_jobid
            missed[number] = 0 if listed is None or number.partition("_")[0] in listed else missed[number] + 1
            if missed[number] < CHECKS:
                yield job
            elif all(Path(file).exists() for file in job.job.output):
                executor.report_job_success(job)
            else:
                executor.report_job_error(job, msg=f"Slurm no longer lists job {number}, which has left no output. ")

    plugin.query_job_status = query_job_status
    plugin.Executor.check_active_jobs = check_active_jobs
