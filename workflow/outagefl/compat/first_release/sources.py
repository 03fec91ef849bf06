"""The file readers of ``outagefl.sources``, and the helpers of data sets and traces, on top of today's readers."""

import gzip
import io
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import partial
from math import ceil
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
from scipy.io import loadmat

from outagefl.compat.option_checks import positive
from outagefl.data import image_sources, readers, trace
from outagefl.data.datasets.cifar10 import read_batches
from outagefl.data.image_data import Split
from outagefl.errors import DataError, faults_named

MOST_DAYS = 3660
LARGEST_FILE = 256 << 20  # bytes, as are the next two
LARGEST_TOTAL = 4 << 30
ALWAYS_ALLOWED = 16 << 20
HIGHEST_RATIO = 100  # of unpacked to packed size


def read(path: Path, size: int = -1) -> bytes:
    """Return the first ``size`` bytes of a file, or all of them. Raise DataError if the file cannot be read."""
    try:
        with open(path, "rb") as stream:
            return stream.read(size)
    except OSError as error:
        raise DataError(f"{path}: not readable ({error.strerror})") from None


def files(path: Path, wanted: Collection[str]) -> Iterator[tuple[str, bytes]]:
    """Yield the name and content of each wanted file, from any folder of an archive."""
    for name, file in zip(wanted, readers.files(path, list(wanted)), strict=True):
        yield name, file.content


def members(path: Path, wanted: Callable[[str], bool]) -> Iterator[tuple[str, bytes]]:
    """Yield the path and content of each wanted file in a folder or archive."""
    return readers.members(path, wanted, LARGEST_FILE)


def names(path: Path) -> list[str]:
    """List the files in a folder or archive."""
    return readers.names(path)


def allowance(packed: int) -> int:
    """Return the largest size to which so many packed bytes may unpack."""
    return min(LARGEST_TOTAL, max(ALWAYS_ALLOWED, HIGHEST_RATIO * packed))


def gunzip(content: bytes, where: str) -> bytes:
    """Unpack a gzip file in memory. Raise DataError, naming ``where``, if it is damaged or unpacks to too much."""
    limit = min(LARGEST_FILE, allowance(len(content)))
    with faults_named(where), gzip.open(io.BytesIO(content)) as stream:
        unpacked = stream.read(limit + 1)
    if len(unpacked) > limit:
        raise DataError(f"{where}: unpacks to more than {limit:,} bytes, which is too much for its size")
    return unpacked


def load_idx(content: bytes, where: str) -> np.ndarray:
    """Return the array in an IDX file of unsigned bytes, the format of MNIST."""
    if not content.startswith(b"\0\0\x08"):
        raise DataError(f"{where}: not an IDX file of unsigned bytes")
    with faults_named(where):
        shape = np.frombuffer(content, ">u4", content[3], offset=4)
        return np.frombuffer(content, np.uint8, offset=4 + shape.nbytes).reshape(shape)


def load_mat(content: bytes, where: str, wanted: Collection[str]) -> dict[str, np.ndarray]:
    """Return the wanted arrays of a MATLAB file."""
    with faults_named(where):
        arrays = loadmat(io.BytesIO(content), variable_names=list(wanted))  # type: ignore[call-overload, arg-type, unused-ignore]
    if missing := [name for name in wanted if name not in arrays]:
        raise DataError(f"{where}: lacks the array {', '.join(missing)}")
    return {name: np.asarray(arrays[name]) for name in wanted}


def load_npy(content: bytes, where: str) -> np.ndarray:
    """Return the array in an ``.npy`` file, without a copy, so that no memory is allocated for a false header."""
    stream, formats = io.BytesIO(content), np.lib.format
    with faults_named(where):
        is_first_version = formats.read_magic(stream) == (1, 0)
        read_header = formats.read_array_header_1_0 if is_first_version else formats.read_array_header_2_0
        shape, fortran, dtype = read_header(stream)
        return np.frombuffer(content, dtype, offset=stream.tell()).reshape(shape, order="F" if fortran else "C")


def archived(source: Path, wanted: Collection[str]) -> dict[str, np.ndarray]:
    """Return the wanted arrays of an ``.npz`` file."""
    found = readers.files(source, [f"{name}.npy" for name in wanted])
    return {name: load_npy(*file) for name, file in zip(wanted, found, strict=True)}


def load_pickle(content: bytes, where: str, allowed: object = None) -> Any:
    """Load a pickle of plain data and NumPy arrays. ``allowed`` is ignored: no other classes are ever loaded."""
    with faults_named(where):
        return readers.unpickle(content)


class Reading(NamedTuple):
    """The training and test images of a source, with notes about them."""

    train: Split
    test: Split
    notes: tuple[str, ...] = ()


def cifar_form(batches: Mapping[str, Sequence[str]], labels: bytes) -> image_sources.Form:
    """Return the form of CIFAR's pickled batches, which have their labels under the key ``labels``."""
    return image_sources.official_files(batches["train"], batches["test"], partial(read_batches, labels=labels))


def split(source: Path, x: np.ndarray, y: np.ndarray) -> Split:
    """Check an array of images and their labels, and add a channel axis if the images lack one."""
    if x.dtype != np.uint8 or x.ndim not in (3, 4) or y.dtype.kind not in "iu" or y.shape != x.shape[:1]:
        raise DataError(
            f"{source}: images {x.dtype} {x.shape} with labels {y.dtype} {y.shape}; "
            "expected uint8 (n, height, width[, channels]) with integers (n,)"
        )
    return image_sources.as_split(x, y)


def shape_of(content: bytes, where: str) -> tuple[int, ...]:
    """Return the height, width and channels of an image file."""
    return tuple(image_sources.decode(content, where).pixels.shape)


def begun(slot_minutes: float, seconds: float) -> trace.Seconds:
    """Return the first instants of all slots that begin within so many seconds."""
    positive("trace.slot_minutes", slot_minutes)
    return trace.first_instants(ceil(seconds / (slot_minutes * 60)), slot_minutes)


def all_of(*states: trace.States) -> trace.States:
    """Combine states: online where all are online, offline where any is offline, and otherwise unknown."""
    stacked = np.stack(states)
    return np.where((stacked == trace.OFFLINE).any(axis=0), trace.OFFLINE, stacked.min(axis=0)).astype(np.int8)
