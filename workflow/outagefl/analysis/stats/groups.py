"""Divide ranked methods into groups that the seeds cannot separate."""

from itertools import combinations

import pandas as pd

from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats.effects import ALPHA, holm, p_nonzero


def groups(scores: pd.DataFrame, score: Score = ACCURACY) -> pd.Series:
    """Return the number of each method's group, from 1.

    All pairs of methods get a paired t-test, and these tests are Holm-corrected together. Down the ranking, a new
    group begins with each method that is significantly behind the best of the current group. So groups follow the
    order of the scores, and a method does not reach a better group because its runs scatter widely. Neighbours in
    different groups need not differ significantly.

    Args:
        scores: One row per seed and one column per method, the best first.
        score: What the scores are.
    """
    pairs = list(combinations(scores.columns, 2))
    differences = [(scores[better] - scores[worse]).to_numpy() / score.size for better, worse in pairs]
    corrected = holm([p_nonzero(each) for each in differences])
    separated = {pair for pair, p in zip(pairs, corrected, strict=True) if p < ALPHA}
    numbers: dict[str, int] = {}
    number, leader = 1, scores.columns[0]
    for method in scores.columns:
        if (leader, method) in separated:
            number, leader = number + 1, method
        numbers[method] = number
    return pd.Series(numbers)
