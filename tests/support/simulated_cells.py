"""Fill the cells of a paper's figure with runs that were never trained."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import replace
from functools import cache
from pathlib import Path

import numpy as np
import pandas as pd

from outagefl import packaged
from outagefl.analysis.measurements.cells import Cell, CellFinder, Cells
from outagefl.study.config import read_study
from outagefl.study.expand import analysis_of
from outagefl.study.formats.result import NamedResult
from outagefl.study.settings import ExperimentAnalysis


@cache
def packaged_study(name: str) -> dict:
    return read_study(packaged.CONFIG / "studies" / f"{name}.yaml")


def packaged_figures() -> dict[tuple[str, str], NamedResult]:
    """The results with a figure, by study and name."""
    return {
        (study, name): NamedResult.model_validate(content)
        for study in ("sfg", "dflaa", "fedswe")
        for name, content in packaged_study(study)["results"].items()
        if "figure" in content
    }


@cache
def cell_finder(study: str) -> CellFinder:
    return CellFinder(study, packaged_study(study))


def untrained_cells(study: str, result: NamedResult, root: Path) -> Cells:
    settings = packaged_study(study)
    analysis = analysis_of(study, settings, (result.experiments or list(settings["experiments"]))[0])
    cells = cell_finder(study).cells(result)
    return Cells(study, settings, ExperimentAnalysis(**analysis, content=analysis), cells, root)


def filled(cells: Cells, final: Callable[[Cell], float | None], *, seeds: int = 3, evaluations: int = 20) -> Cells:
    """Give each cell runs whose accuracy rises to about ``final(cell)`` %, or none where that is None.

    Each seed ends one point above the one before, and the mean over seeds is ``final(cell)``.
    """
    with_runs = []
    for number, cell in enumerate(cells.cells):
        accuracy = final(cell)
        runs = [] if accuracy is None else [(seed, f"runs/{number}-{seed}") for seed in range(seeds)]
        for seed, run in runs:
            write_run(cells.root / run, cell, accuracy + seed - (seeds - 1) / 2, evaluations)
        with_runs.append(replace(cell, runs=runs))
    return replace(cells, cells=with_runs)


def write_run(folder: Path, cell: Cell, final: float, evaluations: int) -> None:
    """Write the means over clients of a run that reaches its final accuracy halfway, as a recorded run has them."""
    steps = np.arange(1, evaluations + 1)
    times = steps * (cell.spec.get("horizon") or cell.spec["rounds"]) / evaluations
    rounds = steps if "horizon" in cell.spec else times.astype(int)
    accuracy = final / 100 * np.sqrt(np.minimum(1, 2 * steps / evaluations))
    apart = np.exp(-final / 10) * (1 + 10 / steps)
    measured = {"accuracy": accuracy, "train_accuracy": accuracy + 0.02, "diverged": 0.0}
    measured |= {"consensus_distance": apart, "consensus_error": apart}
    if cell.spec["evaluation"].get("global_model"):
        measured["global_model_accuracy"] = accuracy - 0.02
    frames = [
        pd.DataFrame({"round": rounds, "time": times, "client": -1, "metric": metric, "value": values})
        for metric, values in measured.items()
    ]
    folder.mkdir(parents=True)
    pd.concat(frames).to_parquet(folder / "metrics.parquet", index=False)
    (folder / "run.json").write_text(json.dumps({"spec": cell.spec, "data_note": ""}))
