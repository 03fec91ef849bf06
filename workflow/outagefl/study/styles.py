"""The labels, colours and dashes that studies declare for methods and factor levels.

A name that a study does not style gets its style from the packaged studies. A baseline therefore looks the same in
every report, even for results stored before studies had styles. The packaged label is used only if the name has the
same meaning in both studies: a user's outage model ``hub`` must not be labelled "graph with hubs".
"""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from functools import cache
from typing import Any

from outagefl import packaged
from outagefl.errors import ConfigError
from outagefl.study.config import read_yaml
from outagefl.study.resolve import NESTED

Styles = Mapping[str, Mapping[str, Any]]  # name of a method or level, or a ``level_key`` → label, colour, dash
Meaning = tuple[str, ...]  # the component family that a name refers to, then its kinds from outermost to innermost

_in_use: ContextVar[Styles] = ContextVar("styles")


@cache
def packaged_studies() -> dict[str, dict[str, Any]]:
    """Return the content of each packaged paper's file, by the study's name."""
    studies = {}
    for name in packaged.reserved_studies(packaged.CONFIG):
        with suppress(ConfigError):  # an invalid study is reported when that study is run
            studies[name] = read_yaml(packaged.CONFIG / f"studies/{name}.yaml")
    return studies


@cache
def packaged_styles() -> Styles:
    """The styles of all packaged studies."""
    styles: dict[str, Any] = {}
    for study in packaged_studies().values():
        with suppress(AttributeError):
            styles |= {name: dict(style.items()) for name, style in study.get("styles", {}).items()}
    return styles


def styles_of(studies: Iterable[Mapping[str, Any]]) -> Styles:
    """Return the styles of resolved studies, plus the packaged styles of the names that they mention.

    An empty label means that the name itself is printed.
    """
    styles: dict[str, Mapping[str, Any]] = {}
    for study in studies:
        words = set(re.findall(r"\w+", json.dumps(study, default=str)))
        styles = {name: style for name, style in packaged_styles().items() if name in words} | styles
        for name, method in (study.get("methods") or {}).items():
            if name in packaged_styles() and _method_meaning(study, method) not in _packaged_meanings(name):
                styles[name] = {**styles.get(name, {}), "label": ""}
        for name, style in study.get("styles", {}).items():
            styles[name] = {**styles.get(name, {}), **style}
        styles |= dict(_ambiguous_level_styles(study))
    return styles


def level_key(factor: str, level: str) -> str:
    """Return the key in ``Styles`` for the label of a factor level that shares its name with something else."""
    return f"{factor}={level}"


def _ambiguous_level_styles(study: Mapping[str, Any]) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield styles for levels that would otherwise get the label of a method or an unrelated packaged name."""
    for factor, name in _levels(study):
        field = factor.removesuffix(".kind").rpartition(".")[2]
        family = NESTED.get(field, field)
        is_as_packaged = _meaning(study, family, name) in _packaged_meanings(name)
        packaged_label = packaged_styles().get(name, {}).get("label", "")
        own_label = study.get("styles", {}).get(name, {}).get("label")
        if family != "rule" and name in (study.get("methods") or {}):
            yield level_key(factor, name), {"label": packaged_label if is_as_packaged else ""}
        elif (
            packaged_label
            and not is_as_packaged
            and (not own_label or (own_label == packaged_label and _meanings(study, name) & _packaged_meanings(name)))
        ):
            yield level_key(factor, name), {"label": ""}


def _levels(study: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for experiment in study.get("experiments", {}).values():
        for factor, levels in experiment.get("factors", {}).items():
            yield from ((factor, level) for level in levels if isinstance(level, str))


@cache
def _packaged_meanings(name: str) -> set[Meaning]:
    """Return the meanings of a name in the packaged studies that style it."""
    found: set[Meaning] = set()
    for study in packaged_studies().values():
        with suppress(AttributeError, TypeError):
            found |= _meanings(study, name) if name in study.get("styles", {}) else set()
    return found


def _meanings(study: Mapping[str, Any], name: str) -> set[Meaning]:
    """Return the meanings of everything that a study declares under a name: a method, components or a level."""
    declared = {**study.get("named", {}), **study.get("presets", {})}
    found = {_meaning(study, family, name) for family, names in declared.items() if name in names}
    if method := (study.get("methods") or {}).get(name):
        found.add(_method_meaning(study, method))
    return found or {(factor, name) for factor, level in _levels(study) if level == name}


def _method_meaning(study: Mapping[str, Any], method: Mapping[str, Any]) -> Meaning:
    """Identify a method's rule, as a study of the method's engine would."""
    return _meaning({**study, "engine": method.get("engine", study.get("engine"))}, "rule", method.get("rule"))


def _meaning(study: Mapping[str, Any], family: str, value: Any) -> Meaning:
    """Identify a component by its family and kinds. Options are ignored, so a sine of any period is still a sine."""
    # The label "paper, but batches as released" only fits a study that has the protocol "released".
    if family in study.get("presets", {}):
        return (family, "released") if "released" in study["presets"][family] else (family,)
    if isinstance(value, str):
        value = study.get("named", {}).get(family, {}).get(value, value)
    if not isinstance(value, Mapping):
        return (family, str(value))
    if family == "rule" and study.get("engine") == "gossip":
        # Here options select other rules: `sfg_cut` with `gamma` is not SFG-Cut. Only their numbers are ignored.
        options = (
            f"{key}={each}" if isinstance(each, str | bool) else str(key)
            for key, each in value.items()
            if key != "kind"
        )
        return (family, str(value.get("kind")), *sorted(options))
    followed = ("probability", "trace") if family == "availability" else ()
    inner = [_meaning(study, key, value[key]) for key in followed if key in value]
    return (family, str(value.get("kind")), *(word for meaning in inner for word in meaning))


@contextmanager
def use_styles(styles: Styles) -> Iterator[None]:
    """Apply these styles to all tables and figures that are made within this context."""
    token = _in_use.set(styles)
    try:
        yield
    finally:
        _in_use.reset(token)


def styles_in_use() -> Styles:
    """Return the styles of the innermost ``use_styles``."""
    return _in_use.get({})


def style_of(name: str) -> Mapping[str, Any]:
    """Return whichever of label, colour and dash are declared for a name."""
    return styles_in_use().get(name) or packaged_styles().get(name, {})
