"""One finished workspace with runs of all engines, for tests to copy, and what Snakemake would do in a copy."""

import os
import re
from pathlib import Path
from unittest.mock import patch

import pandas as pd
import pytest
import yaml

from outagefl.execution.orchestration import events
from outagefl.study.config import read_yaml
from tests.workflow.conftest import REPOSITORY, Project, copy_folder, made_once

# Two seconds of training in all, with a trace of one's own, a choice on a validation seed and a theory check.
SETTINGS = """
runs_per_job: 16
studies:
  sfg:
    results: null
    setting:
      clients: 4
      rounds: 3
      dataset: digits
      partition: {kind: dirichlet, alpha: 1.0, test_images: 10}
      topology: ring
      model: {kind: cnn, channels: [2], hidden: [4]}
      training: {steps: 1, batch_size: 8, learning_rate: 0.2}
      evaluation: {every: 1}
    named:
      trace:
        custom: {kind: custom, slot_minutes: 60, days: 1}
    methods:
      sfg_validated:
        rule: {kind: sfg_cut, gamma: 0.5, margin: {kind: best_mean, candidates: [0, 3], seeds: [1000], tail: 0.5}}
    seeds: 1
    theory:
      slips: {kind: fedswe_errata, available: 2, virtual_clients: 1, window: 10, alphas: [0.1, 1],
              classes: 3, clients: 20}
    experiments:
      outages:
        factors: {task: null, topology: null, availability: [bernoulli, custom]}
        methods: [dfedavg, sfg]
        analysis: {figures: [accuracy_over_time, self_weight]}
      margins:
        factors: {topology: null, availability: [bernoulli]}
        methods: [dfedavg, sfg_cut, sfg_validated]
        analysis: {figures: [paired_differences]}
  fedswe:
    results: null
    setting:
      task: digits
      clients: 4
      rounds: 4
      training: {steps: 1, batch_size: 8}
      evaluation: {every: 2, last: 0, train_images: 20}
    presets:
      task:
        digits: {dataset: digits, model: {kind: mlp, hidden: [4], dropout: 0.1}, training.augmentation: none}
    seeds: 1
    experiments:
      dynamics:
        factors: {task: [digits], availability: [sine]}
        methods: [fedswe_k0, fedswe_km, fedavg_active]
        analysis: {figures: [accuracy_over_time], tables: [accuracy_table]}
  dflaa:
    results: null
    setting:
      task: digits
      clients: 5
      horizon: 4
      training: {unit: batches, steps: 1, batch_size: 8}
      chunk: 20
      evaluation: {every: 2}
    presets:
      task:
        digits: {dataset: digits, model: {kind: mlp, hidden: [4], dropout: 0.1}}
    seeds: 1
    experiments:
      loss:
        factors: {task: [digits], protocol: [paper], links.loss: [0.3]}
        methods: [dflaa, swift]
        analysis: {figures: [accuracy_over_time]}
"""
TRACE = "device,start,end\n" + "".join(f"phone-{n},{3600 * n},{3600 * (n + 9)}\n" for n in range(5))
# Text is ASCII where the code does not say otherwise, it is another day, sets have another order, two threads compute.
SURROUNDINGS = {
    "LC_ALL": "C",
    "PYTHONUTF8": "0",
    "PYTHONCOERCECLOCALE": "0",
    "TZ": "Pacific/Kiritimati",
    "PYTHONHASHSEED": "1",
    "OMP_NUM_THREADS": "2",
    "OPENBLAS_NUM_THREADS": "2",
    "MKL_NUM_THREADS": "2",
    "PYTHONDONTWRITEBYTECODE": "1",
}
# Records of how results were made, the report, which tells of them, and the configuration, of which some parts change
# no result.
ABOUT = {"logs", "benchmarks", "provenance", ".cache", ".jobs", ".manifests", ".locks", ".workflow.lock"}
ABOUT |= {"run.json", "config.yaml", "report.html", "kept"}


def settings() -> dict:
    """The tiny scale, without the experiments and theory checks that it does not have."""
    content = yaml.safe_load(SETTINGS)
    for study, own in content["studies"].items():
        declared = read_yaml(REPOSITORY / "config" / "studies" / f"{study}.yaml")
        for key in ("experiments", "theory"):
            own[key] = dict.fromkeys(declared[key]) | own.get(key, {})
    return content


def new(root: Path) -> Project:
    """A workspace where nothing has been run."""
    content = settings()
    project = Project.new(root, tuple(content["studies"]))
    project.tiny.write_text(yaml.safe_dump(content, sort_keys=False))
    (root / "trace.csv").write_text(TRACE)
    main = root / "config" / "config.yaml"
    main.write_text(yaml.safe_dump({**yaml.safe_load(main.read_text()), "local": {"custom": "trace.csv"}}))
    return project


def finished(factory: pytest.TempPathFactory) -> Project:
    """A finished workspace, not to be changed; what Snakemake printed is in its output.log."""
    return made_once(
        factory, "workspace", lambda root: (root / "output.log").write_text(new(root).finish("--cores", "2"))
    )


def copy(project: Project, root: Path) -> Project:
    """The same in another folder, to be changed at will."""
    return Project(copy_folder(project.root, root))


def planned(project: Project, *arguments: str, **options: str) -> list[str]:
    """What the jobs of a dry run would do, sorted: ``run <name>`` for training, ``<script> <what for>`` for steps."""
    with patch.dict(os.environ, {events.VARIABLE: "1"}):
        output = project.finish("-n", *arguments, **options)
    names = []
    for job in filter(None, map(events.parse, output.splitlines())):
        if job.name.startswith(("data/", "scenarios/", "choice/", "train/")):
            names += [re.sub("^(input|choice)s/", r"\1/", path) for path in job.missing]
        elif job.kind == events.PLANNED:
            names.append(job.name)
    return sorted(plain(name, options.get("scale", "tiny")) for name in names)


def plain(name: str, scale: str = "tiny") -> str:
    """``run …`` or the script of a step and what it is for, without the scale, suffix and hash."""
    kind, *what = re.sub(r"-[0-9a-f]{8}(\.\w+)?$", "", name).split("/")
    return " ".join(
        ["run" if kind == "runs" and len(what) > 1 else kind, "/".join(what).removeprefix(scale).strip("/")]
    ).strip()


def contents(project: Project) -> dict[str, bytes]:
    """All that was made, by path below the results; of the claims all but the computing time behind them."""
    results = project.root / "results"
    files = {path.relative_to(results): path for path in results.rglob("*") if path.is_file()}
    made = {str(name): path.read_bytes() for name, path in files.items() if not ABOUT.intersection(name.parts)}
    claims = {
        name: pd.read_csv(results / name).drop(columns=["minutes", "cpu_minutes"])
        for name in made
        if name.endswith("/claims.csv")
    }
    return made | {name: table.to_csv().encode() for name, table in claims.items()}
