"""Figure: how far apart the clients' models are (Figures 5 and 6 of the DFL-AA paper, 6 of the FedSWE paper)."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis import drawing, styles
from outagefl.analysis.curves import draw_over_time, levels_as_methods
from outagefl.analysis.runs import has_metric, over_time
from outagefl.errors import DataError

METRICS = ("consensus_error", "consensus_distance")  # the names that FedSWE and DFL-AA give the same quantity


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
    look: Callable[[str], dict[str, Any]] = styles.line_style
    if level is not None and index["method"].nunique() == 1:
        index = levels_as_methods(index, level)
        look = drawing.level_styles(list(dict.fromkeys(index["method"]))).__getitem__
    distance = over_time(index, root, metric, *METRICS)
    # Clients that share a server's model have the distance 0, which a logarithmic axis cannot show.
    is_apart = distance.groupby("method")["value"].transform("max") > 0
    distance = distance[is_apart] if is_apart.any() else distance
    figure, panels = draw_over_time(distance, metric.replace("_", " "), possible=(0, np.inf), styles=look)
    for axes in panels.values() if is_apart.any() else ():
        axes.set_yscale("log")
        drawing.plain_numbers(axes.yaxis)
    return figure
