"""The checks with which the engines of earlier releases tested their inputs. ``scenario.contracts`` has today's."""

from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.errors import InputError


def check_array(what: str, array: NDArray[Any], dtype: type, *shape: int) -> None:
    """Raise InputError unless the input named ``what`` has this type of numbers and this shape."""
    if array.shape != shape or array.dtype != dtype:
        expected = f"{np.dtype(dtype)} of shape {shape}"
        raise InputError(f"{what}: found {array.dtype} of shape {array.shape}, expected {expected}")


def check_edges(edges: NDArray[np.int64], clients: int) -> None:
    """Raise InputError unless ``edges`` has the shape (E, 2) and each edge joins two different clients."""
    if edges.ndim != 2 or edges.shape[1] != 2:
        raise InputError(f"topology: found edges of shape {edges.shape}, expected (E, 2)")
    wrong = edges[((edges < 0) | (edges >= clients)).any(axis=1) | (edges[:, 0] == edges[:, 1])]
    if len(wrong):
        raise InputError(
            f"topology: found edge {wrong[0].tolist()}, expected two different clients of 0 to {clients - 1}"
        )
