"""Refuse, before anything is trained, an analysis that does not suit the score of the planned runs."""

from collections.abc import Iterable, Mapping
from typing import Any

from outagefl.analysis.claims.registry import ClaimEntries, check_measure
from outagefl.analysis.measurements.requirements import planned_objective
from outagefl.analysis.measurements.runs import describe_metric
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan, PlannedExperiment
from outagefl.simulation.metric_info import ObjectiveInfo
from outagefl.study.engines import engine_of
from outagefl.study.expand import ExperimentRun, StudyContent, canonical_json
from outagefl.study.formats.claim import Claim
from outagefl.study.margins import MARGIN
from outagefl.study.settings import Settings


def require_suitable_scores(settings: Settings, plan: Plan, claims: ClaimEntries) -> None:
    """Check the margins, tolerances, targets and claims of each experiment against its score.

    Raises:
        ConfigError: An experiment has several scores, or a value is missing or does not suit the score.
    """
    for experiment in plan.experiments.values():
        study = settings.study_settings[experiment.study].content
        where = f"studies.{experiment.study}.experiments.{experiment.name}"
        objective = common_objective((run for _, run in experiment.members), where)
        score = Score.of(objective.score)
        if not score.is_percent and not has_margin(study, experiment.name):
            raise ConfigError(missing_margin(f"studies.{experiment.study}.analysis.{MARGIN}", score))
        has_tolerance = score.is_percent or "points" in study.get("calibration", {})
        if experiment.analysis.get("published") and not has_tolerance:
            raise ConfigError(
                f"studies.{experiment.study}.calibration.points is missing (expected: by how much a baseline's "
                f"{score.heading} may differ from its published value; only scores in % have a default)"
            )
        _check_targets(experiment, score, f"{where}.analysis")
        engines = {name: engine_of(study, method) for name, method in study["methods"].items()}
        for name, entry in claims.get(experiment.study, {}).items():
            if entry.get("experiment") == experiment.name:
                check_measure(Claim(**entry), engines, objective, f"claims: {experiment.study}.{name}")


def common_objective(runs: Iterable[ExperimentRun], where: str) -> ObjectiveInfo:
    """Return the objective of an experiment's first run. Raise ConfigError if another run has a different score."""
    specs = {canonical_json(run.spec.get("objective")): run.spec for run in runs}
    objectives = [planned_objective(spec) for spec in specs.values()]
    scores = dict.fromkeys(objective.score for objective in objectives)
    if len(scores) > 1:
        raise ConfigError(
            f"{where}: its runs have different scores, {' and '.join(map(describe_metric, scores))}, and so cannot be "
            "compared; expected an experiment for each score"
        )
    return objectives[0] if objectives else planned_objective({})


def has_margin(study: StudyContent, experiment: str) -> bool:
    """Return whether a completed study has a margin of equivalence for an experiment."""
    return MARGIN in study["analysis"] or MARGIN in study["experiments"][experiment].get("analysis", {})


def missing_margin(key: str, score: Score) -> str:
    """Return the message that asks for a margin of equivalence under this key."""
    return (
        f"{key} is missing (expected: the largest difference in {score.heading} that counts as none, a number above "
        "0; only scores in % have a default)"
    )


def _check_targets(experiment: PlannedExperiment, score: Score, where: str) -> None:
    analysis: Mapping[str, Any] = experiment.analysis
    targets = analysis.get("targets", {})
    for key in ("target", "chance"):
        if key in analysis:
            score.require_possible(analysis[key], f"{where}.{key}")
    for dataset, each in targets.items():
        for target in each["accuracy"]:
            score.require_possible(target, f"{where}.targets.{dataset}.accuracy")
    if score != ACCURACY and "rounds_to_target" in analysis.get("tables", []):
        datasets = {run.spec["dataset"]["kind"] for _, run in experiment.members}
        if without_targets := datasets - targets.keys():
            raise ConfigError(
                f"{where}.targets.{min(without_targets)} is missing (expected: the values of the {score.label} for "
                "the table rounds_to_target; only accuracy has defaults)"
            )
