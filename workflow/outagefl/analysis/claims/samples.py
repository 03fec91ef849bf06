"""Estimate one comparison from its seeds: its value, confidence interval, and one-sided tests against a bound."""

import math
from collections.abc import Sequence
from typing import Protocol

import numpy as np
from scipy.special import stdtr, stdtrit
from statsmodels.stats.proportion import binom_test, proportion_confint

from outagefl.analysis.claims import reasons
from outagefl.analysis.claims.reasons import ClaimReason
from outagefl.analysis.stats import effects
from outagefl.analysis.stats.effects import ALPHA, Contrast

EVEN = 50.0  # the % of pairs that a method wins under the null hypothesis


class Sample(Protocol):
    """One comparison over seeds. Any number that cannot be computed is NaN.

    Attributes:
        name: The name of the comparison, for readers.
        value: The point estimate.
        n: The number of seeds.
        remarks: What a reader must know about the test.
    """

    name: str
    value: float
    n: int
    remarks: tuple[ClaimReason, ...]

    def above(self, bound: float) -> float:
        """Return the one-sided p-value for the alternative that the true value is above the bound."""

    def below(self, bound: float) -> float:
        """Return the one-sided p-value for the alternative that the true value is below the bound."""

    def interval(self, level: float) -> tuple[float, float]:
        """Return the two-sided confidence interval at a level such as 0.95."""


def sample_from_contrast(name: str, contrast: Contrast) -> Sample:
    """Estimate a contrast by its mean over seeds, or by its median if a t-test is not applicable.

    A t-test is not applicable if some values are not finite, or if all seeds have the same value.
    """
    values = effects.seed_means(contrast.to_numpy(float), contrast.index.get_level_values("seed"))
    if not np.isfinite(values).all():
        undecided = int(np.isnan(values).sum())
        return Median(name, values, reasons.TargetNotReached(undecided, len(values)))
    if len(values) > 1 and not effects.has_spread(values):
        return Median(name, values, reasons.NoSpread())
    return Mean(name, values)


class Mean(Sample):
    """The mean over seeds, with t-tests. Values without spread have none; ``sample_from_contrast`` handles these.

    Simulations of power run millions of these tests, so they call SciPy's t distribution directly.
    """

    def __init__(self, name: str, values: effects.Seeds) -> None:
        self.name = name
        self.value = float(values.mean())
        self.n = len(values)
        self.remarks = (reasons.OneSeed(),) if self.n < 2 else ()
        self._error = math.sqrt(values.var(ddof=1) / self.n) if effects.has_spread(values) else math.nan

    def above(self, bound: float) -> float:
        """Return the p-value of the one-sided t-test for a mean above the bound."""
        return float(stdtr(self.n - 1, (bound - self.value) / self._error))

    def below(self, bound: float) -> float:
        """Return the p-value of the one-sided t-test for a mean below the bound."""
        return float(stdtr(self.n - 1, (self.value - bound) / self._error))

    def interval(self, level: float) -> tuple[float, float]:
        """Return the t confidence interval."""
        half_width = float(stdtrit(self.n - 1, (1 + level) / 2)) * self._error
        return self.value - half_width, self.value + half_width


class Median(Sample):
    """The median over seeds, with exact sign tests.

    A seed in which neither method reaches the target (NaN) counts as a trial, but for neither side.
    """

    def __init__(self, name: str, values: effects.Seeds, reason: ClaimReason) -> None:
        known = values[~np.isnan(values)]
        with np.errstate(invalid="ignore"):  # the median of -inf and +inf is NaN
            self.value = float(np.median(known)) if len(known) else np.nan
        self.name = name
        self.n = len(values)
        self.remarks = (reason,)
        self._ascending = np.sort(known)

    def above(self, bound: float) -> float:
        """Return the p-value of the sign test on the number of seeds above the bound."""
        return 0.0 if bound == -np.inf else effects.p_at_least(int((self._ascending > bound).sum()), self.n)

    def below(self, bound: float) -> float:
        """Return the p-value of the sign test on the number of seeds below the bound."""
        return 0.0 if bound == np.inf else effects.p_at_least(int((self._ascending < bound).sum()), self.n)

    def interval(self, level: float) -> tuple[float, float]:
        """Return the range of values that the sign test does not reject. NaN if there are too few seeds."""
        for seeds in range(1, len(self._ascending) + 1):
            if effects.p_at_least(seeds, self.n) <= (1 - level) / 2:
                return float(self._ascending[-seeds]), float(self._ascending[seeds - 1])
        return np.nan, np.nan


class Wins(Sample):
    """The share of pairs with a positive difference, in %. A tied pair counts half.

    The pairs of one seed are not independent, so the sign test over seeds decides which method wins more often. The
    tests against any other bound, and the interval, treat the share as a binomial proportion with one trial per seed
    (Korn & Graubard 1998).
    """

    def __init__(self, name: str, contrast: Contrast) -> None:
        contrast = contrast.fillna(0)  # a pair in which neither method reaches the target is a tie
        seeds = contrast.index.get_level_values("seed")
        won = int((contrast > 0).sum())
        equal = int((contrast == 0).sum())
        self.name = name
        self.value = 100 * (won + equal / 2) / len(contrast)
        self.n = seeds.nunique()
        self._successes = round(self.value / 100 * self.n, effects.DECIMALS)
        self._ahead, self._behind = effects.count_wins_and_losses(contrast, seeds)
        smallest_p = effects.sign_test(self._ahead + self._behind, 0)
        too_large_p = smallest_p if smallest_p >= ALPHA else None
        self.remarks = (reasons.CountedWins(len(contrast), won, equal, self._ahead, self._behind, too_large_p),)

    def above(self, bound: float) -> float:
        """Return the p-value of the exact binomial test for a share above the bound."""
        if bound == EVEN:
            return effects.p_at_least(self._ahead, self._ahead + self._behind)
        if bound >= 100:
            return 1.0
        return float(binom_test(math.floor(self._successes), self.n, bound / 100, alternative="larger"))

    def below(self, bound: float) -> float:
        """Return the p-value of the exact binomial test for a share below the bound."""
        if bound == EVEN:
            return effects.p_at_least(self._behind, self._ahead + self._behind)
        if bound >= 100:
            return 0.0
        return float(binom_test(math.ceil(self._successes), self.n, bound / 100, alternative="smaller"))

    def interval(self, level: float) -> tuple[float, float]:
        """Return the Clopper–Pearson interval."""
        low, high = proportion_confint(self._successes, self.n, alpha=1 - level, method="beta")
        return 100 * float(low), 100 * float(high)


class Best(Sample):
    """The largest of several true values. The same seeds select and test it, so the tests correct for the selection."""

    def __init__(self, candidates: Sequence[Sample]) -> None:
        best = max(candidates, key=lambda each: float(np.nan_to_num(each.value, nan=-np.inf)))
        self.name = best.name
        self.value = best.value
        self.n = best.n
        self.remarks = (reasons.BestCandidate(best.name, len(candidates)), *best.remarks)
        self._candidates = candidates

    def above(self, bound: float) -> float:
        """Test whether any candidate is above the bound, with the Bonferroni correction."""
        smallest = np.fmin.reduce([each.above(bound) for each in self._candidates])
        return float(np.minimum(1, len(self._candidates) * smallest))

    def below(self, bound: float) -> float:
        """Test whether all candidates are below the bound (intersection-union test)."""
        return float(np.max([each.below(bound) for each in self._candidates]))

    def interval(self, level: float) -> tuple[float, float]:
        """Return the range of values that neither one-sided test rejects."""
        simultaneous = 1 - (1 - level) / len(self._candidates)
        low = np.max([each.interval(simultaneous)[0] for each in self._candidates])
        high = np.max([each.interval(level)[1] for each in self._candidates])
        return float(low), float(high)
