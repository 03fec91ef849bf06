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
import os
import sys
from collections import Counter
from collections.abc import Hashable, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.commands.common.arguments import RESULTS, add_config, add_cores, format_bytes, given_settings, show
from outagefl.commands.common.missing_sources import without_missing_files
from outagefl.commands.costs import measure_unknown, runs_and_trials
from outagefl.conversion import accepts_mappings
from outagefl.errors import ConfigError
from outagefl.execution.cache.jobs import can_use_threads, input_jobs, runs_by_job, size_of_jobs
from outagefl.execution.cache.plan import Plan, is_finished
from outagefl.execution.cache.unfinished import share_left
from outagefl.execution.costs import (
    COSTS,
    LABEL_MIX_ONLINE,
    MEASURED,
    MODELS,
    PHONES_ONLINE,
    CostModel,
    Costs,
    RunCost,
    data_bytes,
    network,
    online_share,
    published_images,
    recorded_costs,
    trains_on_gpu,
)
from outagefl.execution.disk_use import input_bytes, run_bytes
from outagefl.execution.gpu.sharing import MOST_JOBS
from outagefl.execution.project import Project
from outagefl.execution.thread_shares import speedup
from outagefl.execution.training.search_job import progress
from outagefl.study.settings import Settings

JOBS_PER_EXPERIMENT = 2  # its index and its comparisons
JOBS_PER_SCALE = 5  # the configuration, the index of all runs, the findings, the claims and the report

# With the names of the cost model, which programs also import from here.
__all__ = [
    "COSTS",
    "LABEL_MIX_ONLINE",
    "MEASURED",
    "MODELS",
    "PHONES_ONLINE",
    "Costs",
    "add_arguments",
    "count_cores",
    "data_bytes",
    "duration",
    "estimate",
    "execute",
    "network",
    "online_share",
    "published_images",
    "recorded_costs",
    "summary",
    "totals",
]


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
    if settings.budget:  # it chooses among all runs by their costs
        _measure(settings, project.whole_plan())
    plan = project.plan()
    if settings.budget:  # it is spent as by `reproduce`, only on data that can be had
        remaining = without_missing_files(project, plan)
        plan = remaining.plan
        for warning in remaining.warnings:
            print(warning, file=sys.stderr)
    _measure(settings, plan)
    for note in project.notes(plan):
        print(f"outagefl: note: {note}", file=sys.stderr)
    show(json.dumps(summary(settings, plan, cores), indent=2) if arguments.json else estimate(settings, plan, cores))
    return 0


def _measure(settings: Settings, plan: Plan) -> None:
    """Measure the runs that have no recorded cost, and say so."""
    has_measured = False
    for line in measure_unknown(plan, trains_on_gpu(settings.device), settings.backend):
        print(f"outagefl: {line}", file=sys.stderr, flush=True)
        has_measured = True
    if has_measured:
        print(f"outagefl: these runs had no recorded cost; {COSTS[0]} now keeps the measurements", file=sys.stderr)


def count_cores(cores: str) -> int:
    """The number of cores that ``all`` or a number stands for; ConfigError for anything else."""
    available = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    count = available if cores == "all" else int(cores) if cores.isdecimal() else 0
    if not count:
        raise ConfigError(f"--cores {cores}: expected all or a number above 0")
    return count


@dataclass(frozen=True)
class _Prices:
    """The cost model of a plan, and the cost of each run by path. A search has the cost of one of its runs."""

    model: CostModel
    runs: dict[str, RunCost]

    @classmethod
    def of(cls, settings: Settings, plan: Plan) -> "_Prices":
        model = CostModel(plan, trains_on_gpu(settings.device))
        return cls(model, {path: model.of(run) for path, run in runs_and_trials(plan).items()})

    @property
    def origins(self) -> list[str]:
        """Where the measured times come from."""
        return list(dict.fromkeys(cost.origin for cost in self.runs.values() if cost.origin))

    @property
    def modelled(self) -> int:
        """The number of runs whose time is modelled."""
        return sum(not cost.origin for cost in self.runs.values())

    @property
    def caveat(self) -> str:
        """The sentence that says which times are modelled."""
        some = f" of {self.modelled:,} of the {len(self.runs):,} runs" if self.origins else ""
        return (
            f"The GPU times{some} are modelled for an NVIDIA {self.model.chip.name}, not measured. No real GPU has "
            "confirmed the model, and it may be wrong by a factor of two or three."
        )


class _Work:
    """The training jobs of a plan, and what is left of them."""

    def __init__(self, settings: Settings, plan: Plan, prices: _Prices) -> None:
        self._prices = prices
        unfinished = [path for path in plan.runs if not is_finished(RESULTS / path)]
        self._left = {path: share_left(RESULTS, path, plan.runs[path]) for path in unfinished}
        size = size_of_jobs(settings)
        seconds = {path: cost.seconds(1) for path, cost in prices.runs.items()}  # the ``unshared_seconds``
        self._missing_jobs = runs_by_job(plan, unfinished, size, seconds)
        self._all_jobs = runs_by_job(plan, plan.runs, size, seconds)
        # A search with ranges is one job. Its first run stands in for each of its runs, most of which are not known.
        self._plan = replace(plan, runs=runs_and_trials(plan))
        self._disk_bytes = {path: run_bytes(run.settings) for path, run in self._plan.runs.items()}
        self._uncertain: Counter[str] = Counter()  # by study, the runs of trials that a search may not need
        for path, search in plan.searches.items():
            state = progress(path, search, RESULTS)
            self._uncertain.update(dict.fromkeys((search.first[0].spec["study"], "all"), state.further))
            self._all_jobs.append([path] * (len(state.runs) + state.further))
            if left := state.left(RESULTS):
                self._missing_jobs.append([path] * left)

    def missing(self, sharing: int = MOST_JOBS) -> pd.DataFrame:
        """The ``totals`` of the unfinished runs, if so many jobs are ``sharing`` a modelled GPU."""
        return self._totals(self._missing_jobs, self._left, sharing)

    def everything(self, sharing: int = MOST_JOBS) -> pd.DataFrame:
        """The ``totals`` of all runs, if so many jobs are ``sharing`` a modelled GPU."""
        return self._totals(self._all_jobs, {}, sharing)

    def cpu_wall_seconds(self, cores: int) -> float:
        """The time in which so many cores train the unfinished runs. Cores without a job go to the threads of runs."""
        threaded = [job for job in self._missing_jobs if can_use_threads(self._plan.runs[job[0]])]
        serial = [job for job in self._missing_jobs if not can_use_threads(self._plan.runs[job[0]])]
        of_threaded, of_serial = (
            self._totals(jobs, self._left, 1).to_dict("index")["all"] for jobs in (threaded, serial)
        )
        threads = max(cores / max(len(threaded), 1), 1)
        core_seconds = of_serial["seconds"] + of_threaded["seconds"] * threads / speedup(threads)
        return float(max(core_seconds / cores, of_serial["longest"], of_threaded["longest"] / speedup(cores)))

    def _totals(self, jobs: Sequence[Sequence[str]], shares: Mapping[str, float], sharing: int) -> pd.DataFrame:
        run_costs = {
            path: {
                "seconds": cost.seconds(sharing) * shares.get(path, 1),
                "memory_mb": cost.memory_mb,
                "disk_bytes": self._disk_bytes[path],
            }
            for path, cost in self._prices.runs.items()
        }
        # While one job starts, the others use the GPU.
        start = self._prices.model.job_seconds / (sharing if self._prices.modelled else 1)
        table = totals(self._plan, jobs, run_costs, start)
        return table.assign(at_most_runs=[self._uncertain[name] for name in table.index])


@accepts_mappings(settings=Settings)
def estimate(settings: Settings, plan: Plan, cores: int) -> str:
    """The costs of all that is missing, and of everything where that is more, as tables with notes."""
    prices = _Prices.of(settings, plan)
    on_gpu = prices.model.device == "cuda"
    work = _Work(settings, plan, prices)
    missing, everything = work.missing(), work.everything()
    heading = ("modelled GPU time" if prices.modelled else "GPU time") if on_gpu else "CPU time"
    lines = [f"What is missing at scale {settings.scale}:\n", f"{_table(missing, heading, on_gpu)}\n"]
    if missing["seconds"]["all"] < everything["seconds"]["all"]:
        lines += ["Everything, including what is finished:\n", f"{_table(everything, heading, on_gpu)}\n"]
    if prices.modelled:
        lines += [prices.caveat, *_modelled_wall_times(work, prices.model.chip.card.places(settings.jobs_per_gpu))]
    else:
        where = "one GPU" if on_gpu else f"{cores} core{'s' * (cores > 1)}"
        wall_seconds = missing["seconds"]["all"] if on_gpu else work.cpu_wall_seconds(cores)
        lines.append(f"Wall time of training on {where}: about {duration(wall_seconds)}, within a factor of two.")
    lines.append("Inputs, theory checks, tables and figures take additional minutes.")
    if plan.searches:
        lines.append(
            "The estimate assumes that each unfinished tuning search uses its whole budget; a search may end much "
            "earlier."
        )
    unmade = [path for path, made in plan.inputs.items() if made.source and not (RESULTS / path).exists()]
    if downloads := [f"{name} {format_bytes(count)}" for name, count in missing_downloads(plan).items()]:
        prepared = sum(input_bytes(plan, path) for path in unmade if plan.inputs[path].what == "dataset")
        lines.append(f"Downloads (an upper bound where no size is published): {', '.join(downloads)}.")
        lines.append(f"Prepared data sets take another {format_bytes(prepared)} of disk space.")
    if prices.origins:
        lines.append(f"Times were measured on {' and on '.join(prices.origins)}.")
    if on_gpu:
        lines.append("`outagefl costs --device cuda` with the same flags measures the times on your GPU.")
    else:
        lines.append("`outagefl costs` measures the times on this machine. `--device cuda` estimates GPU hours.")
    return "\n".join(lines)


def _modelled_wall_times(work: _Work, places: int) -> list[str]:
    """Say how the time depends on the number of jobs that share a modelled GPU, which has so many ``places``."""
    unshared = work.missing(sharing=1).to_dict("index")["all"]
    jobs = max(min(places, int(unshared["jobs"])), 1)
    wall_seconds = max(work.missing(sharing=jobs)["seconds"]["all"], unshared["longest"])
    return [
        f"The table assumes that {MOST_JOBS} jobs share each GPU and keep it busy. With one job on each GPU, as on a "
        f"cluster, the missing runs take {_gpu_time(unshared['seconds'])} of GPU time.",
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
    prices = _Prices.of(settings, plan)
    device = prices.model.device
    work = _Work(settings, plan, prices)
    modelled = None
    if prices.modelled:
        modelled = {
            "gpu": prices.model.chip.name,
            "confirmed": False,
            "note": prices.caveat,
            "runs": prices.modelled,
            "jobs_per_gpu": MOST_JOBS,
            "seconds_with_one_job_per_gpu": {
                "missing": float(work.missing(sharing=1)["seconds"]["all"]),
                "everything": float(work.everything(sharing=1)["seconds"]["all"]),
            },
        }

    def parts(table: pd.DataFrame, *, only_missing: bool) -> dict[Any, Any]:
        rows = table.to_dict("index")
        training = rows.pop("all")
        other = dict.fromkeys(training, 0) | _other_jobs(
            settings, plan, prices.model.job_seconds, only_missing=only_missing
        )
        total = {key: (max if key == "longest" else sum)((training[key], other[key])) for key in training}
        rows |= {"other jobs": other, "in all": total}
        for row in rows.values():
            for key in ("seconds", "longest"):
                row[key] = {"cpu": None, "cuda": None, device: float(row[key])}
            row["memory_mb"] = round(row["memory_mb"])
        return rows

    return {
        "scale": settings.scale,
        "downloads": missing_downloads(plan),
        "recorded": {device: "; ".join(prices.origins)} if prices.origins else {},
        "modelled": modelled,
        "missing": parts(work.missing(), only_missing=True),
        "everything": parts(work.everything(), only_missing=False),
        "device": device,
        "cores": cores,
    }


def _other_jobs(settings: Settings, plan: Plan, start: float, *, only_missing: bool) -> dict[Hashable, Any]:
    """Return the costs of the jobs for inputs, theory, tables and figures. Only the start of each job is timed."""

    def counts(path: str) -> bool:
        return not only_missing or not (RESULTS / path).exists()

    scale = settings.scale
    experiments = [
        experiment
        for name, experiment in plan.whole_experiments.items()
        if counts(f"{scale}/{name}/comparisons.csv") or any(counts(run) for run, _ in experiment.members)
    ]
    partial = [each for each in plan.experiments.values() if each.is_partial]  # these get only an index
    indices = sum(any(counts(run) for run, _ in each.members) for each in partial)
    outputs = sum(len(each.analysis.get(key, [])) for each in experiments for key in ("figures", "tables"))
    checks = [f"{name}/theory/{check}" for name, study in settings.study_settings.items() for check in study.theory]
    jobs = (
        sum(any(map(counts, paths)) for paths in input_jobs(plan).values())
        + sum(map(counts, plan.choices))
        + sum(counts(f"{scale}/{check}.csv") for check in checks)
        + outputs
        + indices
        + JOBS_PER_EXPERIMENT * len(experiments)
        + JOBS_PER_SCALE * (bool(experiments or indices) or counts(f"{scale}/report.html"))
    )
    disk = sum(input_bytes(plan, path) for path in plan.inputs if counts(path))
    return {"jobs": jobs, "seconds": jobs * start, "longest": start if jobs else 0, "disk_bytes": disk}


def totals(
    plan: Plan, jobs: Sequence[Sequence[str]], run_costs: Mapping[str, Mapping[str, float]], start: float
) -> pd.DataFrame:
    """The costs of each study and of ``all``, a row each, for runs in jobs; ``start``: seconds until a job trains."""
    rows = {}
    for name in (*dict.fromkeys(run.spec["study"] for run in plan.runs.values()), "all"):
        own_jobs = [job for job in jobs if name in ("all", plan.runs[job[0]].spec["study"])]
        runs = [run_costs[path] for job in own_jobs for path in job]
        rows[name] = {
            "runs": len(runs),
            "jobs": len(own_jobs),
            "seconds": start * len(own_jobs) + sum(run["seconds"] for run in runs),
            "longest": max((start + sum(run_costs[path]["seconds"] for path in job) for job in own_jobs), default=0),
            "memory_mb": max((run["memory_mb"] for run in runs), default=0),
            "disk_bytes": sum(run.get("disk_bytes", 0) for run in runs),
        }
    return pd.DataFrame.from_dict(rows, orient="index")


def _table(costs: pd.DataFrame, heading: str, on_gpu: bool) -> str:
    columns = {
        "runs": costs["runs"].map("{:,}".format),
        "jobs": costs["jobs"].map("{:,}".format),
        heading: costs["seconds"].map(_gpu_time if on_gpu else duration),
        "memory a job": (costs["memory_mb"] * 1e6).map(format_bytes),
    }
    return pd.DataFrame(columns).to_string()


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
