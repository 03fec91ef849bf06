# Turns the configuration into a plan of runs and results, and defines the functions with which the rules look them up.
# A mistake in the configuration stops the workflow here with a one-line message, before Snakemake builds the DAG.
import gc
import re

from outagefl.execution.cache import jobs
from outagefl.execution.orchestration import patches, scheduling, startup
from outagefl.execution.orchestration.pipeline import Pipeline, SharedPipeline
from outagefl.execution.project import RESULTS
from outagefl.execution.provenance.records import require_readable
from outagefl.execution.orchestration.results_lock import check_folders

if workflow.is_main_process:  # a job on a cluster does not plan
    from outagefl.analysis.claims.baseline_cells import baseline_cells
    from outagefl.analysis.steps.kinds.claims import CLAIM_DETAILS
    from outagefl.analysis.steps.planning import refuse_removed_results, result_steps
    from outagefl.execution.costs import unshared_seconds

patches.shorten_python_path()
patches.keep_slurm_conf()
patches.end_on_sigterm()
patches.inherit_resources(workflow)
scheduling.offer_urgent_jobs()
# Planning allocates many objects. Without this, frequent garbage collections would scan them and all of Snakemake.
gc.freeze()
gc.set_threshold(50_000)

# Our rules that are not recognised by their parameter `work`.
OUR_RULES = "download data scenarios train choice cached describe all reproduce".split()


def pipeline_of(project):
    """Plan the jobs and steps of a project's selection."""
    plan = project.plan()
    settings = project.resolved
    first = [run for cell in baseline_cells(settings, plan, project.folder) for run in cell.runs]
    # Runs are packed into jobs by their time on a cluster, whose jobs have a time limit.
    seconds = unshared_seconds(plan, settings.device, settings.backend)
    cache_jobs = jobs.plan_jobs(plan, RESULTS, jobs.size_of_jobs(settings), seconds, first)
    limits = workflow.resource_settings
    if limits.nodes:  # the setting `jobs`, which only a cluster has
        cache_jobs = cache_jobs.with_threads(limits.nodes, limits.cores or 1)
    return Pipeline(plan, cache_jobs, result_steps(settings, plan, project.folder))


def plan_requested_files():
    """Plan the files outside the selection that targets or a user's rules ask for, also by an earlier release's names."""
    other_rules = [each for each in workflow.rules if not each.params.get("work")]
    own_rules = [each for each in other_rules if each.name not in OUR_RULES]
    read = [path for each in other_rules for path in each.input if isinstance(path, str)]
    read = [path for path in read if path.startswith(f"{RESULTS}/")]
    typed = list(map(str, workflow.dag.targetfiles))
    targets = [path for path in typed if not any(each.is_producer(path) for each in other_rules)]
    with startup.exit_on_user_error():
        # The path of a file that a user's rule makes does not tell what that rule reads.
        is_own = any(each.is_producer(path) for each in own_rules for path in typed)
        project = PROJECT.without_implied_selection() if is_own else PROJECT
        project = project.with_targets({*typed, *read} - set(PIPELINE.files()))
        if project != PROJECT:
            # The rules already refer to this object.
            vars(PIPELINE).update(vars(pipeline_of(project)))
        # A user's rule may read a file that a scale without claims gets only on request.
        details = {Path(path).name for path in read} & set(CLAIM_DETAILS.values())
        wanted = {*targets, *(str(project.results / name) for name in details)}
        planned_files = {*PIPELINE.files(), *PIPELINE.files(descriptions=True)}
        wanted -= planned_files
        refuse_removed_results(sorted(wanted))
        may_read_more = own_rules or not planned_files.issuperset(read)
        if wanted or (may_read_more and project.resolved.only):
            steps = result_steps(
                project.resolved, PIPELINE.plan, project.folder, wanted, with_unselected=True
            )
            PIPELINE.steps.update(steps)


with startup.exit_on_user_error():
    PROJECT = startup.project_of(workflow, config)
    SETTINGS = PROJECT.settings
    config.update(PROJECT.main)  # for the rules of a workflow that uses this one as a module
    check_folders(RESULTS)
    PIPELINE = SharedPipeline()
    if workflow.is_main_process:
        require_readable(RESULTS)
        PIPELINE = pipeline_of(PROJECT)
        PLAN = PIPELINE.plan
        # This comes first, because `start` registers the check that refuses unknown targets.
        patches.before_dag(workflow, plan_requested_files)
        startup.start(workflow, PROJECT, PIPELINE)

# Patterns for wildcard constraints.
SCALE = re.escape(PROJECT.scale)
NAME = "[^/]+"
EXPERIMENT = f"{NAME}/{NAME}"  # study/experiment


def one_of(names):
    """Return a wildcard constraint that matches only these names. Without names it matches nothing."""
    # Thousands of cache entries differ only in seed and key. Their pattern compiles faster if it has the rest only once.
    endings = {}
    for name in names:
        stem = name.rsplit("-", 2)[0]
        endings.setdefault(re.escape(stem), []).append(re.escape(name.removeprefix(stem)))
    return "|".join(f"{stem}(?:{'|'.join(each)})" for stem, each in endings.items()) or "(?!)"


def untracked(value):
    """Wrap a parameter that affects no result, so that changing it reruns no job.

    Snakemake does not track a parameter whose function takes `output`.
    """
    return lambda wildcards, output: value


# Lookups for the rules that write results. `name` is the name of a step, with wildcards in braces.


def step_params(name):
    """Return a step's parameters: tracked digests of its code and settings, and the untracked step itself."""
    return {
        "code": lambda w: PIPELINE.step(name.format(**w)).code["digest"],
        "settings": lambda w: PIPELINE.step(name.format(**w)).settings_digest,
        "work": lambda w, output: vars(PIPELINE.step(name.format(**w))),
    }


def planned(name, key):
    """Look up the input `key` of a step, whose files depend on the configuration."""
    return lambda w: PIPELINE.step(name.format(**w)).input.get(key, [])


def indexes_of_claims(has_details):
    """Look up the indexes for the rule `claims` or `no_claims`, which make the same tables.

    The rule that is not planned gets an input that does not exist, so Snakemake takes the other. The choice cannot be
    made while the rules are read, because it depends on the targets.
    """

    def indexes(wildcards):
        step = PIPELINE.step(f"claims/{wildcards.scale}")
        is_planned = ("png" in step.output) == has_details
        return step.input["indexes"] if is_planned else ["this_rule_is_not_planned"]

    return indexes


def manifests(name):
    """Look up the manifests of the jobs that make the cached files which a step reads."""
    return lambda w: PIPELINE.manifests(name.format(**w))


# Lookups for the rules that fill the cache. Their wildcard `job` is the name of a CacheJob.


def manifests_from(rule_name):
    """Look up the manifests of those jobs of a rule whose cache entries this job reads."""
    folder = jobs.manifests_of(rule_name)
    return lambda w: [path for path in PIPELINE.job(w.job).needs if path.startswith(folder)]


def downloaded_files(wildcards):
    """Return the files in resources/ that this job reads."""
    return [path for path in PIPELINE.job(wildcards.job).needs if path.startswith("resources/")]


def all_entries(wildcards):
    """Return the paths of all cache entries of this job, cached or not. The job reruns when this list changes."""
    return PIPELINE.job(wildcards.job).entries


def missing_in(folder):
    """Look up the entries that this job has to add to a cache folder, each with its spec and input files.

    The parameter is untracked, because it becomes empty once the job has run. `startup` forces the jobs that have
    missing entries.
    """
    return lambda wildcards, output: PIPELINE.job(wildcards.job).missing_in(folder)


def files_read_by_runs(wildcards, output):
    """Return the cached files that this job's missing runs and searches read. The parameter is untracked."""
    return PIPELINE.job(wildcards.job).training_inputs()


def gpus(wildcards):
    """Request one GPU if training uses GPUs and this job has something to train, and otherwise none."""
    has_gpu = SETTINGS["device"] == "cuda" or "gpu" in workflow.global_resources
    return int(has_gpu and bool(PIPELINE.job(wildcards.job).missing))


def reserved_cores(wildcards):
    """Request one core, or several for a job that can use them while a cluster has few jobs to run."""
    return 1 if gpus(wildcards) else PIPELINE.job(wildcards.job).threads


def training_memory(threads):
    """Return the megabytes of a training job's first attempt. Each further thread holds one more client's batches."""
    return 8000 if SETTINGS["device"] == "cuda" else 2000 + 250 * (threads - 1)


def borrows_cores(wildcards, output):
    """Return whether this job also trains on the cores that the machine has idle. The parameter is untracked."""
    is_on_local_cpu = workflow.local_exec and not gpus(wildcards)
    return is_on_local_cpu and PIPELINE.job(wildcards.job).can_use_threads


def job_priority(wildcards):
    """Return the job's priority: interrupted runs, then baselines with published values, then the other runs."""
    return PIPELINE.job(wildcards.job).priority


def manifest_if_missing(wildcards):
    """Return the manifest of the job that makes a missing cache entry.

    An entry that is cached needs no job, so it depends on a file that always exists.
    """
    path = f"results/{wildcards.entry}"
    return (
        jobs.manifest(PIPELINE.jobs.maker[path])
        if PIPELINE.jobs.lacks(path)
        else str(WORKFLOW / "Snakefile")
    )
