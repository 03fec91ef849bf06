"""The two forms in which a run is copied: reused in a project's cache, or recorded for a repository.

A recorded run holds each of its results once more in a folder ``result-<checksum>``. Copying one folder of recorded
runs over another therefore loses no result, even if both have different ones under the same key.
"""

import shutil
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from outagefl.execution.provenance.records import CHECKSUM_KEY, REUSED_FROM, RUN_METRICS, WHOLE_METRICS, checksum
from outagefl.execution.store.conflicts import RESULT, have_same_curves, results_in
from outagefl.execution.store.metric_rows import is_mean, read_rows, write_rows
from outagefl.execution.store.run_folder import RUN_FILES, copy_run, is_intact, verified_record, write_record
from outagefl.execution.store.run_record import RunRecord
from outagefl.files import replacing
from outagefl.simulation.metric_info import SCORE, read_objective

KEPT_OF_CLIENTS = (SCORE, "online")  # what the papers' tables read of single clients


def write_reused(source: Path, target: Path, origin: str) -> None:
    """Copy a run into the cache, marked with its ``origin``."""
    with replacing(target) as new:
        copy_run(source, new)
        write_record(new, _unmarked(verified_record(new)) | {REUSED_FROM: origin})


def write_recorded(source: Path, target: Path) -> bool:
    """Add a run's result to its folder among recorded runs, and return whether anything was written.

    Only a damaged result is replaced.
    """
    was_intact = is_intact(target)
    if was_intact and any(is_intact(each) and have_same_curves(source, each) for each in results_in(target)):
        return False
    with TemporaryDirectory() as scratch:
        compact = Path(scratch)
        _write_compact(source, compact)
        _add_second_copy(of=compact, into=compact)
        if not target.exists():
            with replacing(target) as new:
                shutil.copytree(compact, new)
                new.chmod(target.parent.stat().st_mode)  # a temporary folder is private
            return True
        _add_second_copy(of=compact, into=target)
        if was_intact:
            _add_second_copy(of=target, into=target)  # earlier releases recorded a result only once
        else:
            for name in RUN_FILES:
                with replacing(target / name) as new:
                    shutil.copyfile(compact / name, new)
    return True


def _add_second_copy(*, of: Path, into: Path) -> None:
    """Copy a result to ``result-<checksum>`` in a run's folder, which may be the result's own.

    Folders of recorded runs are merged by copying, which may overwrite the result at the top but never this copy.
    """
    kept = into / f"{RESULT}{checksum(of / RUN_METRICS)[:8]}"
    if kept.exists() and not is_intact(kept):
        shutil.rmtree(kept)
    copy_run(of, kept)


def _unmarked(record: RunRecord) -> dict[str, Any]:
    """Return the stored content of a record, without its checksum and the mark of a reused run."""
    return {key: value for key, value in record.stored.items() if key not in (CHECKSUM_KEY, REUSED_FROM)}


def _write_compact(source: Path, target: Path) -> None:
    """Write a run without most values of single clients, which take up nearly all of a gossip run's file."""
    record, table = verified_record(source), read_rows(source)
    of_clients = list(map(read_objective(source).recorded_name, KEPT_OF_CLIENTS))
    is_kept = is_mean(table) | table["metric"].to_pandas().isin(of_clients).to_numpy()
    write_rows(target, table.filter(is_kept))
    made = dict.fromkeys(record.made, checksum(target / RUN_METRICS))
    write_record(target, _unmarked(record) | {"made": made, WHOLE_METRICS: record.result_checksum})
