"""Validate the theory checks that the configured studies declare. ``analysis.theory`` computes them."""

from collections.abc import Mapping
from typing import Any

from outagefl import components, packaged
from outagefl.conversion import accepts_mappings
from outagefl.errors import ConfigError, MistakesError, require_known
from outagefl.study.engines import engines_of
from outagefl.study.resolve import COMPONENTS, chosen_option, component, expand_components, nested_components
from outagefl.study.settings import ResolvedStudy, Settings
from outagefl.study.spec import RUNS
from outagefl.study.validation.checks import check
from outagefl.study.validation.coercion import as_list, coerce_options
from outagefl.study.validation.declarations import declared_constant
from outagefl.study.validation.options import option_mistakes


@accepts_mappings(config=Settings)
def declared_checks(config: Settings) -> dict[str, dict[str, Any]]:
    """Validate and expand the theory checks of the configured studies.

    An option that is named like a field of a run's setting, such as ``topology``, is a component and is expanded to its
    full form. The option ``methods`` lists methods of the study, and becomes a mapping from each name to its rule.
    If a check declares ``REPLAYS_OUTAGES``, its option ``availabilities`` maps names to components, and ``published``
    names a file. That file and the prepared traces are then inputs of its step.

    Args:
        config: The resolved configuration.

    Returns:
        The kind and the options of each ``<study>/<check>``.

    Raises:
        ConfigError: For an unknown kind, option, method or component, a missing option, or an invalid value of a
            component.
    """
    declared = {}
    for study, settings in config.study_settings.items():
        for name, options in settings.content.get("theory", {}).items():
            where = f"studies.{study}.theory.{name}"
            components.check("theory check", options, where)
            engine = engine_of_check(settings, options)
            full = expand_components(
                coerce_options("theory check", options), engine, settings.content.get("named", {}), where
            )
            parts = {field: full[field] for field in COMPONENTS if field in full}
            check(parts, RUNS[engine].__name__, where, partial=True)
            full = components.ordered("theory check", full)
            if "methods" in options:
                full["methods"] = _rules_of_methods(settings, as_list(options["methods"]), f"{where}.methods")
            if replays_outages(full):
                full["availabilities"] = _availabilities(settings, full.get("availabilities"), where)
                if not packaged.find(str(full.get("published"))).is_file():
                    raise ConfigError(f"{where}.published: {full.get('published')!r}: no such file")
            declared[f"{study}/{name}"] = full
    return declared


def engine_of_check(settings: ResolvedStudy, options: Mapping[str, Any]) -> str:
    """Return the engine of a check's methods or, without any, the study's first engine that has all its components."""
    methods = as_list(options.get("methods"))
    of_methods = engines_of(settings.content, map(str, methods) if isinstance(methods, list | Mapping) else ())
    parts = options.keys() & COMPONENTS
    suitable = [engine for engine in engines_of(settings.content) if parts <= RUNS[engine].model_fields.keys()]
    return (of_methods or suitable or [settings.engine])[0]


def replays_outages(options: Mapping[str, Any]) -> bool:
    """Return whether a check takes several availabilities, which may follow traces."""
    return bool(declared_constant("theory check", str(options["kind"]), "REPLAYS_OUTAGES", False))


def traces_of(options: Mapping[str, Any]) -> dict[str, Mapping[str, Any]]:
    """Return the settings of the traces that an expanded check reads, by the names of their availabilities."""
    availabilities = options["availabilities"] if replays_outages(options) else {}
    return {name: each["trace"] for name, each in availabilities.items() if "trace" in each}


def _availabilities(settings: ResolvedStudy, given: Any, where: str) -> dict[str, dict[str, Any]]:
    if not isinstance(given, Mapping) or not given:
        raise ConfigError(f"{where}.availabilities: {given!r}; expected a mapping of names to availabilities")
    expanded = {}
    for name, value in given.items():
        place = f"{where}.availabilities.{name}"
        availability = component(value, "availability", settings.content.get("named", {}), place)
        check(availability, "Availability", place)
        if mistakes := list(option_mistakes("availability", availability, place)):
            raise MistakesError(*mistakes)
        if nested_components(availability).keys() - {"trace"}:
            raise ConfigError(f"{place}: {value!r}; expected an availability that needs no other input than a trace")
        expanded[name] = availability
    return expanded


def _rules_of_methods(settings: ResolvedStudy, methods: Any, where: str) -> dict[str, dict[str, Any]]:
    if not isinstance(methods, list) or not methods:
        raise ConfigError(f"{where}: {methods!r} is not a list of methods of the study")
    require_known("method", methods, settings.methods, where)
    declared = settings.content["methods"]
    for method in methods:
        if option := chosen_option(declared[method]):
            raise ConfigError(
                f"{where}: {method!r}: {option} is chosen from training runs, but a theory check trains nothing; "
                "expected a fixed value"
            )
    engines = engines_of(settings.content, methods) or [settings.engine]
    if len(engines) > 1:
        raise ConfigError(f"{where}: {methods!r} have the engines {' and '.join(engines)}; expected methods of one")
    family, named = f"{engines[0]} rule", settings.content.get("named", {})
    return {name: component(declared[name]["rule"], family, named, where) for name in methods}


def theory_modules(options: Mapping[str, Any], engine: str) -> list[str]:
    """Return the modules that a theory check uses: its own, and those of the components in its options.

    Args:
        options: The check's entry in the result of ``declared_checks``.
        engine: The result of ``engine_of_check``, which determines the family of its rules.
    """
    parts = {"theory check": [options], f"{engine} rule": [*options.get("methods", {}).values()]}
    parts |= {field: [options[field]] for field in COMPONENTS if field in options}
    if replays_outages(options):
        parts["availability"] = list(options["availabilities"].values())
    return [components.module_name(family, part["kind"]) for family, chosen in parts.items() for part in chosen]
