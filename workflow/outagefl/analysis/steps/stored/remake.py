"""Write the tables, figures, claims and report of stored results into a new project folder."""

from contextlib import chdir
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl import components
from outagefl.analysis.report.page import write_results
from outagefl.analysis.steps.claims import write_claims
from outagefl.analysis.steps.comparisons import write_comparisons
from outagefl.analysis.steps.configuration import write_configuration
from outagefl.analysis.steps.figure import write_figure
from outagefl.analysis.steps.findings import write_findings
from outagefl.analysis.steps.indexes import merge_indexes, write_index
from outagefl.analysis.steps.methods import write_methods
from outagefl.analysis.steps.named import write_named_result
from outagefl.analysis.steps.named_planning import WantedResults
from outagefl.analysis.steps.planning import NAMED, Results, written
from outagefl.analysis.steps.stored.experiments import Stored
from outagefl.analysis.steps.stored.registry import claims_of, full_studies, stub_plugins
from outagefl.analysis.steps.table import write_table
from outagefl.analysis.steps.theory import write_planned_check
from outagefl.analysis.tables.standard.contents import Entry, write_contents
from outagefl.analysis.theory.result import read_findings
from outagefl.errors import OutageflError, faults_named
from outagefl.execution.provenance.steps import Step, recording
from outagefl.execution.selection.scope import Scope


def remake(folder: Path, project: Path, scope: Scope | None = None) -> list[str]:
    """Analyse stored results again, and write everything into ``<project>/results``.

    Args:
        folder: The stored results of a scale, such as ``results/quick``.
        project: The new project folder.
        scope: What to write, by default everything. The claims of its studies are judged on all their stored runs,
            so that a selection changes no verdict.

    Returns:
        The notes at the top of the report, which say what is left out.

    Raises:
        DataError: A run, an index or the configuration is missing or does not match its record.
    """
    project = project.absolute()
    root = project / "results"
    with faults_named(folder):
        stored = Stored(folder.absolute())
        results = _planned(stored, project, scope)
        stored.copy_runs(root)
    root.mkdir(parents=True, exist_ok=True)  # results that need no training have no run to copy
    with chdir(project):  # the paths of steps are relative to the project
        _write_experiments(results, root, stored.notes)
        findings = _write_theory_checks(results)
        with stub_plugins(results.plan):
            _write_named_results(replace(results), root)  # a copy plans their cells again, now with the stubs
            _write_methods(results, root, stored)
        results = replace(results, registry=claims_of(stored, results.full, findings))
        (step,) = _steps(results, "claims")
        with recording(step), stub_plugins(results.plan):
            write_claims(step.output, step.input["indexes"], step.input["findings"], root, step.params)
        (step,) = _steps(results, "config")
        with recording(replace(step, params={**step.params, "settings": stored.settings})):
            write_configuration(step.output["config"], stored.settings)
        notes = []
        if scope:
            notes.append("This report shows a selection. Without --only, `outagefl report` shows all stored results.")
            if scope.narrowed:
                notes.append("Cells outside the selection are shown as not trained.")
        notes += dict.fromkeys(stored.notes)
        (step,) = _steps(results, "report")
        with recording(step):
            page, figures = Path(step.output["page"]), Path(step.output["figures"])
            write_results(
                page,
                root,
                stored.scale,
                step.params["experiments"],
                step.params["checks"],
                notes=notes,
                figures=figures,
                is_stored=True,
            )
    return notes


def _planned(stored: Stored, project: Path, scope: Scope | None) -> Results:
    """Return the results to write, without their claims."""
    if scope:
        stored.keep_studies(scope.studies)
    settings, root = stored.resolved, stored.records.results
    layers = {study: stored.layers(study) for study in settings.study_settings}
    claims = stored.records.record(f"results/{stored.scale}/claims.csv")
    is_of_selection = bool(claims and settings.only)
    plan, checks = stored.plan(project, may_be_empty=bool(scope) or is_of_selection), stored.checks()
    computed, named = set(checks), written(root, stored.scale, NAMED)
    if scope:
        computed, named = set(scope.checks), set(scope.results)
    elif is_of_selection:  # the stored report has the theory that its selection asked for
        computed = written(root, stored.scale, ["theory"])
    else:
        for study, declared in settings.study_settings.items():
            named |= {f"{study}/{name}" for name, result in declared.results.items() if not result.experiments}
    return Results(
        stored.resolved,  # `checks` may have replaced options
        plan,
        {name: options for name, options in checks.items() if name in computed},
        {},
        full_studies(stored),
        layers,
        claims.made if claims else (),
        wanted=WantedResults(named, with_filled=not scope, narrowed=scope.narrowed if scope else {}),
        compared=scope.experiments if scope else None,
    )


def _steps(results: Results, *kinds: str) -> list[Step]:
    return [step for step in results.steps().values() if step.script in kinds]


def _write_experiments(results: Results, root: Path, notes: list[str]) -> None:
    """Write the files of all experiments. A table or figure that fails is removed from the plan, with a note."""
    for step in _steps(results, "index"):
        with recording(step):
            write_index(step.output["index"], step.params["rows"], root)
    for step in _steps(results, "runs"):
        with recording(step):
            merge_indexes(step.output["index"], step.input["indexes"])
    for step in _steps(results, "comparisons", "table", "figure"):
        index = str(step.input["index"])
        name = step.wildcards["experiment"]
        caption = {"experiment": name, "title": step.params["title"]}
        if step.script == "comparisons":
            with recording(step):
                write_comparisons(step.output, index, root, analysis=step.params["analysis"], **caption)
            continue
        kind = step.wildcards[step.script]
        settings = {"kind": kind, **step.params["options"]}
        listed = results.plan.experiments[name].analysis[f"{step.script}s"]
        is_old_name = kind not in components.signatures(step.script)
        if is_old_name and step.name not in results.steps():  # it failed under today's name, which comes first
            continue
        try:
            if not is_old_name:
                components.check(step.script, settings, "analysis")
            with recording(step):
                if step.script == "table":
                    write_table(step.output, index, root, settings, **caption)
                else:
                    write_figure(step.output, index, root, settings, title=caption["title"])
        except OutageflError as error:
            if is_old_name:
                results.layers[name.partition("/")[0]].clear()  # so that the report does not wait for this file
            else:
                listed.remove(kind)
            notes.append(f"The {step.script} {kind} of {name} is left out: {error}.".replace(f"{root.parent}/", ""))


def _write_named_results(results: Results, root: Path) -> None:
    for step in _steps(results, "named_table", "named_figure", "contents"):
        with recording(step):
            if step.script == "contents":
                write_contents(step.output["csv"], [Entry(**entry) for entry in step.params["entries"]])
            else:
                write_named_result(step, root)


def _write_methods(results: Results, root: Path, stored: Stored) -> None:
    """Write each study's methods. Stored citations take precedence, because plug-ins are not loaded here."""
    for planned in _steps(results, "methods"):
        record = stored.records.record(planned.output["bib"])
        earlier = record.content["settings"]["citations"] if record else {}
        citations = {name: earlier.get(name, entries) for name, entries in planned.params["citations"].items()}
        step = replace(planned, params={**planned.params, "citations": citations})
        with recording(step):
            write_methods(step, root)


def _write_theory_checks(results: Results) -> pd.DataFrame | None:
    """Compute the theory checks and return their findings, or None if there are no checks."""
    if not results.checks:
        return None
    for step in _steps(results, "theory"):
        with recording(step):
            write_planned_check(step, _computed_checks(Path.cwd()))
    (step,) = _steps(results, "findings")
    with recording(step):
        write_findings(step.output, step.input["findings"], step.params["scale"])
    return read_findings(step.output["csv"])


@lru_cache(1)
def _computed_checks(_project: Path) -> dict[str, Any]:
    """Return the theory checks that a new project folder has computed so far, which its scales share."""
    return {}
