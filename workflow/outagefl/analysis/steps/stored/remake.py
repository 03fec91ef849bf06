"""Write the tables, figures, claims and report of stored results into a new project folder."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from pathlib import Path

import pandas as pd

from outagefl import components
from outagefl.analysis.steps.definition import ResultStep
from outagefl.analysis.steps.kinds.configuration import ConfigurationStep
from outagefl.analysis.steps.kinds.figure import FigureStep
from outagefl.analysis.steps.kinds.index import IndexStep
from outagefl.analysis.steps.kinds.merged_index import MergedIndexStep
from outagefl.analysis.steps.kinds.methods import MethodsStep
from outagefl.analysis.steps.kinds.named import NamedStep
from outagefl.analysis.steps.kinds.report import ReportStep
from outagefl.analysis.steps.kinds.table import TableStep
from outagefl.analysis.steps.kinds.theory import TheoryStep
from outagefl.analysis.steps.named_planning import WantedResults
from outagefl.analysis.steps.planning import NAMED, Results, written
from outagefl.analysis.steps.stored.experiments import Stored
from outagefl.analysis.steps.stored.registry import claims_of, full_studies, stub_plugins
from outagefl.analysis.theory.result import read_findings
from outagefl.errors import DataError, OutageflError, faults_named
from outagefl.execution.provenance.steps import ProjectFolder
from outagefl.execution.selection.scope import Scope


@dataclass(frozen=True)
class RemadeScale:
    """What was written for a scale.

    Attributes:
        notes: The notes at the top of its report, which say what is left out.
        named: The steps that made the papers' own tables and figures.
    """

    notes: list[str]
    named: list[NamedStep]


def remake(folder: Path, project: Path, scope: Scope | None = None) -> list[str]:
    """Do what ``remake_scale`` does, and return only the notes."""
    return remake_scale(folder, project, scope).notes


def remake_scale(folder: Path, project: Path, scope: Scope | None = None) -> RemadeScale:
    """Analyse stored results again, and write everything into ``<project>/results``.

    Args:
        folder: The stored results of a scale, such as ``results/quick``.
        project: The new project folder.
        scope: What to write, by default everything. The claims of its studies are judged on all their stored runs,
            so that a selection changes no verdict.

    Raises:
        DataError: A run, an index or the configuration is missing or does not match its record.
    """
    target = ProjectFolder.of(project.resolve())
    with faults_named(folder):
        stored = Stored(folder.absolute())
        results = _planned(stored, target, scope)
        stored.copy_runs(target.results)
    target.results.mkdir(parents=True, exist_ok=True)  # results that need no training have no run to copy
    remaker = _Remaker(stored, results, scope)
    try:
        remaker.make_all()
    except DataError as error:
        raise DataError(_with_relative_paths(error, target)) from error
    return RemadeScale(remaker.notes, remaker.named)


def _planned(stored: Stored, target: ProjectFolder, scope: Scope | None) -> Results:
    """Return the results to write, without their claims."""
    if scope:
        stored.keep_studies(scope.studies)
    settings, root = stored.resolved, stored.records.results
    layers = {study: stored.layers(study) for study in settings.study_settings}
    claims = stored.records.record(f"results/{stored.scale}/claims.csv")
    is_of_selection = bool(claims and settings.only)
    plan = stored.plan(target.project, may_be_empty=bool(scope) or is_of_selection)
    checks = stored.checks()
    if scope:
        computed = set(scope.checks)
        wanted = WantedResults(set(scope.results), with_filled=False, narrowed=scope.narrowed)
    elif is_of_selection:  # the stored report has the theory that its selection asked for
        computed = written(root, stored.scale, [TheoryStep.KIND])
        wanted = WantedResults(written(root, stored.scale, NAMED))
    else:
        computed = set(checks)
        named = written(root, stored.scale, NAMED)
        for study, declared in settings.study_settings.items():
            named |= {f"{study}/{name}" for name, result in declared.results.items() if not result.experiments}
        wanted = WantedResults(named)
    computed_checks = {name: options for name, options in checks.items() if name in computed}
    return Results(
        settings=stored.resolved,  # `checks` may have replaced options
        plan=plan,
        checks=computed_checks,
        registry={},
        full=full_studies(stored),
        layers=layers,
        targets=claims.made if claims else (),
        wanted=wanted,
        compared=scope.experiments if scope else None,
        project=target,
    )


class _Remaker:
    """Runs the steps of a scale's report on stored results."""

    def __init__(self, stored: Stored, results: Results, scope: Scope | None) -> None:
        self._stored = stored
        self._results = results
        self._scope = scope
        self._target = results.project
        self._done: set[str] = set()
        self.named: list[NamedStep] = []

    @property
    def notes(self) -> list[str]:
        """The sentences that say what has been left out so far."""
        notes = []
        if self._scope:
            notes.append("This report shows a selection. Without --only, `outagefl report` shows all stored results.")
            if self._scope.narrowed:
                notes.append("Cells outside the selection are shown as not trained.")
        return [*notes, *dict.fromkeys(self._stored.notes)]

    def make_all(self) -> None:
        """Make all steps. They are planned in stages, because each stage may leave something out of the later ones."""
        results = self._results
        of_experiments = list(results.experiment_steps())
        self._make(step for step in of_experiments if isinstance(step, IndexStep | MergedIndexStep))
        self._make(of_experiments)
        self._make(results.theory_steps())
        with stub_plugins(results.plan):  # without them, the cells of a study with plug-ins cannot be resolved
            self._make(results.study_steps())
        claims = claims_of(self._stored, results.full, self._findings())
        *shown, report = replace(results, registry=claims).report_steps()
        with stub_plugins(results.plan):
            self._make(shown)
        self._make([report])

    def _make(self, steps: Iterable[ResultStep]) -> None:
        """Make those steps that no earlier stage has made."""
        for step in steps:
            if step.name in self._done:
                continue
            self._done.add(step.name)
            if isinstance(step, NamedStep):
                self.named.append(step)
            if isinstance(step, TableStep | FigureStep):
                self._make_or_leave_out(step)
            else:
                self._with_stored_settings(step).run(self._target)

    def _with_stored_settings(self, step: ResultStep) -> ResultStep:
        """Return a step with what the stored results know better than planning does."""
        match step:
            case ConfigurationStep():
                return replace(step, settings=self._stored.settings)
            case MethodsStep():  # plug-ins are not loaded here, so only the record has their citations
                record = self._stored.records.record(step.output["bib"])
                earlier = record.content["settings"]["citations"] if record else {}
                citations = {name: earlier.get(name, entries) for name, entries in step.citations.items()}
                return replace(step, citations=citations)
            case ReportStep():
                return replace(step, notes=self.notes, is_stored=True)
        return step

    def _make_or_leave_out(self, step: TableStep | FigureStep) -> None:
        """Make a table or figure. One that fails is removed from the plan, with a note."""
        family, stem = step.KIND, step.wildcards[step.KIND]
        is_old_name = stem != step.component
        if is_old_name and not self._is_still_planned(step):  # it failed under today's name, which comes first
            return
        try:
            if not is_old_name:
                components.check(family, {"kind": stem, **step.options}, "analysis")
            step.run(self._target)
        except OutageflError as error:
            experiment = self._results.plan.experiments[step.experiment]
            if is_old_name:
                self._results.layers[experiment.study].clear()  # so that the report does not wait for this file
            else:
                experiment.analysis[f"{family}s"].remove(stem)
            reason = _with_relative_paths(error, self._target)
            self._stored.notes.append(f"The {family} {stem} of {step.experiment} is left out: {reason}.")

    def _is_still_planned(self, step: ResultStep) -> bool:
        return any(planned.name == step.name for planned in self._results.experiment_steps())

    def _findings(self) -> pd.DataFrame | None:
        """Read the findings of the theory checks. Return None if there are no checks."""
        if not self._results.checks:
            return None
        return read_findings(self._target.at(self._results.findings_step().output["csv"]))


def _with_relative_paths(error: OutageflError, target: ProjectFolder) -> str:
    """Return an error's message without the new project's folder, which may be a temporary one."""
    return str(error).replace(f"{target.project}/", "")
