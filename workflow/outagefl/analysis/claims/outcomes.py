"""The five outcomes that readers see. Each stands for several of the finer verdicts, which ``claims.csv`` keeps."""

import math

from outagefl.analysis.claims import fidelity, verdicts
from outagefl.analysis.claims.answers import has_verdict
from outagefl.analysis.claims.claimed_range import ClaimedRange
from outagefl.analysis.claims.verdicts import ClaimResult

HOLDS = "holds"
SMALLER = "holds but smaller"
FAILS = "does not hold"
UNDECIDED = "undecided"
NOT_TESTED = "not tested"
MEANINGS = {
    HOLDS: "the effect is significant, and not shown to be smaller than the paper says",
    SMALLER: "the effect is significant, but smaller than published, or too small to matter",
    FAILS: "the effect is significantly absent or reversed, or a stated value or bound is wrong",
    UNDECIDED: "the corrected tests allow both answers, so more seeds are needed",
    NOT_TESTED: "the claim was not run, or its runs are too far from the paper's to judge it",
}
OUTCOMES = tuple(MEANINGS)
OF_VERDICTS = {
    verdicts.REPRODUCED: HOLDS,
    verdicts.SIZE_OPEN: HOLDS,
    verdicts.LARGER: HOLDS,
    verdicts.DIRECTION_ONLY: SMALLER,
    verdicts.NEGLIGIBLE: SMALLER,
    verdicts.NOT_REPRODUCED: FAILS,
    verdicts.UNRESOLVED: UNDECIDED,
    verdicts.TOO_CLOSE: UNDECIDED,
}
_QUALIFIERS = {  # what a reader would lose by seeing the outcome alone
    verdicts.SIZE_OPEN: "size uncertain",
    verdicts.LARGER: "larger than published",
    verdicts.NEGLIGIBLE: "too small to matter",
    verdicts.UNCALIBRATED: "baselines miss their published values",
    verdicts.TUNING_INCOMPLETE: "tuning incomplete",
    verdicts.DEMONSTRATION: "demonstration",
    verdicts.NOT_RUN: "not run at this scale",
    verdicts.MISPRINT: "misprint",
}


def outcome(result: ClaimResult) -> str:
    """Return which of the five ``OUTCOMES`` a result has."""
    return OF_VERDICTS.get(result.verdict, NOT_TESTED) if has_verdict(result) else NOT_TESTED


def qualifier(result: ClaimResult) -> str:
    """Return the few words that complete an outcome, such as why a claim was not tested. They may be empty."""
    return ", ".join(filter(None, [_verdict_qualifier(result), result.left_out and f"without {result.left_out}"]))


def _verdict_qualifier(result: ClaimResult) -> str:
    if fidelity.NOT_RECORDED in (result.fidelity, result.calibration):
        return "stored by an earlier release"
    if result.fidelity == fidelity.DEMONSTRATION:
        return _QUALIFIERS[verdicts.DEMONSTRATION]
    if outcome(result) == UNDECIDED:
        seeds = "" if math.isnan(result.seeds_needed) else f"about {result.seeds_needed:,.0f} seeds in all might decide"
        return "; ".join(filter(None, [undecided_reason(result), seeds]))
    return _QUALIFIERS.get(result.verdict, "")


def undecided_reason(result: ClaimResult) -> str:
    """Say why a claim is undecided although its interval seems to decide it. Empty for any other result."""
    bounds = ClaimedRange.of(result).excluded_bounds(result.low, result.high)
    if outcome(result) != UNDECIDED or not bounds:
        return ""
    excluded = " and ".join(f"{bound:.4g}".replace("-", "−") for bound in bounds)
    return f"the interval excludes {excluded}, but the corrected p-value is not significant"


def describe_outcome(result: ClaimResult, *limits: str) -> str:
    """Return the outcome with its qualifier and any further limits in brackets: ``holds (size uncertain)``."""
    remarks = ", ".join(filter(None, [qualifier(result), *limits]))
    return f"{outcome(result)} ({remarks})" if remarks else outcome(result)
