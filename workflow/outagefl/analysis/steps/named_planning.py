"""Plan the named results of a scale: their cells, the runs in them, and the published values that they read."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from outagefl.analysis.measurements.cells import Cell, CellFinder
from outagefl.analysis.steps.added_methods import extended_result, extended_study
from outagefl.analysis.steps.definition import PUBLISHED
from outagefl.analysis.tables.standard.contents import Entry
from outagefl.execution.cache.plan import Plan, PlannedExperiment
from outagefl.execution.provenance.steps import CURRENT, ProjectFolder
from outagefl.execution.selection.entries import OnlyEntry
from outagefl.study.expand import ExperimentRun, StudyContent, analysis_of, shown_methods
from outagefl.study.formats.result import NamedResult
from outagefl.study.settings import ResolvedStudy, Settings
from outagefl.study.theory_checks import replays_outages

NO_TRACES = "It needs recorded traces, and none was read for these results."


@dataclass(frozen=True)
class PlannedResult:
    """A named result with all that determines it.

    Attributes:
        entry: Its line in the table of contents.
        result: Its declaration.
        cells: Its cells, with the planned runs.
        analysis: The analysis of its first experiment, in the form that is hashed.
        published_files: The paths of the study's published values and curves.
    """

    entry: Entry
    result: NamedResult
    cells: list[Cell]
    analysis: dict[str, Any]
    published_files: list[str]


@dataclass(frozen=True)
class WantedResults:
    """Which named results are written. The others are only listed.

    Attributes:
        names: Those that are written even without runs, as ``<study>/<name>``.
        with_filled: Whether to also write all that the planned runs or theory checks fill, even in part.
        narrowed: For the results that show only some of their runs, the entries of ``--only`` that select these.
    """

    names: Collection[str]
    with_filled: bool = True
    narrowed: Mapping[str, list[str]] = field(default_factory=dict)


def planned_results(
    settings: Settings,
    plan: Plan,
    full: Mapping[str, StudyContent],
    checks: Collection[str],
    wanted: WantedResults | None = None,
    project: ProjectFolder = CURRENT,
) -> Iterator[PlannedResult]:
    """Yield the named results of all studies, in their order.

    The result of an audit is left out unless it has runs, so that a whole reproduction shows no gaps.

    Args:
        settings: The resolved configuration.
        plan: The planned runs.
        full: The content of each study's file.
        checks: The theory checks that are computed, as ``<study>/<check>``.
        wanted: The results to write. By default these are all.
        project: The folder in which published values are looked for.
    """
    for study, declared in settings.study_settings.items():
        if declared.results:
            planner = _StudyPlanner(study, declared, full[study], plan, checks, wanted, project)
            yield from filter(None, map(planner.plan_result, declared.results))


@dataclass(frozen=True)
class _StudyPlanner:
    """Plans the named results of one study. The attributes are those of ``planned_results``."""

    study: str
    declared: ResolvedStudy
    full: StudyContent
    plan: Plan
    checks: Collection[str]
    wanted: WantedResults | None
    project: ProjectFolder

    @cached_property
    def _experiments(self) -> list[PlannedExperiment]:
        return [each for each in self.plan.experiments.values() if each.study == self.study]

    @cached_property
    def _finder(self) -> CellFinder:
        of_paper = [each for each in self._experiments if not self.declared.methods_added_in(each.name)]
        return CellFinder(self.study, self.full, of_paper)

    def plan_result(self, name: str) -> PlannedResult | None:
        """Plan a result. Return None if it is not even listed."""
        result = self.declared.results[name]
        is_named = self.wanted is None or f"{self.study}/{name}" in self.wanted.names
        is_computed = f"{self.study}/{result.theory}" in self.checks
        if result.theory and not is_computed and (is_named or result.theory not in self.declared.theory):
            return self._without_its_check(name, result)
        if is_named or self._experiments:
            cells = self._cells(name, result)
            entry = Entry.of(self.study, name, result, cells)
        else:  # counting the cells is much faster than resolving their settings
            cells = []
            entry = Entry.of_methods(self.study, name, result, shown_methods(result, self.full["experiments"]))
        if result.is_audit(self.full) and not any(cell.runs for cell in cells):
            return None
        is_filled = self.wanted is not None and self.wanted.with_filled and (entry.trained or is_computed)
        if result.omitted or not (is_named or is_filled):
            return PlannedResult(replace(entry, is_written=False), result, cells, {}, [])
        analysis = _analysis(self.study, self.declared, self.full, result, self.plan)
        return PlannedResult(entry, result, cells, analysis, self._published_files(analysis))

    def _without_its_check(self, name: str, result: NamedResult) -> PlannedResult | None:
        """List a result whose theory check lacks its traces. Return None if a scale has removed the check."""
        check = self.declared.content.get("theory", {}).get(result.theory)
        if not check or not replays_outages(check):
            return None
        entry = replace(Entry.of(self.study, name, result, []), file="", omitted=NO_TRACES, is_written=False)
        return PlannedResult(entry, result, [], {}, [])

    def _cells(self, name: str, result: NamedResult) -> list[Cell]:
        """Return the cells of a result. Those outside the part that ``--only`` selects have no runs."""
        with_added = _with_added_cells(self.study, name, self.declared, self.full, self._experiments)
        cells = with_added or self._finder.cells(result)
        selection = self.wanted.narrowed.get(f"{self.study}/{name}") if self.wanted else None
        if not selection:
            return cells
        return [cell if _is_selected(cell, selection) else replace(cell, runs=()) for cell in cells]

    def _published_files(self, analysis: Mapping[str, Any]) -> list[str]:
        """Return the existing files of published values and curves that an analysis or the study names."""
        names = [each.get(key) for each in (analysis, self.declared.content["analysis"]) for key in PUBLISHED]
        paths = [self.project.find(name) for name in dict.fromkeys(names) if name]
        return [path for path in paths if self.project.at(path).is_file()]


def _is_selected(cell: Cell, entries: Sequence[str]) -> bool:
    run = ExperimentRun(cell.levels, cell.method, cell.spec["seed"], cell.spec)
    return any(OnlyEntry.parse(entry).admits(run) for entry in entries)


def _with_added_cells(
    study: str, name: str, declared: ResolvedStudy, full: StudyContent, experiments: Sequence[PlannedExperiment]
) -> list[Cell]:
    """Return all cells of a result with added methods. Empty if it has none, or if stored results lack their rules."""
    added, originals = declared.methods_added_to(name), declared.copies_for(name)
    if not added:
        return []
    in_place = [replace(each, name=originals.get(each.name, each.name)) for each in experiments]
    finder = CellFinder(study, extended_study(name, declared, full), in_place)
    cells = finder.cells(NamedResult.model_validate(extended_result(study, name, declared, full)))
    return [replace(cell, is_added=cell.method in added) for cell in cells]


def _analysis(
    study: str, declared: ResolvedStudy, full: StudyContent, result: NamedResult, plan: Plan
) -> dict[str, Any]:
    """Return the analysis of a result's first experiment, whether or not the plan has that experiment."""
    name = next(iter(result.experiments or full["experiments"]))
    if experiment := plan.experiments.get(f"{study}/{name}"):
        return experiment.analysis
    analysis = analysis_of(study, full, name)
    # The study's file names its published values relative to its own folder. The resolved study has located them.
    located = declared.content["analysis"] | declared.content["experiments"].get(name, {}).get("analysis", {})
    return analysis | {key: located[key] for key in PUBLISHED if key in located}
