"""Find the values that the selected results need from their runs, beyond the curves that every stored run has."""

from collections.abc import Iterator
from itertools import product

from outagefl.execution.cache.plan import Plan, PlannedExperiment
from outagefl.execution.cache.reuse import Need
from outagefl.execution.selection.pieces import Claims
from outagefl.execution.selection.scope import Scope, scope_of
from outagefl.execution.store.copies import KEPT_OF_CLIENTS
from outagefl.study.expand import SHOWN
from outagefl.study.formats.result_table import BY_CLIENT
from outagefl.study.settings import Settings
from outagefl.study.validation.declarations import declared_constant


def needs_of_results(plan: Plan, settings: Settings, claims: Claims) -> dict[str, list[Need]]:
    """Return the needs by run. A table or figure that the runs fill only by the way causes no training."""
    scope = scope_of(settings.only, settings, claims) if settings.only else None
    needs: dict[str, list[Need]] = {}
    for experiment in plan.experiments.values():
        for path, need in (*_of_outputs(experiment, settings, scope), *_of_claims(experiment, claims)):
            needs.setdefault(path, []).append(need)
    return needs


def _of_outputs(experiment: PlannedExperiment, settings: Settings, scope: Scope | None) -> Iterator[tuple[str, Need]]:
    study = experiment.study
    if not experiment.is_partial and (not scope or f"{study}/{experiment.name}" in scope.experiments):
        for key, family in SHOWN.items():
            for kind in experiment.analysis.get(key, []):
                if declared_constant(family, kind, "READS_CLIENTS", False):
                    need = Need(f"the {family} {kind} of {study}/{experiment.name}")
                    yield from ((path, need) for path, _ in experiment.members)
    for name, result in settings.study_settings[study].results.items():
        is_asked = experiment.name in result.experiments and (not scope or f"{study}/{name}" in scope.results)
        blocks = [*(result.table.blocks if result.table else ()), *(result.figure.bars if result.figure else ())]
        if is_asked and any(metric in BY_CLIENT for block in blocks for metric in block.metrics):
            shown = [path for path, run in experiment.members if result.shows(run.factors, run.method)]
            yield from product(shown, [Need(f"{study}/{name}", metric, of_clients=True) for metric in KEPT_OF_CLIENTS])


def _of_claims(experiment: PlannedExperiment, claims: Claims) -> Iterator[tuple[str, Need]]:
    for name, claim in claims.get(experiment.study, {}).items():
        if claim.experiment == experiment.name and (metric := claim.measure.get("metric")):
            need = Need(f"the claim {name}", metric)
            members = (*experiment.members, *experiment.more)
            yield from ((path, need) for path, run in members if claim.compares(run.factors, run.method))
