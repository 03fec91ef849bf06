"""Measure how fast this machine trains, for `outagefl estimate`.

The command times a training step and an evaluation of every configured network, on one thread and with random images.
It also measures their memory use and the start-up time of a job. Run it on an idle machine, because other load
lengthens the times. It updates the file's section `cpu` or `cuda`, and keeps other entries that were measured with the
same device and version of PyTorch.

A network that some runs train with plain PyTorch, as under a rule with its own local training, is also timed that way.
The command counts each network's operations too, from which the time on an unmeasured GPU is modelled.
For runs with your own data or plug-ins, it times a few rounds.
"""

import argparse
import sys
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from textwrap import indent
from typing import Any

import yaml

from outagefl.commands.common.arguments import RESULTS, add_config, given_settings
from outagefl.execution.cache.jobs import size_of_jobs
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import Plan
from outagefl.execution.costs import (
    COSTS,
    CostFile,
    CostModel,
    DeviceCosts,
    Network,
    NetworkCost,
    network_of,
    operations_key,
    plugins_of,
    published_images,
    read_cost_file,
    read_costs,
    timed_network,
    timing_key,
    trains_on_gpu,
)
from outagefl.execution.gpu.devices import one_gpu
from outagefl.execution.project import Project
from outagefl.files import replacing
from outagefl.study.expand import canonical_json
from outagefl.study.folders import REHEARSAL
from outagefl.study.settings import Settings
from outagefl.study.typed_run import typed_run
from outagefl.study.yaml_text import dump_line

HEADER = "# Measured costs of training, for `outagefl estimate`. Written by `outagefl costs`.\n"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    parser.add_argument("file", type=Path, nargs="?", default=COSTS[0], help="the file to write; default: %(default)s")
    add_config(parser)


def execute(arguments: argparse.Namespace) -> int:
    """Measure the networks that the configuration plans."""
    from outagefl.commands.common import timing  # noqa: PLC0415 (torch takes seconds)
    from outagefl.simulation.training.devices import resolve  # noqa: PLC0415

    project = Project.resolve(given_settings(arguments))
    settings, plan = project.resolved, project.plan()
    read_costs(arguments.file)
    own_data = [name for name, source in plan.sources.items() if "images" not in source.entry]
    networks = networks_of(plan, size_of_jobs(settings), without=own_data)
    planned = runs_and_trials(plan).values()
    own = [run for run in planned if run.spec["dataset"]["kind"] in own_data or plugins_of(run.spec)]
    with one_gpu(settings.device) as taken:
        device = resolve(taken)
        section = timing.new_section(device)
        for spec, images, runs in timing.smallest_first(networks):
            entry = timing.time_network(typed_run(spec), images, runs, device, settings.backend)
            print(dump_line(entry), end="", flush=True)
            store(arguments.file, device.type, {**section, "networks": [entry]})
        for line in measure_runs(plan, own, planned, arguments.file, device.type, settings.backend):
            print(line, flush=True)
    print(arguments.file)
    return 0


def runs_and_trials(plan: Plan) -> dict[str, PlannedRun]:
    """Return a plan's runs by path, and under the path of each search a run that stands for its trials."""
    return plan.runs | {path: search.first[0] for path, search in plan.searches.items()}


def price_for_budget(project: Project) -> None:
    """Complete the costs of the runs among which a budget chooses, so that every command buys the same pieces."""
    if project.resolved.budget:
        unlimited = {"budget": None, "scale": project.scale.removesuffix(REHEARSAL)}  # it buys the real runs
        complete_costs(project.resolved, replace(project, settings=project.settings | unlimited).plan())


def complete_costs(settings: Settings, plan: Plan) -> None:
    """Measure the runs that have no recorded cost, and say so."""
    has_measured = False
    for line in measure_unknown(plan, trains_on_gpu(settings.device), settings.backend):
        print(f"outagefl: {line}", file=sys.stderr, flush=True)
        has_measured = True
    if has_measured:
        print(f"outagefl: these runs had no recorded cost; {COSTS[0]} now keeps the measurements", file=sys.stderr)


def measure_unknown(plan: Plan, on_gpu: bool, backend: str, file: Path = COSTS[0]) -> Iterator[str]:
    """Measure on the CPU what the cost model would have to guess, store it, and yield a line on each measurement."""
    runs = runs_and_trials(plan)
    known = CostModel(plan, on_gpu, (file, *COSTS)).known(runs)
    unknown = [run for path, run in runs.items() if path not in known]
    guessed = [runs[path] for path, cost in known.items() if cost.is_guess]
    if unknown or guessed:
        # The model of a GPU needs the operations of a network, and from a timed run only the size of its data.
        to_time = {run.inputs["dataset"]: run for run in unknown}.values() if on_gpu else unknown + guessed
        yield from measure_runs(plan, to_time, unknown + guessed if on_gpu else [], file, "cpu", backend)


def measure_runs(
    plan: Plan, to_time: Iterable[PlannedRun], to_count: Iterable[PlannedRun], file: Path, device: str, backend: str
) -> Iterator[str]:
    """Time each kind of run once, count the operations of each network once, and yield a line on each measurement.

    Args:
        plan: The plan that has the runs' inputs.
        to_time: The runs to time.
        to_count: The runs whose networks' operations are counted.
        file: The file of costs that takes each measurement.
        device: The device to time, ``cpu`` or ``cuda``.
        backend: The training back end, ``auto`` or ``autograd``.
    """
    from outagefl.commands.common import sample_runs  # noqa: PLC0415 (torch takes seconds)
    from outagefl.execution.training.scratch_inputs import ScratchInputs  # noqa: PLC0415
    from outagefl.simulation.training.devices import resolve  # noqa: PLC0415

    with TemporaryDirectory() as scratch:
        inputs = ScratchInputs(RESULTS, Path(scratch))
        for run in {timing_key(plan, run): run for run in to_time}.values():
            timed = sample_runs.time_run(plan, run, inputs, resolve(device), backend)
            content = read_cost_file(file)
            others = [
                each for each in content.get("runs", []) if (each["key"], each["device"]) != (timed["key"], device)
            ]
            _write(file, {**content, "runs": [*others, timed]})
            what = f"{timed['rounds']} rounds" if timed["rounds"] else "single training steps"
            blank = ", on blank images" if run.spec["dataset"]["kind"] in inputs.replaced else ""
            yield f"timed {what} of {timed['name']}{blank}"
        model = CostModel(plan, on_gpu=False, files=(file, *COSTS))
        networks = {canonical_json(operations_key(run.settings, model.samples(run))): run for run in to_count}
        for run in networks.values():
            samples = model.samples(run)
            data = sample_runs.samples_for_counting(plan, run, inputs, samples)
            counted = sample_runs.count_network(run, data, samples)
            content = read_cost_file(file)
            key = operations_key(run.settings, samples)
            kept = [each for each in content.get("operations", []) if not key.items() <= each.items()]
            _write(file, {**content, "operations": [*kept, counted]})
            yield f"counted the operations of {sample_runs.name_of(run)}"


def networks_of(plan: Plan, runs_per_job: int, without: Collection[str] = ()) -> list[Network]:
    """Each network of a plan once for each way in which it trains, ``without`` those on some data sets."""
    networks: dict[str, Network] = {}
    for run in runs_and_trials(plan).values():
        if run.spec["dataset"]["kind"] not in without:
            images = published_images(plan, run.spec)
            key = canonical_json(timed_network(run.settings, images))
            networks.setdefault(key, (run.spec, images, runs_per_job))
    return list(networks.values())


def store(file: Path, device: str, section: DeviceCosts) -> None:
    """Write the section ``cpu`` or ``cuda``. Other networks stay, if device and version of torch are the same."""
    before = read_costs(file).get(device, section)
    is_same = (before["device"], before["torch"]) == (section["device"], section["torch"])
    networks = {_key(each): each for each in [*(before["networks"] if is_same else []), *section["networks"]]}
    _write(file, {**read_cost_file(file), device: {**section, "networks": [networks[key] for key in sorted(networks)]}})


def _write(file: Path, content: CostFile | Mapping[str, Any]) -> None:
    with replacing(file) as new:
        new.write_text(HEADER + _written(content), encoding="utf-8")


def _written(content: Mapping[str, Any]) -> str:
    """Return a mapping as YAML, with one line for each entry of its lists."""
    text = ""
    for key, value in content.items():
        if isinstance(value, dict):
            text += f"{key}:\n{indent(_written(value), '  ')}"
        elif value and isinstance(value, list):
            text += f"{key}:\n{''.join(f'- {dump_line(entry)}' for entry in value)}"
        else:
            text += yaml.safe_dump({key: value})
    return text


def _key(entry: NetworkCost) -> str:
    return canonical_json(network_of(entry))
