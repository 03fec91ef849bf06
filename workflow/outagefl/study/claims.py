"""The published claims and the theory checks of the configured studies. Nothing is computed here.

A claim is checked against its study at full size. It may name an experiment or method that a scale leaves out.
"""

from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from outagefl import components
from outagefl.errors import ConfigError, require_known
from outagefl.study.checks import check
from outagefl.study.config import read_claims, read_yaml
from outagefl.study.sequential import looks
from outagefl.study.resolve import COMPONENTS, chosen_option, component, in_full
from outagefl.study.spec import RUNS

ACCURACY = {"kind": "final", "metric": "accuracy"}  # the measure of a claim that names none
RATIO = "×"
POINTS = ("points", "%")  # units of the studies' margin of equivalence
UNITS = {"loss": "nats", "consensus_error": "square norm", "consensus_distance": "square norm"}


def declared_claims(config: Mapping[str, Any], folder: Path) -> dict[str, dict[str, Any]]:
    """Study → id → claim for the studies of a resolved configuration, in the registry's order.

    ``folder`` holds ``claims.yaml``, ``studies/`` and ``scales/``. Raises ConfigError naming claim and key for an
    unknown study, experiment, check, statistic, measure, option, method, factor, level or scale, a wrong unit, an
    effect that is not above its null, and an id that stands twice.
    """
    path = folder / "claims.yaml"
    registry = read_claims(path)
    studies = sorted(file.stem for file in (folder / "studies").glob("*.yaml"))
    require_known("study", registry, studies, str(path))
    ids = [name for claims in registry.values() for name in claims]
    if twice := [name for name in ids if ids.count(name) > 1]:
        raise ConfigError(f"{path}: the id {twice[0]!r} stands twice")
    chosen = {study: claims for study, claims in registry.items() if study in config["studies"]}
    scales = [file.stem for file in (folder / "scales").glob("*.yaml")]
    for study, claims in chosen.items():
        declared = read_yaml(folder / "studies" / f"{study}.yaml")
        for name, claim in claims.items():
            _check(claim, declared, scales, f"{path}: {study}.{name}")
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


def measured(claim: Mapping[str, Any]) -> dict[str, Any]:
    """The measure that a claim takes of each run."""
    return dict(claim.get("measure", ACCURACY))


def named_methods(statistic: Mapping[str, Any]) -> list[str]:
    """The methods that a statistic compares."""
    return [method for key in ("method", "baseline", "order") for method in _flat(statistic.get(key, []))]


def required_levels(claim: Mapping[str, Any]) -> dict[str, list[str]]:
    """Factor → the levels without which a claim cannot be judged: those compared, and a single one in ``where``."""
    statistic = claim["statistic"]
    required = {factor: [str(level)] for factor, level in claim.get("where", {}).items() if not isinstance(level, list)}
    if "factor" in statistic:
        compared = [str(level) for key in ("base", "level", "at") for level in _flat(statistic.get(key, []))]
        required[statistic["factor"]] = [*required.get(statistic["factor"], []), *compared]
    return required


def restrictions(claim: Mapping[str, Any]) -> dict[str, list[str]]:
    """Factor → the levels that a claim is restricted to: those in ``where``, and those that a change is between."""
    statistic, levels = claim["statistic"], claim.get("where", {})
    if statistic["kind"] == "change":
        levels = {**levels, statistic["factor"]: [statistic["base"], statistic["level"]]}
    return {factor: [str(level) for level in _flat(of_factor)] for factor, of_factor in levels.items()}


def named_factors(claim: Mapping[str, Any]) -> list[str]:
    """The factors that an experiment must have for a claim to be judged."""
    return [*required_levels(claim), *restrictions(claim), *claim.get("each", [])]


def _flat(names: Any) -> Iterator[Any]:
    if isinstance(names, list):
        for name in names:
            yield from _flat(name)
    else:
        yield names


def _check(claim: Mapping[str, Any], study: Mapping[str, Any], scales: Iterable[str], where: str) -> None:
    if "finding" in claim:
        require_known("check", [claim["finding"]["check"]], study.get("theory", {}), f"{where}.finding.check")
        return
    require_known("scale", [claim.get("scale", "paper")], scales, f"{where}.scale")
    require_known("experiment", [claim["experiment"]], study["experiments"], f"{where}.experiment")
    experiment = study["experiments"][claim["experiment"]]
    statistic, factors = claim["statistic"], experiment.get("factors", {})
    components.check("statistic", statistic, f"{where}.statistic")
    components.check("measure", measured(claim), f"{where}.measure")
    methods = named_methods(statistic)
    require_known(f"method of {claim['experiment']}", methods, experiment["methods"], f"{where}.statistic")
    _require_others(statistic, f"{where}.statistic")
    require_known(f"factor of {claim['experiment']}", named_factors(claim), factors, where)
    for levels_of in (required_levels(claim), restrictions(claim)):
        for factor, levels in levels_of.items():
            require_known(f"level of {factor}", levels, map(str, factors[factor]), where)
    if claim["unit"] != (expected := _unit(claim)):
        raise ConfigError(f"{where}.unit: {claim['unit']!r}, expected {expected!r}")
    says, null = claim.get("says", "effect"), 1 if claim.get("ratio") else 0
    if says in ("at least", "at most", "about") and "within" not in claim and expected not in POINTS:
        raise ConfigError(f"{where}: 'within' is missing: only for {' and '.join(POINTS)} the study has a margin")
    if says == "effect" and claim["published"] is not None and claim["published"] <= null:
        raise ConfigError(
            f"{where}.published: {claim['published']}, expected more than {null}: an effect is stated upwards"
        )


def _require_others(statistic: Mapping[str, Any], where: str) -> None:
    """Raise ConfigError for a method or level that is compared with itself."""
    for keys in (("method", "baseline", "order"), ("base", "level")):
        compared = [str(name) for key in keys for name in _flat(statistic.get(key, []))]
        for name in compared:
            if compared.count(name) > 1:
                raise ConfigError(f"{where}: {name!r} is compared with itself; expected another one")


def _unit(claim: Mapping[str, Any]) -> str:
    """The unit that the published value of a claim must have."""
    measure, says = measured(claim), claim.get("says", "effect")
    if says == "wins":
        return "%"
    if claim.get("ratio"):
        return RATIO
    metric = measure.get("metric", "")
    if not metric.endswith("accuracy"):
        return "rounds" if measure["kind"] == "first_round" else UNITS.get(metric, metric)
    if measure["kind"] == "area":
        return "% · s"
    return "%" if claim["statistic"]["kind"] == "value" and measure["kind"] != "jumps" else "points"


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
