"""Figure: final score against a numeric factor (Figures 3, 8, 11 and Tables 8, 9 of the FedSWE paper)."""

from pathlib import Path
from typing import Any

import pandas as pd
from matplotlib.figure import Figure
from matplotlib.lines import Line2D

from outagefl.analysis import styles
from outagefl.analysis.curves import by_level, draw_by_level, side_by_side, split_settings
from outagefl.analysis.published import published_beside
from outagefl.analysis.runs import finals, score_of

MARK: dict[str, Any] = {"marker": "D", "markersize": 6, "markerfacecolor": "none", "linestyle": ""}


def draw(index: pd.DataFrame, root: Path, *, tail: float, level: str, published: str | None = None) -> Figure:
    """Draw the final score on training and on test images, a panel each per setting, a line per method.

    Published values are hollow marks in the method's colour. ``tail``: as in ``simulation.scores.final``.
    """

    def ours_and_theirs(runs: pd.DataFrame) -> pd.DataFrame:
        return pd.concat([finals(runs, root, tail), published_beside(runs, root, published, ["train", "test"])])

    score = score_of(index, root)
    samples = " images" if score.counts_hits else " samples"
    values = by_level(index, level, ours_and_theirs)
    values = split_settings(values.assign(images=values["metric"] + samples), "images")
    paper = values.dropna(subset="published_mean")
    more = [Line2D([], [], label="published", color="#777777", **MARK)] if len(paper) else []
    figure, panels = draw_by_level(values, index, level, score.heading, possible=score.possible, columns=2, more=more)
    shift = side_by_side(dict.fromkeys(values["method"]))
    for (where, method), points in paper.groupby(["setting", "method"]):
        places, colour = points["level"] + shift[str(method)], styles.line_style(str(method))["color"]
        panels[str(where)].plot(places, points["published_mean"], color=colour, **MARK)
    return figure
