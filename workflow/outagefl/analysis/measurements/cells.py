"""The cells of a named result, and the runs that fill them.

A cell is one method in one setting. The study's own file defines the cells, so a result has the paper's shape at every
scale and under every selection. Cells without runs are shown as not trained.
"""

from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import Self

import pandas as pd

from outagefl.analysis.measurements.fidelity import FullExperiment
from outagefl.analysis.measurements.runs import score_of
from outagefl.analysis.measurements.score import Score
from outagefl.execution.cache.plan import PlannedExperiment
from outagefl.execution.provenance.records import RUN_METRICS
from outagefl.files import checksum
from outagefl.simulation.metric_info import BY_ACCURACY, SCORE, MetricInfo, ObjectiveInfo, read_objective
from outagefl.study.expand import ExperimentRun, StudyContent, canonical_json
from outagefl.study.formats.result import NamedResult
from outagefl.study.lookup import without_option
from outagefl.study.resolve import DRAWS, NORMALISATION, TUNING, shared_setting, with_value
from outagefl.study.settings import ExperimentAnalysis
from outagefl.study.typed_run import Spec
from outagefl.study.unpublished import Unpublished, without_mark


@dataclass(frozen=True)
class Cell:
    """One method in one setting of the paper.

    Attributes:
        experiment: The experiment that has this setting.
        levels: The level of each of the experiment's factors.
        method: The method.
        spec: The spec of the paper's run. Published values are matched with it, so an untrained cell has them too.
        runs: The seed and the path of each run that fills the cell. Empty if the cell is not trained.
        is_added: Whether ``add_to`` has added its method, so that the paper lacks this cell.
    """

    experiment: str
    levels: dict[str, str]
    method: str
    spec: Spec
    runs: Sequence[tuple[int, str]] = ()
    is_added: bool = False

    @property
    def setting(self) -> tuple[str, ...]:
        """Its experiment and levels, which it shares with the cells that it can be paired with."""
        return (self.experiment, *self.levels.values())

    @property
    def seeds(self) -> set[int]:
        """The seeds of its runs."""
        return {seed for seed, _ in self.runs}

    def with_seeds(self, seeds: Container[int]) -> Self:
        """Return the cell with only the runs of these seeds."""
        return replace(self, runs=[(seed, run) for seed, run in self.runs if seed in seeds])


@dataclass(frozen=True)
class Cells:
    """Everything that a table or figure of the paper is made from.

    Attributes:
        study: The study's name.
        settings: The content of the study's file.
        analysis: The analysis of the result's first experiment, or else the study's. It has the rounds that are scored
            and the paths of the published values.
        cells: All cells, trained or not, in the order of the study's factors and of the result's methods.
        root: The folder that the runs' paths are relative to.
    """

    study: str
    settings: StudyContent
    analysis: ExperimentAnalysis
    cells: Sequence[Cell]
    root: Path

    @classmethod
    def without_study(cls, analysis: ExperimentAnalysis, cells: Sequence[Cell], root: Path) -> Self:
        """Return the cells of an experiment's own table or figure, which has only the runs and knows no study."""
        return cls(study="", settings={}, analysis=analysis, cells=cells, root=root)

    @cached_property
    def factors(self) -> list[str]:
        """The factors of all the result's experiments."""
        return list(dict.fromkeys(factor for cell in self.cells for factor in cell.levels))

    @cached_property
    def objective(self) -> ObjectiveInfo:
        """The objective of its runs. Without any run, only the default objective's score has a name and a unit."""
        for _, run in (each for cell in self.cells for each in cell.runs):
            return read_objective(self.root / run)
        unnamed = MetricInfo(SCORE, "")
        is_default = not any(cell.spec.get("objective") for cell in self.cells)
        return BY_ACCURACY if is_default else ObjectiveInfo(unnamed, {SCORE: unnamed})

    @cached_property
    def score(self) -> Score:
        """The score of its runs. Raises DataError if they have different scores."""
        paths = [run for cell in self.cells for _, run in cell.runs]
        return score_of(pd.DataFrame({"run": paths}), self.root) if paths else Score.of(self.objective.score)

    def index(self, cells: Iterable[Cell] | None = None) -> pd.DataFrame:
        """Return the runs of some cells, by default all, in the form of ``runs.read_index``. It may have no rows."""
        rows = []
        for cell in self.cells if cells is None else cells:
            place = [self.study, cell.experiment, *(cell.levels.get(factor, "") for factor in self.factors)]
            for seed, run in cell.runs:
                rows.append([*place, cell.method, seed, run, checksum(self.root / run / RUN_METRICS)])
        return pd.DataFrame(rows, columns=["study", "experiment", *self.factors, "method", "seed", "run", "checksum"])


class CellFinder:
    """Finds the cells of a study's results, and fills them with the runs of a plan.

    A cell takes every run that trains as the paper's does, from whichever experiment. If there is none, it takes the
    runs at its place in its own experiment, which a scale or an override has then changed. An experiment that fixes
    how seeds draw the partition exists to show these draws, so its cells take only its own runs.

    The runs of earlier releases normalise images by their own statistics. Cells take such runs from other experiments
    only if none of them has a run with the paper's normalisation, so that the two kinds are not ranked together.

    Seeds beyond those of its own experiment count only if all of that experiment's trained cells in the result have
    them. Otherwise a difference between two cells could come from their seeds.

    Args:
        study: The study's name.
        full: The content of the study's file.
        experiments: The planned experiments of the study.
    """

    def __init__(self, study: str, full: StudyContent, experiments: Iterable[PlannedExperiment] = ()) -> None:
        self._full = {name: FullExperiment(study, name, full) for name in full["experiments"]}
        leaderboards = [result for result in full.get("results", {}).values() if result.get("leaderboard")]
        self._in_leaderboard = {name for each in leaderboards for name in NamedResult.model_validate(each).experiments}
        self._by_training: dict[str, dict[int, str]] = {}
        self._by_place: dict[str, dict[int, str]] = {}
        self._own_seeds: dict[str, set[int]] = {}
        for experiment in experiments:
            self._own_seeds[experiment.name] = {run.seed for _, run in experiment.members}
            for path, run in (*experiment.members, *experiment.more):
                self._by_training.setdefault(_training(run.spec), {}).setdefault(run.seed, path)
                self._by_place.setdefault(_place(experiment.name, run.factors, run.method), {})[run.seed] = path

    def cells(self, result: NamedResult) -> list[Cell]:
        """Return the cells of a result, each with its runs in the order of their seeds."""
        cells: list[Cell] = []
        for name in result.experiments:
            is_tuned = result.leaderboard or (result.differences and name in self._in_leaderboard)
            declared = self._full[name].tuned_members if is_tuned else self._full[name].members
            members = [each for each in declared if result.shows(each.factors, each.method)]
            if order := result.methods:
                settings = list(dict.fromkeys(tuple(each.factors.values()) for each in members))
                members.sort(key=lambda each: (settings.index(tuple(each.factors.values())), order.index(each.method)))
            found = self._filled(name, members)
            cells += _with_comparable_seeds(found, self._own_seeds.get(name, set()))
        return cells

    def _filled(self, experiment: str, members: Sequence[ExperimentRun]) -> list[Cell]:
        """Return the cells of these members, each with its runs."""
        alike = self._from_any_experiment(experiment, members)
        cells = []
        for member, runs in zip(members, alike, strict=True):
            in_place = self._by_place.get(_place(experiment, member.factors, member.method), {})
            by_seed = sorted((runs or in_place).items())
            cells.append(Cell(experiment, member.factors, member.method, member.spec, by_seed))
        return cells

    def _from_any_experiment(self, experiment: str, members: Sequence[ExperimentRun]) -> list[dict[int, str]]:
        """Return the runs, by seed, that each member of an experiment may take wherever they were trained."""
        if self._full[experiment].fixes_draws:
            return [{} for _ in members]
        alike = [self._alike(each.spec) for each in members]
        if any(alike):
            return alike
        return [self._alike(without_option(each.spec, NORMALISATION)) for each in members]

    def _alike(self, spec: Spec) -> dict[int, str]:
        """Return the runs that train as this spec does, by seed."""
        found = (self._by_training.get(training) for training in _trainings_of_paper(spec))
        return next(filter(None, found), {})


def _with_comparable_seeds(cells: Sequence[Cell], own_seeds: set[int]) -> Iterator[Cell]:
    """Keep the experiment's own seeds and those that all trained cells share. A cell with neither keeps its runs."""
    of_trained = [cell.seeds for cell in cells if cell.runs]
    shared = set.intersection(*of_trained) if of_trained else set()
    for cell in cells:
        kept = cell.with_seeds(own_seeds | shared)
        yield kept if kept.runs else cell


def _place(experiment: str, levels: dict[str, str], method: str) -> str:
    return canonical_json([experiment, levels, method])


def _trainings_of_paper(spec: Spec) -> Iterator[str]:
    """Identify the runs that train as the paper's does.

    Where the paper leaves a value open, these are the runs with the stored outcome, then those that wait for the
    choice, and then those with the value of the setting.
    """
    plain = without_mark(spec)
    if value := Unpublished.of_spec(spec):
        if value.chosen is not None:
            yield _training(with_value(plain, {value.key: value.chosen}))
        yield _training({**plain, TUNING: {"trials": [{value.key: candidate} for candidate in value.candidates]}})
    yield _training(plain)


def _training(spec: Spec) -> str:
    """Identify what a run trains: its spec without its draws, the precision and the number of evaluated images."""
    spec = without_option(spec, DRAWS)
    training = {key: value for key, value in spec["training"].items() if key != "precision"}
    evaluation = {key: value for key, value in spec["evaluation"].items() if not key.endswith("images")}
    if shared_setting(spec):
        spec = {**spec, TUNING: {"trials": spec[TUNING]["trials"]}}
    return canonical_json({**spec, "seed": None, "training": training, "evaluation": evaluation})
