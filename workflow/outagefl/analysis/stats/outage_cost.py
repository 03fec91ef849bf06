"""Measure what outages cost: each method under the trace against the reference method that is always online."""

from pathlib import Path

import numpy as np
import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.analysis.stats import ranking
from outagefl.analysis.stats.effects import t_interval
from outagefl.errors import DataError
from outagefl.simulation.metric_info import SCORE
from outagefl.study.always_online import ALWAYS_ONLINE
from outagefl.study.display import label

TEXTS = ("setting", "method", "label", "unit")  # the columns that hold no numbers
SECONDS = "seconds"


def outage_cost(index: pd.DataFrame, root: Path, tail: float, target: float | None) -> pd.DataFrame:
    """Compare every method of one setting with the reference, in pairs of runs with the same seed.

    Args:
        index: The runs of the setting.
        root: The folder that the runs' paths are relative to.
        tail: The share of last rounds over which a score is averaged or, above 1, their number.
        target: The score whose first time is compared. None means that of the ranking.

    Returns:
        The reference and then the methods from best to worst, with the columns that ``docs/how_to/rank.md`` lists.

    Raises:
        DataError: The experiment has no reference method.
    """
    scores = runs.scores(index, root, tail).pivot_table("value", "seed", "method", sort=False)
    if ALWAYS_ONLINE not in scores:
        raise DataError(f"table outage_cost: no method {ALWAYS_ONLINE!r}; expected one with availability: always")
    score = runs.score_of(index, root)
    merits = score.sign * scores
    means = ranking.best_first(scores.drop(columns=ALWAYS_ONLINE).mean(), score)
    if target is None:
        target = ranking.default_target(means.iloc[0], score)
    curves = runs.over_time(index, root, SCORE)
    reached = curves[score.reaches(curves["value"], target)]
    times = reached.groupby(["seed", "method"])["time"].min().unstack().reindex_like(scores)
    durations = curves.groupby(["method", "seed"])["time"].max().groupby("method").mean()
    specs = {row["method"]: runs.spec_of(Path(root) / row["run"]) for row in index.to_dict("records")}
    kinds = {method: (spec.get("engine"), spec["rule"]["kind"]) for method, spec in specs.items()}
    same_rule = next((name for name in kinds if name != ALWAYS_ONLINE and kinds[name] == kinds[ALWAYS_ONLINE]), None)
    rows = [
        {
            "method": method,
            "label": label(method),
            "same_rule": method == same_rule,
            "n": len(scores),
            "accuracy": scores[method].mean(),
            **_mean_with_interval("cost", merits[ALWAYS_ONLINE] - merits[method], is_reference=method == ALWAYS_ONLINE),
            "target": target,
            "reached": times[method].count(),
            "time": times[method].mean(skipna=False),
            **_mean_with_interval("delay", times[method] - times[ALWAYS_ONLINE], is_reference=method == ALWAYS_ONLINE),
            "duration": durations[method],
            "unit": SECONDS if specs[method].get("devices") else "rounds",
        }
        for method in (ALWAYS_ONLINE, *means.index)
    ]
    return pd.DataFrame(rows).assign(**score.columns)


def _mean_with_interval(name: str, differences: pd.Series, *, is_reference: bool) -> dict[str, float]:
    """Return the mean and its t interval. All are NaN if a seed has no value, since the rest would be biased."""
    values = differences.to_numpy(float)
    is_exact = is_reference and len(values) > 1  # its difference from itself is no sample
    low, high = (float(np.mean(values)),) * 2 if is_exact else t_interval(values)
    return {name: float(np.mean(values)), f"{name}_low": low, f"{name}_high": high}


def read_outage_cost(file: Path) -> pd.DataFrame:
    """Read the CSV file of the table ``outage_cost``."""
    return runs.read_table(file, "a table of the cost of outages", TEXTS, texts=TEXTS)
