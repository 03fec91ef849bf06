"""Figures, tables and other results under the names and paths that earlier releases gave them."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path, PurePosixPath
from pkgutil import resolve_name
from typing import Any

from outagefl import components
from outagefl.compat.aliases import GUIDE, IMPLIED, RENAMED, WITHDRAWN, WITHDRAWN_FROM

# The columns of accuracy_loss_auc.csv.
LOSS_AUC_COLUMNS = ["setting", "method", "metric", "mean", "sd", "n", "published_mean"]


def old_names(family: str, kind: str) -> list[str]:
    """Return the earlier names of a figure or table, except those that a plug-in has taken."""
    renamed = [old for old, new in RENAMED[f"{family}s"].items() if new == kind]
    return [old for old in renamed if old not in components.signatures(family)]


def listed_in(layers: Iterable[Any], experiment: str) -> set[str]:
    """Return the earlier names of figures and tables that layers of a study list, for the study or one experiment."""
    listed: list[Any] = []
    for layer in layers:
        for analysis in (_at(layer, "analysis"), _at(layer, "experiments", experiment, "analysis")):
            for names in (_at(analysis, key + suffix) for key in RENAMED for suffix in ("", "+")):
                listed += names if isinstance(names, list) else [names]
    return {old for renamed in RENAMED.values() for old in renamed if old in listed}


def _at(part: Any, *keys: str) -> Any:
    for key in keys:
        part = part.get(key) if isinstance(part, Mapping) else None
    return part


def load(family: str, settings: Mapping[str, Any]) -> tuple[Callable[..., Any], dict[str, Any]]:
    """Return the function and the options of a figure or table, whose ``kind`` may be an earlier name."""
    old = settings["kind"]
    if old not in RENAMED[f"{family}s"] or old in components.signatures(family):
        function, options = components.load(family, settings)
        return function, _with_one_baseline(function, options)
    function, options = components.load(
        family, {**settings, **IMPLIED.get(old, {}), "kind": RENAMED[f"{family}s"][old]}
    )
    return (partial(_accuracy_loss_auc, function) if old == "accuracy_loss_auc" else function), options


def _with_one_baseline(function: Callable[..., Any], options: dict[str, Any]) -> dict[str, Any]:
    """Unpack a single baseline for a function that declares ``baseline: str``. At 93484b3 it was no list."""
    declared = getattr(function, "__annotations__", {}).get("baseline")
    match options.get("baseline"):
        case [only] if declared in (str, "str"):
            return options | {"baseline": only}
    return options


def _accuracy_loss_auc(tabulate: Callable[..., Any], index: Any, root: Path, /, **options: Any) -> Any:
    """Compute ``accuracy_table`` with the columns of ``accuracy_loss_auc``, which called the metric test accuracy."""
    table, names = tabulate(index, root, **options), {"test": "accuracy"}
    # Looked up by name, because the hooks must not import the analysis, which imports them.
    settings = resolve_name("outagefl.compat.first_release.tables.old_setting_names")(index)
    tidy = table.tidy[LOSS_AUC_COLUMNS].replace({"metric": names, "setting": settings})
    return replace(table, tidy=tidy, shown=table.shown.rename(columns=names), marks=table.marks.rename(columns=names))


def advice(target: str) -> str:
    """Name the successor of a removed result, given as ``<study>/<experiment>`` or as a path in ``results/``."""
    parts = PurePosixPath(target).parts
    match parts:
        case ("results", _, study, name, *_) | (study, name) if WITHDRAWN_FROM.get(name) == study:
            kind = "experiments"
        case ("results", _, _, _, kind, file) | ("results", _, _, "theory" as kind, file):
            name = PurePosixPath(file).stem.removesuffix("_values")
        case _:
            return ""
    successor = WITHDRAWN.get(kind, {}).get(name)
    return f"{name!r} was removed; its successor is {successor} ({GUIDE})" if successor else ""
