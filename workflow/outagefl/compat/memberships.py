"""The reader of communities, with the arguments that it had at 93484b3."""

from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from outagefl.errors import DataError
from outagefl.simulation.scenario.inputs import load_array


def load(path: Path | str, clients: int) -> NDArray[np.int64]:
    """Each client's community; DataError for a file with another number of clients."""
    community = load_array(path)
    if community.shape != (clients,):
        raise DataError(f"{path}: an array of shape {community.shape}; expected the communities of {clients} clients")
    return community
