"""Time and memory of a cross-device run: the same cohort out of a population, and out of one ten times as large.

Clients follow the FLASH trace and hold 20 random images of 14×14 each. Every case is a process of its own that makes
its inputs and trains one run, as `outagefl run` does.
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import numpy as np

WORKFLOW = Path(__file__).parents[1] / "workflow"
IMAGES_PER_CLIENT = 20
TEST_IMAGES = 10_000
SIDE = 14
CLASSES = 10
DEVICES = {
    "kind": "lognormal",
    "samples_per_second": 5,
    "download_mbps": 10,
    "upload_mbps": 2,
    "compute_spread": 0.8,
    "bandwidth_spread": 0.8,
}
CASES: dict[str, dict[str, Any]] = {
    "cohort": {},
    "deadline": {"devices": DEVICES, "clock": {"kind": "synchronous", "deadline": 60, "over_selection": 1.3}},
    "buffered": {"devices": DEVICES, "clock": {"kind": "buffered", "buffer": 50}},
}


def spec_of(clients: int, rounds: int) -> dict[str, Any]:
    """Return the settings that all cases share."""
    return {
        "study": "benchmark",
        "engine": "server",
        "seed": 0,
        "clients": clients,
        "rounds": rounds,
        "dataset": {"kind": "own_images"},
        "partition": {"kind": "iid"},
        "availability": {"kind": "trace", "trace": {"kind": "flash_matrix"}},
        "cohort": {"kind": "uniform", "size": 50},
        "model": {"kind": "mlp", "hidden": [64]},
        "training": {"steps": 10, "batch_size": 16, "learning_rate": 0.05},
        "rule": {"kind": "fedavg_weighted"},
        "server_learning_rate": 1.0,
        "head_init": "kaiming",
        "evaluated": "global",
        "evaluation": {"every": 10, "last": 0, "last_every": 1, "train_images": 2000},
    }


def write_images(file: Path, clients: int) -> None:
    """Write random images with random labels, since the time of a step does not depend on what is learnt."""
    rng = np.random.default_rng(0)
    arrays: dict[str, Any] = {}
    for part, count in (("train", clients * IMAGES_PER_CLIENT), ("test", TEST_IMAGES)):
        arrays[f"x_{part}"] = rng.integers(256, size=(count, SIDE, SIDE), dtype=np.uint8)
        arrays[f"y_{part}"] = rng.integers(CLASSES, size=count)
    np.savez(file, **arrays)


def measure(spec: dict[str, Any], images: Path, flash: Path, folder: Path) -> tuple[float, float, float]:
    """Return the CPU seconds of the run itself and of its whole process, and the process's peak memory in MB."""
    file = folder / "spec.json"
    file.write_text(json.dumps(spec), encoding="utf-8")
    files = ["--source", images, "--trace", flash, "--output", folder / "made"]
    command = [sys.executable, "-m", "outagefl", "run", str(file), "--device", "cpu", *map(str, files)]
    with open(folder / "log", "w", encoding="utf-8") as log:
        process = subprocess.Popen(command, env=os.environ | {"PYTHONPATH": str(WORKFLOW)}, stdout=log, stderr=log)
        _, status, usage = os.wait4(process.pid, 0)
    if status:
        sys.exit((folder / "log").read_text(encoding="utf-8"))
    record = json.loads((folder / "made" / "run" / "run.json").read_text(encoding="utf-8"))
    return record["cpu_seconds"], usage.ru_utime + usage.ru_stime, record["peak_memory_mb"]


def main() -> None:
    """Print a row for each case and population."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--flash", type=Path, required=True, help="the file of the source flash_matrix")
    parser.add_argument("--clients", type=int, default=10_000, help="the smaller population; default: %(default)s")
    parser.add_argument("--rounds", type=int, default=500, help="default: %(default)s")
    arguments = parser.parse_args()
    print("| case | clients | CPU seconds of the run | ratio | with imports and inputs | peak MB |")
    print("| --- | --- | --- | --- | --- | --- |")
    smaller: dict[str, float] = {}
    for clients in (arguments.clients, 10 * arguments.clients):
        with tempfile.TemporaryDirectory() as data:
            write_images(images := Path(data, "images.npz"), clients)
            for name, changes in CASES.items():
                with tempfile.TemporaryDirectory() as folder:
                    spec = spec_of(clients, arguments.rounds) | changes
                    run, whole, memory = measure(spec, images, arguments.flash, Path(folder))
                ratio = run / smaller.setdefault(name, run)
                print(f"| {name} | {clients:,} | {run:.1f} | {ratio:.2f} | {whole:.1f} | {memory:,} |", flush=True)


if __name__ == "__main__":
    main()
