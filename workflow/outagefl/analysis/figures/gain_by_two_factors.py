"""Figure: a method's gain over a baseline at all combinations of two numeric factors, a heat map with its numbers."""

from collections.abc import Sequence
from pathlib import Path

import numpy as np
import pandas as pd
import seaborn as sns
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D

from outagefl.analysis.figures.engine import captions, drawing
from outagefl.analysis.figures.engine.curves import levels_of
from outagefl.analysis.measurements.runs import factors, score_of, scores, setting
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.stats.effects import over_seeds, pair
from outagefl.study import display
from outagefl.study.display import SEPARATOR, symbol

MOST_CELLS = 5  # side by side in one column of a paper
STRIP = 0.44  # how far the strip of seeds reaches to either side of the middle of a cell, whose width is 1


def draw(index: pd.DataFrame, root: Path, *, baseline: Sequence[str], tail: float, levels: Sequence[str]) -> Figure:
    """Draw the gains in the final score over the baseline; of several over the first.

    ``levels``: two factors, upright and across. There is a panel per setting of the other factors and method that
    depends on the two. Cells hold the mean over seeds ± their standard deviation, and below
    it a strip with a dot per seed. All strips have the same scale.
    """
    rows, columns = (levels_of(index, factor) for factor in levels)
    others = index.drop(columns=list(levels))
    runs = scores(index, root, tail).assign(setting=setting(others) if factors(others) else "")
    score = score_of(index, root)
    pairs = _by_title(pair(runs, baseline[0], score))
    tables = {
        title: over_seeds(own, *levels, possible=score.possible_gain).set_index(list(levels))
        for title, own in pairs.items()
    }
    widest = max((own["value"].abs().max() for own in pairs.values()), default=1.0) or 1.0
    reach = max((table["mean"].abs().max() for table in tables.values()), default=1.0) or 1.0
    names = [symbol(factor) for factor in levels]
    height = 0.5 * len(rows) + 0.6
    figure, panels = drawing.panels(list(tables), names[1], names[0], height=height)
    if len(columns) > MOST_CELLS:
        drawing.widen(figure)
    for axes, table, own in zip(panels, tables.values(), pairs.values(), strict=True):
        table["sd"] = own.groupby(list(levels))["value"].std()
        mean, sd = (table[part].unstack().loc[rows, columns].to_numpy() for part in ("mean", "sd"))
        _heat_map(axes, mean, sd, reach, score)
        for (row, column), cell in own.groupby(list(levels)):
            place = rows.index(str(row)), columns.index(str(column))
            _strip(axes, *place, cell.assign(value=cell["value"] / widest), _ink(mean[place], reach))
        axes.set_xticks(np.arange(len(columns)) + 0.5, columns)
        axes.set_yticks(np.arange(len(rows)) + 0.5, rows, rotation=0)
    if panels:
        gain = drawing.along(score.with_gain_unit(f"gain over {display.label(baseline[0])}"), height)
        figure.colorbar(panels[0].collections[0], ax=panels, label=gain)
        scale = f"{score.signed(-widest)} to {score.signed(widest)} {score.gain_unit}".rstrip() + ", with a tick at 0"
        strip = Line2D([], [], color="#777777", linewidth=0.6, marker="|", label=scale)
        drawing.legend(figure, [drawing.SEED, strip])
    captions.add_note(
        figure, "The best of many cells is too good on average, so do not choose values from this figure."
    )
    return figure


def _by_title(pairs: pd.DataFrame) -> dict[str, pd.DataFrame]:
    """The pairs of each panel by its title: of all methods that depend on the factors or, where none does, of all."""
    gains = pairs.groupby(["setting", "method", "seed"], sort=False)["value"]
    varies = gains.transform("nunique") > 1
    panels = {}
    printed = display.labels(pairs["method"])
    for (where, method), part in (pairs[varies] if varies.any() else pairs).groupby(["setting", "method"], sort=False):
        panels[SEPARATOR.join(filter(None, [str(where), printed[str(method)]]))] = part
    return panels


def _heat_map(axes: Axes, mean: np.ndarray, sd: np.ndarray, reach: float, score: Score) -> None:
    """Colour and number the cells (rows, columns), the first row at the bottom; colours end at ± ``reach``."""
    labels = {"xlabel": axes.get_xlabel(), "ylabel": axes.get_ylabel()}  # seaborn clears them
    sns.heatmap(
        mean,
        cmap="PuOr_r",
        vmin=-reach,
        vmax=reach,
        cbar=False,
        linewidths=1,
        xticklabels=False,
        yticklabels=False,
        ax=axes,
    )
    axes.set(ylim=(0, len(mean)), **labels)
    axes.grid(visible=False)
    for (row, column), value in np.ndenumerate(mean):
        text = score.signed(value, 1)
        if not np.isnan(sd[row, column]):
            text += f"\n±{score.number(float(sd[row, column]), 1)}"
        axes.text(
            column + 0.5,
            row + 0.64,
            text,
            ha="center",
            va="center",
            fontsize=drawing.SMALL_FONT,
            color=_ink(value, reach),
        )


def _strip(axes: Axes, row: int, column: int, pairs: pd.DataFrame, colour: str) -> None:
    """Draw a cell's seeds at its foot, with zero in the middle; the values of ``pairs`` lie between −1 and 1."""
    middle = column + 0.5
    scale = [middle - STRIP, middle, middle + STRIP]
    axes.plot(scale, [row + 0.2] * 3, color=colour, linewidth=0.4, marker="|", markevery=[1])
    drawing.seed_dots(axes, middle + STRIP * pairs["value"], row + 0.07 + 0.26 * drawing.lanes(pairs["seed"]), colour)


def _ink(value: float, reach: float) -> str:
    """A colour that can be read on the cell of this value."""
    return "white" if abs(value) > 0.7 * reach else "#222222"
