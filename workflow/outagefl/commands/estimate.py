"""Estimate the time, memory and downloads of the remaining work and of the whole workflow.

The command downloads nothing. It computes the duration of a run from two measured times:

    seconds = (training steps × step_ms + evaluated images × image_ms) / 1000

These come from results/costs.yaml if `outagefl costs` has measured this machine, and otherwise from config/costs.yaml.
If neither file covers a run, as with your own data, network or plug-ins, the command times a few of its rounds on the
CPU and stores the result in results/costs.yaml.

With `--device cuda` it gives GPU hours, also on a machine without a GPU. Until `outagefl costs --device cuda` has
measured a GPU, they are modelled for an H200 from each network's operations. No real GPU has confirmed that model.
"""

import argparse
import json
import sys
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import Any

from outagefl.analysis.steps.job_count import count_result_jobs
from outagefl.commands.common.arguments import RESULTS, add_config, add_cores, format_bytes, given_settings, show
from outagefl.commands.common.missing_sources import without_missing_files
from outagefl.commands.costs import complete_costs, price_for_budget, runs_and_trials
from outagefl.conversion import accepts_mappings
from outagefl.errors import ConfigError
from outagefl.execution.cache.jobs import can_use_threads, input_jobs, runs_by_job, size_of_jobs
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.unfinished import share_left
from outagefl.execution.costs import (
    CostModel,
    input_bytes,
    trains_on_gpu,
)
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
    parser.add_argument("--json", action="store_true", help="print the estimate as JSON")
    add_config(parser)


def execute(arguments: argparse.Namespace) -> int:
    """Print the estimate."""
    cores = count_cores(arguments.cores)
    project = Project.resolve(given_settings(arguments))
    settings = project.resolved
    price_for_budget(project)
    plan = project.plan()
    if settings.budget:  # it is spent as by `reproduce`, only on data that can be had
        remaining = without_missing_files(project, plan)
        plan = remaining.plan
        for warning in remaining.warnings:
            print(warning, file=sys.stderr)
    complete_costs(settings, plan)
    for note in project.notes(plan):
        print(f"outagefl: note: {note}", file=sys.stderr)
    show(json.dumps(summary(settings, plan, cores), indent=2) if arguments.json else estimate(settings, plan, cores))
    return 0


def count_cores(cores: str) -> int:
    """The number of cores that ``all`` or a number stands for; ConfigError for anything else."""
    import joblib  # noqa: PLC0415 (slow, and most commands count no cores)

    available: int = joblib.cpu_count()  # it respects the affinity and a container's quota
    if cores == "all":
        return available
    if not cores.isdecimal() or not int(cores):
        raise ConfigError(f"--cores {cores}: expected all or a number above 0")
    return int(cores)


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


class _Work:
    """The training jobs of a plan, what is left of them, and what they cost.

    Attributes:
        model: The cost model.
        origins: Where the measured times come from.
        modelled: The number of runs whose time is modelled.
        uncertain: By study, the runs of trials that a search may not need.
    """

    def __init__(self, settings: Settings, plan: Plan) -> None:
        self.model = CostModel(plan, trains_on_gpu(settings.device))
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
        return (
            f"The GPU times{some} are modelled for an NVIDIA {self.model.chip.name}, not measured. No real GPU has "
            "confirmed the model, and it may be several times too low."
        )

    def missing(self, sharing: int = MOST_JOBS) -> dict[str, _Total]:
        """The costs of the unfinished runs by study, if so many jobs are ``sharing`` a modelled GPU."""
        return self._totals(self._missing_jobs, self._left, sharing)

    def everything(self, sharing: int = MOST_JOBS) -> dict[str, _Total]:
        """The costs of all runs by study, if so many jobs are ``sharing`` a modelled GPU."""
        return self._totals(self._all_jobs, {}, sharing)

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
        # While one job starts, the others use the GPU.
        return _by_study(self._runs, jobs, costs, self.model.job_seconds / (sharing if self.modelled else 1))


@accepts_mappings(settings=Settings)
def estimate(settings: Settings, plan: Plan, cores: int) -> str:
    """The costs of all that is missing, and of everything where that is more, as tables with notes."""
    work = _Work(settings, plan)
    on_gpu = work.model.device == "cuda"
    missing, everything = work.missing(), work.everything()
    heading = "CPU time"
    if on_gpu:
        heading = "modelled GPU time" if work.modelled else "GPU time"
    lines = [f"What is missing at scale {settings.scale}:\n", f"{_table(missing, heading, on_gpu)}\n"]
    if missing["all"].seconds < everything["all"].seconds:
        lines += ["Everything, including what is finished:\n", f"{_table(everything, heading, on_gpu)}\n"]
    if work.modelled:
        lines += [work.caveat, *_modelled_wall_times(work, work.model.chip.card.places(settings.jobs_per_gpu))]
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
    if work.origins:
        lines.append(f"Times were measured on {' and on '.join(work.origins)}.")
    if on_gpu:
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
    unshared = work.missing(sharing=1)["all"]
    jobs = max(min(places, unshared.jobs), 1)
    wall_seconds = max(work.missing(sharing=jobs)["all"].seconds, unshared.longest)
    return [
        f"The table assumes that {MOST_JOBS} jobs share each GPU and keep it busy. With one job on each GPU, as on a "
        f"cluster, the missing runs take {_gpu_time(unshared.seconds)} of GPU time.",
        f"Wall time of training on one GPU with {jobs} job{'s' * (jobs > 1)} at a time: "
        f"about {_gpu_time(wall_seconds)}.",
    ]


@accepts_mappings(settings=Settings)
def summary(settings: Settings, plan: Plan, cores: int) -> dict[str, Any]:
    """Return the estimate as JSON.

    ``missing`` and ``everything`` have a part for each study, one for the ``other jobs``, which train nothing, and the
    total ``in all``. Times are by device, and null for the device that they were not estimated for. ``at_most_runs``
    counts the tuning trials that are included although their search may end before them. ``modelled`` is null if all
    times were measured. Otherwise it names the modelled GPU, and gives the times of jobs that do not share it.
    """
    work = _Work(settings, plan)
    device = work.model.device
    modelled = None
    if work.modelled:
        modelled = {
            "gpu": work.model.chip.name,
            "confirmed": False,
            "note": work.caveat,
            "runs": work.modelled,
            "jobs_per_gpu": MOST_JOBS,
            "seconds_with_one_job_per_gpu": {
                "missing": work.missing(sharing=1)["all"].seconds,
                "everything": work.everything(sharing=1)["all"].seconds,
            },
        }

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
    first, *widths = (max(map(len, column)) for column in zip(*rows, strict=True))
    return "\n".join(" ".join([name.ljust(first), *map(str.rjust, cells, widths)]) for name, *cells in rows)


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


def duration(seconds: float) -> str:
    """Seconds, minutes, hours or days with two digits."""
    for unit, length, most in (("s", 1, 60), ("min", 60, 90), ("h", 3600, 72)):
        if seconds < most * length:
            return f"{seconds / length:.2g} {unit}" if seconds < 99.5 * length else f"{seconds / length:.0f} {unit}"
    return f"{seconds / 86400:,.0f} days"
