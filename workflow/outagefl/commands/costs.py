"""Measure how fast this machine trains, for `outagefl estimate`.

The command times a training step and an evaluation of every configured network, on one thread and with random images.
It also measures their memory use and the start-up time of a job. Run it on an idle machine, because other load
lengthens the times. It updates the file's section `cpu` or `cuda`, and keeps other entries that were measured with the
same device and version of PyTorch.
"""

import argparse
from collections.abc import Collection
from pathlib import Path
from textwrap import indent

import yaml

from outagefl.commands.common.arguments import add_config, given_settings
from outagefl.execution.cache.jobs import size_of_jobs
from outagefl.execution.cache.plan import Plan
from outagefl.execution.costs import (
    COSTS,
    DeviceCosts,
    Network,
    NetworkCost,
    network,
    network_of,
    published_images,
    read_costs,
)
from outagefl.execution.gpu.devices import one_gpu
from outagefl.execution.project import Project
from outagefl.files import replacing
from outagefl.study.expand import canonical_json
from outagefl.study.typed_run import typed_run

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
    networks = networks_of(plan, size_of_jobs(settings))
    with one_gpu(settings.device) as taken:
        device = resolve(taken)
        section = timing.new_section(device)
        for spec, images, runs in timing.smallest_first(networks):
            entry = timing.time_network(typed_run(spec), images, runs, device, settings.backend)
            print(_line(entry), end="", flush=True)
            store(arguments.file, device.type, {**section, "networks": [entry]})
    print(arguments.file)
    return 0


def networks_of(plan: Plan, runs_per_job: int, without: Collection[str] = ()) -> list[Network]:
    """Each network of a plan once, ``without`` those on some data sets."""
    networks: dict[str, Network] = {}
    for run in plan.runs.values():
        if run.spec["dataset"]["kind"] not in without:
            images = published_images(plan, run.spec)
            networks.setdefault(canonical_json(network(run.settings, images)), (run.spec, images, runs_per_job))
    return list(networks.values())


def store(file: Path, device: str, section: DeviceCosts) -> None:
    """Write the section ``cpu`` or ``cuda``. Other networks stay, if device and version of torch are the same."""
    content = read_costs(file)
    before = content.get(device, section)
    is_same = (before["device"], before["torch"]) == (section["device"], section["torch"])
    networks = {_key(each): each for each in [*(before["networks"] if is_same else []), *section["networks"]]}
    content[device] = {**section, "networks": [networks[key] for key in sorted(networks)]}
    with replacing(file) as new:
        new.write_text(HEADER + "".join(map(_written, content, content.values())), encoding="utf-8")


def _line(entry: NetworkCost) -> str:
    return yaml.safe_dump(entry, sort_keys=False, default_flow_style=True, width=10**6)


def _written(device: str, section: DeviceCosts) -> str:
    """A section of the file, a line a network."""
    rest = yaml.safe_dump({key: value for key, value in section.items() if key != "networks"}, sort_keys=False)
    networks = map(_line, section["networks"])
    return f"{device}:\n{indent(rest, '  ')}  networks:\n{''.join(f'  - {line}' for line in networks)}"


def _key(entry: NetworkCost) -> str:
    return canonical_json(network_of(entry))
