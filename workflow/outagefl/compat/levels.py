"""The functions with which figures and tables placed a factor's levels, before they took the named layouts."""

from collections.abc import Callable, Sequence
from typing import Any

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine.curves import draw_panels, levels_of
from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.measurements.runs import level_names
from outagefl.analysis.tables.engine.layout import places, wide
from outagefl.study.display import symbol


def by_level(index: pd.DataFrame, level: str, values_of: Callable[[pd.DataFrame], pd.DataFrame]) -> pd.DataFrame:
    """``values_of(runs)`` for the runs of each level, with a column ``level``: its number, ascending from 0.

    ``runs`` is an index without this factor, so that settings are named by the others.
    """
    runs = {place: index[index[level] == name] for place, name in enumerate(levels_of(index, level))}
    return pd.concat([values_of(each.drop(columns=level)).assign(level=place) for place, each in runs.items()])


def draw_by_level(
    values: pd.DataFrame, index: pd.DataFrame, level: str, ylabel: str, **more: Any
) -> tuple[Figure, dict[str, Axes]]:
    """``draw_panels`` of values ``by_level``, over evenly spaced levels."""
    figure, panels = draw_panels(values, "level", symbol(level), ylabel, classes=True, **more)
    names = levels_of(index, level)
    for axes in panels.values():
        axes.set_xticks(range(len(names)), names)
    return figure, panels


def levels_as_methods(index: pd.DataFrame, level: str) -> pd.DataFrame:
    """Replace the method of an index by the levels of a factor (``k = 10``), ascending, so that each gets a line."""
    order = levels_of(index, level)
    lines = index.sort_values(level, key=lambda names: names.map(order.index), kind="stable")
    return lines.assign(method=level_names(lines, [level])).drop(columns=level)


def arrange(cells: pd.DataFrame, index: pd.DataFrame, headings: Sequence[str], value: str) -> pd.DataFrame:
    """Arrange cells in a row per block and method, and a column per place and ``headings``.

    ``cells``: columns setting, method, the headings and ``value``, the text to be shown. A column of nothing but dashes
    is left out.
    """
    placed = cells.merge(places(index), on="setting", how="left", validate="many_to_one")
    rows = ["block", "method"] if placed["block"].any() else ["method"]
    table = wide(placed, rows, ["column", *headings], value)
    return table.loc[:, (table != DASH).any()]
