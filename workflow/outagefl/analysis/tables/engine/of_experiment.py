"""Show an experiment's values as a named table does, with its settings in columns and in blocks of rows."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.tables.engine.grid import Levels
from outagefl.analysis.tables.engine.layout import places
from outagefl.analysis.tables.engine.named import Sheet, show
from outagefl.analysis.tables.engine.values import TableEntry, Value
from outagefl.analysis.tables.engine.writers import Table
from outagefl.conversion import as_model
from outagefl.study.formats.result_table import METHOD, TableLayout
from outagefl.study.settings import ExperimentAnalysis


@dataclass(frozen=True)
class ExperimentValue:
    """One value of a method in a setting, with the number of its seeds and whether one of its runs diverged."""

    setting: str
    method: str
    value: Value
    seeds: int
    diverged: bool = False


class _ExperimentSheet(Sheet):
    """A sheet with the headings by which programs look up the fields of an experiment's table."""

    always_names_source = True

    def _heading(self, value: Value) -> str:
        return value.name if value.target is None else super()._heading(value)

    def _names(self, factors: Sequence[str], levels: Levels) -> Levels:
        printed = zip(factors, levels, super()._names(factors, levels), strict=True)
        return tuple(name if factor == METHOD else level for factor, level, name in printed)


def show_experiment(
    tidy: pd.DataFrame, values: Sequence[ExperimentValue], index: pd.DataFrame, root: Path, **analysis: Any
) -> Table:
    """Format, mark and explain the values of an experiment.

    Args:
        tidy: The content of the table's CSV file, to which the name of the score is added.
        values: The values to show, in order.
        index: The runs of the experiment.
        root: The results folder.
        **analysis: The keys of the experiment's analysis that the table reads: ``tail``, and perhaps ``aided``.
    """
    placed = places(index)
    layout = TableLayout.model_validate(
        {
            "rows": ["block", METHOD] if placed["block"].any() else [METHOD],
            "columns": ["column"],
            "metrics": list(dict.fromkeys(each.value.name for each in values)),
        }
    )
    of_methods = []
    for method, own in index.groupby("method", sort=False):
        by_seed = list(zip(own["seed"], own["run"], strict=True))
        of_methods.append(Cell(experiment="", levels={}, method=str(method), spec={}, runs=by_seed))
    cells = Cells.without_study(as_model(ExperimentAnalysis, analysis), of_methods, Path(root))
    columns = [(name,) for name in placed["column"].unique()]
    sheet = _ExperimentSheet(layout, list(_entries(values, placed)), columns, cells.analysis.aided, cells.score)
    table = show(tidy.assign(**cells.score.columns), layout, [sheet], cells)
    if any(each.value.published for each in values):
        return replace(table, notes=[*table.notes, "The published values come from the full-size study."])
    return table


def _entries(values: Iterable[ExperimentValue], placed: pd.DataFrame) -> Iterator[TableEntry]:
    by_setting = {setting: (column, block) for setting, column, block in placed.to_numpy()}
    for each in values:
        column, block = by_setting[each.setting]
        row = (block, each.method) if block else (each.method,)
        yield TableEntry(row, (column,), [each.value], each.seeds, trained=1, cells=1, diverged=each.diverged)
