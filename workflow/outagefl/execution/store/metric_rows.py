"""The rows of a run's metrics as an Arrow table. Planning seldom needs them, so Arrow is imported on first use."""

from pathlib import Path
from typing import Any, Literal

from outagefl.execution.provenance.records import RUN_METRICS


def read_rows(run: Path) -> Any:
    """Read the metrics in a run's folder."""
    import pyarrow.parquet as pq  # noqa: PLC0415 (slow)

    return pq.read_table(run / RUN_METRICS).replace_schema_metadata()


def write_rows(run: Path, table: Any, compression: Literal["zstd", "none"] = "zstd") -> None:
    """Write the metrics into a run's folder."""
    import pyarrow.parquet as pq  # noqa: PLC0415 (slow)

    pq.write_table(table, run / RUN_METRICS, compression=compression)


def is_mean(table: Any) -> Any:
    """Return a mask of the rows that hold a mean over clients."""
    return table["client"].to_numpy() < 0


def recorded_metrics(run: Path, *, of_clients: bool = False) -> set[str]:
    """Return the names of the metrics whose means a run holds, or whose values of single clients."""
    table = read_rows(run)
    rows = table.filter(is_mean(table) != of_clients)
    return set(rows["metric"].unique().to_pylist())
