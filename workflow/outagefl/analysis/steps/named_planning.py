"""Plan the named results of a scale: their cells, the runs in them, and the published values that they read."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from outagefl import packaged
from outagefl.analysis.measurements.cells import Cell, CellFinder
from outagefl.analysis.steps.added_methods import extended_result, extended_study
from outagefl.analysis.tables.standard.contents import Entry
from outagefl.execution.cache.plan import Experiment, Plan
from outagefl.execution.selection.entries import OnlyEntry
from outagefl.study.expand import ExperimentRun, StudyContent, analysis_of, shown_methods
from outagefl.study.formats.result import NamedResult
from outagefl.study.settings import ResolvedStudy, Settings
from outagefl.study.theory_checks import replays_outages

PUBLISHED = ("published", "curves")  # the keys of an analysis that name files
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
) -> Iterator[PlannedResult]:
    """Yield the named results of all studies, in their order.

    The result of an audit is left out unless it has runs, so that a whole reproduction shows no gaps.

    Args:
        settings: The resolved configuration.
        plan: The planned runs.
        full: The content of each study's file.
        checks: The theory checks that are computed, as ``<study>/<check>``.
        wanted: The results to write. By default these are all.
    """
    for study, declared in settings.study_settings.items():
        if not declared.results:
            continue
        experiments = [each for each in plan.experiments.values() if each.study == study]
        of_paper = [each for each in experiments if not declared.methods_added_in(each.name)]
        finder = CellFinder(study, full[study], of_paper)
        for name, result in declared.results.items():
            is_named = wanted is None or f"{study}/{name}" in wanted.names
            is_computed = f"{study}/{result.theory}" in checks
            if result.theory and not is_computed and (is_named or result.theory not in declared.theory):
                check = declared.content.get("theory", {}).get(result.theory)
                if check and replays_outages(check):
                    entry = replace(Entry.of(study, name, result, []), file="", omitted=NO_TRACES, is_written=False)
                    yield PlannedResult(entry, result, [], {}, [])
                continue  # otherwise a scale has removed its check
            if is_named or experiments:
                cells = _with_added_cells(study, name, declared, full[study], experiments) or finder.cells(result)
                if wanted and (entries := wanted.narrowed.get(f"{study}/{name}")):
                    cells = [cell if _is_selected(cell, entries) else replace(cell, runs=()) for cell in cells]
                entry = Entry.of(study, name, result, cells)
            else:  # counting the cells is much faster than resolving their settings
                cells = []
                entry = Entry.of_methods(study, name, result, shown_methods(result, full[study]["experiments"]))
            if result.is_audit(full[study]) and not any(cell.runs for cell in cells):
                continue
            is_filled = wanted is not None and wanted.with_filled and (entry.trained or is_computed)
            if result.omitted or not (is_named or is_filled):
                yield PlannedResult(replace(entry, is_written=False), result, cells, {}, [])
                continue
            analysis = _analysis(study, declared, full[study], result, plan)
            paths = [each.get(key) for each in (analysis, declared.content["analysis"]) for key in PUBLISHED]
            files = [str(file) for file in map(packaged.find, dict.fromkeys(filter(None, paths))) if file.is_file()]
            yield PlannedResult(entry, result, cells, analysis, files)


def _is_selected(cell: Cell, entries: Sequence[str]) -> bool:
    run = ExperimentRun(cell.levels, cell.method, cell.spec["seed"], cell.spec)
    return any(OnlyEntry.parse(entry).admits(run) for entry in entries)


def _with_added_cells(
    study: str, name: str, declared: ResolvedStudy, full: StudyContent, experiments: Sequence[Experiment]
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
