"""The folder of a single run, with its metrics and its record, and the checkpoint that precedes it."""

import json
import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from outagefl.errors import DataError
from outagefl.execution.provenance.records import (
    REUSED_FROM,
    RUN_METRICS,
    RUN_RECORD,
    InvalidRecordError,
    check_format,
    checksum,
    read,
    with_checksum,
)
from outagefl.execution.store.run_record import RunRecord
from outagefl.files import replacing, write_json

RUN_FILES = (RUN_METRICS, RUN_RECORD)
CHECKPOINTS = ".checkpoints"  # below the results folder; no job has it as an output


class ChangedMetricsError(DataError):
    """The record of a run is intact, but its metrics are missing or have another checksum."""


def is_finished(folder: Path) -> bool:
    """Return whether a run's folder holds all its files. They appear together, but a user may have removed some."""
    return (folder / RUN_METRICS).is_file() and (folder / RUN_RECORD).is_file()


def is_reused(folder: Path) -> bool:
    """Return whether a folder holds the copy of a reused run. Searching the bytes is much faster than parsing them."""
    try:
        return f'\n  "{REUSED_FROM}": '.encode() in (folder / RUN_RECORD).read_bytes()
    except OSError:
        return False


def is_trained_here(folder: Path) -> bool:
    """Return whether a run is finished, and is not merely the copy of a reused one."""
    return is_finished(folder) and not is_reused(folder)


def checkpoint_file(root: Path, path: str) -> Path:
    """Return the checkpoint file of the run at ``path`` below the results folder ``root``."""
    return root / CHECKPOINTS / f"{path.removeprefix('runs/')}.pt"


def verified_record(folder: Path) -> RunRecord:
    """Return the record of a run, after comparing both of its files with their checksums.

    Raises:
        ChangedMetricsError: The metrics do not match the record.
        DataError: The record is missing, damaged or edited, or has a newer format.
    """
    record_file, metrics = folder / RUN_RECORD, folder / RUN_METRICS
    try:
        record = RunRecord.from_json(read(record_file).content)
    except InvalidRecordError as error:
        raise DataError(f"{record_file}: {error}") from None
    if not metrics.is_file() or checksum(metrics) not in record.made.values():
        raise ChangedMetricsError(f"{metrics}: edited, damaged or missing; expected the checksum in its {RUN_RECORD}")
    return record


def is_intact(folder: Path) -> bool:
    """Return whether a folder holds a run that passes the checks of ``verified_record``."""
    try:
        verified_record(folder)
    except DataError:
        return False
    return True


def unverified_record(folder: Path) -> RunRecord:
    """Return the record of a run without looking at checksums. Raise DataError if it cannot be read."""
    file = folder / RUN_RECORD
    try:
        record = _parse(file)
    except (OSError, ValueError) as error:
        raise DataError(f"{file}: not the record of a run ({type(error).__name__}: {error})") from None
    check_format(record.stored, file)
    return record


def record_if_readable(folder: Path) -> RunRecord | None:
    """Return the record of a run without any check, or None. This is for callers that leave damage to ``verify``."""
    try:
        return _parse(folder / RUN_RECORD)
    except (OSError, ValueError):
        return None


def _parse(file: Path) -> RunRecord:
    content = json.loads(file.read_text(encoding="utf-8"))
    if not isinstance(content, dict):
        raise ValueError("expected a JSON object")
    return RunRecord.from_json(content)


def write_record(folder: Path, content: Mapping[str, Any]) -> None:
    """Write the content of a record into a run's folder, with its checksum."""
    write_json(folder / RUN_RECORD, with_checksum(content))


def copy_run(source: Path, target: Path) -> None:
    """Copy the metrics and the record of a run, which appear together or not at all. An existing run stays."""
    with replacing(target) as new:
        new.mkdir()
        for name in RUN_FILES:
            shutil.copyfile(source / name, new / name)
