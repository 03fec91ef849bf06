"""The Snakefile's start-up: find the project, and prepare the results folder before Snakemake builds the DAG."""

import atexit
import os
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

from snakemake.logging import logger
from snakemake.settings.enums import RerunTrigger
from snakemake.utils import available_cpu_count

from outagefl.errors import ConfigError, OutageflError, unknown
from outagefl.execution.cache import retrain_reasons, reuse
from outagefl.execution.cache.collisions import require_stored_as
from outagefl.execution.cache.fingerprint import SCRIPTS
from outagefl.execution.cache.jobs import manifest, require_sources
from outagefl.execution.gpu.devices import commit_to_gpus
from outagefl.execution.gpu.room import require_room
from outagefl.execution.orchestration import events, idle_cores, patches
from outagefl.execution.orchestration.input_summary_logger import InputSummaryLogger
from outagefl.execution.orchestration.job_log import format_error, repeat_failures, repeat_warnings
from outagefl.execution.orchestration.pipeline import Pipeline, remove_leftovers
from outagefl.execution.orchestration.results_lock import lock_results
from outagefl.execution.orchestration.shared_files import require_shared_files
from outagefl.execution.project import RESULTS, SNAPSHOTS, Project
from outagefl.execution.provenance.report_snapshots import snapshot_replaced_report
from outagefl.execution.store.run_store import RunStore
from outagefl.study.config import read_yaml
from outagefl.study.validation.sizes import check_content


@contextmanager
def exit_on_user_error() -> Iterator[None]:
    """Exit Snakemake with a one-line message if the body raises an error that the user or the machine caused."""
    try:
        yield
    except (OutageflError, OSError) as error:
        sys.exit(f"outagefl: {format_error(error)}")


def project_of(workflow: Any, config: Mapping[str, Any]) -> Project:
    """Return the project that the starting command or workflow has passed on, or else resolve it from ``config``.

    Args:
        workflow: Snakemake's ``workflow`` object.
        config: Snakemake's ``config`` mapping.
    """
    # Parse the files again, because Snakemake accepts duplicate keys and does not give the line of a mistake.
    for file in map(Path, workflow.configfiles):
        if file.exists() and workflow.is_main_process and file.parent.parent != SNAPSHOTS.absolute():
            read_yaml(file, may_be_empty=True)
    check_content(config, "config")
    if inherited := Project.inherited():
        if workflow.is_main_process:
            inherited.require_same(config)
        return inherited
    if not workflow.modifier.skip_configfile:
        return Project.for_targets(config, _typed_targets())
    # A module receives files and command line in one mapping, but only the command line overrides config/local.yaml.
    given = {key: config[key] for key in workflow.config_settings.overwrite_config if key in config}
    return Project.resolve(given, module=config)


def _typed_targets() -> list[str]:
    """Return the targets on Snakemake's command line, if any may be a result. A Snakefile is not told its targets."""
    program, *words = sys.argv
    if "snakemake" not in Path(program).parts[-2:] or not any(RESULTS.name in Path(word).parts for word in words):
        return []
    from snakemake.cli import get_argument_parser  # noqa: PLC0415 (a program that uses Snakemake's API has no need of it)

    return list(get_argument_parser().parse_args(words).targets)


def start(workflow: Any, project: Project, pipeline: Pipeline) -> None:
    """Print the notes about the plan, and register the work that precedes the jobs. Only the main process calls this.

    Args:
        workflow: Snakemake's ``workflow`` object.
        project: The project with its resolved configuration.
        pipeline: The planned jobs and steps.
    """
    for note in (
        *patches.version_notes(),
        *project.notes(pipeline.plan),
        *retrain_reasons.notes(pipeline.plan, RESULTS),
    ):
        _note(note)
    events.publish(workflow, logger)
    patches.before_execution(workflow, partial(_check_executor, workflow))
    patches.before_dag(workflow, partial(_before_dag, workflow, project, pipeline))


def _check_executor(workflow: Any, executor: str, settings: Any) -> None:
    """Refuse the settings of an executor that cannot work, and warn of those that fail for long jobs."""
    with exit_on_user_error():
        require_shared_files(executor, workflow.storage_settings)
        if executor == "slurm" and settings:
            _refuse_arrays(settings)
    if executor == "cluster-generic" and settings and not settings.status_cmd:
        _note(
            "without cluster-generic-status-cmd, the workflow waits forever for a job that the scheduler kills at its "
            'time limit; start from a packaged profile (docs/how_to/cluster.md, "Other clusters")'
        )


def _refuse_arrays(settings: Any) -> None:
    """Reject job arrays. The Slurm plug-in drops jobs that do not fill an array, and Snakemake then waits forever."""
    if settings.array_jobs:
        raise ConfigError(
            f"slurm-array-jobs: {settings.array_jobs}: job arrays hang in Snakemake's Slurm plug-in; remove the option "
            "(where a cluster limits submissions, jobs wait for their turn)"
        )


def _before_dag(workflow: Any, project: Project, pipeline: Pipeline) -> None:
    with exit_on_user_error():
        _check_targets(workflow, project, pipeline)
        if project.config.offline:  # after the targets, because a misspelt one selects the whole scale
            require_sources(pipeline.plan, RESULTS)
        for path in sorted(RunStore.at(RESULTS).finished(pipeline.plan.runs)):
            require_stored_as(path, pipeline.plan.runs[path].spec, RESULTS)
        copied = reuse.outdated_entries(pipeline.plan, RESULTS)
    if RerunTrigger.PARAMS not in workflow.rerun_triggers:
        _note("rerun-triggers lacks params, so edits of settings and library code make no table or figure again")
    if workflow.executor_plugin and not workflow.dryrun:
        with exit_on_user_error():
            lock_results(RESULTS)
            if not workflow.touch:
                _prepare_jobs(workflow, project, pipeline)
    jobs = pipeline.jobs.by_name.values()
    patches.force(workflow, [manifest(job.name) for job in jobs if job.missing or copied.intersection(job.entries)])
    patches.force_outputs_without_metadata(workflow, [str(step.record_file) for step in pipeline.steps.values()])


def _check_targets(workflow: Any, project: Project, pipeline: Pipeline) -> None:
    """Raise ConfigError for a target in the scale's folder that neither the plan nor a user's rule makes."""
    files = {*pipeline.files(), *pipeline.files(descriptions=True)}
    other_rules = [rule for rule in workflow.rules if not rule.params.get("work")]
    for target in sorted(set(map(str, workflow.dag.targetfiles)) - files):
        if Path(target).is_relative_to(project.results) and not any(rule.is_producer(target) for rule in other_rules):
            raise ConfigError(unknown("result", target, files, list_valid=False))  # there may be hundreds


def _prepare_jobs(workflow: Any, project: Project, pipeline: Pipeline) -> None:
    if workflow.local_exec:
        _respect_quota(workflow)
        patches.lift_rate_limit(workflow)
        patches.fork_scripts(SCRIPTS)
        idle_cores.lend(workflow)
        if gpu_slots := commit_to_gpus(project.resolved.device, project.resolved.jobs_per_gpu):
            require_room(pipeline.plan, RESULTS, project.resolved.jobs_per_gpu)
            # Otherwise jobs that wait for a GPU would occupy cores that other jobs could use.
            workflow.register_resource("gpu", gpu_slots)
    else:
        pipeline.share()
        patches.run_locally({manifest(name) for name, job in pipeline.jobs.by_name.items() if not job.missing})
        if workflow.executor_plugin.name == "slurm":
            patches.extend_slurm(workflow)
        elif workflow.executor_plugin.name == "cluster-generic":
            patches.locate_status_command(workflow)
        patches.retry_after_progress(workflow, RESULTS)
    os.environ.update(OUTAGEFL_LATENCY_WAIT=str(workflow.execution_settings.latency_wait))
    if snapshot_note := snapshot_replaced_report(RESULTS, project.scale, pipeline.plan, list(pipeline.steps.values())):
        _note(snapshot_note)
    reuse.update_copies(pipeline.plan, RESULTS)
    summary_logger = InputSummaryLogger(pipeline, RESULTS)
    summary_logger.start()
    logger.addHandler(summary_logger)
    project.share()
    # The paths are absolute, because Snakemake leaves --directory before the process exits.
    atexit.register(remove_leftovers, pipeline.plan.runs, RESULTS.absolute())
    atexit.register(_print_failures, workflow, RESULTS.absolute())
    atexit.register(repeat_warnings, RESULTS.absolute())


def _respect_quota(workflow: Any) -> None:
    """Limit ``cores: all`` to a container's CPU quota. Snakemake has replaced it by the cores of the whole machine."""
    import joblib  # noqa: PLC0415 (slow, and a cluster's jobs do not need it)

    if workflow.cores == available_cpu_count() > (quota := joblib.cpu_count()):
        _note(f"uses {quota} of the {workflow.cores} cores, which is the CPU quota of this process")
        workflow.register_resource("_cores", quota)


def _print_failures(workflow: Any, root: Path) -> None:
    failed = workflow.scheduler.failed if workflow.scheduler else []
    repeat_failures(root, [str(log) for job in failed for log in job.log])


def _note(text: str) -> None:
    print(f"outagefl: note: {text}", file=sys.stderr)
