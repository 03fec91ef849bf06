"""Draw an experiment's runs with the layout of a named figure, which then has a panel for each setting."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.figures.engine.grid import Panel
from outagefl.analysis.figures.engine.named import LineDrawing
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.conversion import as_model
from outagefl.execution.provenance.records import RUN_RECORD
from outagefl.simulation.scores import means
from outagefl.study.formats.result_figure import METRIC, TIME, FigureLayout
from outagefl.study.settings import ExperimentAnalysis

SETTING = "setting"  # no factor may have this name


class _ExperimentDrawing(LineDrawing):
    """Draws an experiment's own figure. All its settings are compared, and its runs may be shorter than the paper's."""

    shares_one_y_axis = True

    def _draw_lines(self, axes: Axes, panel: Panel, values: pd.DataFrame) -> float:
        """Draw our lines, and the published ones only as far as ours go."""
        if not len(values):
            return 0
        last = values["x"].max()
        self._draw_ours(axes, panel, values, last)
        self._draw_published(axes, panel, until=last)
        return float(last)

    def _scale_values(self, all_axes: Sequence[Axes]) -> None:
        if self._layout.x == TIME and not self._cells.score.is_share:
            drawing.log_if_wide(all_axes)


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
    shown = Cells.without_study(as_model(ExperimentAnalysis, analysis), cells, root)
    return _ExperimentDrawing(layout.model_copy(update={**panels, "labels": labels}), shown).figure()


def _cell(seeds: pd.DataFrame, factors: list[str], root: Path) -> Cell:
    for run, checksum in zip(seeds["run"], seeds["checksum"], strict=True):
        means(root / run)  # names a missing or unreadable file
        runs.require_indexed(root / run, checksum)
    first = seeds.iloc[0]
    folder = root / first["run"]
    spec = runs.spec_of(folder) if (folder / RUN_RECORD).is_file() else {}
    levels = {name: first[name] for name in factors}
    by_seed = list(zip(seeds["seed"], seeds["run"], strict=True))
    return Cell(experiment="", levels=levels, method=first["method"], spec=spec, runs=by_seed)
