"""Synchronous gossip under outages (SFG paper): in every round the online clients mix their models and train.

A round has five steps:

1. Each online client finds its candidates: itself and its online neighbours.
2. The rule scores the candidates, given their lags and ages before the round. Each client's scores, divided by their
   sum, are a row of the mixing weights W.
3. All online clients mix at once: x_i ← Σ_j w_ij x_j.
4. All online clients train on their own samples. With the rule's option ``catch_up``, returning clients train longer.
5. Lags and ages are updated. An online client's lag becomes the mean of its candidates' lags under the same weights,
   and training does not reset it. An offline client's lag grows by 1. A client's age becomes 0 if it trained, and
   otherwise grows by 1.

The option ``order`` swaps mixing and training. The article uses ``mix_then_train``, since a returning client
"aggregates the model it froze before the outage". Models are then evaluated just after they were trained on their
clients' own data. ``train_then_mix`` shows how much the results depend on this order.

The option ``returning`` sets what a client does in its first round after an outage. All clients count as online before
round 1.

- ``trains_and_mixes``: it behaves like any other client.
- ``only_mixes``: it mixes the model that it had before the outage, and does not train.
- ``only_trains``: it trains, and exchanges no model with its neighbours.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from torch import Tensor
from torch.nn.functional import embedding_bag

from outagefl.conversion import accepts_mappings
from outagefl.errors import InputError
from outagefl.simulation.engines import common
from outagefl.simulation.objective import Objective
from outagefl.simulation.objectives.classification import BY_ACCURACY
from outagefl.simulation.rules.gossip_rule import GossipRule, load_rule
from outagefl.simulation.rules.gossip_view import GossipView, normalise
from outagefl.simulation.training.devices import moved
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.threads import for_each, thread_count
from outagefl.study.spec import GossipRun

# The metrics that are recorded for every client. docs/contributing/architecture.md says how to add one.
METRICS = ("accuracy", "loss", "online", "lag", "age", "self_weight", "neighbours", "diverged", "steps")

COLUMNS = {"cpu": 1 << 11, "cuda": 1 << 16}  # columns mixed at a time, so that they stay in a CPU's cache
SMALL = 1 << 23  # a matrix of models with at most this many numbers is mixed in one piece, which saves copies
DENSE_FROM = 1 / 4  # from this share of non-zero weights on, a dense product is faster on a CPU

Rule = Callable[[GossipView], NDArray[np.float64]]


@accepts_mappings(spec=GossipRun)
def run(
    spec: GossipRun,
    trainer: LocalTrainer,
    topology: NDArray[np.int64],
    availability: NDArray[np.bool_],
    report: Callable[[int, float], None],
    probability: NDArray[np.float64] | None = None,
    checkpoint: common.Checkpoint = common.NONE,
) -> pd.DataFrame:
    """Train and evaluate one run, and return its metrics as a ``common.tidy`` table whose time is the round.

    Evaluations record the objective's metrics and loss on each client's own test samples. After training has diverged,
    they record ``diverged`` = 1 and scores at chance level. Every round also records for each client:

    - ``online``: 0 or 1;
    - ``lag``: its lag after the round;
    - ``age``: the number of rounds since it last trained, before the round;
    - ``self_weight`` and ``neighbours``: the weight of its own model and the number of clients that it mixes with, if
      it is online;
    - ``steps``: its number of local steps, if the rule has the option ``catch_up``.

    Args:
        spec: The run's settings.
        trainer: Trains and evaluates the clients.
        topology: The undirected edges, (E, 2).
        availability: Who is online in each round, bool (T, N).
        report: Called at every evaluation with the round and the mean score over all clients.
        probability: The probabilities that availability was drawn from, if any. No gossip rule uses them.
        checkpoint: Saves the state after a round, and restores it when the run is resumed.

    Raises:
        InputError: An input does not fit the spec.
    """
    rounds, clients = spec.rounds, spec.clients
    common.check_array("availability", availability, np.bool_, rounds, clients)
    common.check_edges(topology, clients)
    if not any(map(len, trainer.partition.test)):
        raise InputError(
            "partition: gives the clients no test samples, but the gossip engine tests each client on its own "
            "samples; expected by_user, or a partition with the option test_images, such as dirichlet"
        )
    rule = load_rule(spec.rule)
    neighbours = adjacency(topology, clients)
    state = checkpoint.resume(GossipState) or start(trainer.network.state, clients, rounds, common.objective(trainer))
    if rule.catch_up is not None and not state.round:
        common.metric_names(METRICS, common.objective(trainer))  # raises if the objective also has a metric "steps"
        state.metrics["steps"] = np.full((rounds, clients), np.nan)
    while state.round < rounds:
        online = availability[state.round]
        advance(state, rule, trainer, neighbours, online, spec.order, spec.returning, spec.seed)
        if common.due(state.round, rounds, every=spec.evaluation.every):
            evaluate(state, trainer)
            report(state.round, common.mean_score(state.results[0]))
        checkpoint.offer(state.round, state)
    if not state.diverged:
        checkpoint.conclude(trainer, state.models.unbind(), per_client=True)
    return common.tidy(state.metrics, np.arange(1.0, rounds + 1))


@dataclass
class GossipState:
    """Everything that a run carries from one round to the next, for N clients, d parameters and T rounds.

    Attributes:
        models: The clients' models, float32 (N, d).
        lag: How many rounds of the others' progress each model has missed, (N,).
        age: The number of rounds since each client last trained, (N,).
        online: Whether each client was online in the last round, (N,).
        gap_sum: The sum of the gaps that each client has observed so far, (N,). A candidate's gap is its lag minus the
            lag of the client's freshest candidate in that round.
        gap_count: The number of those gaps, (N,). One freshest candidate per round is not counted, since its gap is
            always 0.
        results: The objective's v values for each client at its last evaluation, (v, N).
        changed: Whether each client's model may have changed since that evaluation, (N,).
        rounds_trained: The number of rounds in which each client has trained, (N,).
        metrics: The values of each metric, (T, N), with NaN where nothing was measured.
        round: The number of completed rounds.
        diverged: Whether training has diverged. Models then stay as they are, but lags and ages are still updated.
        memory: What the rule keeps between rounds.
    """

    models: Tensor
    lag: NDArray[np.float64]
    age: NDArray[np.float64]
    online: NDArray[np.bool_]
    gap_sum: NDArray[np.float64]
    gap_count: NDArray[np.int64]
    results: NDArray[np.float64]
    changed: NDArray[np.bool_]
    rounds_trained: NDArray[np.int64]
    metrics: dict[str, NDArray[np.float64]]
    round: int = 0
    diverged: bool = False
    memory: dict[str, NDArray[Any]] = field(default_factory=dict)

    def __setstate__(self, saved: dict[str, Any]) -> None:
        """Restore a checkpoint's state. Those of earlier releases have no memory."""
        vars(self).update({"memory": {}} | saved)

    def record(self, **values: NDArray[Any]) -> None:
        """Record metrics of the last round, each with one value per client. ``METRICS`` lists the valid names."""
        for name, value in values.items():
            self.metrics[name][self.round - 1] = value


def adjacency(edges: NDArray[np.int64], clients: int) -> NDArray[np.bool_]:
    """The symmetric adjacency matrix of an undirected graph with ``edges`` (E, 2), (N, N), without self-loops."""
    matrix = np.zeros((clients, clients), dtype=bool)
    matrix[edges[:, 0], edges[:, 1]] = True
    return matrix | matrix.T


def start(row: Tensor, clients: int, rounds: int, objective: Objective = BY_ACCURACY) -> GossipState:
    """Return the state before round 1: every client is online and holds the model ``row`` (d,), with lag and age 0."""
    of_every_run = [name for name in METRICS if name != "steps"]
    return GossipState(
        models=row.repeat(clients, 1),
        lag=np.zeros(clients),
        age=np.zeros(clients),
        online=np.ones(clients, dtype=bool),
        gap_sum=np.zeros(clients),
        gap_count=np.zeros(clients, dtype=np.int64),
        results=np.full((len(objective.names), clients), np.nan),
        changed=np.ones(clients, dtype=bool),
        rounds_trained=np.zeros(clients, dtype=np.int64),
        metrics={name: np.full((rounds, clients), np.nan) for name in common.metric_names(of_every_run, objective)},
    )


def advance(
    state: GossipState,
    rule: Rule,
    trainer: LocalTrainer,
    neighbours: NDArray[np.bool_],
    online: NDArray[np.bool_],
    order: str,
    returning: str,
    seed: int = 0,
) -> None:
    """Simulate the next round.

    Args:
        state: The run's state, which is updated in place.
        rule: Scores the candidates. ``load_rule`` makes one from its settings.
        trainer: Trains the clients.
        neighbours: The graph's adjacency matrix, (N, N).
        online: Whether each client is online in this round, (N,).
        order: Whether clients first mix or first train; see the module's docstring.
        returning: What a client does in its first round after an outage; see the module's docstring.
        seed: Seeds the rule's generator.
    """
    state.round += 1
    catch_up = rule.catch_up if isinstance(rule, GossipRule) else None
    trains, mixes = roles(online, state.online, returning)
    if order == "train_then_mix":
        train(state, trainer, trains, catch_up)
    view = GossipView(
        candidates(neighbours, mixes),
        state.lag,
        state.age,
        mean_gap(state),
        number=state.round - 1,
        seed=seed,
        memory=state.memory,
        online=online.copy(),
    )
    for array in (view.candidates, view.lag, view.age, view.online):  # the rule must not change what is used again
        array.flags.writeable = False
    weights = normalise(rule(view), view.candidates)
    if not state.diverged:
        mix(state.models, weights, mixes)
    if order == "mix_then_train":
        train(state, trainer, trains, catch_up)

    lag = np.where(online, weights @ state.lag, state.lag + 1)
    others = view.candidates.sum(axis=1) - 1
    state.record(
        online=online,
        lag=lag,
        age=state.age,
        self_weight=np.where(online, weights.diagonal(), np.nan),
        neighbours=np.where(online, others, np.nan),
    )
    # The freshest candidate always has gap 0, which says nothing about the others, so it is not counted.
    state.gap_sum += view.gap(view.lag).sum(axis=1, where=view.candidates)
    state.gap_count += others
    state.lag, state.age = lag, np.where(trains, 0.0, state.age + 1)
    state.online = online
    state.changed |= online  # only these need a new evaluation
    state.rounds_trained += trains


def roles(
    online: NDArray[np.bool_], online_before: NDArray[np.bool_], returning: str
) -> tuple[NDArray[np.bool_], NDArray[np.bool_]]:
    """Return two masks (N,): the clients that train in this round, and the clients that mix."""
    settled = online & online_before
    trains = settled if returning == "only_mixes" else online
    mixes = settled if returning == "only_trains" else online
    return trains, mixes


def candidates(neighbours: NDArray[np.bool_], mixes: NDArray[np.bool_]) -> NDArray[np.bool_]:
    """Return a mask (N, N) whose row i marks client i and, if it mixes, its neighbours that also mix."""
    return (neighbours & np.outer(mixes, mixes)) | np.eye(len(mixes), dtype=bool)


def mean_gap(state: GossipState) -> NDArray[np.float64]:
    """Return the mean of the gaps that each client has observed, (N,). It is infinite before the first one."""
    mean = np.full(len(state.gap_sum), np.inf)
    np.divide(state.gap_sum, state.gap_count, out=mean, where=state.gap_count > 0)
    return mean


def train(state: GossipState, trainer: LocalTrainer, trains: NDArray[np.bool_], catch_up: int | None = None) -> None:
    """Train the clients that the mask ``trains`` (N,) marks, in place. Nobody trains once training has diverged.

    Each client also makes up the training of at most ``catch_up`` rounds that it has just missed.
    """
    clients = np.flatnonzero(trains)
    train_clients = trainer.train
    if catch_up is not None:
        extra_rounds = np.minimum(state.age, catch_up).astype(np.int64)
        train_clients = partial(trainer.train, extra_rounds=extra_rounds[trains])
        if "steps" in state.metrics:
            steps = np.zeros(len(trains))
            steps[clients] = [trainer.steps(client) for client in clients.tolist()]
            state.record(steps=steps * (1 + extra_rounds))
    if state.diverged:
        return
    with common.divergence_noted(state):
        train_clients([state.models[i] for i in clients], clients, state.round, state.rounds_trained[trains])


def mix(models: Tensor, weights: NDArray[np.float64], mixes: NDArray[np.bool_]) -> None:
    """Compute x_i ← Σ_j w_ij x_j in place, simultaneously for all clients that mix.

    This takes O(E · d) time for E non-zero weights.

    Args:
        models: The clients' models, float32 (N, d).
        weights: The mixing weights, (N, N).
        mixes: Whether each client mixes, (N,). The other clients' models are neither read nor changed.
    """
    receivers = moved(np.flatnonzero(mixes), models.device)
    among = weights[np.ix_(mixes, mixes)].astype(np.float32)
    dense = np.count_nonzero(among) >= DENSE_FROM * among.size
    product = (_dense if dense else _sparse)(among, receivers)
    at_once = models.shape[1] if models.numel() <= SMALL else COLUMNS[models.device.type]

    def mix_columns(columns: Tensor) -> None:
        if len(receivers) == len(models):
            columns.copy_(product(columns))  # the same as below, and twice as fast
        else:
            columns.index_copy_(0, receivers, product(columns))

    for_each(models.split(at_once, dim=1), [mix_columns] * (thread_count() if models.is_cpu else 1))


def _dense(weights: NDArray[np.float32], receivers: Tensor) -> Callable[[Tensor], Tensor]:
    matrix = moved(weights, receivers.device)
    return lambda columns: matrix @ columns.index_select(0, receivers)


def _sparse(weights: NDArray[np.float32], receivers: Tensor) -> Callable[[Tensor], Tensor]:
    """Return a function that multiplies by the sparse weights."""
    rows, sources = np.divmod(np.flatnonzero(weights), len(weights))
    parts = sources, rows.searchsorted(np.arange(len(weights))), weights[rows, sources]
    chosen, bags, values = (moved(part, receivers.device) for part in parts)
    where = receivers[chosen]
    sum_rows = partial(embedding_bag, offsets=bags, mode="sum", per_sample_weights=values)

    def multiply(columns: Tensor) -> Tensor:
        if columns.is_cpu and not columns.is_contiguous():  # embedding_bag would copy the offline clients' rows too
            return sum_rows(chosen, columns.index_select(0, receivers))
        return sum_rows(where, columns)

    return multiply


def evaluate(state: GossipState, trainer: LocalTrainer) -> None:
    """Evaluate the models that have changed since their last evaluation, and record the results of all clients.

    Once training has diverged, all clients are scored at chance level.
    """
    if not state.diverged:
        clients = np.flatnonzero(state.changed)
        with common.divergence_noted(state):
            state.results[:, clients] = trainer.evaluate(state.models, clients, state.round)
        state.changed[:] = False
    if state.diverged:
        state.results[:] = np.reshape(common.chance_values(trainer), (-1, 1))
        state.record(diverged=np.ones(len(state.models)))
    state.record(**common.named(common.objective(trainer), state.results))
