"""Read and validate the published claims of the configured studies.

Nothing is computed here. A claim is validated against its study at full size, so it may name an experiment or a method
that a scale leaves out.
"""

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from outagefl import components, packaged
from outagefl.analysis.claims.selection import has_score_unit
from outagefl.analysis.measurements.requirements import TOTALS, recordable
from outagefl.analysis.measurements.score import Score
from outagefl.conversion import accepts_mappings, as_model
from outagefl.errors import ConfigError, require_known
from outagefl.simulation.metric_info import BY_ACCURACY, SCORE, ObjectiveInfo
from outagefl.study.claim_files import registries as registries  # noqa: PLC0414 (released under this module)
from outagefl.study.config import read_study
from outagefl.study.folders import StudyLocator
from outagefl.study.formats.claim import ABOUT, AT_LEAST, AT_MOST, EFFECT, POINTS, RATIO, WINS, Claim
from outagefl.study.formats.study import Study
from outagefl.study.margins import named_objectives
from outagefl.study.sequential import interim_seed_counts
from outagefl.study.settings import ExperimentAnalysis, Settings
from outagefl.study.styles import styles_of
from outagefl.study.validation.checks import check

ClaimEntries = dict[str, dict[str, Any]]  # study → id → the validated entry of a claim, as it is hashed and recorded

UNITS = {"loss": "nats", "train_loss": "nats", "consensus_error": "square norm", "consensus_distance": "square norm"}
MEASURE_UNITS = {  # of the measures whose unit does not depend on a metric
    "first_round": "rounds",
    "time_to_accuracy": "s",
    "total_time": "s",
    "bytes_to_accuracy": "MB",
    "total_bytes": "MB",
}


@accepts_mappings(config=Settings)
def declared_claims(config: Settings, folder: Path) -> ClaimEntries:
    """Read and validate the claims of the configured studies.

    Args:
        config: The resolved configuration.
        folder: The folder that holds ``claims.yaml``, ``studies/`` and ``scales/``.

    Returns:
        For each study, its claims by id, in the registry's order.

    Raises:
        ConfigError: For an unknown study, experiment, check, statistic, measure, option, method, factor, level or
            scale, a wrong unit, a published effect that is not above its null value, or a duplicate id. The message
            names the claim and the key.
    """
    locator = StudyLocator.of(config.content, folder)
    chosen: ClaimEntries = {}
    for path, registry in registries(config, locator):
        check(registry, "claims", str(path))
        require_known("study", registry, locator.studies, str(path))
        ids = [name for claims in (*chosen.values(), *registry.values()) for name in claims]
        duplicates = [name for name in ids if ids.count(name) > 1]
        if duplicates:
            raise ConfigError(f"{path}: the id {duplicates[0]!r} stands twice")
        for study in [study for study in registry if study in config.studies]:
            declared = as_model(Study, read_study(locator.study(study)))
            if packaged.is_packaged(path) and not packaged.is_packaged(locator.study(study)):
                registry[study] = _supported_by(declared, registry[study])
            scales, has_objective = locator.scales, _has_objective(declared)
            for name, claim in registry[study].items():
                _check_claim(Claim(**claim), declared, scales, f"{path}: {study}.{name}", has_objective=has_objective)
            chosen[study] = chosen.get(study, {}) | registry[study]
    return chosen


def _supported_by(study: Study, claims: Mapping[str, Any]) -> dict[str, Any]:
    """Keep the claims whose experiment or theory check a study has. A user's copy may be older than some of them."""
    supported = {}
    for name, claim in claims.items():
        check_name = claim.get("finding", {}).get("check")
        if claim.get("experiment") in study.experiments or check_name in study.theory:
            supported[name] = claim
    return supported


def claim_modules(registry: ClaimEntries) -> set[str]:
    """Return the modules of the measures and statistics that the claims use.

    Args:
        registry: Maps a study to its claims by id.
    """
    entries = [entry for claims in registry.values() for entry in claims.values()]
    modules = set()
    for family in components.OF_CLAIMS:
        modules |= {components.module_name(family, entry[family]["kind"]) for entry in entries if family in entry}
    return modules


@accepts_mappings(config=Settings, analysis=ExperimentAnalysis)
def experiment_settings(config: Settings, name: str, analysis: ExperimentAnalysis) -> dict[str, Any]:
    """Collect the settings with which an experiment's claims are judged.

    Args:
        config: The resolved configuration.
        name: The experiment, as "study/experiment".
        analysis: The experiment's analysis settings.

    Returns:
        Keyword arguments for ``selection.TrainedExperiment``.
    """
    study, experiment = name.split("/")
    declared = config.study_settings[study]
    own = declared.experiments[experiment].setting
    setting = own if own and "protocol" in own.model_fields_set else declared.setting
    return {
        "tail": analysis.tail,
        "margin": analysis.equivalence_margin,
        "protocol": setting.protocol,
        "protocols": list(declared.protocols),
        "styles": styles_of([declared.content]),
        "looks": interim_seed_counts(declared, experiment),
        "published": analysis.published,
    }


@accepts_mappings(study=Study)
def check_claim(claim: Claim, study: Study, scales: Iterable[str], where: str) -> None:
    """Validate a claim against its study at full size.

    Args:
        claim: The claim.
        study: The study as its file defines it.
        scales: The names of all scales.
        where: The claim's file and key, for error messages.

    Raises:
        ConfigError: If the claim does not fit the study.
    """
    _check_claim(claim, study, scales, where, has_objective=_has_objective(study))


def _has_objective(study: Study) -> bool:
    content = study.model_dump(exclude_unset=True, warnings=False)  # `as_model` leaves values of other types in it
    return any(named_objectives(content))


def _check_claim(claim: Claim, study: Study, scales: Iterable[str], where: str, *, has_objective: bool) -> None:
    if claim.finding:
        require_known("check", [claim.finding["check"]], study.theory, f"{where}.finding.check")
        return
    require_known("scale", filter(None, [claim.scale]), scales, f"{where}.scale")
    require_known("experiment", [claim.experiment], study.experiments, f"{where}.experiment")
    experiment = study.experiments[claim.experiment]
    factors = experiment.factors
    components.check("statistic", claim.statistic, f"{where}.statistic")
    components.check("measure", claim.measure, f"{where}.measure")
    if claim.measure["kind"] == "final" and claim.measure.get("metric") in TOTALS:
        raise ConfigError(
            f"{where}.measure: {claim.measure['metric']!r} is a running total, so its mean over the last rounds is "
            "not the run's total; expected the kind total_bytes, wasted_share or largest"
        )
    require_known(f"method of {claim.experiment}", claim.methods, experiment.methods, f"{where}.statistic")
    _reject_self_comparison(claim, f"{where}.statistic")
    baselines = study.calibration.baselines if study.calibration else []
    tested = [name for name in claim.subjects if name in baselines]
    if claim.role == "lead" and tested:
        raise ConfigError(
            f"{where}: tests {tested[0]!r}, which the study lists under calibration.baselines; "
            "expected there only the methods that it is compared with"
        )
    require_known(f"factor of {claim.experiment}", claim.factors, factors, where)
    for levels_of in (claim.required_levels, claim.restrictions):
        for factor, levels in levels_of.items():
            require_known(f"level of {factor}", levels, map(str, factors[factor]), where)
    if not has_objective:  # otherwise the planned runs tell the objective
        engines = {name: method.engine or study.engine for name, method in study.methods.items()}
        check_measure(claim, engines, BY_ACCURACY, where)
    null = 1 if claim.ratio else 0
    if claim.says == EFFECT and claim.published is not None and claim.published <= null:
        raise ConfigError(
            f"{where}.published: {claim.published}, expected more than {null}: an effect is stated upwards"
        )


def check_measure(claim: Claim, engine: str | Mapping[str, str], objective: ObjectiveInfo, where: str) -> None:
    """Raise ConfigError if a claim's metric, target or unit does not suit an objective or a method's engine."""
    engines = {"": engine} if isinstance(engine, str) else engine
    if "metric" in claim.measure:
        is_mixed = len(set(engines.values())) > 1
        of_claim = [engines[name] for name in claim.methods if name in engines]
        for each in dict.fromkeys(of_claim or engines.values()):
            what = f"{each} metric" if is_mixed else "metric"
            require_known(what, [claim.measure["metric"]], recordable(each, objective), f"{where}.measure.metric")
    if "target" in claim.measure:
        Score.of(objective.score).require_possible(claim.measure["target"], f"{where}.measure.target")
    if claim.unit != (expected := _expected_unit(claim, objective)):
        raise ConfigError(f"{where}.unit: {claim.unit!r}, expected {expected!r}")
    has_margin = expected in POINTS or (not claim.ratio and has_score_unit(claim.measure, objective.score.name))
    if claim.says in (AT_LEAST, AT_MOST, ABOUT) and claim.within is None and not has_margin:
        units = " and ".join(POINTS) if objective.score.is_percent else "the score"
        raise ConfigError(f"{where}: 'within' is missing: only for {units} the study has a margin")


def _reject_self_comparison(claim: Claim, where: str) -> None:
    """Raise ConfigError for a method or level that is compared with itself."""
    for compared in (claim.methods, claim.levels):
        for name in compared:
            if compared.count(name) > 1:
                raise ConfigError(f"{where}: {name!r} is compared with itself; expected another one")


def _unit_of_metric(metric: str, objective: ObjectiveInfo) -> str:
    """Return the unit of a metric that is not in %. One that has none is stated under its name."""
    info = None if objective == BY_ACCURACY else objective.metric(metric)
    return (info.unit or info.name) if info else UNITS.get(metric, metric)


def _expected_unit(claim: Claim, objective: ObjectiveInfo) -> str:
    """Return the unit that the published value of a claim must have."""
    measure = claim.measure
    if claim.says == WINS:
        return "%"
    if claim.ratio:
        return RATIO
    if any(components.added_by(family, getattr(claim, family)["kind"]) for family in components.OF_CLAIMS):
        return claim.unit  # only its author knows what a plug-in computes
    metric = SCORE if measure["kind"] == "accuracy_at" else measure.get("metric", "")
    if not objective.is_percent(metric) and measure["kind"] != "wasted_share":
        return MEASURE_UNITS.get(measure["kind"]) or _unit_of_metric(metric, objective)
    if measure["kind"] == "area":
        return "% · s"
    return "%" if claim.statistic["kind"] == "value" and measure["kind"] != "jumps" else "points"
