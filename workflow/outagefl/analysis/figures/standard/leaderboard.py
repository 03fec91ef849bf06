"""The figure of a leaderboard: each method's score against its traffic, with the groups that the seeds cannot separate.

Many methods have the same traffic and nearly the same score. So their names stand beside each panel in the order of
their scores, and a line leads from each name to its point.
"""

import numpy as np
import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.patches import ConnectionPatch

from outagefl.analysis.figures.engine import captions, drawing
from outagefl.analysis.figures.engine.figure_text import literal
from outagefl.analysis.measurements import runs, spending
from outagefl.analysis.measurements.cells import Cells
from outagefl.analysis.measurements.measures import MEGABYTE
from outagefl.analysis.stats.ranking import score_of
from outagefl.analysis.tables.standard.leaderboard import leaderboard
from outagefl.analysis.wording import leaderboard as wording
from outagefl.analysis.wording.units import BYTE_UNITS, readable_unit

COLOURS = {"server": "#0072b2", "gossip": "#d55e00", "events": "#009e73"}  # from Okabe and Ito's palette
MARKERS = {"server": "o", "gossip": "s", "events": "^"}
SHADES = ("#e3e3e3", "#f5f5f5")  # of odd and even groups
MOST_COLUMNS = 3
NAME_SIZE = 5.5  # points
NAME_PITCH = 0.105  # inches from one name to the next
LEAST_HEIGHT = 1.8  # inches, of a panel
NAME_LENGTH = 26  # characters


def draw_leaderboard(cells: Cells, title: str) -> Figure:
    """Draw a panel for each setting that has runs."""
    tidy = leaderboard(cells)
    if tidy.empty:
        figure, _ = drawing.panels(["not trained"], "traffic", cells.score.heading)
        return figure
    megabytes = tidy[spending.BYTES] / MEGABYTE
    unit, size = readable_unit(megabytes[megabytes > 0].min(), BYTE_UNITS)
    tidy = tidy.assign(traffic=megabytes / size)
    settings = tidy.groupby("setting", sort=False)
    figure, panels = _panels(settings.ngroups, int(settings.size().max()))
    for (name, rows), (points, names) in zip(settings, panels, strict=True):
        _draw_points(points, rows)
        _draw_names(names, points, rows)
        points.set_title(literal(str(name), 2 * NAME_LENGTH), loc="left", fontsize=drawing.SMALL_FONT, in_layout=False)
        points.set_xlabel(f"traffic ({unit})")
        points.set_xlim(-0.08 * tidy["traffic"].max(), 1.08 * tidy["traffic"].max())
    for points, _ in panels[::MOST_COLUMNS]:
        points.set_ylabel(cells.score.heading)
    engines = [engine for engine in wording.ENGINES if engine in set(tidy["engine"])]
    drawing.legend(figure, [_legend_entry(engine) for engine in engines])
    _describe(figure, title, tidy, cells)
    return figure


def _panels(settings: int, methods: int) -> tuple[Figure, list[tuple[Axes, Axes]]]:
    """Return a figure, and for each setting the axes for its points and those for its names."""
    columns = min(settings, MOST_COLUMNS)
    rows = -(-settings // columns)
    height = max(LEAST_HEIGHT, methods * NAME_PITCH)
    width = drawing.WIDTH if columns > 1 else drawing.SINGLE
    figure = Figure(figsize=(width, rows * (height + 0.6) + 0.3), layout="constrained")
    grid = figure.add_gridspec(rows, columns)
    panels: list[tuple[Axes, Axes]] = []
    for place in range(settings):
        halves = grid[place].subgridspec(1, 2, width_ratios=[1, 1.25], wspace=0)
        points = figure.add_subplot(halves[0], sharey=panels[0][0] if panels else None)
        names = figure.add_subplot(halves[1])
        names.set_title(" ", fontsize=drawing.SMALL_FONT)  # reserves the line of the title, which spans both axes
        panels.append((points, names))
    return figure, panels


def _draw_points(axes: Axes, rows: pd.DataFrame) -> None:
    """Draw a point for each method, in front of a band for each group."""
    axes.grid(visible=False)
    for number, group in rows.groupby("group"):
        shade = _shade(number)
        axes.axhspan(group["accuracy"].min(), group["accuracy"].max(), facecolor=shade, edgecolor=shade, linewidth=3)
    for engine, own in rows.groupby("engine"):
        colour, marker = COLOURS[str(engine)], MARKERS[str(engine)]
        axes.scatter(own["traffic"], own["accuracy"], s=9, color=colour, marker=marker, linewidths=0, zorder=3)
    if not score_of(rows).higher_is_better:
        axes.yaxis.set_inverted(True)


def _draw_names(axes: Axes, points: Axes, rows: pd.DataFrame) -> None:
    """List the methods from best to worst, each with its group's number and a line to its point."""
    axes.set_axis_off()
    axes.set(xlim=(0, 1), ylim=(len(rows) - 0.5, -0.5))
    for place, (_, row) in enumerate(rows.iterrows()):
        colour = COLOURS[row["engine"]]
        axes.axhspan(place - 0.5, place + 0.5, xmin=0.1, color=_shade(row["group"]), linewidth=0)
        name = literal(f"{row['group']}  {wording.row_name(row)}", 10 * NAME_LENGTH)
        weight = "bold" if row["added"] else "normal"
        axes.text(0.12, place, name, color=colour, size=NAME_SIZE, weight=weight, va="center", in_layout=False)
        point = (row["traffic"], row["accuracy"])
        line = ConnectionPatch(point, (0.1, place), points.transData, axes.transData, color=colour, alpha=0.3)
        line.set(linewidth=0.3, in_layout=False)
        axes.add_artist(line)


def _shade(group: object) -> str:
    return SHADES[(int(np.asarray(group)) - 1) % len(SHADES)]


def _legend_entry(engine: str) -> Line2D:
    name = wording.ENGINES[engine]
    return Line2D([], [], linestyle="", marker=MARKERS[engine], markersize=4, color=COLOURS[engine], label=name)


def _describe(figure: Figure, title: str, tidy: pd.DataFrame, cells: Cells) -> None:
    captions.describe(
        figure,
        f"Each point is a method's {cells.score.label} over the {runs.last_rounds(cells.analysis.tail)} against all "
        f"the traffic of a run, as means of {wording.count_seeds(tidy)}. Names are listed from best to worst, after "
        "their group's number. The bands are these groups: no method is significantly behind the best of its group.",
        title,
    )
    for note in wording.caveats(tidy):
        captions.add_note(figure, note)
