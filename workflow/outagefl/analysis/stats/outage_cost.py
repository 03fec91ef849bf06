"""Measure what outages cost: each method under the trace against the reference method that is always online."""

import math
from collections.abc import Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats import ranking
from outagefl.analysis.stats.effects import t_interval
from outagefl.data.input_summary import format_duration
from outagefl.errors import DataError
from outagefl.simulation.metric_info import SCORE
from outagefl.study.always_online import ALWAYS_ONLINE
from outagefl.study.display import counted, label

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
    specs = {row["method"]: runs.read_record(Path(root) / row["run"], "spec") for row in index.to_dict("records")}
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


def format_time(amount: float, unit: str) -> str:
    """Format a number of simulated seconds or of rounds, such as ``3.5 minutes`` or ``−12 rounds``."""
    text = (
        format_duration(abs(amount)) if unit == SECONDS else counted(f"{abs(amount):,.1f}".removesuffix(".0"), "rounds")
    )
    return f"−{text}" if amount < 0 else text


def cost_interval(row: pd.Series, score: Score = ACCURACY) -> str:
    """Format the interval of a method's cost, or say that it is not informative."""
    return ranking.format_interval(row["cost_low"], row["cost_high"], score)


def delay_interval(row: pd.Series) -> str:
    """Format the interval of a method's delay. It is not informative if it is wider than the runs are long."""
    if not row["delay_high"] - row["delay_low"] <= row["duration"]:
        return ranking.NOT_INFORMATIVE
    low, high = (format_time(row[end], row["unit"]) for end in ("delay_low", "delay_high"))
    return f"[{low}, {high}]"


def describe_cost(rows: pd.DataFrame, recommended: str | None = None) -> str:
    """Say in a paragraph what the outages cost in one setting.

    Args:
        rows: The setting's rows of the table ``outage_cost``.
        recommended: The name of the recommended method, whose cost is added if the reference has another rule.
    """
    reference, score = rows.iloc[0], ranking.score_of(rows)
    same = rows[rows["same_rule"]]
    row = same.iloc[0] if len(same) else rows.iloc[1]
    rule = row["label"] if len(same) else "the reference"
    reached = score.amount(reference["accuracy"], 1) + ("" if score == ACCURACY else f" in {score.label}")
    sentences = [
        f"Cost of the outages: {rule} reaches {reached} on a fleet that is always online.",
        f"Under the trace, {_describe_loss(row, score)}.",
        *_describe_delay(row, reference, score),
    ]
    for _, other in rows[(rows["method"] == recommended) & (rows["method"] != row["method"])].iterrows():
        sentences.append(f"Against the same reference, {_describe_loss(other, score)}.")
    return " ".join(sentences)


def _describe_loss(row: pd.Series, score: Score) -> str:
    verb = "loses" if row["cost"] >= 0 else "gains"
    sign = 1 if row["cost"] >= 0 else -1
    low, high = sorted(sign * row[end] for end in ("cost_low", "cost_high"))
    interval = ranking.format_interval(low, high, score)
    doubt = "" if row["cost_low"] > 0 or row["cost_high"] < 0 else ", which is not significant with these seeds"
    return f"{row['label']} {verb} {score.gain_amount(abs(row['cost']), 1)} (95 % interval: {interval}){doubt}"


def _describe_delay(row: pd.Series, reference: pd.Series, score: Score) -> Iterator[str]:
    target = score.amount(row["target"])
    if math.isnan(row["delay"]):
        yield (
            f"It reaches {target} with {row['reached']} of {row['n']} seeds under the trace and with "
            f"{reference['reached']} when always online, so no delay is stated."
        )
        return
    slow, fast, delay = (format_time(each, row["unit"]) for each in (row["time"], reference["time"], row["delay"]))
    clock = " of simulated time" if row["unit"] == SECONDS else ""
    yield (
        f"It reaches {target} after {slow}{clock} instead of {fast}, a delay of {delay} "
        f"(95 % interval: {delay_interval(row)})."
    )
    if row["delay"] < 0:
        yield "It can be faster under the trace because each side was tuned for its final score."
