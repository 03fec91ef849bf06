"""The five outcomes that readers see. Each stands for several of the finer verdicts, which ``claims.csv`` keeps."""

from outagefl.analysis.claims import reasons, verdicts
from outagefl.analysis.claims.claimed_range import ClaimedRange
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.stats import judge

HOLDS = "holds"
SMALLER = "holds but smaller"
FAILS = "does not hold"
UNDECIDED = judge.UNDECIDED
NOT_TESTED = judge.NOT_TESTED
OUTCOMES = (HOLDS, SMALLER, FAILS, UNDECIDED, NOT_TESTED)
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


def outcome(result: ClaimResult) -> str:
    """Return which of the five ``OUTCOMES`` a result has."""
    return OF_VERDICTS.get(result.verdict, NOT_TESTED) if has_verdict(result) else NOT_TESTED


def has_verdict(result: ClaimResult) -> bool:
    """Return whether a result judges the paper, as opposed to only reporting a measurement."""
    if result.verdict in (verdicts.NOT_RUN, *verdicts.WITHHELD) or result.fidelity == fidelity.DEMONSTRATION:
        return False
    return fidelity.NOT_RECORDED not in (result.fidelity, result.calibration)


def lacks_tuning(result: ClaimResult) -> bool:
    """Return whether a claim is not tested because it compares untuned methods in the study's own settings."""
    return result.verdict == verdicts.TUNING_INCOMPLETE and result.own_settings and not result.is_tuned


def undecided_reason(result: ClaimResult) -> reasons.Undecided | None:
    """Return why a claim is undecided although its interval seems to decide it. None for any other result."""
    if outcome(result) != UNDECIDED:
        return None
    if attached := result.reason(reasons.Undecided):
        return attached
    bounds = ClaimedRange.of(result).excluded_bounds(result.low, result.high)
    return reasons.NotSignificantAfterCorrection(tuple(bounds)) if bounds else None
