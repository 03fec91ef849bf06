"""Measure what training costs on this machine, for `estimate`.

Measures every network that the configuration trains, with one thread and on random images: milliseconds a step and an
evaluated image, and the memory of a process that does both. Also measures how long a job takes to start.
On a CPU times are those that one core spends; they are longer while others keep the machine busy. Writes the section
`cpu` or `cuda` of the file. Entries of the same device and version of torch from other configurations stay.
"""

import argparse
from pathlib import Path
from typing import Any

from outagefl.commands.estimate import COSTS, network, published_images
from outagefl.commands.shared import add_config, configured, given_settings
from outagefl.execution.gpu import one_gpu
from outagefl.execution.jobs import size_of_jobs
from outagefl.study.expand import canonical


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    parser.add_argument("file", type=Path, nargs="?", default=COSTS[0], help="the file to write; default: %(default)s")
    add_config(parser)


def execute(arguments: argparse.Namespace) -> int:
    """Measure the networks that the configuration plans."""
    from outagefl.commands.timing import record  # noqa: PLC0415 (torch takes seconds)
    from outagefl.simulation.training.devices import resolve  # noqa: PLC0415

    settings, plan = configured(given_settings(arguments))
    networks: dict[str, Any] = {}
    for run in plan.runs.values():
        images = published_images(plan, run.spec)
        networks.setdefault(canonical(network(run.spec, images)), (run.spec, images))
    with one_gpu(settings["device"]) as device:
        record(arguments.file, resolve(device), networks, size_of_jobs(settings))
    return 0
