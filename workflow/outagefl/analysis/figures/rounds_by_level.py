"""Figure: how many rounds until a target score, against a numeric factor (Figures 9, 12 of the FedSWE paper)."""

from pathlib import Path

import numpy as np
import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis import styles
from outagefl.analysis.curves import by_level, draw_by_level, side_by_side
from outagefl.analysis.runs import first_round, mean_accuracy, score_of


def draw(index: pd.DataFrame, root: Path, *, level: str, target: float) -> Figure:
    """Draw the first evaluated round in which the test score, mean over seeds, reaches ``target``.

    A panel per setting, a line per method. Where the target is never reached a cross stands at the top.
    """
    score = score_of(index, root)

    def rounds_needed(runs: pd.DataFrame) -> pd.DataFrame:
        curves = mean_accuracy(runs, root).groupby(["setting", "method"], sort=False)
        reached = [first_round(curve, target, score) for _, curve in curves]
        return curves["round"].max().rename("last").reset_index().assign(needed=reached)

    rounds = by_level(index, level, rounds_needed)
    rounds["value"] = rounds["needed"].replace(np.inf, np.nan)
    ylabel = f"rounds until {score.amount(target)} test {score.label}"
    figure, panels = draw_by_level(rounds, index, level, ylabel, possible=(0, np.inf))
    shift = side_by_side(dict.fromkeys(rounds["method"]))
    for where, axes in panels.items():
        here = rounds[rounds["setting"] == where]
        never = here[np.isinf(here["needed"])]
        top = 1.1 * here["value"].max() if here["value"].any() else here["last"].max()
        for method, level_number in zip(never["method"], never["level"], strict=True):
            colour = styles.line_style(method)["color"]
            axes.plot(level_number + shift[method], top, "x", color=colour, zorder=3)
        if len(never):
            axes.text(0.99, 1.05 * top, "never", ha="right", va="bottom", transform=axes.get_yaxis_transform())
        axes.set_ylim(0, 1.25 * top)
    return figure
