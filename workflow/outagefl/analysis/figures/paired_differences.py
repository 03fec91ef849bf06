"""Figure: each method's paired difference to the baseline, a dot per seed, with the mean and its 95 % interval."""

from collections.abc import Sequence
from pathlib import Path

import pandas as pd
import seaborn as sns
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D

from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.measurements.numbers import NO_BREAK
from outagefl.analysis.measurements.runs import score_of, scores
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats.effects import over_seeds, pair
from outagefl.study import display

ROW = 0.2  # inches for a method
UNBROKEN = 24  # characters of a name that fits into one line below any panel


def draw(index: pd.DataFrame, root: Path, *, baseline: Sequence[str], tail: float) -> Figure:
    """Draw the gains in the final score over the baseline, a panel per setting; of several over the first.

    Intervals are t intervals from three seeds on.
    """
    runs = scores(index, root, tail)
    score = score_of(index, root)
    pairs = pair(runs, baseline[0], score)
    table = over_seeds(pairs, possible=score.possible_gain)
    methods, settings = (list(dict.fromkeys(names)) for names in (pairs["method"], runs["setting"]))
    name = display.label(baseline[0])
    gain = "difference to" if score == ACCURACY else f"gain in {score.label} over"
    xlabel = score.with_gain_unit(f"{gain} {name.replace(' ', NO_BREAK) if len(name) <= UNBROKEN else name}")
    names = display.labels(methods).values()
    figure, panels = drawing.panels(settings, xlabel, "", height=0.5 + ROW * len(methods), row_names=names)
    for axes, where in zip(panels, settings, strict=True):
        axes.axvline(0, color="#222222", linewidth=1)
        if methods:
            _panel(axes, pairs[pairs["setting"] == where], methods, score)
        if not methods:
            axes.text(0.5, 0.5, "no method other than the baseline", ha="center", transform=axes.transAxes)
        axes.set_ylim(max(len(methods), 1) - 0.5, -0.5)
    drawing.name_rows(figure, panels, range(len(methods)), names, ROW)
    entries = [drawing.SEED]
    entries.append(Line2D([], [], linestyle="", marker="|", markersize=8, color="#777777", label="mean"))
    if table["low"].notna().any():
        entries.append(Line2D([], [], color="#777777", linewidth=2.2, label="95 % interval"))
    drawing.legend(figure, entries)
    return figure


def _panel(axes: Axes, pairs: pd.DataFrame, methods: Sequence[str], score: Score) -> None:
    """Draw the pairs of one setting, a row per method: the mean with its interval, and the seeds below it."""

    def interval(gains: "pd.Series[float]") -> tuple[float, float]:
        row = over_seeds(gains.to_frame("value").assign(setting="", method=""), possible=score.possible_gain).iloc[0]
        return row["low"], row["high"]

    colours = {method: display.line_style(method)["color"] for method in methods}
    for place, method in enumerate(methods):
        own = pairs[pairs["method"] == method]
        drawing.seed_dots(axes, own["value"], place + 0.12 + 0.3 * drawing.lanes(own["seed"]), colours[method])
    rows = pairs["method"].map(methods.index).to_numpy()
    sns.pointplot(
        x=pairs["value"].to_numpy(),
        y=rows,
        hue=pairs["method"].to_numpy(),
        palette=colours,
        orient="y",
        native_scale=True,
        errorbar=interval,
        err_kws={"linewidth": 2.2},
        linestyle="none",
        marker="|",
        markersize=8,
        markeredgewidth=2.2,
        legend=False,
        ax=axes,
    )
