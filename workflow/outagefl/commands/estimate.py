"""Estimate the time, memory and downloads of the remaining work and of the whole workflow.

The command downloads and trains nothing. It computes the duration of a run from two measured times:

    seconds = (training steps × step_ms + evaluated images × image_ms) / 1000

These come from results/costs.yaml if `outagefl costs` has measured this machine, and otherwise from config/costs.yaml.
"""

import argparse
import json
import os
import sys
from collections import Counter
from collections.abc import Hashable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.commands.common.arguments import RESULTS, add_config, add_cores, format_bytes, given_settings, show
from outagefl.conversion import accepts_mappings
from outagefl.errors import ConfigError
from outagefl.execution.cache.jobs import input_jobs, runs_by_job, seconds_of_runs, size_of_jobs
from outagefl.execution.cache.plan import Plan, is_finished
from outagefl.execution.cache.unfinished import share_left
from outagefl.execution.costs import (
    COSTS,
    LABEL_MIX_ONLINE,
    MEASURED,
    MODELS,
    PHONES_ONLINE,
    Costs,
    data_bytes,
    network,
    online_share,
    published_images,
    recorded_costs,
)
from outagefl.execution.disk_use import input_bytes, run_bytes
from outagefl.execution.project import Project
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
    plan = project.plan()
    for note in project.notes(plan):
        print(f"outagefl: note: {note}", file=sys.stderr)
    show(json.dumps(summary(settings, plan, cores), indent=2) if arguments.json else estimate(settings, plan, cores))
    return 0


def count_cores(cores: str) -> int:
    """The number of cores that ``all`` or a number stands for; ConfigError for anything else."""
    available = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    count = available if cores == "all" else int(cores) if cores.isdecimal() else 0
    if not count:
        raise ConfigError(f"--cores {cores}: expected all or a number above 0")
    return count


@accepts_mappings(settings=Settings)
def estimate(settings: Settings, plan: Plan, cores: int) -> str:
    """The costs of all that is missing, and of everything where that is more, as tables with notes."""
    costs = _costs_of_all(plan, settings.device)
    on_gpu = costs.device == "cuda"
    missing, everything = _missing_and_everything(settings, plan, costs)
    where = "one GPU" if on_gpu else f"{cores} core{'s' * (cores > 1)}"
    wall_seconds = missing["seconds"]["all"] / (1 if on_gpu else min(cores, max(missing["jobs"]["all"], 1)))
    if plan.searches:  # the trials of a search follow each other, however many cores there are
        wall_seconds = max(wall_seconds, missing["longest"]["all"])
    lines = [f"What is missing at scale {settings.scale}:\n", f"{_table(missing, on_gpu)}\n"]
    if missing["seconds"]["all"] < everything["seconds"]["all"]:
        lines += ["Everything, including what is finished:\n", f"{_table(everything, on_gpu)}\n"]
    lines += [
        f"Wall time of training on {where}: about {duration(wall_seconds)}, within a factor of two.",
        "Inputs, theory checks, tables and figures take additional minutes.",
    ]
    if plan.searches:
        lines.append(
            "The estimate assumes that each unfinished tuning search uses its whole budget; a search may end much "
            "earlier."
        )
    unmade = [made for path, made in plan.inputs.items() if made.source and not (RESULTS / path).exists()]
    if downloads := [f"{name} {format_bytes(count)}" for name, count in missing_downloads(plan).items()]:
        prepared = sum(data_bytes(published_images(plan, made.spec)) for made in unmade if made.what == "dataset")
        lines.append(f"Downloads (an upper bound where no size is published): {', '.join(downloads)}.")
        lines.append(f"Prepared data sets take another {format_bytes(prepared)} of disk space.")
    measured = f"{costs.section['device']}, torch {costs.section['torch']}, {costs.section['date']} ({costs.file})"
    lines.append(f"Times were measured on {measured}; `outagefl costs` measures them on this machine.")
    if not on_gpu:
        lines.append("GPU times are unknown until `outagefl costs --device cuda` has been run on a GPU at this scale.")
    return "\n".join(lines)


@accepts_mappings(settings=Settings)
def summary(settings: Settings, plan: Plan, cores: int) -> dict[str, Any]:
    """Return the estimate as JSON.

    ``missing`` and ``everything`` have a part for each study, one for the ``other jobs``, which train nothing, and the
    total ``in all``. Times are by device, and null for the device that they were not estimated for. ``at_most_runs``
    counts the tuning trials that are included although their search may end before them.
    """
    costs = _costs_of_all(plan, settings.device)
    missing, everything = _missing_and_everything(settings, plan, costs)

    def parts(table: pd.DataFrame, *, only_missing: bool) -> dict[Any, Any]:
        rows = table.to_dict("index")
        training = rows.pop("all")
        other = dict.fromkeys(training, 0) | _other_jobs(settings, plan, costs, only_missing=only_missing)
        total = {key: (max if key == "longest" else sum)((training[key], other[key])) for key in training}
        rows |= {"other jobs": other, "in all": total}
        for row in rows.values():
            for key in ("seconds", "longest"):
                row[key] = {"cpu": None, "cuda": None, costs.device: float(row[key])}
            row["memory_mb"] = round(row["memory_mb"])
        return rows

    return {
        "scale": settings.scale,
        "downloads": missing_downloads(plan),
        "recorded": {costs.device: f"{costs.section['device']} ({costs.file})"},
        "missing": parts(missing, only_missing=True),
        "everything": parts(everything, only_missing=False),
        "device": costs.device,
        "cores": cores,
    }


def _other_jobs(settings: Settings, plan: Plan, costs: Costs, *, only_missing: bool) -> dict[Hashable, Any]:
    """Return the costs of the jobs for inputs, theory, tables and figures. Only the start of each job is timed."""

    def counts(path: str) -> bool:
        return not only_missing or not (RESULTS / path).exists()

    scale = settings.scale
    experiments = [
        experiment
        for name, experiment in plan.experiments.items()
        if counts(f"{scale}/{name}/comparisons.csv") or any(counts(run) for run, _ in experiment.members)
    ]
    outputs = sum(len(each.analysis.get(key, [])) for each in experiments for key in ("figures", "tables"))
    checks = [f"{name}/theory/{check}" for name, study in settings.study_settings.items() for check in study.theory]
    jobs = (
        sum(any(map(counts, paths)) for paths in input_jobs(plan).values())
        + sum(map(counts, plan.choices))
        + sum(counts(f"{scale}/{check}.csv") for check in checks)
        + outputs
        + JOBS_PER_EXPERIMENT * len(experiments)
        + JOBS_PER_SCALE * (bool(experiments) or counts(f"{scale}/report.html"))
    )
    start = costs.section["job_s"]
    disk = sum(input_bytes(plan, path) for path in plan.inputs if counts(path))
    return {"jobs": jobs, "seconds": jobs * start, "longest": start if jobs else 0, "disk_bytes": disk}


def _costs_of_all(plan: Plan, device: str) -> Costs:
    """The costs measured here or, where they lack some network of the plan, the packaged ones."""
    preferred = recorded_costs(device)
    for kind, files in ((preferred.device, COSTS), ("cpu", COSTS), ("cpu", COSTS[1:])):
        with suppress(ConfigError):
            costs = Costs(kind, files)
            for run in plan.runs.values():
                costs.of(network(run.settings, published_images(plan, run.spec)))
            return costs
    return preferred  # which names what is missing


def _missing_and_everything(settings: Settings, plan: Plan, costs: Costs) -> list[pd.DataFrame]:
    """The ``totals`` of the unfinished runs, and those of all runs."""
    unfinished = [path for path in plan.runs if not is_finished(RESULTS / path)]
    seconds = seconds_of_runs(settings, plan)
    missing_jobs = runs_by_job(plan, unfinished, size_of_jobs(settings), seconds)
    all_jobs = runs_by_job(plan, plan.runs, size_of_jobs(settings), seconds)
    # A search with ranges is one job. Its first run stands in for each of its runs, most of which are not known yet.
    runs = dict(plan.runs)
    uncertain: Counter[str] = Counter()  # by study, the runs of trials that a search may not need
    for path, search in plan.searches.items():
        state = progress(path, search, RESULTS)
        runs[path] = search.first[0]
        uncertain.update(dict.fromkeys((runs[path].spec["study"], "all"), state.further))
        all_jobs.append([path] * (len(state.runs) + state.further))
        if left := state.left(RESULTS):
            missing_jobs.append([path] * left)
    run_costs = {path: costs.run(run.settings, published_images(plan, run.spec)) for path, run in runs.items()}
    with_trials = replace(plan, runs=runs)
    for path, run in runs.items():
        run_costs[path]["disk_bytes"] = run_bytes(run.settings)
    remaining = {path: dict(cost) for path, cost in run_costs.items()}
    for path in unfinished:
        remaining[path]["seconds"] *= share_left(RESULTS, path, runs[path])
    start = costs.section["job_s"]
    tables = [totals(with_trials, missing_jobs, remaining, start), totals(with_trials, all_jobs, run_costs, start)]
    return [table.assign(at_most_runs=[uncertain[name] for name in table.index]) for table in tables]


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


def _table(costs: pd.DataFrame, on_gpu: bool) -> str:
    columns = {
        "runs": costs["runs"].map("{:,}".format),
        "jobs": costs["jobs"].map("{:,}".format),
        "GPU time" if on_gpu else "CPU time": costs["seconds"].map(duration),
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


def duration(seconds: float) -> str:
    """Seconds, minutes, hours or days with two digits."""
    for unit, length, most in (("s", 1, 60), ("min", 60, 90), ("h", 3600, 72)):
        if seconds < most * length:
            return f"{seconds / length:.2g} {unit}" if seconds < 99.5 * length else f"{seconds / length:.0f} {unit}"
    return f"{seconds / 86400:,.0f} days"
