"""Say below a table how many clients count towards its score, from the warnings that its runs have recorded."""

from contextlib import suppress
from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements.runs import record_of
from outagefl.errors import DataError
from outagefl.simulation.metric_info import COUNTED_CLIENTS, joined_warnings


def counted_clients_note(index: pd.DataFrame, root: Path) -> str:
    """Return a sentence on the clients for which the score is not defined, or "" if there are none."""
    warnings: list[str] = []
    for run in index["run"]:
        with suppress(DataError):  # early releases recorded no warnings
            warnings += filter(COUNTED_CLIENTS.search, record_of(Path(root) / run, required=["warnings"]).warnings)
    return " ".join(f"{each[0].upper()}{each[1:]}." for each in joined_warnings(warnings))
