"""Describes the targets of a data set, and warns if they look like another kind than they were read as."""

import re
from collections.abc import Iterator, Sequence
from itertools import compress

import numpy as np
from numpy.typing import NDArray

from outagefl.data.image_data import PreparedData
from outagefl.data.notes import format_count, format_names
from outagefl.data.samples.samples import FOR_NUMBERS, MANY_CLASSES
from outagefl.data.targets import NO_TARGET

LARGE = 100  # the squared error of larger targets makes usual learning rates diverge
UNEVEN = 10  # a class with this many times fewer samples than the largest is rare


def describe(data: PreparedData) -> str:
    """Return a phrase with the targets, which are numbers or tokens, and the sizes of both parts."""
    if data.targets == "numbers":
        span = f"from {data.y_train.min():.4g} to {data.y_train.max():.4g}"
        targets = f"{format_count(len(data.classes), 'numeric target')} ({format_names(data.classes, 5)}) {span}"
    else:
        targets = f"{format_count(int(np.count_nonzero(data.y_train != NO_TARGET)), 'token')} to predict in training"
    return f"{targets}, {len(data.y_train):,} training {data.noun}s and {len(data.y_test):,} test {data.noun}s"


def number_warnings(data: PreparedData) -> Iterator[str]:
    """Yield warnings about numeric targets that are constant or large."""
    if data.targets != "numbers":
        return
    constant = list(compress(data.classes, np.ptp(data.y_train, axis=0).ravel() == 0))
    if constant and (data.y_train.ndim == 2 or len(constant) == len(data.classes)):  # a mask may have an empty border
        yield f"targets that are constant in training: {format_names(constant)}"
    if (size := float(np.abs(data.y_train).mean(axis=0, dtype=np.float64).max())) > LARGE:
        yield (
            f"the targets are not rescaled, and one has the mean size {size:.3g}; if training diverges, lower the "
            "learning rate or give the targets in a larger unit"
        )


def doubts_about_classes(classes: Sequence[str], labels: NDArray[np.int64], vocabulary: int) -> Iterator[str]:
    """Yield a warning if the labels are many whole numbers that look like measurements or tokens.

    Real classes are numbered from 0 or 1 without gaps, and most of them are not rare.

    Args:
        classes: The class names.
        labels: The class of each sample of both parts.
        vocabulary: The number of different tokens in the samples, or 0.
    """
    sizes = np.bincount(labels, minlength=len(classes))
    names = list(compress(classes, sizes))
    if len(names) <= MANY_CLASSES or not all(re.fullmatch(r"-?\d+", name) for name in names):
        return
    low, high = min(map(int, names)), max(map(int, names))
    is_numbering = low in (0, 1) and high - low + 1 == len(names)
    if is_numbering and UNEVEN * np.median(sizes[sizes > 0]) >= sizes.max():
        return
    found = f"the labels are {len(names):,} different whole numbers from {low} to {high}, and each is read as a class"
    if vocabulary and low >= 0:
        renumbered = "" if list(classes) == list(map(str, range(len(classes)))) else ", renumbered from 0"
        yield f"{found}{renumbered}; if they are tokens, set objective: {{kind: next_token}}; {FOR_NUMBERS}"
    else:
        yield f"{found}; this is likely a regression task: {FOR_NUMBERS}"
