"""CPU time of whole runs, here and in another checkout.

    python benchmarks/long_runs.py CHECKOUT --emnist PATH --cifar10 PATH

The paths are sources as ``local`` takes them. The runs are timed as by ``against.py``. The last column is the share of
this copy's time that its networks' products would take at the speed of a large one.
"""

from __future__ import annotations

import argparse
import sys
from itertools import pairwise
from pathlib import Path
from typing import Any

import torch

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))
from against import HEADING, HERE, compare
from harness import finished_run, machine, peak, table
from outagefl.data import image_data
from outagefl.data.catalog import Source
from outagefl.execution.cache.plan import Plan
from outagefl.execution.training.train_job import make_inputs
from outagefl.files import write_json
from outagefl.simulation.engines.common import due
from outagefl.simulation.run import read_input
from outagefl.study.config import load, merge, read_yaml
from outagefl.study.expand import experiment_runs


def published(study: str, experiment: str, method: str, **levels: Any) -> dict[str, Any]:
    """The spec of a method's first seed at scale ``paper``."""
    config = load(read_yaml(HERE / "config/config.yaml") | {"scale": "paper", "studies": [study]}, HERE / "config")
    settings = config["study_settings"][study]
    settings["experiments"][experiment]["factors"] |= {key: [level] for key, level in levels.items()}
    settings["experiments"][experiment]["methods"] = [method]
    return merge(next(experiment_runs(study, settings, experiment)).spec, {"training": {"precision": "float32"}})


def specs() -> dict[str, dict[str, Any]]:
    """The runs by name."""
    dflaa = published("dflaa", "loss", "dflaa", task="emnist", protocol="released", **{"links.loss": 0.5})
    fedavg = published("fedswe", "dynamics", "fedavg_active", task="cifar10", availability="sine")

    def small(dataset: dict[str, Any], clients: int, hidden: int, batch_size: int) -> dict[str, Any]:
        return fedavg | {
            "dataset": dataset,
            "clients": clients,
            "model": fedavg["model"] | {"channels": [], "hidden": [hidden]},
            "training": fedavg["training"] | {"batch_size": batch_size, "augmentation": "none"},
            "evaluation": fedavg["evaluation"] | {"every": 20, "train_images": 2000},
        }

    return {
        "digits": small({"kind": "digits"}, clients=20, hidden=64, batch_size=16),
        "cifar10_8x8": small(fedavg["dataset"] | {"image_size": 8}, clients=100, hidden=64, batch_size=32),
        "emnist": small(dflaa["dataset"], clients=100, hidden=100, batch_size=32),
        "dflaa": dflaa,
        "fedswe_cnn": fedavg | {"rounds": 20, "evaluation": fedavg["evaluation"] | {"last": 0}},
        "sfg_cnn": published("sfg", "main", "sfg_cut", task="cifar10", availability="bursty_0.8"),
    }


def prepare(spec: dict[str, Any], source: Path | None, folder: Path) -> None:
    """Make a run's inputs, and as much of its record as ``against.py`` reads."""
    kind = spec["dataset"]["kind"]
    plan = Plan({kind: Source(kind, {"bundled": "given"})})
    run = plan.runs[plan.add_run(spec)]
    make_inputs(plan, folder.parent, "cpu", {"dataset": source} if source else {})
    write_json(folder / "run.json", {"spec": run.spec, "inputs": run.inputs, "choice": None})


def operations(folder: Path) -> float:
    """The floating-point operations of a run's matrix products, counting every batch as full."""
    spec, files = finished_run(folder)
    data = image_data.load(files["dataset"])
    weights = [m * n for m, n in pairwise([data.x_train[0].size, *spec["model"]["hidden"], len(data.classes)])]
    evaluation = dict(spec["evaluation"])
    if spec["engine"] == "events":
        turns = (spec["horizon"] // read_input("speeds", files["speeds"]) + 1).sum()
        measured = spec["horizon"] // evaluation["every"] * spec["clients"] * len(data.y_test)
    else:
        turns = read_input("availability", files["availability"]).sum()
        images = len(data.y_test) + min(evaluation.pop("train_images"), len(data.y_train))
        measured = images * sum(due(n + 1, spec["rounds"], **evaluation) for n in range(spec["rounds"]))
    trained = turns * spec["training"]["steps"] * spec["training"]["batch_size"]
    return 2 * float(trained * (3 * sum(weights) - weights[0]) + measured * sum(weights))


def main() -> None:
    """Parse the command line, make the inputs that are missing, measure, print a table."""
    runs = specs()
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("checkout", type=Path, help="the other copy of the repository")
    parser.add_argument("--emnist", type=Path, help="the source of EMNIST")
    parser.add_argument("--cifar10", type=Path, help="the source of CIFAR-10")
    parser.add_argument("--case", action="append", choices=runs, help="only this one; may be repeated")
    parser.add_argument("--percent", type=int, choices=[5, 10, 25, 50, 100], default=100, help="of each run's length")
    parser.add_argument("--turns", type=int, default=1, help="how often each copy trains each run")
    parser.add_argument("--folder", type=Path, default=HERE / "results/benchmarks/long_runs", help="keeps the inputs")
    arguments = parser.parse_args()
    torch.set_num_threads(1)
    folders = {name: arguments.folder / str(arguments.percent) / name for name in arguments.case or runs}
    for name, folder in folders.items():
        spec = runs[name]
        kind = spec["dataset"]["kind"]
        source = getattr(arguments, kind, None)
        if folder.exists():
            continue
        if source is None and kind != "digits":
            parser.error(f"--{kind}: expected a path, for the case {name}")
        length = "rounds" if "rounds" in spec else "horizon"
        prepare(spec | {length: spec[length] * arguments.percent // 100}, source, folder)
    print(", ".join(f"{key} {value}" for key, value in machine().items()), flush=True)
    rows = [[*HEADING, "share of the limit"]]
    for folder in folders.values():
        row = compare(arguments.checkout, folder, arguments.turns)
        if runs[folder.name]["model"].get("channels"):  # the kernels of convolutions skip most of the products
            rows.append([*row, "–"])
            continue
        limit = max(peak("gemm") for _ in range(5))
        share = operations(folder) / limit / float(row[HEADING.index("this, s")])
        rows.append([*row, f"{100 * share:.0f} % of {limit / 1e9:.0f} GFLOP/s"])
    print(table(rows))


if __name__ == "__main__":
    main()
