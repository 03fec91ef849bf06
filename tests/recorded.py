"""Tiny recorded runs, which tie numbers to cache keys: a run that keeps its key must keep its numbers.

    make declare        # or: PYTHONPATH=workflow python -m tests.recorded declare

declares the code of ``simulation/`` and ``data/`` as released, and records the runs that have a new key. It refuses if
a run has its old key and other numbers. ``tests/data/runs/`` holds the runs' specs and their metrics.
"""

import json
import sys
import tempfile
from functools import cache
from pathlib import Path

import pandas as pd
import torch
import yaml

from outagefl.commands.run import read_spec, run_spec
from outagefl.data.catalog import Source
from outagefl.execution.cache import revisions
from outagefl.execution.cache.plan import Plan
from outagefl.files import write_json

RECORDED = Path(__file__).parent / "data" / "runs"
_SPECS = yaml.safe_load((RECORDED / "runs.yaml").read_text(encoding="utf-8"))
RUNS = _SPECS["runs"]
EVERY_RUN = RUNS | _SPECS["components"]

# Relative, and absolute for what is near 0. With other instruction sets losses differ by up to 3e-7, and as much with a
# random error of half a unit in the last place in all parameters after every round; with a learning rate that is off by
# 1e-4 of itself the losses of every run differ by 6e-6 or more. A run in which a ReLU or maximum is all but undecided
# differs by 1e-4 in either case: give such a one another seed.
TOLERANCE = 2e-6
ONE_IMAGE = 0.051  # in accuracies: a gossip client is tested on 20


def new_plan():
    return Plan({name: Source(name, {"bundled": True}) for name in ("digits", "custom", "device_table")})


def key_of(name):
    """The cache key that a run has today."""
    return new_plan().add_run(EVERY_RUN[name]).rpartition("-")[2]


def play(spec, folder):
    """The metrics of a run, as the command that trains one from its spec gives them."""
    file = folder / "spec.json"
    file.write_text(json.dumps(spec), encoding="utf-8")
    trace = RECORDED / "trace.csv" if "trace" in spec.get("availability", {}) else None
    table = RECORDED / "devices.csv" if "device_table" in spec.get("devices", {}) else None
    run_spec(read_spec(file), None, trace, folder / "made", "cpu", device_table=table)
    return by_metric(pd.read_parquet(folder / "made" / "run" / "metrics.parquet"))


def by_metric(metrics):
    """A column for each metric."""
    wide = metrics.astype({"metric": str}).pivot(index=["round", "time", "client"], columns="metric", values="value")
    return wide.reset_index()


@cache
def recordings():
    """Name and key → the recorded metrics, as text: pandas reads floats a bit off."""
    return dict(list(pd.read_csv(RECORDED / "metrics.csv", dtype=str).groupby(["run", "key"])))


def require_recorded(name, metrics):
    """Compare a run's metrics with those recorded under its key, but for rounding."""
    assert (name, key_of(name)) in recordings(), f"{name} has a new cache key: run `make declare`"
    recorded = recordings()[name, key_of(name)].drop(columns=["run", "key"])
    recorded = recorded.dropna(axis=1, how="all").astype(float).reset_index(drop=True)
    assert set(metrics) == set(recorded), f"{name}: new or missing metrics: {sorted(set(metrics) ^ set(recorded))}"
    for column in recorded:
        allowed = ONE_IMAGE if "accuracy" in column else TOLERANCE
        pd.testing.assert_series_equal(
            metrics[column], recorded[column], check_dtype=False, obj=f"{name}: {column}", rtol=TOLERANCE, atol=allowed
        )


def declare():
    """Write the table of released code and the recordings, or neither."""
    digests = revisions.library_digests()
    revisions.table("current").update(digests)
    parts = []
    for name, spec in EVERY_RUN.items():
        with tempfile.TemporaryDirectory() as folder:
            metrics = play(spec, Path(folder))
        if (name, key_of(name)) not in recordings():
            print(f"{name}: recorded under a new key")
            parts.append(metrics.assign(run=name, key=key_of(name)))
            continue
        try:
            require_recorded(name, metrics)
        except AssertionError as error:
            sys.exit(
                f"{error}\n\n{name} differs from its recording: add a correction to {revisions.TABLES}/corrections.yaml"
            )
        parts.append(recordings()[name, key_of(name)])
    pd.concat(parts).set_index(["run", "key"]).to_csv(RECORDED / "metrics.csv")
    write_json(revisions.TABLES / "current.json", digests)


if __name__ == "__main__":
    if sys.argv[1:] != ["declare"]:
        sys.exit(__doc__)
    torch.set_num_threads(1)
    declare()
