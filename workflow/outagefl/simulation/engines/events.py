"""Event-driven gossip over lossy links (DFL-AA paper, Algorithm 1), in which every node works at its own pace.

Each node is activated at time 0, and then at its own fixed interval. An activation has three steps:

1. The node trains its model on its own samples.
2. It sends the model to all out-neighbours. Whatever arrives replaces its previous message in their inboxes.
3. The rule weights the messages in the node's inbox, and the node merges them into its model. Missing chunks are filled
   from the node's own model (``engines.messages``).

Messages arrive without delay. Simultaneous activations happen in the order of the nodes' numbers. All times are
simulated seconds.

With an availability, an offline node's work pauses (``engines.activations``), and nothing is sent to it. Its inbox and
its last messages in its neighbours' inboxes stay, and grow older.
"""

import math
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from heapq import heapify, heappop, heappush
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from torch import Tensor

from outagefl.conversion import accepts_mappings
from outagefl.randomness import generator
from outagefl.simulation.engines import common
from outagefl.simulation.engines.activations import Activations, first_event_from
from outagefl.simulation.engines.messages import Message, Network, check_weights, merge
from outagefl.simulation.local.clients import Clients
from outagefl.simulation.local.evaluation import Scorer, consensus_distance
from outagefl.simulation.local.exchange import Delivery, Exchange, Packet, Turn, numbers_of
from outagefl.simulation.local.personal import PERSONAL, require_own_tests
from outagefl.simulation.rules.checks import require_memory
from outagefl.simulation.rules.inbox_view import InboxView, Memory, evenly
from outagefl.simulation.rules.rule_hooks import PeerHooks, hooks_of
from outagefl.simulation.scenario.contracts.arrays import load_channel
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.study.spec import EventsRun
from outagefl.study.validation.declarations import is_directed

Floats = NDArray[np.float64]
METRICS = (
    "accuracy",
    "loss",
    "age",
    "consensus_distance",
    "diverged",
    "local_steps",
    "bytes_sent",
    # with the clock ``events``, see ``Evaluator.close``
    "closing_accuracy",
    "closing_loss",
    "closing_age",
    "closing_consensus_distance",
)
HEAD_START = 1.0  # the seconds by which the released code's evaluations precede the multiples of their interval

Rule = Callable[[InboxView, Memory], Floats]


@accepts_mappings(spec=EventsRun)
def run(
    spec: EventsRun,
    trainer: LocalTrainer,
    topology: NDArray[np.int64],
    links: Floats,
    speeds: Floats,
    report: Callable[[int, float], None],
    checkpoint: common.Checkpoint = common.NONE,
    availability: NDArray[np.bool_] | None = None,
    probability: Floats | None = None,
) -> pd.DataFrame:
    """Train and evaluate one run, and return its metrics as a ``common.tidy`` table with one round per evaluation.

    A run with ``rounds`` has those as the table's round and time. Each evaluation records:

    - the objective's metrics and loss, as the setting ``evaluated`` says;
    - for every node, ``age``, the mean number of seconds since the messages in its inbox were sent;
    - for the whole system, ``consensus_distance``, which is (1/n) Σ ‖w_i − w̄‖².

    After training has diverged, evaluations record ``diverged`` = 1 and scores at chance level.

    Args:
        spec: The run's settings.
        trainer: Trains and evaluates the nodes.
        topology: The edges as rows [source, target], (E, 2). Those of an undirected graph lead both ways.
        links: The loss rate of each edge, (E,).
        speeds: The seconds between each node's activations, (n,).
        report: Called at every evaluation with its number and the mean score over all nodes.
        checkpoint: Saves the state after an event, and restores it when the run is resumed.
        availability: Who is online in each round of ``round_seconds``, bool (T, n), if nodes have outages.
        probability: The probabilities that availability was drawn from, if any. No gossip rule uses them.

    Raises:
        InputError: Nodes are to be tested on samples of their own, but have none.
    """
    nodes, horizon = spec.clients, spec.seconds
    evaluation, objective = spec.evaluation, common.objective(trainer)
    always = [name for name in METRICS if name not in common.COSTS]
    common.metric_names([*always, *common.requested_metrics(evaluation, objective)], objective)  # raises for a clash
    if spec.evaluated == PERSONAL:
        require_own_tests(trainer.partition)
    weights = hooks_of("events rule", spec.rule).get("weights", _equal_weights)
    hooks = PeerHooks.load("events rule", spec.rule, spec.backbone)
    row = trainer.network.state
    state = checkpoint.resume(EventState, Message)
    if state is None:
        state = start(row, trainer.optimiser_states(nodes), hooks.initial_memory(nodes, trainer.network.trained))
    peers = Clients.of(hooks, trainer, state.memory, state.client_states, state.activations)
    scorer = Scorer(peers, spec.evaluated, evaluation.images)
    evaluator = Evaluator(
        trainer,
        horizon,
        report,
        every=evaluation.every,
        clock=evaluation.clock,
        scorer=scorer,
        costs=evaluation.costs,
        round_seconds=spec.round_seconds if spec.rounds else None,
        after=evaluation.after,
    )
    network = make_network(spec, topology, links, len(row) if spec.exchange == "all" else len(trainer.network.trained))
    if trainer.backend.name == "compiled":
        from outagefl.simulation.training.backends import chunked_sum  # noqa: PLC0415 (analysis needs no LLVM)

        if chunked_sum.is_available():
            network = replace(network, add=chunked_sum.add_up)
    exchange = None
    if hooks.changes_messages:
        linked = [sorted(targets) for targets in network.targets]
        exchange = Exchange(
            hooks, trainer, state.memory, state.client_states, linked, sends_buffers=spec.exchange == "all"
        )
    activations = _activations(spec, speeds, availability)
    by_events = evaluation.clock == "events"
    end = first_event_from(horizon, speeds)[0] if by_events else horizon
    closing = {}
    for time in process_events(state, network, weights, peers, speeds, end, activations, exchange):
        checkpoint.offer(len(state.times), state)
        if by_events and state.previous >= end:
            closing = evaluator.close(state)
            break
        evaluator.before(time, state)
    if not state.diverged:
        checkpoint.conclude(trainer, scorer.models(state.models, state.activations), per_client=scorer.per_client)
    metrics = {name: np.stack([measured[name] for measured in state.metrics]) for name in state.metrics[0]}
    table = common.tidy(metrics, np.array(state.times))
    if closing:
        last = common.tidy({name: values[None] for name, values in closing.items()}, np.array([end]))
        table = pd.concat([table, last.assign(round=table["round"].max())], ignore_index=True)
        table = table.astype({"metric": "category"})
    if spec.rounds:
        table["round"] = np.minimum(table["round"] * min(evaluation.every, spec.rounds), spec.rounds)
        table["time"] = table["round"].astype(float)
    return table


def _equal_weights(view: InboxView, memory: Memory) -> Floats:
    return evenly(view.counted("in_neighbours"))


def _activations(spec: EventsRun, speeds: Floats, availability: NDArray[np.bool_] | None) -> Activations:
    """Return when a run's nodes are active. With ``rounds`` no activation is free, as in the other engines."""
    if spec.round_seconds is None:
        return Activations(speeds)
    rows = spec.rounds or math.ceil(spec.seconds / spec.round_seconds)
    if availability is None:
        availability = np.ones((rows, spec.clients), dtype=bool)
    return Activations(speeds, availability, spec.round_seconds, at_once=not spec.rounds)


@dataclass
class EventState:
    """Everything that a run carries from one event to the next, for n nodes whose models have d numbers.

    Attributes:
        models: Each node's model after its last aggregation, float32 (n, d).
        optimiser: Each node's optimiser state, with s values for each of p trained parameters, (n, s, p).
        memory: The rule's memory.
        activations: How often each node has been activated, (n,).
        inboxes: For each node, the newest message from each sender.
        receptions: For each node, the sender and completeness of every message since its last aggregation.
        trained: The models that have been trained ahead of their next activation, by node.
        diverged: Whether training has diverged. Nodes then still exchange models, but no longer train.
        previous: The time of the last event.
        times: The time of each evaluation so far.
        metrics: The metrics of each evaluation by name, with one value per node or one for the whole system.
        client_states: What each node keeps for the rule.
        bytes_sent: The size of all messages so far, including their lost chunks. It stops at divergence.
        activations_at_divergence: How often each node had trained when training diverged, (n,), or else None.
    """

    models: Tensor
    optimiser: Tensor
    memory: Memory
    activations: NDArray[np.int64]
    inboxes: list[dict[int, Message]]
    receptions: list[list[tuple[int, float]]]
    trained: dict[int, Tensor] = field(default_factory=dict)
    diverged: bool = False
    previous: float = 0.0
    times: list[float] = field(default_factory=list)
    metrics: list[dict[str, Floats]] = field(default_factory=list)
    client_states: dict[int, dict[str, Any]] = field(default_factory=dict)
    bytes_sent: int = 0
    activations_at_divergence: NDArray[np.int64] | None = None

    def __setstate__(self, saved: dict[str, Any]) -> None:
        """Restore a checkpoint's state. Those of earlier releases have no client states."""
        vars(self).update({"client_states": {}} | saved)


def start(row: Tensor, optimiser: Tensor, memory: Memory) -> EventState:
    """Return the state before the first event, in which every node holds the model ``row`` (d,)."""
    require_memory(memory, Tensor)
    nodes = len(optimiser)
    inboxes: list[dict[int, Message]] = [{} for _ in range(nodes)]
    return EventState(
        row.repeat(nodes, 1), optimiser, memory, np.zeros(nodes, dtype=np.int64), inboxes, [[] for _ in inboxes]
    )


@accepts_mappings(spec=EventsRun)
def make_network(spec: EventsRun, topology: NDArray[np.int64], links: Floats, length: int) -> Network:
    """Return the communication network of a run whose messages hold the first ``length`` numbers of a model."""
    targets: tuple[dict[int, float], ...] = tuple({} for _ in range(spec.clients))
    both_ways = hasattr(spec, "topology") and not is_directed(spec.topology["kind"])  # a partial spec may name no graph
    for (source, target), loss in zip(topology.tolist(), links.tolist(), strict=True):
        targets[source][target] = loss
        if both_ways:
            targets[target][source] = loss
    return Network(targets, load_channel(spec.channel), spec.chunk, length, spec.fill_at, spec.seed)


def process_events(
    state: EventState,
    network: Network,
    rule: Rule,
    trainer: LocalTrainer | Clients,
    intervals: Floats,
    horizon: float,
    activations: Activations | None = None,
    exchange: Exchange | None = None,
) -> Iterator[float]:
    """Process the remaining events up to and including the ``horizon``.

    Yields:
        The time of each event before it happens, and finally the time of the first event beyond the horizon.
    """
    activations = activations or Activations(intervals)

    def pending(other: int) -> bool:
        return activations.time(other, int(state.activations[other])) <= horizon

    for time, node in events(intervals, state.activations, activations):
        yield time
        if time > horizon:
            return
        online = activations.online(node, int(state.activations[node]))
        activate(state, network, rule, trainer, node, time, pending, online, exchange)


def events(
    intervals: Floats, done: NDArray[np.int64] | None = None, activations: Activations | None = None
) -> Iterator[tuple[float, int]]:
    """Yield the time and node of every activation in order, without end.

    Args:
        intervals: The seconds between each node's activations, (n,). The first activation is at time 0.
        done: How many activations of each node to skip, (n,). By default none is skipped.
        activations: The times of the activations, if outages delay them.
    """
    time_of = (activations or Activations(intervals)).time
    counts = [0] * len(intervals) if done is None else done.tolist()
    clock = [(time_of(node, count), node, count) for node, count in enumerate(counts)]
    heapify(clock)
    while True:
        time, node, count = heappop(clock)
        yield time, node
        heappush(clock, (time_of(node, count + 1), node, count + 1))


def activate(
    state: EventState,
    network: Network,
    rule: Rule,
    trainer: LocalTrainer | Clients,
    node: int,
    time: float,
    pending: Callable[[int], bool],
    online: NDArray[np.bool_] | None = None,
    exchange: Exchange | None = None,
) -> None:
    """Process one event: the node trains, sends its model to its online neighbours and aggregates its inbox."""
    if state.diverged and state.activations_at_divergence is None:
        state.activations_at_divergence = state.activations.copy()
    row = train(state, trainer, node, pending)
    # Each activation has its own generator. The rule draws last, so that all methods of a seed lose the same chunks.
    rng = generator(network.seed, "activation", node, int(state.activations[node]))
    receivers = tuple(target for target in network.targets[node] if online is None or online[target])
    if exchange is None:
        send(state, network, node, row, time, rng, receivers)
        aggregate(state, network, rule, node, row, rng)
    elif not state.diverged:
        with common.divergence_noted(state):
            turn = Turn(node, int(state.activations[node]), row, receivers)
            _exchange_messages(state, network, rule, exchange, turn, time, rng)
    state.activations[node] += 1


def train(state: EventState, trainer: LocalTrainer | Clients, node: int, pending: Callable[[int], bool]) -> Tensor:
    """Return the node's model after its local training, (d,).

    The result depends only on the node's state after its last aggregation. A trainer that stacks models can therefore
    train all nodes with a ``pending`` activation together, ahead of their events. Other trainers train only this node,
    because training ahead would cost them memory and save no time.
    """
    if node not in state.trained and not state.diverged:
        others = filter(pending, range(len(state.models))) if trainer.stacks else ()
        nodes = np.array(sorted({node, *others} - state.trained.keys()))
        rows, done = [state.models[i].clone() for i in nodes], state.activations[nodes]
        with common.divergence_noted(state):
            trainer.train(rows, nodes, done + 1, done, [state.optimiser[i] for i in nodes])
            state.trained.update(zip(nodes.tolist(), rows, strict=True))
    return state.models[node].clone() if state.diverged else state.trained.pop(node)


def send(
    state: EventState,
    network: Network,
    node: int,
    row: Tensor,
    time: float,
    rng: np.random.Generator,
    receivers: Sequence[int] | None = None,
) -> None:
    """Send the model ``row`` to the receivers, or else to all out-neighbours."""
    sent = row[: network.length]
    for target in network.targets[node] if receivers is None else receivers:
        _deliver(state, node, target, sent, network.channel(network.chunks, network.targets[node][target], rng), time)
        state.bytes_sent += 0 if state.diverged else sent.nbytes


def _deliver(
    state: EventState,
    node: int,
    target: int,
    sent: Tensor,
    arrived: NDArray[np.bool_],
    time: float,
    packet: Packet | None = None,
) -> None:
    """Replace a node's previous message in the target's inbox, however little of the new one has arrived."""
    completeness = int(np.count_nonzero(arrived)) / len(arrived)
    state.receptions[target].append((node, completeness))
    state.inboxes[target][node] = Message(sent, arrived, completeness, time, packet=packet)


def _exchange_messages(
    state: EventState,
    network: Network,
    rule: Rule,
    exchange: Exchange,
    turn: Turn,
    time: float,
    rng: np.random.Generator,
) -> None:
    """Send and aggregate under a rule that changes its messages. A packet is divided into chunks like a model."""
    node = turn.client
    for target, packet in exchange.send(turn).items():
        chunks = max(math.ceil(numbers_of(packet) / network.chunk), 1)
        arrived = network.channel(chunks, network.targets[node][target], rng)
        _deliver(state, node, target, turn.row.new_empty(0), arrived, time, packet)
        state.bytes_sent += exchange.size(packet)
    view, messages = _open_inbox(state, network, node, rng)
    weights = rule(view, state.memory)
    check_weights(weights, len(messages))
    new = {sender for sender, _ in view.receptions}
    inbox = []
    for sender, weight, message in zip(view.senders.tolist(), weights.tolist(), messages, strict=True):
        assert message.packet is not None
        arrived = message.arrived[np.arange(numbers_of(message.packet)) // network.chunk]
        inbox.append(Delivery(sender, weight, message.packet, arrived, message.filler, sender in new))
    state.models[node] = exchange.merge(turn, inbox)


def keep_fillers(inbox: dict[int, Message], model: Tensor) -> None:
    """Attach a copy of the receiver's model to its new incomplete messages, before aggregation changes that model."""
    new = [sender for sender, message in inbox.items() if message.filler is None and not message.arrived.all()]
    if new:
        filler = model.clone()
        inbox.update({sender: replace(inbox[sender], filler=filler) for sender in new})


def aggregate(
    state: EventState, network: Network, rule: Rule, node: int, row: Tensor, rng: np.random.Generator
) -> None:
    """Merge the node's inbox with its trained model ``row``, using the rule's weights. The inbox is not emptied."""
    view, messages = _open_inbox(state, network, node, rng)
    arrived = np.array([message.arrived for message in messages], dtype=bool).reshape(-1, network.chunks)
    sent = [message.sent for message in messages]
    fillers = [message.filler for message in messages]
    length, new = network.length, state.models[node]
    merge(row[:length], sent, arrived, rule(view, state.memory), network.chunk, new[:length], fillers, network.add)
    new[length:] = row[length:]


def _open_inbox(
    state: EventState, network: Network, node: int, rng: np.random.Generator
) -> tuple[InboxView, list[Message]]:
    """Return the view and the messages of a node that is about to aggregate, and forget its receptions."""
    if network.fill_at == "reception":
        keep_fillers(state.inboxes[node], state.models[node, : network.length])
    entries = dict(sorted(state.inboxes[node].items()))
    view = InboxView(
        receiver=node,
        senders=np.array(list(entries), dtype=np.int64),
        completeness=np.array([message.completeness for message in entries.values()]),
        generated_at=np.array([message.generated_at for message in entries.values()]),
        receptions=tuple(state.receptions[node]),
        out_neighbours=np.array(sorted(network.targets[node]), dtype=np.int64),
        lossy=network.lossy,
        rng=rng,
    )
    state.receptions[node].clear()
    return view, [*entries.values()]


class Evaluator:
    """Evaluates the nodes as simulated time passes."""

    def __init__(
        self,
        trainer: LocalTrainer,
        horizon: float,
        report: Callable[[int, float], None],
        *,
        every: float,
        clock: str,
        images: int | None = None,
        scorer: Scorer | None = None,
        costs: bool = False,
        round_seconds: float | None = None,
        after: float = 0,
    ) -> None:
        """Set the schedule and draw the test samples.

        Args:
            trainer: Evaluates the models.
            horizon: The time at which the run ends.
            report: Called at every evaluation with its number and the mean score.
            every: The seconds between evaluations.
            clock: With ``seconds``, evaluations happen at exact multiples of ``every``, after all events up to then.
                With ``events``, as in the released code, one follows the first event that is at least ``every`` seconds
                later than the last evaluation. With both, the end of the run is evaluated too.
            images: How many of the common test samples to use, or None for all.
            scorer: Scores the models. By default each node's model is scored on those samples.
            costs: Whether to record the local steps and the bytes sent.
            round_seconds: If given, ``every`` counts rounds of this length.
            after: No model is scored up to this time, which has the unit of ``every``. The end is always scored.
        """
        self._trainer, self._horizon, self._report = trainer, horizon, report
        self._every, self._clock = every, clock
        self._scorer = scorer or Scorer(Clients(trainer, {}), "clients", images)
        self._costs, self._round_seconds = costs, round_seconds
        self._unscored_seconds = after * (round_seconds or 1)

    def _due(self, state: EventState) -> float:
        """Return the time at which the next evaluation is due."""
        if self._clock == "events":
            return (state.times or [-HEAD_START])[-1] + self._every
        due = (len(state.times) + 1) * self._every * (self._round_seconds or 1)
        return math.inf if self._horizon in state.times[-1:] else float(min(due, self._horizon))

    def before(self, time: float, state: EventState) -> None:
        """Run the evaluations that are due before an event at ``time``. It must be called before every event."""
        if self._clock == "events" and state.previous >= self._due(state):
            self._evaluate(state.previous, state)
        while self._clock == "seconds" and (due := self._due(state)) < time:
            self._evaluate(due, state)
        state.previous = time

    def close(self, state: EventState) -> dict[str, Floats]:
        """Evaluate after the first event at or beyond the horizon, as the released code does last.

        The regular evaluations usually end one second earlier. This one is then not added to them, since the last
        evaluations of a score would count the same moment twice, and would differ from those of cached runs.

        Returns:
            The metrics under names that begin with ``closing_``. The age is the mean over all messages.
        """
        time = state.previous
        if not state.times or state.times[-1] < self._horizon - HEAD_START or time >= self._due(state):
            self._evaluate(time, state)
        measured = state.metrics[-1] if state.times[-1] == time else self._measure(time, state)
        sent = [message.generated_at for inbox in state.inboxes for message in inbox.values()]
        names = (*common.objective(self._trainer).names, common.CONSENSUS)
        age = np.array(time - np.mean(sent) if sent else np.nan)
        return {f"closing_{name}": measured[name] for name in names} | {"closing_age": age}

    def _evaluate(self, time: float, state: EventState) -> None:
        measured = self._measure(time, state)
        state.times.append(time)
        state.metrics.append(measured)
        scores = measured[common.objective(self._trainer).score]
        if self._is_scored(time):
            self._report(len(state.times), common.mean_score(np.atleast_1d(scores)))

    def _is_scored(self, time: float) -> bool:
        end = self._horizon - HEAD_START if self._clock == "events" else self._horizon
        return not self._unscored_seconds or time > self._unscored_seconds or time >= end

    def _measure(self, time: float, state: EventState) -> dict[str, Floats]:
        scorer = self._scorer
        results = np.tile(common.chance_values(self._trainer), (len(state.models), 1)).T
        is_scored = self._is_scored(time)
        if not is_scored:
            results = np.full_like(results, np.nan)
        elif not state.diverged:
            with common.divergence_noted(state):
                results = scorer.measure(scorer.models(state.models, state.activations), len(state.times) + 1)
        parameters = state.models[:, : len(self._trainer.network.trained)]
        distance = consensus_distance(parameters) if is_scored else np.nan
        measured = {
            **common.named(common.objective(self._trainer), results if scorer.per_client else results[:, 0]),
            "age": ages(state, time),
            # Without training, averaging makes the models alike. That must not look like a good consensus.
            "consensus_distance": np.array(np.inf if state.diverged else distance),
            "diverged": np.array(1.0 if state.diverged else np.nan),
        }
        if self._costs:
            trained = state.activations if state.activations_at_divergence is None else state.activations_at_divergence
            steps = sum(self._trainer.steps(node) * count for node, count in enumerate(trained.tolist()))
            measured |= {
                "local_steps": np.array(float(steps)),
                "bytes_sent": np.array(float(state.bytes_sent)),
            }
        return measured


def ages(state: EventState, time: float) -> Floats:
    """Return the mean age in seconds of the messages in each node's inbox, (n,). It is NaN for an empty inbox."""
    generated = [[message.generated_at for message in inbox.values()] for inbox in state.inboxes]
    return np.array([time - np.mean(times) if times else np.nan for times in generated])
