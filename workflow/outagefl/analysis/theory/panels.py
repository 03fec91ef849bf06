"""The figure that most theory checks have."""

from typing import Any

import pandas as pd
from matplotlib.figure import Figure
from matplotlib.lines import Line2D

from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.measurements.runs import level_names
from outagefl.study import display

DOTTED: dict[str, Any] = {"color": "#222222", "linewidth": 1, "linestyle": ":"}
ONLY_LINE: dict[str, Any] = {"color": "#4477aa", "linestyle": "-"}  # light enough to show the dotted line on it


def curves(
    values: pd.DataFrame,
    *,
    x: str,
    y: str = "mean",
    labels: tuple[str, str],
    by: str = "",
    panel: str = "panel",
    reference: str = "",
    log: str = "",
    sharey: bool = True,
) -> Figure:
    """Draw column ``y`` against ``x``, with a panel for each value of ``panel`` and a line for each value of ``by``.

    Where values have intervals, low to high, dots show these and ``y``, and lines what is expected. Without a column
    ``panel`` there is one panel.

    ``labels``: of the axes. ``reference``: a column that is dotted, the same for all lines of a panel. ``log``: the
    axes that are logarithmic, such as ``xy``. ``sharey``: whether all panels have the same range.
    """
    titles, names = (
        level_names(values, [column]) if column in values else pd.Series("", values.index) for column in (panel, by)
    )
    if by == "method":
        names = values[by]
    entries = list(names.unique())
    look = display.line_style if by == "method" else drawing.level_styles(entries).__getitem__
    figure, panels = drawing.panels(list(titles.unique()), *labels, height=2.0, sharex=False, sharey=sharey)
    for axes, (_, shown) in zip(panels, values.groupby(titles, sort=False), strict=True):
        for place, (entry, line) in enumerate(shown.groupby(names, sort=False)):
            style = look(str(entry)) if by else ONLY_LINE
            if "low" in line:
                axes.vlines(line[x], line["low"], line["high"], color=style["color"])
                axes.scatter(line[x], line[y], color=style["color"], s=14, zorder=3)
            if "low" not in line or "expected" in line:
                width = 3.2 - 2.3 * place / len(entries) if by == "method" else 1.3  # some methods coincide
                axes.plot(line[x], line["expected" if "low" in line else y], linewidth=width, **style)
        if reference:
            once = shown.drop_duplicates(x).sort_values(x)  # dots that were drawn again would close the gaps
            axes.plot(once[x], once[reference], **DOTTED)
        for axis in log:
            axes.set(**{f"{axis}scale": "log"})
            drawing.plain_numbers(getattr(axes, f"{axis}axis"))
    dotted = [Line2D([], [], label=reference, **DOTTED)] if reference else []
    has_lines = "low" not in values or "expected" in values
    dots: dict[str, Any] = {} if has_lines else {"linestyle": "", "marker": "o", "markersize": 4}
    named = drawing.lines(entries, lambda entry: {**look(entry), **dots}) if by else []
    drawing.legend(figure, [*named, *dotted])
    return figure
