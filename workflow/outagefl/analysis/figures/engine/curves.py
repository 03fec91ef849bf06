"""Curves of several methods, one panel per setting: means over seeds with 95 % intervals.

Recorded metrics are drawn through a layout, see ``of_experiment``. ``draw_panels`` is for derived values.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd
import seaborn as sns
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.ticker import MaxNLocator

from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.measurements.runs import DEVICE_TIME
from outagefl.analysis.stats.effects import over_seeds
from outagefl.analysis.wording.units import TIME_UNITS, readable_unit
from outagefl.study.display import SEPARATOR, line_style

GRID = 200  # points at which seeds with different times are averaged
FEW = 12  # points that are marked one by one
SPREAD = 0.2  # the part of a class over which methods stand side by side, so that their intervals are told apart
SPREAD_WITH_SEEDS = 0.6  # the same where the dots of seeds stand between them
INTERVAL = Line2D([], [], linestyle="", marker="|", markersize=8, markeredgewidth=1.5, color="#777777")
INTERVAL.set_label("95 % interval")
HOLLOW = {"markerfacecolor": "white"}
PUBLISHED_CURVE: dict[str, Any] = {
    **HOLLOW,
    "linewidth": 0.7,
    "marker": "o",
    "markersize": 2.8,
    "markeredgewidth": 0.6,
    "zorder": 1.9,
}
PUBLISHED_VALUE: dict[str, Any] = {**HOLLOW, "linestyle": "", "marker": "D", "markersize": 4.5, "zorder": 2.5}
LAYERS = {"-": 2.0, ":": 2.2}  # broken lines lie over whole ones, so that both are seen where methods agree


def side_by_side(names: Collection[str], room: float = SPREAD) -> dict[str, float]:
    """How far each name's mark is shifted, so that all marks of a place share the ``room`` around it."""
    return {name: room * ((place + 0.5) / len(names) - 0.5) for place, name in enumerate(names)}


def draw_panels(
    values: pd.DataFrame,
    x: str,
    xlabel: str,
    ylabel: str,
    possible: tuple[float, float],
    classes: bool = False,
    settings: Sequence[str] | None = None,
    columns: int | None = None,
    styles: Callable[[str], Mapping[str, Any]] = line_style,
    more: Sequence[Artist] = (),
    seeds: bool = False,
    at_ends: bool = False,
) -> tuple[Figure, dict[str, Axes]]:
    """Draw ``over_seeds(values, x)``: the figure, and the panel of every setting with a line for every method.

    Intervals are thin upright lines, side by side: of many methods' bands none could be told apart. Where ``x`` numbers
    ``classes`` (0, 1, …) every point has one; else only a curve's last point has, drawn to the right of the curves.

    ``possible``: the range of the values. ``settings``: the panels, if not those with values; ``columns``: panels in a
    row; ``styles``: colour and line of a method; ``more``: further entries of the legend; ``seeds``: whether
    each seed's value is a dot beside the mean of its class; ``at_ends``: whether the interval is drawn on a curve's
    last point, which suits curves that end at different places.
    """
    # A metric may be missing in some rounds of some seeds.
    table = over_seeds(values, x, possible=possible).sort_values(x, kind="stable")
    methods, last = list(dict.fromkeys(values["method"])), table[x].max()
    settings = list(dict.fromkeys(values["setting"])) if settings is None else settings
    figure, axes_of_settings = drawing.panels(settings, xlabel, ylabel, columns=columns)
    panels = dict(zip(settings, axes_of_settings, strict=True))
    for where, axes in panels.items():
        means = table[table["setting"] == where]
        dots = values[values["setting"] == where] if seeds else None
        draw_curves(axes, means, x, methods, last, styles, classes=classes, seeds=dots, at_ends=at_ends)
        if not classes:
            axes.set_xticks([tick for tick in axes.get_xticks() if 0 <= tick <= last])
    entries = [*drawing.lines(methods, styles), *more]
    if seeds:
        entries.append(drawing.SEED)
    drawing.legend(figure, [*entries, INTERVAL] if table["low"].notna().any() else entries)
    return figure, panels


def draw_curves(
    axes: Axes,
    table: pd.DataFrame,
    x: str,
    methods: Sequence[str],
    last: float,
    styles: Callable[[str], Mapping[str, Any]],
    *,
    classes: bool = False,
    seeds: pd.DataFrame | None = None,
    at_ends: bool = False,
) -> None:
    """Draw one panel: a line for each method, with its intervals.

    Args:
        axes: The panel.
        table: The rows of ``over_seeds`` for one setting, in ascending order of ``x``.
        x: The column on the x axis.
        methods: The methods of the whole figure, so that each has the same place in every panel.
        last: The end of the curves, to the right of which their intervals stand.
        styles: Returns the colour and line style of a method.
        classes: Whether ``x`` numbers classes (0, 1, …), so that every point has an interval.
        seeds: The values of single seeds, if they are to be dots beside the mean of their class.
        at_ends: Whether the interval is drawn on a curve's last point.
    """
    room = SPREAD if seeds is None else SPREAD_WITH_SEEDS
    for method, shift in side_by_side(methods, room if classes else 0.15 * last).items():
        curve = table[table["method"] == method]
        style = styles(method)
        _line(axes, curve[x].to_numpy(float) + shift * classes, curve["mean"].to_numpy(float), style)
        if seeds is not None:
            own = seeds[seeds["method"] == method]
            beside = room / max(len(methods), 3) * (0.2 + 0.5 * drawing.lanes(own["seed"]))
            drawing.seed_dots(axes, own[x] + shift + beside, own["value"], style["color"])
        ends = (curve if classes else curve.tail(1)).dropna(subset="low")
        points = ends[x] if at_ends else ends[x] + shift + (0 if classes else 0.105 * last)
        if not classes:
            axes.scatter(points, ends["mean"], s=8, color=style["color"])
        axes.vlines(points, ends["low"], ends["high"], style["color"], linewidth=1.5)


def _line(axes: Axes, places: np.ndarray, means: np.ndarray, style: Mapping[str, Any]) -> None:
    """Draw one method's means (n,), with a gap wherever one is missing."""
    missing = ~np.isfinite(means)
    if missing.all():
        return
    sns.lineplot(
        x=places,
        y=means,
        units=missing.cumsum(),  # else seaborn joins the neighbours of a gap
        estimator=None,
        linewidth=1.5,
        marker="o" if len(means) <= FEW else "",
        markersize=3.5,
        markeredgewidth=0,
        zorder=LAYERS.get(style["linestyle"], 2.1),
        legend=False,
        ax=axes,
        **style,
    )


def draw_over_time(values: pd.DataFrame, ylabel: str, **more: Any) -> tuple[Figure, dict[str, Axes]]:
    """``draw_panels`` of values ``over_time``: over virtual seconds or, where every round takes one, over rounds."""
    if DEVICE_TIME in values:
        return _draw_over_device_time(values, ylabel, **more)
    is_round = (values["time"] == values["round"]).all()
    return draw_panels(values, "time", "round" if is_round else "virtual seconds", ylabel, **more)


def _draw_over_device_time(values: pd.DataFrame, ylabel: str, **more: Any) -> tuple[Figure, dict[str, Axes]]:
    """Draw curves whose times differ between runs. The axis is in seconds, and only its labels have a larger unit."""
    values = on_common_times(values)
    last = values["time"].max()
    unit, size = readable_unit(last, TIME_UNITS)
    figure, panels = draw_panels(values, "time", f"simulated time ({unit})", ylabel, at_ends=True, **more)
    locator = MaxNLocator(5, steps=[1, 2, 5, 10])
    ticks = [tick for tick in locator.tick_values(0, last / size) if 0 <= tick <= last / size]
    for axes in panels.values():
        axes.set_xticks([tick * size for tick in ticks], [f"{tick:g}" for tick in ticks])
    return figure, panels


def on_common_times(values: pd.DataFrame) -> pd.DataFrame:
    """Interpolate the seeds of each method and setting linearly at the same times, so that they can be averaged.

    The times cover only the span in which every seed has evaluations. Beyond it, the mean would be that of the slower
    seeds alone, and would jump whenever one of them ends. If there is no such span, as with a single evaluation, each
    round is placed at its mean time.

    Args:
        values: Curves with the columns setting, method, seed, round, time and value.

    Returns:
        Curves with the columns setting, method, seed, time and value.
    """
    parts = []
    for (setting, method), own in values.groupby(["setting", "method"], sort=False):
        seeds = own.groupby("seed", sort=False)
        start, end = seeds["time"].min().max(), seeds["time"].max().min()
        if start >= end or seeds.ngroups == 1:
            parts.append(own.assign(time=own.groupby("round")["time"].transform("mean")))
            continue
        times = np.linspace(start, end, max(GRID, seeds.size().max()))
        for seed, curve in seeds:
            interpolated = pd.DataFrame({"time": times, "value": np.interp(times, curve["time"], curve["value"])})
            parts.append(interpolated.assign(setting=str(setting), method=str(method), seed=seed))
    return pd.concat(parts, ignore_index=True)[["setting", "method", "seed", "time", "value"]]


# Factors whose levels are numbers, such as the weight k of the global model


def levels_of(index: pd.DataFrame, level: str) -> list[str]:
    """The levels of a factor as they stand in the index, ascending."""
    return sorted(index[level].unique(), key=float)


def split_settings(values: pd.DataFrame, column: str) -> pd.DataFrame:
    """Split each setting by a further column, whose value joins the setting's name; settings stay in order."""
    order = list(values["setting"].unique())
    parts = values.sort_values("setting", key=lambda names: names.map(order.index), kind="stable")
    return parts.assign(setting=parts["setting"] + SEPARATOR + parts[column] if len(order) > 1 else parts[column])
