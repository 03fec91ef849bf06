"""Read which hyperparameters tuning tried and which it chose, from the records of the tuned runs."""

from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.measurements.runs import read_record, score_of, setting
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.errors import DataError
from outagefl.study import tuning


@dataclass(frozen=True)
class Search:
    """The tuning of one method in one setting.

    Attributes:
        setting: The name of the setting.
        method: The name of the method.
        chosen: The chosen value of each dotted key.
        trials: All trials, in the format of ``simulation.scores.best_trial``.
        budget: The most trials that a search with ranges could make. None for a grid.
        open_keys: For a search with ranges, the keys whose best value is not enclosed by worse trials, each with the
            reason. None for a grid.
        score: What the trials were scored by.
        infeasible: The number of further trials that have no score, because their setting cannot work.

    """

    setting: str
    method: str
    chosen: dict[str, Any]
    trials: list[dict[str, Any]]
    budget: int | None = None
    open_keys: dict[str, str] | None = None
    score: Score = ACCURACY
    infeasible: int = 0

    @property
    def spent(self) -> int:
        """The number of trials that count against the budget."""
        return len(self.trials) + self.infeasible

    def ranked(self) -> list[dict[str, Any]]:
        """Return the trials from best to worst. Diverged ones come last, unless the score ``counts_hits``."""

        def place(trial: dict[str, Any]) -> tuple[bool, float]:
            return not self.score.counts_hits and trial.get("diverged", False), -self.score.sign * trial["mean"]

        return sorted(self.trials, key=place)

    def tried(self, key: str) -> list[Any]:
        """Return the distinct values that were tried for a key, sorted."""
        return distinct([trial["value"][key] for trial in self.trials])

    def profile(self, key: str) -> list[float]:
        """Return, for each tried value of a key, the validation score of the best trial with it."""
        ranked = self.ranked()

        def best_with(value: Any) -> float:
            return float(next(trial["mean"] for trial in ranked if trial["value"][key] == value))

        return [best_with(value) for value in self.tried(key)]

    def edge(self, key: str) -> str:
        """Return why the chosen value of a key is not enclosed by worse trials, or an empty text if it is.

        ``lowest`` or ``highest`` means that a better value may lie beyond those that were tried. ``unconfirmed`` means
        that a search with ranges ended before it had tried all neighbours of the value, or that all its trials
        diverged.
        """
        if self.open_keys is not None:
            return self.open_keys.get(key, "")
        tried = self.tried(key)
        if len(tried) < 2 or not tuning.are_numbers(tried) or self.chosen[key] == 0:
            return ""
        return {tried[0]: "lowest", tried[-1]: "highest"}.get(self.chosen[key], "")

    @property
    def edges(self) -> str:
        """A description of the chosen values that are not enclosed, such as ``highest learning rate``, or empty."""
        return ", ".join(f"{self.edge(key)} {key_name(key)}" for key in self.chosen if self.edge(key))

    @property
    def used(self) -> str:
        """The number of trials as a text: ``23 of 60`` for a search with ranges, ``9`` for a grid."""
        return f"{self.spent} of {self.budget}" if self.budget else str(len(self.trials))

    @property
    def resolution(self) -> float:
        """The change in validation score between a chosen value and its tried neighbour.

        For each key the neighbour with the smaller change counts, because the other one may have diverged. The result
        is the largest such change over all keys.
        """
        return max(self._change_to_neighbour(key) for key in self.chosen)

    def _change_to_neighbour(self, key: str) -> float:
        same_other_keys = [trial for trial in self.trials if trial["value"] | {key: self.chosen[key]} == self.chosen]
        if not tuning.are_numbers(self.tried(key)):
            return 0.0
        means = {trial["value"][key]: trial["mean"] for trial in same_other_keys}
        if len(means) < 3:  # a sparse grid varies several keys at once, so use the best trial of each value
            means = dict(zip(self.tried(key), self.profile(key), strict=True))
        values = sorted(means)
        position = values.index(self.chosen[key])
        if position in (0, len(values) - 1):
            return 0.0
        return float(min(abs(means[values[position]] - means[values[position + side]]) for side in (-1, 1)))


def searches(index: pd.DataFrame, root: Path) -> list[Search]:
    """Read the search of each tuned method in each setting.

    Args:
        index: The runs of an experiment.
        root: The folder that the runs' paths are relative to.

    Raises:
        DataError: If the experiment has no tuned runs.
    """
    if tuning.FACTOR not in index:
        raise DataError("no run of this experiment is tuned; expected an experiment with the key `tune`")
    tuned = index[index[tuning.FACTOR] == tuning.TUNED]
    score = score_of(tuned, root)
    found = []
    for row in tuned.assign(setting=setting(tuned)).drop_duplicates(["setting", "method"]).to_dict("records"):
        record = read_record(Path(root) / row["run"], "choice")
        range_fields = (record.get("budget"), record.get("open"), score, len(record.get("infeasible", ())))
        found.append(Search(row["setting"], row["method"], record["value"], record["candidates"], *range_fields))
    return found


def distinct(values: list[Any]) -> list[Any]:
    """Return the distinct values, sorted. A set would not do, because some values are lists."""
    return tuning.sorted_values([value for place, value in enumerate(values) if value not in values[:place]])


def key_name(key: str) -> str:
    """Format a dotted key for readers: ``training.learning_rate`` becomes ``learning rate``."""
    return key.removeprefix("training.").replace(".", " ").replace("_", " ")


def value_name(value: Any) -> str:
    """Format a hyperparameter value for readers."""
    return f"{value:g}" if isinstance(value, float) else str(value).lower()
