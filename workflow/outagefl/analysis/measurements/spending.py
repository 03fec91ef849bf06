"""The local steps and the traffic that methods spend on their scores."""

from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.simulation.engines.common import COSTS

STEPS, BYTES = METRICS = COSTS


def spending_by_method(index: pd.DataFrame, root: Path) -> dict[str, dict[str, float]]:
    """Return each method's ``METRICS`` at the end of a run, as means over its runs.

    A method has no values if any of its runs lacks one, so that no mean is over a selection of runs.
    """
    return {
        str(method): _mean_totals([Path(root) / run for run in own])
        for method, own in index.groupby("method", sort=False)["run"]
    }


def _mean_totals(folders: list[Path]) -> dict[str, float]:
    if not all(runs.has_metric(folder, name) for folder in folders for name in METRICS):
        return {}
    return {name: sum(runs.curve(folder, name)["value"].max() for folder in folders) / len(folders) for name in METRICS}
