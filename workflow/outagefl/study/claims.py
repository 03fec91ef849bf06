"""The published claims and the theory checks of the configured studies. Nothing is computed here.

A claim is checked against its study at full size. It may name an experiment or method that a scale leaves out.
"""

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from outagefl import components, packaged
from outagefl.compat.imports import old_names
from outagefl.errors import ConfigError, require_known
from outagefl.study.checks import check
from outagefl.study.claim import ABOUT, AT_LEAST, AT_MOST, EFFECT, POINTS, RATIO, WINS, Claim
from outagefl.study.config import read_claims, read_yaml
from outagefl.study.resolve import COMPONENTS, chosen_option, component, in_full
from outagefl.study.sequential import looks
from outagefl.study.spec import RUNS

UNITS = {"loss": "nats", "consensus_error": "square norm", "consensus_distance": "square norm"}


def declared_claims(config: Mapping[str, Any], folder: Path) -> dict[str, dict[str, Any]]:
    """Study → id → claim for the studies of a resolved configuration, in the registry's order.

    ``folder`` holds ``claims.yaml``, ``studies/`` and ``scales/``. Raises ConfigError naming claim and key for an
    unknown study, experiment, check, statistic, measure, option, method, factor, level or scale, a wrong unit, an
    effect that is not above its null, and an id that stands twice.
    """
    path = packaged.config_file(folder, "claims.yaml")
    registry = read_claims(path)
    studies = packaged.config_names(folder, "studies")
    require_known("study", registry, studies, str(path))
    ids = [name for claims in registry.values() for name in claims]
    if twice := [name for name in ids if ids.count(name) > 1]:
        raise ConfigError(f"{path}: the id {twice[0]!r} stands twice")
    chosen = {study: claims for study, claims in registry.items() if study in config["studies"]}
    scales = packaged.config_names(folder, "scales")
    for study, claims in chosen.items():
        declared = read_yaml(packaged.config_file(folder, f"studies/{study}.yaml"))
        for name, claim in claims.items():
            _check(Claim(**claim), declared, scales, f"{path}: {study}.{name}")
    return chosen


def settings(config: Mapping[str, Any], name: str, analysis: Mapping[str, Any]) -> dict[str, Any]:
    """Settings of the experiment ``name``, "study/experiment", that its claims are judged with."""
    study, experiment = name.split("/")
    declared = config["study_settings"][study]
    setting = {**declared["setting"], **declared["experiments"][experiment].get("setting", {})}
    return {
        "tail": analysis["tail"],
        "margin": analysis["equivalence_margin"],
        "protocol": setting.get("protocol", ""),
        "looks": looks(declared, experiment),
    }


def _check(claim: Claim, study: Mapping[str, Any], scales: Iterable[str], where: str) -> None:
    if claim.finding:
        require_known("check", [claim.finding["check"]], study.get("theory", {}), f"{where}.finding.check")
        return
    require_known("scale", filter(None, [claim.scale]), scales, f"{where}.scale")
    require_known("experiment", [claim.experiment], study["experiments"], f"{where}.experiment")
    experiment = study["experiments"][claim.experiment]
    factors = experiment.get("factors", {})
    components.check("statistic", claim.statistic, f"{where}.statistic")
    components.check("measure", claim.measure, f"{where}.measure")
    require_known(f"method of {claim.experiment}", claim.methods, experiment["methods"], f"{where}.statistic")
    _require_others(claim, f"{where}.statistic")
    require_known(f"factor of {claim.experiment}", claim.factors, factors, where)
    for levels_of in (claim.required_levels, claim.restrictions):
        for factor, levels in levels_of.items():
            require_known(f"level of {factor}", levels, map(str, factors[factor]), where)
    if claim.unit != (expected := _unit(claim)):
        raise ConfigError(f"{where}.unit: {claim.unit!r}, expected {expected!r}")
    null = 1 if claim.ratio else 0
    if claim.says in (AT_LEAST, AT_MOST, ABOUT) and claim.within is None and expected not in POINTS:
        raise ConfigError(f"{where}: 'within' is missing: only for {' and '.join(POINTS)} the study has a margin")
    if claim.says == EFFECT and claim.published is not None and claim.published <= null:
        raise ConfigError(
            f"{where}.published: {claim.published}, expected more than {null}: an effect is stated upwards"
        )


def _require_others(claim: Claim, where: str) -> None:
    """Raise ConfigError for a method or level that is compared with itself."""
    for compared in (claim.methods, claim.levels):
        for name in compared:
            if compared.count(name) > 1:
                raise ConfigError(f"{where}: {name!r} is compared with itself; expected another one")


def _unit(claim: Claim) -> str:
    """The unit that the published value of a claim must have."""
    measure = claim.measure
    if claim.says == WINS:
        return "%"
    if claim.ratio:
        return RATIO
    metric = measure.get("metric", "")
    if not metric.endswith("accuracy"):
        return "rounds" if measure["kind"] == "first_round" else UNITS.get(metric, metric)
    if measure["kind"] == "area":
        return "% · s"
    return "%" if claim.statistic["kind"] == "value" and measure["kind"] != "jumps" else "points"


def declared_checks(config: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """``<study>/<check>`` → kind and options of each theory check of a resolved configuration (``config.load``).

    An option named like a field of a setting, such as ``topology``, is a component and is written in full.
    ``methods`` lists methods of the study and becomes name → rule. Raises ConfigError for an unknown kind, option,
    method or component, a missing option, and a value that a component cannot have.
    """
    declared = {}
    for study, settings in config["study_settings"].items():
        for name, options in settings.get("theory", {}).items():
            where = f"studies.{study}.theory.{name}"
            components.check("theory check", options, where)
            full = in_full(options, settings["engine"], settings.get("named", {}), where)
            parts = {field: full[field] for field in COMPONENTS if field in full}
            check(parts, RUNS[settings["engine"]].__name__, where, partial=True)
            full = components.ordered("theory check", full)
            if "methods" in options:
                full["methods"] = _rules(settings, options["methods"], f"{where}.methods")
            declared[f"{study}/{name}"] = full
    return declared


def _rules(settings: Mapping[str, Any], methods: Any, where: str) -> dict[str, dict[str, Any]]:
    if not isinstance(methods, list) or not methods:
        raise ConfigError(f"{where}: {methods!r} is not a list of methods of the study")
    require_known("method", methods, settings["methods"], where)
    for method in methods:
        if option := chosen_option(settings["methods"][method]):
            raise ConfigError(f"{where}: {method!r}: {option} is chosen from runs, and a theory check has none")
    family, named = f"{settings['engine']} rule", settings.get("named", {})
    return {name: component(settings["methods"][name]["rule"], family, named, where) for name in methods}


def theory_modules(options: Mapping[str, Any], engine: str) -> list[str]:
    """The modules that a theory check uses: its own, and those of the rules and other components in its options."""
    parts = {"theory check": [options], f"{engine} rule": [*options.get("methods", {}).values()]}
    parts |= {field: [options[field]] for field in COMPONENTS if field in options}
    return [components.module_name(family, part["kind"]) for family, chosen in parts.items() for part in chosen]


if not TYPE_CHECKING:  # or any misspelt name would pass
    __getattr__ = old_names(__name__)
