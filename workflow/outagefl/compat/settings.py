"""Configurations with old names. These functions see a file before its check, and leave other mistakes to that."""

from collections.abc import Iterator
from copy import deepcopy
from typing import Any

from outagefl import components
from outagefl.compat.aliases import DECLARED, FIXED, GUIDE, IMPLIED, OLD_FORMATS, RENAMED, RENAMED_CHECKS, WITHDRAWN
from outagefl.errors import ConfigError


def upgraded(study: dict[str, Any], where: str) -> dict[str, Any]:
    """A copy of a study in today's names; ConfigError, naming the successor, for what has been withdrawn."""
    study = deepcopy(study)
    _drop_skipped(study, where)
    _refuse_choice_of_fedvarp(study, where)
    for name, options in _mappings(study.get("theory")):
        kind = str(options.get("kind", name))
        if kind in WITHDRAWN["theory"] and kind not in components.signatures("theory check"):
            raise _withdrawn(f"{where}: theory.{name}", kind, WITHDRAWN["theory"][kind])
        if "kind" in options and kind not in components.signatures("theory check"):
            options["kind"] = RENAMED_CHECKS.get(kind, options["kind"])
    _rename_shown(study.get("analysis"), f"{where}: analysis")
    for name, experiment in _mappings(study.get("experiments")):
        _rename_shown(experiment.get("analysis"), f"{where}: experiments.{name}.analysis")
    _drop_fixed(study, f"{where}: ")
    words = set(_words(study))
    for (section, family, name), declaration in DECLARED.items():
        if name in words and isinstance(study.setdefault(section, {}), dict):
            names = study[section].setdefault(family, {})
            if isinstance(names, dict):
                names.setdefault(name, deepcopy(declaration))
    return study


def advice(content: Any, name: str) -> str:
    """What to add to the error about a kind of file if it has an old format; else nothing."""
    keys, remedy = OLD_FORMATS.get(name, (set(), ""))
    if keys.isdisjoint(_words(content)):
        return ""
    return f"; the file has the format of release 0.1.0: {remedy} ({GUIDE})"


def _drop_skipped(study: dict[str, Any], where: str) -> None:
    """Drop overrides that skip a withdrawn experiment. One that is declared in full is the user's own."""
    for name, experiment in _mappings(study.get("experiments")):
        if name in WITHDRAWN["experiments"] and not {"title", "methods"} <= experiment.keys():
            if experiment.get("skip") is not True:
                raise _withdrawn(f"{where}: experiments", name, WITHDRAWN["experiments"][name])
            del study["experiments"][name]


def _refuse_choice_of_fedvarp(study: dict[str, Any], where: str) -> None:
    """Name the successor for an override of the search that FedVARP had. A complete ``choose`` is the user's own."""
    method = dict(_mappings(study.get("methods"))).get("fedvarp", {})
    choose = method.get("choose")
    if isinstance(choose, dict) and not {"key", "candidates"} <= choose.keys():
        raise ConfigError(
            f"{where}: methods.fedvarp.choose: FedVARP now has its published learning rate, 0.05, and no search; "
            f"remove this override, or give another rate as training: {{learning_rate: 0.1}} ({GUIDE})"
        )


def _rename_shown(analysis: Any, where: str) -> None:
    """Rename the figures and tables of an analysis, but for those that a plug-in has under the old name."""
    for key, renamed in RENAMED.items():
        names = analysis.get(key) if isinstance(analysis, dict) else None
        if not isinstance(names, list):
            continue
        for old in (*WITHDRAWN[key], *renamed):
            if old not in names or old in components.signatures(key.removesuffix("s")):
                continue
            if old not in renamed:
                raise _withdrawn(f"{where}.{key}", old, WITHDRAWN[key][old])
            names = [name for name in names if name != old or renamed[old] not in names]
            names = [renamed[old] if name == old else name for name in names]
            analysis.update(IMPLIED.get(old, {}) | analysis | {key: names})


def _drop_fixed(part: dict[str, Any], where: str) -> None:
    """Drop the options of rules, at any depth, that say what now always holds."""
    for option, (kinds, fixed, successor) in FIXED.items():
        if part.get("kind") in kinds and (value := part.pop(option, fixed)) != fixed:
            raise _withdrawn(where + option, value, successor)
    for key, inner in _mappings(part):
        _drop_fixed(inner, f"{where}{key}.")


def _withdrawn(where: str, name: object, successor: str) -> ConfigError:
    return ConfigError(f"{where}: {name!r} was removed; its successor is {successor} ({GUIDE})")


def _mappings(part: Any) -> list[tuple[str, dict[str, Any]]]:
    """The entries of a mapping that are mappings themselves."""
    return [(key, value) for key, value in part.items() if isinstance(value, dict)] if isinstance(part, dict) else []


def _words(part: Any) -> Iterator[str]:
    """All keys and texts, at any depth."""
    if isinstance(part, str):
        yield part
    elif isinstance(part, dict):
        yield from _words([*part, *part.values()])
    elif isinstance(part, list):
        for each in part:
            yield from _words(each)
