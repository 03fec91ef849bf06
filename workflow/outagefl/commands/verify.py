"""List the results that are missing, damaged or edited.

The command compares every result, run and input of a scale with the checksum that was recorded when it was made. It
also compares an archive with its SHA256SUMS, without executing any of its code. The exit status is 1 if anything is
wrong. To find results that were made with other code or settings, use `outagefl why`.
"""

import argparse
from collections.abc import Collection, Iterator, Mapping
from pathlib import Path

from outagefl.commands.common.arguments import add_folder, results_folder, show
from outagefl.errors import ConfigError, DataError
from outagefl.execution.provenance.records import (
    SHARED,
    InvalidRecordError,
    Record,
    checksum,
    metrics_file,
    read_sealed,
)
from outagefl.execution.store import packed
from outagefl.execution.store.conflicts import conflict_among
from outagefl.execution.store.folders import LISTINGS, is_recorded, manifest_faults, open_results, scale_folders
from outagefl.execution.store.run_store import RunStore
from outagefl.study.display import counted

MISSING = "missing: a record lists it as an output or an input"
REMEDY = (
    "`outagefl reproduce` makes missing files again; if you no longer want them, delete their records too.\nDelete "
    "the other files listed above, and start the workflow again."
)
SHOWN = 10  # the most files that are listed for each kind of fault


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    add_folder(parser)
    parser.add_argument("--all", action="store_true", help=f"list all files instead of {SHOWN} of each kind")


def execute(arguments: argparse.Namespace) -> int:
    """Check the results and print the faults. Return 1 if there are any."""
    path = results_folder(arguments, may_be_recorded=True)
    is_packed = path.name.endswith(packed.SUFFIX)
    is_archive = path.is_file() or is_packed
    with open_results(path) as source:
        folders = scale_folders(source, arguments.scale if arguments.results else None)
        faults = manifest_faults(source) if is_archive and not is_packed else {}
        checked = set(faults)
        for folder in folders:
            paths, found = check(folder)
            checked |= paths
            faults |= found
        notes = []
        if not is_packed:
            notes = [note for folder in folders for note in unfinished(folder)]
        remedy = "Get a new copy of the archive from its source." if is_archive else REMEDY
        if not is_archive and is_recorded(root := folders[0].parent):
            faults = {str(root / path.removeprefix("results/")): fault for path, fault in faults.items()}
            notes = _compare_results(root, faults)
            remedy = "Restore them from version control, or call `outagefl record` where they were trained."
    show("\n".join([format_faults(checked, faults, None if arguments.all else SHOWN, remedy), *notes]))
    return 1 if faults else 0


def _compare_results(recorded: Path, faults: dict[str, str]) -> list[str]:
    """Return a warning for each recorded run that has different results, and add damaged ones to the ``faults``."""
    warnings = []
    named = {Path(path).parent for path in faults}
    folders = {recorded / run for run in RunStore.at(recorded).runs}
    for run in sorted(folders - named):
        try:
            if conflict := conflict_among([run]):
                warnings.append(f"warning: {conflict}")
        except DataError as error:
            faults[str(run)] = str(error).removeprefix(f"{run}/")
    return warnings


def check(folder: Path) -> tuple[set[str], dict[str, str]]:
    """Check the results of a scale, such as ``results/quick``, and all they were made from.

    Returns:
        The paths that were checked, and the fault of each path that has one.

    Raises:
        ConfigError: The folder does not hold the results of a scale.
    """
    results, scale = folder.absolute().parent, folder.absolute().name
    if not folder.is_dir() or not (results / "provenance").is_dir() or scale in SHARED:
        example = "such as results/quick, which `outagefl reproduce` makes"
        raise ConfigError(f"{folder}: expected a folder with the results of a scale, {example}")
    store = RunStore.at(results)
    records = store.records
    other_scales = set(records.scales()) - {scale}
    faults = {
        path: str(error)
        for path, error in records.unsound.items()
        if not other_scales & set(path.removesuffix(".json").split("/"))
    }
    checked = set(faults)
    waiting = {*records.files(f"results/{scale}"), *records.made(scale)}
    listings = f"results/{scale}/{LISTINGS}"
    setups = set()  # the studies' configurations, to which the listings refer
    for path in records.files(listings):
        if path.endswith(".json") and not records.record_file(path):  # a listing holds its own checksum
            checked.add(path)
            waiting.remove(path)
            try:
                listing = read_sealed(records.at(path))
            except InvalidRecordError as error:
                faults[path] = str(error)
            else:
                waiting |= {metrics_file(row["run"]) for row in listing.get("rows", ()) if is_recorded(results)}
                if "setup" in listing:
                    setups.add(f"{listings}/{Path(listing['setup']).name}")
    waiting |= setups - checked
    if is_recorded(results):  # no index lists the runs of an experiment until all of them are there
        waiting |= set(map(metrics_file, store.runs))
    while waiting:
        checked.add(path := waiting.pop())
        try:
            record = records.record(path)
        except InvalidRecordError as error:  # of a run
            record_file = str(records.record_file(path))
            lost = [file for file in (path, record_file) if not records.at(file).exists()]
            faults |= {lost[0]: MISSING} if lost else {record_file: str(error)}
            continue
        if fault := _fault(path, records.at(path), record):
            faults[path] = fault
        if record:
            waiting |= {source for source in record.inputs if source.startswith("results/")} - checked
    return checked, faults


def _fault(path: str, file: Path, record: Record | None) -> str:
    """What is wrong with a file; empty if nothing is."""
    if not file.exists():
        # An input is made again when a run needs it, and archives come without.
        return "" if path.startswith("results/inputs/") else MISSING
    if record is None:
        return "unrecorded: no record says how it was made"
    try:
        return "" if checksum(file) == record.made.get(path) else "edited: its checksum differs from the recorded one"
    except OSError as error:
        return f"damaged: it cannot be read ({error.strerror})"


def unfinished(folder: Path) -> Iterator[str]:
    """Yield a note if the report, which is made last, is missing. ``check`` cannot notice what was never made."""
    if not (folder / "report.html").is_file():
        note = "note: the results are incomplete, since the report, which is made last, is missing"
        yield f"{note}; `outagefl reproduce --scale {folder.absolute().name}` completes them"


def format_faults(checked: Collection[str], faults: Mapping[str, str], most: int | None, remedy: str = REMEDY) -> str:
    """List each fault with at most ``most`` of the files that have it, and say how much was checked."""
    lines = []
    for fault in sorted(set(faults.values())):
        paths = sorted(path for path in faults if faults[path] == fault)
        lines += [fault, *(f"    {path}" for path in paths[:most])]
        if most and len(paths) > most:
            lines.append(f"    and {len(paths) - most:,} more (--all)")
    kinds = {"runs": "runs", "inputs": "inputs", "choices": "tuning results"}  # folder → name in the output
    counts = {kind: sum(path.startswith(f"results/{folder}/") for path in checked) for folder, kind in kinds.items()}
    counts["result files"] = len(checked) - sum(counts.values())
    lines.append("checked: " + ", ".join(counted(f"{count:,}", kind) for kind, count in counts.items()))
    lines.append(f"{len(faults):,} of them failed the check.\n{remedy}" if faults else "all files match their records")
    return "\n".join(lines)
