"""Figure: the validation score against each tuned hyperparameter."""

import math
from pathlib import Path

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D

from outagefl.analysis.figures.engine.captions import add_note
from outagefl.analysis.figures.engine.drawing import legend, lines, log_if_wide, panels
from outagefl.analysis.figures.engine.figure_text import literal
from outagefl.analysis.measurements.searches import Search, distinct, key_name, searches, value_name
from outagefl.study.display import SEPARATOR, line_style
from outagefl.study.tuning import are_numbers

MOST_TICKS = 6  # on the axis of a search with ranges, which may have tried dozens of values


def draw(index: pd.DataFrame, root: Path) -> Figure:
    """Draw a panel for each setting and key, and in it a line for each method: its best trial at each value."""
    found = searches(index, root)
    groups: dict[tuple[str, str], list[Search]] = {}
    for search in found:
        for key in search.chosen:
            groups.setdefault((search.setting, key), []).append(search)
    has_settings = len({search.setting for search in found}) > 1
    titles = [where + SEPARATOR + key_name(key) if has_settings else key_name(key) for where, key in groups]
    score = found[0].score
    figure, all_axes = panels(titles, "value", f"validation {score.heading}", height=2.1, columns=2, sharex=False)
    for axes, ((_, key), group) in zip(all_axes, groups.items(), strict=True):
        _profiles(axes, key, group)
    if not score.is_share:
        log_if_wide(all_axes)
    chosen = Line2D([], [], linestyle="", marker="o", color="#777777", label="chosen")
    marks = [chosen]
    if any(search.edges for search in found):
        marks.append(
            Line2D([], [], linestyle="", marker="o", color="#777777", mfc="white", label="chosen, at the edge")
        )
    legend(figure, [*lines(list(dict.fromkeys(search.method for search in found))), *marks])
    add_note(figure, "Unless the search tried every combination of values, a dip may come from another hyperparameter.")
    return figure


def _profiles(axes: Axes, key: str, group: list[Search]) -> None:
    values = distinct([value for search in group for value in search.tried(key)])
    for search in group:
        style = line_style(search.method)
        profile = search.profile(key)
        axes.plot([values.index(value) for value in search.tried(key)], profile, **style)
        score = next(trial["mean"] for trial in search.trials if trial["value"] == search.chosen)
        fill = "white" if search.edge(key) else style["color"]
        axes.plot(values.index(search.chosen[key]), score, marker="o", color=style["color"], mfc=fill)
    stride = 1
    if group[0].budget and are_numbers(values):
        stride = math.ceil(len(values) / MOST_TICKS)
        values = [float(f"{value:.3g}") if isinstance(value, float) else value for value in values]
    ticks = range(0, len(values), stride)
    width = max(12, 40 // len(ticks))  # no number is broken
    axes.set_xticks(ticks, [literal(value_name(values[tick]), width) for tick in ticks])
