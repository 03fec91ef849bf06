"""Refuse, before anything is trained, a claim, table or figure that needs what the planned runs will not record."""

from collections.abc import Iterable, Iterator
from functools import partial

from outagefl import components
from outagefl.analysis.claims.registry import ClaimEntries
from outagefl.analysis.measurements import requirements
from outagefl.analysis.measurements.requirements import Requirement
from outagefl.analysis.measurements.runs import AREA
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan, PlannedExperiment
from outagefl.study.always_online import ALWAYS_ONLINE
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.claim import Claim
from outagefl.study.settings import Settings


def require_recorded_metrics(plan: Plan, claims: ClaimEntries, scale: str) -> None:
    """Check the tables, figures and claims of a scale against the settings of its runs.

    Args:
        plan: The runs and experiments of the scale.
        claims: Maps a study to its claims by id.
        scale: The name of the scale. Claims that belong to another scale are not checked.

    Raises:
        ConfigError: If the runs lack a key. The message names it.
    """
    for experiment in plan.whole_experiments.values():
        where = f"studies.{experiment.study}.experiments.{experiment.name}.analysis"
        for what, requirement, runs in _needs_of_outputs(experiment):
            _require(requirement, runs, f"{where}.{what}")
        _require_reference_runs(experiment, where)
    for study, entries in claims.items():
        for name, entry in entries.items():
            claim = Claim(**entry)
            tested_on = plan.experiments.get(f"{study}/{claim.experiment}")
            if tested_on is None or claim.scale not in ("", scale):
                continue
            runs = [run for _, run in tested_on.members if claim.compares(run.factors, run.method)]
            measured = " of ".join(repr(claim.measure[key]) for key in ("kind", "metric") if key in claim.measure)
            for requirement in requirements.of_measure(claim.measure):
                _require(requirement, runs, f"claims: {study}.{name}.measure: {measured}")


def require_traffic(plan: Plan, settings: Settings) -> None:
    """Raise ConfigError if the figure of a leaderboard would show runs that do not record their traffic."""
    for experiment in plan.experiments.values():
        is_recorded = all(run.spec["evaluation"].get("costs") for _, run in experiment.members)
        for name, result in settings.study_settings[experiment.study].results.items():
            if result.leaderboard == "figure" and experiment.name in result.experiments and not is_recorded:
                raise ConfigError(
                    f"studies.{experiment.study}.results.{name}.leaderboard: 'figure' shows the traffic of runs "
                    "(expected: evaluation: {costs: true} in the setting)"
                )


def _needs_of_outputs(experiment: PlannedExperiment) -> Iterator[tuple[str, Requirement, list[ExperimentRun]]]:
    """Yield each table or figure that has a requirement, with that requirement and the runs that must meet it."""
    runs = [run for _, run in experiment.members]
    analysis = experiment.analysis
    for key, family in (("tables", "table"), ("figures", "figure")):
        # Plug-ins are skipped, since they do not declare which metrics they read.
        for kind in filter(partial(components.is_packaged, family), analysis.get(key, [])):
            for requirement in requirements.of_output(kind, analysis):
                yield f"{key}: {kind!r}", requirement, runs
            of_some = requirements.OF_SOME_RUNS.get(kind)
            if of_some and not any(of_some.is_met(run.spec) for run in runs):
                yield f"{key}: {kind!r}", of_some, runs
    if "accuracy_table" in analysis.get("tables", []) and AREA in analysis.get("metrics", []):
        yield f"metrics: {AREA!r}", requirements.EQUAL_TIMES, runs


def _require_reference_runs(experiment: PlannedExperiment, where: str) -> None:
    """Raise ConfigError if a table compares with a method or a level that the experiment does not have."""
    runs = [run for _, run in experiment.members]
    methods = {run.method for run in runs}
    tables = [kind for kind in experiment.analysis.get("tables", []) if components.is_packaged("table", kind)]
    references = {"audit": experiment.analysis.get("control"), "outage_cost": ALWAYS_ONLINE}
    for kind in tables:
        if kind in references and references[kind] not in methods:
            raise ConfigError(f"{where}.tables: {kind!r} needs the method {references[kind]!r} in the experiment")
    if "audit" in tables and not any(run.factors.get("protocol") == "paper" for run in runs):
        raise ConfigError(f"{where}.tables: 'audit' needs the factor protocol with the level paper")


def _require(requirement: Requirement, runs: Iterable[ExperimentRun], what: str) -> None:
    for run in runs:
        if not requirement.is_met(run.spec):
            levels = "".join(f", {factor} {level}" for factor, level in run.factors.items())
            raise ConfigError(f"{what} needs {requirement.expected} (not met by the method {run.method}{levels})")
