"""Named arrays in one ``.npz`` file, never with pickled objects: inputs of runs, and arrays that users bring."""

import zlib
from pathlib import Path
from typing import IO, Any
from zipfile import BadZipFile, ZipFile

import numpy as np
from numpy.lib import format as npy

from outagefl.errors import DataError
from outagefl.files import replacing

Array = np.ndarray[Any, Any]
Header = tuple[tuple[int, ...], np.dtype[Any]]  # shape and type of an array
UNREADABLE = (OSError, ValueError, TypeError, KeyError, EOFError, BadZipFile, zlib.error)


def write(path: Path | str, **arrays: Array) -> None:
    """Write the arrays as one ``.npz``; equal arrays give equal bytes."""
    with replacing(path) as new:
        np.savez(new, allow_pickle=False, **arrays)


def read(path: Path | str, *names: str) -> list[Array]:
    """Return the named arrays of an ``.npz``. DataError for a file that is missing, damaged or lacks one of them."""
    try:
        with np.load(path) as archive:
            return [archive[name] for name in names]
    except UNREADABLE as error:
        raise DataError(f"{path}: expected an archive with the arrays {', '.join(names)} ({error})") from error


def read_optional(path: Path | str, name: str) -> Array | None:
    """Return an array of an ``.npz``, or None if it has none of that name. DataError for a missing or damaged file."""
    try:
        with np.load(path) as archive:
            return archive[name] if name in archive.files else None
    except UNREADABLE as error:
        raise DataError(f"{path}: expected an archive of arrays ({error})") from error


def headers(path: Path, *names: str) -> list[Header]:
    """Return the headers of the named arrays of an ``.npz``, or of a folder of ``.npy`` files."""
    if path.is_dir():
        return [_header((path / f"{name}.npy").open("rb")) for name in names]
    with ZipFile(path) as archive:
        return [_header(archive.open(f"{name}.npy")) for name in names]


def _header(stream: IO[bytes]) -> Header:
    with stream:
        parse = npy.read_array_header_1_0 if npy.read_magic(stream) == (1, 0) else npy.read_array_header_2_0
        shape, _, dtype = parse(stream)
    return shape, dtype
