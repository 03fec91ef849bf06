"""Stores: folders and archives of runs that are read as a further part of the cache, and never written."""

import os
import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Self

from outagefl.errors import ConfigError, DataError
from outagefl.execution.provenance.records import Records
from outagefl.execution.provenance.stored import open_results
from outagefl.files import RESULTS, checksum, replacing

UNPACKED = RESULTS / ".cache" / "archives"
READ_FOLDERS = ("runs", "choices", "provenance")  # nothing else of an archive is kept, least of all its code


@dataclass(frozen=True)
class Store:
    """Somebody's runs.

    Attributes:
        given: The path that the user has named.
        root: The results folder that holds them.
    """

    given: Path
    root: Path

    @classmethod
    def open(cls, name: str) -> Self:
        """Open recorded runs, a results folder, a project's folder or an archive.

        Raises:
            ConfigError: The path holds no runs, or is this project's own cache.
            DataError: The archive is damaged or unsafe.
        """
        given = Path(os.path.expanduser(name))
        if not given.is_file():
            root = _results_in(given, given)
            if root.resolve() == RESULTS.resolve():
                raise ConfigError(f"config: reuse: {given}: holds this project's own cache; expected another folder")
            return cls(given, root)
        root = UNPACKED / checksum(given)[:16]
        if not root.is_dir():
            with open_results(given) as folder, replacing(root) as new:
                results = _results_in(folder, given)
                for part in READ_FOLDERS:
                    if (results / part).is_dir():
                        shutil.copytree(results / part, new / part)
        return cls(given, root)

    @property
    def name(self) -> str:
        """Its name for results, which tell no whole path. A name that everybody uses gets its parent folder."""
        path = Path(os.path.abspath(self.given))
        is_common = path.name in ("recorded", RESULTS.name) and path.parent != Path.cwd()
        return f"{path.parent.name}/{path.name}" if is_common else path.name

    @cached_property
    def runs(self) -> frozenset[str]:
        """The paths of its runs, whether or not they are intact."""
        return frozenset(run.relative_to(self.root).as_posix() for run in self.root.glob("runs/[!.]*/[!.]*/"))

    @cached_property
    def records(self) -> Records:
        """Its provenance records."""
        return Records(self.root)

    def as_given(self, message: str) -> str:
        """Return a message that names the files of an archive by the archive, and not by its unpacked copy."""
        return message.replace(str(self.root), str(self.given / RESULTS)) if self.given.is_file() else message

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


@dataclass(frozen=True)
class Reuse:
    """What a plan takes from stores. Entries are named by their paths below the results folder.

    Attributes:
        taken: The store of each run and tuning result that is taken, whether or not the cache has its copy yet.
        refused: For each run that a store has but that must be trained, the reason.
        conflicts: A warning for each run that has different results.
    """

    taken: Mapping[str, Store] = field(default_factory=dict)
    refused: Mapping[str, str] = field(default_factory=dict)
    conflicts: tuple[str, ...] = ()
