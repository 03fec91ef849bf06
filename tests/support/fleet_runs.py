"""Write the metrics of server runs with a cohort and simulated devices, with values that are easy to work out."""

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from outagefl.analysis.measurements.runs import read_index
from outagefl.files import checksum

SPEC = {
    "evaluation": {"every": 2},
    "dataset": {"kind": "digits"},
    "clients": 10,
    "cohort": {"kind": "uniform", "size": 2},
}
DEVICES = {"devices": {"kind": "lognormal"}}


def write_run(
    folder: Path,
    accuracy: Sequence[float],
    seconds: float | None = 10,
    *,
    wasted: float = 25,
    shares: Sequence[float] = (0.2, 0.8),
    fleet: bool = True,
) -> Path:
    """Write a run that is evaluated in every second round. Each round sends 2 MB and processes 100 samples.

    Args:
        folder: The run's folder.
        accuracy: The accuracy in % at each evaluation. That of the worst tenth is half of it.
        seconds: The length of a round. None for a run without devices.
        wasted: The samples that each round wastes.
        shares: The online share of each client. Its accuracy is that share of the final accuracy.
        fleet: False for a run without a cohort, which records only the accuracy.
    """
    rounds = np.arange(1, 2 * len(accuracy) + 1)
    accuracies = np.array(accuracy) / 100
    clients = np.arange(len(shares))
    metrics = [("accuracy", rounds[1::2], -1, accuracies)]
    if fleet:
        metrics += [
            ("bytes_sent", rounds, -1, 2e6 * rounds),
            ("work", rounds, -1, 100.0 * rounds),
            ("wasted_work", rounds, -1, wasted * rounds),
            ("worst_tenth_accuracy", rounds[1::2], -1, accuracies / 2),
            ("rarely_online_accuracy", rounds[1::2], -1, accuracies * min(shares)),
            ("often_online_accuracy", rounds[1::2], -1, accuracies * max(shares)),
            ("online_share", rounds[-1], clients, np.array(shares)),
            ("client_accuracy", rounds[-1], clients, accuracies[-1] * np.array(shares)),
            ("client_accuracy", rounds[-1:], -1, accuracies[-1] * np.mean(shares)),
        ]
    frame = pd.concat(
        pd.DataFrame({"round": at, "time": at * float(seconds or 1), "client": client, "metric": name, "value": value})
        for name, at, client, value in metrics
    )
    folder.mkdir(parents=True)
    frame.astype({"metric": "category", "value": float}).to_parquet(folder / "metrics.parquet", index=False)
    spec = SPEC | {"rounds": len(rounds), "cohort": SPEC["cohort"] if fleet else None} | (DEVICES if seconds else {})
    times = {"seconds": 1, "seconds_before": 0, "packed_runs": 1}
    (folder / "run.json").write_text(json.dumps({"spec": spec, "data_note": "", **times}))
    return folder


def write_experiment(root: Path, methods: Mapping[str, Sequence[Mapping[str, Any]]]) -> pd.DataFrame:
    """Write a run for each method and seed, given the arguments of ``write_run``, and return the index."""
    rows = []
    for method, seeds in methods.items():
        for seed, arguments in enumerate(seeds):
            file = write_run(root / f"{method}-{seed}", **arguments) / "metrics.parquet"
            row = {"study": "mine", "experiment": "fleet", "method": method, "seed": seed}
            rows.append({**row, "run": file.parent.name, "checksum": checksum(file)})
    pd.DataFrame(rows).to_csv(root / "runs.csv", index=False)
    return read_index(root / "runs.csv")
