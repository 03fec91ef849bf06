"""Rank the methods of one setting by final score, and find those that are not significantly behind the best."""

import math
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats import judge
from outagefl.analysis.stats.comparisons import UNRESOLVED, WORSE, decide
from outagefl.analysis.stats.effects import p_between, p_nonzero, t_interval
from outagefl.analysis.stats.reasons import Cause, Reason, to_code
from outagefl.analysis.stats.seeds_needed import simultaneous_level
from outagefl.simulation.scores import merit
from outagefl.study.margins import DEFAULT_MARGIN

TARGET = 0.9  # the default target, as a share of the best final accuracy
TEXTS = ("setting", "method", "label", "tuned", "edge", "left_out")  # the columns that hold no numbers
# Not all releases have written these.
LATER_TEXTS = ("untuned", "fixed", "dataset", "training", "decision", "verdict", "reason", "tuning_flaw")
CONDITIONS = "conditions"  # the column that says what only some engines of a ranking are subject to

STEEP = 2.0  # a late gain above this many points is mentioned even if it is not significant
WIDEST = 100  # points; a wider interval covers more than the range of accuracies, and is not shown


def threshold(points: float, rows: pd.DataFrame) -> float:
    """Convert a threshold in points to the unit of a ranking's score, by its ratio to the default margin."""
    return points if score_of(rows).is_percent else points * float(rows["margin"].iloc[0]) / DEFAULT_MARGIN


def score_of(rows: pd.DataFrame) -> Score:
    """Return the score of a ranking or of the cost of outages. Its values are in the column ``accuracy``."""
    return Score.of_table(rows, "accuracy")


def against_best(scores: pd.DataFrame, margin: float = 0.0, score: Score = ACCURACY) -> pd.DataFrame:
    """Compare every method with the one that has the best mean score.

    The best method is picked from the same data, so the t intervals and the tests are Bonferroni-corrected for all
    pairs of methods. They then hold simultaneously at 95 %, whichever method comes first.

    Args:
        scores: One row per seed and one column per method.
        margin: The largest difference that counts as none.
        score: What the scores are.

    Returns:
        One row per method, the best first. The columns are the paired gain over the best, its interval (low,
            high), tied (whether the method is not significantly behind), the decision of the tests, the mean score
            (accuracy), n and ``Score.columns``.
    """
    means = best_first(scores.mean(), score)
    margin /= score.size  # the tests take values that differ by less than 1e-9 for tied
    pairs = math.comb(len(means), 2)
    rows = {}
    for method in means.index:
        differences = (score.sign * scores[method] - score.sign * scores[means.index[0]]).to_numpy() / score.size
        is_best = method == means.index[0]
        low, high = (0.0, 0.0) if is_best else t_interval(differences, simultaneous_level(len(means)))
        p, p_equivalence = p_nonzero(differences), p_between(differences, -margin, margin)
        decision = "" if is_best else decide(differences.mean(), pairs * p, pairs * p_equivalence)
        rows[method] = {
            "difference": differences.mean() * score.size,
            "low": low * score.size,
            "high": high * score.size,
        }
        rows[method] |= {"tied": decision != WORSE, "decision": decision}
    return pd.DataFrame.from_dict(rows, orient="index").assign(accuracy=means, n=len(scores), **score.columns)


def best_first(means: pd.Series, score: Score) -> pd.Series:
    """Sort mean scores from best to worst. Tied ones keep their order."""
    return means.sort_values(
        ascending=False, kind="stable", key=lambda values: values.map(lambda each: merit(each, score))
    )


def is_informative(low: Any, high: Any, score: Score = ACCURACY) -> Any:
    """Return whether the interval of a gain is narrow enough to be shown. The ends are numbers or columns."""
    return high - low <= (WIDEST if score.is_share else math.inf)


def default_target(best_accuracy: float, score: Score = ACCURACY) -> float:
    """Return the score whose first round is reported if the user names none: a tenth worse than the best final one."""
    if not score.is_share:
        return float(f"{best_accuracy - score.sign * (1 - TARGET) * abs(best_accuracy):.3g}")
    if score.higher_is_better:
        return math.floor(TARGET * best_accuracy)
    return 100 - math.floor(TARGET * (100 - best_accuracy))


def late_gain(curve: pd.DataFrame, tail: float, score: Score = ACCURACY) -> float:
    """Measure how much a run still improves: the gain of its final score over that in the preceding window of rounds.

    Args:
        curve: The run's score, from ``runs.curve``.
        tail: The length of both windows, as a share of all rounds or, above 1, as a number of rounds.
        score: What the curve shows.

    Returns:
        The gain, or NaN if no round before the last window was evaluated.
    """
    last = curve["round"].max()
    length = tail if tail > 1 else max(1, tail * last)
    before = curve[curve["round"] <= last - length]
    if before.empty:
        return math.nan
    window = before[before["round"] > before["round"].max() - length]
    return score.sign * runs.last_value(curve, tail) - score.sign * float(window["value"].mean())


def judged(rows: pd.DataFrame, tunings: Sequence[judge.Tuning], margin: float) -> pd.DataFrame:
    """Add the verdict on each method of one setting against the first, and the flaw of its tuning."""
    score = score_of(rows)
    verdicts = [
        judge.judge(row, own, tunings[0], margin, score)
        for row, own in zip(rows.to_dict("records"), tunings, strict=True)
    ]
    columns = pd.DataFrame([verdict.columns for verdict in verdicts], rows.index)
    return rows.join(columns).assign(tuning_flaw=[to_code(own.flaw) for own in tunings])


def with_verdicts(rows: pd.DataFrame) -> pd.DataFrame:
    """Return the rows of one setting with verdicts. Earlier releases stored only ties and edges to judge by."""
    if "verdict" in rows:
        return rows
    decisions = ["", *(UNRESOLVED if is_tied else WORSE for is_tied in rows["tied"].iloc[1:])]
    tunings = list(map(_earlier_tuning, rows["tuned"], rows["edge"]))
    return judged(rows.assign(decision=decisions), tunings, 0.0)


def _earlier_tuning(tuned: str, edge: str) -> judge.Tuning:
    if not tuned:
        return judge.UNTUNED
    return judge.Tuning(Reason(Cause.NOT_ENCLOSED, edge) if edge else None)


def incompletely_tuned(rows: pd.DataFrame) -> pd.DataFrame:
    """Return those rows of one setting whose methods were tuned, but not well enough for a verdict."""
    return judge.incompletely_tuned(with_verdicts(rows))


def read_ranking(file: Path) -> pd.DataFrame:
    """Read the CSV file of the table ``ranking``."""
    texts = (*TEXTS, *LATER_TEXTS)
    return runs.read_table(file, "a ranking", TEXTS, texts=texts).fillna(dict.fromkeys(texts, ""))
