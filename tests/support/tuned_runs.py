"""Write an experiment with ``tune`` that was never trained, with chosen accuracies and trials."""

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from outagefl.files import checksum
from tests.support.synthetic_runs import CLIENTS, ROUNDS, metrics

RATE, SERVER_RATE = "training.learning_rate", "server_learning_rate"


def choice(means: Sequence[float] = (78, 80, 10), keys: Sequence[str] = (RATE, SERVER_RATE)) -> dict[str, Any]:
    """The record of a search whose trials have these validation accuracies at the step sizes 1, 2, 4 and so on."""
    trials = [
        {"value": dict.fromkeys(keys, 2**place), "mean": mean, "scores": [mean]} for place, mean in enumerate(means)
    ]
    return {"value": trials[int(np.argmax(means))]["value"], "candidates": trials}


def write_experiment(
    root: Path,
    accuracies: Mapping[str, Mapping[str, Sequence[float]]],
    choices: Mapping[str, Mapping[str, Any]] | None = None,
) -> Path:
    """Write the runs of ``quick/mine/main``, and return the path of their index.

    Args:
        root: The results folder.
        accuracies: For ``untuned``, ``tuned`` or both, each method's final accuracy in % for each seed.
        choices: The searches of those methods that do not have the default ``choice``.
    """
    rows = []
    for level, methods in accuracies.items():
        for method, of_seeds in methods.items():
            for seed, accuracy in enumerate(of_seeds):
                run = f"runs/mine/{level}-{method}-{seed}"
                file = root / run / "metrics.parquet"
                file.parent.mkdir(parents=True)
                metrics(accuracy / 100, np.ones((ROUNDS, CLIENTS), bool)).to_parquet(file, index=False)
                spec = {"engine": "server", "rule": {"kind": "fedavg_active"}, "dataset": {"kind": "digits"}}
                record = {"spec": spec | {"clients": CLIENTS, "rounds": ROUNDS}, "data_note": ""}
                record |= {"seconds": 1, "seconds_before": 0, "packed_runs": 1}
                if level == "tuned":
                    record["choice"] = (choices or {}).get(method, choice())
                file.with_name("run.json").write_text(json.dumps(record))
                factors = {"hyperparameters": level} if "tuned" in accuracies else {}
                row = {"study": "mine", "experiment": "main", **factors, "method": method, "seed": seed}
                rows.append({**row, "run": run, "checksum": checksum(file)})
    index = root / "quick/mine/main/runs.csv"
    index.parent.mkdir(parents=True)
    pd.DataFrame(rows).to_csv(index, index=False)
    return index
