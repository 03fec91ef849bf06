"""Whether equal tuning removes or reverses a lead. The summary says that before the lead itself."""

import math
from typing import NamedTuple

REVERSES = "Equal tuning reverses the lead"
REMOVES = "Equal tuning removes the lead"
UNSETTLES = "With equal tuning, the runs no longer show the lead"


class Lead(NamedTuple):
    """A lead, on a scale on which zero means none.

    Attributes:
        value: The estimate.
        high: The upper end of its confidence interval, or NaN.
        is_shown: Whether the lead is significant, and not known to be negligible.
    """

    value: float
    high: float
    is_shown: bool


def tuning_effect(untuned: Lead, tuned: Lead) -> str:
    """Say what tuning does to a lead. The text is empty if there was no lead, or if it remains.

    A lead counts as removed if at most half of it is left. Otherwise its interval may only have widened.
    """
    if not untuned.is_shown or tuned.is_shown or math.isnan(tuned.value):
        return ""
    if tuned.high < 0:
        return REVERSES
    return REMOVES if tuned.value <= untuned.value / 2 else UNSETTLES
