"""Draw the runs of many simulated reproductions of one study, scattered around the published values."""

import zlib
from collections.abc import Hashable, Mapping
from functools import cache
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.analysis.claims.calibration_check import ROUNDS
from outagefl.analysis.measurements.published import published_for, read_curves, read_published, stated
from outagefl.study.expand import ExperimentRun, canonical_json
from outagefl.study.formats.study import Analysis
from power.spreads import Spread

Draws = NDArray[np.float64]  # (reproductions, seeds)
Entry = Mapping[Hashable, Any]  # a row of published values

CHANCE = 10.0  # the accuracy in % at which a curve starts
JITTER = 0.9  # points between evaluations, as in the recorded runs of FedAU and FedAvg
UNKNOWN = 50.0  # the accuracy in % where nothing is published; ``worlds`` then sets the differences


class Cell:
    """One method in one setting, with what the paper publishes about it.

    Attributes:
        run: One of its runs.
        key: Identifies it, also among the cells of other experiments.
        entries: Its published values.
        means: Its published final accuracies by metric. The end of a published curve counts as one.
    """

    def __init__(self, run: ExperimentRun, analysis: Analysis) -> None:
        self.run = run
        self.key = cell_key(run)
        self.entries: list[Entry] = []
        if analysis.published:
            self.entries += published_for(_values(analysis.published), run.spec, run.method).to_dict("records")
        self.means = {entry["metric"]: entry["mean"] for entry in self.entries if entry["metric"] != ROUNDS}
        if analysis.curves and len(points := published_for(_curves(analysis.curves), run.spec, run.method)):
            self.means.setdefault("test", points.sort_values("time")["accuracy"].iloc[-2:].mean())

    @property
    def marks(self) -> list[Entry]:
        """Its published first rounds at an accuracy."""
        return [entry for entry in self.entries if entry["metric"] == ROUNDS]

    def true_curve(self, slower: float = 1) -> tuple[NDArray[np.int64], NDArray[np.float64]]:
        """Return the evaluated rounds, and a curve through the published first rounds to the final accuracy."""
        last, every = self.run.spec["rounds"], self.run.spec["evaluation"]["every"]
        reached = [(each["mean"] - every / 2, each["target"]) for each in self.marks if 0 < each["mean"] < np.inf]
        known_rounds, accuracies = zip((0, CHANCE), *sorted(reached), (last, self.means["test"]), strict=True)
        rounds = np.arange(every, last + 1, every)
        return rounds, np.interp(np.log1p(rounds / slower), np.log1p(known_rounds), accuracies)


def cell_key(run: ExperimentRun) -> str:
    """Identify the cell of a run."""
    return canonical_json({**run.spec, "seed": None})


_values, _curves = cache(lambda path: stated(read_published(path))), cache(read_curves)


class Scores:
    """The random part of all runs of a study. The same cell always gets the same draws.

    A run deviates by a part that its seed has in all runs, a part that its method has in that seed, and a part of its
    own. The first has the cell's published standard deviation if there is one, so the cells' spreads are unequal.

    Args:
        spread: The recorded spread.
        factor: Multiplies every standard deviation.
        shape: The numbers of reproductions and of seeds in each.
        stream: Tells independent sets of draws apart.
    """

    def __init__(self, spread: Spread, factor: float, shape: tuple[int, int], stream: str) -> None:
        self.spread, self.factor, self.shape, self.stream = spread, factor, shape, stream

    def _normal(self, name: str, *more: int) -> Draws:
        rng = np.random.default_rng([zlib.crc32(self.stream.encode()), zlib.crc32(name.encode())])
        return self.factor * rng.standard_normal((*self.shape, *more))

    def deviations(self, cell: Cell, metric: str = "test") -> Draws:
        """Return by how much each run's final accuracy deviates from the cell's true one."""
        published = [each["sd"] for each in cell.entries if each["metric"] == metric and not np.isnan(each["sd"])]
        method = cell.run.method
        # Soft-DSGD is erratic because the graph decides which of its messages count. On the complete graph all do.
        is_complete = cell.run.spec.get("topology", {}).get("kind") == "directed_complete"
        erratic = {} if is_complete else self.spread.erratic
        return (
            next(iter(published), self.spread.seed) * self._normal("seed")
            + erratic.get(method, self.spread.method) * self._normal(method)
            + self.spread.run * self._normal(cell.key)
        )

    def curves(self, cell: Cell, slower: float = 1) -> tuple[NDArray[np.int64], NDArray[np.float64]]:
        """Return the evaluated rounds, and the test accuracies by reproduction, seed and round."""
        rounds, curve = cell.true_curve(slower)
        progress = (curve - CHANCE) / (cell.means["test"] - CHANCE)
        jitter = JITTER * self._normal(f"jitter {cell.key}", len(rounds))
        return rounds, curve + progress * self.deviations(cell)[..., None] + jitter
