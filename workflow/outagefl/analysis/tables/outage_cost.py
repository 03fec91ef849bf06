"""Table: the score and the time that each method loses against a fleet that is always online."""

import math
from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.measurements.runs import setting
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats.outage_cost import outage_cost
from outagefl.analysis.stats.ranking import score_of
from outagefl.analysis.tables.engine.writers import Table
from outagefl.analysis.tables.ranking import row_names
from outagefl.analysis.wording.outage_cost import cost_interval, delay_interval, format_time
from outagefl.study.always_online import ALWAYS_ONLINE


def tabulate(index: pd.DataFrame, root: Path, *, tail: float, target: float | None = None) -> Table:
    """The cost of outages in each setting, against the method ``always_online``."""
    parts = [
        outage_cost(runs, root, tail, target).assign(setting=str(name))
        for name, runs in index.groupby(setting(index), sort=False)
    ]
    tidy = pd.concat(parts, ignore_index=True)
    score = score_of(tidy)
    lost = "points of accuracy lost" if score == ACCURACY else score.with_gain_unit(f"cost in {score.label}")
    shown = pd.DataFrame([_cells(row, score) for _, row in tidy.iterrows()], index=row_names(tidy)).fillna(DASH)
    rule = next(iter(tidy.loc[tidy["same_rule"], "label"]), "the reference")
    caption = (
        f"{lost} and delay to the target, against {rule} on a fleet that is always online, with "
        "paired 95 % intervals that are not corrected for multiple comparisons."
    )
    return Table(tidy, shown, caption)


def _cells(row: pd.Series, score: Score) -> dict[str, str]:
    missed = f"missed in {row['n'] - row['reached']} of {row['n']}"
    lost = "points lost" if score.is_percent else score.with_gain_unit("cost")
    time = missed if math.isnan(row["time"]) else format_time(row["time"], row["unit"])
    cost = of_cost = delay = of_delay = DASH
    if row["method"] != ALWAYS_ONLINE:
        cost, of_cost = score.signed(row["cost"]), cost_interval(row, score)
        if not math.isnan(row["delay"]):
            delay, of_delay = format_time(row["delay"], row["unit"]), delay_interval(row)
    return {
        lost: cost,
        "95 % interval": of_cost,
        f"time to {score.amount(row['target'])}": time,
        "delay": delay,
        "its 95 % interval": of_delay,
    }
