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

The option ``offline`` lets an offline client still train, send, or send and mix (Table 5). Its lag grows unless it
trains. With ``links``, each link is down in a round with its loss rate, which removes a candidate at both ends.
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
from outagefl.errors import RuleError
from outagefl.randomness import generator
from outagefl.simulation.engines import common
from outagefl.simulation.local.clients import Clients
from outagefl.simulation.local.evaluation import OF_EACH_CLIENT, Scorer, consensus_distance
from outagefl.simulation.local.exchange import Delivery, Exchange, Turn
from outagefl.simulation.local.personal import PERSONAL, ClientModels, require_own_tests
from outagefl.simulation.objective import Objective
from outagefl.simulation.objectives.classification import BY_ACCURACY
from outagefl.simulation.rules.gossip_rule import GossipRule, load_rule
from outagefl.simulation.rules.gossip_view import GossipView, normalise
from outagefl.simulation.rules.rule_hooks import PeerHooks
from outagefl.simulation.training.devices import moved
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.threads import for_each, thread_count
from outagefl.study.spec import Evaluation, GossipRun

# The metrics that runs may record. docs/contributing/architecture.md says how to add one.
METRICS = (
    "accuracy",
    "loss",
    "online",
    "lag",
    "age",
    "self_weight",
    "neighbours",
    "diverged",
    # on request
    "steps",
    "local_steps",
    "bytes_sent",
    "consensus_distance",
)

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
    links: NDArray[np.float64] | None = None,
) -> pd.DataFrame:
    """Train and evaluate one run, and return its metrics as a ``common.tidy`` table whose time is the round.

    Evaluations record the objective's metrics and loss, as the setting ``evaluated`` says. After training has diverged,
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
        links: The probability that each edge is down in a round, (E,), if links fail.

    Raises:
        InputError: Clients are to be tested on samples of their own, but have none.
    """
    rounds, clients = spec.rounds, spec.clients
    if spec.evaluated == PERSONAL:
        require_own_tests(trainer.partition)
    rule, hooks = load_rule(spec.rule), PeerHooks.load("gossip rule", spec.rule, spec.backbone)
    neighbours = adjacency(topology, clients)
    state = checkpoint.resume(GossipState) or _start_run(spec, trainer, rule, hooks)
    peers = Clients.of(hooks, trainer, state.memory, state.client_states, state.rounds_trained)
    scorer = Scorer(peers, spec.evaluated, spec.evaluation.images)
    exchange = None
    if hooks.changes_messages:
        linked = [np.flatnonzero(row).tolist() for row in neighbours]
        exchange = Exchange(hooks, trainer, state.memory, state.client_states, linked)
    while state.round < rounds:
        if links is not None:
            is_up = generator(spec.seed, "link failures", state.round).random(len(links)) >= links
            neighbours = adjacency(topology[is_up], clients)
        online = availability[state.round]
        advance(state, rule, peers, neighbours, online, spec.order, spec.returning, spec.seed, spec.offline, exchange)
        if common.due(state.round, rounds, every=spec.evaluation.every, after=spec.evaluation.after):
            evaluate(state, trainer, scorer)
            _record_requested(state, trainer, spec.evaluation)
            report(state.round, common.mean_score(state.results[0]))
        checkpoint.offer(state.round, state)
    if not state.diverged:
        checkpoint.conclude(trainer, scorer.models(state.models, rounds), per_client=scorer.per_client)
    return common.tidy(state.metrics, np.arange(1.0, rounds + 1))


def _start_run(spec: GossipRun, trainer: LocalTrainer, rule: GossipRule, hooks: PeerHooks) -> "GossipState":
    """Return the state before round 1, with the rule's memory and room for the metrics that this run records."""
    objective = common.objective(trainer)
    state = start(trainer.network.state, spec.clients, spec.rounds, objective)
    if hooks.memory:
        state.memory = hooks.initial_memory(spec.clients, trainer.network.trained)
        if not isinstance(state.memory, dict):
            raise RuleError(f"memory: expected a dictionary of arrays or tensors, found {type(state.memory).__name__}")
    if rule.catch_up is not None:
        common.metric_names(["loss", "steps"], objective)  # raises if the objective also has a metric "steps"
        state.metrics["steps"] = np.full((spec.rounds, spec.clients), np.nan)
    of_system = common.requested_metrics(spec.evaluation, objective)
    if spec.evaluated not in OF_EACH_CLIENT:
        of_system += tuple(objective.names)
    state.metrics |= {name: np.full(spec.rounds, np.nan) for name in of_system}
    return state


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
        metrics: The values of each metric, (T, N) or for the whole system (T,), with NaN where nothing was measured.
        round: The number of completed rounds.
        diverged: Whether training has diverged. Models then stay as they are, but lags and ages are still updated.
        memory: What the rule keeps between rounds.
        client_states: What each client keeps for the rule.
        local_steps: The steps that all clients have taken, if the run records its costs.
        bytes_sent: The size of all messages so far.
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
    memory: dict[str, Any] = field(default_factory=dict)
    client_states: dict[int, dict[str, Any]] = field(default_factory=dict)
    local_steps: int = 0
    bytes_sent: int = 0

    def __setstate__(self, saved: dict[str, Any]) -> None:
        """Restore a checkpoint's state. Those of earlier releases have no memory."""
        vars(self).update({"memory": {}, "client_states": {}} | saved)

    def record(self, **values: NDArray[Any] | float) -> None:
        """Record metrics of the last round. ``METRICS`` lists the valid names."""
        for name, value in values.items():
            self.metrics[name][self.round - 1] = value


def adjacency(edges: NDArray[np.int64], clients: int) -> NDArray[np.bool_]:
    """The symmetric adjacency matrix of an undirected graph with ``edges`` (E, 2), (N, N), without self-loops."""
    matrix = np.zeros((clients, clients), dtype=bool)
    matrix[edges[:, 0], edges[:, 1]] = True
    return matrix | matrix.T


def start(row: Tensor, clients: int, rounds: int, objective: Objective = BY_ACCURACY) -> GossipState:
    """Return the state before round 1: every client is online and holds the model ``row`` (d,), with lag and age 0."""
    of_every_run = [name for name in METRICS if name not in ("steps", *common.COSTS, common.CONSENSUS)]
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
    trainer: LocalTrainer | Clients,
    neighbours: NDArray[np.bool_],
    online: NDArray[np.bool_],
    order: str,
    returning: str,
    seed: int = 0,
    offline: str = "idle",
    exchange: Exchange | None = None,
) -> None:
    """Simulate the next round.

    Args:
        state: The run's state, which is updated in place.
        rule: Scores the candidates. ``load_rule`` makes one from its settings.
        trainer: Trains the clients.
        neighbours: The adjacency matrix of the links that are up, (N, N).
        online: Whether each client is online in this round, (N,).
        order: Whether clients first mix or first train; see the module's docstring.
        returning: What a client does in its first round after an outage; see the module's docstring.
        seed: Seeds the rule's generator.
        offline: What a client still does during an outage.
        exchange: Sends and merges the messages, if the rule does more than average whole models.
    """
    state.round += 1
    catch_up = rule.catch_up if isinstance(rule, GossipRule) else None
    trains, mixes = roles(online, state.online, returning)
    sends = mixes | ~online if offline in ("sends", "sends_and_mixes") else mixes
    mixes = sends if offline == "sends_and_mixes" else mixes
    trains = trains | ~online if offline == "trains" else trains
    if order == "train_then_mix":
        train(state, trainer, trains, catch_up)
    view = GossipView(
        candidates(neighbours, mixes, sends),
        state.lag,
        state.age,
        mean_gap(state),
        number=state.round - 1,
        seed=seed,
        memory=state.memory,
        online=online.copy(),
        trains_offline=offline == "trains",
    )
    for array in (view.candidates, view.lag, view.age, view.online):  # the rule must not change what is used again
        array.flags.writeable = False
    weights = normalise(rule(view), view.candidates)
    if not state.diverged:
        # A model that would only be averaged with the weight 0 need not be sent.
        delivered = view.neighbours if exchange and exchange.hooks.merge_messages else view.neighbours & (weights > 0)
        if exchange is None:
            mix(state.models, weights, sends)
            state.bytes_sent += int(np.count_nonzero(delivered)) * state.models[0].nbytes
        else:
            with common.divergence_noted(state):
                _exchange_messages(state, exchange, weights, delivered, mixes)
    if order == "mix_then_train":
        train(state, trainer, trains, catch_up)

    lag = weights @ state.lag + view.missing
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
    state.changed |= trains | mixes  # only these need a new evaluation
    state.rounds_trained += trains


def _exchange_messages(
    state: GossipState,
    exchange: Exchange,
    weights: NDArray[np.float64],
    delivered: NDArray[np.bool_],
    mixes: NDArray[np.bool_],
) -> None:
    """Let all clients send, and then let those that mix merge. Row i of ``delivered`` (N, N) marks who reaches i."""
    turns = [
        Turn(client, state.round - 1, row, tuple(np.flatnonzero(reached).tolist()))
        for client, (row, reached) in enumerate(zip(state.models, delivered.T, strict=True))
    ]
    packets = [exchange.send(turn) for turn in turns]
    state.bytes_sent += sum(exchange.size(packet) for sent in packets for packet in sent.values())
    for receiver in np.flatnonzero(mixes).tolist():
        senders = [sender for sender in np.flatnonzero(delivered[receiver]).tolist() if receiver in packets[sender]]
        inbox = [Delivery(sender, float(weights[receiver, sender]), packets[sender][receiver]) for sender in senders]
        state.models[receiver] = exchange.merge(turns[receiver], inbox)


def roles(
    online: NDArray[np.bool_], online_before: NDArray[np.bool_], returning: str
) -> tuple[NDArray[np.bool_], NDArray[np.bool_]]:
    """Return two masks (N,): the clients that train in this round, and the clients that mix."""
    settled = online & online_before
    trains = settled if returning == "only_mixes" else online
    mixes = settled if returning == "only_trains" else online
    return trains, mixes


def candidates(
    neighbours: NDArray[np.bool_], mixes: NDArray[np.bool_], sends: NDArray[np.bool_] | None = None
) -> NDArray[np.bool_]:
    """Return a mask (N, N) whose row i marks client i and, if it mixes, its neighbours that send (default: mix)."""
    return (neighbours & np.outer(mixes, mixes if sends is None else sends)) | np.eye(len(mixes), dtype=bool)


def mean_gap(state: GossipState) -> NDArray[np.float64]:
    """Return the mean of the gaps that each client has observed, (N,). It is infinite before the first one."""
    mean = np.full(len(state.gap_sum), np.inf)
    np.divide(state.gap_sum, state.gap_count, out=mean, where=state.gap_count > 0)
    return mean


def train(
    state: GossipState, trainer: LocalTrainer | Clients, trains: NDArray[np.bool_], catch_up: int | None = None
) -> None:
    """Train the clients that the mask ``trains`` (N,) marks, in place. Nobody trains once training has diverged.

    Each client also makes up the training of at most ``catch_up`` rounds that it has just missed.
    """
    clients = np.flatnonzero(trains)
    extra_rounds = np.minimum(state.age, catch_up or 0).astype(np.int64)
    train_clients = trainer.train if catch_up is None else partial(trainer.train, extra_rounds=extra_rounds[trains])
    records_steps = catch_up is not None and "steps" in state.metrics
    if records_steps or "local_steps" in state.metrics:
        steps = np.zeros(len(trains))
        steps[clients] = [trainer.steps(client) for client in clients.tolist()]
        steps *= 1 + extra_rounds
        state.local_steps += 0 if state.diverged else int(steps.sum())
        if records_steps:
            state.record(steps=steps)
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


def evaluate(state: GossipState, trainer: LocalTrainer, scorer: Scorer | None = None) -> None:
    """Evaluate the models that have changed since their last evaluation, and record the results of all clients.

    Once training has diverged, all clients are scored at chance level.
    """
    scorer = scorer or Scorer(Clients(trainer, state.memory), PERSONAL)
    if not state.diverged:
        models = scorer.models(state.models, state.round)
        with common.divergence_noted(state):
            if isinstance(models, ClientModels) or not scorer.per_client:  # these may change while a client is offline
                state.results[:] = scorer.measure(models, state.round)
            else:
                state.results[:, state.changed] = scorer.measure(models, state.round, np.flatnonzero(state.changed))
        state.changed[:] = False
    if state.diverged:
        state.results[:] = np.reshape(common.chance_values(trainer), (-1, 1))
        state.record(diverged=np.ones(len(state.models)))
    state.record(**common.named(common.objective(trainer), state.results if scorer.per_client else state.results[:, 0]))


def _record_requested(state: GossipState, trainer: LocalTrainer, evaluation: Evaluation) -> None:
    if evaluation.costs:
        state.record(local_steps=state.local_steps, bytes_sent=state.bytes_sent)
    if evaluation.consensus:
        parameters = state.models[:, : len(trainer.network.trained)]
        state.record(consensus_distance=np.inf if state.diverged else consensus_distance(parameters))
