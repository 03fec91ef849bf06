"""Say what the workflow will cost: time, memory and downloads, of what is missing and of everything.

The time of a run follows from two times that were measured:

    seconds = (training steps × step_ms + evaluated images × image_ms) / 1000

They are in config/costs.yaml or, for this machine, in results/costs.yaml, which `outagefl costs` writes.
Nothing is downloaded, drawn or trained.
"""

import argparse
import json
import os
from collections.abc import Mapping, Sequence
from math import ceil, prod
from pathlib import Path
from statistics import mean
from typing import Any

import pandas as pd

from outagefl import packaged
from outagefl.commands.shared import RESULTS, add_config, add_cores, configured, given_settings, show, size
from outagefl.errors import ConfigError
from outagefl.execution.jobs import runs_by_job, size_of_jobs
from outagefl.execution.plan import Plan, is_finished
from outagefl.study.checks import check
from outagefl.study.config import read_yaml

COSTS = (RESULTS / "costs.yaml", Path("config/costs.yaml"))  # of this machine, of the repository
MEASURED = ("parameters", "step_ms", "image_ms", "memory_mb")  # of a network; its other keys say which one it is

# Shares of clients online that the options of an availability do not tell. Phones: those of the FLASH trace that take
# part in a run of 100 rounds. Label mix: the mean of what the classes contribute, (0.5 + 0.25) / 2.
PHONES_ONLINE, LABEL_MIX_ONLINE = 0.15, 0.375
MODELS = {"gossip": 1, "server": 3, "events": 7}  # held in memory for each client, the optimiser's state included


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    add_cores(parser)
    parser.add_argument("--json", action="store_true", help="print numbers for machines")
    add_config(parser)


def execute(arguments: argparse.Namespace) -> int:
    """Print the estimate."""
    cores = count_cores(arguments.cores)
    settings, plan = configured(given_settings(arguments))
    show(json.dumps(summary(settings, plan, cores), indent=2) if arguments.json else estimate(settings, plan, cores))
    return 0


def count_cores(cores: str) -> int:
    """The number of cores that ``all`` or a number stands for; ConfigError for anything else."""
    available = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    count = available if cores == "all" else int(cores) if cores.isdecimal() else 0
    if not count:
        raise ConfigError(f"--cores {cores}: expected all or a number above 0")
    return count


def online_share(availability: Mapping[str, Any]) -> float:
    """The share of clients that is online in a round, on average; 1 where the options tell nothing."""
    share = 1.0
    match availability:
        case {"mean_on": on, "mean_off": off}:
            share = on / (on + off)
        case {"low": low, "high": high}:
            share = (low + high) / 2
        case {"kind": "trace" | "smartphone"}:
            share = PHONES_ONLINE
        case {"of": placed}:
            share = online_share(placed)
        case {"probability": {"base": base} as dynamics}:
            swing = 1 - dynamics.get("gamma", 0)
            share = base.get("probability", LABEL_MIX_ONLINE) * swing / dynamics.get("groups", 1)
        case {"probability": probability}:
            share = probability
    return share


def work(spec: Mapping[str, Any], images: Mapping[str, Any]) -> tuple[float, float]:
    """The training steps and evaluated images of a run, on average; ``images``: see ``published_images``.

    A client trains in every round in which it is online or, where virtual time passes, at intervals of its own.
    """
    clients, training, evaluation = spec["clients"], spec["training"], spec["evaluation"]
    if spec["engine"] == "events":
        trained = clients * spec["horizon"] * mean(1 / interval for interval in spec["speeds"]["intervals"])
        evaluated = spec["horizon"] / evaluation["every"] * clients * (evaluation.get("images") or images["test"])
    else:
        trained = clients * spec["rounds"] * online_share(spec["availability"])
        evaluations = spec["rounds"] / evaluation["every"] + evaluation.get("last", 0) / evaluation.get("last_every", 1)
        if spec["engine"] == "server":  # measures one model, on all training images where their number is null
            evaluated = evaluations * (images["test"] + (evaluation["train_images"] or images["train"]))
        else:
            evaluated = evaluations * clients * spec["partition"].get("test_images", images["test"] / clients)
    steps = training["steps"]
    if training.get("unit") == "epochs":
        steps *= ceil(images["train"] / clients / training["batch_size"])
    return trained * steps, evaluated


def published_images(plan: Plan, spec: Mapping[str, Any]) -> dict[str, Any]:
    """What the catalog says of a spec's data set: shape, classes, train, test; ConfigError if nothing."""
    source = plan.sources[spec["dataset"]["kind"]]
    if "images" not in source.entry:
        raise ConfigError(
            f"config/sources.yaml: {source.name}: has no images; expected the shape of one, classes, train and test"
        )
    images = dict(source.entry["images"])
    if size := spec["dataset"].get("image_size"):
        images["shape"] = [size, size, images["shape"][2]]
    return images


def data_bytes(images: Mapping[str, Any]) -> int:
    """The size of a prepared data set, on disk and in the memory of every job."""
    return int((images["train"] + images["test"]) * (prod(images["shape"]) + 16))


def network(spec: Mapping[str, Any], images: Mapping[str, Any]) -> dict[str, Any]:
    """All that the time of a step and of an evaluated image depends on, as files of costs have it."""
    training = spec["training"]
    optimiser = training.get("optimiser", "sgd")
    return {
        "engine": spec["engine"],
        "images": list(images["shape"]),
        "classes": images["classes"],
        "model": dict(spec["model"]),
        "batch_size": training["batch_size"],
        "optimiser": f"{optimiser} with momentum" if training.get("momentum") else optimiser,
        "augmentation": training.get("augmentation", "none"),
    }


class Costs:
    """The first file with measured costs on a device, ``cpu`` or ``cuda``; ConfigError where there is none."""

    def __init__(self, device: str, files: Sequence[Path] = COSTS) -> None:
        for file in map(packaged.find, files):
            content = read_yaml(file) if file.exists() else {}
            check(content, "costs", str(file))
            if device in content:
                self.device, self.file, self.section = device, file, content[device]
                return
        where = " and ".join(map(str, files))
        raise ConfigError(f"{where}: no recorded costs on {device}; `outagefl costs` measures them here")

    def of(self, wanted: Mapping[str, Any]) -> dict[str, Any]:
        """What was measured of a network; ConfigError if nothing was."""
        for entry in self.section["networks"]:
            if {key: value for key, value in entry.items() if key not in MEASURED} == wanted:
                return dict(entry)
        options = ", ".join(f"{key} {value}" for key, value in wanted["model"].items() if key != "kind")
        others = ", ".join(f"{key} {wanted[key]}" for key in ("engine", "batch_size", "optimiser", "augmentation"))
        raise ConfigError(
            f"{self.file}: no recorded cost of the network {wanted['model']['kind']} ({options}) on images of "
            f"{'×'.join(map(str, wanted['images']))} in {wanted['classes']} classes with {others}; "
            "`outagefl costs` with the same flags measures it on this machine"
        )

    def run(self, spec: Mapping[str, Any], images: Mapping[str, Any]) -> dict[str, float]:
        """The seconds and the megabytes of memory that a run takes."""
        measured = self.of(network(spec, images))
        steps, evaluated = work(spec, images)
        models = spec["clients"] * MODELS[spec["engine"]] * measured["parameters"] * 4  # bytes, in float32
        return {
            "seconds": (steps * measured["step_ms"] + evaluated * measured["image_ms"]) / 1000,
            "memory_mb": measured["memory_mb"] + (models + data_bytes(images)) / 1e6,
        }


def recorded_costs(device: str) -> Costs:
    """The costs on a GPU if any were recorded and the configured ``device`` may be one, else on a CPU."""
    on_gpu = device != "cpu" and any(path.exists() and "cuda" in read_yaml(path) for path in map(packaged.find, COSTS))
    return Costs("cuda" if on_gpu else "cpu")


def estimate(settings: Mapping[str, Any], plan: Plan, cores: int) -> str:
    """The costs of all that is missing, and of everything where that is more, as tables with notes."""
    costs = recorded_costs(settings["device"])
    on_gpu = costs.device == "cuda"
    missing, everything = _missing_and_everything(settings, plan, costs)
    where = "one GPU" if on_gpu else f"{cores} core{'s' * (cores > 1)}"
    wall_seconds = missing["seconds"]["all"] / (1 if on_gpu else min(cores, max(missing["jobs"]["all"], 1)))
    lines = [f"What is missing at scale {settings['scale']}:\n", f"{_table(missing, on_gpu)}\n"]
    if missing["runs"]["all"] < len(plan.runs):
        lines += ["Everything, with what is finished:\n", f"{_table(everything, on_gpu)}\n"]
    lines += [
        f"Wall time of training on {where}: about {duration(wall_seconds)}, within a factor of two.",
        "Inputs, theory, tables and figures take minutes more.",
    ]
    unmade = [made for path, made in plan.inputs.items() if made.source and not (RESULTS / path).exists()]
    if downloads := [f"{name} {size(count)}" for name, count in _downloads(plan).items()]:
        prepared = sum(data_bytes(published_images(plan, made.spec)) for made in unmade if made.what == "dataset")
        lines.append(f"Downloads (at most, where no size is published): {', '.join(downloads)}.")
        lines.append(f"Prepared data sets take {size(prepared)} of disk more.")
    measured = f"{costs.section['device']}, torch {costs.section['torch']}, {costs.section['date']} ({costs.file})"
    lines.append(f"Times were measured on {measured}; `outagefl costs` measures them on this machine.")
    if not on_gpu:
        lines.append("GPU times are unknown until `outagefl costs --device cuda` was run on one, at this scale.")
    return "\n".join(lines)


def summary(settings: Mapping[str, Any], plan: Plan, cores: int) -> dict[str, Any]:
    """The estimate as JSON. Times are by device, and null for the one that they were not estimated for."""
    costs = recorded_costs(settings["device"])
    missing, everything = _missing_and_everything(settings, plan, costs)

    def parts(table: pd.DataFrame) -> dict[Any, Any]:
        rows = table.rename(index={"all": "in all"}).to_dict("index")
        for row in rows.values():
            for key in ("seconds", "longest"):
                row[key] = {"cpu": None, "cuda": None, costs.device: row[key]}
            row["memory_mb"] = round(row["memory_mb"])
        return rows

    return {
        "scale": settings["scale"],
        "downloads": _downloads(plan),
        "recorded": {costs.device: f"{costs.section['device']} ({costs.file})"},
        "missing": parts(missing),
        "everything": parts(everything),
        "device": costs.device,
        "cores": cores,
    }


def _missing_and_everything(settings: Mapping[str, Any], plan: Plan, costs: Costs) -> list[pd.DataFrame]:
    """The ``totals`` of the unfinished runs, and those of all runs."""
    run_costs = {path: costs.run(run.spec, published_images(plan, run.spec)) for path, run in plan.runs.items()}
    unfinished = [path for path in plan.runs if not is_finished(RESULTS / path)]
    return [
        totals(plan, runs_by_job(plan, paths, size_of_jobs(settings)), run_costs, costs.section["job_s"])
        for paths in (unfinished, plan.runs)
    ]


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
        }
    return pd.DataFrame.from_dict(rows, orient="index")


def _table(costs: pd.DataFrame, on_gpu: bool) -> str:
    columns = {
        "runs": costs["runs"].map("{:,}".format),
        "jobs": costs["jobs"].map("{:,}".format),
        "GPU time" if on_gpu else "CPU time": costs["seconds"].map(duration),
        "memory a job": (costs["memory_mb"] * 1e6).map(size),
    }
    return pd.DataFrame(columns).to_string()


def _downloads(plan: Plan) -> dict[str, int]:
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
