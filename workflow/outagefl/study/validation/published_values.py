"""Warnings about published values that calibration would skip: rows that match no run or a replaced table.

These are not errors, because a table may list more methods and settings than a study implements.
"""

import os
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import partial
from itertools import permutations, product
from pathlib import Path
from typing import Any

from outagefl import packaged
from outagefl.errors import ConfigError, unknown
from outagefl.study.config import load, read_study
from outagefl.study.engines import engines_of
from outagefl.study.expand import ExperimentRun, StudyContent, experiment_runs, is_declared
from outagefl.study.folders import StudyLocator
from outagefl.study.formats.claim import PROTOCOL
from outagefl.study.resolve import NORMALISATION, dotted_keys
from outagefl.study.settings import Settings
from outagefl.study.styles import packaged_studies
from outagefl.study.validation.published_rows import READ_FROM, REMARKS, RunValues, TextTable, format_lines

# All other columns of these tables, except protocol, are keys of a spec.
VALUE_COLUMNS = ("table", "method", "metric", "target", "mean", "sd")
CURVE_COLUMNS = ("figure", "method", "time", "time_error", "accuracy")
TABLES = {"published": VALUE_COLUMNS, "curves": CURVE_COLUMNS}  # by the key of an analysis that names the file

Setting = tuple[tuple[str, str], ...]  # the dotted keys that a row fills, each with its text


def published_warnings(settings: Settings, folder: Path) -> list[str]:
    """Return the ``published_notes`` of all studies. They do not depend on which runs are selected.

    Args:
        settings: The resolved configuration.
        folder: The configuration folder, normally ``config/``.
    """
    warnings: list[str] = []
    for name, study in settings.study_settings.items():
        warnings += published_notes(name, study.content, other_sizes=partial(_sizes_of, name, settings, folder))
    return list(dict.fromkeys(warnings))


def published_notes(
    name: str,
    study: StudyContent,
    specs: Iterable[Mapping[str, Any]] = (),
    other_sizes: Callable[[], Iterable[StudyContent]] = tuple,
) -> Iterator[str]:
    """Yield a warning for each row and column of a study's published values and curves that describes no run.

    Rows that come with outagefl are not checked, also where the user has copied their table.

    Args:
        name: The study's name.
        study: Its resolved settings.
        specs: Further specs, whose keys are valid columns too.
        other_sizes: Gives the study at its other sizes. They are read only as long as some row matches no run.
    """
    analyses = [part.get("analysis", {}) for part in (study, *study["experiments"].values())]
    # A scale may have removed the experiments that a packaged study calibrates, which is no mistake.
    is_whole = packaged_studies().get(name, study)["experiments"].keys() <= study["experiments"].keys()
    if is_whole and "calibration" in study and not _has_published_values(study):
        yield f"{name}.calibration: has no effect without a table of published values under analysis.published"
    keys = {key for spec in specs for key in dotted_keys(spec)}
    for key, own_columns in TABLES.items():
        for path in dict.fromkeys(filter(None, (analysis.get(key) for analysis in analyses))):
            table = TextTable.read(packaged.find(path))
            if table.header and not table.cells:
                yield f"{path}: has no row below its header, so no run is compared with it"
            is_shipped = packaged.find(path).resolve().parent == (packaged.CONFIG / "published").resolve()
            if not is_shipped and (rows := _own_rows(table, os.path.basename(path))):
                columns = [column for column in table.header if column not in (*own_columns, *REMARKS)]
                sizes = (each for get in (lambda: [study], other_sizes) for each in get())
                problems = (
                    *_layout_problems(table),
                    *_unmatched(rows, columns, name, sizes, keys),
                    *(_value_problems(table, study) if key == "published" else ()),
                    *_protocol_problems(table, study.get("presets", {}).get(PROTOCOL, {})),
                )
                yield from (f"{path}: {problem}" for problem in problems)


def _has_published_values(study: StudyContent) -> bool:
    """Return whether a table of published values is named by the study or by an experiment that is not skipped."""
    planned = [each for each in study["experiments"].values() if not each.get("skip", False)]
    return any(part.get("analysis", {}).get("published") for part in (study, *planned))


def _sizes_of(name: str, settings: Settings, folder: Path) -> Iterator[StudyContent]:
    """Yield a study at full size with its skipped experiments, then at each scale without and with the overrides."""
    locator = StudyLocator.of(settings.content, folder)
    full = read_study(locator.study(name))
    yield {**full, "experiments": {key: {**each, "skip": False} for key, each in full["experiments"].items()}}
    main = {key: value for key, value in settings.content.items() if key in ("device", "plugins", "local", "offline")}
    own = (settings.overrides or {}).get(name)
    for overrides, scale in product([{}, {name: own}] if own else [{}], locator.scales):
        with suppress(ConfigError):  # an override may suit only some scales
            resolved = load({**main, "studies": [name], "scale": scale, "overrides": overrides}, folder)
            yield resolved["study_settings"][name]


def _runs_of(name: str, study: StudyContent, methods: Collection[str]) -> Iterator[ExperimentRun]:
    """Yield the untuned runs of some methods. Others are expanded only if an experiment is invalid without them."""
    for experiment, declared in study["experiments"].items():
        wanted = [method for method in declared["methods"] if method in methods]
        if declared.get("skip", False) or not wanted:
            continue
        whole = {key: value for key, value in declared.items() if key != "tune"}
        own_settings = {key: value for key, value in whole.get("method_settings", {}).items() if key in wanted}
        for version in ({**whole, "methods": wanted, "method_settings": own_settings}, whole):
            with suppress(ConfigError):  # a study may be incomplete without its scale; planning reports real mistakes
                yield from experiment_runs(name, {**study, "experiments": {experiment: version}}, experiment)
                break


def _own_rows(table: TextTable, name: str) -> dict[int, dict[str, str]]:
    """Return the rows by line, without those that the packaged table of the same name has too."""
    shipped = {frozenset(row.items()) for row in TextTable.read(packaged.CONFIG / "published" / name).rows.values()}
    return {line: row for line, row in table.rows.items() if frozenset(row.items()) not in shipped}


def _layout_problems(table: TextTable) -> Iterator[str]:
    """Describe the columns that occur twice, and the cells that belong to no column."""
    for column in dict.fromkeys(filter(None, table.header)):
        if table.header.count(column) > 1:
            yield f"the column {column!r} occurs more than once; rows that fill it again are compared with no run"
    if lines := [line for line, cells in table.cells.items() if len(cells) > len(table.header)]:
        yield f"{format_lines(lines)}: more cells than the {len(table.header)} columns; put texts with commas in quotes"


def _value_problems(table: TextTable, study: StudyContent) -> Iterator[str]:
    """Describe targets that are not read, rows that contradict each other, and a table without any baseline."""
    rows = table.rows
    if lines := [line for line, row in rows.items() if "target" in row and row.get("metric") != "rounds"]:
        yield f"{format_lines(lines)}: target is read only for the metric rounds; a published score belongs under mean"
    by_method: dict[str, dict[int, set[tuple[str, str]]]] = {}
    for line, row in rows.items():
        conditions = {
            (column, text) for column, text in row.items() if column not in ("table", "mean", "sd", READ_FROM)
        }
        by_method.setdefault(row.get("method", ""), {})[line] = conditions
    for of_method in by_method.values():
        for general, special in permutations(of_method, 2):
            if of_method[general] < of_method[special] and rows[general].get("mean") != rows[special].get("mean"):
                yield f"line {general} also fits the runs of line {special}, with another mean; fill its empty settings"
    baselines = (study.get("calibration") or {}).get("baselines", [])
    if baselines and by_method.keys() <= set(study["methods"]) - set(baselines):
        yield f"has no row for any of calibration.baselines ({', '.join(baselines)}), so it calibrates nothing"


def _unmatched(
    rows: Mapping[int, Mapping[str, str]],
    columns: list[str],
    name: str,
    sizes: Iterable[StudyContent],
    further_keys: Iterable[str],
) -> Iterator[str]:
    """Describe why rows match no run. Rows with the same cause share a description.

    Args:
        rows: The filled cells of each row, by line.
        columns: The columns that are meant as keys of a spec.
        name: The study's name.
        sizes: The study at each of its sizes.
        further_keys: Valid columns beside the keys of its runs.
    """
    left: dict[tuple[str, Setting], list[int]] = {}  # the lines by method and setting, which a curve's points share
    for line, row in rows.items():
        setting = tuple((column, row[column]) for column in columns if column in row)
        left.setdefault((row.get("method", ""), setting), []).append(line)
    values = RunValues(columns)
    keys = set(further_keys)
    declared: set[str] = set()
    for study in sizes:
        declared.update(study["methods"])
        keys.update(column for column in columns for engine in engines_of(study) if is_declared(column, engine))
        for run in _runs_of(name, study, {method for method, _ in left}):
            values.add(run)
            keys.update(dotted_keys(run.spec))
        left = {each: lines for each, lines in left.items() if not values.matches(each[0], dict(each[1]))}
        if not left:
            return
    causes: dict[str, list[int]] = {}
    for (method, setting), lines in left.items():
        if method in values.methods:
            found = [unknown("column", column, keys, list_valid=False) for column, _ in setting if column not in keys]
            found += values.mismatches(method, {column: text for column, text in setting if column in keys})
        elif method in declared:
            found = [f"no experiment runs the method {method!r}"]
        else:
            found = [unknown("method", method, declared)]
        for cause in found:
            causes.setdefault(cause, []).extend(lines)
    for cause, lines in causes.items():
        yield f"{format_lines(sorted(lines))} {'are' if len(lines) > 1 else 'is'} not used: {cause}"


def _protocol_problems(table: TextTable, protocols: Mapping[str, Any]) -> Iterator[str]:
    """Describe the unknown protocols of a table, and the columns that it lacks to tell protocols apart."""
    named: dict[str, list[int]] = {}
    for line, row in table.rows.items():
        if PROTOCOL in row:
            named.setdefault(row[PROTOCOL], []).append(line)
    for name, lines in named.items():
        if name not in protocols:
            yield f"{format_lines(lines)}: {unknown('protocol', name, protocols)}"
    keys = dict.fromkeys(key for preset in protocols.values() for key in preset)
    keys.pop(NORMALISATION, None)  # it shifts all methods alike, so the values stay beside runs with another one
    if named and (missing := [key for key in keys if key not in table.header]):
        yield (
            f"names a protocol but has no column for {', '.join(missing)}, which the study's protocols set; "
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
