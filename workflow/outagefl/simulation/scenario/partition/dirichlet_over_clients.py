"""Label skew: each class is divided among the clients in shares that are drawn from a Dirichlet distribution."""

import numpy as np

from outagefl.data.image_data import PreparedData
from outagefl.errors import InputError
from outagefl.simulation.scenario.groups import require_classes
from outagefl.simulation.scenario.partitions import (
    SET_ASIDE,
    Partition,
    divide,
    feed_empty,
    with_share_set_aside,
    with_tests,
    without_tests,
)

ATTEMPTS = 1000  # draws in search of one that gives every client enough samples

OPTION_SCHEMA = {"set_aside": SET_ASIDE}


def split(
    data: PreparedData,
    clients: int,
    rng: np.random.Generator,
    *,
    alpha: float,
    min_samples: int = 1,
    test_images: int | None = None,
    set_aside: float = 0,
) -> Partition:
    """Divide the training samples of each class in shares ~ Dirichlet(α·1), as the DFL-AA and SFG papers do.

    The shares are redrawn until every client has ``min_samples`` samples, counted before any are set aside.

    Raises:
        InputError: There are too few samples, or no draw gave every client enough.
    """
    require_classes(data)
    for _ in range(ATTEMPTS):
        partition = _draw(data, clients, alpha, rng)
        if min(map(len, partition.train)) >= min_samples:
            return with_share_set_aside(data, with_tests(data, partition, test_images, rng), set_aside, rng)
        if clients * min_samples > len(data.y_train):
            break
    raise InputError(
        f"partition.min_samples: {min_samples}: no draw gave each of {clients} clients that many of the "
        f"{len(data.y_train):,} training samples; expected a smaller minimum, fewer clients or an alpha above {alpha:g}"
    )


def _draw(data: PreparedData, clients: int, alpha: float, rng: np.random.Generator) -> Partition:
    """Draw once. An empty client takes a sample from the largest, whereas DFL-AA's code gives it a random one."""
    shares = rng.dirichlet(np.full(clients, alpha), size=len(data.classes)).T
    shares[:, ~shares.any(axis=0)] = 1 / clients  # a huge α gives only zeros, but its limit is equal shares
    parts = divide(data.y_train, shares, rng)
    feed_empty(parts, np.arange(clients))
    with np.errstate(invalid="ignore"):  # for a tiny α, all shares of a client can be 0
        return without_tests(data, parts, shares / shares.sum(axis=1, keepdims=True))
