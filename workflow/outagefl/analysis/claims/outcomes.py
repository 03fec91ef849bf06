"""The five outcomes that readers see. Each stands for several of the finer verdicts, which ``claims.csv`` keeps."""

import math

from outagefl.analysis.claims import verdicts
from outagefl.analysis.claims.claimed_range import ClaimedRange
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.stats import judge
from outagefl.analysis.wording.claims import has_verdict, lacks_tuning

HOLDS = "holds"
SMALLER = "holds but smaller"
FAILS = "does not hold"
UNDECIDED = judge.UNDECIDED
NOT_TESTED = judge.NOT_TESTED
MEANINGS = {
    HOLDS: "the effect is significant, and not shown to be smaller than the paper says",
    SMALLER: "the effect is significant, but smaller than published, or too small to matter",
    FAILS: "the effect is significantly absent or reversed, or a stated value or bound is wrong",
    UNDECIDED: "the runs allow both answers, so more seeds or finer tuning are needed",
    NOT_TESTED: "the runs are missing, are too far from the paper's, or lack the equal tuning that the question needs",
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
    verdicts.NOT_RUN: "not run",
    verdicts.MISPRINT: "misprint",
}


def outcome(result: ClaimResult) -> str:
    """Return which of the five ``OUTCOMES`` a result has."""
    return OF_VERDICTS.get(result.verdict, NOT_TESTED) if has_verdict(result) else NOT_TESTED


def qualifier(result: ClaimResult) -> str:
    """Return the few words that complete an outcome, such as why a claim was not tested. They may be empty."""
    remarks = [_verdict_qualifier(result), result.left_out and f"without {result.left_out}"]
    if result.is_partial and has_verdict(result):
        remarks.append(f"run in {result.settings_run:.0f} of {result.settings_claimed:.0f} settings")
    return ", ".join(filter(None, remarks))


def _verdict_qualifier(result: ClaimResult) -> str:
    if fidelity.NOT_RECORDED in (result.fidelity, result.calibration):
        return "stored by an earlier release"
    if result.fidelity == fidelity.DEMONSTRATION:
        return _QUALIFIERS[verdicts.DEMONSTRATION]
    if lacks_tuning(result):
        return judge.describe_reason(judge.NOT_TUNED)
    if outcome(result) == UNDECIDED:
        return "; ".join(filter(None, [undecided_reason(result), _more_seeds(result)]))
    return _QUALIFIERS.get(result.verdict, "")


def _more_seeds(result: ClaimResult) -> str:
    more = result.seeds_needed - result.n
    if math.isnan(more):
        return ""
    return "one more seed might decide" if more <= 1 else f"about {more:,.0f} more seeds might decide"


def undecided_reason(result: ClaimResult) -> str:
    """Say why a claim is undecided although its interval seems to decide it. Empty for any other result."""
    if outcome(result) == UNDECIDED and result.note.startswith(judge.TUNING_ERROR):
        return judge.TUNING_ERROR
    bounds = ClaimedRange.of(result).excluded_bounds(result.low, result.high)
    if outcome(result) != UNDECIDED or not bounds:
        return ""
    excluded = " and ".join(f"{bound:.4g}".replace("-", "−") for bound in bounds)
    return f"the interval excludes {excluded}, but the corrected p-value is not significant"


def describe_outcome(result: ClaimResult, *limits: str) -> str:
    """Return the outcome with its qualifier and any further limits in brackets: ``holds (size uncertain)``."""
    remarks = ", ".join(filter(None, [qualifier(result), *limits]))
    return f"{outcome(result)} ({remarks})" if remarks else outcome(result)
