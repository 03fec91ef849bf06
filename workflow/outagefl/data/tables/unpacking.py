"""Unpacks a table that is compressed or is the only table in an archive. The format is recognised by content."""

import re
import tarfile
from collections.abc import Sequence
from io import BytesIO
from pathlib import Path, PurePosixPath
from typing import IO
from zipfile import ZipFile

from outagefl.data import archives
from outagefl.data.recipes import unread_form
from outagefl.errors import DataError

MOST_LAYERS = 4  # a file with this many nested layers is refused
BLOCK = 1 << 24  # bytes read at a time
WORKBOOK_MEMBERS = {"xl/workbook.xml", "xl/workbook.bin", "content.xml"}  # members that mark a zip file as a workbook
NO_TABLES = (".", "__macosx", "readme", "license", "licence", "thumbs.db", "desktop.ini")  # name prefixes


def unpacked(source: Path, content: bytes | None = None) -> bytes:
    """Return the content of a file after removing all layers of compression and archiving.

    Workbooks and NumPy's ``.npz`` files are zip files too, but are returned whole.

    Args:
        source: The file.
        content: Its bytes, if the caller has read them already, for example from an archive.

    Raises:
        DataError: If the content is too large or nested too deeply, or an archive does not hold exactly one table.
    """
    if content is None:
        archives.check_table_size(source, source.stat().st_size)
        content = source.read_bytes()
    for _ in range(MOST_LAYERS):
        inner = _unpack_layer(source, content)
        if inner is None:
            return content
        content = inner
    raise DataError(f"{source}: compressed or archived {MOST_LAYERS} times or more; expected a table, so unpack it")


def _unpack_layer(source: Path, content: bytes) -> bytes | None:
    """Remove one layer of compression or archiving. Returns None if there is none to remove."""
    if decompress := archives.decompressor(content):
        with decompress(BytesIO(content)) as stream:
            return _read_limited(source, stream)
    if archives.is_zip(content):
        with ZipFile(BytesIO(content)) as archive:
            archives.check_table_size(source, sum(member.file_size for member in archive.infolist()))
            names = [member.filename for member in archive.infolist() if not member.is_dir()]
            if WORKBOOK_MEMBERS.intersection(names) or all(name.endswith(".npy") for name in names):
                return None
            with archive.open(_only_table(source, names)) as stream:
                return _read_limited(source, stream)
    if archives.is_tar(content):
        with tarfile.open(fileobj=BytesIO(content)) as tar:
            name = _only_table(source, [member.name for member in tar if member.isfile()])
            return _read_limited(source, tar.extractfile(name) or BytesIO())
    return None


def _read_limited(source: Path, stream: IO[bytes]) -> bytes:
    """Read a stream in blocks, so that the size limit applies before memory runs out."""
    content = BytesIO()
    while block := stream.read(BLOCK):
        content.write(block)
        archives.check_table_size(source, content.tell())
    return content.getvalue()


def _only_table(source: Path, names: Sequence[str]) -> str:
    """Return the name of the only table among an archive's files. Raises DataError unless there is exactly one."""
    tables = [name for name in names if not any(map(is_auxiliary_file, PurePosixPath(name).parts))]
    if len(tables) != 1:
        raise unread_form(
            source,
            f"an archive of {len(tables)} files ({', '.join(tables):.200}); expected one table",
            "import pathlib, shutil",
            "shutil.unpack_archive(path, 'unpacked')",
            "files = sorted(pathlib.Path('unpacked').rglob('[!.]*.csv'))",
            "table = pd.concat(pd.read_csv(file).assign(file=file.stem) for file in files)",
        )
    return tables[0]


def is_auxiliary_file(name: str) -> bool:
    """Return whether a file or folder is hidden, or is documentation or metadata that accompanies a table."""
    if re.fullmatch(r"licen[sc]e.+\.(csv|tsv|parquet|xlsx)", name.lower()):  # such as licensed_phones.csv
        return False
    return name.lower().startswith(NO_TABLES) or name.lower().endswith(("metadata.json", ".pdf"))
