"""The data set of tuning trials: some training images take the place of the test images, which are not read."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.data import image_data
from outagefl.data.image_data import Images, Writers
from outagefl.errors import DataError
from outagefl.randomness import generator


def create(spec: Mapping[str, Any], needs: Mapping[str, Path], target: Path) -> None:
    """Hold out the share ``holdout`` of every class of a prepared ``dataset``, or of every writer if it knows them."""
    data = image_data.load(needs["dataset"])
    name = spec["dataset"]["kind"]
    held = held_out(data.writers.train if data.writers else data.y_train, spec["holdout"])
    if not held.any():
        raise DataError(f"{name}: no image can be held out for tuning; expected two or more of a class or writer")
    writers = None
    if data.writers:
        writers = Writers(data.writers.names, data.writers.train[~held], data.writers.train[held])
    train = (data.x_train[~held], data.y_train[~held])
    validation = (data.x_train[held], data.y_train[held])
    image_data.save(target, Images(name, data.classes, train, validation, data.note, writers))


def held_out(groups: NDArray[np.int64], share: float, purpose: str = "validation split") -> NDArray[np.bool_]:
    """Which images are held out, (n,): always the same share of each group, at least one, and never its last."""
    shuffled = generator(0, purpose).permutation(len(groups))
    by_group = shuffled[np.argsort(groups[shuffled], kind="stable")]
    _, sizes = np.unique(groups, return_counts=True)
    held = np.zeros(len(groups), dtype=bool)
    for images in np.split(by_group, sizes.cumsum()[:-1]):
        count = min(max(1, round(share * len(images))), len(images) - 1)
        held[images[:count]] = True
    return held
