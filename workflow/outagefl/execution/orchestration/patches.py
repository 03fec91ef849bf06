"""Workarounds that depend on internals of Snakemake. Those for its Slurm executor are in ``execution/slurm/``.

Each docstring says what goes wrong without the workaround, and why no public setting replaces it.
``tests/workflow/test_patches.py`` and ``tests/unit/execution/slurm/test_slurm.py`` reproduce these faults without the
workarounds, so a test fails once a release of Snakemake makes a workaround unnecessary.
"""

import _thread
import atexit
import os
import shlex
import subprocess
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import nullcontext
from functools import partial
from importlib.metadata import version
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from packaging.specifiers import SpecifierSet
from snakemake.api import DAGApi
from snakemake.benchmark import benchmarked
from snakemake.io import IOFile
from snakemake.jobs import Job
from snakemake.scheduling.job_scheduler import JobScheduler
from snakemake.script import PythonScript
from snakemake.shell import shell

from outagefl.execution.orchestration import attempts, fork_server

# The tested releases. Their later patch releases are supported too, as in pyproject.toml.
VERSIONS = {
    "snakemake": "9.27.1",
    "snakemake-executor-plugin-slurm": "2.8.0",
    "snakemake-executor-plugin-slurm-jobstep": "0.6.1",
}
SPLIT = {  # rules of earlier releases, each with the rules that have taken over part of its work
    "analysis": ("comparisons", "table", "figure"),
    "descriptions": ("describe_dataset", "describe_partition", "describe_trace"),
}


def version_notes() -> Iterator[str]:
    """Yield a warning for each installed package that is neither the tested release nor a later patch release of it."""
    for name, tested in VERSIONS.items():
        installed = version(name)
        if not SpecifierSet(f"~={tested}").contains(installed, prereleases=True):
            yield f"{name} is {installed}, but the workflow supports only {tested} and its later patch releases"


def shorten_python_path() -> None:
    """Let Snakemake call Python by its name, through PATH, if the full path would need quotes in a shell.

    Snakemake writes ``sys.executable`` into shell commands without quotes. Without this patch, every script fails if
    the path of the environment contains a space. Snakemake has no setting for the interpreter.
    """
    if shlex.quote(sys.executable) != sys.executable:
        folder, sys.executable = os.path.split(sys.executable)
        os.environ.update(PATH=os.pathsep.join([folder, os.environ.get("PATH", os.defpath)]))


def end_on_sigterm() -> None:
    """Run Snakemake's SIGTERM handler in a new thread.

    The handler takes the scheduler's lock. Without this patch, the workflow deadlocks if the signal arrives while the
    main thread holds that lock.
    """
    handler = JobScheduler.exit_gracefully
    # ``threading`` cannot be used here, because it takes locks too.
    JobScheduler.exit_gracefully = lambda *arguments: _thread.start_new_thread(handler, arguments)


def inherit_resources(workflow: Any) -> None:
    """Apply the resources that a profile sets for a rule in ``SPLIT`` to the rules that were split off from it.

    Snakemake has no aliases for rules. Without this patch, the new rules ignore the ``set-resources`` of an existing
    profile and get the default memory and time. Editing the public ``overwrite_resources`` is not enough, because
    Snakemake parses it only once, at the first rule, which may belong to a workflow that uses this one as a module.
    """
    resources = workflow.resource_settings._parsed_overwrite_resources
    for name in list(resources):
        for whole, parts in SPLIT.items():
            for part in parts if name.endswith(whole) else ():  # a module's rules may have a prefix
                resources.setdefault(name.removesuffix(whole) + part, resources[name])


def before_execution(workflow: Any, action: Callable[[str, Any], None]) -> None:
    """Call ``action`` with the name and the settings of the user's executor, before Snakemake checks them.

    A Snakefile is not told the executor, and in a dry run the workflow never learns it. Without this patch, Snakemake
    asks for a storage provider wherever no file system is shared, although the workflow cannot use one.
    """
    execute = DAGApi.execute_workflow

    def execute_workflow(api: Any, executor: str = "local", *arguments: Any, **options: Any) -> Any:
        if api.workflow_api._workflow is workflow:  # a program may run other workflows too
            action(executor, options.get("executor_settings"))
        return execute(api, executor, *arguments, **options)

    DAGApi.execute_workflow = execute_workflow


def before_dag(workflow: Any, action: Callable[[], None]) -> None:
    """Call ``action`` after Snakemake has created the DAG object and before it adds jobs to it.

    The public hook ``onstart`` runs only after the DAG is built, and not at all in a dry run or in a module. Without
    this patch, ``force`` would come too late, and a module would not lock the results folder.
    """
    original = workflow._prepare_dag

    def prepare_dag(*arguments: Any, **options: Any) -> None:
        original(*arguments, **options)
        action()

    workflow._prepare_dag = prepare_dag


def force(workflow: Any, outputs: Iterable[str]) -> None:
    """Rerun the jobs that make these outputs, if the targets need them.

    Cache entries are not outputs, so without this patch Snakemake does not notice that a run was deleted. The public
    ``--forcerun`` also makes the files targets, which would run jobs that the user has not asked for.
    """
    workflow.dag.forcefiles.update(outputs)


def force_outputs_without_metadata(workflow: Any, outputs: Iterable[str]) -> None:
    """Rerun the jobs of those outputs that exist but have no Snakemake metadata, as in a copied results folder.

    Snakemake assumes that an output without metadata fits any parameters. Without this patch, copied tables and figures
    count as up to date although they were made with other settings or code.
    """
    stored = [IOFile(path, rule=next(iter(workflow.rules))) for path in outputs if os.path.exists(path)]
    force(workflow, [path for path in stored if workflow.persistence.metadata(path) is None])


def run_locally(outputs: set[str]) -> None:
    """Run the jobs that make these outputs on the submitting machine, even if their rule is not local.

    ``localrule`` applies only to whole rules. Without this patch, a training job whose runs are all cached waits in the
    cluster's queue only to write its manifest.
    """
    is_local = Job.is_local.fget
    Job.is_local = property(lambda job: is_local(job) or not outputs.isdisjoint(job.output))


def lift_rate_limit(workflow: Any) -> None:
    """Turn off Snakemake's limit on job starts per second, which a local machine does not need.

    To enforce the limit, Snakemake starts a timer after each scheduling round. Every timer causes another round, and so
    another timer. Without this patch, these rounds take a quarter of a core after 90 finished jobs.
    ``--max-jobs-per-timespan`` can raise the limit, but no value turns off the timers.
    """
    workflow.scheduling_settings.max_jobs_per_timespan = None


def fork_scripts(folder: Path) -> None:
    """Run the scripts in ``folder`` in forks of one process, which has imported their libraries (``fork_server``).

    Snakemake starts a new interpreter for every job, and has no setting for another way. Without this patch, short jobs
    spend most of their time on imports. A job that needs more than a plain interpreter, such as a Conda environment or
    a shell prefix, starts as usual. So do the scripts of a user's own rules. Libraries get one thread even in a job
    that has several, because training starts its threads itself.
    """
    if not fork_server.is_available():
        return
    server = fork_server.ForkServer()
    atexit.register(server.close)
    start_interpreter = PythonScript.execute_script

    def execute_script(script: Any, file: str, edit: bool = False) -> None:
        source = Path(script.path.get_path_or_uri(secret_free=True)).resolve()
        if source.parent != folder.resolve() or not _is_plain(script):
            start_interpreter(script, file, edit)
            return
        environment = {**os.environ, **fork_server.ONE_THREAD}
        if temporary := script.resources.get("tmpdir"):
            environment |= dict.fromkeys(("TMPDIR", "TMP", "TEMPDIR", "TEMP"), str(temporary))
        watch = (
            nullcontext if script.bench_record is None else partial(benchmarked, benchmark_record=script.bench_record)
        )
        if status := server.run(fork_server.Request(str(source), file, os.getcwd(), environment), watch):
            raise subprocess.CalledProcessError(status, f"{sys.executable} {file}")

    PythonScript.execute_script = execute_script


def _is_plain(script: Any) -> bool:
    """Return whether Snakemake would start this script with its own interpreter and nothing around it."""
    software = (script.conda_env, script.container_img, script.env_modules, script.shadow_dir)
    shell_settings = (shell._process_prefix, shell._process_suffix, script.resources.get("shell_exec"))
    return not any((*software, *shell_settings))


def extend_slurm(workflow: Any) -> None:
    """Replace the Slurm plug-in's executor by our subclass. Profiles still name ``slurm`` and its settings.

    Without this patch, a full queue uses up a job's retries within seconds, and the workflow waits forever for a lost
    job. See ``execution/slurm/executor.py``.
    """
    from outagefl.execution.slurm.executor import Executor  # noqa: PLC0415 (the import queries Slurm)

    workflow.executor_plugin.executor = Executor


def retry_after_progress(workflow: Any, root: Path) -> None:
    """Extend the executor, whichever it is, so that an attempt that made progress does not count (``attempts``).

    ``retries`` is a fixed number. Without this patch, a run that needs more time limits than that never finishes.
    """
    plugin = workflow.executor_plugin
    plugin.executor = attempts.counting_only_stalled_attempts(plugin.executor, root)


def locate_status_command(workflow: Any) -> None:
    """Give the executor ``cluster-generic`` the absolute path of a profile's status script.

    Snakemake finds the script relative to the folder in which it starts. Without this patch, the script is not found
    once ``--directory`` has changed that folder, as it does in ``outagefl doctor``.
    """
    settings = workflow.executor_settings
    script = os.path.join(workflow.rundir, settings.status_cmd or "")
    if os.path.isfile(script):
        settings.status_cmd = shlex.quote(script)


def keep_slurm_conf() -> None:
    """Inside a Slurm job, pass SLURM_CONF and SLURM_CONF_SERVER on to ``srun``.

    The job-step plug-in removes all SLURM_ variables that are not on a fixed list. Without this patch, ``srun`` cannot
    find Slurm's configuration on clusters that set its location through these variables, and every job fails.
    """
    kept = {name: value for name, value in os.environ.items() if name.startswith("SLURM_CONF")}
    if not kept or "SLURM_JOB_ID" not in os.environ:
        return
    import snakemake_executor_plugin_slurm_jobstep as jobstep  # noqa: PLC0415 (only jobs need it)

    def popen(call: str, *, env: dict[str, str], **options: Any) -> Any:
        return subprocess.Popen(call, env=env | kept, **options)

    jobstep.subprocess = SimpleNamespace(**vars(subprocess) | {"Popen": popen})
