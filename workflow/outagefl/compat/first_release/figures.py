"""The drawing helpers of ``analysis.style``, ``curves``, ``levels`` and ``level_panels``, on top of today's."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from math import inf
from typing import Any

import numpy as np
import pandas as pd
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine import curves, drawing
from outagefl.analysis.measurements.runs import setting
from outagefl.compat import levels
from outagefl.study import display
from outagefl.study.display import line_style

Styles = Callable[[str], Mapping[str, Any]]
UNBOUNDED = (-inf, inf)


def label(method: str) -> str:
    """Return the display name of a method."""
    return display.label(method)


def panels(
    titles: Sequence[str],
    xlabel: str,
    ylabel: str,
    height: float = 2.7,
    sharey: bool = False,
    columns: int | None = None,
    sharex: bool = True,
) -> tuple[Figure, list[Axes]]:
    """Return a figure with one panel for each title. By default each panel has its own y axis."""
    return drawing.panels(titles, xlabel, ylabel, height, columns, sharex, sharey)


def legend(figure: Figure, methods: Sequence[str], looks: Styles = line_style, more: Sequence[Artist] = ()) -> None:
    """Draw a legend of the methods and of ``more`` entries, unless there are no methods."""
    if methods:
        drawing.legend(figure, [*drawing.lines(methods, looks), *more])


def sides_of(methods: Sequence[str]) -> np.ndarray:
    """Return evenly spaced positions between 0 and 1, one for each method."""
    return (np.arange(len(methods)) + 0.5) / max(len(methods), 1)


def draw_panels(
    values: pd.DataFrame,
    index: pd.DataFrame,
    x: str,
    xlabel: str,
    ylabel: str,
    classes: bool = False,
    columns: int | None = None,
    looks: Styles = line_style,
    more: Sequence[Artist] = (),
) -> tuple[Figure, list[Axes]]:
    """Draw the means of ``values`` over seeds, with one panel for each setting of the index."""
    settings = list(dict.fromkeys(setting(index)))
    figure, axes = curves.draw_panels(values, x, xlabel, ylabel, UNBOUNDED, classes, settings, columns, looks, more)
    return figure, list(axes.values())


def logarithmic(axes: Axes, means: "pd.Series[float]") -> None:
    """Make the y axis logarithmic, and wide enough for all positive ``means``."""
    axes.set_yscale("log")
    positive = means[means > 0]
    if len(positive):
        axes.set_ylim(0.7 * positive.min(), 1.4 * positive.max())


def by_level(index: pd.DataFrame, level: str) -> Iterator[tuple[int, pd.DataFrame]]:
    """Yield the position of each level of a factor, in ascending order, and its runs without that factor."""
    for position, name in enumerate(curves.levels_of(index, level)):
        yield position, index[index[level] == name].drop(columns=level)


def levels_as_lines(index: pd.DataFrame, level: str) -> pd.DataFrame:
    """Replace the methods of an index by the levels of a factor. Several methods become the factor ``rule``."""
    if index["method"].nunique() > 1:
        index = index.copy()
        index.insert(2, "rule", index["method"].map(label))
    return levels.levels_as_methods(index, level)


def divided(values: pd.DataFrame, part: str) -> pd.DataFrame:
    """Split each setting by the column ``part``."""
    return curves.split_settings(values, part)


def panels_of(values: pd.DataFrame) -> pd.DataFrame:
    """Return the settings and methods of some values, as an index for ``draw_panels``."""
    return values[["setting", "method"]].rename(columns={"setting": "panel"})


def draw_by_level(
    index: pd.DataFrame, level: str, values_of: Callable[[pd.DataFrame], pd.DataFrame], ylabel: str
) -> tuple[Figure, list[Axes]]:
    """Draw the values that ``values_of`` returns for the runs of each level of a factor."""
    values = levels.by_level(index, level, values_of)
    figure, axes = levels.draw_by_level(values, index, level, ylabel, possible=UNBOUNDED)
    return figure, list(axes.values())
