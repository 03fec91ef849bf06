"""Estimate the time, memory, disk space and downloads of the remaining work and of the whole workflow.

The command downloads nothing. It computes the duration of a run from two measured times:

    seconds = (training steps × step_ms + evaluated images × image_ms) / 1000

These come from results/costs.yaml if `outagefl costs` has measured this machine, and otherwise from config/costs.yaml.
If neither file covers a run, as with your own data, network or plug-ins, the command times a few of its rounds on the
CPU and stores the result in results/costs.yaml.

With `--device cuda` it gives GPU hours, also on a machine without a GPU. Until `outagefl doctor` or `outagefl costs`
has measured a GPU, they are modelled from each network's operations, for an H200 and an A100. No real GPU has confirmed
that model, so the command also gives the range to plan for.

With the `--profile` of a cluster, each job has its own GPU, and the command counts the jobs that outlast their time
limit. It submits nothing.
"""

import argparse
import json
import sys
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from functools import cached_property
from math import inf
from pathlib import Path
from typing import Any

from outagefl.analysis.steps.job_count import count_result_jobs
from outagefl.commands.common.arguments import RESULTS, add_config, add_cores, format_bytes, given_settings, show
from outagefl.commands.common.arguments import count_cores as count_cores  # noqa: PLC0414 (released here)
from outagefl.commands.common.arguments import duration as duration  # noqa: PLC0414
from outagefl.commands.common.cluster_limits import ClusterLimits, cluster_limits
from outagefl.commands.common.missing_sources import without_missing_files
from outagefl.commands.costs import complete_costs, price_for_budget, runs_and_trials
from outagefl.conversion import accepts_mappings
from outagefl.execution.cache.jobs import can_use_threads, input_jobs, runs_by_job, size_of_jobs
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.unfinished import share_left
from outagefl.execution.costs import (
    CostModel,
    RunCost,
    checkpoint_bytes,
    input_bytes,
    trains_on_gpu,
)
from outagefl.execution.gpu.roofline import A100, H200, SHORTFALL, WHY_A_RANGE, Chip
from outagefl.execution.gpu.sharing import MOST_JOBS
from outagefl.execution.project import CONFIG, Project
from outagefl.execution.selection.scope import scope_of
from outagefl.execution.thread_shares import speedup
from outagefl.study.claim_files import claims_by_study
from outagefl.study.folders import StudyLocator
from outagefl.study.settings import Settings


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    add_cores(parser)
    parser.add_argument("--profile", metavar="FOLDER", help="a Snakemake profile, such as the one from `outagefl init`")
    parser.add_argument("--json", action="store_true", help="print the estimate as JSON")
    add_config(parser)


def execute(arguments: argparse.Namespace) -> int:
    """Print the estimate."""
    cores = count_cores(arguments.cores)
    project, cluster = _project_and_cluster(arguments)
    settings = project.resolved
    plan = project.plan()
    if settings.budget:  # it is spent as by `reproduce`, only on data that can be had
        remaining = without_missing_files(project, plan)
        plan = remaining.plan
        for warning in remaining.warnings:
            print(warning, file=sys.stderr)
    if cluster and settings.device == "auto":
        print("outagefl: note: cluster jobs request a GPU only with --device cuda, so CPUs are priced", file=sys.stderr)
        settings = settings.model_copy(update={"device": "cpu"})
    complete_costs(settings, plan)
    for note in project.notes(plan):
        print(f"outagefl: note: {note}", file=sys.stderr)
    if arguments.json:
        show(json.dumps(summary(settings, plan, cores, cluster), indent=2))
    else:
        show(estimate(settings, plan, cores, cluster))
    return 0


def _project_and_cluster(arguments: argparse.Namespace) -> tuple[Project, ClusterLimits | None]:
    """Resolve the project as `reproduce` does, and read the limits of the cluster that a profile names."""
    if not getattr(arguments, "profile", None):  # programs may build their own arguments
        project = Project.resolve(given_settings(arguments))
        price_for_budget(project)
        return project, None
    from outagefl.commands.common.launch import prepare  # noqa: PLC0415 (most calls have no profile)

    launch = prepare(argparse.Namespace(**vars(arguments), options=[]))
    assert launch.parsed is not None
    on_gpu = launch.project.resolved.device == "cuda"
    return launch.project, cluster_limits(launch.parsed, arguments.profile, on_gpu)


@dataclass(frozen=True)
class _Total:
    """The costs of one or more jobs. ``longest`` and ``memory_mb`` are those of a single job."""

    runs: int = 0
    jobs: int = 0
    seconds: float = 0.0
    longest: float = 0.0
    memory_mb: float = 0.0
    disk_bytes: int = 0

    def __add__(self, other: "_Total") -> "_Total":
        return _Total(
            runs=self.runs + other.runs,
            jobs=self.jobs + other.jobs,
            seconds=self.seconds + other.seconds,
            longest=max(self.longest, other.longest),
            memory_mb=max(self.memory_mb, other.memory_mb),
            disk_bytes=self.disk_bytes + other.disk_bytes,
        )


def _by_study(
    runs: Mapping[str, PlannedRun], jobs: Iterable[Sequence[str]], costs: Mapping[str, _Total], start: float
) -> dict[str, _Total]:
    """Add up the ``costs`` of runs in jobs, for each study and for ``all``. A job trains after ``start`` seconds."""
    rows = dict.fromkeys([*(run.spec["study"] for run in runs.values()), "all"], _Total())
    for job in jobs:
        total = sum((costs[path] for path in job), _Total(jobs=1, seconds=start))
        for name in (runs[job[0]].spec["study"], "all"):
            rows[name] += replace(total, longest=total.seconds)
    return rows


@dataclass(frozen=True)
class _Price:
    """The time of the missing jobs on one kind of GPU, in seconds. Pairs are the ends of the range to plan for."""

    gpu: str
    jobs_per_gpu: int
    seconds: float
    likely_seconds: tuple[float, ...]
    likely_longest: tuple[float, ...]
    likely_jobs_over_limit: tuple[int, ...] | None


class _Work:
    """The training jobs of a plan, what is left of them, and what they cost.

    Attributes:
        model: The cost model.
        origins: Where the measured times come from.
        modelled: The number of runs whose time is modelled.
        uncertain: By study, the runs of trials that a search may not need.
        cluster: The limits of the cluster that trains, if one does.
        sharing: The number of jobs that share a modelled GPU.
    """

    def __init__(self, settings: Settings, plan: Plan, cluster: ClusterLimits | None = None) -> None:
        self._settings, self._plan = settings, plan
        self.cluster = cluster
        self.sharing = 1 if cluster else MOST_JOBS
        self.model = CostModel(plan, trains_on_gpu(settings.device), backend=settings.backend)
        self._runs = runs_and_trials(plan)
        self._costs = {path: self.model.of(run) for path, run in self._runs.items()}
        self.origins = list(dict.fromkeys(cost.origin for cost in self._costs.values() if cost.origin))
        self.modelled = sum(not cost.origin for cost in self._costs.values())
        unfinished = [path for path in plan.runs if not plan.has(path, RESULTS)]
        self._left = {path: share_left(RESULTS, path, plan.runs[path]) for path in unfinished}
        size = size_of_jobs(settings)
        seconds = {path: cost.seconds(1) for path, cost in self._costs.items()}  # the ``unshared_seconds``
        self._missing_jobs = runs_by_job(plan, unfinished, size, seconds)
        self._all_jobs = runs_by_job(plan, plan.runs, size, seconds)
        self.uncertain: Counter[str] = Counter()
        # A search with ranges is one job. Its first run stands in for each of its runs, most of which are not known.
        for path, search in plan.searches.items():
            from outagefl.execution.training.search_job import progress  # noqa: PLC0415 (pandas takes a second)

            root = plan.reuse.taken[path].root if path in plan.reuse.taken else RESULTS
            state = progress(path, search, root)
            self.uncertain.update(dict.fromkeys((search.first[0].spec["study"], "in all"), state.further))
            self._all_jobs.append([path] * (len(state.runs) + state.further))
            left = 0 if path in plan.reuse.taken else state.left(root)  # a store may lack the runs of its trials
            if left:
                self._missing_jobs.append([path] * left)

    @property
    def caveat(self) -> str:
        """The sentence that says which times are modelled."""
        some = f" of {self.modelled:,} of the {len(self._runs):,} runs" if self.origins else ""
        return f"The GPU times{some} are modelled for an NVIDIA {self.model.chip.name}, not measured. {WHY_A_RANGE}"

    def missing(self, sharing: int | None = None) -> dict[str, _Total]:
        """The costs of the unfinished runs by study, if so many jobs are ``sharing`` a modelled GPU."""
        return self._totals(self._missing_jobs, self._left, sharing or self.sharing)

    def everything(self, sharing: int | None = None) -> dict[str, _Total]:
        """The costs of all runs by study, if so many jobs are ``sharing`` a modelled GPU."""
        return self._totals(self._all_jobs, {}, sharing or self.sharing)

    def job_seconds(self, sharing: int = 1, factor: float = 1, chip: Chip = H200) -> list[float]:
        """The time of each missing job, if modelled runs take ``factor`` times as long as the model says for a chip."""
        costs = self._costs if chip is self.model.chip else self._costs_on_a100
        seconds = {}
        for path, cost in costs.items():
            left = cost.seconds(sharing) * self._left.get(path, 1)
            seconds[path] = left if cost.origin else left * factor
        start = self._start_seconds(sharing)
        return [start + sum(seconds[path] for path in job) for job in self._missing_jobs]

    @cached_property
    def _costs_on_a100(self) -> dict[str, RunCost]:
        model = CostModel(self._plan, on_gpu=True, chip=A100, backend=self._settings.backend)
        return {path: model.of(run) for path, run in self._runs.items()}

    def jobs_over_limit(self, seconds: Iterable[float]) -> int:
        """How many jobs with these times outlast the cluster's time limit."""
        limit = 60 * self.cluster.minutes if self.cluster else inf
        return sum(each > limit for each in seconds)

    def prices(self) -> list[_Price]:
        """The price of the missing jobs on each modelled GPU, shared unless a cluster trains, and unshared."""
        ways = [1] if self.cluster else [MOST_JOBS, 1]
        return [self._price(chip, sharing) for chip in (H200, A100) for sharing in ways]

    def _price(self, chip: Chip, sharing: int) -> _Price:
        ends = [self.job_seconds(sharing, factor, chip) for factor in SHORTFALL]
        return _Price(
            gpu=chip.name,
            jobs_per_gpu=sharing,
            seconds=sum(self.job_seconds(sharing, chip=chip)),
            likely_seconds=tuple(map(sum, ends)),
            likely_longest=tuple(max(jobs, default=0.0) for jobs in ends),
            likely_jobs_over_limit=tuple(map(self.jobs_over_limit, ends)) if self.cluster else None,
        )

    def checkpoint_bytes(self, cores: int) -> int:
        """The most disk space that the checkpoints of the missing runs take, as `outagefl doctor` counts it."""
        jobs = self.cluster.jobs if self.cluster else cores
        together = size_of_jobs(self._settings) if self.model.device == "cuda" else 1
        missing = {path for job in self._missing_jobs for path in job}
        return checkpoint_bytes([self._costs[path] for path in missing], at_once=jobs * together)

    def _start_seconds(self, sharing: int) -> float:
        """The time that the start of a job costs. While one job starts, the others use a shared GPU."""
        return self.model.job_seconds / (sharing if self.modelled else 1)

    def cpu_wall_seconds(self, cores: int) -> float:
        """The time in which so many cores train the unfinished runs. Cores without a job go to the threads of runs."""
        threaded = [job for job in self._missing_jobs if can_use_threads(self._runs[job[0]])]
        serial = [job for job in self._missing_jobs if not can_use_threads(self._runs[job[0]])]
        of_threaded, of_serial = (self._totals(jobs, self._left, 1)["all"] for jobs in (threaded, serial))
        threads = max(cores / max(len(threaded), 1), 1)
        core_seconds = of_serial.seconds + of_threaded.seconds * threads / speedup(threads)
        return max(core_seconds / cores, of_serial.longest, of_threaded.longest / speedup(cores))

    def _totals(self, jobs: Sequence[Sequence[str]], shares: Mapping[str, float], sharing: int) -> dict[str, _Total]:
        costs = {}
        for path, cost in self._costs.items():
            seconds = cost.seconds(sharing) * shares.get(path, 1)
            costs[path] = _Total(runs=1, seconds=seconds, memory_mb=cost.memory_mb, disk_bytes=cost.disk_bytes)
        return _by_study(self._runs, jobs, costs, self._start_seconds(sharing))


@accepts_mappings(settings=Settings)
def estimate(settings: Settings, plan: Plan, cores: int, cluster: ClusterLimits | None = None) -> str:
    """The costs of all that is missing, and of everything where that is more, as tables with notes."""
    work = _Work(settings, plan, cluster)
    on_gpu = work.model.device == "cuda"
    missing, everything = work.missing(), work.everything()
    heading = "CPU time"
    if on_gpu:
        heading = "modelled GPU time" if work.modelled else "GPU time"
    lines = [f"What is missing at scale {settings.scale}:\n", f"{_table(missing, heading, on_gpu)}\n"]
    if missing["all"].seconds < everything["all"].seconds:
        lines += ["Everything, including what is finished:\n", f"{_table(everything, heading, on_gpu)}\n"]
    if work.modelled:
        lines += [f"{work.caveat} For the missing runs:\n", f"{_table_of_prices(work)}\n"]
    if cluster:
        lines += _cluster_lines(work, cluster)
    elif work.modelled:
        lines += _modelled_wall_times(work, work.model.chip.card.places(settings.jobs_per_gpu))
    else:
        where = "one GPU" if on_gpu else f"{cores} core{'s' * (cores > 1)}"
        wall_seconds = missing["all"].seconds if on_gpu else work.cpu_wall_seconds(cores)
        lines.append(f"Wall time of training on {where}: about {duration(wall_seconds)}, within a factor of two.")
    lines.append("Inputs, theory checks, tables and figures take additional minutes.")
    if plan.searches:
        lines.append(
            "The estimate assumes that each unfinished tuning search uses its whole budget; a search may end much "
            "earlier."
        )
    lines += _download_lines(plan)
    if checkpoints := work.checkpoint_bytes(cores):
        fewer = "A lower `jobs` in the profile" if cluster else "A lower --cores"
        lines.append(
            f"Checkpoints can need up to {format_bytes(checkpoints)} while runs train. {fewer} reduces that, and "
            "--directory moves them, with the results, to another file system."
        )
    if work.origins:
        lines.append(f"Times were measured on {' and on '.join(work.origins)}.")
    if cluster:
        lines.append("`outagefl doctor` with the same flags measures the times on a node of the cluster.")
    elif on_gpu:
        lines.append("`outagefl costs --device cuda` with the same flags measures the times on your GPU.")
    else:
        lines.append("`outagefl costs` measures the times on this machine. `--device cuda` estimates GPU hours.")
    return "\n".join(lines)


def _download_lines(plan: Plan) -> list[str]:
    """Say how much is still to be downloaded, and how much space the data sets made from it take."""
    downloads = [f"{name} {format_bytes(count)}" for name, count in missing_downloads(plan).items()]
    if not downloads:
        return []
    lines = [f"Downloads (an upper bound where no size is published): {', '.join(downloads)}."]
    unmade = [path for path, made in plan.inputs.items() if made.source and not (RESULTS / path).exists()]
    prepared = sum(input_bytes(plan, path) for path in unmade if plan.inputs[path].what == "dataset")
    if prepared:
        lines.append(f"Prepared data sets take another {format_bytes(prepared)} of disk space.")
    return lines


def _modelled_wall_times(work: _Work, places: int) -> list[str]:
    """Say how the time depends on the number of jobs that share a modelled GPU, which has so many ``places``."""
    jobs = max(min(places, work.missing()["all"].jobs), 1)
    ends = []
    for factor in SHORTFALL:
        longest = max(work.job_seconds(factor=factor), default=0.0)
        ends.append(max(sum(work.job_seconds(jobs, factor)), longest))
    return [
        f"The times by study assume that {MOST_JOBS} jobs share each GPU and keep it busy.",
        f"Wall time of training on one {H200.name} with {jobs} job{'s' * (jobs > 1)} at a time: {_time_range(ends)}.",
    ]


def _cluster_lines(work: _Work, cluster: ClusterLimits) -> list[str]:
    """Say how long a cluster trains, and how many of its jobs outlast their time limit."""
    ends = [work.job_seconds(factor=factor) for factor in (SHORTFALL if work.modelled else [1])]
    longest = [max(jobs, default=0.0) for jobs in ends]
    busy = [sum(jobs) / cluster.jobs for jobs in ends]
    wall_time = _time_range(map(max, busy, longest))
    over = [work.jobs_over_limit(jobs) for jobs in ends]
    gpu = H200.name if work.modelled else "GPU"
    own = gpu if work.model.device == "cuda" else "core"
    accuracy = "" if work.modelled else ", within a factor of two"
    lines = [
        f"Wall time of training with one {own} for each job and up to {cluster.jobs:,} at a time, without the wait in "
        f"the queue: {wall_time}{accuracy}.",
        f"The time limit of {duration(60 * cluster.minutes)} is too short for {_range(map(str, over))} of the "
        f"{len(ends[0]):,} jobs. The longest takes {_time_range(longest)}.",
    ]
    if any(over):
        lines.append("Such jobs resume from their checkpoints in further attempts (docs/how_to/cluster.md).")
    return lines


@accepts_mappings(settings=Settings)
def summary(settings: Settings, plan: Plan, cores: int, cluster: ClusterLimits | None = None) -> dict[str, Any]:
    """Return the estimate as JSON.

    ``missing`` and ``everything`` have a part for each study, one for the ``other jobs``, which train nothing, and the
    total ``in all``. Times are by device, and null for the device that they were not estimated for. ``at_most_runs``
    counts the tuning trials that are included although their search may end before them. ``modelled`` is null if all
    times were measured. Otherwise it names the modelled GPU, and gives the times of jobs that do not share it. Its
    ``prices`` have the ranges to plan for. ``cluster`` is null without the profile of a cluster.
    """
    work = _Work(settings, plan, cluster)
    device = work.model.device
    modelled = None
    if work.modelled:
        modelled = {
            "gpu": work.model.chip.name,
            "confirmed": False,
            "note": work.caveat,
            "runs": work.modelled,
            "jobs_per_gpu": work.sharing,
            "factors": SHORTFALL,
            "prices": [asdict(price) for price in work.prices()],
            "seconds_with_one_job_per_gpu": {
                "missing": work.missing(sharing=1)["all"].seconds,
                "everything": work.everything(sharing=1)["all"].seconds,
            },
        }

    limits = None
    if cluster:
        limits = asdict(cluster) | {"jobs_over_limit": work.jobs_over_limit(work.job_seconds())}

    def parts(rows: dict[str, _Total], *, only_missing: bool) -> dict[str, Any]:
        other = _other_jobs(settings, plan, work.model.job_seconds, only_missing=only_missing)
        rows |= {"other jobs": other, "in all": rows.pop("all") + other}
        return {name: part(name, total) for name, total in rows.items()}

    def part(name: str, total: _Total) -> dict[str, Any]:
        row = asdict(total) | {"memory_mb": round(total.memory_mb), "at_most_runs": work.uncertain[name]}
        return row | {key: {"cpu": None, "cuda": None, device: float(row[key])} for key in ("seconds", "longest")}

    return {
        "scale": settings.scale,
        "downloads": missing_downloads(plan),
        "recorded": {device: "; ".join(work.origins)} if work.origins else {},
        "modelled": modelled,
        "cluster": limits,
        "checkpoint_bytes": work.checkpoint_bytes(cores),
        "missing": parts(work.missing(), only_missing=True),
        "everything": parts(work.everything(), only_missing=False),
        "device": device,
        "cores": cores,
    }


def _other_jobs(settings: Settings, plan: Plan, start: float, *, only_missing: bool) -> _Total:
    """Return the costs of the jobs for inputs, theory, tables and figures. Only the start of each job is timed."""

    def is_due(path: Path | str) -> bool:
        return not only_missing or not Path(path).exists()

    checks = {f"{name}/{check}" for name, study in settings.study_settings.items() for check in study.theory}
    if settings.only:
        claims = claims_by_study(settings, StudyLocator.of(settings.content, CONFIG))
        checks &= scope_of(settings.only, settings, claims).checks
    due_inputs = {path for path in plan.inputs if is_due(RESULTS / path)}
    for_inputs = sum(not due_inputs.isdisjoint(paths) for paths in input_jobs(plan).values())
    for_choices = sum(is_due(RESULTS / path) for path in plan.choices)
    jobs = for_inputs + for_choices + count_result_jobs(settings.scale, plan, checks, is_due)
    disk = sum(input_bytes(plan, path) for path in due_inputs)
    return _Total(jobs=jobs, seconds=jobs * start, longest=start if jobs else 0, disk_bytes=disk)


def _table(totals: Mapping[str, _Total], heading: str, on_gpu: bool) -> str:
    rows = [("", "runs", "jobs", heading, "memory a job")]
    for name, total in totals.items():
        time = _gpu_time(total.seconds) if on_gpu else duration(total.seconds)
        rows.append((name, f"{total.runs:,}", f"{total.jobs:,}", time, format_bytes(total.memory_mb * 1e6)))
    return _aligned(rows)


def _table_of_prices(work: _Work) -> str:
    """Tabulate the modelled time of the missing runs, and the range to plan for, by GPU."""
    rows = [["", "modelled", "plan for"]]
    if work.cluster:
        rows[0] += ["longest job", "jobs over the time limit"]
    for price in work.prices():
        use = "one job on each, as on a cluster" if price.jobs_per_gpu == 1 else f"shared by {price.jobs_per_gpu} jobs"
        row = [f"{price.gpu}, {use}", _gpu_time(price.seconds), _time_range(price.likely_seconds)]
        if price.likely_jobs_over_limit:
            row += [_time_range(price.likely_longest), _range(map(str, price.likely_jobs_over_limit))]
        rows.append(row)
    return _aligned(rows, gap="   ")


def _time_range(ends: Iterable[float]) -> str:
    """Give a range of seconds with two digits, since it is known no better."""
    hours = [float(f"{seconds / 3600:.2g}") for seconds in ends]
    return _range(_gpu_time(3600 * each) for each in hours)


def _range(ends: Iterable[str]) -> str:
    """Join the ends of a range, or give one of them if they are equal."""
    return " to ".join(dict.fromkeys(ends))


def _aligned(rows: Sequence[Sequence[str]], gap: str = " ") -> str:
    first, *widths = (max(map(len, column)) for column in zip(*rows, strict=True))
    return "\n".join(gap.join([name.ljust(first), *map(str.rjust, cells, widths)]) for name, *cells in rows)


def missing_downloads(plan: Plan) -> dict[str, int]:
    """The bytes that are still to be downloaded, by source."""
    needed = {made.source for path, made in plan.inputs.items() if made.source and not (RESULTS / path).exists()}
    sizes = {}
    for source in (plan.sources[name] for name in sorted(needed)):
        missing = [file for path, file in source.downloads.items() if not Path(path).exists()]
        sizes[source.name] = sum(file.get("bytes") or file["bytes_at_most"] for file in missing)
    return {name: count for name, count in sizes.items() if count}


def _gpu_time(seconds: float) -> str:
    """A duration in hours at most, the unit in which GPUs are granted."""
    return duration(seconds) if seconds < 10 * 3600 else f"{seconds / 3600:,.0f} h"
