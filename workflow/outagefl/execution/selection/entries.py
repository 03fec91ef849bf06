"""An entry of ``--only``: a name, narrowed to a data set and to levels by ``:emnist:links.loss=0.1+0.5``."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import Self

from outagefl.errors import ConfigError, require_known
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.result_table import METHOD

DATA_SET = "data set"  # the factor of a condition that names none


@dataclass(frozen=True)
class Condition:
    """The levels of one factor that are selected. The method and the data set count as factors."""

    factor: str
    levels: tuple[str, ...]

    def holds_for(self, run: ExperimentRun) -> bool:
        """Return whether a run has one of the levels. A run whose experiment lacks the factor has none."""
        level = _levels_of(run).get(self.factor)
        return level is not None and _is_among(level, self.levels)


@dataclass(frozen=True)
class OnlyEntry:
    """One entry of ``--only``, such as ``sfg/table_3:cifar10``.

    Attributes:
        text: The entry as it was given.
        name: What it selects, such as ``sfg/table_3``, a study, or a group such as ``headline``.
        narrowing: The text after the name and its colon, which holds the ``conditions``.
    """

    text: str
    name: str
    narrowing: str

    @classmethod
    def parse(cls, text: str) -> Self:
        """Split an entry. Its conditions are checked only when they are used, so stored selections always open."""
        name, _, narrowing = text.partition(":")
        return cls(text, name, narrowing)

    @property
    def study_or_group(self) -> str:
        """What its name begins with."""
        return self.name.partition("/")[0]

    @cached_property
    def conditions(self) -> tuple[Condition, ...]:
        """The conditions that follow the name. Raises ConfigError if one is malformed or repeated."""
        conditions: dict[str, Condition] = {}
        for part in filter(None, self.narrowing.split(":")):
            where = f"only: {self.text}: {part!r}"
            factor, levels = part.split("=", 1) if "=" in part else (DATA_SET, part)
            condition = Condition(factor.strip(), tuple(level.strip() for level in levels.split("+")))
            if not condition.factor or not all(condition.levels):
                raise ConfigError(f"{where} (expected: a data set, FACTOR=LEVEL or FACTOR=LEVEL+LEVEL)")
            if condition.factor in conditions:
                raise ConfigError(
                    f"{where} names the {condition.factor} again; expected several levels joined by +, "
                    "or FACTOR=LEVEL for another factor"
                )
            conditions[condition.factor] = condition
        return tuple(conditions.values())

    def admits(self, run: ExperimentRun) -> bool:
        """Return whether a run meets all its conditions."""
        return all(condition.holds_for(run) for condition in self.conditions)

    def require_runs(self, runs: Sequence[ExperimentRun]) -> None:
        """Raise ConfigError for a factor or level that these runs lack, once the conditions before it apply."""
        where = f"only: {self.text}"
        for condition in self.conditions:
            if not runs:
                raise ConfigError(f"{where}: has no runs to choose from; expected {self.name}")
            _require_levels(condition, runs, where)
            runs = list(filter(condition.holds_for, runs))


def _require_levels(condition: Condition, runs: Sequence[ExperimentRun], where: str) -> None:
    present = dict.fromkeys(pair for run in runs for pair in _levels_of(run).items())
    known = [level for factor, level in present if factor == condition.factor]
    missing = [level for level in condition.levels if not _is_among(level, known)]
    if condition.factor == DATA_SET:
        for factor, level in present:
            if level in missing:
                raise ConfigError(f"{where}: {level!r} is not a data set; did you mean {factor}={level}?")
        require_known(DATA_SET, missing, known, where)
    else:
        require_known("factor", [condition.factor], {factor for factor, _ in present} - {DATA_SET}, where)
        require_known("level", missing, known, f"{where}: {condition.factor}")


def _is_among(level: str, levels: Sequence[str]) -> bool:
    return any(_is_same(level, each) for each in levels)


def _levels_of(run: ExperimentRun) -> dict[str, str]:
    return {**run.factors, METHOD: run.method, DATA_SET: run.spec["dataset"]["kind"]}


def _is_same(level: str, other: str) -> bool:
    """Compare two levels, as numbers if both are."""
    with suppress(ValueError):
        return level == other or float(level) == float(other)
    return False
