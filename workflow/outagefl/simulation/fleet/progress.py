"""The part of a server run's state that belongs to its fleet."""

from dataclasses import dataclass, field

import numpy as np
from numpy.typing import NDArray

from outagefl.simulation.fleet.fleet import Fleet, FleetState
from outagefl.simulation.fleet.updates import Updates


@dataclass
class FleetProgress:
    """The clock, and the updates that are on their way.

    A client is trained in the round in which it starts, because it then has that round's model and the rule's memory.
    Its update waits here until it arrives.

    Attributes:
        state: The time, the running tasks and what the server knows about its clients.
        pending: The updates of running tasks, by client.
        ends: The time at which each round has ended.
    """

    state: FleetState
    pending: dict[int, Updates] = field(default_factory=dict)
    ends: list[float] = field(default_factory=list)

    def deliver(self, trained: Updates, fleet: Fleet) -> Updates:
        """Take the updates that were ``trained`` in a round, and return those that have arrived in it."""
        clients = sorted(task.client for task in fleet.arrived)
        updates = trained
        if clients != trained.clients.tolist():
            self.pending |= {client: trained.one(place) for place, client in enumerate(trained.clients.tolist())}
            updates = Updates.joined([trained.none(), *(self.pending.pop(client) for client in clients)])
        history = self.state.history
        history.losses[clients], history.rms_losses[clients] = updates.losses.T
        return updates

    def participations(self, trained: NDArray[np.int64]) -> NDArray[np.int64]:
        """Return how many updates of each client have arrived, given how often each has been trained."""
        return trained - np.bincount(np.array([*self.pending], dtype=np.int64), minlength=len(trained))

    def round_ends(self, rounds: int) -> NDArray[np.float64]:
        """Return the time at the end of each round. Rounds after a divergence take the mean time of those before."""
        per_round = self.ends[-1] / len(self.ends) if self.ends else 1.0
        return np.concatenate([self.ends, per_round * np.arange(len(self.ends) + 1, rounds + 1)])
