"""The signs with which numbers are shown, which ``score`` and all tables share."""

import pandas as pd

DASH = "–"  # in place of a value that there is not
NEVER = "—"  # in place of the round at which something happens that never does
NO_BREAK = "\u00a0"  # a space at which no line ends


def p_value(p: float) -> str:
    """A p-value to be read: three decimals, ``< 0.001``, or a dash where there is none."""
    is_missing: bool = pd.isna(p)
    if is_missing:
        return DASH
    return "< 0.001" if p < 0.001 else f"{p:.3f}"
