"""Paired effects between runs that differ in only one respect, with their confidence intervals and tests.

Tables and claims share this module, and two data formats:

- *Values* are a data frame with one row per run, and with a column for each factor, the method, the seed and the value.
- A *contrast* is a series with one number per seed and setting. It holds the values of a method, or the differences
  between two methods or two levels of a factor. Both runs of a difference have the same seed, and therefore the same
  data, graph and outages.

The settings of one seed are not independent. Tests over several settings therefore use each seed's mean, so that every
seed counts once.

Too little data is not evidence. A number that cannot be computed, such as the interval of a single pair, is NaN.
``holm`` skips it, and no verdict counts it as significant. Seeds that all have the same value are no certainty either,
because accuracies on a small test set often tie by chance. The exact sign test then takes the place of the t-test.

Tests and intervals come from statsmodels, except for the signed-rank test, which only SciPy has. These libraries take a
second to import and every command imports this module, so each function imports what it uses.
"""

# ruff: noqa: PLC0415

import gc
import math
from functools import cache
from typing import Any, TypeAlias

import numpy as np
import pandas as pd
from numpy.typing import ArrayLike, NDArray

from outagefl.analysis.measurements.runs import factors
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.errors import DataError

Contrast: TypeAlias = "pd.Series[float]"  # its index has the levels ``seed`` and the factors
Seeds: TypeAlias = NDArray[np.float64]  # (seeds,): the mean of a contrast for each seed

LEVEL = 0.95  # the default confidence level
PERCENT, POINTS = (0.0, 100.0), (-100.0, 100.0)  # the possible ranges of accuracies and of their differences
ALPHA = 0.05  # the significance level
DECIMALS = 9  # differences are rounded, so that equal accuracies give an exact zero in whatever order they were summed
ROUNDING = 2 * 10.0**-DECIMALS  # values that are at most this far apart are tied
ENUMERATED = 13  # with ties, the signed-rank test enumerates all sign patterns up to this many seeds, like SciPy

# Pairs


def method_values(values: pd.DataFrame, method: str) -> Contrast:
    """Return the values of one method, indexed by the factors and the seed."""
    rows = values[values["method"] == method]
    return rows.set_index([column for column in rows if column not in ("method", "value")], drop=False)["value"]


def difference(one: Contrast, other: Contrast, names: tuple[str, str]) -> Contrast:
    """Subtract two contrasts, pairing their runs by seed and setting.

    Args:
        one: The contrast to subtract from.
        other: The contrast to subtract.
        names: The names of ``one`` and ``other``, for the error message.

    Raises:
        DataError: If a run has no partner. An index is complete by construction, so a gap means that runs were lost,
            and dropping their partners would bias the comparison.
    """
    if not one.index.equals(other.index):
        for name, index, partners in ((names[0], one.index, other.index), (names[1], other.index, one.index)):
            if len(gaps := partners.difference(index, sort=False)):
                first = gaps.to_frame().iloc[0].drop("setting", errors="ignore")
                where = ", ".join(f"{key} {value}" for key, value in first.items())
                raise DataError(f"{name}: no run to pair with for {where} ({len(gaps)} missing)")
    result: Contrast = (one - other.reindex(one.index)).round(DECIMALS)
    return result


def gain(values: pd.DataFrame, method: str, baseline: str) -> Contrast:
    """Return the paired differences between the values of a method and those of a baseline."""
    return difference(method_values(values, method), method_values(values, baseline), (method, baseline))


def pair(scores: pd.DataFrame, baseline: str, score: Score = ACCURACY) -> pd.DataFrame:
    """Compute the gain of every other method over a baseline, which is positive where the method is better.

    Args:
        scores: The result of ``runs.scores``.
        baseline: The name of the method to compare with.
        score: What the scores are.

    Returns:
        One row per run of the other methods, with the gain as its value.

    Raises:
        DataError: If a run has no partner.
    """
    methods = dict.fromkeys(scores["method"])
    values = scores[[*factors(scores), "setting", "seed", "method", "value"]]
    values = values.assign(value=score.sign * values["value"] / score.size)  # rounding assumes the size of percentages
    gains = [
        gain(values, method, baseline).reset_index().assign(method=method) for method in methods if method != baseline
    ]
    pairs = pd.concat(gains, ignore_index=True) if gains else values[:0]
    return pairs.assign(value=pairs["value"] * score.size)


# Tests over seeds


def seed_means(values: ArrayLike, seeds: ArrayLike) -> Seeds:
    """Average each seed's values over its settings.

    Args:
        values: The values, of shape (n,).
        seeds: The seed of each value, of shape (n,).

    Returns:
        One mean per seed, in ascending order of the seeds, rounded to ``DECIMALS``.
    """
    unique_seeds, seed_index = np.unique(np.asarray(seeds), return_inverse=True)
    means: Seeds = np.bincount(seed_index, np.asarray(values, dtype=float), len(unique_seeds)) / np.bincount(seed_index)
    return np.round(means, DECIMALS)


def _statsmodels_sample(values: Seeds) -> Any:
    """Wrap the values in the statsmodels object that provides t-tests and intervals."""
    from statsmodels.stats.weightstats import DescrStatsW

    return DescrStatsW(values)


def has_spread(values: Seeds) -> bool:
    """Return whether the values are finite and differ by more than rounding, which a t statistic needs."""
    return bool(len(values) > 1 and np.isfinite(values).all() and np.ptp(values) > ROUNDING)


def p_above(values: Seeds, bound: float) -> float:
    """Return the p-value of the one-sided t-test of the null hypothesis that the mean is at most ``bound``.

    A single value has no p-value. In two further cases the t-test is undefined, and the exact sign test counts the
    seeds above the bound instead:

    - All seeds have the same value, so there is no estimate of the variance.
    - A value is infinite because a method never reaches a target, or NaN because neither method of a pair does. A NaN
      counts for neither side.
    """
    if len(values) < 2:
        return np.nan
    if np.isinf(bound):
        return float(bound > 0)
    if not has_spread(values):
        return p_at_least(int((values > bound + ROUNDING).sum()), len(values))
    _, p, _ = _statsmodels_sample(values).ttest_mean(bound, alternative="larger")
    return float(p)


def p_below(values: Seeds, bound: float) -> float:
    """Return the p-value of the one-sided t-test for a mean below ``bound``. ``p_above`` lists the special cases."""
    return p_above(-values, -bound)


def two_sided(p: float) -> float:
    """Convert a one-sided p-value to a two-sided one by doubling it."""
    return float(np.minimum(1.0, 2 * p))


def p_nonzero(values: Seeds) -> float:
    """Return the p-value of the two-sided t-test of the null hypothesis that the mean is zero."""
    if has_spread(values):
        _, p, _ = _statsmodels_sample(values).ttest_mean(0)
        return float(p)
    return two_sided(min(p_above(values, 0), p_below(values, 0)))


def p_between(values: Seeds, low: float, high: float) -> float:
    """Return the p-value for a mean between two bounds, by two one-sided t-tests (TOST, Schuirmann 1987)."""
    if np.isfinite([low, high]).all() and has_spread(values):
        p, _, _ = _statsmodels_sample(values).ttost_mean(low, high)
        return float(p)
    return float(np.maximum(p_above(values, low), p_below(values, high)))  # unlike max, this propagates NaN


def t_interval(values: Seeds, level: float = LEVEL) -> tuple[float, float]:
    """Return the t confidence interval of the mean.

    Both ends are NaN if there is only one value or if any value is not finite. Tied values get the interval of the sign
    test: that value if there are enough seeds to rule out any other, which takes six at 95 %, and otherwise NaN.
    """
    if len(values) < 2 or not np.isfinite(values).all():
        return np.nan, np.nan
    if not has_spread(values):
        value = float(values.mean()) if len(values) >= fewest_tied_seeds(level) else np.nan
        return value, value
    low, high = _statsmodels_sample(values).tconfint_mean(alpha=1 - level)
    return float(low), float(high)


def fewest_tied_seeds(level: float = LEVEL) -> int:
    """Return the fewest seeds with which the sign test has a confidence interval at this level."""
    return math.ceil(math.log2(2 / (1 - level)))


def t_half_width(deviation: ArrayLike, n: ArrayLike, level: float = LEVEL) -> np.ndarray:
    """Return the half-widths of t confidence intervals of means, element by element.

    Args:
        deviation: The standard deviation of each sample.
        n: The size of each sample. The half-width is NaN where it is below 2.
        level: The confidence level.
    """
    from statsmodels.stats.weightstats import _tconfint_generic  # unlike DescrStatsW, it is vectorised over sizes

    error = np.asarray(deviation, float) / np.sqrt(n)
    half: np.ndarray = _tconfint_generic(0, error, np.subtract(n, 1), 1 - level, "two-sided")[1]
    return half


def over_seeds(values: pd.DataFrame, *keys: str, possible: tuple[float, float]) -> pd.DataFrame:
    """Average values over seeds, with 95 % t confidence intervals.

    With two seeds the interval is NaN, because it would extend twelve standard errors to either side. Tied seeds
    have an interval only if ``t_interval`` gives them one.

    Args:
        values: One row per seed, with the columns setting, method, value and those in ``keys``.
        *keys: Further columns to group by.
        possible: The range of possible values, to which the intervals are clipped.

    Returns:
        A table with the columns setting, method, those in ``keys``, mean, n, low and high.
    """
    groups = values.groupby(["setting", "method", *keys], sort=False)["value"]
    table = groups.agg(mean="mean", deviation="std", n="count").reset_index()
    deviation = table.pop("deviation")
    fewest = np.where(deviation > ROUNDING, 3, fewest_tied_seeds())
    half = t_half_width(deviation.where(table["n"] >= fewest), table["n"])
    return table.assign(low=(table["mean"] - half).clip(*possible), high=(table["mean"] + half).clip(*possible))


def effect_size(values: Seeds) -> float:
    """Return Cohen's d_z, the mean of paired differences over their standard deviation. NaN if that is zero."""
    return float(values.mean() / values.std(ddof=1)) if has_spread(values) else np.nan


def signed_rank_test(values: Seeds) -> float:
    """Return the two-sided p-value of Wilcoxon's signed-rank test.

    Zeros are dropped, and the p-value is 1 if fewer than two values remain. The test is exact for up to 50 values
    without ties and for up to ``ENUMERATED`` values with ties. Beyond that it uses the normal approximation.
    """
    from scipy import stats

    values = values[values != 0]
    if len(values) < 2:
        return 1.0
    ranks = stats.rankdata(np.abs(values))
    if len(values) > ENUMERATED or len(set(ranks)) == len(ranks):
        return float(stats.wilcoxon(values).pvalue)
    # ``wilcoxon`` gives the same, but ranks every pattern of signs anew, which takes seconds.
    signed_ranks = np.sign(values) * ranks
    test = stats.permutation_test((signed_ranks,), np.sum, permutation_type="samples", n_resamples=2**ENUMERATED)
    return float(test.pvalue)


def sign_test(wins: int, losses: int) -> float:
    """Return the two-sided p-value of the exact sign test. It is 1 if there are no wins and no losses."""
    return two_sided(p_at_least(max(wins, losses), wins + losses))


@cache
def p_at_least(wins: int, tosses: int) -> float:
    """Return the probability of at least ``wins`` heads in ``tosses`` tosses of a fair coin."""
    from statsmodels.stats.proportion import binom_test

    return float(binom_test(wins, tosses, alternative="larger")) if wins else 1.0


def count_wins_and_losses(differences: ArrayLike, seeds: ArrayLike) -> tuple[int, int]:
    """Count the seeds that win and the seeds that lose.

    A seed wins if more of its differences are positive than negative, and loses in the opposite case. Otherwise it is a
    tie.

    Args:
        differences: The paired differences, of shape (n,).
        seeds: The seed of each difference, of shape (n,).
    """
    sides = seed_means(np.sign(np.asarray(differences, dtype=float)), seeds)
    return int((sides > 0).sum()), int((sides < 0).sum())


def holm(p_values: ArrayLike) -> np.ndarray:
    """Apply the Holm (1979) correction to the p-values of one family. NaN stays NaN and does not count as a test."""
    from statsmodels.stats.multitest import multipletests

    p = np.array(p_values, dtype=float)
    if (tested := ~np.isnan(p)).any():
        # ``multipletests`` runs the garbage collector, which takes a thousand times as long as the correction unless
        # the objects that exist are frozen.
        stays_frozen = _has_frozen_imports()
        gc.freeze()
        try:
            p[tested] = multipletests(p[tested], method="holm")[1]
        finally:
            if not stays_frozen:
                gc.unfreeze()
    return p


@cache
def _has_frozen_imports() -> bool:
    """Return whether this is a process like a forked job, which would copy all its memory if it thawed its imports."""
    return gc.get_freeze_count() > 10_000  # Python 3.12 freezes a few hundred objects by itself
