"""A small project with results that are recorded as jobs and runs record theirs; only the training is left out."""

from __future__ import annotations

import json
import shutil
import time
from pathlib import Path

import pandas as pd
import yaml

from outagefl.execution.cache.fingerprint import closure, step_code
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.provenance.records import environment, with_checksum
from outagefl.execution.provenance.steps import Step, write_record
from outagefl.execution.training.train_job import checksums
from outagefl.study.config import load, read_claims
from tests.unit.study.test_config import CONFIG, main_config

REPOSITORY = CONFIG.parent
RULES = {"dfedavg": "outagefl.simulation.rules.gossip.dfedavg", "sfg": "outagefl.simulation.rules.gossip.sfg"}
PARTITION = "inputs/partition/dirichlet-0.3-s0-00000001.npz"
DATASET = "inputs/dataset/digits-00000002"
CHOICE = "choices/sfg/best_mean-00000003.json"


def step_of(name: str, inputs: list[str], outputs: list[str], code: dict, **params) -> Step:
    """A step that has these files."""
    return Step(
        name, {str(number): path for number, path in enumerate(outputs)}, {"all": inputs}, {**params, "code": code}
    )


def run_folder(method: str) -> str:
    return f"runs/sfg/{method}-digits-s0-00000004"


def write_run(root: Path, method: str) -> None:
    """A run with its record, as ``execution.training.train_job.train`` leaves it."""
    path = run_folder(method)
    (root / path).mkdir(parents=True)
    metrics = root / path / "metrics.parquet"
    pd.DataFrame({"round": [1, 2], "value": [0.1, len(method)]}).to_parquet(metrics)
    inputs = {"dataset": DATASET, "partition": PARTITION} | ({"choice": CHOICE} if method == "sfg" else {})
    run = PlannedRun({"rule": {"kind": method}, "seed": 0}, inputs)
    record = {"spec": run.spec, "inputs": inputs, "code": closure([RULES[method]]), "device": "cpu"}
    record |= environment(time.time())
    record |= checksums(path, metrics, run, root)
    (root / path / "run.json").write_text(json.dumps(with_checksum(record), indent=2), encoding="utf-8")


def write(path: str, content: str | bytes) -> None:
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_bytes(content if isinstance(content, bytes) else content.encode())


def add_code(folder: Path) -> None:
    """Make a project a checkout, with its own copy of the code."""
    for name in ("workflow/outagefl", "workflow/scripts", "envs"):
        shutil.copytree(REPOSITORY / name, folder / name, ignore=shutil.ignore_patterns("__pycache__"))
    shutil.copy(REPOSITORY / "workflow" / "Snakefile", folder / "workflow")


def make_project(folder: Path, monkeypatch, scale: str = "quick") -> Path:
    """A data set, a partition, two runs, a choice and what is told of them, in what becomes the current folder."""
    shutil.copytree(REPOSITORY / "config", folder / "config")
    monkeypatch.chdir(folder)
    root, now = Path("results"), time.time()

    def done(name: str, inputs: list[str], outputs: dict[str, str | bytes], code: dict, **params) -> None:
        for path, content in outputs.items():
            write(path, content)
        made = dict.fromkeys(str(Path(path).parent) if "/inputs/dataset/" in path else path for path in outputs)
        write_record(step_of(name, inputs, list(made), code, **params), now)

    source = folder.parent / "elsewhere" / "mine.npz"
    write(str(source), b"images")
    done(
        f"input/{DATASET.removeprefix('inputs/')}",
        [str(source)],
        {f"results/{DATASET}/images.npy": b"pixels", f"results/{DATASET}/about.json": "{}"},
        step_code(["outagefl.data.image_data"]),
    )
    done(
        f"input/{PARTITION.removeprefix('inputs/').removesuffix('.npz')}.npz",
        [f"results/{DATASET}"],
        {f"results/{PARTITION}": b"who holds what"},
        step_code(["outagefl.simulation.scenario.partitions"]),
        spec={"seed": 0},
    )
    write(f"results/{DATASET}/.snakemake_timestamp", "")  # as Snakemake does when the job has ended
    write_run(root, "dfedavg")
    metrics = {method: f"results/{run_folder(method)}/metrics.parquet" for method in RULES}
    done(
        f"choice/{CHOICE.removeprefix('choices/').removesuffix('.json')}",
        [metrics["dfedavg"]],
        {f"results/{CHOICE}": json.dumps({"value": 3, "candidates": [{"value": 3}], "seeds": [1000]})},
        step_code(["outagefl.simulation.scores"]),
    )
    write_run(root, "sfg")
    index, rows = f"results/{scale}/sfg/outages/runs.csv", [["study", "method", "run"]]
    rows += [["sfg", method, run_folder(method)] for method in RULES]
    text = "\n".join(",".join(row) for row in rows) + "\n"
    done(f"index/{scale}/sfg/outages", list(metrics.values()), {index: text}, step_code((), ["analysis.py"]))
    folder_of = f"results/{scale}/sfg/outages"
    done(
        f"comparisons/{scale}/sfg/outages",
        [index],
        {f"{folder_of}/comparisons.csv": "method,difference\nsfg,0.0123\n", f"{folder_of}/comparison.html": "<p>α ±"},
        step_code((), ["comparisons.py"]),
        title="Outages",
    )
    done(
        f"figure/{scale}/sfg/outages/self_weight",
        [index],
        {f"{folder_of}/figures/self_weight.png": b"\x89PNG"},
        step_code(["outagefl.analysis.figures.self_weight"], ["figure.py"]),
    )
    done(
        f"claims/{scale}",
        [index],
        {f"results/{scale}/claims.csv": "id,verdict\nS3,reproduced\n", f"results/{scale}/claims.html": "<p>S3"},
        step_code((), ["claims.py"]),
        claims=read_claims(Path("config/claims.yaml")),
    )
    settings = load(main_config(scale=scale, studies=["sfg"]), Path("config"))
    done(
        f"config/{scale}",
        [],
        {f"results/{scale}/config.yaml": yaml.safe_dump(settings)},
        step_code((), ["resolved_config.py"]),
    )
    return folder
