"""What tuning tried and chose, read from the records of the tuned runs."""

from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.runs import read_record, setting
from outagefl.errors import DataError
from outagefl.study import tuning


@dataclass(frozen=True)
class Search:
    """The tuning of one method in one setting; ``trials``: as ``simulation.scores.best_trial`` has them."""

    setting: str
    method: str
    chosen: dict[str, Any]
    trials: list[dict[str, Any]]

    def tried(self, key: str) -> list[Any]:
        """The different values of a key, in order."""
        return distinct([trial["value"][key] for trial in self.trials])

    def profile(self, key: str) -> list[float]:
        """For each value that was tried, the best validation accuracy of the trials that have it, in %."""
        return [max(each["mean"] for each in self.trials if each["value"][key] == value) for value in self.tried(key)]

    def edge(self, key: str) -> str:
        """``lowest`` or ``highest`` where a better value may lie beyond those that were tried, else nothing."""
        tried = self.tried(key)
        if len(tried) < 2 or not tuning.are_numbers(tried) or self.chosen[key] == 0:
            return ""
        return {tried[0]: "lowest", tried[-1]: "highest"}.get(self.chosen[key], "")

    @property
    def edges(self) -> str:
        """All chosen values that lie at an edge, in words: ``highest learning rate``."""
        return ", ".join(f"{self.edge(key)} {key_name(key)}" for key in self.chosen if self.edge(key))


def searches(index: pd.DataFrame, root: Path) -> list[Search]:
    """The searches behind an experiment's runs; DataError where none is tuned."""
    if tuning.FACTOR not in index:
        raise DataError("no run of this experiment is tuned; expected an experiment with the key `tune`")
    tuned = index[index[tuning.FACTOR] == tuning.TUNED]
    found = []
    for row in tuned.assign(setting=setting(tuned)).drop_duplicates(["setting", "method"]).to_dict("records"):
        choice = read_record(Path(root) / row["run"], "choice")
        found.append(Search(row["setting"], row["method"], choice["value"], choice["candidates"]))
    return found


def distinct(values: list[Any]) -> list[Any]:
    """Each value once and in order. Some are lists, which no set takes."""
    return tuning.in_order([value for place, value in enumerate(values) if value not in values[:place]])


def key_name(key: str) -> str:
    """A dotted key for readers: ``learning rate``."""
    return key.removeprefix("training.").replace(".", " ").replace("_", " ")


def value_name(value: Any) -> str:
    """A tried value for readers."""
    return f"{value:g}" if isinstance(value, float) else str(value).lower()
