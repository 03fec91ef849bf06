"""Figure: each method's gain over a baseline against a numeric factor, in pairs."""

from collections.abc import Sequence
from pathlib import Path

import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis import styles
from outagefl.analysis.curves import by_level, draw_by_level
from outagefl.analysis.runs import score_of, scores
from outagefl.analysis.stats.effects import pair


def draw(index: pd.DataFrame, root: Path, *, baseline: Sequence[str], tail: float, level: str) -> Figure:
    """Draw the gains in the final score, with a dot per seed; of several baselines over the first."""
    score = score_of(index, root)
    gains = by_level(index, level, lambda runs: pair(scores(runs, root, tail), baseline[0], score))
    ylabel = score.with_gain_unit(f"gain over {styles.label(baseline[0])}")
    figure, panels = draw_by_level(gains, index, level, ylabel, possible=score.possible_gain, seeds=True)
    for axes in panels.values():
        axes.axhline(0, color="#222222", linewidth=1, zorder=1)
    return figure
