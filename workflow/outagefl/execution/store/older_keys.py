"""Find a run under the keys that earlier releases gave it.

Earlier releases named a data set after the checksum of its file, and hashed the path of a file that an option names.
Today both count by their content. So one run may have several keys (see ``cache.content_keys`` and
``cache.named_files``). The key under which most work is already done is the one to use.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

from outagefl.execution.provenance.records import RUN_RECORD
from outagefl.execution.store.run_folder import checkpoint_file, is_trained_here, record_if_readable
from outagefl.execution.store.run_store import RunStore
from outagefl.study.typed_run import Spec


@dataclass(frozen=True)
class RunPaths:
    """Where a run and its tuning lie under one of its keys. Paths are relative to the results folder.

    Attributes:
        run: The run's folder.
        tuning: The file with its tuned values, or an empty string if it has none.
        trials: The tuning trials that are known in advance.
    """

    run: str
    tuning: str = ""
    trials: Sequence[str] = ()


@dataclass(frozen=True, order=True)
class _WorkDone:
    """What exists under one key. Each field counts for more than all that follow it."""

    is_trained: bool
    is_in_store: bool
    has_checkpoint: bool
    is_tuned: bool
    begun_trials: int


def furthest_along(candidates: Sequence[RunPaths], results: Path, stores: Sequence[RunStore]) -> RunPaths:
    """Return the candidate with the most work done, or the first of several equal ones.

    Training only adds to the work of the chosen candidate, so a job that plans again makes the same choice.

    Args:
        candidates: The paths of one run under each of its keys, today's first.
        results: The project's own results folder.
        stores: The further places from which runs may be reused.
    """
    return max(candidates, key=lambda paths: _work_done(paths, results, stores))


def _work_done(paths: RunPaths, results: Path, stores: Sequence[RunStore]) -> _WorkDone:
    # A job may be finishing meanwhile. It stores the run and then deletes the checkpoint, so look for that first.
    begun_trials = sum(_has_begun(trial, results) for trial in paths.trials)
    is_tuned = bool(paths.tuning) and (results / paths.tuning).exists()
    has_checkpoint = checkpoint_file(results, paths.run).exists()
    return _WorkDone(
        is_trained=is_trained_here(results / paths.run),
        is_in_store=any(paths.run in store.runs for store in stores),
        has_checkpoint=has_checkpoint,
        is_tuned=is_tuned,
        begun_trials=begun_trials,
    )


def _has_begun(run: str, results: Path) -> bool:
    return checkpoint_file(results, run).exists() or is_trained_here(results / run)


def specs_with_hashed_paths(stem: str, roots: Iterable[Path]) -> list[Spec]:
    """Return the specs of the runs in some results folders whose keys may depend on how they wrote their paths.

    Args:
        stem: The beginning of the runs' paths, from ``cache.keys.run_stem``.
        roots: The results folders.
    """
    folders = [folder for root in roots for folder in sorted(root.glob(f"{stem}-s*"))]
    records = filter(None, map(record_if_readable, folders))
    return [record.spec for record in records if record.files is None]


def has_run_made_from(inputs: Iterable[str], results: Path, name_pattern: str = "*") -> bool:
    """Return whether a run's record names one of these inputs. Searching the bytes is much faster than parsing them.

    Args:
        inputs: The paths of the inputs.
        results: The results folder that holds the runs.
        name_pattern: A glob pattern for the names of the runs to search.
    """
    wanted = [path.encode() for path in inputs]
    for file in results.glob(f"runs/*/{name_pattern}/{RUN_RECORD}"):
        content = file.read_bytes()
        if any(path in content for path in wanted):
            return True
    return False
