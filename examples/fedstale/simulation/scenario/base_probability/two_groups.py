"""Half of the clients take part often, the others rarely."""

import numpy as np

from outagefl.simulation.scenario.partitions import Floats, Partition

OPTION_SCHEMA = {
    "often": {"type": "number", "exclusiveMinimum": 0, "maximum": 1, "description": "probability of the first half"},
    "rarely": {"type": "number", "exclusiveMinimum": 0, "maximum": 1, "description": "probability of the others"},
}


def probabilities(clients: int, partition: Partition | None, seed: int, *, often: float, rarely: float) -> Floats:
    """Each client's probability of taking part in a round, (clients,)."""
    return np.where(np.arange(clients) < clients // 2, float(often), float(rarely))
