"""Time the training of networks on this machine, and write a file of costs."""

from __future__ import annotations

import multiprocessing
import os
import platform
import resource
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from datetime import UTC, datetime
from pathlib import Path
from statistics import median
from textwrap import indent
from typing import Any

import numpy as np
import torch
import yaml
from threadpoolctl import threadpool_limits

from outagefl import packaged
from outagefl.commands.estimate import MEASURED, network
from outagefl.data.image_data import ImageData
from outagefl.files import replacing
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.devices import keep_freed_memory
from outagefl.simulation.training.network import initial_model
from outagefl.simulation.training.stacked import trainer_class
from outagefl.study.checks import check
from outagefl.study.config import read_yaml
from outagefl.study.expand import canonical

ENOUGH = 0.5  # seconds that a measurement takes at least
IMAGES = 512  # evaluated by each model
HEADER = "# Measured costs of training, for `outagefl estimate`. Written by `outagefl costs`.\n"


def seconds(call: Callable[[], object], device: torch.device) -> float:
    """The median time of a call: of one that takes long, or of several after a first one."""

    def once() -> float:
        clock = time.process_time if device.type == "cpu" else time.perf_counter
        start = clock()
        call()
        if device.type == "cuda":
            torch.cuda.synchronize()
        return clock() - start

    times = [once()]
    if times[0] < 10 * ENOUGH:
        times = []
        while len(times) < 3 or sum(times) < ENOUGH:
            times.append(once())
    return median(times)


def of_training(spec: dict[str, Any], images: dict[str, Any], device: torch.device, runs: int) -> dict[str, float]:
    """Milliseconds a step and an evaluated image of a spec's training, and the megabytes of this process after both.

    ``runs``: in a job, whose clients a GPU trains together. A CPU trains ten clients.
    """
    keep_freed_memory()
    torch.set_num_threads(1)
    threadpool_limits(1, "blas")
    shape, classes = tuple(images["shape"]), images["classes"]
    module = initial_model(spec["model"], shape, classes, 0)
    trainers = trainer_class(device, module)
    together = spec["clients"] * runs if trainers.stacks else 10
    wanted = spec["training"]["steps"]
    steps = 1 if sum(parameter.numel() for parameter in module.parameters()) > 2_000_000 else wanted
    options = {**spec["training"], "unit": "batches", "steps": steps}
    own = steps * options["batch_size"]
    rng, count = np.random.default_rng(0), own + IMAGES
    x, y = rng.integers(0, 256, (count, *shape), dtype=np.uint8), rng.integers(0, classes, count)
    half = (0.5,) * shape[2]
    data = ImageData(x, y, x, y, tuple(map(str, range(classes))), half, half, "")
    parts = (np.arange(own),) * together
    trainer = trainers(module, data, Partition(parts, parts), 0, device, **options)
    rows, clients = trainer.network.state.repeat(together, 1), np.arange(together)
    states, done = trainer.optimiser_states(together), np.zeros(together, dtype=np.int64)
    step = seconds(lambda: trainer.train(list(rows), clients, 1, done, list(states)), device) / (together * steps)
    chosen = np.arange(min(IMAGES, spec["partition"].get("test_images", IMAGES)))
    image = seconds(lambda: trainer.measure_many(list(rows), x, y, chosen), device) / (together * len(chosen))
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / (1024 if sys.platform == "linux" else 1024**2)
    return {"parameters": rows.shape[1], "step_ms": 1000 * step, "image_ms": 1000 * image, "memory_mb": peak}


def start_of_a_job() -> float:
    """Seconds of CPU time until a job has imported what it needs."""
    imports = "import snakemake.script, outagefl.execution.train_job, outagefl.simulation.engines.gossip"
    environment = os.environ | {"PYTHONPATH": str(packaged.ROOT / "workflow")}
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    for _ in range(3):
        subprocess.run([sys.executable, "-c", imports], check=True, env=environment)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return (after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime) / 3


def rounded(content: Any) -> Any:
    """Numbers with three digits."""
    if isinstance(content, dict):
        return {key: rounded(value) for key, value in content.items()}
    return float(f"{content:.3g}") if isinstance(content, float) else content


def processor() -> str:
    """The name of the CPU."""
    info = Path("/proc/cpuinfo")
    lines = info.read_text(encoding="utf-8").splitlines() if info.exists() else []
    names = [line.split(":")[1].strip() for line in lines if line.startswith("model name")]
    return names[0] if names else platform.processor() or platform.machine()


def record(
    file: Path, device: torch.device, trained: dict[str, tuple[dict[str, Any], dict[str, Any]]], runs: int
) -> None:
    """Measure each network, given by a spec and the images of its data set, and write it into the file at once."""
    content = read_yaml(file) if file.exists() else {}
    check(content, "costs", str(file))
    section = {
        "device": processor() if device.type == "cpu" else torch.cuda.get_device_name(),
        "torch": str(torch.__version__),
        "date": datetime.now(UTC).date().isoformat(),
    }
    before = content.get(device.type, {})
    same = before and all(before[key] == section[key] for key in ("device", "torch"))
    networks = {_key(each): each for each in before["networks"]} if same else {}
    section["job_s"] = rounded(start_of_a_job())
    # a process of its own for each, so that one's memory is not counted for the next
    context = multiprocessing.get_context("forkserver")
    with ProcessPoolExecutor(1, mp_context=context, max_tasks_per_child=1) as pool:
        for key, (spec, images) in trained.items():
            measured = rounded(pool.submit(of_training, spec, images, device, runs).result())
            networks[key] = {**network(spec, images), **measured}
            print(
                yaml.safe_dump(networks[key], sort_keys=False, default_flow_style=True, width=10**6), end="", flush=True
            )
            content[device.type] = {**section, "networks": [networks[key] for key in sorted(networks)]}
            with replacing(file) as new:
                new.write_text(HEADER + "".join(map(written, content, content.values())), encoding="utf-8")
    print(file)


def written(device: str, section: dict[str, Any]) -> str:
    """A section of the file, a line a network."""
    rest = yaml.safe_dump({key: value for key, value in section.items() if key != "networks"}, sort_keys=False)
    networks = (
        yaml.safe_dump(each, sort_keys=False, default_flow_style=True, width=10**6) for each in section["networks"]
    )
    return f"{device}:\n{indent(rest, '  ')}  networks:\n{''.join(f'  - {line}' for line in networks)}"


def _key(entry: dict[str, Any]) -> str:
    return canonical({key: value for key, value in entry.items() if key not in MEASURED})
