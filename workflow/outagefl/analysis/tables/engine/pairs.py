"""Compare a run with the baseline's run of the same seed, by each of the paired metrics of a table."""

import math
from functools import cache
from pathlib import Path

import numpy as np
import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.simulation.metric_info import read_objective
from outagefl.study.formats.result_table import BY_CLIENT, QUARTILES


@cache  # several metrics and blocks of a table ask for the same pair
def compare(metric: str, run: Path, baseline: Path, tail: float) -> float:
    """Return one of a run's gains, or its relative ``steps``. NaN if the runs do not hold what that needs."""
    if metric == "steps":
        return _steps(run) / (_steps(baseline) or math.nan)
    if metric not in BY_CLIENT:
        return runs.gain(run, baseline, tail)
    try:
        own, other = _clients(run, tail), _clients(baseline, tail)
    except runs.OnlyMeansError:
        return math.nan
    if metric == "gain_p10":
        return float(own["merit"].quantile(0.1) - other["merit"].quantile(0.1))
    ranked = own["online"].sort_values(kind="stable").index.to_numpy()
    quartile = np.array_split(ranked, len(QUARTILES))[QUARTILES.index(metric)]
    return float((own["merit"] - other["merit"]).loc[quartile].mean())


@cache
def _clients(run: Path, tail: float) -> pd.DataFrame:
    """Return each client's share of rounds ``online``, and its final score as a ``merit``, of which more is better."""
    score = read_objective(run).score
    rows = runs.client_metrics(run, [score.name, "online"])
    is_online = rows["metric"] == "online"
    finals = pd.Series({client: runs.last_value(curve, tail) for client, curve in rows[~is_online].groupby("client")})
    return pd.DataFrame({"merit": score.sign * finals, "online": rows[is_online].groupby("client")["value"].mean()})


def _steps(run: Path) -> float:
    """Return the mean number of local steps of a client in a round. A run records them only if they vary."""
    if runs.has_metric(run, "steps"):
        return float(runs.curve(run, "steps")["value"].mean())
    spec = runs.spec_of(run)
    share = 1 if spec.get("offline") == "trains" else runs.curve(run, "online")["value"].mean()
    return float(share * spec["training"]["steps"])
