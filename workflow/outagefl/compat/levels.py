"""The functions with which figures drew against a factor's levels, before they took the layouts of named results."""

from collections.abc import Callable
from typing import Any

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from outagefl.analysis.curves import draw_panels, levels_of
from outagefl.analysis.runs import level_names
from outagefl.analysis.styles import symbol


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
