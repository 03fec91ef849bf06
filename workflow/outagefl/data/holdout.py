"""The data set for tuning trials, in which held-out training images replace the test images.

The real test images are never read, so tuning cannot depend on them.
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.data import image_data
from outagefl.data.image_data import DataSplits, Writers
from outagefl.errors import DataError
from outagefl.randomness import generator


def create(spec: Mapping[str, Any], needs: Mapping[str, Path], target: Path) -> None:
    """Write a copy of a prepared data set whose test part is a validation split of its training part.

    The split takes the same share of every writer's images if the writers are known, and otherwise of every class.
    Without either, it is drawn from all samples.

    Args:
        spec: The input's spec, with the ``dataset`` and the share ``holdout``.
        needs: Holds the folder of the prepared ``dataset``.
        target: The folder to write.
    """
    data = image_data.load(needs["dataset"])
    name = spec["dataset"]["kind"]
    held = held_out(data.writers.train if data.writers else strata(data.y_train), spec["holdout"])
    if not held.any():
        raise DataError(f"{name}: no {data.noun} can be held out for tuning; expected two or more of a class or user")
    writers = None
    if data.writers:
        writers = Writers(data.writers.names, data.writers.train[~held], data.writers.train[held])
    train = (data.x_train[~held], data.y_train[~held])
    validation = (data.x_train[held], data.y_train[held])
    splits = DataSplits(name, data.classes, train, validation, data.note, writers, data.vocabulary)
    image_data.save(target, splits, image_data.given_normalisation(spec["dataset"]))


def strata(targets: NDArray[Any]) -> NDArray[np.int64]:
    """Return the class of each sample, or one group for all if the targets are numbers or tokens."""
    return targets if targets.ndim == 1 else np.zeros(len(targets), dtype=np.int64)


def held_out(groups: NDArray[np.int64], share: float, purpose: str = "validation split") -> NDArray[np.bool_]:
    """Choose the same share of each group at random, with a fixed seed.

    At least one image of a group is held out, but never all of them, so a group of one image is left whole.

    Args:
        groups: The class or writer of each image, (n,).
        share: The share to hold out, between 0 and 1.
        purpose: Names the random stream, so that splits for different purposes are independent.

    Returns:
        A mask (n,) that is true for the held-out images.
    """
    shuffled = generator(0, purpose).permutation(len(groups))
    by_group = shuffled[np.argsort(groups[shuffled], kind="stable")]
    _, sizes = np.unique(groups, return_counts=True)
    held = np.zeros(len(groups), dtype=bool)
    for images in np.split(by_group, sizes.cumsum()[:-1]):
        count = min(max(1, round(share * len(images))), len(images) - 1)
        held[images[:count]] = True
    return held
