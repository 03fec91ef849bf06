"""Expand a study's ``add_to``, which adds methods to the paper's tables and figures.

The paper's experiments stay as they are, so that nothing about its claims changes. Each experiment of such a result
gets a copy with the result's methods and the added ones. The runs of the paper's methods are the same in both, and so
are trained only once. The result also gets a second one beside it, with the paired differences.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from outagefl.errors import ConfigError, require_known
from outagefl.study.engines import engine_of, engines_of
from outagefl.study.folders import FULL_SCALE
from outagefl.study.formats.result import NamedResult

_Study = Mapping[str, Any]


def copy_name(result: str, experiment: str) -> str:
    """Return the name of the copy of an experiment in which the methods that are added to a result train."""
    return f"{result}_{experiment}"


def differences_name(result: str) -> str:
    """Return the name of the table that compares the methods that are added to a result with its other methods."""
    return f"{result}_differences"


def with_added_methods(study: _Study, full: _Study, scale: str, where: str) -> dict[str, Any]:
    """Return a study with the experiments and results that its ``add_to`` implies.

    Args:
        study: The study with all its layers applied.
        full: The content of the study's file.
        scale: The name of the scale.
        where: The place of ``add_to`` in the configuration.

    Raises:
        ConfigError: A result or method is unknown, or they do not suit each other.
    """
    add_to, declared = study["add_to"], study.get("results", {})
    require_known("result", add_to, {*declared, *full.get("results", {})}, where)
    for name in add_to:
        if name not in declared:
            raise ConfigError(f"{where}: scale {scale} does not make the result {name}; add --scale {FULL_SCALE}")
    experiments, results = dict(study["experiments"]), {}
    for name, content in declared.items():
        results[name] = content
        if name not in add_to:
            continue
        result, added, place = NamedResult.model_validate(content), add_to[name], f"{where}.{name}"
        _check(result, added, study, full, place)
        labels = " and ".join(study.get("styles", {}).get(each, {}).get("label", each) for each in added)
        heading = result.heading(name)
        copies = {
            copy_name(name, each): _copy(experiments[each], result, added, f"{heading} with {labels}")
            for each in result.experiments
            if each in experiments and not experiments[each].get("skip")
        }
        if not copies:
            raise ConfigError(f"{place}: it has no runs at scale {scale}; expected a result that has some")
        _require_free([*copies, differences_name(name)], [*experiments, *declared], place)
        experiments |= copies
        results[differences_name(name)] = {
            **{key: content[key] for key in ("experiment", "where", "methods") if key in content},
            "label": f"Differences in {heading}",
            "title": f"{labels} against each other method",
            "differences": added,
        }
    return {**study, "experiments": experiments, "results": results}


def _check(result: NamedResult, added: list[str], study: _Study, full: _Study, where: str) -> None:
    if not result.experiments:
        raise ConfigError(f"{where}: it shows no trained runs; expected a table or figure that does")
    require_known("method", added, study["methods"], where)
    require_known("experiment", result.experiments, full["experiments"], where)
    shown = result.methods or [each for name in result.experiments for each in full["experiments"][name]["methods"]]
    engines = engines_of(full, shown)
    for method in added:
        if method in shown:
            raise ConfigError(f"{where}: it already shows {method!r}; expected a method with another name")
        if (engine := engine_of(study, study["methods"][method])) not in engines:
            raise ConfigError(
                f"{where}: {method!r} has the engine {engine} (expected: {' or '.join(engines)}, like the methods "
                "that it is paired with; a study of your own can compare engines)"
            )


def _require_free(names: Iterable[str], taken: Iterable[str], where: str) -> None:
    for name in sorted(set(names).intersection(taken)):
        raise ConfigError(f"{where}: needs the name {name!r}; expected no experiment or result with that name")


def _copy(experiment: Mapping[str, Any], result: NamedResult, added: list[str], title: str) -> dict[str, Any]:
    """Return an experiment with only the levels and methods that a result shows, and with the added methods."""
    shown = [method for method in experiment["methods"] if result.shows({}, method)]
    methods = list(dict.fromkeys([*shown, *added]))
    factors = {
        factor: [level for level in levels if str(level) in result.restrictions.get(factor, ())] or levels
        for factor, levels in experiment.get("factors", {}).items()
    }
    analysis = {"baseline": added, "figures": [], "tables": [], "published": None, "curves": None}
    return {
        **experiment,
        "title": f"{title}: {experiment['title']}" if len(result.experiments) > 1 else title,
        "factors": factors,
        "methods": methods,
        "method_settings": {key: each for key, each in experiment.get("method_settings", {}).items() if key in methods},
        "analysis": experiment.get("analysis", {}) | analysis,
        "shows_collapse_in": [],
    }
