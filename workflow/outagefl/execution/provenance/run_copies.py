"""The two forms in which a run is copied, recorded or reused, and the comparison of results under one key.

A recorded run holds each of its results once more in a folder ``result-<checksum>``. Copying one folder of recorded
runs over another therefore loses no result, even if both have different ones under the same key.
"""

import shutil
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from outagefl.errors import DataError
from outagefl.execution.provenance.lineage import RUN_FILES, copy_run
from outagefl.execution.provenance.records import (
    CHECKSUM_KEY,
    REUSED_FROM,
    WHOLE_METRICS,
    InvalidRecordError,
    Record,
    checksum,
    read,
    with_checksum,
)
from outagefl.files import replacing, write_json
from outagefl.simulation.metric_info import SCORE, read_objective

METRICS, RECORD = RUN_FILES
KEPT_OF_CLIENTS = (SCORE, "online")  # what the papers' tables read of single clients
RESULT = "result-"


def verified_run(folder: Path) -> Record:
    """Return the record of the run in a folder. Raise DataError, naming the file, if the run is damaged."""
    try:
        record = read(folder / RECORD)
    except InvalidRecordError as error:
        raise DataError(f"{folder / RECORD}: {error}") from None
    if not (folder / METRICS).is_file() or checksum(folder / METRICS) not in record.made.values():
        raise DataError(f"{folder / METRICS}: edited, damaged or missing; expected the checksum in its {RECORD}")
    return record


def is_reused(folder: Path) -> bool:
    """Return whether a folder holds the copy of a reused run. Searching the bytes is much faster than parsing them."""
    try:
        return f'\n  "{REUSED_FROM}": '.encode() in (folder / RECORD).read_bytes()
    except OSError:
        return False


def write_reused(source: Path, target: Path, origin: str) -> None:
    """Copy a run into the cache, marked with its ``origin``."""
    with replacing(target) as new:
        copy_run(source, new)
        write_json(new / RECORD, with_checksum(_unmarked(verified_run(new)) | {REUSED_FROM: origin}))


def write_recorded(source: Path, target: Path) -> bool:
    """Add a run's result to its folder among recorded runs, and return whether anything was written.

    Only a damaged result is replaced.
    """
    is_sound = _is_sound(target)
    if is_sound and any(_is_sound(each) and have_same_curves(source, each) for each in results_in(target)):
        return False
    with TemporaryDirectory() as scratch:
        compact = Path(scratch)
        _write_compact(source, compact)
        _keep_result(compact, compact)
        if not target.exists():
            with replacing(target) as new:
                shutil.copytree(compact, new)
                new.chmod(target.parent.stat().st_mode)  # a temporary folder is private
            return True
        _keep_result(compact, target)
        if is_sound:
            _keep_result(target, target)  # earlier releases recorded a result only once
        else:
            for name in RUN_FILES:
                with replacing(target / name) as new:
                    shutil.copyfile(compact / name, new)
    return True


def results_in(run: Path) -> list[Path]:
    """Return a run's folder, which holds the result that counts, and the folders of all its recorded results."""
    return [run, *sorted(run.glob(f"{RESULT}*/"))]


def conflict_among(runs: Sequence[Path]) -> str:
    """Return a warning if these folders of one run hold different results, of which the first counts."""
    first, *others = (each for run in runs for each in results_in(run))
    for other in others:
        if not have_same_curves(first, other):
            used, kept = (f"{each} ({_trainer(each)})" for each in (first, other))
            return f"one run has different results: {used} is used, and {kept} is kept"
    return ""


def have_same_curves(first: Path, second: Path) -> bool:
    """Return whether two runs agree in the means of all metrics that both have. Raises DataError for a damaged one."""
    if _result_checksum(verified_run(first)) == _result_checksum(verified_run(second)):
        return True
    tables = map(_read_metrics, (first, second))
    one, other = (table.filter(_is_mean(table)).to_pandas().astype({"metric": str}) for table in tables)
    common = set(one["metric"]) & set(other["metric"])
    one, other = (
        each[each["metric"].isin(common)].set_index(["metric", "round"])["value"].sort_index() for each in (one, other)
    )
    return bool(one.equals(other))


def recorded_metrics(run: Path, *, of_clients: bool = False) -> set[str]:
    """Return the names of the metrics whose means a run holds, or whose values of single clients."""
    table = _read_metrics(run)
    return set(table.filter(_is_mean(table) != of_clients)["metric"].unique().to_pylist())


def _trainer(run: Path) -> str:
    record = verified_run(run)
    return f"outagefl {record.version} on {record.content.get('processor') or record.content['device']}"


def _is_sound(run: Path) -> bool:
    try:
        verified_run(run)
    except DataError:
        return False
    return True


def _result_checksum(record: Record) -> str:
    """Return the checksum of the metrics as they were trained, which all copies of a result share."""
    return str(record.content.get(WHOLE_METRICS) or next(iter(record.made.values())))


def _keep_result(result: Path, run: Path) -> None:
    kept = run / f"{RESULT}{checksum(result / METRICS)[:8]}"
    if kept.exists() and not _is_sound(kept):
        shutil.rmtree(kept)
    copy_run(result, kept)


def _unmarked(record: Record) -> dict[str, Any]:
    return {key: value for key, value in record.content.items() if key not in (CHECKSUM_KEY, REUSED_FROM)}


def _read_metrics(run: Path) -> Any:
    import pyarrow.parquet as pq  # noqa: PLC0415 (slow, and planning seldom needs it)

    return pq.read_table(run / METRICS).replace_schema_metadata()


def _is_mean(table: Any) -> Any:
    return table["client"].to_numpy() < 0


def _write_compact(source: Path, target: Path) -> None:
    """Write a run without most values of single clients, which take up nearly all of a gossip run's file."""
    import pyarrow.parquet as pq  # noqa: PLC0415 (as above)

    record, table = verified_run(source), _read_metrics(source)
    of_clients = list(map(read_objective(source).recorded_name, KEPT_OF_CLIENTS))
    is_kept = _is_mean(table) | table["metric"].to_pandas().isin(of_clients).to_numpy()
    pq.write_table(table.filter(is_kept), target / METRICS, compression="zstd")
    changed = {"made": dict.fromkeys(record.made, checksum(target / METRICS)), WHOLE_METRICS: _result_checksum(record)}
    write_json(target / RECORD, with_checksum(_unmarked(record) | changed))
