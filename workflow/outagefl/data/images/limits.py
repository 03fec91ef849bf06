"""Size limits for images (docs/reference/limits.md). File headers are checked before anything is decoded."""

import os
from collections.abc import Iterator
from contextlib import contextmanager

from outagefl.errors import DataError

GIB = 2**30
FILE_BYTES = GIB  # the size of one image file, and also of its decoded pixels
FILE_PIXELS = 175_000_000  # the pixels of one file; just below the number that Pillow refuses
DECODED_PIXELS = 10**12  # the pixels of all files together
TRAINED_PIXELS = 2048 * 2048  # the pixels of one prepared image
BYTES = 32 * GIB  # the size of a prepared data set, and of the arrays read from an .npz file

SHRINK = "set dataset.image_size to shrink them, such as to 64"


def check_image_size(where: object, height: int, width: int) -> None:
    """Raise DataError if images of this size are too large to train on. ``where`` names their source."""
    if height * width > TRAINED_PIXELS:
        limit = f"{TRAINED_PIXELS:,} pixels"
        raise DataError(f"{where}: images of {width}×{height} are too large to train on (limit: {limit}); {SHRINK}")


def check_bytes(where: object, what: str, size: int, advice: str = SHRINK) -> None:
    """Raise DataError if data would exceed the limit for a data set or this machine's memory.

    Args:
        where: Names the source in the message.
        what: Describes the data in the plural, such as ``400 images of 64×64``.
        size: Their size in bytes.
        advice: What the user can do about it.
    """
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    for name, limit in (("limit", BYTES), ("this machine's memory", memory)):
        if size > limit:
            raise DataError(f"{where}: {what} take {size / GIB:,.1f} GiB ({name}: {limit / GIB:.0f} GiB); {advice}")


@contextmanager
def within_memory(where: object, advice: str = SHRINK, what: str = "images") -> Iterator[None]:
    """Turn a MemoryError into a DataError, since a job may have less memory than its machine.

    Args:
        where: Names the source in the message.
        advice: What the user can do about it.
        what: Describes the data in the plural.
    """
    try:
        yield
    except MemoryError as error:
        raise DataError(f"{where}: the {what} are too large for the memory of this job; {advice}") from error
