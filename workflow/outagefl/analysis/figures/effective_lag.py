"""Figure: effective lag over the rounds, mean over all clients, one panel per setting."""

from pathlib import Path

import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine.of_experiment import draw_experiment
from outagefl.analysis.measurements.runs import spec_of, with_metric
from outagefl.execution.provenance.records import RUN_RECORD
from outagefl.study.formats.result_figure import FigureLayout


def draw(index: pd.DataFrame, root: Path) -> Figure:
    """Draw how many rounds of collaborative progress the models miss, under the method's own weights.

    Beside other methods the rule ``local`` is left out: it never mixes, so its lag just counts the missed rounds.
    """
    index = with_metric(index, root, "lag")
    rules = [_rule(Path(root) / run, method) for run, method in zip(index["run"], index["method"], strict=True)]
    mixing = index[[rule != "local" for rule in rules]]
    layout = FigureLayout(metrics=["lag"], labels={"lag": "mean effective lag (rounds)"})
    return draw_experiment(mixing if len(mixing) else index, root, layout)


def _rule(folder: Path, method: str) -> str:
    """The kind of a run's rule; without a record, the name of its method."""
    return str(spec_of(folder)["rule"]["kind"]) if (folder / RUN_RECORD).is_file() else method
