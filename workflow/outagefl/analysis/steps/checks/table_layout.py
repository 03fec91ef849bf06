"""Check the layout of a paper's table against its study, before anything is trained."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import product

from outagefl.analysis.measurements.cells import Cell
from outagefl.analysis.tables.engine.grid import TableGrid, levels_of, names_in_groups
from outagefl.errors import ConfigError, require_known
from outagefl.study.engines import engines_of
from outagefl.study.expand import StudyContent, analysis_of, level_label, shown_methods
from outagefl.study.formats.result import NamedResult
from outagefl.study.formats.result_table import BY_CLIENT, EXPERIMENT, METHOD, Numbers, TableBlock, row_name
from outagefl.study.margins import named_objectives
from outagefl.study.validation.declarations import declared_constant

# A table's metric → the metric that runs must record.
OF_SOME_ENGINES = {"train": "train_accuracy", "age": "age", "closing_age": "closing_age"}
OF_GOSSIP = (*BY_CLIENT, "steps")


def check(result: NamedResult, study: StudyContent, where: str) -> None:
    """Raise ConfigError if a table's layout does not suit its experiments, which must exist.

    Args:
        result: A result with a table.
        study: The content of the study's file.
        where: The result's place in the configuration.
    """
    layout = result.table
    if layout is None:
        return
    first = checked_grid(layout, result, study, f"{where}.table")
    rows = [row_name(place.row) for place in first.places]
    headings = {(layout.title, column) for column in first.columns}
    for number, block in enumerate(layout.beside):
        key = f"{where}.table.beside[{number}]"
        grid = checked_grid(block, result, study, key)
        require_known("row", (row_name(place.row) for place in grid.places), rows, f"{key}.rows")
        own = {(block.title, column) for column in grid.columns}
        if own & headings:
            raise ConfigError(f"{key}.title: {block.title!r} (expected: one that tells its columns from earlier ones)")
        headings |= own


def checked_grid(layout: TableBlock, result: NamedResult, study: StudyContent, where: str) -> TableGrid:
    """Check one block of a table, or one panel of bars, and return its grid. The cells have no specs."""
    cells = list(_declared_cells(result, study))
    factors = [*dict.fromkeys(factor for cell in cells for factor in cell.levels), METHOD]
    _check_names(layout, cells, factors, where)
    _check_metrics(layout, result, study, where)
    grid = TableGrid(layout, cells, result.methods)
    if layout.baseline:
        _check_baselines(grid, cells, where)
    if not grid.places:
        raise ConfigError(f"{where}: shows nothing; expected methods, levels and groups that have a cell in common")
    if EXPERIMENT not in layout.placed and not _can_be_joined(result, study):
        raise _no_place(EXPERIMENT, where)
    for place in grid.places:
        for alike in grid.split(place.cells, layout.placed).values():
            for name in factors:
                if len({levels_of(cell, [name]) for cell in alike}) > 1:
                    raise _no_place(name, where)
    _check_published(grid, where)
    return grid


def _declared_cells(result: NamedResult, study: StudyContent) -> Iterator[Cell]:
    """Yield a result's cells without resolving their specs, which would take far longer than the check."""
    for name in result.experiments:
        declared = study["experiments"][name]
        factors = declared.get("factors", {})
        for combination in product(*factors.values()):
            levels = dict(zip(factors, map(level_label, combination), strict=True))
            yield from (Cell(name, levels, each, {}) for each in declared["methods"] if result.shows(levels, each))


def _check_names(layout: TableBlock, cells: Sequence[Cell], factors: Sequence[str], where: str) -> None:
    for key, names in layout.axes.items():
        require_known("factor", names, [EXPERIMENT, *factors, *layout.groups], f"{where}.{key}")
    require_known("method", layout.methods or [], {cell.method for cell in cells}, f"{where}.methods")
    for name, groups in layout.groups.items():
        if name in (EXPERIMENT, *factors):
            raise ConfigError(f"{where}.groups: {name!r} (expected: a name that no factor has)")
        levels = {level for cell in cells for level in names_in_groups(cell, layout)}
        for group, members in groups.items():
            require_known("method or level", members, levels, f"{where}.groups.{name}.{group}")


def _check_metrics(layout: TableBlock, result: NamedResult, study: StudyContent, where: str) -> None:
    methods = [*(layout.methods or shown_methods(result, study["experiments"]))]
    if isinstance(layout.baseline, dict):
        methods += layout.baseline.values()
    elif layout.baseline:
        methods.append(layout.baseline)
    for engine, metric in product(engines_of(study, dict.fromkeys(methods)), layout.metrics):
        recorded = declared_constant("engine", engine, "METRICS", ())
        is_missing = metric in OF_SOME_ENGINES and OF_SOME_ENGINES[metric] not in recorded
        if is_missing or (metric in OF_GOSSIP and engine != "gossip"):
            raise ConfigError(f"{where}.metrics: {metric!r} (expected: a metric that the engine {engine} records)")
    if "rounds" in layout.metrics and any(named_objectives(study)):
        for name in result.experiments:
            if not analysis_of("", study, name).get("targets"):
                raise ConfigError(f"{where}.metrics: 'rounds' needs analysis.targets, since only accuracy has defaults")


def _check_baselines(grid: TableGrid, cells: Sequence[Cell], where: str) -> None:
    baseline, methods = grid.layout.baseline, {cell.method for cell in cells}
    where = f"{where}.baseline"
    if isinstance(baseline, dict):
        require_known("row", baseline, [row_name(place.row) for place in grid.places], where)
    elif methods == {baseline}:
        raise ConfigError(f"{where}: {baseline!r} is the only method; expected another to compare with")
    for place in grid.places:
        if not (method := grid.layout.baseline_of(place.row)):
            raise ConfigError(f"{where}: {row_name(place.row)!r} is missing (expected: a method for every row)")
        require_known("method", [method], methods, where)
        for cell in place.cells:
            if grid.baseline(cell) is None:
                raise ConfigError(f"{where}: {method!r} (expected: a method of the experiment {cell.experiment} too)")


def _can_be_joined(result: NamedResult, study: StudyContent) -> bool:
    """Return whether a result's experiments have the same setting and factors, so that levels identify a cell."""
    experiments = [study["experiments"][name] for name in result.experiments]
    frames = [(each.get("setting", {}), set(each.get("factors", {}))) for each in experiments]
    return all(frame == frames[0] for frame in frames)


def _no_place(name: str, where: str) -> ConfigError:
    return ConfigError(
        f"{where}: {name!r} has several levels but no place; expected it in rows, columns, mean_over or "
        "best_of, or a result that shows only one of its levels"
    )


def _check_published(grid: TableGrid, where: str) -> None:
    layout = grid.layout
    _check_lengths(layout.published, len(grid.places), f"{where}.published")
    counts = Counter(row_name(place.row) for place in grid.places)
    # Blocks may share their published rows, so the baseline's row and other metrics are ignored.
    rows = [row for row in layout.published_rows if row != layout.baseline]
    require_known("row", rows, counts, f"{where}.published_rows")
    shown = [*layout.metrics, *(["low", "high"] if layout.interval else [])]
    for row, count in counts.items():
        stated = {str(key): each for key, each in layout.published_rows.get(row, {}).items() if key in shown}
        _check_lengths(stated, count, f"{where}.published_rows.{row}")


def _check_lengths(stated: Mapping[str, Numbers], count: int, where: str) -> None:
    for metric, values in stated.items():
        if isinstance(values, list) and len(values) != count:
            raise ConfigError(
                f"{where}.{metric}: {values} (expected: one number, or a list of {count}, one for each cell)"
            )
