# The plan: what the configuration asks for, what of it is missing or out of date, and which jobs make that.
# In: config/*, results/. Out: nothing, but for the files of jobs in results/.jobs/ when jobs are about to run.
# A mistake in the configuration ends here, in one line, before there is a DAG.
import atexit
import gc
import re
from functools import cache

from outagefl.analysis.outputs import result_steps
from outagefl.errors import OutageflError
from outagefl.execution import jobs, superseded
from outagefl.execution.gpu import usable_gpus
from outagefl.execution.kept import keep_replaced
from outagefl.execution.plan import Plan
from outagefl.execution.project import RESULTS, Project
from outagefl.execution.records import require_readable
from outagefl.execution.results_lock import check_folders, lock_results
from outagefl.execution.job_log import in_words, repeat_failures


def project():
    """The project of the command or workflow that started this process; else that of Snakemake's configuration."""
    if inherited := Project.inherited():
        if workflow.is_main_process:
            inherited.require_same(config)
        return inherited
    if not workflow.modifier.skip_configfile:
        return Project.resolve(config)
    # A module gets files and command line in one mapping. Only the latter wins over config/local.yaml.
    given = {key: config[key] for key in workflow.config_settings.overwrite_config if key in config}
    return Project.resolve(given, module=config)


# Planning makes many objects. Else Python would look for garbage in all that Snakemake has imported, too, again and again.
gc.freeze()
try:
    PROJECT = project()
    SETTINGS = PROJECT.settings
    SCALE = PROJECT.scale
    config.update(PROJECT.main)  # for the rules of a workflow around this one
    check_folders(RESULTS)
    # A job on a cluster reads the Snakefile again. It plans nothing, which would take seconds at scale paper: its own
    # file in results/.jobs/ says what it does.
    PLAN = Plan(sources=PROJECT.catalog)
    JOBS, FILES = jobs.Jobs(), []  # what is to be done; all files that can be asked for by name
    if workflow.is_main_process:
        require_readable(RESULTS)
        PLAN = PROJECT.plan()
        if SETTINGS.get("offline", False):
            jobs.require_sources(PLAN, RESULTS)
        results = result_steps(SETTINGS, PLAN, PROJECT.folder)
        FILES = [
            path for steps in results.values() for step in steps for path in step.output.values()
        ]
        FILES += map(jobs.metrics_file, PLAN.runs)
        FILES += [f"results/{path}" for path in (*PLAN.choices, *PLAN.inputs)]
        JOBS = jobs.plan_jobs(PLAN, RESULTS, jobs.size_of_jobs(SETTINGS), results)
except OutageflError as error:
    sys.exit(f"outagefl: {error}")

if workflow.is_main_process:
    for note in PROJECT.notes(PLAN):
        print(f"outagefl: note: {note}", file=sys.stderr)


def needs(wildcards):
    """What a job waits for: markers of the jobs that make its inputs, and files from outside the results.

    Snakemake asks for inputs when it plans, which is the moment to lock the results: ``onstart`` would not be called
    where this workflow is a module of another one.
    """
    start()
    if wildcards.job not in JOBS.inputs:  # in the process of the job itself
        return []
    # Files from outside that are there are not named. Snakemake would download a file again when its address or the key
    # `offline` has changed since, and fail, because downloads are write-protected.
    missing = [
        path
        for path in dict.fromkeys(JOBS.inputs[wildcards.job])
        if not path.startswith("results/") and not Path(path).exists()
    ]
    return [*markers(JOBS.before(wildcards.job)), *missing]


def start(wildcards=None):
    """Lock the results and write down what jobs do, once, unless this is a dry run."""
    if workflow.is_main_process and workflow.executor_plugin and not workflow.dryrun:
        prepare()
    return []


@cache
def prepare():
    lock_results(RESULTS)
    if workflow.local_exec:
        # Snakemake 9.27 starts a timer after each round of scheduling, to ask again when the limit on jobs per second is over.
        # Every timer leads to a further round, and so to a further timer. With 90 finished jobs that takes a quarter of a core.
        # A local machine needs no such limit. On a cluster it stays: it spares the scheduler.
        workflow.scheduling_settings.max_jobs_per_timespan = None
        # Jobs that wait for a GPU would keep others from the cores.
        try:
            if gpus := usable_gpus(SETTINGS["device"]):
                workflow.register_resource("gpu", gpus * SETTINGS["jobs_per_gpu"])
        except OutageflError as error:
            sys.exit(f"outagefl: {error}")
    elif workflow.executor_plugin.name == "slurm":
        from outagefl.execution.slurm import notice_lost_jobs

        notice_lost_jobs()
    os.environ.update(OUTAGEFL_LATENCY_WAIT=str(workflow.execution_settings.latency_wait))
    try:
        steps = [step for of_job in results.values() for step in of_job]
        if kept := keep_replaced(RESULTS, SCALE, PLAN, steps):
            print(f"outagefl: note: {kept}", file=sys.stderr)
        PROJECT.share()
        jobs.write_jobs(PLAN, JOBS, RESULTS)
    except (OSError, OutageflError) as error:
        sys.exit(f"outagefl: {in_words(error)}")
    # Absolute, since Snakemake leaves --directory before it ends.
    atexit.register(jobs.forget_jobs, PLAN, RESULTS.absolute())
    atexit.register(tell_failures, RESULTS.absolute())


def tell_failures(root):
    failed = workflow.scheduler.failed if workflow.scheduler else []
    repeat_failures(root, [str(log) for job in failed for log in job.log])


def markers(names):
    """What finished jobs leave."""
    return [str(jobs.marker(RESULTS, name)) for name in names]


def one_of(names):
    """A wildcard constraint that matches these names only, or nothing."""
    return "|".join(map(re.escape, names)) or "(?!)"
