"""Figure: the score over rounds or virtual time, one panel per setting (Figures 4, 6, 7 and 8 of the DFL-AA paper)."""

from pathlib import Path

import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine.of_experiment import draw_experiment
from outagefl.study.formats.result_figure import FigureLayout


def draw(
    index: pd.DataFrame, root: Path, *, score: str, curves: str | None = None, published: str | None = None
) -> Figure:
    """Draw the mean over clients and seeds.

    Published values of a run's setting are drawn in the method's colour, as far as our own curves go.

    Args:
        index: The runs of the experiment.
        root: The results folder.
        score: What the study's score is, for the axis.
        curves: The path of a table of published curves. They are thin lines with hollow dots.
        published: The path of a table of published values. Its first rounds at a target are hollow diamonds.
    """
    return draw_experiment(index, root, FigureLayout(), score=score, curves=curves, published=published)
