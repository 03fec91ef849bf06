"""Provenance records: the inputs, code and time with which each file was made, with checksums.

The record of a step is ``results/provenance/<name of the step>.json``, and the record of a run is its ``run.json``
(see ``execution.store.run_record``).

Paths in records are relative to the workflow's folder (``results/…``, ``config/…``). A file from elsewhere, such as one
given under ``local``, is called ``source``, so that no record reveals the layout of a user's disk.
"""

import hashlib
import json
import os
import platform
import shutil
import subprocess
import time
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cache
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path
from typing import Any

from outagefl import __version__, files
from outagefl.errors import DataError
from outagefl.packaged import ROOT

PACKAGES = (
    *("torch", "torchvision", "numpy", "scipy", "pandas", "pyarrow", "scikit-learn", "networkx", "pillow"),
    *("statsmodels", "matplotlib", "seaborn", "snakemake", "numba", "llvmlite"),
)
# SLURM_STEP_GPUS has the node's GPU numbers. If a job sees only its own GPU, CUDA_VISIBLE_DEVICES is just 0.
SLURM = ("SLURM_JOB_ID", "SLURM_JOB_PARTITION", "SLURMD_NODENAME", "SLURM_STEP_GPUS", "CUDA_VISIBLE_DEVICES")
CHECKSUM_KEY = "seal"  # the key that holds the checksum of the rest of the record
WHOLE_METRICS = "whole_metrics"  # in a recorded run: the checksum of its metrics with the rows of single clients
REUSED_FROM = "reused_from"  # in the record of a reused run: the name of the folder or archive that it was taken from
RUNS = "results/runs/"
RUN_METRICS = "metrics.parquet"  # the two files in the folder of every run
RUN_RECORD = "run.json"
# The folder in results/ with report snapshots. Each is a results folder that shares STORES with the enclosing one.
KEPT = "kept"
STORES = ("runs", "inputs", "choices")
SHARED = (*STORES, KEPT, "provenance", "logs", "benchmarks")  # the folders in results/ that belong to no scale
FORMAT = 3  # Increase this when an earlier release would misread the results. It is not part of any cache key.
UNRECORDED_VERSION = "0.1.0"  # assumed for records that name no version


class InvalidRecordError(Exception):
    """A record cannot be used because it is damaged, was edited or has no checksums."""


@dataclass(frozen=True)
class Record:
    """The provenance of the files that one step or run made.

    Attributes:
        made: The checksum of each output, by path.
        inputs: The checksum of each input, by path.
        code: The digest of each module that was used.
        content: The whole record as it was read.
    """

    made: Mapping[str, str]
    inputs: Mapping[str, str]
    code: Mapping[str, str]
    content: Mapping[str, Any]

    @property
    def version(self) -> str:
        """The version of outagefl that made the files."""
        return str(self.content.get("version", UNRECORDED_VERSION))


class Records:
    """The provenance records of a results folder.

    Methods take paths as records write them (``results/…``), whatever the folder's real name and location.

    Attributes:
        results: The results folder.
        unsound: The error of each invalid step record, by the record's path.
    """

    def __init__(self, results: Path) -> None:
        self.results = results
        parent = results.resolve().parent
        is_snapshot = parent.name == KEPT and not (results / "runs").exists()
        self._stores = parent.parent if is_snapshot else results
        self.unsound: dict[str, InvalidRecordError] = {}
        self._steps: dict[str, tuple[str, Record]] = {}  # output file → its record's path, and the record
        for path in self.files("results/provenance"):
            try:
                record = read(self.at(path))
            except InvalidRecordError as error:
                self.unsound[path] = error
            else:
                self._steps |= dict.fromkeys(record.made, (path, record))

    def at(self, path: str) -> Path:
        """Return the location on disk of a recorded path, which need not exist.

        Raises DataError for a path that leads outside the results folder.
        """
        relative = path.removeprefix("results/")
        if os.path.isabs(relative) or ".." in relative.split("/"):
            raise DataError(f"{self.results}: names the file {path!r}; expected one inside the results")
        return (self._stores if relative.partition("/")[0] in STORES else self.results) / relative

    def files(self, folder: str) -> list[str]:
        """Return the sorted paths of all files in a folder and its subfolders, except hidden ones."""
        location = self.at(folder)
        paths = (path.relative_to(location) for path in location.rglob("*") if path.is_file())
        return sorted(f"{folder}/{path.as_posix()}" for path in paths if not _is_hidden(path))

    def scales(self) -> list[str]:
        """Return the names of the scales that have results."""
        names = [path.name for path in self.results.glob("[!.]*/")]
        return sorted(name for name in names if name not in SHARED)

    def made(self, scale: str) -> list[str]:
        """Return the files that steps have made for a scale, including those that were deleted since."""
        return sorted(path for path in self._steps if path.startswith(f"results/{scale}/"))

    def record_file(self, path: str) -> str | None:
        """Return the path of the record of a file or folder, or None if it has no record."""
        if path.startswith(RUNS):
            return f"{path.rpartition('/')[0]}/{RUN_RECORD}"
        return self._steps[path][0] if path in self._steps else None

    def record(self, path: str) -> Record | None:
        """Return the record of a file or folder, or None if it has no record.

        Raises InvalidRecordError if the path belongs to a run whose record is invalid.
        """
        if path.startswith(RUNS):
            return read(self.at(str(self.record_file(path))))
        return self._steps[path][1] if path in self._steps else None

    def verified_record(self, path: str) -> Record:
        """Return the record of a file. Raise DataError if the file is missing or does not match its record."""
        file = self.at(path)
        if not file.is_file():
            raise DataError(f"{file}: missing, but other results need this file")
        try:
            record = self.record(path)
        except InvalidRecordError as error:
            raise DataError(f"{file.with_name(RUN_RECORD)}: {error}") from None
        if record is None or record.made.get(path) != checksum(file):
            raise DataError(f"{file}: edited, damaged or without a record; see `outagefl verify`")
        return record

    def is_intact(self, path: str) -> bool:
        """Return whether a file exists and matches its record."""
        try:
            self.verified_record(path)
        except DataError:
            return False
        return True

    def behind(self, paths: Iterable[str], *, strict: bool = True) -> dict[str, Record | None]:
        """Return the given results and everything they were made from, directly or indirectly, with their records.

        Args:
            paths: The results to start from.
            strict: If true, a run's damaged or deleted record raises DataError. Otherwise its record is None.
        """
        reached: dict[str, Record | None] = {}
        waiting = set(paths)
        while waiting:
            path = waiting.pop()
            try:
                record = reached[path] = self.record(path)
            except InvalidRecordError as error:
                if strict:
                    raise DataError(
                        f"{self.record_file(path)}: {error}; delete it and start the workflow again"
                    ) from None
                record = reached[path] = None
            if record:
                waiting |= {source for source in record.inputs if source.startswith("results/")} - reached.keys()
        return reached

    def copy(self, paths: Iterable[str], results: Path) -> None:
        """Copy files to the same relative paths in another results folder."""
        for path in paths:
            with files.replacing(results / path.removeprefix("results/")) as new:
                shutil.copyfile(self.at(path), new)


def _is_hidden(path: Path) -> bool:
    return any(name.startswith(".") for name in path.parts)


def metrics_file(run: str) -> str:
    """Return the path of a run's metrics as records write it, which is relative to the working directory."""
    return f"results/{run}/{RUN_METRICS}"


def cache_entry(path: str) -> str:
    """Return the cache entry (run, input or tuning result) of a recorded path, relative to the results folder."""
    return path.removeprefix("results/").removesuffix(f"/{RUN_METRICS}")


def checksum(path: Path) -> str:
    """Return the SHA-256 of a file's content, or of the names and contents in a folder, ignoring hidden files."""
    if path.is_dir():
        contents = [(each.name, checksum(each)) for each in sorted(path.iterdir()) if not each.name.startswith(".")]
        return hashlib.sha256(repr(contents).encode()).hexdigest()
    return files.checksum(path)


def with_checksum(content: Mapping[str, Any]) -> dict[str, Any]:
    """Convert ``content`` to JSON types and add its checksum under ``CHECKSUM_KEY``, which reveals manual edits."""
    plain: dict[str, Any] = json.loads(json.dumps(content))
    return {**plain, CHECKSUM_KEY: hashlib.sha256(json.dumps(plain, sort_keys=True).encode()).hexdigest()}


def read(path: Path) -> Record:
    """Read the record of a step or run from a file.

    Raises:
        InvalidRecordError: The record is damaged, was edited or has no checksums.
        DataError: The record has a newer format than this release reads.
    """
    content = read_sealed(path)
    return Record(content["made"], content["from"], content["code"], content)


def read_sealed(path: Path) -> dict[str, Any]:
    """Read a JSON file whose content went through ``with_checksum``. Raises what ``read`` raises."""
    try:
        content: dict[str, Any] = json.loads(path.read_text(encoding="utf-8"))
        seal = with_checksum({key: value for key, value in content.items() if key != CHECKSUM_KEY})[CHECKSUM_KEY]
    except (OSError, ValueError, AttributeError) as error:
        raise InvalidRecordError(f"damaged: not the record of a step or run ({error})") from None
    check_format(content, path)
    if CHECKSUM_KEY not in content:
        raise InvalidRecordError("unrecorded: it holds no checksums, such as the record of an earlier version")
    if content[CHECKSUM_KEY] != seal:
        raise InvalidRecordError("edited: its content differs from what was recorded")
    return content


def check_format(content: Any, path: Path) -> None:
    """Raise DataError if the content of a record has a format that this release does not know."""
    found = content.get("format", FORMAT) if isinstance(content, Mapping) else FORMAT
    if not isinstance(found, int) or found > FORMAT:
        raise DataError(
            f"{path}: has format {found!r}, written by outagefl {content.get('version', 'of an unknown version')}; "
            f"this is outagefl {__version__}, which reads formats up to {FORMAT}. Upgrade outagefl"
        )


def require_readable(results: Path) -> None:
    """Raise DataError if a results folder has a record of a newer format. Damage is left for ``verify`` to report."""
    for pattern in ("provenance/**/*.json", f"runs/*/*/{RUN_RECORD}"):
        with suppress(FileNotFoundError):  # a running workflow may remove its scratch folders meanwhile
            for path in results.glob(pattern):
                with suppress(OSError, ValueError):
                    check_format(json.loads(path.read_bytes()), path)


def environment(started: float, libraries: Mapping[str, str] | None = None) -> dict[str, Any]:
    """Describe work that ends now for its record: the format, versions, machine, start time and duration.

    Args:
        started: When the work began, in seconds since the epoch.
        libraries: The versions of further libraries that it has used, by name.
    """
    return {
        "format": FORMAT,
        "version": __version__,
        "commit": _commit(),
        "packages": {**_packages(), **(libraries or {})},
        "python": platform.python_version(),
        "machine": platform.platform(),
        "started": datetime.fromtimestamp(started, UTC).isoformat(timespec="seconds"),
        "seconds": round(time.time() - started, 2),
    }


@cache
def processor() -> str:
    """The name of the CPU."""
    info = Path("/proc/cpuinfo")
    lines = info.read_text(encoding="utf-8").splitlines() if info.exists() else []
    names = [line.split(":")[1].strip() for line in lines if line.startswith("model name")]
    return names[0] if names else platform.processor() or platform.machine()


def allocation() -> dict[str, str]:
    """Return the environment variables with this Slurm job's partition, node and GPUs. Empty outside Slurm."""
    return {name: os.environ[name] for name in SLURM if name in os.environ and "SLURM_JOB_ID" in os.environ}


@cache
def _commit() -> str | None:
    """Return the code's commit, followed by ``+`` if there are uncommitted changes. None outside a repository."""
    if not (ROOT / ".git").exists():  # otherwise git would use an enclosing repository
        return None
    command = ["git", "-C", str(ROOT), "describe", "--always", "--abbrev=40", "--dirty=+"]
    with suppress(OSError, subprocess.CalledProcessError):
        return subprocess.run(command, capture_output=True, encoding="utf-8", check=True).stdout.strip()
    return None


@cache
def _packages() -> dict[str, str]:
    versions = {}
    for name in PACKAGES:
        with suppress(PackageNotFoundError):
            versions[name] = version(name)
    return versions
