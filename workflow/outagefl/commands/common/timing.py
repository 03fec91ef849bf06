"""Time the training of networks on this machine."""

from __future__ import annotations

import os
import resource
import subprocess
import sys
import time
from collections.abc import Callable, Iterable
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from math import ceil
from statistics import median
from typing import Any

import numpy as np
import torch
from threadpoolctl import threadpool_limits

from outagefl.conversion import accepts_mappings
from outagefl.data.image_data import PreparedData
from outagefl.execution.costs import DeviceCosts, ImageFacts, Network, NetworkCost, timed_network
from outagefl.execution.provenance.records import processor
from outagefl.execution.training import tiny_round
from outagefl.execution.training.train_job import peak_memory_mb
from outagefl.simulation.objective import objective_of
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.backends.stacked import Stacked
from outagefl.simulation.training.determinism import deterministically
from outagefl.simulation.training.devices import keep_freed_memory
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.scoring import has_fast_loss
from outagefl.simulation.training.shortage import is_out_of_memory
from outagefl.simulation.training.stacked import backend_for, trainer_for
from outagefl.study.spec import Training
from outagefl.study.typed_run import AnyRun, typed_run

# The minimum duration of a measurement in seconds. A call that takes this long gains nothing from more work.
ENOUGH = 0.3
IMAGES = 512  # the maximum number of images that each model evaluates
FEW_IMAGES = 32
UNSTACKED_CLIENTS = 10  # the most that are timed if they train one by one
MOST_STEPS = 10
GROWTH = 4  # the factor between successive amounts of work


def seconds_per_unit(call: Callable[[int], int], most: int, device: torch.device) -> float:
    """Measure the median seconds per unit of work.

    The amount of work grows until a call takes long enough or the GPU is full, so that even a large network is measured
    within seconds.

    Args:
        call: Does the given amount of work, and returns the number of units that it has done.
        most: The largest amount to pass to ``call``.
        device: The device that does the work. CPU time is measured on a CPU, and wall time on a GPU.
    """
    clock = time.process_time if device.type == "cpu" else time.perf_counter

    def timed(amount: int) -> tuple[float, int]:
        start = clock()
        units = call(amount)
        if device.type == "cuda":
            torch.cuda.synchronize()
        return clock() - start, units

    amount = 1
    timed(amount)  # compiles and loads kernels
    taken, units = timed(amount)
    try:
        while taken < ENOUGH and amount < most:
            more = min(amount * GROWTH, most)
            if device.type == "cuda":
                timed(more)  # warm up, since each shape needs its own kernels and memory blocks
            taken, units = timed(more)
            amount = more
    except RuntimeError as error:
        if not is_out_of_memory(error):
            raise
    times = [taken]
    while sum(times) < ENOUGH:
        times.append(timed(amount)[0])
    return median(times) / units


def smallest_first(networks: Iterable[Network]) -> list[Network]:
    """Sort networks by their number of parameters.

    A process can only read its peak memory so far. In this order, the peak is roughly that of the latest network.
    """

    def parameters(each: Network) -> int:
        spec, images, _ = each
        height, width, channels = images["shape"]
        module = initial_model(spec["model"], (height, width, channels), images["classes"], 0)
        return sum(parameter.numel() for parameter in module.parameters())

    return sorted(networks, key=parameters)


def random_images(images: ImageFacts, count: int) -> PreparedData:
    """Return a data set of so many random images, which serve for both training and tests."""
    return tiny_round.random_images(tuple(images["shape"]), images["classes"], count)


def drawn_samples(data: PreparedData, count: int) -> PreparedData:
    """Return a data set of so many training samples, drawn with replacement, which also serve for tests."""
    chosen = np.random.default_rng(0).integers(len(data.y_train), size=count)
    x, y = data.x_train[chosen], data.y_train[chosen]
    return replace(data, x_train=x, y_train=y, x_test=x, y_test=y, writers=None)


def probe_trainer(spec: AnyRun, module: torch.nn.Module, device: torch.device, backend: str) -> partial[LocalTrainer]:
    """Return the constructor of the trainer that a device takes for a run."""
    objective = objective_of(spec.objective)
    backend = backend if has_fast_loss(objective) else "autograd"
    trainer_type = trainer_for(device, module, backend)
    options = {**dict(spec.training), "unit": "batches"}
    return partial(trainer_type, module, seed=0, backend=backend, objective=objective, **options)


@accepts_mappings(spec=typed_run)
def time_network(
    spec: AnyRun, images: ImageFacts, runs: int, device: torch.device, backend: str, data: PreparedData | None = None
) -> NetworkCost:
    """Measure a network's entry in a costs file: milliseconds per step and per evaluated image, and peak megabytes.

    Args:
        spec: A run that trains the network.
        images: The shape and number of classes of the data set.
        runs: The number of runs in a job, whose clients a GPU trains together. A CPU trains up to ten clients.
        device: The device to measure.
        backend: The training back end, ``auto`` or ``autograd``.
        data: The data set whose samples are timed. The default is random images.
    """
    keep_freed_memory()
    torch.set_num_threads(1)
    threadpool_limits(1, "blas")
    return deterministically(device, partial(_time_network, spec, images, runs, device, backend, data))


def _time_network(
    spec: AnyRun, images: ImageFacts, runs: int, device: torch.device, backend: str, data: PreparedData | None
) -> NetworkCost:
    module = initial_model(spec.model, (data or random_images(images, 1)).sample_shape, images["classes"], 0)
    new_trainer = probe_trainer(spec, module, device, backend_for(spec, backend))
    steps = _steps(spec.training, module)
    train_images = steps * spec.training.batch_size
    count = train_images + IMAGES
    data = drawn_samples(data, count) if data else random_images(images, count)
    x, y = data.x_test, data.y_test
    parts = (np.arange(train_images),) * max(spec.clients * runs, UNSTACKED_CLIENTS)
    trainer = new_trainer(data, Partition(parts, parts), device=device, steps=steps)
    max_clients = spec.clients * runs if isinstance(trainer.backend, Stacked) else UNSTACKED_CLIENTS
    test_images = min(IMAGES, spec.partition.get("test_images", IMAGES))
    portions = ceil(test_images / FEW_IMAGES)

    def train(clients: int) -> int:
        # Start from fresh models each time, since they may diverge on random labels.
        rows = list(trainer.network.state.repeat(clients, 1))
        trainer.train(rows, np.arange(clients), 1, np.zeros(clients, dtype=np.int64))
        return int(clients * steps)

    def evaluate(amount: int) -> int:
        """Evaluate more images of one model as the amount grows, and then more models."""
        chosen = np.arange(min(amount * FEW_IMAGES, test_images))
        rows = list(trainer.network.state.repeat(ceil(amount / portions), 1))
        trainer.measure_many(rows, x, y, chosen)
        return len(rows) * len(chosen)

    return {
        **timed_network(spec, images),
        "parameters": trainer.network.state.numel(),
        "step_ms": rounded(1000 * seconds_per_unit(train, max_clients, device)),
        "image_ms": rounded(1000 * seconds_per_unit(evaluate, max_clients * portions, device)),
        "memory_mb": rounded(float(peak_memory_mb())),
    }


def _steps(training: Training, module: torch.nn.Module) -> int:
    """Return the number of steps in a timed round. Small networks need several, as the overhead per round matters."""
    has_statistics = any(True for _ in module.buffers())
    if has_statistics or sum(parameter.numel() for parameter in module.parameters()) > 2_000_000:
        return 1
    return MOST_STEPS if training.unit == "epochs" else min(training.steps, MOST_STEPS)


def time_job_start() -> float:
    """Measure the CPU seconds that a training job spends on its imports."""
    imports = "import snakemake.script, outagefl.execution.training.train_job, outagefl.simulation.engines.gossip"
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([sys.executable, "-c", imports], check=True, env=environment)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def rounded(content: Any) -> Any:
    """Round a float, or the floats in nested dictionaries, to three significant digits."""
    if isinstance(content, dict):
        return {key: rounded(value) for key, value in content.items()}
    return float(f"{content:.3g}") if isinstance(content, float) else content


def name_of_device(device: torch.device) -> str:
    """Return the model of the processor or of the GPU."""
    return processor() if device.type == "cpu" else torch.cuda.get_device_name()


def new_section(device: torch.device) -> DeviceCosts:
    """Return a new section of a costs file for a device, with no networks yet."""
    return {
        "device": name_of_device(device),
        "torch": str(torch.__version__),
        "date": datetime.now(UTC).date().isoformat(),
        "job_s": rounded(time_job_start()),
        "networks": [],
    }
