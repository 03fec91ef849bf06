"""The local steps and the traffic that methods spend on their scores."""

from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.measures import MEGABYTE
from outagefl.analysis.tables.engine.writers import DASH
from outagefl.analysis.wording.units import BYTE_UNITS, readable_unit
from outagefl.simulation.engines.common import COSTS

STEPS, BYTES = METRICS = COSTS
NOTE = "Local steps and traffic are totals over all clients of a run."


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


def spending_columns(table: pd.DataFrame) -> pd.DataFrame:
    """Format a table's columns ``METRICS`` under their headings. The result has no columns if the table lacks them."""
    if STEPS not in table:
        return pd.DataFrame(index=table.index)
    megabytes = table[BYTES] / MEGABYTE
    unit, size = readable_unit(megabytes[megabytes > 0].min(), BYTE_UNITS)
    texts = {
        "local steps": table[STEPS].map("{:,.0f}".format),
        f"traffic ({unit})": (megabytes / size).map("{:,.1f}".format),
    }
    return pd.DataFrame(texts).mask(table[STEPS].isna(), DASH, axis=0)
