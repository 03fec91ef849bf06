"""Finds features that alone give away the target, by their values in a bounded sample of the training rows.

There are three signs:

- Rows that are neighbours in the feature have the same target, as with a timestamp in a table that is sorted by class.
- Rows with the same value have the same target, as with the number of a patient who has one diagnosis.
- The feature follows from the target, as a one-hot code of the label or a price band does.

A position in a sequence of tokens counts only by the last sign, because one letter may rightly tell a language.
"""

from collections.abc import Iterator
from math import prod
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.data.image_data import PreparedData
from outagefl.data.images.duplicates import first_equal
from outagefl.data.notes import format_names

Mask = NDArray[np.bool_]

INSPECTED = 1 << 17  # about how many values are inspected, within the next two limits on the rows
FEWEST_ROWS, MOST_ROWS = 128, 4096
ROWS_PER_CLASS = 4  # are inspected at least, however many classes there are
MOST_TARGETS = 16  # how many numeric targets are inspected
EVIDENCE = 12  # a pattern among fewer rows may be chance
# The share of a random order's changes of class that may remain in the order of a leaking feature. The best feature of
# Fisher's irises leaves more. A feature that grows from row to row is a clock or a counter, so it needs less proof.
MIXED, MIXED_IF_GROWING = 0.05, 0.3
UNEXPLAINED = 1e-4  # likewise for the variance of a numeric target's ranks
ROUNDING = 1e-11  # the share of its variance by which a copy in float32 may differ
TIED = 0.75  # a feature whose values recur in this share of the rows sorts them into groups


def warnings(data: PreparedData) -> Iterator[str]:
    """Yield one warning if single features give away targets. Images are not inspected."""
    if data.x_train.ndim > 3 or data.targets == "tokens":
        return
    rows = _sampled_rows(data)
    x, y = np.asarray(data.x_train[rows]).reshape(len(rows), -1), data.y_train[rows]
    has_classes = data.targets == "classes"
    targets = y.reshape(len(y), -1).T[:MOST_TARGETS]
    found = np.array([_follows_from(x, target, has_classes) for target in targets])
    if not data.vocabulary:
        found |= list(_predict(x, targets, has_classes))
    if not has_classes and x.shape[1] > 2 and found.any(axis=0).all():
        # In windows of a series with a trend, every input orders the targets. Only a copy of a target is then a leak.
        found &= [_is_linear(x, target) for target in targets]
    if not found.any():
        return
    given = [repr(data.classes[target]) for target in np.flatnonzero(found.any(axis=1)).tolist()]
    title = "the label" if has_classes else f"the target{'s' * (len(given) > 1)} {format_names(given, 3)}"
    names = [_name(data, feature) for feature in np.flatnonzero(found.any(axis=0)).tolist()]
    is_table = data.features and data.options  # Python objects have no options
    cure = "list it in dataset.ignore_columns" if is_table else "remove it from the samples"
    yield (
        f"features that alone give away {title}: {format_names(names)}; if one is derived from "
        f"{title if len(given) == 1 else 'a target'}, or is a time or an identifier, {cure}"
    )


def _is_linear(x: NDArray[Any], target: NDArray[Any]) -> Mask:
    """Return for each feature whether it is the target in another unit, up to rounding."""
    x, target = (each - each.mean(axis=0, dtype=np.float64) for each in (x, target))
    return np.asarray((target @ x) ** 2 >= (1 - ROUNDING) * (target @ target) * np.square(x).sum(axis=0))


def _predict(x: NDArray[Any], targets: NDArray[Any], has_classes: bool) -> Iterator[Mask]:
    """Yield for each of the ``targets`` which features predict it by their order or by their equal values."""
    is_growing = (x[1:] >= x[:-1]).all(axis=0) & (np.count_nonzero(x[1:] > x[:-1], axis=0) > len(x) / 2)
    rows = np.random.default_rng(0).permutation(len(x))  # or ties would keep the order of a sorted table
    rows = rows[first_equal(x[rows]) == np.arange(len(x))]  # copies of a row are neighbours in every feature
    order = np.argsort(x[rows].T, axis=1)
    is_tie = np.diff(np.take_along_axis(x[rows].T, order, axis=1), axis=1) == 0
    mixed = np.where(is_growing, MIXED_IF_GROWING, MIXED)
    for target in targets[:, rows]:
        by_order = _separates_classes(target, order, mixed) if has_classes else _orders_numbers(target, order)
        yield by_order | _determines(target, order, is_tie)


def _sampled_rows(data: PreparedData) -> NDArray[np.intp]:
    """Return random rows in ascending order. Each class gets an equal share, so that rare classes are seen."""
    wanted = np.clip(INSPECTED // max(1, prod(data.sample_shape)), FEWEST_ROWS, MOST_ROWS)
    draws = np.random.default_rng(0).random(len(data.y_train), np.float32)
    if len(draws) <= wanted:
        return np.arange(len(draws))
    if data.targets != "classes":
        return np.flatnonzero(draws < wanted / len(draws))
    sizes = np.bincount(data.y_train)
    chances = max(wanted / np.count_nonzero(sizes), ROWS_PER_CLASS) / sizes.clip(min=1)
    return np.flatnonzero(draws < chances[data.y_train])


def _separates_classes(labels: NDArray[Any], order: NDArray[np.intp], mixed: NDArray[Any]) -> Mask:
    """Return for each feature whether the class hardly ever changes along its ``order``, (features, rows)."""
    sizes = np.bincount(labels)
    unavoidable = np.count_nonzero(sizes) - 1
    by_chance = len(labels) - (sizes**2).sum() / len(labels) - unavoidable
    changes = np.count_nonzero(np.diff(labels[order], axis=1), axis=1) - unavoidable
    # Two standard errors are added, so that a strong feature does not pass by luck in a small sample.
    return np.asarray((changes + 2 * np.sqrt(changes) <= mixed * by_chance) & (by_chance >= EVIDENCE))


def _orders_numbers(target: NDArray[Any], order: NDArray[np.intp]) -> Mask:
    """Return for each feature whether the target's rank hardly ever jumps along its ``order``, (features, rows)."""
    ascending = np.sort(target)
    ranks = np.searchsorted(ascending, target).astype(np.float64)
    unavoidable = np.square(np.diff(np.sort(ranks))).sum()
    by_chance = 2 * len(ranks) * ranks.var() - unavoidable
    jumps = np.square(np.diff(ranks[order], axis=1)).sum(axis=1) - unavoidable
    return np.asarray((jumps <= UNEXPLAINED * by_chance) & _varies(target))


def _determines(target: NDArray[Any], order: NDArray[np.intp], is_tie: Mask) -> Mask:
    """Return for each feature whether it sorts the rows into groups, within each of which the target is constant."""
    ordered = target[order][:, 1:]
    is_pure = ~(is_tie & (ordered != target[order][:, :-1])).any(axis=1)
    found = is_pure & (np.count_nonzero(is_tie, axis=1) >= TIED * len(target))
    for feature in np.flatnonzero(found):  # one large group of the usual target proves nothing
        tied = ordered[feature, is_tie[feature]]
        found[feature] = len(tied) - np.unique(tied, return_counts=True)[1].max() >= 2 * EVIDENCE
    return np.asarray(found)


def _follows_from(x: NDArray[Any], target: NDArray[Any], is_class: bool) -> Mask:
    """Return for each feature whether it is constant within each class, or else only rises or falls with the target."""
    order = np.argsort(target)
    before, after = x[order[:-1]], x[order[1:]]
    is_tie = np.diff(target[order]) == 0
    follows = (before[is_tie] == after[is_tie]).all(axis=0)
    if is_class:
        follows &= np.count_nonzero(is_tie) >= EVIDENCE
    else:
        follows &= (before <= after).all(axis=0) | (before >= after).all(axis=0)
    return np.asarray(follows & _varies(x))


def _varies(values: NDArray[Any]) -> Mask:
    """Return whether enough rows lie above the least value, and enough below the greatest."""
    above, below = (np.count_nonzero(values != end, axis=0) for end in (values.min(axis=0), values.max(axis=0)))
    return np.asarray(np.minimum(above, below) >= EVIDENCE)


def _name(data: PreparedData, feature: int) -> str:
    if data.features:
        return data.features[feature]
    return f"x[:, {', '.join(map(str, np.unravel_index(feature, data.sample_shape)))}]"
