"""Find stored results in a folder, a zip file or a file of packed runs. Nothing in them is executed or changed."""

import shutil
import stat
import tarfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path, PurePosixPath
from tempfile import TemporaryDirectory
from typing import NamedTuple
from zipfile import ZipFile

from outagefl import packaged
from outagefl.errors import ConfigError, DataError, OutageflError, faults_named, require_known
from outagefl.execution.provenance.records import SHARED
from outagefl.execution.store import packed
from outagefl.files import checksum, replacing

LISTINGS = "listings"  # in the folder of a recorded scale, see ``analysis.steps.stored.listings``
MANIFEST = "SHA256SUMS"
UNLISTED = (MANIFEST, "ro-crate-metadata.json")
RECORDED_MARK = "# Written by `outagefl record`. Git must not convert line ends, which would change the checksums."


@contextmanager
def open_results(path: Path) -> Iterator[Path]:
    """Yield a folder unchanged, or unpack an archive or packed runs into a temporary folder and yield that.

    Raises DataError for a damaged or unsafe file.
    """
    path = packaged.find(path)
    if not path.is_file():
        yield path
        return
    with TemporaryDirectory(prefix="outagefl-") as name:
        folder = Path(name).resolve()
        unpack = _unpack_tar if path.name.endswith(packed.SUFFIX) else _unpack_zip
        unpack(path, folder)
        entries = list(folder.iterdir())
        is_wrapped = len(entries) == 1 and entries[0].is_dir()
        try:
            yield entries[0] if is_wrapped else folder
        except OutageflError as error:  # name the zip file, since the temporary folder is about to be deleted
            raise type(error)(str(error).replace(str(folder), str(path))) from None


class _Member(NamedTuple):
    """An entry of an archive. ``is_plain`` says that it is a file or a folder."""

    name: str
    size: int
    is_plain: bool


def _unpack_zip(path: Path, folder: Path) -> None:
    with faults_named(path), ZipFile(path) as archive:
        members = []
        for entry in archive.infolist():
            if entry.header_offset < 0:
                raise DataError(f"{path}: damaged: bytes are missing before {entry.filename!r}")
            is_link = stat.S_ISLNK(entry.external_attr >> 16)
            members.append(_Member(entry.filename, entry.file_size, not is_link))
        _require_safe(members, path, folder)
        archive.extractall(folder)


def _unpack_tar(path: Path, folder: Path) -> None:
    with faults_named(path), tarfile.open(path, "r:xz") as archive:
        entries = archive.getmembers()
        _require_safe([_Member(each.name, each.size, each.isfile() or each.isdir()) for each in entries], path, folder)
        for entry in entries:
            if content := archive.extractfile(entry):  # unlike extract, this sets no owner and no permissions
                (folder / entry.name).parent.mkdir(parents=True, exist_ok=True)
                with (folder / entry.name).open("wb") as file:
                    shutil.copyfileobj(content, file)


def _require_safe(members: Sequence[_Member], path: Path, folder: Path) -> None:
    """Raise DataError unless the members of the archive at ``path`` stay within a folder, and fit into it."""
    seen = set()
    for member in members:
        name = PurePosixPath(member.name)
        if name.is_absolute() or ".." in name.parts or "\\" in member.name:
            raise DataError(f"{path}: unsafe: {member.name!r} would lie outside the archive's folder")
        if not member.is_plain:
            raise DataError(f"{path}: unsafe: {member.name!r} is a link; expected files and folders")
        if name in seen:
            raise DataError(f"{path}: unsafe: it holds {member.name!r} twice")
        seen.add(name)
    needed = sum(member.size for member in members)
    free = shutil.disk_usage(folder).free
    if needed > free:
        raise DataError(
            f"{path}: unpacks to {needed:,} bytes, but {folder.parent} has only {free:,} free; set TMPDIR to a "
            "folder with more space"
        )


def scale_folders(path: Path, scale: str | None = None) -> list[Path]:
    """Return the results folder of each scale.

    Args:
        path: A project's folder, its ``results`` folder, or ``results/<scale>``.
        scale: If given, only the folder of this scale is returned.

    Raises:
        ConfigError: There is no such folder.
    """
    roots = [root for root in (path / "results", path) if (root / "provenance").is_dir()]
    candidates = sorted(roots[0].glob("[!.]*")) if roots else [path.resolve() if path.name in ("", "..") else path]
    folders = {
        folder.name: folder
        for folder in candidates
        if folder.is_dir() and folder.name not in SHARED and (folder.parent / "provenance").is_dir()
    }
    if not folders:
        found = "" if path.exists() else "no such file or folder; "
        raise ConfigError(
            f"{path}: {found}expected a folder with the results of a scale, such as results/quick, which "
            "`outagefl reproduce` makes; or a project's folder, its results/ or an archive"
        )
    if scale:
        require_known("scale", [scale], folders, str(path))
        return [folders[scale]]
    return list(folders.values())


def mark_as_recorded(folder: Path) -> None:
    """Write the file that identifies a folder of recorded runs."""
    with replacing(folder / ".gitattributes") as new:
        new.write_text(f"{RECORDED_MARK}\n* -text linguist-generated\n", encoding="utf-8")


def is_recorded(folder: Path) -> bool:
    """Return whether ``outagefl record`` wrote a folder. A copy in which the workflow has run does not count."""
    file = folder / ".gitattributes"
    is_marked = file.is_file() and file.read_bytes().startswith(RECORDED_MARK.encode())
    # `cp -R folder/* …` leaves out the hidden mark.
    return (is_marked or any(folder.glob(f"*/{LISTINGS}/*/*.json"))) and not (folder / "logs").exists()


def manifest_faults(folder: Path) -> dict[str, str]:
    """Compare an unpacked archive with its manifest, and describe each missing, additional or edited file by path."""
    manifest = folder / MANIFEST
    if not manifest.is_file():
        return {MANIFEST: "missing: an archive needs this list of its files"}
    with faults_named(manifest):
        lines = [line.split("  ", 1) for line in manifest.read_text(encoding="utf-8").splitlines()]
        listed = {path: digest for digest, path in lines}
    present = {file.relative_to(folder).as_posix() for file in folder.rglob("*") if file.is_file()}
    edited = [path for path in present & listed.keys() if checksum(folder / path) != listed[path]]
    return {
        **dict.fromkeys(listed.keys() - present, "missing: the archive's list of files names it"),
        **dict.fromkeys(
            present.difference(listed, UNLISTED), "additional: it was put there after the archive was made"
        ),
        **dict.fromkeys(edited, "edited: its checksum differs from the one in the archive's list"),
    }
