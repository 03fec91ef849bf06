"""The label skew of `dirichlet`, but models are evaluated on the whole test set."""

from dataclasses import replace

import numpy as np

from outagefl.data import checks
from outagefl.data.image_data import PreparedData
from outagefl.errors import InputError
from outagefl.randomness import seed_of
from outagefl.simulation.scenario import fedawe_draws
from outagefl.simulation.scenario.groups import require_classes
from outagefl.simulation.scenario.partitions import (
    Partition,
    divide,
    divide_in_order,
    feed_empty,
    in_order,
    without_tests,
)

OPTION_SCHEMA = {
    "draws": {
        "enum": ["fedawe"],
        "description": "gives a seed the partition, and the availability by labels, that FedAWE's released code draws",
    },
}


def split(
    data: PreparedData,
    clients: int,
    rng: np.random.Generator,
    *,
    alpha: float,
    class_groups: int = 1,
    draws: str | None = None,
) -> Partition:
    """Divide the training samples by label mixes ν_i ~ Dirichlet(α·1) (FedSWE paper, section 7; Hsu et al. 2019).

    The samples of class c go to the clients in proportion to ν_i[c], and each sample goes to exactly one client.

    Classes and clients are both divided into ``class_groups`` consecutive groups. The clients of a group hold all
    samples of that group's classes, and no others. The paper's periodic dynamics (section 7.1) use 2 groups of 5
    classes and 50 clients each.

    The paper leaves these details open, so they are our choice:

    - For each class, the cumulative counts are rounded, with the clients in random order.
    - A class whose share is 0 for every client is divided evenly within its group.
    - A client that gets no sample takes one from the largest client of its group.

    With ``draws: fedawe`` the mixes are those that FedAWE's released code draws for the run's seed, and as there
    neither samples nor clients are shuffled. The partition then keeps that code's random stream, which the clients'
    probabilities and their availability continue.

    Raises:
        InputError: There are more groups than classes or clients, or a group has more clients than samples.
    """
    require_classes(data)
    labels, classes = data.y_train, len(data.classes)
    checks.whole("partition.class_groups", class_groups, 1, min(classes, clients))
    group_of_class, group_of_client = in_order(classes, class_groups), in_order(clients, class_groups)
    images = np.bincount(group_of_class[labels], minlength=class_groups)
    members = np.bincount(group_of_client)
    for group in np.flatnonzero(members > images).tolist():
        whose = f" of group {group}" if class_groups > 1 else ""
        raise InputError(
            f"clients: {members[group]}{whose} is more than the {images[group]} training images there are to split"
        )

    stream = fedawe_draws.new_stream(seed_of(rng)) if draws == "fedawe" else None
    mixes = np.zeros((clients, classes))
    for group in range(class_groups):
        of_class = group_of_class == group
        drawn = (stream or rng).dirichlet(np.full(of_class.sum(), alpha), size=members[group])
        mixes[np.ix_(group_of_client == group, of_class)] = np.nan_to_num(drawn)  # a tiny α can give the stream 0 / 0
    evenly = group_of_client[:, None] == group_of_class
    shares = np.where(mixes.any(axis=0), mixes, evenly)
    parts = divide_in_order(labels, shares) if stream else divide(labels, shares, rng)
    for group in range(class_groups):
        feed_empty(parts, np.flatnonzero(group_of_client == group))
    partition = without_tests(data, parts, mixes)
    return replace(partition, stream=fedawe_draws.state_of(stream)) if stream else partition
