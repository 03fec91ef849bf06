"""Another availability, rearranged so that how often a client is online depends on the data that it holds."""

from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from outagefl.simulation.scenario import inputs


def matrix(rounds: int, clients: int, rng: np.random.Generator, *, of: Path, tied_to: Path) -> NDArray[np.bool_]:
    """Assign each device (column) of another availability to one client, and return the matrix (rounds, clients).

    The client with the highest mean probability gets the device that is online most often, the second gets the second,
    and so on. Only the order of the probabilities matters. Each device keeps its outages, so the same number of clients
    is online in every round.

    Args:
        rounds: The number of rounds.
        clients: The number of clients.
        rng: Orders clients whose probabilities are equal.
        of: The file of the other availability.
        tied_to: The file of the probabilities. By default they follow the clients' labels, as in the FedSWE paper.
    """
    online = inputs.load_array(of)
    probability = inputs.load_array(tied_to).mean(axis=0)
    devices_in_order = np.argsort(online.sum(axis=0), kind="stable")
    shuffled = rng.permutation(clients)
    clients_in_order = shuffled[np.argsort(probability[shuffled], kind="stable")]
    device = np.empty(clients, dtype=np.int64)
    device[clients_in_order] = devices_in_order
    placed: NDArray[np.bool_] = online[:, device]
    return placed
