"""The two ways in which a plan tunes hyperparameters: on a grid, or by a search over ranges."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from outagefl.execution.cache.keys import PlannedRun, run_path
from outagefl.study.resolve import HOLDOUT, with_value


@dataclass(frozen=True)
class GridSearch:
    """Hyperparameters that are tuned on a grid.

    Attributes:
        settings: How they are tuned, see ``study.resolve.choice_of``.
        runs: The paths of the validation runs: all seeds of the first candidate, then those of the next.
    """

    settings: dict[str, Any]
    runs: tuple[str, ...]


@dataclass(frozen=True)
class RangeSearch:
    """Hyperparameters that are tuned by a search over ranges, whose trials become known only while it runs.

    Attributes:
        settings: The ``tuning`` of the runs that wait for it.
        first: The runs of the first trial, one for each validation seed. All other trials have the same inputs.
    """

    settings: dict[str, Any]
    first: list[PlannedRun]

    @classmethod
    def from_json(cls, content: Mapping[str, Any]) -> "RangeSearch":
        """Restore a search from the result of ``dataclasses.asdict``."""
        return cls(content["settings"], [PlannedRun(**run) for run in content["first"]])

    @property
    def inputs(self) -> set[str]:
        """The paths of the inputs that its trials read."""
        return {path for run in self.first for path in run.inputs.values()}

    @property
    def most_runs(self) -> int:
        """The number of runs that its budget allows."""
        return int(self.settings["budget"]) * len(self.first)

    def runs(self, trial: Mapping[str, Any]) -> dict[str, PlannedRun]:
        """Return the runs of one trial by path, in the order of the seeds. ``trial`` maps dotted keys to values."""
        runs = [replace(run, spec={**with_value(run.spec, trial), HOLDOUT: run.spec[HOLDOUT]}) for run in self.first]
        return {run_path(run): run for run in runs}
