"""Why a pair of methods has no verdict. ``wording.verdicts`` has the sentences for readers."""

from dataclasses import dataclass
from enum import StrEnum

import pandas as pd


class Cause(StrEnum):
    """The kinds of reasons.

    The values are the codes of the CSV columns ``reason`` and ``tuning_flaw``. Stored files have them, so they never
    change. Readers see ``wording.verdicts.REASONS``.
    """

    NOT_TUNED = "nothing was tuned"
    NOT_ENCLOSED = "not enclosed"
    STEP_SIZE_FIXED = "not tuned"
    BASELINE_NOT_TUNED = "baseline not fully tuned"
    TUNING_ERROR = "within tuning error"
    TOO_COARSE = "tuning too coarse for equivalence"
    CORRECTED = "not significant after correction"
    NOT_CHECKED = "tuning not checked by the release that stored this"
    UNKNOWN = ""  # a code that this release does not know, which is then the reason's detail


# With these causes, finer tuning could decide a pair, so it is undecided. With all others it was not tested.
UNDECIDED_CAUSES = (Cause.TUNING_ERROR, Cause.TOO_COARSE)


@dataclass(frozen=True)
class Reason:
    """One reason.

    Attributes:
        cause: Its kind.
        detail: The values at the edge of a search, the step sizes that were fixed, or the size of the tuning error.
    """

    cause: Cause
    detail: str = ""


def to_code(reason: Reason | None) -> str:
    """Return the form in which CSV files store a reason. It is empty for none."""
    if reason is None:
        return ""
    if reason.cause in (Cause.STEP_SIZE_FIXED, Cause.UNKNOWN):
        return f"{reason.detail} {reason.cause}".strip()
    return f"{reason.cause} ({reason.detail})" if reason.detail else reason.cause.value


def from_code(code: str) -> Reason | None:
    """Return the reason that ``to_code`` has stored."""
    if not code:
        return None
    cause, _, detail = code.partition(" (")
    if cause in set(Cause):
        return Reason(Cause(cause), detail.removesuffix(")"))
    if code.endswith(f" {Cause.STEP_SIZE_FIXED}"):
        return Reason(Cause.STEP_SIZE_FIXED, code.removesuffix(f" {Cause.STEP_SIZE_FIXED}"))
    return Reason(Cause.UNKNOWN, code)


def has_cause(codes: pd.Series, cause: Cause) -> pd.Series:
    """Return for each stored reason whether it has this cause."""
    reasons = map(from_code, codes)
    return pd.Series([reason is not None and reason.cause == cause for reason in reasons], codes.index, dtype=bool)
