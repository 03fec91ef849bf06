"""Groups of samples that take the place of classes in a partition, so that any label skew applies to any data set."""

from dataclasses import replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.data.image_data import PreparedData
from outagefl.errors import InputError

QUANTILES = 10


def grouped(data: PreparedData, by: str | None, quantiles: int | None = None) -> PreparedData:
    """Return the data set with each sample's group as its class.

    Args:
        data: The data set.
        by: ``user`` or ``quantile``. With None, the data set is returned as it is.
        quantiles: The number of groups of equal size into which the targets are sorted.

    Raises:
        InputError: The data set has no such groups.
    """
    if quantiles and by != "quantile":
        raise InputError(f"partition.quantiles: {quantiles} has no effect; expected partition.by: quantile beside it")
    if by is None:
        return data
    if by == "quantile":
        return _by_quantile(data, quantiles or QUANTILES)
    if data.writers is None:
        raise InputError(
            "partition.by: user, but the data set has no users; name the column to divide by as dataset.user_column"
        )
    return replace(data, y_train=data.writers.train, y_test=data.writers.test, classes=data.writers.names)


def labelled(data: PreparedData) -> PreparedData:
    """Return a data set with classes as it is, and any other with all samples in one class."""
    if data.targets == "classes":
        return data
    train, test = (np.zeros(len(y), dtype=np.int64) for y in (data.y_train, data.y_test))
    return replace(data, y_train=train, y_test=test, classes=("all",))


def require_classes(data: PreparedData) -> None:
    """Raise InputError unless the data set has classes, or groups in their place."""
    if np.ndim(data.y_train) > 1:
        quantile = "by: quantile to divide by the size of the target, or " if data.targets == "numbers" else ""
        raise InputError(
            f"partition: this kind divides classes, but the targets are {data.targets}; add {quantile}by: user to "
            "divide by the values of dataset.user_column, or choose the kind iid, quantity_skew or by_user"
        )


def _by_quantile(data: PreparedData, count: int) -> PreparedData:
    """Group by the mean of a sample's targets. Equal targets share a group, so there may be fewer than ``count``."""
    if data.targets != "numbers":
        raise InputError(f"partition.by: quantile needs numbers as targets, but the data set holds {data.targets}")
    if count > len(data.y_train):
        raise InputError(f"partition.quantiles: {count:,} is more than the {len(data.y_train):,} training samples")
    train, test = (y.reshape(len(y), -1).mean(axis=1, dtype=np.float64) for y in (data.y_train, data.y_test))
    tops = np.unique(np.quantile(train, np.arange(1, count + 1) / count, method="inverted_cdf"))

    def group_of(values: NDArray[Any]) -> NDArray[np.int64]:
        return np.searchsorted(tops[:-1], values).astype(np.int64)

    names = tuple(f"up to {top:.4g}" for top in tops)
    return replace(data, y_train=group_of(train), y_test=group_of(test), classes=names)
