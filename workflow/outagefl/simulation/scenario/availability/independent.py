"""Each client is online independently in each round, with a probability that may vary by client and round."""

from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from outagefl.simulation.scenario import fedawe_draws, inputs


def matrix(rounds: int, clients: int, rng: np.random.Generator, *, probability: Path) -> NDArray[np.bool_]:
    """Draw whether each client is online in each round, with the probabilities in the file ``probability``.

    The random numbers do not depend on the probabilities. With the same seed, raising a probability can therefore only
    turn a client from offline to online.

    If the probabilities follow a partition with ``draws: fedawe``, the draws are those of FedAWE's released code.
    """
    probabilities = inputs.load_array(probability)
    if (stream := inputs.load_stream(probability)) is not None:
        return fedawe_draws.online(stream, probabilities)
    online: NDArray[np.bool_] = rng.random((rounds, clients)) < probabilities
    return online
