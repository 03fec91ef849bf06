"""Read what a panel of a paper's figure shows: our values for each seed, and the published ones."""

from collections.abc import Sequence
from functools import cached_property

import numpy as np
import pandas as pd

from outagefl.analysis.figures.engine import curves
from outagefl.analysis.figures.engine.grid import Panel, level_of
from outagefl.analysis.measurements import published, requirements, runs
from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.study.formats.result_figure import TIME, FigureLayout

# In the form of ``curves.draw_curves``, to which a panel is one setting and each line a method.
COLUMNS = ["setting", "method", "seed", "x", "value"]
CONSENSUS = ("consensus_error", "consensus_distance")  # the names that FedSWE and DFL-AA give the same quantity
PUBLISHED_AS = {"": "test", "train_": "train"}  # the prefix of the score → its name in tables of published values


class PanelValues:
    """Reads the values of a figure's panels.

    Args:
        layout: The figure's layout.
        cells: The result's cells.

    Attributes:
        levels: The levels on the x axis, in their order. Empty if it has the time.
        has_device_time: Whether curves run over the seconds of simulated devices, which differ between runs.
    """

    def __init__(self, layout: FigureLayout, cells: Cells) -> None:
        self._layout = layout
        self._cells = cells
        analysis = cells.analysis
        self._curves = published.read_curves(analysis.curves) if analysis.curves else None
        self._values = published.read_published(analysis.published) if analysis.published else None
        self.levels = _ascending([level_of(cell, layout.x) for cell in cells.cells]) if layout.x != TIME else []
        self.has_device_time = layout.x == TIME and all(requirements.has_devices(cell.spec) for cell in cells.cells)

    def recorded(self, metric: str) -> str:
        """Return the name under which the runs record one of the layout's metrics."""
        return self._cells.objective.recorded_name(self._layout.recorded(metric))

    def _published_as(self, metric: str) -> str | None:
        names = {prefix + self._cells.score.name: name for prefix, name in PUBLISHED_AS.items()}
        return names.get(self.recorded(metric))

    def ours(self, panel: Panel) -> pd.DataFrame:
        """Return the ``COLUMNS`` of a panel's trained cells. A target that is never reached has an infinite value."""
        parts = [
            self._of_cell(cell, panel).assign(setting="", method=level_of(cell, self._layout.lines))[COLUMNS]
            for cell in self.drawn(panel)
            if self.is_trained(cell, panel)
        ]
        return pd.concat(parts, ignore_index=True) if parts else pd.DataFrame(columns=COLUMNS)

    def drawn(self, panel: Panel) -> list[Cell]:
        """Return the cells of a panel that have a line or a point, which the baseline has not."""
        return [cell for cell in panel.cells if cell.method != self._layout.baseline]

    def is_trained(self, cell: Cell, panel: Panel) -> bool:
        """Return whether a cell has runs. For a gain, the baseline must have a run with one of the same seeds."""
        if not self._layout.baseline:
            return bool(cell.runs)
        return bool(dict(cell.runs).keys() & self._baseline_runs(cell, panel).keys())

    def published_curve(self, cell: Cell, metric: str) -> pd.DataFrame:
        """Return the published points of a cell, with the columns time and accuracy. There may be none."""
        if self._curves is None or self._published_as(metric) != "test" or self._layout.x != TIME:
            return pd.DataFrame(columns=["time", "accuracy"])
        return published.published_for(self._curves, cell.spec, cell.method).sort_values("time")

    def published_value(self, cell: Cell, metric: str) -> float:
        """Return the published final value of a cell, or its first round at the target. NaN if there is none."""
        if self._values is None or self._layout.baseline:
            return np.nan
        facts = published.published_for(self._values, cell.spec, cell.method)
        if self._layout.target is None:
            facts = facts[facts["metric"] == self._published_as(metric)]
        else:
            facts = facts[(facts["metric"] == "rounds") & (facts["target"] == self._layout.target)]
        return float(facts["mean"].iloc[0]) if len(facts) else np.nan

    def published_first_rounds(self, cell: Cell, metric: str) -> pd.DataFrame:
        """Return each published target that a trained cell's rounds include, with the ``time`` of its first round."""
        if self._values is None or self._published_as(metric) != "test":
            return pd.DataFrame(columns=["time", "target"])
        facts = published.published_for(self._values, cell.spec, cell.method)
        curve = runs.over_time(self._cells.index([cell]), self._cells.root, self.recorded(metric))
        times = curve.groupby("round")["time"].mean()
        facts = facts[(facts["metric"] == "rounds") & facts["mean"].between(1, times.index.max())]
        rounds = facts["mean"].to_numpy(float)
        return facts.assign(time=np.interp(rounds, [0, *times.index], [0, *times]) if self.has_seconds else rounds)

    @cached_property
    def has_seconds(self) -> bool:
        """Whether curves run over seconds, and not over rounds."""
        return self.has_device_time or all(map(self._is_asynchronous, self._cells.cells))

    def _is_asynchronous(self, cell: Cell) -> bool:
        if not cell.runs or requirements.has_devices(cell.spec):
            return bool(cell.spec.get("horizon"))
        curve = runs.curve(self._cells.root / cell.runs[0][1], self._cells.score.name)
        return bool((curve["time"] != curve["round"]).any())

    def _of_cell(self, cell: Cell, panel: Panel) -> pd.DataFrame:
        """Return the columns seed, x and value of one cell."""
        metric, score = self.recorded(panel.metric), self._cells.score
        if self._layout.x == TIME:
            return self._curve(cell, metric)
        if self._layout.target is not None:  # as in the table ``rounds_to_target``, of the mean curve
            mean = runs.mean_accuracy(self._cells.index([cell]), self._cells.root)
            values = {0: runs.first_round(mean, self._layout.target, score)}
        else:
            values = {seed: self._final(run, metric) for seed, run in cell.runs}
        if self._layout.baseline:
            partners = self._baseline_runs(cell, panel)
            pairs = ((seed, run, partners[seed]) for seed, run in cell.runs if seed in partners)
            root, tail = self._cells.root, self._cells.analysis.tail
            values = {seed: runs.gain(root / run, root / partner, tail) for seed, run, partner in pairs}
        place = self.levels.index(level_of(cell, self._layout.x))
        return pd.DataFrame({"seed": list(values), "x": place, "value": list(values.values())})

    def _curve(self, cell: Cell, metric: str) -> pd.DataFrame:
        synonyms = CONSENSUS if metric in CONSENSUS else ()
        values = runs.over_time(self._cells.index([cell]), self._cells.root, metric, *synonyms)
        sampled = runs.every_nth_round(values, self._layout.every or 1)
        if sampled["round"].nunique() > 1:  # the runs of a small scale may end too early
            values = sampled
        if self.has_device_time:
            return curves.on_common_times(values).rename(columns={"time": "x"})
        if runs.DEVICE_TIME in values:  # other cells have no devices, so the axis counts rounds
            return values.assign(x=values["round"])
        # An evaluation that waits for the next event comes at slightly different times in different seeds.
        return values.assign(x=values.groupby("round")["time"].transform("mean"))

    def _final(self, run: str, metric: str) -> float:
        return runs.last_value(runs.curve(self._cells.root / run, metric), self._cells.analysis.tail)

    def _baseline_runs(self, cell: Cell, panel: Panel) -> dict[int, str]:
        """Return the baseline's runs in a cell's setting, by seed."""
        wanted = (cell.experiment, cell.levels, self._layout.baseline)
        return next(
            (dict(each.runs) for each in panel.cells if (each.experiment, each.levels, each.method) == wanted), {}
        )


def _ascending(levels: Sequence[str]) -> list[str]:
    """Return the distinct levels, in ascending order if they are numbers."""
    distinct = list(dict.fromkeys(levels))
    try:
        return sorted(distinct, key=float)
    except ValueError:
        return distinct
