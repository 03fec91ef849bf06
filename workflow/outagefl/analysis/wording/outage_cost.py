"""Say what outages cost in score and in time."""

import math
from collections.abc import Iterator

import pandas as pd

from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats import ranking
from outagefl.analysis.stats.outage_cost import SECONDS
from outagefl.analysis.wording.ranking import NOT_INFORMATIVE, format_interval
from outagefl.data.input_summary import format_duration
from outagefl.study.display import counted


def format_time(amount: float, unit: str) -> str:
    """Format a number of simulated seconds or of rounds, such as ``3.5 minutes`` or ``−12 rounds``."""
    text = (
        format_duration(abs(amount)) if unit == SECONDS else counted(f"{abs(amount):,.1f}".removesuffix(".0"), "rounds")
    )
    return f"−{text}" if amount < 0 else text


def cost_interval(row: pd.Series, score: Score = ACCURACY) -> str:
    """Format the interval of a method's cost, or say that it is not informative."""
    return format_interval(row["cost_low"], row["cost_high"], score)


def delay_interval(row: pd.Series) -> str:
    """Format the interval of a method's delay. It is not informative if it is wider than the runs are long."""
    if not row["delay_high"] - row["delay_low"] <= row["duration"]:
        return NOT_INFORMATIVE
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
    interval = format_interval(low, high, score)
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
