"""Parts that all engines share: the table of metrics, diverged training and checkpoints."""

import logging
import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any, Protocol, TypeAlias

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from outagefl.errors import ConfigError, TrainingError
from outagefl.randomness import generator
from outagefl.simulation.metric_info import recorded_names
from outagefl.simulation.objective import Objective, objective_of
from outagefl.study.spec import Evaluation, EventsEvaluation

MEAN = -1  # stands for the mean over clients in the column ``client`` of the metrics
COSTS = ("local_steps", "bytes_sent")  # of all clients since the start
CONSENSUS = "consensus_distance"

log = logging.getLogger(__name__)

Trainer: TypeAlias = Any  # a LocalTrainer, which the analysis must not import through this module


# Metrics


def objective(trainer: Trainer) -> Objective:
    """Return a trainer's objective. Trainers that were written for earlier releases classify."""
    return getattr(trainer, "objective", None) or objective_of(None)


def metric_names(of_engine: Iterable[str], objective: Objective) -> tuple[str, ...]:
    """Return the names of the metrics that an engine records under an objective; see ``recorded_names``.

    Raises:
        ConfigError: One of the objective's metrics has a name that the engine uses for something else.
    """
    names: dict[str, str] = {}  # each with the metric that it comes from
    for name, metric in recorded_names(of_engine, [objective.score], objective.names):
        if names.setdefault(name, metric) != metric:
            raise ConfigError(f"objective: the engine records {name!r} itself; expected another name for the metric")
    return tuple(names)


def requested_metrics(evaluation: Evaluation | EventsEvaluation, objective: Objective) -> tuple[str, ...]:
    """Return the metrics of the whole system that a run records because its ``evaluation`` asks for them."""
    names = (*(COSTS if evaluation.costs else ()), *([CONSENSUS] if evaluation.consensus else []))
    metric_names(["loss", *names], objective)  # raises if the objective has one of these names too
    return names


def named(objective: Objective, values: Iterable[Any], prefix: str = "") -> dict[str, Any]:
    """Return the values of an evaluation by the names under which they are recorded."""
    return {prefix + name: value for name, value in zip(objective.names, values, strict=True)}


def mean_score(scores: NDArray[np.float64]) -> float:
    """Return the mean over the clients that have a score, or NaN if none has."""
    known = scores[~np.isnan(scores)]
    return float(known.mean()) if len(known) else math.nan


def due(round_number: int, rounds: int, *, every: int, last: int = 0, last_every: int = 1, after: int = 0) -> bool:
    """Return whether a round is followed by an evaluation. The final round always is.

    Args:
        round_number: The round, counted from 1.
        rounds: The number of rounds in the run.
        every: The number of rounds between evaluations.
        last: The number of final rounds that get additional evaluations.
        last_every: The number of rounds between those additional evaluations, counted back from the end.
        after: The number of first rounds that get no evaluation.
    """
    left = rounds - round_number
    if round_number <= after:
        return left == 0
    return round_number % every == 0 or left == 0 or (left < last and left % last_every == 0)


def some_images(total: int, wanted: int | None, rng: np.random.Generator) -> NDArray[np.int64]:
    """Draw ``wanted`` indices below ``total``, in ascending order. Return all if ``wanted`` is None or too large."""
    if wanted is None or wanted >= total:
        return np.arange(total)
    return np.sort(rng.choice(total, wanted, replace=False))


def common_test_samples(total: int, wanted: int | None, seed: int) -> NDArray[np.int64]:
    """Return the indices of the test samples on which all methods of a seed are scored."""
    return some_images(total, wanted, generator(seed, "evaluation"))


def tidy(metrics: Mapping[str, NDArray[np.float64]], times: NDArray[np.float64]) -> pd.DataFrame:
    """Return a run's metrics as a table with one row per value, sorted by round, client and metric.

    The columns are round (counted from 1), time, client, metric and value. Client −1 (``MEAN``) holds the mean over the
    clients that have a value, and the metrics of the whole system.

    Args:
        metrics: The values of each metric: (T, N) for N clients, or (T,) for the whole system. NaN means that nothing
            was measured, and gets no row.
        times: The time of each round, (T,).
    """
    names = sorted(metrics)
    columns = [_with_mean(metrics[name]) if metrics[name].ndim == 2 else metrics[name][:, None] for name in names]
    width = max(column.shape[1] for column in columns)
    padding = [np.full((len(times), width - column.shape[1]), np.nan) for column in columns]
    stacked = np.stack([np.hstack(both) for both in zip(columns, padding, strict=True)], axis=-1)
    rounds, clients, kinds = np.nonzero(~np.isnan(stacked))
    return pd.DataFrame(
        {
            "round": (rounds + 1).astype(np.int32),
            "time": times[rounds],
            "client": (clients + MEAN).astype(np.int32),
            "metric": pd.Categorical.from_codes(kinds, pd.Index(names)),
            "value": stacked[rounds, clients, kinds],
        }
    )


def with_final_values(table: pd.DataFrame, values: Mapping[str, NDArray[np.float64]]) -> pd.DataFrame:
    """Add metrics that every client has in the last round only, each (N,), to a table that ``tidy`` has made.

    Their names must be among the table's categories. Passing them to ``tidy`` would take memory for all rounds.
    """
    last = table.iloc[-1]
    final = tidy({name: of_clients[None] for name, of_clients in values.items()}, np.array([last["time"]]))
    final["round"] = np.int32(last["round"])
    final["metric"] = final["metric"].cat.set_categories(table["metric"].cat.categories)
    return pd.concat([table, final]).sort_values(["round", "client", "metric"], ignore_index=True)


def _with_mean(values: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return the values (T, N) with the mean of each row as a new first column. The mean ignores NaN."""
    measured = ~np.isnan(values)
    count = measured.sum(axis=1)
    total = np.where(measured, values, 0.0).sum(axis=1)
    mean = np.divide(total, count, out=np.full(len(values), np.nan), where=count > 0)
    return np.column_stack([mean, values])


# Divergence is a result, not an error. From then on the run is scored at chance level, and marked as diverged.


class State(Protocol):
    """The state of a run that remembers whether its training has ``diverged``."""

    diverged: bool


@contextmanager
def divergence_noted(state: State) -> Iterator[None]:
    """Catch a TrainingError in the block, and mark the ``state`` as diverged."""
    try:
        yield
    except TrainingError as error:
        log.warning("training diverged, so the run is scored at chance level from here on: %s", error)
        state.diverged = True


def chance_accuracy_and_loss(classes: int) -> tuple[float, float]:
    """Return the accuracy (a fraction) and the cross-entropy (in nats) of a uniform guess among the classes."""
    return 1 / classes, math.log(classes)


def chance_values(trainer: Trainer) -> list[float]:
    """Return the values of an evaluation after training has diverged: those of a model that has learned nothing."""
    return getattr(trainer, "chance_values", None) or list(chance_accuracy_and_loss(len(trainer.data.classes)))


class Checkpoint:
    """Saves a run's state so that it can resume after an interruption, and receives its warnings and final models.

    This base class saves nothing. ``outagefl.execution`` has a subclass that writes files. No random generator needs
    saving, because every draw is derived from the seed and a counter.

    Attributes:
        began: The round after which the run resumed, or 0 if it started from the beginning. ``resume`` sets it.
    """

    began = 0

    def trained_by(self, backend: str) -> None:
        """Receive the name of the back end, on which the exact numbers depend. Called before ``resume``."""

    def warn(self, warnings: Sequence[str]) -> None:
        """Log the warnings about the run's network. Called before ``resume``."""
        for warning in warnings:
            log.warning("%s", warning)

    def resume(self, *classes: type) -> Any:
        """Return the last saved state, or None to start from the beginning. Called once, before the first round.

        Args:
            classes: The classes that a state may contain, besides tensors, arrays and Python's basic types.
        """
        return None

    def offer(self, round_number: int, state: object) -> None:
        """Receive the state after every round. A subclass may save it, or stop the run.

        Args:
            round_number: The last completed round, counted from 1.
            state: Everything that is needed to continue with the next round.
        """

    def conclude(self, trainer: Trainer, models: Sequence[Any], *, per_client: bool) -> None:
        """Receive the models of the final evaluation, each a row (d,). Not called if the run has diverged.

        Args:
            trainer: The run's trainer.
            models: The one global model, or the model of each client.
            per_client: Whether the models are those of the clients.
        """


NONE = Checkpoint()
