"""Labelled samples as a reader finds them, before they are split into parts, standardised or turned into tokens."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from outagefl.data.notes import Note
from outagefl.errors import DataError

Place = Callable[[int], str]  # maps the index of a sample to its file and its row, for messages

PARTS = ("train", "test", "val")  # the values of ``folder_layout.ROLES``; ``Samples.parts`` holds indices into this
TRAIN, TEST, VALIDATION = range(len(PARTS))
MOST_CLASSES = 10_000
MANY_CLASSES = 50  # more classes than this need two samples each on average, or else the labels are not classes
LARGEST_FLOAT = float(np.finfo(np.float32).max)
FOR_NUMBERS = (
    "to predict numbers, set objective: {kind: regression} (with your own objective or `check --data`, set the data "
    "set's option targets to numbers)"
)
ADVICE = "use fewer or smaller samples"


@dataclass(frozen=True)
class Samples:
    """All samples of a source, in the order of its files.

    Attributes:
        values: Floats (n, …), int32 tokens (n, steps), uint8 images (n, height, width, channels), or texts as Python
            strings in an array (n,) of objects.
        labels: The index of each sample's class, (n,), or its numbers, float32 (n, k). If the targets are tokens, what
            ``sequences.with_next_tokens`` takes as given.
        classes: The names of the classes or of the k numbers.
        users: The name or number of each sample's user, (n,), if the source has users.
        parts: ``TRAIN``, ``TEST`` or ``VALIDATION`` for each sample, (n,), if the source is already split.
        notes: What was converted, assumed or skipped.
        standardise: Whether floats are standardised unless the user says otherwise.
        vocabulary: For tokens, the number of different tokens.
        features: The name of each feature, if the source names them.
        options: The options of ``own_data`` that state what the reader inferred.
    """

    values: NDArray[Any]
    labels: NDArray[Any] | None
    classes: Sequence[str]
    users: NDArray[Any] | None = None
    parts: NDArray[np.int64] | None = None
    notes: list[Note] = field(default_factory=list)
    standardise: bool = False
    vocabulary: int = 0
    features: Sequence[str] = ()
    options: dict[str, Any] = field(default_factory=dict)

    @property
    def is_split(self) -> bool:
        """Whether the source holds out samples for tests or validation."""
        return self.parts is not None and bool((self.parts != TRAIN).any())


def numbered(values: NDArray[Any]) -> tuple[NDArray[np.int64], list[str]]:
    """Return the index of each value among the sorted distinct values, and these values as text."""
    indices, distinct = pd.factorize(values, sort=True, use_na_sentinel=False)
    return indices.astype(np.int64), list(map(str, distinct.tolist()))


def encode_classes(labels: NDArray[Any], where: str, place: Place) -> tuple[NDArray[np.int64], list[str]]:
    """Convert labels to class indices. Numbers are ordered by value, and names alphabetically.

    Args:
        labels: A number or a name for each sample, (n,).
        where: Names the file and the column or array of the labels.
        place: Names the position of one label.

    Returns:
        The indices and the class names.

    Raises:
        DataError: If a label is not finite, or the labels look like measurements or identifiers instead of classes.
    """
    expected = "expected classes as names or whole numbers"
    if labels.dtype.kind == "f":
        for row in np.flatnonzero(~np.isfinite(labels))[:1].tolist():
            raise DataError(f"{place(row)}: the label is {labels[row]}; {expected}")
        for row in np.flatnonzero((labels != np.rint(labels)) | (np.abs(labels) > 2.0**53))[:1].tolist():
            raise DataError(
                f"{place(row)}: the label {labels[row]:g} is a continuous number; {expected}; {FOR_NUMBERS}"
            )
        labels = labels.astype(np.int64)
    indices, classes = numbered(labels)
    cure = f"; {FOR_NUMBERS}" if labels.dtype.kind in "iu" else ""
    if len(classes) > MOST_CLASSES:
        raise DataError(f"{where}: {len(classes):,} different labels (limit: {MOST_CLASSES:,} classes){cure}")
    if len(classes) > max(MANY_CLASSES, len(labels) / 2):
        raise DataError(
            f"{where}: {len(classes):,} different labels in {len(labels):,} samples look like a continuous number or "
            f"an identifier; expected classes with several samples each{cure}"
        )
    if len(classes) < 2:
        raise DataError(f"{where}: the label is always {classes[0]!r}; expected two or more classes")
    return indices, classes


def encode_numbers(targets: NDArray[Any], where: str, place: Place) -> tuple[NDArray[np.float32], list[str]]:
    """Return targets (n,) or (n, k) as float32 (n, k), and a name for each of the k. They are not rescaled.

    Targets with several longer axes, such as (n, horizon, channels), keep their shape.

    Raises:
        DataError: If the targets are not finite numbers.
    """
    if targets.dtype.kind not in "biuf" or not targets.size:
        raise DataError(f"{where}: targets {targets.dtype} {targets.shape}; expected numbers of shape (n,) or (n, …)")
    require_finite(targets, place)
    if targets[0].squeeze().ndim > 1:
        return targets.astype(np.float32), [f"y{list(index)}" for index in np.ndindex(targets.shape[1:])]
    numbers = targets.reshape(len(targets), -1).astype(np.float32)
    return numbers, ["y"] if numbers.shape[1] == 1 else [f"y{index}" for index in range(numbers.shape[1])]


def require_finite(values: NDArray[Any], place: Place) -> None:
    """Raise DataError for the first of the floats (n, …) that is missing, infinite or too large for float32."""
    if not values.size or -LARGEST_FLOAT <= float(values.min()) <= float(values.max()) <= LARGEST_FLOAT:
        return
    row, *position = np.argwhere(~(np.abs(values) <= np.float64(LARGEST_FLOAT)))[0].tolist()
    within = f" at position {', '.join(map(str, position))}" if position else ""
    raise DataError(f"{place(row)}: {values[row, *position]}{within}; expected a finite number that fits float32")
