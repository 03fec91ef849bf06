"""Draw gains as bars, with the published values beside them. A panel shows the numbers of a table."""

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.patches import Patch
from matplotlib.patheffects import withStroke

from outagefl.analysis.figures.engine import captions, curves, drawing
from outagefl.analysis.figures.engine.figure_text import literal
from outagefl.analysis.measurements.cells import Cells
from outagefl.analysis.tables.engine import caption
from outagefl.analysis.tables.engine.grid import TableGrid
from outagefl.analysis.tables.engine.named import HEADINGS
from outagefl.analysis.tables.engine.tuned import at_best_levels
from outagefl.analysis.tables.engine.values import Number, TableEntry, Value, entries
from outagefl.study import display
from outagefl.study.formats.result_figure import BarPanel

INK = "#222222"
HALO = withStroke(linewidth=2, foreground="white")  # keeps an interval visible on a dark bar
ROOM = 0.84  # the share of the distance between two ticks that bars take
ROW, CLUSTERS, FRAME = 0.17, 1.6, 0.6  # inches: a horizontal bar, a panel of vertical bars, a panel's title and axis
TICK_CHARACTERS = 88  # in the width of a panel
HATCHES = ("", "////", "....", "xxxx", "\\\\\\\\")  # these tell apart the methods that share a colour
ASTERISK: dict[str, Any] = {"marker": (6, 2, 0), "markeredgewidth": 0.6, "linestyle": ""}  # six spokes
PUBLISHED: dict[str, Any] = {**curves.PUBLISHED_VALUE, "markersize": 3.5, "markeredgewidth": 0.8}


@dataclass(frozen=True)
class _Bar:
    """One value of a panel, with the level of its row and the printed name of its column and metric."""

    row: str
    cluster: str
    value: Value

    @property
    def ours(self) -> Number:
        return self.value.ours if isinstance(self.value.ours, Number) else Number()

    @property
    def published(self) -> Number:
        return self.value.published if isinstance(self.value.published, Number) else Number()


def draw(panels: Sequence[BarPanel], cells: Cells, methods: Sequence[str] | None) -> Figure:
    """Draw panels below each other.

    A panel with one value a row has horizontal bars. Otherwise each column or metric is a cluster of vertical bars.

    Args:
        panels: The layout of each panel.
        cells: The result's cells.
        methods: The result's methods, if it orders them.
    """
    tables = [entries(TableGrid(panel, at_best_levels(cells, panel.tuned), methods), cells) for panel in panels]
    all_bars = [list(_bars(panel, table)) for panel, table in zip(panels, tables, strict=True)]
    heights = [
        CLUSTERS if panel.has_clusters else ROW * len(bars) for panel, bars in zip(panels, all_bars, strict=True)
    ]
    height = sum(heights) + FRAME * len(panels) + drawing.LEGEND_ROOM
    figure = Figure(figsize=(drawing.WIDTH, height), layout="constrained")
    all_axes = figure.subplots(len(panels), squeeze=False, height_ratios=heights).flatten()
    for axes, panel, bars in zip(all_axes, panels, all_bars, strict=True):
        axes.set_title(literal(panel.title, TICK_CHARACTERS))
        gain = cells.score.with_gain_unit(f"gain over {caption.baseline_name(panel)}")
        if panel.has_clusters:
            _draw_clusters(axes, panel, bars)
            axes.set_ylabel(drawing.along(gain, CLUSTERS))
        else:
            _draw_rows(axes, panel, bars)
            axes.set_xlabel(literal(gain, TICK_CHARACTERS))
    every_bar = [bar for bars in all_bars for bar in bars]
    if marks := list(_marks(every_bar)):
        drawing.legend(figure, marks)
    captions.add_note(figure, " ".join(_caption(panels, [entry for table in tables for entry in table], cells)))
    return figure


def _bars(panel: BarPanel, table: Sequence[TableEntry]) -> Iterator[_Bar]:
    for entry in table:
        # Bars are read as shares of the line, so it must not stand for more settings than they do.
        partial = {other.trained for other in table if other.column == entry.column and other.is_partial}
        if entry.row[0] == panel.line and partial - {entry.trained}:
            continue
        names = list(map(display.label, entry.column, panel.columns))
        for value in entry.values:
            metric = [HEADINGS[value.name]] if panel.metrics != ["gain"] else []
            yield _Bar(entry.row[0], display.SEPARATOR.join([*names, *metric]), value)


def _draw_rows(axes: Axes, panel: BarPanel, bars: Sequence[_Bar]) -> None:
    """Draw a horizontal bar for each row. Our interval lies above the published one."""
    axes.use_sticky_edges = False  # or a mark at zero would be cut in half
    for y, bar in enumerate(bars):
        if not math.isnan(bar.ours.mean):
            axes.barh(y, bar.ours.mean, ROOM, color=display.line_style(bar.row)["color"])
            axes.plot([bar.ours.low, bar.ours.high], [y - 0.2] * 2, color=INK, linewidth=1.2)
        axes.plot([bar.published.low, bar.published.high], [y + 0.15] * 2, color=INK, linewidth=0.6)
        axes.plot(bar.published.mean, y + 0.15, color=INK, **PUBLISHED)
    names = [display.label(bar.row, panel.rows[0]) + caption.PARTIAL * bar.value.is_partial for bar in bars]
    axes.set_yticks(range(len(bars)), [literal(name, drawing.UNBROKEN) for name in names])
    axes.set_ylim(len(bars) - 0.4, -0.6)
    axes.axvline(0, color=INK, linewidth=0.8)
    axes.grid(visible=False, axis="y")


def _draw_clusters(axes: Axes, panel: BarPanel, bars: Sequence[_Bar]) -> None:
    """Draw clusters of vertical bars, and a legend of the rows beside them."""
    clusters = list(dict.fromkeys(bar.cluster for bar in bars))
    names = display.labels((bar.row for bar in bars), panel.rows[0])
    looks = _looks([row for row in names if row != panel.line])
    shifts = curves.side_by_side(looks, ROOM)
    for bar in bars:
        x, ours = clusters.index(bar.cluster) + shifts.get(bar.row, -ROOM / 2), bar.ours
        mark = PUBLISHED
        if bar.row in looks and math.isnan(ours.mean):  # without a bar, the colour says whose mark this is
            mark = PUBLISHED | {"markerfacecolor": looks[bar.row]["facecolor"], "markersize": 5, "markeredgewidth": 0.4}
        elif bar.row in looks:
            axes.bar(x, ours.mean, ROOM / len(looks), **looks[bar.row])
        if bar.row == panel.line:
            y, width = (bar.published.mean, 0.5) if math.isnan(ours.mean) else (ours.mean, 1.2)
            axes.plot([x, x + ROOM], [y, y], "--", color=INK, linewidth=width)
        axes.plot([x, x], [ours.low, ours.high], color=INK, linewidth=1.2, path_effects=[HALO])
        axes.plot(x, bar.published.mean, color=INK, **mark)
        if bar.value.is_partial and not math.isnan(ours.mean):
            ends = [each for each in (ours.mean, ours.low, ours.high, bar.published.mean) if not math.isnan(each)]
            end, offset = (min(ends), -9) if ours.mean < 0 else (max(ends), 1)
            axes.annotate(caption.PARTIAL, (x, end), (0, offset), textcoords="offset points", ha="center")
    axes.set_xticks(range(len(clusters)), [literal(name, TICK_CHARACTERS // len(clusters)) for name in clusters])
    axes.set_xlim(-0.5, len(clusters) - 0.5)
    axes.margins(y=0.1)
    axes.axhline(0, color=INK, linewidth=0.8)
    axes.grid(visible=False, axis="x")
    dashes = Line2D([], [], linewidth=1.2, linestyle="--", color=INK)
    handles = [Patch(**looks[row]) if row in looks else dashes for row in names]
    texts = [literal(name, drawing.NAME) for name in names.values()]
    axes.legend(handles, texts, loc="center left", bbox_to_anchor=(1, 0.5))


def _looks(rows: Sequence[str]) -> dict[str, dict[str, Any]]:
    looks: dict[str, dict[str, Any]] = {}
    for row in rows:
        colour = display.line_style(row)["color"]
        alike = sum(look["facecolor"] == colour for look in looks.values())
        looks[row] = {"facecolor": colour, "hatch": HATCHES[alike % len(HATCHES)], "edgecolor": "white", "linewidth": 0}
    return looks


def _marks(bars: Sequence[_Bar]) -> Iterator[Artist]:
    if any(not math.isnan(bar.ours.mean) for bar in bars):
        yield Patch(color="#777777", label="ours")
    if any(not math.isnan(bar.ours.low) for bar in bars):
        yield Line2D([], [], color=INK, linewidth=1.2, label=curves.INTERVAL.get_label())
    if any(not math.isnan(bar.published.mean) for bar in bars):
        yield Line2D([], [], color=INK, label="published value", **PUBLISHED)
    if any(bar.value.is_partial for bar in bars):  # summaries show the figure without its caption
        yield Line2D([], [], color=INK, label="some settings only", **ASTERISK)


def _caption(panels: Sequence[BarPanel], table: Sequence[TableEntry], cells: Cells) -> Iterator[str]:
    yield from caption.explanations(panels, table, cells)
    if any(not entry.trained for entry in table):
        yield "What is not trained has no bar, and its mark is the published value of all its settings."
    yield from caption.gaps(table)
    if any(panel.line for panel in panels) and any(entry.is_partial for entry in table):
        yield "A dashed line is left out where it would pool other settings than the bars below it."
    diverged = display.labels(entry.row[0] for entry in table if entry.diverged)
    if diverged:
        yield f"Diverged: {'; '.join(diverged.values())}."
