"""Figure: how many rounds until a target score, against a numeric factor (Figures 9, 12 of the FedSWE paper)."""

from pathlib import Path

import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine.of_experiment import draw_experiment
from outagefl.study.formats.result_figure import FigureLayout


def draw(index: pd.DataFrame, root: Path, *, level: str, target: float) -> Figure:
    """Draw the first evaluated round in which the test score, mean over seeds, reaches ``target``.

    A panel per setting, a line per method. Where the target is never reached a cross stands at the top.
    """
    return draw_experiment(index, root, FigureLayout(x=level, target=target), score="test accuracy")
