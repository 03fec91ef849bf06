"""Find different results under one cache key, which other machines or libraries can give."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from outagefl.data.notes import format_count
from outagefl.execution.store.metric_rows import is_mean, read_rows
from outagefl.execution.store.run_folder import verified_record

RESULT = "result-"  # begins the name of each folder in which a recorded run keeps a result, see ``copies``
SHOWN_CONFLICTS = 3


def results_in(run: Path) -> list[Path]:
    """Return a run's folder, which holds the result that counts, and the folders of all its recorded results."""
    return [run, *sorted(run.glob(f"{RESULT}*/"))]


def conflict_among(runs: Sequence[Path]) -> str:
    """Return a warning if these folders of one run hold different results, of which the first counts."""
    used, *others = (each for run in runs for each in results_in(run))
    for other in others:
        if not have_same_curves(used, other):
            return f"one run has different results: {_describe(used)} is used, and {_describe(other)} is kept"
    return ""


def first_conflicts(warnings: Sequence[str]) -> list[str]:
    """Return the first few warnings about different results, and the number of the others."""
    others = len(warnings) - SHOWN_CONFLICTS
    rest = [f"there are different results for {format_count(others, 'more run')}"] if others > 0 else []
    return [*warnings[:SHOWN_CONFLICTS], *rest]


def have_same_curves(first: Path, second: Path) -> bool:
    """Return whether two runs agree in the means of all metrics that both have. Raises DataError for a damaged one."""
    if verified_record(first).result_checksum == verified_record(second).result_checksum:
        return True
    one, other = _means(first), _means(second)
    common = set(one["metric"]) & set(other["metric"])
    return bool(_values_of(one, common).equals(_values_of(other, common)))


def _means(run: Path) -> Any:
    """Return a run's means over clients as a data frame."""
    table = read_rows(run)
    return table.filter(is_mean(table)).to_pandas().astype({"metric": str})


def _values_of(means: Any, metrics: set[str]) -> Any:
    """Return the values of some metrics as a series that is sorted by metric and round."""
    rows = means[means["metric"].isin(metrics)]
    return rows.set_index(["metric", "round"])["value"].sort_index()


def _describe(run: Path) -> str:
    record = verified_record(run)
    return f"{run} (outagefl {record.version} on {record.processor or record.device})"
