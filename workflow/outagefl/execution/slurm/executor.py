"""A Slurm executor that waits for a full queue, ends lost jobs, and keeps requests within the limits of a partition.

It extends the executor of Snakemake's plug-in, which has no settings for any of this.
``tests/unit/execution/slurm/test_slurm.py`` shows how the plug-in behaves on its own.
"""

import os
import re
import shlex
import sys
import threading
from collections import Counter
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import snakemake_executor_plugin_slurm as plugin
from snakemake.iocontainers import ResourceList
from snakemake_executor_plugin_slurm.job_status_query import query_job_status

from outagefl.execution.slurm import controller, requests
from outagefl.execution.slurm.controller import FORGOTTEN, Limits, cluster_of

# Temporary refusals of sbatch: a limit on submitted jobs, or a controller that is overloaded or unreachable. "Job
# violates accounting/QOS policy" alone is not temporary, because it can also mean too much time or memory.
TEMPORARY_REFUSAL = re.compile(
    r"\w*(Max|Grp)SubmitJob\w*|Resource temporarily unavailable|Unable to create job record|in standby mode"
    r"|Unable to contact slurm controller|Communication connection failure|Socket timed out|Zero Bytes were transmitted"
)
IN_DOUBT = (FORGOTTEN, "PREEMPTED", "NODE_FAIL")  # Slurm may or may not requeue a job in these states
ENDED = (*IN_DOUBT, "COMPLETED", "FAILED", "CANCELLED", "TIMEOUT", "OUT_OF_MEMORY", "BOOT_FAIL", "DEADLINE")
# For how many status checks in a row a job may be in doubt. With our profile, the first three take 2.5 minutes.
CHECKS = 3


class Executor(plugin.Executor):  # type: ignore[misc]
    """The plug-in's executor with our changes.

    The plug-in's threads submit the jobs. A job that Slurm has refused is submitted again by the thread that checks the
    states of jobs, so a lock guards submission.
    """

    def __init__(self, workflow: Any, logger: Any) -> None:
        self._submitting = threading.RLock()
        self._waiting: dict[str, list[Any]] = {}  # refused jobs by rule, since limits differ between partitions
        self._submitted_ids: set[str] = set()
        self._is_cancelled = False
        self._limits: dict[str, dict[str, Limits]] = {}  # by cluster and partition
        self._states: dict[str, str] | None = None  # by Slurm's job ID; None if Slurm did not answer
        self._checks_in_doubt: Counter[str] = Counter()
        self._printed_notes: set[str] = set()
        plugin.query_job_status = self._query_states
        plugin.set_gres_string = requests.gpu_options
        plugin.delete_slurm_environment = _leave_allocation
        if not controller.has_accounting():  # the plug-in would otherwise retry sacct forever
            plugin.is_query_tool_available = lambda tool: tool != "sacct"
        super().__init__(workflow, logger)

    def run_job(self, job: Any) -> None:
        """Submit a job, or queue it behind the jobs of its rule that are already waiting."""
        with self._submitting:
            if self._is_cancelled:
                return
            if job.name in self._waiting:
                self._waiting[job.name].append(job)
                return
            try:
                self._fit_resources(job)
            except Exception as error:  # the thread pool would swallow it, and the job would never end
                self._report_job_error_threadsafe(plugin.SubmittedJobInfo(job), str(error))
            else:
                super().run_job(job)

    def _fit_resources(self, job: Any) -> None:
        """Cap a job's resources at the limits of its partition.

        The plug-in would instead send a job that exceeds these limits to the default partition.
        """
        cluster = cluster_of(job)
        self._limits[cluster] = self._limits.get(cluster) or controller.limits(cluster)
        resources = requests.fit_to_partition(job, self._partitions or [], self._limits[cluster])
        for key in ("runtime", "mem_mb"):
            if resources.get(key) != job.resources.get(key):
                self._note(f"jobs of {job.name} get {key}={resources[key]}, the limit of their partition")
        if self._partitions and not resources.get("slurm_partition"):
            self._note(
                f"no partition of the profile suits jobs of {job.name}, so they go to the default one; "
                "check max_gpu and available_gpu_models in partitions.yaml"
            )
        job._resources = ResourceList(fromdict=resources)

    def _report_job_submission_threadsafe(self, job_info: Any) -> None:
        self._submitted_ids.add(job_info.external_jobid)
        super()._report_job_submission_threadsafe(job_info)

    def _report_job_error_threadsafe(self, job_info: Any, msg: str) -> None:
        """Handle a failed submission. After a temporary refusal the job waits.

        The plug-in would use up all the job's attempts within seconds.
        """
        job = job_info.job
        reason = " ".join(msg.partition("sbatch call:")[0].split())
        if temporary := TEMPORARY_REFUSAL.search(reason):
            self._waiting.setdefault(job.name, []).append(job)
            self._note(f"Slurm takes no more jobs for now ({temporary[0]}); they wait and are submitted later")
        else:
            self._note(f"a job of {job.name} cannot be submitted; check your profile: {reason}")
            super()._report_job_error_threadsafe(job_info, msg)

    async def check_active_jobs(self, active_jobs: list[Any]) -> AsyncIterator[Any]:
        """Report the jobs that have ended and yield the others. Then submit the waiting jobs."""
        self._states = None
        unfinished = [each async for each in super().check_active_jobs(active_jobs)]
        for each in self._still_active(active_jobs, unfinished):
            yield each
        with self._submitting:
            self._cancel_strays()
            waiting = [job for jobs in self._waiting.values() for job in jobs]
            self._waiting.clear()
            for job in waiting:
                if self.workflow.scheduler._user_kill:  # after SIGTERM, Snakemake waits for all scheduled jobs
                    self.report_job_error(
                        plugin.SubmittedJobInfo(job), msg="The workflow is ending before this job has finished. "
                    )
                else:
                    self.run_job(job)

    async def _query_states(self, command: str, logger: Any) -> tuple[dict[str, str] | None, float | None]:
        """Replace the plug-in's status query by one that also covers hidden partitions and other clusters.

        Returns:
            The states by job ID and the seconds that the query took. Both are None if Slurm did not answer.
        """
        commands = [command]
        if command.startswith("squeue"):
            others = [f" --clusters={shlex.quote(name)}" for name in self._clusters() if name]
            commands = [f"{command} --all{option}" for option in ("", *others)]
        answers = [await query_job_status(each, logger) for each in commands]
        if any(states is None for states, _ in answers):
            self._states = None
            return None, None
        # sacct says "CANCELLED by 1000", which the plug-in mistakes for a running job.
        self._states = {number: text.partition(" ")[0] for states, _ in answers for number, text in states.items()}
        return self._states, sum(seconds for _, seconds in answers)

    def _still_active(self, active_jobs: list[Any], unfinished: list[Any]) -> list[Any]:
        if self._states is None:  # the plug-in would drop all jobs, and Snakemake would wait forever
            return active_jobs
        for number in (each.external_jobid for each in unfinished):
            is_in_doubt = self._states.get(number, FORGOTTEN) in IN_DOUBT
            self._checks_in_doubt[number] = self._checks_in_doubt[number] + 1 if is_in_doubt else 0
        return [
            each
            for each in unfinished
            if self._checks_in_doubt[each.external_jobid] < CHECKS or not self._end_if_over(each)
        ]

    def _end_if_over(self, job_info: Any) -> bool:
        """End a job whose state is in doubt if the controller confirms that it is over, and return whether it is."""
        number = job_info.external_jobid
        cluster = cluster_of(job_info.job)
        state = controller.state(cluster, number)
        if state not in ENDED:
            self._checks_in_doubt[number] = 0
            return False
        controller.cancel(cluster, self.run_uuid, [number])  # Slurm must not requeue it while its retry runs
        if state in (FORGOTTEN, "COMPLETED") and all(Path(file).exists() for file in job_info.job.output):
            self.report_job_success(job_info)
        elif state == FORGOTTEN:
            self.report_job_error(job_info, msg=f"Slurm no longer lists job {number}, which has left no output. ")
        else:
            self.report_job_error(job_info, msg=f"Slurm job {number} has ended as {state} and was not requeued. ")
        return True

    def _cancel_strays(self) -> None:
        """Cancel unknown jobs of this workflow. A submission that timed out may still have created a job."""
        alive = {number for number, state in (self._states or {}).items() if state not in ENDED}
        if strays := sorted(alive - self._submitted_ids):
            for cluster in self._clusters():
                controller.cancel(cluster, self.run_uuid, strays)

    def cancel_jobs(self, active_jobs: list[Any]) -> None:
        """Cancel all jobs of the workflow by name, because ``active_jobs`` lacks those being submitted or checked."""
        self._is_cancelled = True
        with self._submitting:
            for cluster in self._clusters():
                if not controller.cancel(cluster, self.run_uuid):
                    self._note(f"jobs may be left in the queue; end them with `scancel --name={self.run_uuid}`")

    def _clusters(self) -> list[str]:
        return ["", *sorted(self._submitted_job_clusters)]

    def _note(self, text: str) -> None:
        if text not in self._printed_notes:
            self._printed_notes.add(text)
            sys.stderr.write(f"outagefl: note: {text}\n")


def _leave_allocation() -> None:
    """Remove Slurm's variables when the workflow itself runs in a job, but keep SLURM_CONF, unlike the plug-in."""
    for name in [name for name in os.environ if name.startswith("SLURM_") and not name.startswith("SLURM_CONF")]:
        del os.environ[name]
