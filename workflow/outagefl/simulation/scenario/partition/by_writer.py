"""Each client holds the images of one writer (LEAF, Caldas et al. 2018)."""

import numpy as np

from outagefl.data.image_data import PreparedData
from outagefl.errors import InputError
from outagefl.simulation.scenario.partition.by_user import of_users, with_at_least
from outagefl.simulation.scenario.partitions import SET_ASIDE, Partition, with_share_set_aside

OPTION_SCHEMA = {"set_aside": SET_ASIDE}


def split(
    data: PreparedData, clients: int, rng: np.random.Generator, *, min_images: int, set_aside: float = 0
) -> Partition:
    """Draw a different writer for each client, among those with at least ``min_images`` training images.

    A client gets all training and test images of its writer. The images of the other writers are not used.

    Raises:
        InputError: The data set names no writers, too few writers have enough images, or a drawn writer has no test
            image.
    """
    writers = data.writers
    if writers is None:
        raise InputError(
            "partition by_writer: the data set does not say who wrote its images; expected femnist, or own_data with "
            "users (dataset.user_column)"
        )
    eligible = with_at_least(writers, min_images)
    if clients > len(eligible):
        raise InputError(
            f"clients: {clients} is more than the {len(eligible)} of {len(writers.names)} writers with at least "
            f"{min_images} training images (partition.min_images)"
        )
    drawn = rng.choice(eligible, clients, replace=False)
    partition = of_users(data, writers, drawn)
    for writer, test_images in zip(drawn, partition.test, strict=True):
        if not len(test_images):
            raise InputError(f"partition by_writer: writer {writers.names[writer]} has no test image")
    return with_share_set_aside(data, partition, set_aside, rng)
