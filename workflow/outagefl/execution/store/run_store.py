"""A store of runs: the cache in a results folder, a folder of recorded runs, or an archive."""

import os
import shutil
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Self

from outagefl import packaged
from outagefl.errors import ConfigError, DataError
from outagefl.execution.provenance.records import Records, metrics_file
from outagefl.execution.store.conflicts import conflict_among
from outagefl.execution.store.folders import open_results
from outagefl.execution.store.lineage import Lineage
from outagefl.execution.store.run_folder import is_finished
from outagefl.execution.store.run_record import RunRecord
from outagefl.files import RESULTS, checksum, replacing

UNPACKED = RESULTS / ".cache" / "archives"
READ_FOLDERS = ("runs", "choices", "provenance")  # nothing else of an archive is kept, least of all its code


@dataclass(frozen=True)
class RunStore:
    """The runs in one place. Each is named by its path below the results folder, such as ``runs/sfg/<name>``.

    Attributes:
        given: The path that the user has named.
        root: The results folder that holds them.
    """

    given: Path
    root: Path

    @classmethod
    def at(cls, root: Path) -> Self:
        """Return the store of a results folder or of recorded runs. The folder need not exist yet."""
        return cls(root, root)

    @classmethod
    def open(cls, name: str) -> Self:
        """Open an entry of ``reuse``: recorded runs, a results folder, a project's folder or an archive.

        Raises:
            ConfigError: The path holds no runs, or is this project's own cache.
            DataError: The archive is damaged or unsafe.
        """
        given = Path(os.path.expanduser(name))
        location = packaged.find(given)
        if not location.is_file():
            root = _results_in(given, given)
            if root.resolve() == RESULTS.resolve():
                raise ConfigError(f"config: reuse: {given}: holds this project's own cache; expected another folder")
            return cls(given, root)
        root = UNPACKED / checksum(location)[:16]
        if not root.is_dir():
            with open_results(given) as folder, replacing(root) as new:
                results = _results_in(folder, given)
                for part in READ_FOLDERS:
                    if (results / part).is_dir():
                        shutil.copytree(results / part, new / part)
        return cls(given, root)

    @property
    def name(self) -> str:
        """Its name in results, which reveal no whole path. A common name is preceded by that of its parent."""
        path = Path(os.path.abspath(self.given))
        is_common = path.name in ("recorded", RESULTS.name) and path.parent != Path.cwd()
        return f"{path.parent.name}/{path.name}" if is_common else path.name

    @cached_property
    def runs(self) -> frozenset[str]:
        """Its runs at the time of the first call, whether or not they are intact."""
        return frozenset(self._list_runs())

    def finished(self, runs: Iterable[str]) -> set[str]:
        """Return those runs that are finished now. One listing is faster than looking for thousands of absent runs."""
        present = self._list_runs().intersection(runs)
        return {run for run in present if is_finished(self.root / run)}

    def _list_runs(self) -> set[str]:
        return {folder.relative_to(self.root).as_posix() for folder in self.root.glob("runs/[!.]*/[!.]*/")}

    @cached_property
    def records(self) -> Records:
        """Its provenance records."""
        return Records(self.root)

    def verified(self, run: str) -> RunRecord:
        """Return the record of a run. Raise DataError if the run is missing, damaged or renamed."""
        record = self.records.verified_record(metrics_file(run))
        return RunRecord.from_json(record.content)

    def lineage(self, runs: Iterable[str], *, strict: bool = True) -> Lineage:
        """Return some runs with all that they were made from, to verify or copy them. See ``Lineage.of``."""
        return Lineage.of(self.records, map(metrics_file, runs), strict=strict)

    def conflicts(self, runs: Iterable[str]) -> list[str]:
        """Return a warning for each of these runs that has different recorded results."""
        warnings = [conflict_among([self.records.at(metrics_file(run)).parent]) for run in runs]
        return [warning for warning in warnings if warning]

    def as_given(self, message: str) -> str:
        """Return a message that names the files of an archive by the archive, and not by its unpacked copy."""
        return (
            message.replace(str(self.root), str(self.given / RESULTS))
            if self.root.is_relative_to(UNPACKED)
            else message
        )

    @contextmanager
    def reading(self) -> Iterator[None]:
        """Add to a DataError of the body which store is at fault, and the remedy."""
        try:
            yield
        except DataError as error:
            remedy = f"Get an intact copy of {self.given}, or remove that run from it to have it trained"
            raise DataError(f"reuse: {self.as_given(str(error))}. {remedy}") from None


def _results_in(folder: Path, given: Path) -> Path:
    for root in (folder / RESULTS, folder):
        if (root / "runs").is_dir():
            return root
    found = "holds no runs" if given.exists() else "no such file or folder"
    raise ConfigError(
        f"config: reuse: {given}: {found}; expected a folder from `outagefl record`, a project's results/ itself, "
        "or a zip file from `outagefl archive`"
    )
