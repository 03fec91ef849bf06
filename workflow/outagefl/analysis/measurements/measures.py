"""The measures of claims. A measure reduces one run to one number.

``config/claims.yaml`` may name every function here as the ``kind`` of a measure. All take the same two positional
arguments: ``folder`` is the run's folder, and ``tail`` is the share of last rounds that count as the end of the run or,
above 1, their number. The options of a measure are keyword-only. Results are in the metric's unit, shares are in %,
times in simulated seconds, and traffic in megabytes. In the name of a measure, accuracy stands for the run's score.
"""

import math
from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements import requirements, runs
from outagefl.analysis.measurements.score import Score
from outagefl.errors import DataError
from outagefl.simulation.metric_info import SCORE, read_objective

AREA_EVALUATIONS = 5  # with fewer, an area says little more than the final value
MEGABYTE = 1e6  # bytes


class InsufficientDataError(DataError):
    """The runs are valid, but have too few evaluations, levels or methods to test a claim."""


def final(folder: Path, tail: float, *, metric: str) -> float:
    """The mean of a metric over the last rounds, as in tables."""
    return runs.last_value(runs.curve(folder, metric), tail)


def largest(folder: Path, tail: float, *, metric: str) -> float:
    """The largest value of a metric over all evaluations."""
    return float(runs.curve(folder, metric)["value"].max())


def area(folder: Path, tail: float, *, metric: str) -> float:
    """The area under a metric's curve over virtual time (AUC in the tables of the DFL-AA paper).

    Unlike the final value, it rewards a method that is ahead throughout training.
    """
    curve = runs.curve(folder, metric)
    if len(curve) < AREA_EVALUATIONS:
        raise InsufficientDataError(
            f"the area under the curve needs {AREA_EVALUATIONS} evaluations, and these runs have {len(curve)}"
        )
    return runs.area(curve)


def first_round(folder: Path, tail: float, *, target: float, multiple_of: int = 1) -> float:
    """The first evaluated round whose test score reaches ``target``.

    The result is infinite for a run that never reaches the target. Each run is measured separately, whereas the paper
    reports the first round of the mean curve. Only rounds that are a multiple of ``multiple_of`` count, so that a run
    can be compared with a published one that was evaluated less often.
    """
    curve = runs.curve(folder, SCORE)
    sampled = runs.every_nth_round(curve, multiple_of)
    if sampled.empty:
        raise InsufficientDataError(f"the runs have no evaluated round that is a multiple of {multiple_of}")
    return runs.first_round(sampled, target, _score(folder))


def jumps(folder: Path, tail: float, *, metric: str, apart: int) -> float:
    """The roughness of a curve: the standard deviation of its changes in the second half of the run.

    A steady rise does not count as roughness.

    Args:
        folder: The run's folder.
        tail: Not used.
        metric: The name of the metric.
        apart: The number of evaluations over which each change is taken. If groups of clients take turns and every turn
            ends with an evaluation, use the number of groups, so that turns of the same group are compared.
    """
    curve = runs.curve(folder, metric)
    second_half = curve.loc[curve["time"] > curve["time"].max() / 2, "value"]
    if len(second_half) < apart + 2:
        raise InsufficientDataError(
            f"measuring jumps needs {apart + 2} evaluations in the second half of a run, and this run has "
            f"{len(second_half)}"
        )
    return float(second_half.diff(apart).std())


def time_to_accuracy(folder: Path, tail: float, *, target: float) -> float:
    """The simulated seconds until the first evaluation whose test score reaches ``target``.

    The result is infinite for a run that ends without reaching the target.
    """
    curve = _score_over_seconds(folder)
    return _at_round(curve, "time", runs.first_round(curve, target, _score(folder)))


def bytes_to_accuracy(folder: Path, tail: float, *, target: float) -> float:
    """The megabytes sent over all links until the first evaluation whose test score reaches ``target``.

    The result is infinite for a run that ends without reaching the target.
    """
    return _at_round(runs.curve(folder, "bytes_sent"), "value", first_round(folder, tail, target=target)) / MEGABYTE


def accuracy_at(folder: Path, tail: float, *, seconds: float) -> float:
    """The test score of the last evaluation within so many simulated seconds.

    Raises:
        InsufficientDataError: If the run ends earlier or is first evaluated later, since its score is then unknown.
    """
    curve = _score_over_seconds(folder)
    first, last = curve["time"].min(), curve["time"].max()
    if seconds > last:
        raise InsufficientDataError(
            f"a run ends after {last:g} s, before the requested {seconds:g} s; give it more rounds"
        )
    if seconds < first:
        raise InsufficientDataError(
            f"a run is first evaluated after {first:g} s, later than the requested {seconds:g} s; lower "
            "evaluation.every"
        )
    return _at_round(curve, "value", curve.loc[curve["time"] <= seconds, "round"].max())


def total_time(folder: Path, tail: float) -> float:
    """The simulated seconds that the whole run takes."""
    return float(_score_over_seconds(folder)["time"].max())


def total_bytes(folder: Path, tail: float) -> float:
    """The megabytes sent over all links during the whole run."""
    return largest(folder, tail, metric="bytes_sent") / MEGABYTE


def wasted_share(folder: Path, tail: float) -> float:
    """The share of the clients' training (% of the samples processed) whose update never reached the server.

    It is 0 for a run in which no client trained.
    """
    work = largest(folder, tail, metric="work")
    return 100 * largest(folder, tail, metric="wasted_work") / work if work else 0.0


def _score_over_seconds(folder: Path) -> pd.DataFrame:
    """Read a run's test score. Raise DataError if its column ``time`` only counts rounds."""
    if not requirements.SECONDS.is_met(runs.spec_of(folder)):
        raise DataError(f"{folder}: a measure of time needs {requirements.SECONDS.expected}")
    return runs.curve(folder, SCORE)


def _score(folder: Path) -> Score:
    return Score.of(read_objective(folder).score)


def _at_round(curve: pd.DataFrame, column: str, round_: float) -> float:
    """Return a column of a curve as last recorded up to a round, or infinity if the round is infinite."""
    return math.inf if math.isinf(round_) else float(curve.loc[curve["round"] <= round_, column].iloc[-1])
