"""Figure: final score against a numeric factor (Figures 3, 8, 11 and Tables 8, 9 of the FedSWE paper)."""

from pathlib import Path

import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine.of_experiment import draw_experiment
from outagefl.analysis.measurements.runs import has_metric, score_of
from outagefl.study.formats.result_figure import METRIC, FigureLayout


def draw(index: pd.DataFrame, root: Path, *, tail: float, level: str, published: str | None = None) -> Figure:
    """Draw the final score on training and on test images, a panel each per setting, a line per method.

    Published values are hollow marks in the method's colour. ``tail``: as in ``simulation.scores.final``.
    """
    score = score_of(index, root)
    has_train = all(has_metric(Path(root) / run, "train_score") for run in index["run"])
    labels = {"train_score": f"train {score.heading}"} if has_train else {}
    labels["score"] = f"test {score.heading}"
    layout = FigureLayout(x=level, metrics=list(labels), columns=[METRIC] if has_train else [], labels=labels)
    return draw_experiment(index, root, layout, tail=tail, published=published)
