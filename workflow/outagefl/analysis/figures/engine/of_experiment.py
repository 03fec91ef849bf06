"""Draw an experiment's runs with the layout of a named figure, which then has a panel for each setting."""

from pathlib import Path
from typing import Any

import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine.named import draw_lines
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.conversion import as_model
from outagefl.simulation.scores import means
from outagefl.study.formats.result_figure import METRIC, FigureLayout
from outagefl.study.settings import ExperimentAnalysis

SETTING = "setting"  # no factor may have this name


def draw_experiment(index: pd.DataFrame, root: Path, layout: FigureLayout, **analysis: Any) -> Figure:
    """Draw the runs of an index.

    Args:
        index: The runs of the experiment.
        root: The results folder.
        layout: The axes and lines. All factors that it does not place make up the settings.
        **analysis: The keys of the experiment's analysis that the figure reads, such as ``tail`` and ``published``.

    Raises:
        DataError: A run is damaged, lacks a metric, or has changed since it was indexed.
    """
    root = Path(root)
    placed = [name for name in runs.factors(index) if name in (layout.x, layout.lines)]
    settings = runs.setting(index.drop(columns=placed))
    levels = {name: f"{SETTING} {number}" for number, name in enumerate(settings.unique())}  # unlike any method's name
    groups = index.assign(setting=settings.map(levels)).groupby([SETTING, *placed, "method"], sort=False)
    cells = [_cell(group, [SETTING, *placed], root) for _, group in groups]
    if METRIC in layout.columns:
        panels: dict[str, Any] = {"rows": [SETTING]}
    else:
        panels = {"columns": [SETTING], "wrap": 2 if len(levels) == 4 else 3}
    labels = layout.labels | {level: name for name, level in levels.items()}
    shown = Cells("", {}, as_model(ExperimentAnalysis, analysis), cells, root, is_of_paper=False)
    return draw_lines(layout.model_copy(update={**panels, "labels": labels}), shown)


def _cell(seeds: pd.DataFrame, factors: list[str], root: Path) -> Cell:
    for run, checksum in zip(seeds["run"], seeds["checksum"], strict=True):
        means(root / run)  # names a missing or unreadable file
        runs.require_indexed(root / run, checksum)
    first = seeds.iloc[0]
    folder = root / first["run"]
    spec = runs.read_record(folder, "spec") if (folder / "run.json").is_file() else {}
    levels = {name: first[name] for name in factors}
    return Cell("", levels, first["method"], spec, list(zip(seeds["seed"], seeds["run"], strict=True)))
