"""Compare a result's confidence interval with what its claim asserts, both in the claim's unit."""

import math
from dataclasses import dataclass

from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.study.formats.claim import ABOUT, AT_LEAST, AT_MOST, RATIO, WINS

EVEN = 50.0  # the % of pairs that a method without a lead wins


@dataclass(frozen=True)
class ClaimedRange:
    """The values that a claim allows, like ``evidence.Bounds``, but read from a stored result.

    Attributes:
        low: The lower end. For a lead, it is the value of no effect.
        high: The upper end.
        smallest: A true value below this one contradicts the claim.
        is_lead: Whether the claim asserts a lead, as opposed to a bound or a value.
    """

    low: float
    high: float
    smallest: float
    is_lead: bool = True

    @classmethod
    def of(cls, result: ClaimResult) -> "ClaimedRange":
        """Read the range from a result."""
        is_ratio = result.unit == RATIO
        neutral = 1.0 if is_ratio else 0.0
        within = neutral if math.isnan(result.within) else result.within
        if result.says == WINS:
            return cls(EVEN, math.inf, EVEN)
        if result.says not in (ABOUT, AT_LEAST, AT_MOST):
            return cls(neutral, math.inf, within)
        low = result.published / within if is_ratio else result.published - within
        high = result.published * within if is_ratio else result.published + within
        low = -math.inf if result.says == AT_MOST else low
        return cls(low, math.inf if result.says == AT_LEAST else high, low, is_lead=False)

    def contains(self, low: float, high: float) -> bool:
        """Return whether a whole interval agrees with the claim."""
        return self.low < low and (high < self.high or self.high == math.inf)

    def excluded_bounds(self, low: float, high: float) -> list[float]:
        """Return the bounds by which an interval alone would decide the claim. Empty if it allows both answers."""
        if self.contains(low, high):
            return [bound for bound in (self.low, self.high) if math.isfinite(bound)]
        if low > self.high:
            return [self.high]
        return [bound for bound in (self.low, self.smallest) if high < bound][:1]
