"""Warnings about published values that calibration would skip: rows that match no run or a replaced table."""

import csv
import os
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Any

from outagefl import packaged
from outagefl.errors import unknown
from outagefl.study.expand import is_declared
from outagefl.study.formats.claim import PROTOCOL
from outagefl.study.resolve import dotted_keys

VALUE_COLUMNS = ("table", "method", "metric", "target", "mean", "sd")  # others but protocol are keys of a spec


def published_notes(name: str, study: Mapping[str, Any], specs: Iterable[Mapping[str, Any]]) -> Iterator[str]:
    """Yield a warning for each method, column or protocol of a study's published values that the study does not have.

    These are not errors, because a table may list more methods than a study implements.

    Args:
        name: The study's name.
        study: Its resolved settings.
        specs: The specs of its planned runs.
    """
    parts = (study, *study["experiments"].values())
    paths = dict.fromkeys(filter(None, (part.get("analysis", {}).get("published") for part in parts)))
    if "calibration" in study and not paths:
        yield f"{name}.calibration: has no effect without a table of published values under analysis.published"
    keys = {key for spec in specs for key in dotted_keys(spec)} if paths else set()
    for path in paths:
        rows = _read_rows(path)
        for method in dict.fromkeys(row.get("method") or "" for row in rows):
            if method and method not in study["methods"]:
                yield f"{path}: {unknown('method', method, study['methods'])}; its rows are compared with no run"
        for column in filter(None, rows[0] if rows and keys else ()):
            if column not in (*VALUE_COLUMNS, PROTOCOL, *keys) and not is_declared(column, study["engine"]):
                yield f"{path}: {unknown('column', column, keys)}; rows that fill it are compared with no run"
        yield from _protocol_notes(path, rows, study.get("presets", {}).get(PROTOCOL, {}))


def _protocol_notes(path: str, rows: list[dict[str, str]], protocols: Mapping[str, Any]) -> Iterator[str]:
    """Yield a warning if a table names an unknown protocol, or lacks the columns that tell protocols apart."""
    named = dict.fromkeys(filter(None, (row.get(PROTOCOL) for row in rows)))
    for name in named:
        if name not in protocols:
            yield f"{path}: {unknown('protocol', name, protocols)}"
    keys = dict.fromkeys(key for preset in protocols.values() for key in preset)
    if named and (missing := [key for key in keys if key not in rows[0]]):
        yield (
            f"{path}: names a protocol but has no column for {', '.join(missing)}, which the study's protocols set; "
            "its rows are also compared with runs of other protocols"
        )


def replacement_notes(name: str, study: Mapping[str, Any], full: Mapping[str, Any]) -> Iterator[str]:
    """Yield a warning for each experiment whose published values a scale or an override replaces or removes.

    Args:
        name: The study's name.
        study: Its resolved settings.
        full: The content of its own file.
    """
    for experiment, declared in study["experiments"].items():
        if declared.get("skip", False) or experiment not in full["experiments"]:
            continue
        own, used = (_published_path(each, experiment) for each in (full, study))
        if own and not used.endswith(own.lstrip("./")):  # a path in a study's folder now begins with that folder
            yield (
                f"{name}/{experiment}: is calibrated against {used or 'nothing'} instead of the study's own {own}, "
                "since a scale or an override changes analysis.published"
            )


def _published_path(study: Mapping[str, Any], experiment: str) -> str:
    analysis = study.get("analysis", {}) | study["experiments"][experiment].get("analysis", {})
    return os.path.normpath(analysis["published"]) if analysis.get("published") else ""


def _read_rows(path: str) -> list[dict[str, str]]:
    """Return the rows of a table, or no rows if it cannot be read. ``analysis.published`` reports that error.

    This does not use the reader in ``analysis.published``, which is in a later layer and needs pandas. These warnings
    are computed whenever a command plans its runs, and importing pandas would slow down each start.
    """
    with suppress(OSError, ValueError, csv.Error), open(packaged.find(path), encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))
    return []
