"""The samples are sorted by class and cut into shards, and each client gets a few (McMahan et al., AISTATS 2017)."""

import numpy as np

from outagefl.data.image_data import PreparedData
from outagefl.errors import InputError
from outagefl.simulation.scenario.groups import require_classes
from outagefl.simulation.scenario.partitions import (
    SET_ASIDE,
    Partition,
    with_share_set_aside,
    with_tests,
    without_tests,
)

OPTION_SCHEMA = {"set_aside": SET_ASIDE}


def split(
    data: PreparedData,
    clients: int,
    rng: np.random.Generator,
    *,
    shards: int,
    test_images: int | None = None,
    set_aside: float = 0,
) -> Partition:
    """Give each client ``shards`` random shards of the training samples, and add test samples with ``with_tests``.

    The order within a class is random, and the shards' sizes differ by at most one.

    Raises:
        InputError: There are more shards than samples.
    """
    require_classes(data)
    images = rng.permutation(len(data.y_train))
    if clients * shards > len(images):
        raise InputError(
            f"partition.shards: {shards} for each of {clients} clients is more than the {len(images)} training images"
        )
    pieces = np.array_split(images[np.argsort(data.y_train[images], kind="stable")], clients * shards)
    dealt = rng.permutation(len(pieces)).reshape(clients, shards)
    parts = [np.concatenate([pieces[number] for number in hand]) for hand in dealt]
    partition = with_tests(data, without_tests(data, parts), test_images, rng)
    return with_share_set_aside(data, partition, set_aside, rng)
