"""The view that a gossip rule gets of a round, and the mixing weights made from its scores.

A rule scores every candidate of every receiver. Rows are receivers, columns are candidates. All quantities are those
*before* the round's mixing. In the SFG article's example a client returns after two rounds among fresh neighbours:

>>> from outagefl.simulation.rules.gossip import sfg
>>> everyone = np.ones((3, 3), dtype=bool)
>>> view = GossipView(everyone, lag=np.array([2, 0, 0]), age=np.zeros(3), mean_gap=np.full(3, np.inf))
>>> normalise(sfg.scores(view, gamma=0.5), everyone)[0].round(3)
array([0.111, 0.444, 0.444])
"""

from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.errors import RuleError
from outagefl.randomness import generator
from outagefl.simulation.rules.checks import require_array

Floats = NDArray[np.float64]

ROUNDING = 1e-9  # lags are weighted means, so a difference this small is only a rounding error


@dataclass(frozen=True)
class GossipView:
    """One round of N clients as a rule sees it.

    Attributes:
        candidates: A mask (N, N). Row i marks the set C_i: client i and the neighbours whose models reach it. If client
            i does not mix in this round, the row marks only i. It is symmetric unless offline clients only send.
        lag: How many rounds of the others' progress each model has missed, (N,). Mixing averages the lags, and training
            does not reset them.
        age: How many rounds each client has missed since it last trained, (N,). It is 0 if the client trained in the
            previous round.
        mean_gap: For each client, the mean ``gap`` in lag of its candidates in earlier rounds, (N,). One freshest
            candidate per round is not counted. It is infinite until the client has mixed with a neighbour.
        number: The round t, counted from 0.
        seed: The run's seed.
        memory: The arrays and tensors that the rule keeps between rounds, by name. Checkpoints save them.
        online: Whether each client is online, (N,). If it is not given, all are.
        trains_offline: Whether clients go on training during an outage.
    """

    candidates: NDArray[np.bool_]
    lag: Floats
    age: Floats
    mean_gap: Floats
    number: int = 0
    seed: int = 0
    memory: dict[str, NDArray[Any]] = field(default_factory=dict)
    online: NDArray[np.bool_] = field(default_factory=lambda: np.ones(1, dtype=bool))
    trains_offline: bool = False

    @property
    def missing(self) -> NDArray[np.bool_]:
        """Whether each client misses this round's training through an outage, (N,)."""
        return ~(self.online | self.trains_offline)

    @cached_property
    def rng(self) -> np.random.Generator:
        """The rule's own generator, which depends only on the seed and the round."""
        return generator(self.seed, "gossip rule", self.number)

    @property
    def neighbours(self) -> NDArray[np.bool_]:
        """The candidates without the receiver itself, (N, N)."""
        return self.candidates & ~np.eye(len(self.candidates), dtype=bool)

    def gap(self, staleness: Floats) -> Floats:
        """Return how far each candidate is behind the receiver's freshest candidate, (N, N).

        The gap is 0 for the freshest candidate, and infinite for clients that are not candidates.

        Args:
            staleness: A value for each client, such as ``lag`` or ``age``, (N,).
        """
        among = np.where(self.candidates, staleness, np.inf)
        freshest: Floats = among.min(axis=1, keepdims=True)
        return among - freshest

    def within(self, margin: float | Floats) -> NDArray[np.bool_]:
        """Return a mask (N, N) of the candidates whose gap in lag is at most ``margin``, allowing for rounding errors.

        Args:
            margin: A non-negative number of rounds, either one for all receivers or one for each, (N,).
        """
        limit = np.reshape(margin, (-1, 1)) + ROUNDING
        return self.candidates & (self.gap(self.lag) <= limit)


# The schema of the option ``gamma``, for the rules that use ``discount``. 0 is listed apart because tuning searches
# the first range, whose limits enter the cache keys of tuned runs.
GAMMA = {
    "anyOf": [{"type": "number", "exclusiveMinimum": 0, "maximum": 1}, {"type": "number", "const": 0}],
    "description": "factor on a model's weight for each round of lag or age",
}
# The schema of the option ``margin``, for the rules that cut.
MARGIN = {"type": "number", "minimum": 0, "description": "rounds that a candidate may lag behind the freshest"}


def discount(gamma: float, staleness: Floats) -> Floats:
    """Return the scores γ^staleness, where 0⁰ = 1."""
    if np.all(gamma == 0):  # a rounding error must not break a tie
        return np.where(staleness <= ROUNDING, 1.0, 0.0)
    return np.power(gamma, staleness)


def random_candidates(view: GossipView, count: int | NDArray[np.int64]) -> NDArray[np.bool_]:
    """Return a mask (N, N) of ``count`` random candidates for each receiver, or of all if it has fewer."""
    draws = np.where(view.candidates, view.rng.random(view.candidates.shape), np.inf)
    ranks = draws.argsort(axis=1).argsort(axis=1)
    return view.candidates & (ranks < np.reshape(count, (-1, 1)))


def normalise(scores: Floats, candidates: NDArray[np.bool_]) -> Floats:
    """Return the mixing weights (N, N): the candidates' scores, with each row divided by its sum.

    A rule should give the receiver or its freshest candidate a positive score, so that no row sums to zero however
    stale the other candidates are.

    Raises:
        RuleError: The scores have the wrong shape, a score is negative, or a row's sum is not positive and finite.
    """
    require_array("scores", scores, np.ndarray, candidates.shape)
    kept = np.where(candidates, scores, 0.0)
    totals: Floats = kept.sum(axis=1)
    broken = (kept < 0).any(axis=1) | ~np.isfinite(totals) | (totals <= 0)
    if broken.any():
        receiver = int(broken.argmax())
        row = kept[receiver]
        raise RuleError(
            f"scores of receiver {receiver}: expected non-negative numbers with a positive finite sum, "
            f"found {row.min():g} to {row.max():g} with the sum {row.sum():g}"
        )
    return kept / totals[:, None]
