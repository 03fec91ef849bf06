"""What a claim measures in each run, as one number; every function is a measure that ``config/claims.yaml`` may name.

A measure gets the folder of a run and ``tail``, the share of the rounds that counts as their end. Its options are
keyword-only. Results are in the metric's unit, accuracies in %.
"""

from pathlib import Path

from outagefl.analysis import runs
from outagefl.errors import DataError

AREA_EVALUATIONS = 5  # with fewer, an area says little more than the final value


class TooLittleError(DataError):
    """Sound runs that have too few evaluations, levels or methods to test a claim."""


def final(folder: Path, tail: float, *, metric: str) -> float:
    """The mean over the last rounds, as in tables."""
    return runs.last_value(runs.curve(folder, metric), tail)


def largest(folder: Path, tail: float, *, metric: str) -> float:
    """The largest value of all evaluations."""
    return float(runs.curve(folder, metric)["value"].max())


def area(folder: Path, tail: float, *, metric: str) -> float:
    """The area under the curve: who is ahead all along (AUC in the tables of the DFL-AA paper)."""
    curve = runs.curve(folder, metric)
    if len(curve) < AREA_EVALUATIONS:
        raise TooLittleError(f"an area needs {AREA_EVALUATIONS} evaluations, and these runs have {len(curve)}")
    return runs.area(curve)


def first_round(folder: Path, tail: float, *, target: float) -> float:
    """The first evaluated round with a test accuracy of at least ``target`` (%).

    Infinite for a run that never gets there. Each run counts by itself, where the paper has the first round of the mean
    curve.
    """
    return runs.first_round(runs.curve(folder, "accuracy"), target)


def jumps(folder: Path, tail: float, *, metric: str, apart: int) -> float:
    """How rough a curve is: the standard deviation of its changes over ``apart`` evaluations, in the run's second half.

    A steady rise does not count. Where groups of clients take turns and every turn ends with an evaluation, ``apart``
    is the number of groups, so that turns of one group are compared.
    """
    curve = runs.curve(folder, metric)
    second_half = curve.loc[curve["time"] > curve["time"].max() / 2, "value"]
    if len(second_half) < apart + 2:
        raise TooLittleError(f"jumps need {apart + 2} evaluations in a run's second half, not {len(second_half)}")
    return float(second_half.diff(apart).std())
