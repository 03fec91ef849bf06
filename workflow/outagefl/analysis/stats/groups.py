"""Divide ranked methods into groups that the seeds cannot separate."""

from itertools import combinations

import pandas as pd

from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats.effects import ALPHA, holm, p_nonzero


def groups(scores: pd.DataFrame, score: Score = ACCURACY) -> pd.Series:
    """Return the number of each method's group, from 1.

    All pairs of methods get a paired t-test, and these tests are Holm-corrected together. Group 1 is the best method
    with all that are not significantly behind it. The best of the others begins group 2, and so on. So a method is
    significantly behind the first of each earlier group, but not necessarily behind its other members.

    Args:
        scores: One row per seed and one column per method, the best first.
        score: What the scores are.
    """
    pairs = list(combinations(scores.columns, 2))
    differences = [(scores[better] - scores[worse]).to_numpy() / score.size for better, worse in pairs]
    corrected = holm([p_nonzero(each) for each in differences])
    separated = {pair for pair, p in zip(pairs, corrected, strict=True) if p < ALPHA}
    numbers: dict[str, int] = {}
    waiting = list(scores.columns)
    number = 0
    while waiting:
        number += 1
        leader = waiting[0]
        numbers |= {method: number for method in waiting if (leader, method) not in separated}
        waiting = [method for method in waiting if method not in numbers]
    return pd.Series(numbers).reindex(scores.columns)
