"""Write indexes, which map each combination of factor levels, method and seed to its run."""

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.measurements.runs import read_index, read_record
from outagefl.analysis.tables.engine.writers import write_csv
from outagefl.execution.provenance.records import REUSED_FROM, RUN_METRICS
from outagefl.execution.store.run_folder import is_reused
from outagefl.files import checksum

FIRST = ("study", "experiment")
LAST = ("method", "seed", "run", "checksum")


def write_index(target: Path | str, rows: Iterable[Mapping[str, Any]], root: Path) -> None:
    """Write an experiment's index, adding the checksum of each run's metrics, and the origin of any reused runs.

    Args:
        target: The CSV file to write.
        rows: The rows from ``plan.PlannedExperiment.rows``.
        root: The results folder.
    """
    index = pd.DataFrame(list(rows), dtype=object)
    checksums = {run: checksum(root / run / RUN_METRICS) for run in index["run"].unique()}
    index["checksum"] = index["run"].map(checksums)
    reused = [run for run in checksums if is_reused(root / run)]
    if reused:
        origins = {run: read_record(root / run, REUSED_FROM) for run in reused}
        index[REUSED_FROM] = index["run"].map(origins)
    write_csv(index, target)


def merge_indexes(target: Path | str, indexes: Iterable[Path | str]) -> None:
    """Merge the indexes of all experiments into one. A factor's column is empty for experiments that lack it."""
    tables = [read_index(path) for path in indexes]
    merged = pd.concat(tables, ignore_index=True) if tables else pd.DataFrame(columns=[*FIRST, *LAST])
    last = (*LAST, REUSED_FROM) if REUSED_FROM in merged else LAST
    factors = [column for column in merged if column not in FIRST + last]
    write_csv(merged[[*FIRST, *factors, *last]], target)
