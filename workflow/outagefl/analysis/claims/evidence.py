"""Test the direction and the size of one claim at one interim analysis, before any correction.

Ratios are tested on a logarithmic scale. One-sided p-values are doubled, so that they agree with two-sided confidence
intervals. The exception is a claim that says ``about``: its two one-sided tests (TOST) are not doubled.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

import numpy as np
import pandas as pd

from outagefl import components
from outagefl.analysis.claims import samples
from outagefl.analysis.claims.samples import Sample
from outagefl.analysis.measurements.runs import level_names
from outagefl.analysis.stats import effects
from outagefl.analysis.stats.contrasts import Candidates, Contrasts
from outagefl.study.formats.claim import ABOUT, AT_LEAST, AT_MOST, EFFECT, POINTS, WINS, Claim


@dataclass(frozen=True)
class Test:
    """A p-value, which is NaN if it cannot be computed, and the comparison that determines it."""

    p: float
    sample: Sample


@dataclass(frozen=True)
class Bounds:
    """What a claim asserts about each of its comparisons, on the scale of its tests.

    Attributes:
        low: The lower end of the range that the true value is claimed to be in.
        high: The upper end of that range.
        smallest: A true value below this one contradicts the claim.
        size: The range in which the effect has the published size or, if none is published, is large enough to be of
            interest. None if the claim asserts no size.
    """

    low: float
    high: float
    smallest: float
    size: tuple[float, float] | None = None


@dataclass(frozen=True)
class SizeEvidence:
    """The tests of an effect's size against ``Bounds.size``.

    Attributes:
        fits: The equivalence test (TOST) for an effect within the range.
        smaller: The test for an effect below the range.
        larger: The test for an effect above the range.
        is_published: Whether the range comes from a published size, not from the smallest effect of interest.
    """

    fits: Test
    smaller: Test
    larger: Test
    is_published: bool

    @property
    def differs(self) -> Test:
        """The test for an effect outside the range: whichever side has the smaller p-value."""
        return min(self.smaller, self.larger, key=_p_or_infinity)


@dataclass(frozen=True)
class Evidence:
    """All tests of one claim at one interim analysis.

    Attributes:
        supports: The test for the claimed direction or bound.
        opposes: The test against it.
        size: The tests of the effect's size. None if the claim asserts no size.
        extreme: The comparison whose value is least favourable to the claim. If the claim needs only one of its
            comparisons to hold (``any``), it is the most favourable one.
        comparisons: The number of comparisons.
    """

    supports: Test
    opposes: Test
    size: SizeEvidence | None
    extreme: Sample
    comparisons: int


def contrasts(claim: Claim, values: pd.DataFrame, sign: int = 1) -> Iterator[tuple[str, Contrasts]]:
    """Apply a claim's statistic, separately at each level of the factors in ``claim.each``.

    Args:
        claim: The claim.
        values: One measured value per run, in the format that ``stats.effects`` describes.
        sign: −1 turns the values round, so that lower ones count as larger. A ratio is then inverted.

    Yields:
        A suffix that names the level (empty without ``each``), and the contrasts at that level.
    """
    statistic, options = components.load("statistic", claim.statistic)
    if claim.ratio:
        values = values.assign(value=np.log(values["value"]))
    values = values.assign(value=sign * values["value"])
    if not claim.each:
        yield "", statistic(values, **options)
        return
    for levels, part in values.groupby(level_names(values, claim.each), sort=False):
        yield f" ({levels})", statistic(part.drop(columns=list(claim.each)), **options)


def comparisons(claim: Claim, by_level: Iterable[tuple[str, Contrasts]]) -> list[Sample]:
    """Wrap each contrast of a claim in a sample that can be tested.

    Args:
        claim: The claim.
        by_level: The result of ``contrasts``.
    """
    make_sample = samples.Wins if claim.says == WINS else samples.sample_from_contrast
    compared: list[Sample] = []
    for levels, named in by_level:
        of_level = [make_sample(name + levels, contrast) for name, contrast in named.items()]
        compared += [samples.Best(of_level)] if isinstance(named, Candidates) else of_level
    return compared


def bounds(claim: Claim, margin: float) -> Bounds:
    """Translate a claim into bounds on the scale of its tests.

    Args:
        claim: The claim.
        margin: The study's equivalence margin, in percentage points.
    """
    published = np.nan if claim.published is None else _to_test_scale(claim, claim.published)
    within = _tolerance(claim, margin)
    if claim.says not in (EFFECT, WINS):
        low = -np.inf if claim.says == AT_MOST else published - within
        high = np.inf if claim.says == AT_LEAST else published + within
        return Bounds(low, high, low)
    if claim.published is None:
        return Bounds(0, np.inf, within, (within, np.inf) if within else None)
    null = samples.EVEN if claim.says == WINS else 0.0
    deviation = claim.size_within * (published - null)
    size = (published - deviation, np.inf if claim.least else published + deviation)
    # An effect of the published size is never negligible.
    smallest = null if claim.says == WINS else min(within, size[0])
    return Bounds(null, np.inf, smallest, size if deviation else None)


def equivalence_margin(claim: Claim, margin: float) -> float:
    """Return the largest deviation that counts as none, in the claim's unit.

    Args:
        claim: The claim.
        margin: The study's equivalence margin, in percentage points.

    Returns:
        The margin, or NaN for a claim about the share of pairs that a method wins.
    """
    if claim.says == WINS:
        return np.nan
    return in_unit(claim, bounds(claim, margin).smallest if claim.says == EFFECT else _tolerance(claim, margin))


def in_unit(claim: Claim, value: float) -> float:
    """Convert a value from the scale of a claim's tests to its unit, clipped to the unit's possible range."""
    possible = {"%": effects.PERCENT, "points": effects.POINTS}.get(claim.unit, (-np.inf, np.inf))
    with np.errstate(over="ignore"):
        return float(np.clip(np.exp(value) if claim.ratio else value, *possible))


def assess_evidence(claim: Claim, compared: Sequence[Sample], margin: float) -> Evidence:
    """Test a claim on its comparisons.

    The size of the effect is that of the smallest comparison or, if the claim has ``any``, of the largest.

    Args:
        claim: The claim.
        compared: The result of ``comparisons``.
        margin: The study's equivalence margin, in percentage points.
    """
    claimed = bounds(claim, margin)
    combine_for, combine_against = (_any_holds, _all_hold) if claim.any else (_all_hold, _any_holds)

    def violation(sample: Sample) -> float:
        return float(np.nan_to_num(np.fmax(claimed.low - sample.value, sample.value - claimed.high), nan=0))

    def above(bound: float) -> Test:
        return _doubled(combine_for([Test(each.above(bound), each) for each in compared]))

    def below(bound: float) -> Test:
        return _doubled(combine_against([Test(each.below(bound), each) for each in compared]))

    compared = sorted(compared, key=violation, reverse=not claim.any)  # this order breaks ties between p-values
    supports = combine_for(
        [Test(np.maximum(each.above(claimed.low), each.below(claimed.high)), each) for each in compared]
    )
    opposes = combine_against(
        [Test(np.minimum(each.below(claimed.smallest), each.above(claimed.high)), each) for each in compared]
    )
    size = None
    if claimed.size:
        low, high = claimed.size
        fits = _all_hold([above(low), below(high)])
        size = SizeEvidence(fits, smaller=below(low), larger=above(high), is_published=claim.published is not None)
    if claim.says != ABOUT:
        supports = _doubled(supports)
    return Evidence(supports, _doubled(opposes), size, compared[0], len(compared))


def _to_test_scale(claim: Claim, value: float) -> float:
    return float(np.log(value) if claim.ratio else value)


def _tolerance(claim: Claim, margin: float) -> float:
    if claim.within is not None:
        return _to_test_scale(claim, claim.within)
    return margin if claim.unit in POINTS else 0.0


def _p_or_infinity(test: Test) -> float:
    return np.inf if np.isnan(test.p) else test.p


def _all_hold(tests: Sequence[Test]) -> Test:
    """Test that all alternatives hold by the largest p-value: the intersection-union test (Berger 1982)."""
    return max(tests, key=_p_or_infinity)


def _any_holds(tests: Sequence[Test]) -> Test:
    """Test that at least one alternative holds, with the Bonferroni correction.

    A test without a p-value counts towards the correction, but cannot reject its null hypothesis.
    """
    best = min(tests, key=_p_or_infinity)
    return replace(best, p=float(np.minimum(1, len(tests) * best.p)))


def _doubled(test: Test) -> Test:
    return replace(test, p=effects.two_sided(test.p))
