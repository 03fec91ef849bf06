"""Indexes: which run stands for which factors, method and seed."""

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.runs import read_index
from outagefl.analysis.writers import write_csv
from outagefl.files import checksum

FIRST = ("study", "experiment")
LAST = ("method", "seed", "run", "checksum")


def write_index(target: Path | str, rows: Iterable[Mapping[str, Any]], root: Path) -> None:
    """Write the rows of ``plan.Experiment.rows`` with the checksums of their runs' metrics."""
    index = pd.DataFrame(list(rows), dtype=object)
    checksums = {run: checksum(root / run / "metrics.parquet") for run in index["run"].unique()}
    write_csv(index.assign(checksum=index["run"].map(checksums)), target)


def merge_indexes(target: Path | str, indexes: Iterable[Path | str]) -> None:
    """Write one index of all experiments; a factor that an experiment does not have stays empty."""
    tables = [read_index(path) for path in indexes]
    merged = pd.concat(tables, ignore_index=True)
    factors = [column for column in merged if column not in FIRST + LAST]
    write_csv(merged[[*FIRST, *factors, *LAST]], target)
