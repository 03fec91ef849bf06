"""Finds images that are identical in every pixel."""

import hashlib
import zlib
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.data.image_data import Split
from outagefl.data.notes import Note, NoteKind, format_count

COARSE = 0.02  # with this share of samples under several labels, the features do not tell samples apart
MOST_BY_CHANCE = 1.5  # times the share of training samples that have a twin


@dataclass(frozen=True)
class Duplicates:
    """The text of a note on each sort of duplicate, or an empty string if there is none of that sort.

    Attributes:
        leaked: Test images that are also training images.
        repeated: Images that occur more than once within the training part or within the test part.
        conflicting: Identical images with different labels.
        conflicting_share: Their share of all images.
        is_chance: Whether the test images only coincide with training images, as rows of few discrete features do.
            Copies would agree in their labels, or be more frequent than repetitions within the training part.
    """

    leaked: str
    repeated: str
    conflicting: str
    conflicting_share: float = 0.0
    is_chance: bool = False

    @classmethod
    def of(cls, train: Split, test: Split, noun: str = "image") -> "Duplicates":
        """Count the duplicates of a data set. ``noun`` is what the notes call a sample."""
        first = first_equal(train[0], test[0])
        labels = np.concatenate([train[1], test[1]])
        first_in_train, first_in_test = np.split(first, [len(train[1])])
        leaked = np.count_nonzero(first_in_test < len(first_in_train))
        repeated = len(first) - sum(
            int(np.count_nonzero(np.bincount(part))) for part in (first_in_train, first_in_test)
        )
        conflicting = len(np.unique(first[(labels != labels[first]).reshape(len(first), -1).any(axis=1)]))
        with_twin = np.mean(np.bincount(first_in_train)[first_in_train] > 1)
        is_as_frequent = leaked <= MOST_BY_CHANCE * with_twin * len(first_in_test)
        return cls(
            f"{leaked:,} of {len(first_in_test):,} test {noun}s also among the training {noun}s" if leaked else "",
            f"{format_count(repeated, noun)} repeated within a part" if repeated else "",
            f"{format_count(conflicting, noun)} under two or more labels" if conflicting else "",
            conflicting / len(first),
            bool(is_as_frequent and conflicting >= COARSE * len(first)),
        )

    @property
    def notes(self) -> list[Note]:
        """A note for each sort of duplicate that was found."""
        return [Note(NoteKind.DUPLICATES, text) for text in (self.leaked, self.repeated, self.conflicting) if text]


def first_equal(*parts: NDArray[Any]) -> NDArray[np.int64]:
    """Return for every image the index of the first image identical to it, which may be its own.

    The images of all ``parts`` are numbered consecutively.
    """
    arrays = [np.ascontiguousarray(part) for part in parts]
    # A cheap checksum rules out nearly all images, so only a few need a collision-resistant digest.
    checksums = np.concatenate([np.fromiter(map(zlib.crc32, array), np.uint32, len(array)) for array in arrays])
    _, group, sizes = np.unique(checksums, return_inverse=True, return_counts=True)
    is_suspect = sizes[group] > 1
    first = np.arange(len(checksums))
    seen: dict[bytes, int] = {}
    start = 0
    for array in arrays:
        for index in np.flatnonzero(is_suspect[start : start + len(array)]).tolist():
            first[start + index] = seen.setdefault(hashlib.sha256(array[index]).digest(), start + index)
        start += len(array)
    return first
