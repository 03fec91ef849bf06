"""Format the local steps and the traffic that methods spend on their scores."""

import pandas as pd

from outagefl.analysis.measurements.measures import MEGABYTE
from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.measurements.spending import BYTES, STEPS
from outagefl.analysis.wording.units import BYTE_UNITS, readable_unit

NOTE = "Local steps and traffic are totals over all clients of a run."


def spending_columns(table: pd.DataFrame) -> pd.DataFrame:
    """Format a table's columns ``METRICS`` under their headings. The result has no columns if the table lacks them."""
    if STEPS not in table:
        return pd.DataFrame(index=table.index)
    megabytes = table[BYTES] / MEGABYTE
    unit, size = readable_unit(megabytes[megabytes > 0].min(), BYTE_UNITS)
    texts = {
        "local steps": table[STEPS].map("{:,.0f}".format),
        f"traffic ({unit})": (megabytes / size).map("{:,.1f}".format),
    }
    return pd.DataFrame(texts).mask(table[STEPS].isna(), DASH, axis=0)
