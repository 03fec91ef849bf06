"""Turn the evidence on a family of claims into verdicts, by the one rule of ``docs/explanation/verdicts.md``.

Direction and size are separate questions, and each has one p-value for the claim and one against it. Each of the four
is corrected over the claim's family. Headline claims take the Holm correction, after alpha is spent evenly among their
interim analyses (``study.sequential``). The other claims are tested once, with the Benjamini–Hochberg correction.
"""

from bisect import bisect_left
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np
from scipy import stats
from statsmodels.stats.power import TTestPower

from outagefl.analysis.claims import verdicts
from outagefl.analysis.claims.evidence import Evidence
from outagefl.analysis.claims.samples import Sample
from outagefl.analysis.stats import effects
from outagefl.analysis.stats.effects import ALPHA
from outagefl.study import sequential
from outagefl.study.sequential import Design

POWER = 0.8  # the statistical power for which the number of seeds needed is estimated
MOST_SEEDS = 100_000  # larger estimates are not reported


class PValues(NamedTuple):
    """The p-values for and against a claim's direction or bound, and for and against its size. NaN if untested."""

    p: float
    p_against: float
    p_size: float = np.nan
    p_size_against: float = np.nan


@dataclass(frozen=True)
class InterimAnalysis:
    """The evidence on a claim at one interim analysis, with the sequential design that plans the analyses."""

    evidence: Evidence
    design: Design

    @property
    def p_values(self) -> PValues:
        """The uncorrected p-values."""
        size = self.evidence.size
        of_size = (size.fits.p, size.differs.p) if size else ()
        return PValues(self.evidence.supports.p, self.evidence.opposes.p, *of_size)


@dataclass(frozen=True)
class Judgement:
    """The verdict on one claim.

    Attributes:
        verdict: One of ``verdicts.VERDICTS``.
        decisive: The comparison whose p-value decides the verdict.
        corrected: The p-values after both corrections.
        analysis: The interim analysis at which the claim was judged.
        tests: The number of claims in the family.
    """

    verdict: str
    decisive: Sample
    corrected: PValues
    analysis: InterimAnalysis
    tests: int

    @property
    def is_open(self) -> bool:
        """Whether more seeds could still settle the direction or the size."""
        return self.verdict in (verdicts.UNRESOLVED, verdicts.SIZE_OPEN)

    def seeds_needed(self) -> float:
        """Estimate how many seeds would settle the open question. NaN if none is open or it is unknown."""
        if not self.is_open:
            return np.nan
        raw = self.analysis.p_values
        if self.verdict == verdicts.SIZE_OPEN:
            smaller_p = np.fmin(raw.p_size, raw.p_size_against)
        else:
            smaller_p = np.fmin(raw.p, raw.p_against)
        return seeds_needed(self.decisive.n, smaller_p, self.analysis.design.share(ALPHA) / self.tests)


def decide(family: Sequence[Sequence[InterimAnalysis]]) -> list[Judgement]:
    """Judge the claims of a family. Each claim stops at the first interim analysis that settles it.

    Args:
        family: For each claim, the interim analyses whose runs are complete, in order.
    """
    return sequential.stop_early(family, _judge_together, lambda judgement: judgement.is_open)


def _judge_together(family: Sequence[InterimAnalysis]) -> list[Judgement]:
    """Judge one analysis of each claim, with the family's correction applied to each kind of p-value."""
    correct = effects.holm if family[0].design.is_headline else _benjamini_hochberg
    by_claim = np.array([[each.design.corrected(p) for p in each.p_values] for each in family])
    corrected = np.column_stack([correct(column) for column in by_claim.T])
    return [
        Judgement(*judge(analysis.evidence, PValues(*row)), PValues(*row), analysis, len(family))
        for analysis, row in zip(family, corrected.tolist(), strict=True)
    ]


def _benjamini_hochberg(p_values: np.ndarray) -> np.ndarray:
    """Correct p-values for a false discovery rate. NaN stays NaN and does not count as a test."""
    corrected = p_values.copy()
    if (tested := ~np.isnan(p_values)).any():
        corrected[tested] = stats.false_discovery_control(p_values[tested])
    return corrected


def judge(evidence: Evidence, corrected: PValues) -> tuple[str, Sample]:
    """Map the corrected p-values to a verdict, and return it with the comparison that decides it."""
    is_supported = corrected.p < ALPHA
    if corrected.p_against < ALPHA:
        return (verdicts.NEGLIGIBLE if is_supported else verdicts.NOT_REPRODUCED), evidence.opposes.sample
    size = evidence.size
    if size is None or not is_supported:
        return (verdicts.REPRODUCED if is_supported else verdicts.UNRESOLVED), evidence.supports.sample
    if corrected.p_size < ALPHA:
        return verdicts.REPRODUCED, evidence.extreme  # all comparisons pass, and the size is this one's
    if corrected.p_size_against < ALPHA:
        if size.differs is size.larger:
            return verdicts.LARGER, size.larger.sample
        # Without a published size, too small means below the smallest effect of interest.
        return (verdicts.DIRECTION_ONLY if size.is_published else verdicts.NEGLIGIBLE), size.smaller.sample
    return verdicts.SIZE_OPEN, size.fits.sample


def seeds_needed(n: int, p: float, alpha: float) -> float:
    """Estimate the number of seeds with which a t-test would be significant with probability ``POWER``.

    The estimate assumes that the effect and its standard deviation stay as observed.

    Args:
        n: The current number of seeds.
        p: The current two-sided p-value.
        alpha: The significance level that the p-value must fall below.

    Returns:
        A number above ``n``. NaN if the data allow no estimate, or if it is ``MOST_SEEDS`` or more.
    """
    if n < 2 or not 0 < p < 1:
        return np.nan
    effect = stats.t.isf(p / 2, n - 1) / np.sqrt(n)  # in standard deviations

    def has_power(seeds: int) -> bool:
        power = TTestPower().power(effect, seeds, alpha / 2, alternative="larger")
        return not power < POWER  # statsmodels may return NaN where the power is practically 1

    needed = bisect_left(range(MOST_SEEDS), True, lo=n + 1, key=has_power)
    return float(needed) if needed < MOST_SEEDS else np.nan
