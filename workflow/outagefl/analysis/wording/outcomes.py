"""The words that go with a claim's outcome: what each outcome means, and the qualifier in brackets after it."""

import math

from outagefl.analysis.claims import outcomes, reasons, verdicts
from outagefl.analysis.claims.outcomes import has_verdict, lacks_tuning, outcome, undecided_reason
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.wording.reasons import beside_outcome, sentence

MEANINGS = {
    outcomes.HOLDS: "the effect is significant, and not shown to be smaller than the paper says",
    outcomes.SMALLER: "the effect is significant, but smaller than published, or too small to matter",
    outcomes.FAILS: "the effect is significantly absent or reversed, or a stated value or bound is wrong",
    outcomes.UNDECIDED: "the runs allow both answers, so more seeds or finer tuning are needed",
    outcomes.NOT_TESTED: "the runs are missing, are too far from the paper's, or lack the equal tuning that the "
    "question needs",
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


def describe_outcome(result: ClaimResult, *limits: str) -> str:
    """Return the outcome with its qualifier and any further limits in brackets: ``holds (size uncertain)``."""
    remarks = ", ".join(filter(None, [qualifier(result), *limits]))
    return f"{outcome(result)} ({remarks})" if remarks else outcome(result)


def qualifier(result: ClaimResult) -> str:
    """Return the few words that complete an outcome, such as why a claim was not tested. They may be empty."""
    remarks = [_verdict_qualifier(result)]
    if result.left_out:
        remarks.append(f"without {result.left_out}")
    if result.is_partial and has_verdict(result):
        remarks.append(f"run in {result.settings_run:.0f} of {result.settings_claimed:.0f} settings")
    remarks.append(divergence_limit(result))
    return ", ".join(filter(None, remarks))


def divergence_limit(result: ClaimResult) -> str:
    """Return the limit of an outcome that rests on a diverged run. Empty for any other."""
    return "training diverged" if result.diverged else ""


def why_undecided(result: ClaimResult, *, is_narrow: bool = False) -> str:
    """Word ``outcomes.undecided_reason``, for a column of a terminal if ``is_narrow``. Empty if there is none."""
    reason = undecided_reason(result)
    return beside_outcome(reason, is_narrow=is_narrow) if reason else ""


def _verdict_qualifier(result: ClaimResult) -> str:
    if fidelity.NOT_RECORDED in (result.fidelity, result.calibration):
        return "stored by an earlier release"
    if result.fidelity == fidelity.DEMONSTRATION:
        return _QUALIFIERS[verdicts.DEMONSTRATION]
    if lacks_tuning(result):
        return sentence(reasons.NotTuned())
    if outcome(result) == outcomes.UNDECIDED:
        return "; ".join(filter(None, [why_undecided(result), _more_seeds(result)]))
    return _QUALIFIERS.get(result.verdict, "")


def _more_seeds(result: ClaimResult) -> str:
    more = result.seeds_needed - result.n
    if math.isnan(more):
        return ""
    return "one more seed might decide" if more <= 1 else f"about {more:,.0f} more seeds might decide"
