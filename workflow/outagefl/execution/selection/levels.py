"""Narrow an entry of ``--only`` to a data set and to levels of factors, as ``:emnist:links.loss=0.1+0.5`` does."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass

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
        return level is not None and any(_is_same(level, each) for each in self.levels)


def study_or_group_of(entry: str) -> str:
    """Return what an entry begins with: ``sfg`` for ``sfg/table_3:cifar10``, or a group such as ``headline``."""
    return entry.partition(":")[0].partition("/")[0]


def conditions_of(entry: str) -> list[Condition]:
    """Return the conditions that follow the name in an entry. Raise ConfigError if one is malformed or repeated."""
    conditions: dict[str, Condition] = {}
    for part in filter(None, entry.split(":")[1:]):
        factor, levels = part.split("=", 1) if "=" in part else (DATA_SET, part)
        condition = Condition(factor.strip(), tuple(level.strip() for level in levels.split("+")))
        if not condition.factor or not all(condition.levels):
            raise ConfigError(f"only: {entry}: {part!r} (expected: a data set, FACTOR=LEVEL or FACTOR=LEVEL+LEVEL)")
        if condition.factor in conditions:
            raise ConfigError(
                f"only: {entry}: {part!r} names the {condition.factor} again; expected several levels joined by +, "
                "or FACTOR=LEVEL for another factor"
            )
        conditions[condition.factor] = condition
    return list(conditions.values())


def require_runs(entry: str, runs: Sequence[ExperimentRun]) -> None:
    """Raise ConfigError for a factor or level of an entry that these runs lack, once its earlier conditions apply."""
    where = f"only: {entry}"
    for condition in conditions_of(entry):
        if not runs:
            raise ConfigError(f"{where}: has no runs to choose from; expected {entry.partition(':')[0]}")
        present = dict.fromkeys(pair for run in runs for pair in _levels_of(run).items())
        known = [level for factor, level in present if factor == condition.factor]
        missing = [level for level in condition.levels if not any(_is_same(level, each) for each in known)]
        if condition.factor == DATA_SET:
            for factor, level in present:
                if level in missing:
                    raise ConfigError(f"{where}: {level!r} is not a data set; did you mean {factor}={level}?")
            require_known(DATA_SET, missing, known, where)
        else:
            require_known("factor", [condition.factor], {factor for factor, _ in present} - {DATA_SET}, where)
            require_known("level", missing, known, f"{where}: {condition.factor}")
        runs = list(filter(condition.holds_for, runs))


def _levels_of(run: ExperimentRun) -> dict[str, str]:
    return {**run.factors, METHOD: run.method, DATA_SET: run.spec["dataset"]["kind"]}


def _is_same(level: str, other: str) -> bool:
    """Compare two levels, as numbers if both are."""
    with suppress(ValueError):
        return level == other or float(level) == float(other)
    return False
