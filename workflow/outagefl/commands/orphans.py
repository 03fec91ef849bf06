"""List cached runs and other files that are no longer needed, and optionally delete them.

A run, input or tuning result is an orphan if no experiment at any scale needs it, and no existing table or figure was
made from it. A checkpoint is an orphan if its run is finished or is an orphan. Pass the --local, --configfile and
--config flags that you normally use, or the runs that depend on them may count as orphans.

The runs of a removed experiment are kept until you delete its folder in results/<scale>/, and those of an earlier
report until you delete its folder in results/kept/. Nothing is deleted while a workflow is running.
"""

import argparse
import shutil
import sys
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from pathlib import Path
from typing import Any

from outagefl.commands.common.arguments import (
    CONFIG,
    RESULTS,
    add_config,
    format_bytes,
    given_settings,
    load_config_and_plan,
    show,
)
from outagefl.errors import DataError
from outagefl.execution.orchestration.results_lock import lock_results
from outagefl.execution.project import main_settings
from outagefl.execution.provenance.records import Records, cache_entry, require_readable
from outagefl.execution.provenance.report_snapshots import snapshot_entries
from outagefl.execution.store.run_folder import CHECKPOINTS, is_finished
from outagefl.execution.training.search_job import progress
from outagefl.files import SCRATCH
from outagefl.study.config import parse_scalars
from outagefl.study.display import counted
from outagefl.study.folders import StudyLocator
from outagefl.study.validation.checks import check

KINDS = {"run": "runs/*/*", "choice": "choices/*/*.json", "input": "inputs/*/*"}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    parser.add_argument("--remove", action="store_true", help="delete the listed files, after confirmation")
    parser.add_argument("--yes", action="store_true", help="with --remove, skip the confirmation")
    add_config(parser)


def execute(arguments: argparse.Namespace) -> int:
    """List the orphans, and delete them if that is wanted."""
    require_readable(RESULTS)
    if arguments.remove:
        lock_results(RESULTS)
    planned, used = planned_paths(given_settings(arguments), CONFIG), used_paths(RESULTS)
    orphans = list(find(RESULTS, planned | used))
    show("\n".join(format_orphans(orphans, kept=sum(path.startswith("runs/") for path in used - planned))))
    if orphans and arguments.remove and (arguments.yes or _agrees()):
        remove((path for _, path in orphans), RESULTS)
        print("Deleted.")
    return 0


def _agrees() -> bool:
    show("Delete these? [y/N] ")
    return sys.stdin.readline().strip().lower() == "y"


def planned_paths(settings: Mapping[str, Any], folder: Path) -> set[str]:
    """The runs, inputs and choices of all experiments of all studies at all scales, by path below the results folder.

    ``settings`` override the configuration in ``folder``, except that all scales and studies are planned. Errors of
    planning are not caught, because nothing is known to be an orphan while one scale cannot be planned.
    """
    main = main_settings(settings, folder)
    check(parse_scalars(main), "config", "config")
    locator = StudyLocator.of(main, folder)
    paths: set[str] = set()
    for scale in locator.scales:
        _, plan = load_config_and_plan({**main, "scale": scale, "rehearse": False, "studies": locator.studies}, folder)
        paths |= {*plan.runs, *plan.inputs, *plan.choices, *plan.searches}
        for path, search in plan.searches.items():
            paths |= progress(path, search, RESULTS).runs.keys()
    return paths


def used_paths(results: Path) -> set[str]:
    """The runs, inputs and choices that existing results were made from, whatever the configuration says now.

    Raises DataError where a record that could name something cannot be read.
    """
    records = Records(results)
    for path, error in records.unsound.items():
        raise DataError(f"{path}: {error}; see `outagefl verify`")
    made = [path for scale in records.scales() for path in records.made(scale)]
    existing = [path for path in made if records.at(path).exists()]
    used = {cache_entry(path) for path in records.behind(existing)}
    return used | snapshot_entries(results)


def find(results: Path, wanted: set[str]) -> Iterator[tuple[str, Path]]:
    """Yield the runs, choices and inputs that are not ``wanted``, oldest first, and then what killed jobs left."""
    for kind, pattern in KINDS.items():
        paths = [path for path in results.glob(pattern) if path.relative_to(results).as_posix() not in wanted]
        yield from ((kind, path) for path in sorted(paths, key=_modified) if not path.name.startswith("."))
    for path in sorted((results / CHECKPOINTS).glob("*/*.pt")):
        run = f"runs/{path.relative_to(results / CHECKPOINTS).with_suffix('')}"
        if run not in wanted or is_finished(results / run):
            yield "checkpoint", path
    yield from (("remnant of a killed job", path) for path in sorted(results.rglob(f"{SCRATCH}*")))


def _modified(path: Path) -> float:
    return path.lstat().st_mtime


def remove(orphans: Iterable[Path], results: Path) -> None:
    """Delete orphans with their records."""
    records = Records(results)
    for path in orphans:
        record = records.record_file(f"results/{path.relative_to(results).as_posix()}")
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink()
        if record:  # that of a run lay in its folder
            records.at(record).unlink(missing_ok=True)


def format_orphans(orphans: Iterable[tuple[str, Path]], kept: int) -> Iterator[str]:
    """A line for each orphan, and for all of them."""
    sizes = []
    for kind, path in orphans:
        sizes.append(sum(file.lstat().st_size for file in [path, *path.rglob("*")] if file.is_file()))
        modified = datetime.fromtimestamp(_modified(path))
        yield f"{format_bytes(sizes[-1]):>7}  {modified:%Y-%m-%d %H:%M}  {kind:6}  {path}"
    if kept:
        yield f"kept: {counted(f'{kept:,}', 'runs')} that no experiment uses, but that existing results were made from"
    yield f"{counted(f'{len(sizes):,}', 'orphans')}, {format_bytes(sum(sizes))}"
