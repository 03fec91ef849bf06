"""Let a training job have as many attempts as it needs on any cluster, as long as each of them makes progress."""

from pathlib import Path
from typing import Any

from outagefl.execution.orchestration.job_progress import saved_rounds


def counting_only_stalled_attempts(executor: type, root: Path) -> type:
    """Return a subclass of an executor that does not count a failed attempt in which a run made progress.

    Progress is read from the disk, so it does not matter how the scheduler has ended the job. After SIGKILL, a periodic
    checkpoint is enough. With ``retries: 0`` no job is repeated.

    Args:
        executor: The class of an executor plug-in.
        root: The results folder.
    """
    rounds_before: dict[Any, dict[str, float]] = {}  # by job and run, before the latest attempt

    class Executor(executor):  # type: ignore[misc]
        def run_jobs(self, jobs: list[Any]) -> None:
            for job in jobs:
                rounds_before[job] = saved_rounds(job, root)
            super().run_jobs(jobs)

        def handle_job_error(self, job: Any) -> None:
            """Take back the attempt if it made progress. Snakemake decides on a retry right after this."""
            super().handle_job_error(job)
            before = rounds_before.pop(job, {})
            after = saved_rounds(job, root)
            has_progressed = any(after.get(run, 0) > saved for run, saved in before.items())
            if job.restart_times and has_progressed:
                self.logger.info(f"Job {job.jobid} has made progress, so this attempt does not count.")
                job.attempt -= 1

    return Executor
