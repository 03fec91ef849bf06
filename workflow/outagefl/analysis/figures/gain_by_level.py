"""Figure: each method's gain over a baseline against a numeric factor, in pairs."""

from collections.abc import Sequence
from pathlib import Path

import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine.of_experiment import draw_experiment
from outagefl.study.formats.result_figure import FigureLayout


def draw(index: pd.DataFrame, root: Path, *, baseline: Sequence[str], tail: float, level: str) -> Figure:
    """Draw the gains in the final score, with a dot per seed. If there are several baselines, the first is used."""
    return draw_experiment(index, root, FigureLayout(x=level, baseline=baseline[0]), tail=tail)
