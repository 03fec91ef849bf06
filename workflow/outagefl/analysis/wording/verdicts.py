"""The words for the verdict on a pair of methods, for its reason, and for the remedy."""

from outagefl.analysis.measurements.score import Score
from outagefl.analysis.stats.judge import Verdict
from outagefl.analysis.stats.reasons import Cause, Reason

REASONS = {
    Cause.NOT_TUNED: "no equal tuning",
    Cause.NOT_ENCLOSED: "best value at the edge of the search",
    Cause.STEP_SIZE_FIXED: "not tuned",
    Cause.BASELINE_NOT_TUNED: "baseline not fully tuned",
    Cause.TUNING_ERROR: "within tuning error",
    Cause.TOO_COARSE: "tuning too coarse for equivalence",
    Cause.CORRECTED: "not significant after correction",
    Cause.NOT_CHECKED: "tuning not checked by the release that stored this",
    Cause.UNKNOWN: "",
}
EXPLANATIONS = {  # each continues the sentence of its reason
    Cause.NOT_TUNED: "so a difference may come from the learning rates",
    Cause.TUNING_ERROR: "which is the equivalence margin or the effect of one step of the search{unit}",
    Cause.TOO_COARSE: "since the difference exceeds the margin if one adds the effect of one step of the search{unit}",
    Cause.CORRECTED: "because the p-value is corrected for the number of comparisons and the interval is not",
    Cause.NOT_CHECKED: "so run `outagefl report` to judge the runs again",
}
WIDEN_SEARCH = "allow more trials, or give ranges, which the search may leave"
COMPLETE_SPACE = "add the missing step size to the search space"


def describe_reason(reason: Reason) -> str:
    """Name a reason in a few words, such as ``within tuning error (0.7)``."""
    words = REASONS[reason.cause]
    if reason.cause in (Cause.STEP_SIZE_FIXED, Cause.UNKNOWN):
        return f"{reason.detail} {words}".strip()
    return f"{words} ({reason.detail})" if reason.detail else words


def explain_reason(reason: Reason, score: Score) -> str:
    """Give a reason as a sentence that says what follows from it."""
    words = describe_reason(reason)
    parts = [words[0].upper() + words[1:]]
    if reason.cause in EXPLANATIONS:
        unit = f", in {score.gain_unit}" if score.gain_unit else ""
        parts.append(EXPLANATIONS[reason.cause].format(unit=unit))
    return f"{', '.join(parts)}."


def describe_verdict(verdict: Verdict) -> str:
    """Name a verdict's outcome and its reason, such as ``not tested: no equal tuning``."""
    return f"{verdict.outcome}: {describe_reason(verdict.reason)}" if verdict.reason else verdict.outcome


def remedy(flaw: Reason) -> str:
    """Say how to complete a search that has this flaw."""
    return WIDEN_SEARCH if flaw.cause == Cause.NOT_ENCLOSED else COMPLETE_SPACE
