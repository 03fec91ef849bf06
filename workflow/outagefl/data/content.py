"""The digest that identifies a data set by what was decoded, and the note on a copy that may not be official."""

import hashlib
import json
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from outagefl.data.notes import Note, NoteKind, marks_stand_in

if TYPE_CHECKING:  # planning needs no NumPy once the digest is remembered
    from numpy.typing import NDArray

COPY = "copy"  # the key of a ``LocalCopy`` in the spec of a planned data set; it is not hashed


@dataclass(frozen=True)
class LocalCopy:
    """A local copy of a published data set, whose files are not those of the download.

    Attributes:
        digest: The digest of its content. Empty if planning could not decode it.
        official: The digest of the official content. Empty if it is not known.
    """

    digest: str
    official: str

    @property
    def is_official(self) -> bool:
        """Whether the copy is known to have the official content."""
        return bool(self.official) and self.digest == self.official

    def notes(self, name: str, of_reader: Sequence[Note]) -> list[Note]:
        """Return the notes on the copy, given the name of the data set and the notes of its reader."""
        if self.is_official:
            return []  # it is prepared under the download's key, so nothing may depend on the form of its files
        if any(map(marks_stand_in, of_reader)):
            return list(of_reader)  # they say more precisely what differs
        if self.official:
            note = Note(NoteKind.STAND_IN, f"not the official {name}: the samples, their labels or their order differ")
        else:
            note = Note(NoteKind.INFO, f"local copy of {name} not verified")
        return [*of_reader, note]


def content_digest(arrays: "Sequence[NDArray[Any]]", classes: Sequence[str], vocabulary: int) -> str:
    """Return the SHA-256 of a data set's arrays, their types and shapes, and its classes.

    Cache keys, ``sources.yaml`` and run records hold such digests, so this definition must not change.
    """
    header = [[(array.dtype.name, array.shape) for array in arrays], list(map(str, classes)), int(vocabulary)]
    digest = hashlib.sha256(json.dumps(header).encode())
    for array in arrays:
        rows = max(1, (1 << 22) // max(1, array[:1].nbytes))  # tobytes copies, so it gets 4 MB at a time
        for start in range(0, len(array), rows):
            digest.update(array[start : start + rows].tobytes())
    return f"sha256:{digest.hexdigest()}"
