"""Draw a paper's figure from the runs that are trained, with the published values beside them."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Any

import numpy as np
import pandas as pd
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.ticker import MaxNLocator

from outagefl.analysis.figures.engine import bars, captions, curves, drawing, inputs, named_captions
from outagefl.analysis.figures.engine.distinct_styles import distinct_looks
from outagefl.analysis.figures.engine.figure_text import literal
from outagefl.analysis.figures.engine.grid import Panel, grid, level_of, trained_part
from outagefl.analysis.figures.engine.values import PanelValues
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.measurements.numbers import NO_BREAK
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.stats.effects import over_seeds
from outagefl.analysis.wording.settings import listing, span
from outagefl.analysis.wording.units import TIME_UNITS, readable_unit
from outagefl.simulation.metric_info import MetricInfo
from outagefl.study import display
from outagefl.study.formats.result import NamedResult
from outagefl.study.formats.result_figure import EXPERIMENT, METHOD, METRIC, TIME, FigureLayout
from outagefl.study.styles import style_of, styles_in_use, use_styles

NOT_TRAINED = "not trained"
NOTE: dict[str, Any] = {"color": "#555555", "bbox": {"color": "white", "pad": 0.5}, "in_layout": False}
LOW_PANEL, HIGH_PANEL = 1.7, 1.9  # inches, with more than two rows or three columns, and with fewer
TICK_CHARACTERS = 13  # that fit into an inch of the figure's width
MARKS = {  # the clause of a caption for each mark that it explains
    "curve": "thin lines with hollow dots are the published curves",
    "value": "hollow diamonds are the published values",
    "seed": "pale dots are single seeds",
    "never": "a cross marks a target that is never reached",
}


def draw(result: NamedResult, cells: Cells, rest: named_captions.Rest | None = None) -> Figure:
    """Draw a result that has a figure, with its caption. The caller sets ``drawing.theme`` and the study's styles.

    Lines are means over seeds, as in ``curves.draw_curves``. Published curves are thin lines with hollow dots, and
    published values are hollow diamonds. The figure has only the panels, lines and points that have runs. Without any
    run, it has the paper's panels with the published values. ``rest`` words the note on what else the paper has.
    """
    layout = result.figure or FigureLayout()
    if layout.inputs:
        figure = inputs.draw(layout.inputs, cells.settings)
        captions.describe(figure, inputs.CAPTIONS[layout.inputs.show], result.title)
        return figure
    if not cells.cells:
        figure, (axes,) = drawing.panels([""], "", "")
        _mark_as_empty(axes)
        return figure
    with distinct_looks(list(dict.fromkeys(cell.method for cell in cells.cells))):
        if layout.bars:
            figure, shown = bars.draw(layout.bars, cells, result.methods)
        else:
            lines = LineDrawing(layout, cells)
            figure, shown = lines.figure(), lines.shown()
    renamed = {name: {**style_of(name), "label": text} for name, text in layout.labels.items()}
    with use_styles({**styles_in_use(), **renamed}):
        named_captions.describe(figure, result.title, cells, shown, rest)
    return figure


class LineDrawing:
    """Draws one figure of runs as lines, and collects the marks that its legend must explain."""

    shares_one_y_axis = False  # otherwise only neighbours with the same metric share theirs

    def __init__(self, layout: FigureLayout, cells: Cells) -> None:
        layout, kept = trained_part(layout, cells.cells)
        cells = replace(cells, cells=kept)
        self._layout = layout
        self._cells = cells
        self._values = PanelValues(layout, cells)
        rows = grid(layout, cells.cells)
        self._columns = min(layout.wrap or len(rows[0]), len(rows[0]))
        self._rows = [row[start : start + self._columns] for row in rows for start in range(0, len(row), self._columns)]
        self._remarks: dict[str, list[str]] = {}  # the beginning of a note → what it lists
        self._leave_out_untrained()
        self._height = LOW_PANEL if len(self._rows) > 2 or self._columns > 3 else HIGH_PANEL
        shown = [cell for cell in cells.cells if cell.method != layout.baseline]
        self._lines = list(dict.fromkeys(level_of(cell, layout.lines) for cell in shown))
        self._style = display.line_style if layout.lines == METHOD else drawing.level_styles(self._lines).__getitem__
        panels = [panel for row in rows for panel in row]
        self._trained = [cell for panel in panels for cell in self._trained_cells(panel)]
        self._published_lines: set[str] = set()
        self._marks: dict[str, Artist] = {}

    def figure(self) -> Figure:
        """Draw all panels and the legend."""
        filler = Panel({}, "", [])
        panels = [panel for row in self._rows for panel in [*row, *[filler] * (self._columns - len(row))]]
        titles = [self._title(panel) for panel in panels]
        figure, all_axes = drawing.panels(
            titles, self._x_label(), "", self._height, self._columns, sharex=False, sharey=False
        )
        # Neighbours with the same metric are compared, so they share their y axis.
        groups: list[list[tuple[Axes, Panel]]] = []
        for place, (axes, panel) in enumerate(zip(all_axes, panels, strict=True)):
            if not panel.cells:
                axes.remove()
            elif place % self._columns and panels[place - 1].cells and panels[place - 1].metric == panel.metric:
                axes.sharey(groups[-1][0][0])
                axes.tick_params(labelleft=False)
                groups[-1].append((axes, panel))
            else:
                axes.set_ylabel(drawing.along(self._y_label(panel.metric), self._height))
                if groups and self.shares_one_y_axis:
                    axes.sharey(groups[0][0][0])
                    groups[0].append((axes, panel))
                else:
                    groups.append([(axes, panel)])
        for axes, below in zip(all_axes, panels[self._columns :], strict=False):
            if not below.cells:
                axes.set_xlabel(all_axes[-1].get_xlabel())
        for group in groups:
            self._draw_group(group)
        if entries := [*self._line_entries(), *self._marks.values()]:
            drawing.legend(figure, entries)
        for beginning, items in self._remarks.items():
            captions.add_note(figure, f"{beginning}: {'; '.join(dict.fromkeys(items))}.")
        return figure

    def shown(self) -> named_captions.Shown:
        """Put the lines and marks that ``figure`` has drawn into the words of a caption."""
        marks = [clause for mark, clause in MARKS.items() if mark in self._marks]
        if "interval" in self._marks and self._layout.x == TIME:
            marks.insert(0, "the vertical bars at their ends are 95 % t intervals of the last evaluation")
        elif "interval" in self._marks:
            marks.insert(0, "vertical bars are their 95 % t intervals")
        return named_captions.Shown(self._trained, self._subject(), marks, bool(self._published_lines))

    def _subject(self) -> str:
        """Say what our lines or points are."""
        layout = self._layout
        counts = set(map(self._seed_count, self._trained))
        seeds = named_captions.of_seeds(counts)
        values = listing(f"the {self._y_name(metric)}" for metric in layout.metrics)
        if layout.x == TIME:
            return f"Lines show {values} during training, {seeds}."
        if layout.target is not None:
            curve = "a single run" if counts == {1} else f"the mean of {span(counts or {0})} seeds"
            return f"Points show {values} is first reached by {curve}."
        return f"Points show {values} {named_captions.scoring_time(self._cells)}, {seeds}."

    def _seed_count(self, cell: Cell) -> int:
        """Count the seeds behind a cell's value. Those of a gain are the ones that its baseline has too."""
        seeds = cell.seeds
        for other in self._cells.cells:
            if other.method == self._layout.baseline and other.setting == cell.setting:
                seeds &= other.seeds
        return len(seeds)

    def _line_entries(self) -> Iterator[Line2D]:
        """Yield the legend's entry for each line of ours or, without any, for each published one."""
        names = self._names(self._layout.lines, self._lines)
        published = curves.PUBLISHED_CURVE if "curve" in self._marks else curves.PUBLISHED_VALUE
        for line in self._lines:
            if self._trained:
                yield Line2D([], [], linewidth=1.5, label=names[line], **self._style(line))
            elif line in self._published_lines:
                yield Line2D([], [], label=names[line], **{**self._style(line), **published})

    def _leave_out_untrained(self) -> None:
        """Empty the panels that have no run, and remove the rows and columns of such, unless that would remove all."""
        placed = [(column, panel) for row in self._rows for column, panel in enumerate(row)]
        columns = sorted({column for column, panel in placed if self._trained_cells(panel)})
        if not columns:
            return
        rows = [row for row in self._rows if any(map(self._trained_cells, row))]
        self._rows = []
        for row in rows:
            kept = [row[column] for column in columns if column < len(row)]
            self._rows.append([panel if self._trained_cells(panel) else replace(panel, cells=[]) for panel in kept])
        self._columns = len(columns)

    def _trained_cells(self, panel: Panel) -> list[Cell]:
        return [cell for cell in self._values.drawn(panel) if self._values.is_trained(cell, panel)]

    def _remark(self, beginning: str, item: str) -> None:
        self._remarks.setdefault(beginning, []).append(item)

    def _place(self, panel: Panel) -> str:
        """Name a panel in one line. Empty for the only panel of a figure."""
        return self._title(panel).replace("\n", display.SEPARATOR)

    def _draw_group(self, group: Sequence[tuple[Axes, Panel]]) -> None:
        """Draw the panels that share a y axis, and then scale it."""
        for axes, panel in group:
            self._draw_panel(axes, panel)
        axes, panel = group[0]
        heights = np.array([each.dataLim.y1 for each, _ in group])
        if not np.isfinite(heights).any():
            axes.set_yticks([])
        elif panel.metric in self._layout.log and (heights > 0).any():
            axes.set_yscale("log")
            drawing.plain_numbers(axes.yaxis)
            for each, _ in group:
                each.tick_params(which="minor", labelleft=bool(each.get_ylabel()))
        elif self._layout.target is not None:
            axes.set_ylim(0, 1.2 * max(heights.max(), 1))
        else:
            self._scale_values([each for each, _ in group])

    def _scale_values(self, all_axes: Sequence[Axes]) -> None:
        """Scale a y axis for which the layout asks nothing. A paper's figure keeps it linear."""

    def _draw_lines(self, axes: Axes, panel: Panel, values: pd.DataFrame) -> float:
        """Draw the published lines and ours, and return the latest time of all."""
        last_of_ours = values["x"].max() if len(values) else 0
        last = max(last_of_ours, self._draw_published(axes, panel))
        if len(values):
            self._draw_ours(axes, panel, values, last)
        return float(last)

    def _draw_panel(self, axes: Axes, panel: Panel) -> None:
        """Draw a panel's lines, marks and x axis, and note what it lacks."""
        values = self._values.ours(panel)
        last = self._draw_lines(axes, panel, values)
        place = self._place(panel)
        if len(values):
            for what, lines in {"Not trained": self._gaps(panel), "Diverged": self._diverged(panel)}.items():
                for name in lines:
                    self._remark(f"{what} ({place})" if place else what, name)
        elif not axes.has_data():
            _mark_as_empty(axes)
        if self._values.has_device_time and not last:  # how long the runs take is known only afterwards
            axes.set_xticks([])
        elif self._layout.x == TIME:
            _time_axis(axes, last or max(map(_length, panel.cells)), 3 if self._columns > 3 else 4, self._unit[1])
        else:
            levels = self._values.levels
            names = self._names(self._layout.x, levels, with_symbol=False)
            inches = drawing.WIDTH if self._columns > 1 else drawing.SINGLE
            width = max(6, int(TICK_CHARACTERS * inches) // (self._columns * len(levels) + 1))
            axes.set_xticks(range(len(levels)), [literal(names[level], width) for level in levels])
            axes.set_xlim(-0.5, len(levels) - 0.5)

    def _draw_ours(self, axes: Axes, panel: Panel, values: pd.DataFrame, last: float) -> None:
        by_level = self._layout.x != TIME
        if self._layout.target is not None:
            values = self._mark_never(axes, values)
        table = over_seeds(values, "x", possible=self._possible(panel.metric))
        if by_level:  # a line breaks at a level that is not trained
            places = pd.MultiIndex.from_product([self._lines, range(len(self._values.levels))], names=["method", "x"])
            table = table.set_index(["method", "x"]).reindex(places).reset_index()
        curves.draw_curves(
            axes,
            table.sort_values("x", kind="stable"),
            "x",
            self._lines,
            last,
            self._style,
            classes=by_level,
            seeds=values if self._layout.baseline else None,
            at_ends=self._values.has_device_time,
        )
        if self._layout.baseline:
            axes.axhline(0, color="#222222", linewidth=1, zorder=1)
            self._marks["seed"] = drawing.SEED
        if table["low"].notna().any():
            self._marks["interval"] = curves.INTERVAL

    def _mark_never(self, axes: Axes, values: pd.DataFrame) -> pd.DataFrame:
        """Draw a cross at the top for each cell that never reaches the target, and return the values without them."""
        is_never = np.isinf(values["value"])
        for line, place in zip(values["method"][is_never], values["x"][is_never], strict=True):
            shift, colour = curves.side_by_side(self._lines)[line], self._style(line)["color"]
            axes.plot(place + shift, 0.94, "x", color=colour, transform=axes.get_xaxis_transform(), scaley=False)
            self._marks["never"] = Line2D([], [], linestyle="", marker="x", color="#777777", label="never reached")
        return values.assign(value=values["value"].mask(is_never))

    def _draw_published(self, axes: Axes, panel: Panel, until: float | None = None) -> float:
        """Draw each cell's published curve, or else its published value. Return the latest time of these, or 0.

        Curves that go only ``until`` some time get the published first rounds at targets, in place of a final value.
        """
        last = 0.0
        for cell in self._trained_cells(panel) if self._trained else self._values.drawn(panel):
            line = level_of(cell, self._layout.lines)
            colour = self._style(line)["color"]
            curve = self._values.published_curve(cell, panel.metric)
            is_cut = until is not None and self._layout.x == TIME
            if is_cut:
                curve = curve[curve["time"] <= until]
                self._draw_first_rounds(axes, self._values.published_first_rounds(cell, panel.metric), colour)
            if len(curve):
                last = max(last, curve["time"].max())
                self._published_lines.add(line)
                # Dots at a fixed distance on the page, or those of a narrow panel would merge into a thick line.
                axes.plot(
                    curve["time"], curve["accuracy"], markevery=0.07, **self._style(line), **curves.PUBLISHED_CURVE
                )
                self._marks["curve"] = Line2D([], [], label="published", color="#777777", **curves.PUBLISHED_CURVE)
            elif not is_cut and np.isfinite(value := self._values.published_value(cell, panel.metric)):
                if self._layout.x != TIME:
                    place = self._values.levels.index(level_of(cell, self._layout.x))
                    x = place + curves.side_by_side(self._lines)[line]
                elif self._values.has_device_time:  # the time at which the published run ended is unknown
                    continue
                else:
                    x = _length(cell)
                    last = max(last, x)
                axes.plot(x, value, color=colour, **curves.PUBLISHED_VALUE)
                self._published_lines.add(line)
                self._marks["value"] = Line2D(
                    [], [], label="published value", color="#777777", **curves.PUBLISHED_VALUE
                )
        return last

    def _draw_first_rounds(self, axes: Axes, marks: pd.DataFrame, colour: str) -> None:
        if len(marks):
            axes.plot(marks["time"], marks["target"], color=colour, **curves.PUBLISHED_VALUE)
            self._marks["round"] = Line2D(
                [], [], label="published first round", color="#777777", **curves.PUBLISHED_VALUE
            )

    @cached_property
    def _unit(self) -> tuple[str, float]:
        """The name and the seconds of the unit in which the times of simulated devices are labelled."""
        if not self._values.has_device_time:
            return "", 1
        folders = (self._cells.root / run for cell in self._cells.cells for _, run in cell.runs)
        ends = (runs.curve(folder, self._cells.score.name)["time"].max() for folder in folders)
        return readable_unit(max(ends, default=1), TIME_UNITS)

    def _gaps(self, panel: Panel) -> list[str]:
        """Name the lines and points that a panel lacks."""
        x, lines = self._layout.x, self._layout.lines
        drawn = self._values.drawn(panel)
        trained = [cell for cell in drawn if self._values.is_trained(cell, panel)]
        missing = [cell for cell in drawn if not self._values.is_trained(cell, panel)]
        empty_levels = {level_of(cell, x) for cell in missing} - {level_of(cell, x) for cell in trained}
        gaps = [self._some_levels(empty_levels)] if empty_levels else []
        for line, name in self._names(lines, self._lines).items():
            levels = {level_of(cell, x) for cell in missing if level_of(cell, lines) == line} - empty_levels
            if levels:
                has_points = any(level_of(cell, lines) == line for cell in trained)
                gaps.append(f"{name} at {self._some_levels(levels)}" if has_points else name)
        return gaps

    def _diverged(self, panel: Panel) -> list[str]:
        """Name the lines of a panel that have a diverged run, which counts as guessing and has no consensus."""
        lines = []
        for cell in panel.cells:
            if any(runs.diverged(self._cells.root / run) for _, run in cell.runs):
                lines.append(level_of(cell, self._layout.lines))
        return list(self._names(self._layout.lines, lines).values())

    def _some_levels(self, levels: Collection[str]) -> str:
        """Name some places on the x axis, such as ``k = 10, 50``."""
        names = self._names(self._layout.x, filter(levels.__contains__, self._values.levels), with_symbol=False)
        return f"{display.symbol(self._layout.x)}{NO_BREAK}={NO_BREAK}{', '.join(names.values())}"

    def _names(self, dimension: str, levels: Iterable[str], *, with_symbol: bool = True) -> dict[str, str]:
        """Map the levels of a factor, or methods or experiments, to their printed names."""
        levels = list(dict.fromkeys(levels))
        if dimension == EXPERIMENT:
            names = {name: self._cells.settings["experiments"][name]["title"] for name in levels}
        elif dimension == METHOD:
            names = display.labels(levels)
        elif with_symbol:
            names = dict(zip(levels, runs.level_names(pd.DataFrame({dimension: levels}), [dimension]), strict=True))
        else:
            names = display.labels(levels, dimension)
        return {level: self._layout.labels.get(level, name) for level, name in names.items()}

    def _title(self, panel: Panel) -> str:
        """Name a panel by its levels. Its metric is on the y axis, and is the title only if it has no other level."""
        if list(panel.levels) == [METRIC]:
            return self._y_name(panel.metric)
        levels = {name: level for name, level in panel.levels.items() if level and name != METRIC}
        names = [self._names(name, [level])[level] for name, level in levels.items()]
        return ("\n" if self._columns > 2 else display.SEPARATOR).join(names)

    def _x_label(self) -> str:
        if self._layout.x != TIME:
            return display.symbol(self._layout.x)
        if self._values.has_device_time:
            return f"simulated time ({self._unit[0]})"
        return "virtual seconds" if self._values.has_seconds else "round"

    def _y_name(self, metric: str) -> str:
        """Name what a y axis shows, without the unit."""
        return self._y_label(metric).removesuffix(f" ({self._metric(metric).unit})")

    def _y_label(self, metric: str) -> str:
        layout, shown = self._layout, self._metric(metric)
        if metric in layout.labels:
            return layout.labels[metric]
        if layout.baseline:
            return shown.with_gain_unit(f"gain over {self._names(METHOD, [layout.baseline])[layout.baseline]}")
        recorded = self._values.recorded(metric)
        name = (recorded.removesuffix(shown.name) + shown.label).replace("_", " ")
        if recorded == self._cells.score.name and self._cells.analysis.score:
            name = shown.worded(self._cells.analysis.score)
        if layout.target is not None:
            return f"rounds until {shown.amount(layout.target)} {name}"
        return shown.with_unit(name)

    def _metric(self, metric: str) -> Score:
        """Return the name and unit of one of the layout's metrics."""
        objective, recorded = self._cells.objective, self._values.recorded(metric)
        of_engine = MetricInfo() if objective.is_percent(recorded) else MetricInfo(recorded, "")
        return Score.of(objective.metric(recorded) or of_engine)

    def _possible(self, metric: str) -> tuple[float, float]:
        """Return the range of the values on a y axis."""
        if self._layout.baseline:
            return self._cells.score.possible_gain
        shown = self._metric(metric)
        is_score = shown.is_percent or shown == self._cells.score
        return shown.possible if is_score and self._layout.target is None else (0, np.inf)


def _length(cell: Cell) -> float:
    """Return how long the paper's run is, in virtual seconds or in rounds."""
    return float(cell.spec.get("horizon") or cell.spec["rounds"])


def _time_axis(axes: Axes, last: float, steps: int, unit: float) -> None:
    """Span the times up to ``last`` in at most so many steps, with room beyond it for the intervals."""
    end = 1.03 * last  # a run that ends just before a round number still gets that tick
    ticks = MaxNLocator(steps, steps=[1, 2, 5, 10]).tick_values(0, last / unit / 1.03)
    shown = [tick for tick in ticks if 0 <= tick * unit <= end]
    texts = None if unit == 1 else [f"{tick:g}" for tick in shown]
    axes.set_xticks([tick * unit for tick in shown], texts)
    axes.set_xlim(-0.03 * last, 1.21 * last)


def _mark_as_empty(axes: Axes) -> None:
    axes.text(0.5, 0.5, NOT_TRAINED, ha="center", va="center", transform=axes.transAxes, **NOTE)
