"""Paired differences in the cost of reaching a target, where some runs end without reaching it.

The cost of such a run is infinite in our measures, but all that is known is that it exceeds what the run has spent.
Runs with the same number of rounds spend different times and bytes, so one may end before its partner reaches the
target. Such a pair does not show which of the two is cheaper.
"""

import numpy as np
import pandas as pd

from outagefl.analysis.stats.effects import Contrast

# For each measure of the cost of reaching a target, the measure of what the whole run has spent.
SPENT = {"time_to_accuracy": "total_time", "bytes_to_accuracy": "total_bytes"}


def lower_bounds(costs: pd.DataFrame, spent: pd.DataFrame) -> pd.DataFrame:
    """Replace each infinite cost by what its run has spent. Both frames have the same rows and a column ``value``."""
    return costs.assign(value=costs["value"].where(np.isfinite(costs["value"]), spent["value"]))


def without_undecided(contrast: Contrast, of_lower_bounds: Contrast) -> Contrast:
    """Set each infinite difference whose sign is unknown to NaN, which the sign test counts for neither side.

    Args:
        contrast: Differences between costs.
        of_lower_bounds: The same differences between the costs' ``lower_bounds``.
    """
    return contrast.mask(np.isinf(contrast) & (np.sign(contrast) * of_lower_bounds < 0))
