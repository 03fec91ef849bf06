"""Check the layout of a paper's table against its study, before anything is trained."""

from collections.abc import Sequence
from itertools import product

from outagefl.errors import ConfigError, require_known
from outagefl.study.expand import StudyContent, analysis_of
from outagefl.study.formats.result import NamedResult
from outagefl.study.formats.result_table import EXPERIMENT, METHOD, TableLayout
from outagefl.study.margins import named_objectives
from outagefl.study.validation.declarations import declared_constant

OF_SOME_ENGINES = {"train": "train_accuracy", "age": "age"}  # a table's metric → the metric that runs must record

Grid = dict[str, list[str]]  # the levels that a table shows of one experiment, by factor, method and experiment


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
    where = f"{where}.table"
    grids = [_grid(result, study, experiment) for experiment in result.experiments]
    known = dict.fromkeys(name for grid in grids for name in grid)
    for key, names in layout.axes.items():
        require_known("factor", names, known, f"{where}.{key}")
    recorded = declared_constant("engine", study["engine"], "METRICS", ())
    for metric in layout.metrics:
        if metric in OF_SOME_ENGINES and OF_SOME_ENGINES[metric] not in recorded:
            raise ConfigError(
                f"{where}.metrics: {metric!r} (expected: a metric that the engine {study['engine']} records)"
            )
    if "rounds" in layout.metrics and any(named_objectives(study)):
        for name in result.experiments:
            if not analysis_of("", study, name).get("targets"):
                raise ConfigError(f"{where}.metrics: 'rounds' needs analysis.targets, since only accuracy has defaults")
    if layout.baseline:
        for grid in grids:
            _check_baseline(layout, grid, where)
    _require_placed(layout, grids, where)
    _check_published(layout, grids, where)


def _grid(result: NamedResult, study: StudyContent, experiment: str) -> Grid:
    declared = study["experiments"][experiment]
    grid = {EXPERIMENT: [experiment], METHOD: [method for method in declared["methods"] if result.shows({}, method)]}
    for factor, levels in declared.get("factors", {}).items():
        grid[factor] = [str(level) for level in levels]
        if shown := result.restrictions.get(factor):
            # A level that is a mapping has another name than its text, so it is found only in ``shown``.
            grid[factor] = [level for level in shown if level in grid[factor]] or shown
    return grid


def _check_baseline(layout: TableLayout, grid: Grid, where: str) -> None:
    require_known("method", [layout.baseline], grid[METHOD], f"{where}.baseline")
    if len(grid[METHOD]) == 1:
        raise ConfigError(f"{where}.baseline: {layout.baseline!r} is the only method; expected another to compare with")


def _combinations(layout: TableLayout, grids: Sequence[Grid], names: Sequence[str]) -> set[tuple[str, ...]]:
    """Return the combinations of the levels of some factors for which the table has values."""
    combinations: set[tuple[str, ...]] = set()
    for grid in grids:
        methods = [method for method in grid[METHOD] if not (layout.hides_baseline and method == layout.baseline)]
        levels = grid | {METHOD: methods}
        combinations.update(product(*(levels.get(name, [""]) for name in names)))
    return combinations


def _require_placed(layout: TableLayout, grids: Sequence[Grid], where: str) -> None:
    """Raise ConfigError for a factor whose levels would share a cell although the layout does not ask for that."""
    placed = [name for names in layout.axes.values() for name in names]
    for name in dict.fromkeys(name for grid in grids for name in grid if name not in placed):
        among = [grids] if name == EXPERIMENT else [[grid] for grid in grids]
        if any(len(_combinations(layout, each, [name])) > 1 for each in among):
            raise ConfigError(
                f"{where}: {name!r} has several levels but no place; expected it in rows, columns, mean_over or "
                "best_of, or a result that shows only one of its levels"
            )


def _check_published(layout: TableLayout, grids: Sequence[Grid], where: str) -> None:
    count = len(_combinations(layout, grids, [*layout.rows, *layout.columns]))
    for metric, values in layout.published.items():
        if isinstance(values, list) and len(values) != count:
            raise ConfigError(
                f"{where}.published.{metric}: {values} (expected: one number, or a list of {count}, one for each cell)"
            )
