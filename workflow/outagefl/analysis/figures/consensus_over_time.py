"""Figure: how far apart the clients' models are (Figures 5 and 6 of the DFL-AA paper, 6 of the FedSWE paper)."""

from pathlib import Path

import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine.of_experiment import draw_experiment
from outagefl.analysis.figures.engine.values import CONSENSUS
from outagefl.analysis.measurements.runs import has_metric, over_time
from outagefl.errors import DataError
from outagefl.study.formats.result_figure import METHOD, FigureLayout

METRICS = CONSENSUS


def draw(index: pd.DataFrame, root: Path, *, level: str | None = None) -> Figure:
    """Draw (1/m) Σ ‖x_i − x̄‖², the mean over seeds, on a logarithmic axis, a panel per setting.

    A line is a method or, where a single one keeps models on its clients, a level of the factor ``level``. Raises
    DataError where none does.
    """
    recorded = pd.DataFrame({name: [has_metric(Path(root) / run, name) for run in index["run"]] for name in METRICS})
    if not recorded.any(axis=None):
        keeps_none = "the clients do not keep models of their own"
        raise DataError(f"no run of the experiment has the metric {METRICS[0]!r}: {keeps_none}")
    metric = str(recorded.sum().idxmax())
    index = index[recorded.any(axis=1).to_numpy()]
    lines = METHOD
    if level is not None and index["method"].nunique() == 1:
        lines = level
        index = index.sort_values(level, key=lambda levels: levels.astype(float), kind="stable")
    # Clients that share a server's model have the distance 0, which a logarithmic axis cannot show.
    largest = over_time(index, root, metric, *METRICS).groupby("method")["value"].max()
    apart = index[index["method"].map(largest) > 0]
    return draw_experiment(
        apart if len(apart) else index, root, FigureLayout(metrics=[metric], log=[metric], lines=lines)
    )
