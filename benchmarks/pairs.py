"""The memory that grows with the square of the clients: the cost model beside measured peaks.

Every case is a process of its own that makes its inputs and trains three rounds of a tiny network, as `outagefl run`
does. The table has the growth over the same case with few clients, so imports do not count.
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
sys.path.insert(0, str(WORKFLOW))

from outagefl.execution.costs import model_bytes, pair_bytes  # noqa: E402
from outagefl.study.typed_run import typed_run  # noqa: E402

FEW_CLIENTS = 10
FEATURES, CLASSES = 4, 2
PARAMETERS = (FEATURES + 1) * CLASSES
COMMON = {
    "study": "benchmark",
    "seed": 0,
    "rounds": 3,
    "dataset": {"kind": "own_data"},
    "partition": {"kind": "iid"},
    "availability": {"kind": "bernoulli", "probability": 0.8},
    "topology": {"kind": "ring"},
    "links": {"kind": "homogeneous", "loss": 0.1},
    "model": {"kind": "mlp", "hidden": []},
    "training": {"steps": 1, "batch_size": 2, "learning_rate": 0.1},
    "evaluated": "client_mean",
    "evaluation": {"every": 3},
}
GOSSIP = COMMON | {
    "engine": "gossip",
    "rule": {"kind": "dfedavg"},
    "order": "mix_then_train",
    "returning": "trains_and_mixes",
}
EVENTS = COMMON | {
    "engine": "events",
    "rule": {"kind": "swift_adaptive"},
    "round_seconds": 1,
    "speeds": {"kind": "classes", "intervals": [1]},
    "channel": {"kind": "bernoulli"},
    "chunk": 4,
    "fill_at": "aggregation",
    "exchange": "all",
    "init": "pytorch",
    "evaluation": {"every": 3, "clock": "seconds"},
}
COMPLETE = {"topology": {"kind": "complete"}}
CASES: dict[str, tuple[dict[str, Any], list[int]]] = {  # with the numbers of clients
    "gossip": (GOSSIP, [2500, 5000, 10_000]),
    "ipw": (GOSSIP | {"rule": {"kind": "dfedavg", "ipw": True}}, [5000]),
    "oracle_gls": (GOSSIP | {"rule": {"kind": "oracle_gls", "rate": 1}}, [3000]),
    "gossip_complete": (GOSSIP | COMPLETE, [2000]),
    "events": (EVENTS, [5000]),
    "events_complete": (EVENTS | COMPLETE, [500]),
    "events_nearest": (EVENTS | {"topology": {"kind": "nearest_neighbours", "neighbours": 6}}, [4000]),
}


def write_samples(file: Path, count: int) -> None:
    """Write random samples of two classes."""
    x = np.random.default_rng(0).normal(size=(count, FEATURES)).astype(np.float32)
    np.savez(file, x=x, y=(x.sum(axis=1) > 0).astype(int))


def peak_bytes(spec: dict[str, Any], samples: Path) -> int:
    """Return the peak memory of a process that trains a run."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "spec.json").write_text(json.dumps(spec), encoding="utf-8")
        arguments = ["run", "spec.json", "--device", "cpu", "--source", str(samples), "--output", "made"]
        environment = os.environ | {"PYTHONPATH": str(WORKFLOW)}
        command = [sys.executable, "-m", "outagefl", *arguments]
        done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
        if done.returncode:
            sys.exit(done.stderr)
        record = json.loads(Path(folder, "made/run/run.json").read_text(encoding="utf-8"))
    return int(record["peak_memory_mb"]) << 20


def modelled_bytes(spec: dict[str, Any]) -> int:
    """Return the part of the estimate that depends on the clients."""
    network: Any = {"parameters": PARAMETERS}
    run = typed_run(spec)
    return pair_bytes(run) + model_bytes(run, network)


def main() -> None:
    """Print a row for each case and number of clients."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--case", action="append", choices=CASES, help="default: all")
    chosen = parser.parse_args().case or CASES
    print("| case | clients | modelled MB | measured MB |\n| --- | --- | --- | --- |")
    with tempfile.TemporaryDirectory() as folder:
        write_samples(samples := Path(folder, "samples.npz"), 40_000)
        for name in chosen:
            setting, sizes = CASES[name]
            with_few = peak_bytes(setting | {"clients": FEW_CLIENTS}, samples)
            for clients in sizes:
                spec = setting | {"clients": clients}
                modelled, measured = modelled_bytes(spec), peak_bytes(spec, samples) - with_few
                print(f"| `{name}` | {clients:,} | {modelled / 1e6:,.0f} | {measured / 1e6:,.0f} |", flush=True)


if __name__ == "__main__":
    main()
