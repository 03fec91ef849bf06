"""Group the cache entries of a plan into Snakemake jobs: data, scenarios, tuned hyperparameters and runs.

The grouping depends only on the configuration and the recorded costs, so the DAG is the same before and after training.
The content of the cache only decides which of its entries a job has to make, and how urgent that is.
"""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import Any

from outagefl.conversion import accepts_mappings
from outagefl.errors import DataError
from outagefl.execution.cache.fingerprint import step_code
from outagefl.execution.cache.job_names import named_batches
from outagefl.execution.cache.keys import CHOICE_MODULES, SEARCH_MODULES, PlannedRun, input_modules, short_hash
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.tuning import RangeSearch
from outagefl.execution.cache.unfinished import saved_round
from outagefl.execution.costs import rough_seconds
from outagefl.execution.gpu import devices
from outagefl.execution.provenance.records import metrics_file as metrics_file  # noqa: PLC0414 (released here)
from outagefl.execution.provenance.steps import Step
from outagefl.execution.store.run_folder import is_trained_here
from outagefl.study.expand import canonical_json
from outagefl.study.settings import Settings
from outagefl.study.typed_run import Spec

PER_RUN = ("learning_rate", "schedule")  # training options that may differ between batched runs
RUNTIME_MINUTES = 240  # the time limit that a training job requests from a cluster
# The most estimated training time in one job. It is half the time limit, because estimates hold within a factor of two.
JOB_SECONDS = 60 * RUNTIME_MINUTES / 2
# Snakemake's priorities. Tables and figures have 0, so their short jobs fill the gaps that training leaves.
TRAINING_PRIORITY = 1
RESUMING_PRIORITY = 2  # the jobs of runs that train first lie between these two
DOWNLOAD_PRIORITY = 3
MOST_THREADS = 8  # that a job requests from a cluster; more would gain little and wait longer in the queue


class MissingEntries(dict[str, dict[str, Any]]):
    """Cache entries that a job has to make: each path maps to the fields of its ``PlannedRun`` or ``Step``.

    Rules pass these mappings to their scripts as parameters. The type tells them from the parameters of a user's rules,
    which may have the same names.
    """


@dataclass(frozen=True)
class CacheJob:
    """One job of the rules ``data``, ``scenarios``, ``train`` or ``choice``.

    A search over ranges is a training job whose only entry is the file with the tuned values.

    Attributes:
        name: ``<workflow rule>/<purpose>``, which is the rule's wildcard ``job``.
        entries: All cache entries of the job, as paths relative to the results folder.
        needs: The manifests and downloads that must exist before the job starts.
        missing: The entries that the job has to make, each with the fields of its ``PlannedRun`` or ``Step``.
        priority: Its priority for Snakemake's scheduler.
        can_use_threads: Whether it has runs to train that are faster with several threads on a CPU.
        threads: The cores that it reserves if it trains on a CPU.
    """

    name: str
    entries: list[str]
    needs: list[str]
    missing: dict[str, dict[str, Any]]
    priority: float = 0
    can_use_threads: bool = False
    threads: int = 1

    def missing_in(self, folder: str) -> MissingEntries:
        """Return the missing entries in a cache folder, such as ``results/inputs/partition/``."""
        return MissingEntries(
            {path: self.missing[path] for path in self.missing if _entry_file(path).startswith(folder)}
        )

    def training_inputs(self) -> list[str]:
        """Return the cached files that the missing runs and searches of a training job read."""
        paths: set[str] = set()
        for path, fields in self.missing.items():
            if path.startswith("runs/"):
                paths.update(PlannedRun(**fields).inputs.values())
            else:
                paths.update(RangeSearch.from_json(Step(**fields).params).inputs)
        return sorted(map(_entry_file, paths))


@dataclass(frozen=True)
class Jobs:
    """All cache jobs of a plan.

    Attributes:
        by_name: The jobs by their names.
        maker: For each cached file, the name of the job that makes it. Paths begin with ``results/``.
    """

    by_name: dict[str, CacheJob] = field(default_factory=dict)
    maker: dict[str, str] = field(default_factory=dict)

    def lacks(self, file: str) -> bool:
        """Return whether a cached file, a key of ``maker``, still has to be made."""
        return file in map(_entry_file, self.by_name[self.maker[file]].missing)

    def with_threads(self, places: int, most: int) -> "Jobs":
        """Return these jobs for a cluster, where the training jobs share out the places that they would leave unused.

        Args:
            places: The number of jobs that the workflow may have in the queue. It never asks for more cores than that.
            most: The most cores of one job.
        """
        training = sum(bool(job.missing) for name, job in self.by_name.items() if name.startswith("train/"))
        threads = max(min(places // max(training, 1), most, MOST_THREADS), 1)
        jobs = {name: replace(job, threads=threads) for name, job in self.by_name.items() if job.can_use_threads}
        return replace(self, by_name=self.by_name | jobs)


def missing_parameters(params: Any) -> dict[str, MissingEntries]:
    """Return the parameters of a Snakemake job that hold missing entries, by name. Only cache jobs have any."""
    return {name: value for name, value in params.items() if isinstance(value, MissingEntries)}


def manifest(job: str) -> str:
    """Return the path of the manifest, the only Snakemake output, of the cache job with this name."""
    return f"results/.manifests/{job}.json"


def manifests_of(rule: str) -> str:
    """Return the folder that holds the manifests of a workflow rule."""
    return f"results/.manifests/{rule}/"


def _entry_file(entry: str) -> str:
    """Return the file that represents a cache entry, relative to the working directory."""
    return metrics_file(entry) if entry.startswith("runs/") else f"results/{entry}"


@accepts_mappings(settings=Settings)
def size_of_jobs(settings: Settings) -> int:
    """Return the most runs in one training job.

    ``runs_per_job`` is either a number, or has one number for GPUs and one for CPUs. In the second case the device that
    will train decides.
    """
    size = settings.runs_per_job
    if isinstance(size, int):
        return size
    is_usable = settings.device == "auto" and devices.visible_devices() and not devices.fault_in_new_process()
    return size.gpu if settings.device == "cuda" or is_usable else size.cpu


@accepts_mappings(settings=Settings)
def seconds_of_runs(settings: Settings, plan: Plan) -> dict[str, float]:
    """Return the estimated training time of each run on the configured device, which limits the size of jobs."""
    device = settings.device
    on_gpu = device == "cuda" or (device == "auto" and bool(devices.visible_devices()))
    return rough_seconds(plan, on_gpu, settings.backend)


def plan_jobs(
    plan: Plan, root: Path, runs_per_job: int, seconds: Mapping[str, float] | None = None, first: Sequence[str] = ()
) -> Jobs:
    """Group the entries of a plan into jobs, and find the entries that each job has to make.

    Args:
        plan: The runs, inputs and tuned hyperparameters that the configuration asks for.
        root: The results folder, which holds the cache.
        runs_per_job: The most runs in one training job.
        seconds: The estimated training time of each run. See ``runs_by_job``.
        first: The runs to train before all others, in this order. Only interrupted runs continue earlier.
    """
    entries = input_jobs(plan)
    choices = {path: choice_step(plan, path) for path in plan.choices}
    entries |= {step.name: [path] for path, step in choices.items()}
    own = [path for path in plan.runs if path not in plan.reuse.taken]
    entries |= named_batches(plan, runs_by_job(plan, own, runs_per_job, seconds, first))
    # The jobs of reused runs only write their manifests, so few are enough.
    reused = [path for path in plan.runs if path in plan.reuse.taken]
    for paths in runs_by_job(plan, reused, len(reused)) if reused else ():
        entries[f"train/reused-{short_hash(sorted(paths))}"] = paths
    entries |= {f"train/search-{Path(path).stem}": [path] for path in plan.searches}
    owner = {path: name for name, paths in entries.items() for path in paths}

    steps = {path: input_step(plan, path) for path in plan.inputs}
    steps |= {path: step for path, step in choices.items() if path not in plan.reuse.taken}
    lacking = {path: vars(step) for path, step in steps.items() if not is_cached(step, root)}
    finished = plan.finished(root)
    runs = {path: vars(run) for path, run in plan.runs.items() if path not in finished}
    wanted = plan.inputs_of_runs(runs) | plan.choices.keys()
    searches = {path: search_step(plan, path) for path in plan.searches.keys() - plan.reuse.taken.keys()}
    unfinished = {path: vars(step) for path, step in searches.items() if not _is_search_finished(step, path, root)}
    wanted |= plan.inputs_of_searches(unfinished)
    missing = runs | unfinished | {path: step for path, step in lacking.items() if path in wanted}
    jobs = [_cache_job(plan, name, paths, owner, missing) for name, paths in entries.items()]

    # An input that no missing run needs gets a job of its own, which runs only for a description or an explicit target.
    # Its source may no longer be available.
    on_request = {path: f"{owner[path]}-{short_hash(path)}" for path in lacking if path not in wanted}
    owner |= on_request
    jobs += [_cache_job(plan, name, [path], owner, lacking) for path, name in on_request.items()]
    by_name = {job.name: job for job in _with_priorities(jobs, _ranks(first), root)}
    return Jobs(by_name, {_entry_file(path): name for path, name in owner.items()})


def _ranks(runs: Iterable[str]) -> dict[str, int]:
    """Number runs from 0. A run that is listed twice keeps its first place."""
    return {path: rank for rank, path in enumerate(dict.fromkeys(runs))}


def _with_priorities(jobs: Sequence[CacheJob], ranks: Mapping[str, int], root: Path) -> list[CacheJob]:
    """Give each training job its priority, and every job at least the priority of the jobs that wait for it.

    Otherwise an urgent job would wait for its scenarios until no other training job is ready.
    """
    by_manifest = {manifest(job.name): job for job in jobs}
    priorities: dict[str, float] = {}

    def raise_to(job: CacheJob, priority: float) -> None:
        if priority > priorities.get(job.name, 0):
            priorities[job.name] = priority
            for need in by_manifest.keys() & job.needs:
                raise_to(by_manifest[need], priority)

    for job in jobs:
        if job.name.startswith("train/"):
            raise_to(job, _training_priority(job, ranks, root))
    return [replace(job, priority=priorities.get(job.name, 0)) for job in jobs]


def _training_priority(job: CacheJob, ranks: Mapping[str, int], root: Path) -> float:
    if any(saved_round(root, path) for path in job.missing):
        return RESUMING_PRIORITY
    best = min((ranks[path] for path in job.missing if path in ranks), default=len(ranks))
    return TRAINING_PRIORITY + (len(ranks) - best) / (len(ranks) + 1)


def is_cached(step: Step, root: Path) -> bool:
    """Return whether the results folder ``root`` holds the output of a step and its record."""
    return all((root / Path(path).relative_to("results")).exists() for path in (step.output["file"], step.record_file))


def _is_search_finished(step: Step, path: str, root: Path) -> bool:
    """Return whether a search has stored its tuned values and all its trials are still cached."""
    if not is_cached(step, root):
        return False
    try:
        runs = json.loads((root / path).read_bytes())["runs"]
    except (ValueError, KeyError, TypeError):
        return False
    return all(is_trained_here(root / run) for run in runs)


def _cache_job(
    plan: Plan, name: str, entries: list[str], owner: Mapping[str, str], missing: Mapping[str, Any]
) -> CacheJob:
    read: set[str] = set()
    downloads = []
    for path in entries:
        if path in plan.runs:
            read.update(plan.runs[path].inputs.values())
        elif path in plan.choices:
            read.update(plan.choices[path].runs)
        elif path in plan.searches:
            read.update(plan.searches[path].inputs)
        elif source := plan.inputs[path].source:  # a download may be deleted once it has been read
            downloads += [file for file in plan.sources[source].downloads if path in missing or Path(file).exists()]
        else:
            read.update(plan.inputs[path].needs.values())
    before = sorted({owner[path] for path in read} - {name})
    lacking = {path: missing[path] for path in entries if path in missing}
    trained = [plan.runs[path] for path in lacking if path in plan.runs]
    trained += [plan.searches[path].first[0] for path in lacking if path in plan.searches]
    needs = [*map(manifest, before), *downloads]
    return CacheJob(name, sorted(entries), needs, lacking, can_use_threads=any(map(can_use_threads, trained)))


def can_use_threads(run: PlannedRun) -> bool:
    """Return whether a run trains several clients at once on a CPU. The asynchronous engine trains one at a time."""
    return bool(run.spec["engine"] != "events")


def batching_key(spec: Spec) -> str:
    """Return a run's batching key. Runs with equal keys can train together on a GPU, as one stack of client models.

    Such runs have the same engine, data set, network and training options, apart from ``PER_RUN``.
    ``simulation/training/pack.py`` trains them.
    """
    training = {option: value for option, value in spec["training"].items() if option not in PER_RUN}
    return canonical_json([spec["engine"], spec["dataset"], spec["model"], training])


def runs_by_job(
    plan: Plan, missing: Iterable[str], size: int, seconds: Mapping[str, float] | None = None, first: Sequence[str] = ()
) -> list[list[str]]:
    """Split runs into training jobs.

    The runs of a job use one data set. Runs that can be batched are adjacent, in the order of their seeds. All runs of
    a job belong to the same experiments, so that editing one experiment does not make another one out of date.
    Validation runs get separate jobs, so that tuning waits for no other run. So do the runs that wait for a tuned
    hyperparameter.

    Args:
        plan: The plan that contains the runs.
        missing: The paths of the runs to split.
        size: The most runs in one job.
        seconds: The estimated training time of each run. If given, a job with several runs takes at most
            ``JOB_SECONDS``.
        first: The runs to train before all others. They get separate jobs, and keep this order instead of that of
            their seeds.

    Returns:
        The paths of the runs of each job.
    """
    users = _experiments_by_run(plan)
    ranks = _ranks(first)
    groups: dict[tuple[object, ...], list[str]] = {}
    for path in missing:
        run = plan.runs[path]
        key = (run.spec["study"], run.inputs["dataset"], frozenset(users.get(path, ())), "choice" in run.inputs)
        groups.setdefault((*key, path in ranks), []).append(path)
    order: dict[str, int] = {}  # the rank of each batching key, in the order of the plan
    for group in groups.values():
        group.sort(key=lambda path: (ranks.get(path, 0), plan.runs[path].spec["seed"]))
        group.sort(key=lambda path: order.setdefault(batching_key(plan.runs[path].spec), len(order)))
    return [job for group in groups.values() for job in _split_into_jobs(group, size, seconds or {})]


def _split_into_jobs(runs: Iterable[str], size: int, seconds: Mapping[str, float]) -> Iterator[list[str]]:
    job: list[str] = []
    total = 0.0
    for path in runs:
        cost = seconds.get(path, 0)
        if job and (len(job) == size or total + cost > JOB_SECONDS):
            yield job
            job = []
            total = 0
        job.append(path)
        total += cost
    yield job


def _experiments_by_run(plan: Plan) -> dict[str, set[str]]:
    """Map each run to the experiments that contain it, and validation runs to ``choice``.

    Runs that only interim analyses request are left out.
    """
    users: dict[str, set[str]] = {path: {"choice"} for choice in plan.choices.values() for path in choice.runs}
    for name, experiment in plan.experiments.items():
        for path, _ in experiment.members:
            users.setdefault(path, set()).add(name)
    return users


def input_jobs(plan: Plan) -> dict[str, list[str]]:
    """Map the name of each ``data`` and ``scenarios`` job to the inputs that it makes.

    Every source gets its own job. Scenarios share a job if the same experiments use them. An experiment that uses an
    input also uses its dependencies, so two jobs never wait for each other.
    """
    users: dict[str, set[str]] = {path: set() for path in plan.inputs}
    runs_by_users: dict[frozenset[str], list[str]] = {}
    for run, experiments in _experiments_by_run(plan).items():
        runs_by_users.setdefault(frozenset(experiments), []).append(run)
    for names, runs in runs_by_users.items():
        for path in plan.inputs_of_runs(runs):
            users[path] |= names
    for path in plan.inputs_of_searches(plan.searches):
        users[path].add("choice")
    groups: dict[object, list[str]] = {}
    for path, planned in plan.inputs.items():  # the plan lists every input after its dependencies
        groups.setdefault(path if planned.source else frozenset(users[path]), []).append(path)
    jobs = {}
    for paths in groups.values():
        source = plan.inputs[paths[0]].source
        name = f"data/{source}-" if source else "scenarios/"
        jobs[name + short_hash(sorted(paths))] = paths
    return jobs


def input_step(plan: Plan, path: str) -> Step:
    """Return the step that makes the input at ``path``, such as a data set, partition, graph or trace."""
    planned = plan.inputs[path]
    source = plan.sources[planned.source] if planned.source else None
    files: dict[str, str | list[str]] = {name: f"results/{need}" for name, need in planned.needs.items()}
    if source and source.paths:
        files["source"] = list(map(str, source.paths))
    downloads = source.downloads if source else {}
    params = {
        "what": planned.what,
        "spec": planned.spec,
        "checksums": {name: file["checksum"] for name, file in downloads.items()},
        "code": step_code(input_modules(planned)),
    }
    members = {name: file["members"] for name, file in downloads.items() if "members" in file}
    if members:
        params["members"] = members
    return Step(f"input/{path.removeprefix('inputs/')}", {"file": f"results/{path}"}, files, params)


def choice_step(plan: Plan, path: str) -> Step:
    """Return the step that picks the tuned hyperparameter at ``path`` from its validation runs."""
    choice = plan.choices[path]
    params = {"settings": choice.settings, "runs": choice.runs, "code": step_code(CHOICE_MODULES)}
    name = path.replace("choices/", "choice/").removesuffix(".json")
    return Step(name, {"file": f"results/{path}"}, {"runs": list(map(metrics_file, choice.runs))}, params)


def search_step(plan: Plan, path: str) -> Step:
    """Return the step that tunes values by a search over ranges.

    The step has no inputs yet, because its trials are known only when the search ends.
    """
    params = {**asdict(plan.searches[path]), "code": step_code(SEARCH_MODULES)}
    name = path.replace("choices/", "choice/").removesuffix(".json")
    return Step(name, {"file": f"results/{path}"}, {}, params)


def require_sources(plan: Plan, root: Path) -> None:
    """Check that the inputs which the cache in ``root`` lacks can be made without a download.

    Inputs that only finished runs have read are not made again, and so need no source.

    Raises:
        DataError: Source files are missing. The message names all of them.
    """
    finished = plan.finished(root)
    searches = plan.searches.keys() - plan.reuse.taken.keys()
    to_train = plan.inputs_of_runs(plan.runs.keys() - finished) | plan.inputs_of_searches(searches)
    wanted = (plan.inputs.keys() - plan.inputs_of_runs(finished)) | to_train
    unprepared = [plan.inputs[path] for path in wanted if not (root / path).exists()]
    needed = {planned.source for planned in unprepared if planned.source}
    missing = []
    for name in sorted(needed):
        absent = [str(path) for path in plan.sources[name].paths if not path.exists()]
        if absent:
            missing.append(f"{name}: {', '.join(absent)}")
    if missing:
        files = "; ".join(missing)
        raise DataError(
            f"config: offline: true forbids downloading the missing files ({files}); put the files there (their URLs "
            "are in config/sources.yaml), give copies that you have with --local SOURCE=PATH or the key `local` "
            "(forms: docs/reference/data.md), or set offline to false"
        )
