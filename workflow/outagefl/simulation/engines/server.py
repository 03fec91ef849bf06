"""Client–server rounds: clients train, and the server's rule merges their updates.

Round t has four steps:

1. Every online client takes part. In a run with a cohort, devices or a clock, ``simulation.fleet`` decides instead who
   starts to train and whose updates arrive.
2. A client starts from the global model x^t, or from its own model if the rule keeps one for each client. It trains on
   its own samples, and adds the rule's ``gradient_term``, if there is one, to every gradient. Its update, the
   innovation G_i, is its model before training minus its model afterwards. A rule may replace this whole step
   (``simulation.local``).
3. The rule computes the next global model from the updates. It is called in every round, even if none has arrived.
4. Buffers, such as BatchNorm's running statistics, become the mean of those that have arrived. A rule never sees them:
   a step that suits weights could drive a variance below zero.

The global model is evaluated on the common test samples, unless ``evaluated`` says otherwise. A client's model is then
its personal model if the rule has one, and else the current global model.
"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from types import MappingProxyType
from typing import Any

import numpy as np
import pandas as pd
import torch
from numpy.typing import NDArray
from torch import Tensor

from outagefl.conversion import accepts_mappings
from outagefl.errors import TrainingError
from outagefl.randomness import generator
from outagefl.simulation.engines import common
from outagefl.simulation.fleet.client_accuracy import ClientAccuracy
from outagefl.simulation.fleet.fleet import FleetState, Task
from outagefl.simulation.fleet.losses import client_losses
from outagefl.simulation.fleet.progress import FleetProgress
from outagefl.simulation.fleet.scheduler import Scheduler
from outagefl.simulation.fleet.selection import History
from outagefl.simulation.fleet.updates import Updates
from outagefl.simulation.local.clients import Clients
from outagefl.simulation.local.evaluation import Scorer, consensus_distance, squared_distances
from outagefl.simulation.local.own_training import OwnTraining
from outagefl.simulation.local.personal import PERSONAL, ClientModels, measure_clients, require_own_tests
from outagefl.simulation.local.returned import numbers_in
from outagefl.simulation.objective import Objective
from outagefl.simulation.objectives.classification import BY_ACCURACY
from outagefl.simulation.rules.checks import require_memory
from outagefl.simulation.rules.server_round import (
    CLIENT_MODELS,
    HELD_BY_CLIENTS,
    UNAMPLIFIED,
    Memory,
    ServerRound,
    check_model,
)
from outagefl.simulation.rules.server_rule import ServerRule, load_rule
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.study.spec import ServerRun

# The metrics that runs may record, with the names of classification (see ``common.metric_names``).
# docs/reference/outputs.md describes them, and docs/contributing/architecture.md says how to add one.
METRICS = (
    "accuracy",
    "loss",
    "train_accuracy",
    "train_loss",
    "unamplified_accuracy",
    "global_model_accuracy",
    "consensus_error",
    "diverged",
    "online",
    "server_memory",
    "client_memory",
    # in runs with a cohort, devices or a clock
    "selected",
    "updates",
    "staleness",
    "bytes_sent",
    "work",
    "wasted_work",
    # in runs that evaluate by client
    "worst_tenth_accuracy",
    "rarely_online_accuracy",
    "often_online_accuracy",
    "client_accuracy",
    "online_share",
    "participations",
    # on request
    "local_steps",
    "consensus_distance",
)

Step = Callable[[ServerRound, Memory], Tensor]


@accepts_mappings(spec=ServerRun)
def run(
    spec: ServerRun,
    trainer: LocalTrainer,
    availability: NDArray[np.bool_],
    report: Callable[[int, float], None],
    probability: NDArray[np.float64] | None = None,
    checkpoint: common.Checkpoint = common.NONE,
    devices: NDArray[np.float64] | None = None,
    topology: NDArray[np.int64] | None = None,
) -> pd.DataFrame:
    """Train and evaluate one run, and return its metrics as a ``common.tidy`` table.

    The time is in simulated seconds if the run has devices, and is the round otherwise. ``docs/reference/outputs.md``
    describes the metrics. If training diverges, the remaining evaluations record ``diverged`` = 1 and scores at chance
    level.

    Args:
        spec: The run's settings.
        trainer: Trains the clients and evaluates models.
        availability: Who is online in each round, bool (T, m). With devices its rows are slots of time.
        report: Called at every evaluation with the round and the score.
        probability: Each client's probability of being online, in the same shape, if it is known.
        checkpoint: Saves the state after a round, and restores it when the run is resumed.
        devices: The clients' speeds, (m, 3), if the spec has devices.
        topology: The graph that the availability was drawn from, if any. No server rule uses it.

    Raises:
        InputError: Clients lack the test samples that they are to be tested on, or no update could ever arrive.
    """
    rounds, clients, dataset = spec.rounds, spec.clients, trainer.data
    objective = common.objective(trainer)
    if spec.evaluated == PERSONAL:
        require_own_tests(trainer.partition)
    rule = load_rule(spec.rule, spec.backbone)
    step, term, rate = rule.step, rule.gradient_term, spec.server_learning_rate
    state = checkpoint.resume(ServerState, FleetProgress, FleetState, History, Task, Updates)
    state = state or _start_run(spec, trainer, rule)
    state.client_states = state.client_states or {}
    evaluation = spec.evaluation
    scorer = Scorer(
        Clients.of(rule, trainer, state.memory, state.client_states, state.trained), spec.evaluated, evaluation.images
    )
    own = scorer.clients.own
    schedule = evaluation.model_dump(include={"every", "last", "last_every", "after"})
    train_images = common.some_images(
        len(dataset.y_train), evaluation.train_images, generator(trainer.seed, "evaluation")
    )
    sizes = np.array([len(images) for images in trainer.partition.train], dtype=np.int64)
    scheduler = by_client = None
    if spec.has_fleet:
        losses = partial(_current_losses, state, trainer)
        numbers = len(trainer.network.state)
        scheduler = Scheduler(spec, availability, devices, sizes, numbers, losses, numbers - len(state.model))
        state.fleet = state.fleet or FleetProgress(FleetState(History.empty(clients)))
    if spec.evaluates_clients:
        by_client = ClientAccuracy(dataset, trainer.partition, availability, objective)
    scores = None  # each client's score at the last evaluation
    with common.divergence_noted(state):  # divergence ends the run
        while state.round < rounds:
            if scheduler is None:
                online, p = availability[state.round], None if probability is None else probability[state.round]
                advance(state, step, trainer, online, p, rate, term, sizes, own, spec.seed)
            else:
                _advance_fleet(state, step, trainer, scheduler, probability, rate, term, sizes, own)
            if (before := state.memory.pop(UNAMPLIFIED, None)) is not None:
                _record_test_score(state, scorer, before, "unamplified_")
            if common.due(state.round, rounds, **schedule):
                scores = _evaluate_all(state, scorer, spec, train_images, by_client)
                _record_requested(state, spec, rule)
                report(state.round, state.metrics[objective.score][state.round - 1])
            checkpoint.offer(state.round, state)
    if state.diverged:
        evaluated = [number for number in range(1, rounds + 1) if common.due(number, rounds, **schedule)]
        _record_chance_values(state, spec, evaluated, trainer, by_client, rule)
        scores = np.full(clients, common.chance_values(trainer)[0])
    else:
        if scores is None and by_client:  # resumed after its last round
            scores = _evaluate_all(state, scorer, spec, train_images, by_client)
        personal = _personal_models(state, scorer)
        judged = personal or [state.with_buffers(evaluated_model(state, spec.evaluated))]
        checkpoint.conclude(trainer, judged, per_client=personal is not None)
    return _finish(state, spec, objective, by_client, scores)


def _start_run(spec: ServerRun, trainer: LocalTrainer, rule: ServerRule) -> "ServerState":
    """Return the state before round 1, with the rule's memory and room for the metrics that this run records."""
    model, objective = trainer.network.trained.clone(), common.objective(trainer)
    buffers = trainer.network.state[len(model) :].clone()
    memory = rule.memory(spec.clients, model)
    state = start(model, memory, spec.clients, spec.rounds, buffers if len(buffers) else None, objective)
    for name in common.requested_metrics(spec.evaluation, objective):
        state.metrics[name] = np.full(spec.rounds, np.nan)
    return state


def _record_requested(state: "ServerState", spec: ServerRun, rule: ServerRule) -> None:
    """Record the costs and the consensus distance, if the run asks for them."""
    if spec.evaluation.costs:
        state.record(local_steps=state.local_steps)
        if not spec.has_fleet:  # a fleet counts its own traffic, with that of the tasks that fail
            parameters, row = len(state.model), state.with_buffers(state.model)
            both_ways = row.nbytes * rule.models_per_message + rule.size_of_upload(parameters, len(row) - parameters)
            state.record(bytes_sent=int(state.trained.sum()) * both_ways)
    if spec.evaluation.consensus:
        models = state.memory.get(CLIENT_MODELS, state.model[None])
        state.record(consensus_distance=np.inf if state.diverged else consensus_distance(models))


def _record_test_score(state: "ServerState", scorer: Scorer, model: Tensor, prefix: str) -> None:
    """Record the score of a further model on the common test samples, with ``prefix`` before the score's name."""
    trainer = scorer.clients.trainer
    measured = trainer.measure(state.with_buffers(model), trainer.data.x_test, trainer.data.y_test, scorer.test_samples)
    state.record(**{prefix + common.objective(trainer).score: float(measured[0])})


def _record_chance_values(
    state: "ServerState",
    spec: ServerRun,
    rounds: list[int],
    trainer: LocalTrainer,
    by_client: ClientAccuracy | None,
    rule: ServerRule,
) -> None:
    """Record scores at chance level for those of the evaluated ``rounds`` that a diverged run did not reach."""
    objective, chance_values = common.objective(trainer), common.chance_values(trainer)
    values = common.named(objective, chance_values) | common.named(objective, chance_values, "train_")
    values |= by_client.summary(np.full(len(state.trained), chance_values[0])) if by_client else {}
    if spec.evaluation.global_model:
        values[f"global_model_{objective.score}"] = chance_values[0]
    for state.round in rounds:
        if np.isnan(state.metrics["loss"][state.round - 1]):
            state.record(diverged=1, consensus_error=np.inf, **values)
            _record_requested(state, spec, rule)


def _finish(
    state: "ServerState",
    spec: ServerRun,
    objective: Objective,
    by_client: ClientAccuracy | None,
    scores: NDArray[np.float64] | None,
) -> pd.DataFrame:
    """Record the final metrics, such as memory use and the clients' ``scores``, and return the whole table."""
    state.round = rounds = spec.rounds
    state.record(**dict(zip(("server_memory", "client_memory"), memory_of(state), strict=True)))
    times = state.fleet.round_ends(rounds) if state.fleet else np.arange(1.0, rounds + 1)
    table = common.tidy(state.metrics, times)
    if by_client is None or scores is None:
        return table
    final = {
        f"client_{objective.score}": scores,
        "online_share": by_client.online_share,
        "participations": (state.fleet.participations(state.trained) if state.fleet else state.trained).astype(float),
    }
    return common.with_final_values(table, final)


@dataclass
class ServerState:
    """Everything that a run carries from one round to the next, for m clients, d parameters and T rounds.

    Attributes:
        model: The global model x^t, float32 (d,).
        memory: The rule's memory.
        trained: The number of rounds in which each client has trained, (m,).
        metrics: The values of each metric, (T,), with NaN where nothing was measured.
        round: The number of completed rounds.
        diverged: Whether training has diverged, which ends the run.
        buffers: The global model's buffers, float32 (b,), or None if the network has none that change.
        fleet: The simulated time and the pending updates, in a run with a cohort, devices or a clock.
        client_states: What each client keeps between its tasks, if the rule has its own local training.
        local_steps: The steps of all updates so far, if the run records its costs.
    """

    model: Tensor
    memory: Memory
    trained: NDArray[np.int64]
    metrics: dict[str, NDArray[np.float64]]
    round: int = 0
    diverged: bool = False
    buffers: Tensor | None = None
    fleet: FleetProgress | None = None
    client_states: dict[int, dict[str, Any]] | None = None
    local_steps: int = 0

    def with_buffers(self, parameters: Tensor) -> Tensor:
        """Return rows (…, d + b) for the trainer: these parameters (…, d), each followed by the global buffers."""
        if self.buffers is None:
            return parameters
        return torch.cat([parameters, self.buffers.expand(*parameters.shape[:-1], -1)], dim=-1)

    def record(self, **values: float) -> None:
        """Record metrics of the last round. ``METRICS`` lists the valid names."""
        for name, value in values.items():
            self.metrics[name][self.round - 1] = value


def start(
    model: Tensor,
    memory: Memory,
    clients: int,
    rounds: int,
    buffers: Tensor | None = None,
    objective: Objective = BY_ACCURACY,
) -> ServerState:
    """The state before the first round."""
    require_memory(memory, Tensor)
    unasked = [name for name in METRICS if name not in ("local_steps", common.CONSENSUS)]
    metrics = {name: np.full(rounds, np.nan) for name in common.metric_names(unasked, objective)}
    return ServerState(model, memory, np.zeros(clients, dtype=np.int64), metrics, buffers=buffers)


def advance(
    state: ServerState,
    step: Step,
    trainer: LocalTrainer,
    available: NDArray[np.bool_],
    probability: NDArray[np.float64] | None,
    learning_rate: float,
    term: Callable[..., Tensor] | None = None,
    sizes: NDArray[np.int64] | None = None,
    own: OwnTraining | None = None,
    seed: int = 0,
) -> None:
    """Simulate the next round, in which every online client takes part.

    Args:
        state: The run's state, which is updated in place.
        step: The rule's ``step``.
        trainer: Trains the clients.
        available: Whether each client is online, (m,).
        probability: Each client's probability of being online, (m,), if it is known.
        learning_rate: The server's learning rate η_g.
        term: The rule's ``gradient_term``, if it has one.
        sizes: Each client's number of training samples, (m,).
        own: The rule's own local training, if it has one.
        seed: The run's seed.
    """
    updates = _train(state, trainer, np.flatnonzero(available), term, own)
    view = ServerRound(
        number=state.round,
        model=state.model,
        available=available,
        starts=updates.starts,
        innovations=updates.innovations,
        probability=probability,
        learning_rate=learning_rate,
        step_sums=updates.step_sums,
        sizes=sizes,
        online=available,
        selected=available,
        staleness=np.zeros(len(updates.clients), dtype=np.int64),
        messages=updates.messages,
        seed=seed,
    )
    _aggregate(state, step, view, updates)
    state.record(online=len(updates.clients) / len(available))


def _advance_fleet(
    state: ServerState,
    step: Step,
    trainer: LocalTrainer,
    scheduler: Scheduler,
    probability: NDArray[np.float64] | None,
    learning_rate: float,
    term: Callable[..., Tensor] | None,
    sizes: NDArray[np.int64],
    own: OwnTraining | None,
) -> None:
    """Simulate the next round as the scheduler decides. Unlike in ``advance``, ``probability`` is the whole matrix."""
    progress = state.fleet
    assert progress is not None
    fleet = scheduler.run_round(progress.state, state.round)
    progress.ends.append(fleet.state.time)
    for name, value in fleet.metrics().items():  # before training, which may diverge
        state.metrics[name][state.round] = value
    steps = {task.client: task.steps for task in fleet.started if task.delivers}
    clients = np.array(sorted(steps), dtype=np.int64)
    counts = np.array([steps[client] for client in clients], dtype=np.int64)
    trained = _train(state, trainer, clients, term, own, counts)
    if scheduler.selection.reads_losses:
        trained.losses = client_losses(trainer, state.with_buffers(state.model), clients)
    updates = progress.deliver(trained, fleet)
    view = ServerRound(
        number=state.round,
        model=state.model,
        available=fleet.clients_of(fleet.arrived),
        starts=updates.starts,
        innovations=updates.innovations,
        probability=None if probability is None else probability[fleet.row],
        learning_rate=learning_rate,
        step_sums=updates.step_sums,
        sizes=sizes,
        online=fleet.timeline.availability[fleet.row],
        selected=fleet.clients_of(fleet.started),
        staleness=fleet.staleness(),
        selection_memory=MappingProxyType(fleet.state.history.memory),
        messages=updates.messages,
        seed=trainer.seed,
    )
    _aggregate(state, step, view, updates)


def _train(
    state: ServerState,
    trainer: LocalTrainer,
    clients: NDArray[np.int64],
    term: Callable[..., Tensor] | None,
    own: OwnTraining | None,
    steps: NDArray[np.int64] | None = None,
) -> Updates:
    """Train the clients for a full round each, or for their numbers of ``steps``."""
    kept = state.memory.get(CLIENT_MODELS)
    starts = state.model.expand(len(clients), -1) if kept is None else kept[torch.from_numpy(clients)]
    # Both branches copy, because the rows of ``starts`` may all share the global model's memory.
    rows = starts.clone(memory_format=torch.contiguous_format) if state.buffers is None else state.with_buffers(starts)
    done = state.trained[clients]
    updates = Clients(trainer, state.memory, term, own).updates(starts, rows, clients, state.round, done, steps)
    state.trained[clients] += 1
    if "local_steps" in state.metrics:
        state.local_steps += sum(map(trainer.steps, clients.tolist())) if steps is None else int(steps.sum())
    return updates


def _aggregate(state: ServerState, step: Step, view: ServerRound, arrived: Updates) -> None:
    """End a round with the rule's step, and take over the buffers and client states of the updates that ``arrived``."""
    if state.buffers is not None and len(arrived.buffers):
        state.buffers = arrived.buffers.mean(dim=0)
    if state.client_states is not None and arrived.states:
        state.client_states.update(zip(arrived.clients.tolist(), arrived.states, strict=True))
    state.model = step(view, state.memory)
    check_model(state.model, view)
    state.round += 1


def _current_losses(state: ServerState, trainer: LocalTrainer, clients: NDArray[np.int64]) -> NDArray[np.float64]:
    return client_losses(trainer, state.with_buffers(state.model), clients)[:, 0]


def _evaluate_all(
    state: ServerState,
    scorer: Scorer,
    spec: ServerRun,
    train_images: NDArray[np.int64],
    by_client: ClientAccuracy | None,
) -> NDArray[np.float64] | None:
    """Record an evaluation, and return each client's score if it has been measured."""
    scores, trainer, personal = None, scorer.clients.trainer, _personal_models(state, scorer)
    if personal or spec.evaluated == PERSONAL:
        models = personal or [state.with_buffers(state.model)] * len(state.trained)
        values = measure_clients(
            trainer, models, train_images, None if spec.evaluated == PERSONAL else scorer.test_samples
        )
        test, train = ([common.mean_score(of_clients) for of_clients in part] for part in values)
        _record_evaluation(state, common.objective(trainer), test, train)
        scores = values[0, 0]
    else:
        evaluate(state, trainer, spec.evaluated, train_images, scorer.test_samples)
        if by_client:
            scores = by_client.measure(trainer, state.with_buffers(evaluated_model(state, spec.evaluated)))
    if by_client and scores is not None:
        state.record(**by_client.summary(scores))
    if spec.evaluation.global_model:
        _record_test_score(state, scorer, state.model, "global_model_")
    return scores


def _personal_models(state: ServerState, scorer: Scorer) -> ClientModels | None:
    """Return the model of each client, or None if no personal models are evaluated."""
    rows = state.with_buffers(state.model).expand(len(state.trained), -1)
    return scorer.clients.personal_models(rows, state.round) if scorer.per_client else None


def evaluate(
    state: ServerState,
    trainer: LocalTrainer,
    which: str,
    train_images: NDArray[np.int64],
    test_images: NDArray[np.int64] | None = None,
) -> None:
    """Record the model's test and training metrics, and the consensus error if clients keep their own models.

    Args:
        state: The run's state, which receives the metrics.
        trainer: Evaluates the model.
        which: The model to evaluate; see ``evaluated_model``.
        train_images: The indices of the training samples to evaluate on.
        test_images: Those of the test samples. By default all are used.

    Raises:
        TrainingError: The model's loss is not finite.
    """
    model, data = state.with_buffers(evaluated_model(state, which)), trainer.data
    test = trainer.measure(model, data.x_test, data.y_test, test_images).tolist()
    train = trainer.measure(model, data.x_train, data.y_train, train_images).tolist()
    if not np.isfinite([test[1], train[1]]).all():
        raise TrainingError(f"the loss of the global model is not finite after round {state.round}")
    _record_evaluation(state, common.objective(trainer), test, train)


def _record_evaluation(state: ServerState, objective: Objective, test: list[float], train: list[float]) -> None:
    state.record(diverged=0, **common.named(objective, test), **common.named(objective, train, "train_"))
    if CLIENT_MODELS in state.memory:
        state.record(consensus_error=consensus_error(state.memory[CLIENT_MODELS]))


def evaluated_model(state: ServerState, which: str) -> Tensor:
    """Return the global model, or the mean of the clients' models if ``which`` is ``client_mean``.

    The FedSWE paper evaluates the former, and its released code the latter. If the rule keeps no client models, the
    result is always the global model.
    """
    kept = state.memory.get(CLIENT_MODELS)
    return state.model if kept is None or which != "client_mean" else kept.mean(dim=0)


def consensus_error(models: Tensor) -> float:
    """Return (1/m) Σ_i ‖x_i − x̄‖² for the clients' models (m, d)."""
    return float(np.mean(squared_distances(models).tolist()))


def memory_of(state: ServerState) -> tuple[int, int]:
    """How many numbers the server holds, its model included, and how many each client keeps between rounds."""
    at_client = sum(tensor[0].numel() for name, tensor in state.memory.items() if name.startswith(HELD_BY_CLIENTS))
    everything = sum(tensor.numel() for tensor in state.memory.values())
    at_server = len(state.with_buffers(state.model)) + everything - at_client * len(state.trained)
    return at_server, at_client + max(map(numbers_in, (state.client_states or {}).values()), default=0)
