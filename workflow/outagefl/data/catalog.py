"""The catalog ``config/sources.yaml``, which says where data sets and traces come from and gives their checksums."""

import ast
import hashlib
import os
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from zipfile import ZIP_STORED, BadZipFile, ZipFile

from outagefl import components, plugins
from outagefl.data.symlinks import in_folder
from outagefl.errors import ConfigError, DataError, unknown
from outagefl.files import checksum as file_checksum
from outagefl.files import locked, replacing
from outagefl.study.catalog_layers import read_catalog
from outagefl.study.formats import sources as formats

CACHE = Path("results/.cache/checksums")
NOT_USED = "not used"  # recorded in place of the checksum of a local source that no run reads
_unsaved: dict[Path, str] = {}  # the answers that ``remembered`` could not write


@dataclass(frozen=True)
class Source:
    """Where a data set or trace is read from: a package, a download in ``resources/<name>/``, or a local path.

    A source that is neither bundled nor downloadable needs a local path, and its entry says how to get the files.

    Attributes:
        name: The source's key in the catalog.
        entry: Its entry as written in the catalog. ``files`` and ``images`` give typed access to it.
        local: The user's own file or folder, which replaces the download.
    """

    name: str
    entry: dict[str, Any]
    local: Path | None = None

    @property
    def title(self) -> str:
        """The title in the catalog. A local path may hold anything, so its title names only source and file."""
        if not self.local:
            return str(self.entry["title"])
        return f"{self.name}, local {'folder' if self.local.is_dir() else 'file'} {self.local.name}"

    @property
    def bundled(self) -> bool:
        """Whether the data come with an installed package."""
        return "bundled" in self.entry

    # These two do not validate: ``sources`` has validated the catalog, and entries made in code may be incomplete.
    @property
    def files(self) -> list[formats.File]:
        """The official files that the catalog lists, even if a local path replaces them."""
        return [formats.File.model_construct(**file) for file in self.entry.get("files", [])]

    @property
    def images(self) -> formats.Images | None:
        """The published image shape and counts of a data set, or None if the catalog does not give them."""
        return formats.Images.model_construct(**self.entry["images"]) if "images" in self.entry else None

    @property
    def downloads(self) -> dict[str, dict[str, Any]]:
        """The catalog entry of each file to download, by the file's path. Empty if a local path is given.

        The entries are plain dictionaries, because Snakemake passes them to the download job as parameters.
        """
        files = [] if self.local else self.entry.get("files", [])
        return {f"resources/{self.name}/{file['name']}": file for file in files}

    @property
    def paths(self) -> list[Path]:
        """The files or the folder to read the data from. Empty for a bundled source."""
        return [self.local] if self.local else list(map(Path, self.downloads))

    @cached_property
    def identity(self) -> str:
        """A string that changes whenever the files of the source do, for use in cache keys.

        Raises:
            DataError: If the source needs a local path and has none, or the path cannot be read.
        """
        if self.local:
            return f"sha256:{_local_checksum(self.local)}"
        if self.entry.get("optional"):
            return "absent"  # its runs can be planned and counted, and ``Project.plan`` then leaves them out
        if advice := self.entry.get("local_only"):
            raise DataError(
                f"config: local: the source {self.name!r} has no download; expected {self.name}: <path>. "
                f"Pass --local {self.name}=PATH. {advice}"
            )
        return self.official_identity

    @property
    def official_identity(self) -> str:
        """The ``identity`` that the source would have without a local path."""
        return " ".join(file.checksum for file in self.files) or "bundled"

    @cached_property
    def is_official_copy(self) -> bool:
        """Whether the local path is the official file, or a folder that holds exactly the official files."""
        if not self.local or not self.files:
            return False
        cached = CACHE / _sha256([self.identity, self.official_identity])
        local = self.local
        return remembered(cached, lambda: str(_is_copy(local, self.files))) == "True"


def sources(file: Path, local: Mapping[str, str]) -> dict[str, Source]:
    """Read and validate the catalog, and return its sources by name.

    The catalog consists of the packaged entries, those of the active plug-ins and those of ``file``. A data set that is
    in none of them gets an entry without a download.

    Args:
        file: The path of the user's ``sources.yaml``, or of the packaged one.
        local: Maps names of sources to local paths that replace their downloads. ``~`` is expanded.

    Raises:
        ConfigError: If the catalog is invalid, or ``local`` names an unknown or bundled source.
    """
    entries = read_catalog(file, plugins.folders())
    for kind in components.signatures("dataset"):
        if kind not in entries:
            entries[kind] = _implied_entry(kind, has_path=kind in local)
    for name in local:
        if name not in entries:
            raise ConfigError(f"config: local: {unknown('source', name, entries)}")
        if entries[name].get("bundled"):
            raise ConfigError(
                f"config: local: {name}: {local[name]} would not be read, because this source is bundled with a "
                "package; remove the entry"
            )
    paths = {name: Path(os.path.expanduser(path)) for name, path in local.items()}
    return {name: Source(name, entry, paths.get(name)) for name, entry in entries.items()}


def _implied_entry(kind: str, *, has_path: bool) -> dict[str, Any]:
    """Return the entry of a data set that no catalog lists.

    It needs a local path if its function ``read`` uses its first argument, unless that is annotated to allow None.
    """
    file = components.source_file("dataset", kind)
    for node in plugins.parse_module(file).body if file else ():
        match node:
            case ast.FunctionDef(name="read", args=arguments) if positional := arguments.posonlyargs + arguments.args:
                source = positional[0]
                is_used = any(isinstance(each, ast.Name) and each.id == source.arg for each in ast.walk(node))
                annotation = ast.unparse(source.annotation) if source.annotation else ""
                is_optional = "None" in annotation or "Optional" in annotation
                if is_used and (has_path or not is_optional):
                    advice = (
                        f"Give it with --local {kind}=PATH, or list a download in a sources.yaml "
                        "(docs/reference/data.md)"
                    )
                    return {"title": kind, "local_only": advice}
    return {"title": kind, "bundled": True}


def without_paths(settings: Mapping[str, Any], planned: Mapping[str, Source]) -> dict[str, Any]:
    """Return a copy of a configuration without this machine's paths, for provenance records.

    Each local path is replaced by its checksum, and each folder of plug-ins or reused runs by its name.

    Args:
        settings: The configuration.
        planned: The sources that the plan uses, by name. Other local sources are recorded as ``not used``.
    """
    local = {name: planned[name].identity if name in planned else NOT_USED for name in settings.get("local", {})}
    folders = {key: [Path(folder).name for folder in settings[key]] for key in ("plugins", "reuse") if key in settings}
    return {**settings, "local": local, **folders}


def verify_download(path: Path, checksum: str, members: Sequence[Mapping[str, Any]] | None = None) -> None:
    """Verify a completed download like ``verify``, but add to the error how to download the file again.

    A zip file that was packed from the ``members`` of its catalog entry is verified by their checksums.
    """
    try:
        if not members or not _is_packed_from(path, {each["name"]: each["checksum"] for each in members}):
            verify(path, checksum)
    except DataError as error:
        raise DataError(f"{error}; delete it to have it downloaded again") from None


def _is_packed_from(path: Path, checksums: Mapping[str, str]) -> bool:
    """Return whether a zip file holds exactly the files with these names and checksums, without compression."""
    with suppress(BadZipFile, EOFError, DataError), ZipFile(path) as archive, TemporaryDirectory() as folder:
        is_stored = all(each.compress_type == ZIP_STORED for each in archive.infolist())
        if is_stored and sorted(archive.namelist()) == sorted(checksums):
            for name, checksum in checksums.items():
                verify(Path(archive.extract(name, folder)), checksum)
            return True
    return False


def verify(path: Path, checksum: str) -> None:
    """Raise DataError unless a file has the given checksum: ``md5:…``, ``sha256:…`` or ``git-blob:…``."""
    algorithm, _, expected = checksum.partition(":")
    if algorithm == "git-blob":
        header = b"blob %d\0" % path.stat().st_size  # git takes the SHA-1 over this and the content
        with open(path, "rb") as stream:
            actual = hashlib.file_digest(stream, lambda: hashlib.sha1(header)).hexdigest()
    else:
        actual = file_checksum(path, algorithm)
    if actual != expected:
        raise DataError(f"{path}: its {algorithm} is {actual}, expected {expected}")


def remembered(file: Path, compute: Callable[[], str]) -> str:
    """Return the text in a cache file. If there is none, compute and store it, while other processes wait for it.

    If the file cannot be written, as in a read-only folder, only this process remembers the text.
    """
    if text := _recall(file):
        return text
    with ExitStack() as stack:
        with suppress(OSError):
            stack.enter_context(locked(file.with_suffix(".lock")))
        if text := _recall(file):
            return text
        text = compute()
        try:
            with replacing(file) as new:
                new.write_text(text, encoding="utf-8")
        except OSError:
            _unsaved[file.absolute()] = text
    return text


def _recall(file: Path) -> str:
    try:
        return file.read_text(encoding="utf-8")
    except OSError:
        return _unsaved.get(file.absolute(), "")


def _is_copy(path: Path, official: list[formats.File]) -> bool:
    copies = {file.name: file for file in path.glob("[!.]*")} if path.is_dir() else {official[0].name: path}
    if copies.keys() != {file.name for file in official}:
        return False
    try:
        for file in official:
            verify(copies[file.name], file.checksum)
    except (DataError, IsADirectoryError):
        return False
    return True


def _local_checksum(path: Path) -> str:
    """Return the SHA-256 of a local file, or of the names and contents of the files in a folder.

    Every job starts Snakemake again, which needs the checksum each time. It is therefore cached in ``CACHE``, under a
    name that changes with the sizes and times of the files. Their ctime reveals an edit that restores the mtime.
    """
    try:
        if not path.is_file() and not path.is_dir():  # reading a named pipe would block
            raise DataError(f"config: local: {path}: no such file or folder")
        files = [path / name for name in in_folder(path).names] if path.is_dir() else [path]
        statuses = {str(file): file.stat() for file in files}
        stats = [(name, each.st_size, each.st_mtime_ns, each.st_ctime_ns) for name, each in statuses.items()]

        def compute() -> str:
            contents = [(str(file.relative_to(path)), file_checksum(file)) for file in files]
            return _sha256(contents) if path.is_dir() else contents[0][1]

        return remembered(CACHE / _sha256([str(path.resolve()), stats]), compute)
    except (OSError, ValueError) as error:  # ValueError means an invalid path, such as one with a zero byte
        raise DataError(f"config: local: {path}: cannot be read ({error})") from error


def _sha256(content: object) -> str:
    return hashlib.sha256(repr(content).encode()).hexdigest()
