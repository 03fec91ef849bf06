"""The picture that says whether the papers reproduce: how far each of our values lies from the published one.

The scores span fifty points and differ by one or two, so a plot of ours against the published would show only its
diagonal. Here that diagonal is the line at zero, and each setting has a row.
"""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.ticker import FuncFormatter, MaxNLocator

from outagefl.analysis.figures.engine import captions, drawing
from outagefl.analysis.figures.engine.figure_text import literal
from outagefl.analysis.measurements.reproduced import ReproducedValue
from outagefl.analysis.wording.claims import format_number
from outagefl.analysis.wording.settings import listing, span
from outagefl.study.display import counted

TITLE = "Our accuracies against the published ones"
WIDTH = 4.4  # inches, so that its text can be read on a phone
LANE, GAP, FRAME = 0.03, 0.13, 0.27  # inches: a mark, the room between settings, and the title of a panel
NUMBERED_LANE = 0.13  # inches: an arrow with its number
NAME = 36  # characters in a line of a setting's name
MARK: dict[str, Any] = {"linestyle": "", "markeredgecolor": "white", "markeredgewidth": 0.4, "clip_on": False}
OWN: dict[str, Any] = MARK | {"marker": "o", "markersize": 5.5, "color": "#d55e00", "zorder": 4}
BASELINE: dict[str, Any] = MARK | {"marker": "s", "markersize": 4.5, "color": "#0072b2", "zorder": 3}
GREY = "#555555"
PALE = 0.4  # the opacity of a mark that has a single seed
HOLLOW: dict[str, Any] = {"markerfacecolor": "white", "markeredgewidth": 1}  # a mean without its diverged runs

Rows = dict[str, list[ReproducedValue]]


def write(values: Sequence[ReproducedValue], papers: Mapping[str, str], pdf: Path, png: Path) -> None:
    """Draw the figure and save it. ``captions.read_caption`` reads its title, caption and notes from the PNG file."""
    with drawing.theme():
        figure = draw(values, papers)
    drawing.save(figure, pdf, png)


def draw(values: Sequence[ReproducedValue], papers: Mapping[str, str]) -> Figure:
    """Draw a panel for each paper that has values.

    Args:
        values: The values, in percent. At least one must belong to one of the papers.
        papers: The short name of each paper, by its study, in the order of the panels.
    """
    shown = [value for value in values if value.study in papers]
    panels = {name: _by_setting(shown, study) for study, name in papers.items()}
    panels = {name: rows for name, rows in panels.items() if rows}
    reach = _reach(shown)
    heights = [sum(_height(row, reach) for row in rows.values()) for rows in panels.values()]
    figure = Figure(figsize=(WIDTH, sum(heights) + FRAME * len(panels) + 0.7), layout="constrained")
    all_axes = figure.subplots(len(panels), sharex=True, squeeze=False, height_ratios=heights).flatten()
    for axes, (name, rows) in zip(all_axes, panels.items(), strict=True):
        _draw_panel(axes, rows, reach)
        axes.set_title(literal(name), loc="left", fontweight="bold", pad=3)
    _draw_axis(all_axes[-1], reach)
    entries = list(_entries(shown, reach))
    columns = 2 if any(value.diverged_seeds for value in shown) else 3  # the entries on divergence are long
    figure.legend(handles=entries, loc="outside lower center", ncols=columns, handlelength=1)
    captions.describe(figure, _caption(shown), TITLE)
    for note in _notes(panels):
        captions.add_note(figure, note)
    return figure


def _by_setting(values: Sequence[ReproducedValue], study: str) -> Rows:
    rows: Rows = {}
    for value in values:
        if value.study == study:
            rows.setdefault(value.setting, []).append(value)
    return rows


def _height(values: Sequence[ReproducedValue], reach: float) -> float:
    return GAP + sum(_lane(value, reach) for value in values)


def _lane(value: ReproducedValue, reach: float) -> float:
    """Return the height that a value needs. One beyond the axis needs room for its number."""
    return LANE if abs(value.difference) <= reach else NUMBERED_LANE


def _reach(values: Sequence[ReproducedValue]) -> float:
    """Return how far the axis reaches from zero. That is a point at least, so that small differences look small.

    Diverged runs do not count, because one of them would squeeze all other marks together.
    """
    others = filter(None, (value.without_diverged_runs() for value in values))
    distances = [abs(value.difference) for value in others]
    return 1.1 * max([1, *distances])


def _draw_panel(axes: Axes, rows: Rows, reach: float) -> None:
    """Draw the rows from the top. Each mark has a lane of its own, so that equal values do not hide each other."""
    top, middles = 0.0, []
    for values in rows.values():
        lane_top = top + GAP / 2
        for value in values:
            lane = _lane(value, reach)
            _draw_value(axes, value, lane_top + lane / 2, reach)
            lane_top += lane
        height = _height(values, reach)
        middles.append(top + height / 2)
        top += height
        axes.axhline(top, color="#cccccc", linewidth=0.6)
    axes.axvline(0, color="#222222", linewidth=1)
    axes.set_yticks(middles, [literal(setting, NAME) for setting in rows])
    axes.set_ylim(top, 0)
    axes.grid(visible=False, axis="y")
    beside = axes.secondary_yaxis("right")
    beside.set_ticks(middles, [_seeds(values) for values in rows.values()], color=GREY)


def _draw_value(axes: Axes, value: ReproducedValue, y: float, reach: float) -> None:
    """Draw a value's mark, or an arrow with its number if it lies beyond the axis."""
    look = (BASELINE if value.is_baseline else OWN) | {"alpha": PALE if value.seeds == 1 else 1}
    if abs(value.difference) <= reach:
        axes.plot(value.difference, y, **look)
    else:
        _draw_beyond_axis(axes, value.difference, y, reach, look)
    others = value.without_diverged_runs()
    if value.diverged_seeds and others:
        axes.plot(others.difference, y, **look | HOLLOW | {"markeredgecolor": look["color"]})


def _draw_beyond_axis(axes: Axes, difference: float, y: float, reach: float, look: Mapping[str, Any]) -> None:
    side, arrow, alignment = (-1, "<", "left") if difference < 0 else (1, ">", "right")
    edge = 0.97 * side * reach
    axes.plot(edge, y, **{**look, "marker": arrow})
    axes.annotate(
        format_number(difference),
        (edge, y),
        xytext=(-5 * side, 0),
        textcoords="offset points",
        horizontalalignment=alignment,
        verticalalignment="center_baseline",
        color=look["color"],
        fontsize=7,
    )


def _draw_axis(axes: Axes, reach: float) -> None:
    axes.set_xlim(-reach, reach)
    axes.xaxis.set_major_locator(MaxNLocator(8, integer=True))
    axes.xaxis.set_major_formatter(FuncFormatter(lambda tick, _: f"{tick:+g}".replace("-", "−") if tick else "0"))
    axes.set_xlabel("ours − published (points of accuracy)")


def _seeds(values: Sequence[ReproducedValue]) -> str:
    return counted(span(value.seeds for value in values), "seeds")


def _entries(values: Sequence[ReproducedValue], reach: float) -> Iterator[Line2D]:
    if not all(value.is_baseline for value in values):
        yield Line2D([], [], label="the paper's method or a variant", **OWN)
    if any(value.is_baseline for value in values):
        yield Line2D([], [], label="a baseline", **BASELINE)
    if any(value.seeds == 1 for value in values):
        yield Line2D([], [], label="pale: one seed", **OWN | {"color": GREY, "alpha": PALE})
    if any(abs(value.difference) > reach for value in values):
        yield Line2D([], [], label="arrow: with diverged runs", **OWN | {"color": GREY, "marker": "<"})
    if any(value.diverged_seeds and value.without_diverged_runs() for value in values):
        yield Line2D([], [], label="hollow: without diverged runs", **OWN | HOLLOW | {"markeredgecolor": GREY})


def _caption(values: Sequence[ReproducedValue]) -> str:
    published = span(round(value.published) for value in values)
    return (
        "Each mark is one method in one setting: our final test accuracy, as a mean over seeds, minus the published "
        "one. A mark on the black line equals the published value. "
        f"Every result of ours with a published accuracy is shown, and those accuracies range from {published} %."
    )


def _notes(panels: Mapping[str, Rows]) -> Iterator[str]:
    stand_ins, read, diverged = [], [], []
    for name, rows in panels.items():
        values = [value for row in rows.values() for value in row]
        settings = [value.setting for value in values if value.is_stand_in]
        if settings:
            stand_ins.append(f"all of {name}" if len(settings) == len(values) else f"{name} ({listing(settings)})")
        if count := sum(value.is_read_from_figure for value in values):
            read.append(f"{count} of {name}'s {len(values)} values")
        diverged += [_diverged_runs(value) for value in values if value.diverged_seeds]
    if diverged:
        yield f"Runs that diverged and are scored at chance level: {'; '.join(diverged)}."
    if stand_ins:
        yield f"Trained on a stand-in for the paper's data or trace: {'; '.join(stand_ins)}."
    if read:
        yield f"We read {listing(read)} from figures, because the text does not state them."
    yield "A mark pools every seed that we trained. A table may have fewer seeds, and so another mean."


def _diverged_runs(value: ReproducedValue) -> str:
    seeds = counted(str(value.seeds), "seeds")
    return f"{value.method_label} on {value.setting} ({len(value.diverged_seeds)} of {seeds})"
