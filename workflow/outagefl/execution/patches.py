"""All that reaches into Snakemake or its Slurm plug-in, each with its reason.

``tests/workflow/test_patches.py`` shows each reason without the patch, and so fails once a patch is needless.
"""

import os
import shlex
import subprocess
import sys
from collections import Counter
from collections.abc import AsyncIterator, Callable, Iterable, Iterator
from importlib.metadata import version
from pathlib import Path
from typing import Any

from snakemake.io import IOFile
from snakemake.jobs import Job

VERSIONS = {"snakemake": "9.27.1", "snakemake-executor-plugin-slurm": "2.8.0"}
CHECKS = 3  # in a row that a job may be missing: the first three take two and a half minutes, with our profile
SPLIT = {  # a rule of a1b42fe → the rules that now do part of its work
    "analysis": ("comparisons", "table", "figure"),
    "descriptions": ("describe_dataset", "describe_partition", "describe_trace"),
}


def version_notes() -> Iterator[str]:
    """A note for each package whose version these patches were not tested with."""
    for name, tested in VERSIONS.items():
        if (installed := version(name)) != tested:
            yield f"{name} is {installed}, but the workflow is tested with {tested}"


def shorten_python_path() -> None:
    """Snakemake writes the path of its Python into shell commands without quotes. Where it needs some, use the name."""
    if shlex.quote(sys.executable) != sys.executable:
        folder, sys.executable = os.path.split(sys.executable)
        os.environ.update(PATH=os.pathsep.join([folder, os.environ.get("PATH", os.defpath)]))


def inherit_resources(workflow: Any) -> None:
    """What a profile sets for a rule that was split also holds for its parts. Snakemake has no aliases of rules."""
    resources = workflow.resource_settings._parsed_overwrite_resources
    for name in list(resources):
        for whole, parts in SPLIT.items():
            for part in parts if name.endswith(whole) else ():  # a module's rules may have a prefix
                resources.setdefault(name.removesuffix(whole) + part, resources[name])


def before_dag(workflow: Any, action: Callable[[], None]) -> None:
    """Act before the DAG is built. ``onstart`` comes after that, and not at all in a dry run or a module."""
    original = workflow._prepare_dag

    def prepare_dag(*arguments: Any, **options: Any) -> None:
        original(*arguments, **options)
        action()

    workflow._prepare_dag = prepare_dag


def force(workflow: Any, outputs: Iterable[str]) -> None:
    """Rerun the jobs of these outputs if they are in the DAG. Snakemake does not miss a file that is no output."""
    workflow.dag.forcefiles.update(outputs)


def distrust_unknown(workflow: Any, outputs: Iterable[str]) -> None:
    """Rerun for outputs without metadata, as in copied results. Snakemake takes them to fit any parameters."""
    stored = [IOFile(path, rule=next(iter(workflow.rules))) for path in outputs if os.path.exists(path)]
    force(workflow, [path for path in stored if workflow.persistence.metadata(path) is None])


def run_locally(outputs: set[str]) -> None:
    """Keep jobs that only write a manifest out of a cluster's queue. Snakemake decides that for whole rules."""
    is_local = Job.is_local.fget
    Job.is_local = property(lambda job: is_local(job) or not outputs.isdisjoint(job.output))


def lift_rate_limit(workflow: Any) -> None:
    """A local machine needs no limit on jobs per second.

    For that limit Snakemake starts a timer after each round of scheduling. Every timer leads to a further round, and so
    to a further timer. With 90 finished jobs that takes a quarter of a core.
    """
    workflow.scheduling_settings.max_jobs_per_timespan = None


def notice_lost_jobs() -> None:
    """Let the plug-in end a job that Slurm no longer lists: as finished if its output is there, else as failed.

    Slurm forgets finished jobs after a while (MinJobAge). The plug-in takes them for new ones and waits without end.
    So it does when Slurm has not answered once.
    """
    import snakemake_executor_plugin_slurm as plugin  # noqa: PLC0415 (asks Slurm for its configuration)

    query, check = plugin.query_job_status, plugin.Executor.check_active_jobs
    if subprocess.getstatusoutput("sacct -nj1")[0]:  # the plug-in would ask it all the same, in vain and without end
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
        for job in active_jobs if listed is None else unfinished:
            number = job.external_jobid
            missed[number] = 0 if listed is None or number.partition("_")[0] in listed else missed[number] + 1
            if missed[number] < CHECKS:
                yield job
            elif all(Path(file).exists() for file in job.job.output):
                executor.report_job_success(job)
            else:
                executor.report_job_error(job, msg=f"Slurm no longer lists job {number}, which has left no output. ")

    plugin.query_job_status, plugin.Executor.check_active_jobs = query_job_status, check_active_jobs
