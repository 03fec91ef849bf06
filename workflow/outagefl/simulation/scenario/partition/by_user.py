"""Each client is one user of the data set, and has all of that user's samples."""

import numpy as np

from outagefl.data.image_data import PreparedData, Writers
from outagefl.errors import InputError
from outagefl.simulation.scenario.partitions import Indices, Partition, label_counts


def split(data: PreparedData, clients: int, rng: np.random.Generator, *, min_samples: int = 1) -> Partition:
    """Draw a user for each client, without repeats, among those with at least ``min_samples`` training samples.

    A client trains on all training samples of its user, and its own test samples are those of the same user. It may
    have none, which matters only if clients are tested on their own samples.

    Raises:
        InputError: If the data set has no users, or fewer such users than there are clients.
    """
    users = data.writers
    if users is None:
        raise InputError(
            "partition by_user: the data set has no users; expected own_data with dataset.user_column or an array "
            "'user', LEAF's JSON, or femnist"
        )
    eligible = with_at_least(users, min_samples)
    if clients > len(eligible):
        raise InputError(
            f"clients: {clients} is more than the {len(eligible)} of {len(users.names)} users with at least "
            f"{min_samples} training samples (partition.min_samples)"
        )
    return of_users(data, users, rng.choice(eligible, clients, replace=False))


def with_at_least(users: Writers, samples: int) -> Indices:
    """Return the indices of the users who have at least this many training samples."""
    return np.flatnonzero(np.bincount(users.train, minlength=len(users.names)) >= samples)


def of_users(data: PreparedData, users: Writers, drawn: Indices) -> Partition:
    """Return the partition in which client i has the samples of the user with the index ``drawn[i]``."""
    train, test = (_samples_of(owners, drawn) for owners in (users.train, users.test))
    held = label_counts(train, data.y_train, len(data.classes)) if data.targets == "classes" else None
    return Partition(train, test, held=held)


def _samples_of(owners: Indices, drawn: Indices) -> tuple[Indices, ...]:
    """Return the ascending indices of each drawn user's samples. One sort avoids a pass over the data per user."""
    order = np.argsort(owners, kind="stable")
    starts, ends = np.searchsorted(owners[order], [drawn, drawn + 1])
    return tuple(order[start:end] for start, end in zip(starts, ends, strict=True))
