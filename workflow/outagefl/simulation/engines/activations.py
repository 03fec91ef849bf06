"""When the nodes of asynchronous gossip are active. A node's work pauses while it is offline."""

import math

import numpy as np
from numpy.typing import NDArray

from outagefl.simulation.fleet.timeline import TOLERANCE


class Activations:
    """The times at which nodes finish their local training, which takes each one its interval of time online.

    Args:
        intervals: The seconds online between each node's activations, (n,).
        availability: Who is online in each round, bool (T, n), or None if all always are.
        round_seconds: The length of such a round. Work that ends exactly with a round belongs to that round.
        at_once: Whether a node's first activation takes no time, as in the DFL-AA paper.
    """

    def __init__(
        self,
        intervals: NDArray[np.float64],
        availability: NDArray[np.bool_] | None = None,
        round_seconds: float = math.inf,
        *,
        at_once: bool = True,
    ) -> None:
        self._intervals: list[float] = intervals.tolist()
        self._availability, self._seconds, self._first = availability, float(round_seconds), int(not at_once)
        self._online_rounds = [] if availability is None else [np.flatnonzero(column) for column in availability.T]

    def time(self, node: int, count: int) -> float:
        """Return when a node is active after ``count`` earlier activations, or infinity if it never is."""
        return self._locate(node, count)[0]

    def online(self, node: int, count: int) -> NDArray[np.bool_] | None:
        """Return who is online at that activation, (n,), or None if all always are."""
        return None if self._availability is None else self._availability[self._locate(node, count)[1]]

    def _locate(self, node: int, count: int) -> tuple[float, int]:
        """Return the time of an activation, and its row of the availability."""
        work = float(self._intervals[node]) * (count + self._first)
        if self._availability is None:
            return work, 0
        rounds = work / self._seconds
        earlier = max(math.ceil(rounds - TOLERANCE) - 1, 0)  # the rounds online before that of the activation
        if earlier >= len(self._online_rounds[node]):
            return math.inf, 0
        row = int(self._online_rounds[node][earlier])
        if rounds > earlier + 1 - TOLERANCE:  # a rounding error must not move it past the round's evaluation
            return (row + 1) * self._seconds, row
        return work + (row - earlier) * self._seconds, row


def activations_before(time: float, intervals: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return how often each node has been active before a time, if all start at 0 and are always online, (n,)."""
    nearest = np.round(time / intervals)
    return nearest + (nearest * intervals < time)


def first_event_from(time: float, intervals: NDArray[np.float64]) -> tuple[float, int]:
    """Return the time and the node of the first activation that ``activations_before`` does not count."""
    times = activations_before(time, intervals) * intervals
    return float(times.min()), int(times.argmin())
