"""Lay out a paper's table, with the published values beside ours. ``values`` computes the numbers."""

import math
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import ClassVar, Self

import pandas as pd

from outagefl.analysis.measurements.cells import Cells
from outagefl.analysis.measurements.coverage import Coverage, Setting
from outagefl.analysis.measurements.numbers import DASH, NEVER, NO_BREAK
from outagefl.analysis.measurements.runs import AREA, FINALS, level_names
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.measurements.searches import key_name
from outagefl.analysis.stats.comparisons import ALL
from outagefl.analysis.tables.engine.caption import caption, notes
from outagefl.analysis.tables.engine.grid import Levels, TableGrid
from outagefl.analysis.tables.engine.layout import marked, signed, spread
from outagefl.analysis.tables.engine.pooling import describe_levels
from outagefl.analysis.tables.engine.trained_part import Block, TrainedPart, trained_part
from outagefl.analysis.tables.engine.tuned import at_best_levels
from outagefl.analysis.tables.engine.values import BlockValues, Number, TableEntry, Value
from outagefl.analysis.tables.engine.writers import Grid, Table
from outagefl.analysis.wording.symbols import DIVERGED, READ
from outagefl.simulation.metric_info import MetricInfo
from outagefl.study.display import SEPARATOR, label, labels
from outagefl.study.formats.result import NamedResult
from outagefl.study.formats.result_table import GAINS, METHOD, TableBlock, TableLayout

NOT_TRAINED = "not trained"
OURS = "ours"
PAPER = "paper"
HEADINGS = {
    "train": "train",
    "test": "test",
    "loss": "loss",
    AREA: AREA,
    "age": "mean age",
    "closing_age": "mean age",
    "wins": "wins",
    "pairs": "pairs",
    "cells": "cells",
    "steps": "local steps",
    "gain": "gain",
    "gain_p10": "p10",
    "gain_q1": "least available",
    "gain_q2": "second quartile",
    "gain_q3": "third quartile",
    "gain_q4": "most available",
}
COUNTS = ("rounds", "wins", "pairs", "cells")  # whole numbers without a standard deviation
DIGITS = {"train": 1, "test": 1, "loss": 3, AREA: 0}
FIXED_DIGITS = {"age": 2, "closing_age": 2, "steps": 2, **dict.fromkeys(COUNTS, 0)}

Fields = defaultdict[str, dict[Levels, float | str | None]]  # of a CSV file, by column and row


@dataclass(frozen=True, kw_only=True)
class NamedTable(Table):
    """A paper's table. ``shown`` has only its trained part.

    Attributes:
        coverage: The settings and methods that it shows, and those that it lacks.
    """

    coverage: Coverage


def tabulate(result: NamedResult, cells: Cells) -> NamedTable:
    """Make a paper's table from its cells, trained or not.

    ``Table.tidy`` has the paper's rows, or only the trained ones if a method is added. Its first columns are ours and
    the paper's values. The standard deviations follow, and then the number of seeds and the state of each cell.

    Args:
        result: A result with a table, which has passed ``steps.checks.table_layout``.
        cells: The result's cells.

    Raises:
        DataError: If a run or the file of published values cannot be read.
    """
    layout = result.table
    if layout is None:
        raise ValueError(f"the result {result.title!r} has no table")
    grids = [TableGrid(block, at_best_levels(cells, block.tuned), result.methods) for block in layout.blocks]
    readers = [BlockValues(grid, cells) for grid in grids]
    sheets = [Sheet.of(Block(each.grid.layout, each.entries(), each.grid.columns), cells) for each in readers]
    whole = show(_tidy(sheets), layout, sheets, cells)
    if all(entry.trained == entry.cells for sheet in sheets for entry in sheet.entries):
        return NamedTable(**vars(whole), coverage=Coverage.of(cells))
    part = trained_part(readers, cells)
    if part.blocks:
        table = show(whole.tidy, layout, [Sheet.of(block, cells) for block in part.blocks], cells, part.pools)
        table = replace(table, full=Grid(whole.shown, whole.marks))
    else:
        table = _published_only(whole)
    return NamedTable(**vars(table), coverage=_shown_coverage(part, cells))


def _shown_coverage(part: TrainedPart, cells: Cells) -> Coverage:
    """Count a setting as trained only if a value comes from it. The runs of a baseline alone may give none."""
    coverage = Coverage.of(cells)
    shown = {coverage.setting(cell) for entry in part.entries for cell in entry.used}
    return replace(
        coverage, cells=[cell if coverage.setting(cell) in shown else cell.with_seeds(()) for cell in cells.cells]
    )


def _published_only(table: Table) -> Table:
    """Leave out our columns of a table without any value of ours, or empty them if the paper has none either."""
    is_published = table.shown.columns.get_level_values(-1) == PAPER
    if not is_published.any() or table.marks is None:
        return replace(table, shown=table.shown.map(lambda _: DASH))
    return replace(table, shown=table.shown.loc[:, is_published], marks=table.marks.loc[:, is_published])


@dataclass(frozen=True)
class _Item:
    """Our or the paper's side of one value: what one field of the table shows."""

    entry: TableEntry
    value: Value
    source: str
    heading: str
    digits: int
    is_best_of: bool  # whether the entry has the best of its cells, rather than their mean

    @property
    def content(self) -> Number | str | None:
        return self.value.ours if self.source == OURS else self.value.published

    @property
    def is_partial(self) -> bool:
        """Whether the content stands for only some of the entry's cells."""
        return self.value.is_partial or (self.source == OURS and self.entry.is_partial)

    @property
    def text(self) -> str:
        """The content for readers. A mean over only some of its settings is left out, since the others pool all."""
        entry, value = self.entry, self.value
        if self.source == PAPER:
            return self._formatted(value.published_for_all if value.is_partial else value.published)
        if isinstance(value.ours, str) and entry.is_partial:
            return f"{self._formatted(value.ours)} ({entry.trained} of {entry.cells} tried)"
        if entry.is_partial and not self.is_best_of:
            return f"{entry.trained + entry.left_out} of {entry.cells} trained"
        if value.is_partial and not self.is_best_of:
            return DASH
        return self._formatted(value.ours)

    def _formatted(self, content: Number | str | None) -> str:
        if content is None:
            return NOT_TRAINED if self.source == OURS else DASH
        if isinstance(content, str):
            text = label(content, self.value.name)
        elif math.isnan(content.mean):
            return DASH
        elif self.value.name == "rounds" and math.isinf(content.mean):
            text = NEVER
        elif self.value.name in GAINS:
            deviation = "" if math.isnan(content.sd) else f"{NO_BREAK}±{NO_BREAK}{content.sd:.{self.digits}f}"
            text = signed(content.mean, self.digits) + deviation
            if not math.isnan(content.low):
                low, high = (signed(end, self.digits).removeprefix("+") for end in (content.low, content.high))
                text += f"{NO_BREAK}[{low},{NO_BREAK}{high}]"
        else:
            text = spread(content.mean, content.sd, self.digits) + READ * bool(content.read_from)
        return text + DIVERGED * (self.source == OURS and self.entry.diverged)

    @property
    def plain(self) -> float | str | None:
        """The content for a CSV file, without its standard deviation."""
        if self.content is None:
            return NOT_TRAINED if self.source == OURS else None
        return (
            label(self.content, self.value.name) if isinstance(self.content, str) else self.rounded(self.content.mean)
        )

    def rounded(self, number: float) -> float:
        """Round a number as the table shows it."""
        return round(number, self.digits or None) if math.isfinite(number) else number


@dataclass(frozen=True)
class Sheet:
    """The entries of one block of a table, and their arrangement for readers and for a CSV file."""

    layout: TableBlock
    entries: Sequence[TableEntry]
    columns: Sequence[Levels]
    aided: Sequence[str]
    score: Score
    always_names_source: ClassVar[bool] = False  # whether a column says "ours" even if the paper has none beside it

    @classmethod
    def of(cls, block: Block, cells: Cells) -> Self:
        """Arrange a block of a table of these cells."""
        return cls(block.layout, block.entries, block.columns, cells.analysis.aided, cells.score)

    def with_rows(self, rows: Collection[Levels]) -> "Sheet":
        """Return the sheet with only these rows, and with only the columns that have runs."""
        columns = {entry.column for entry in self.entries if entry.trained}
        return replace(self, entries=[each for each in self.entries if each.row in rows and each.column in columns])

    def row_names(self) -> dict[Levels, Levels]:
        """Return the printed names of each row."""
        unnamed = (ALL if self.layout.mean_over else "",)
        return {entry.row: self._names(self.layout.rows, entry.row) or unnamed for entry in self.entries}

    def fields(self) -> Iterator[tuple[Levels, _Item, str]]:
        """Yield each item with its headings and its mark. The last heading tells ours from published values, if any."""
        published = {(item.entry.column, item.heading) for item in self._items if item.source == PAPER}
        for item, mark in zip(self._items, self._marks(), strict=True):
            source = item.source if self.always_names_source or (item.entry.column, item.heading) in published else ""
            yield (*self._column_names(item.entry), item.heading, source), item, mark

    def fill(self, values: Fields, spreads: Fields, states: Fields) -> None:
        """Add its columns to the three parts of a CSV file."""
        for item in self._items:
            entry, metric = item.entry, item.value.name
            name = self._csv_name(entry, item.heading, PAPER if item.source == PAPER else "")
            values[name][entry.row] = item.plain
            number = item.content if isinstance(item.content, Number) else Number()
            if self.layout.interval and metric in GAINS:
                spreads[f"{name} low"][entry.row] = item.rounded(number.low)
                spreads[f"{name} high"][entry.row] = item.rounded(number.high)
            elif metric not in (*COUNTS, "steps", *self.layout.best_of):
                spreads[f"{name} sd"][entry.row] = item.rounded(number.sd)
            if number.read_from:
                states[f"{name} read from"][entry.row] = number.read_from
            states[self._csv_name(entry, "seeds")][entry.row] = entry.seeds
            states[self._csv_name(entry, "state")][entry.row] = _state(entry)
            if entry.pooled:
                states[self._csv_name(entry, "pools only")][entry.row] = describe_levels(entry.pooled)

    @cached_property
    def _items(self) -> list[_Item]:
        """All fields, column by column. A column has the paper's side if any of its values is published."""
        ordered = sorted(self.entries, key=lambda entry: self.columns.index(entry.column))
        values = [(entry, value, self._heading(value)) for entry in ordered for value in entry.values]
        published = {(entry.column, heading) for entry, value, heading in values if value.published is not None}
        items = []
        for entry, value, heading in values:
            sources = (OURS, PAPER) if (entry.column, heading) in published else (OURS,)
            digits = self._digits(value.name)
            items += [_Item(entry, value, source, heading, digits, bool(self.layout.best_of)) for source in sources]
        return items

    def _digits(self, metric: str) -> int:
        """Return the decimals of a metric. Unless the layout gives them, a score has as many digits as an accuracy."""
        if metric == "loss":
            values = [value for entry in self.entries for value in entry.values]
            losses = [value.ours for value in values if value.name == metric]
            means = [each.mean for each in losses if isinstance(each, Number)]
            return loss_of(self.score, means).decimals(DIGITS[metric])
        if metric == AREA:
            return self.score.decimals(DIGITS[metric])
        is_given = "digits" in self.layout.model_fields_set
        return FIXED_DIGITS.get(metric, self.layout.digits if is_given else self.score.decimals(self.layout.digits))

    def _heading(self, value: Value) -> str:
        if value.name in self.layout.best_of:
            return f"best {key_name(value.name)}"
        if value.target is not None:
            return self.score.amount(value.target)
        if value.name == "closing_age" and "age" in self.layout.metrics:
            return "closing age"
        if value.name == "gain":
            return self.score.with_gain_unit("gain")
        return self.score.label if value.name == "test" and "train" not in self.layout.metrics else HEADINGS[value.name]

    @cached_property
    def _level_names(self) -> dict[str, dict[str, str]]:
        """The printed name of each level, by factor."""
        factors = [*self.layout.rows, *self.layout.columns]
        levels = pd.DataFrame([(*entry.row, *entry.column) for entry in self.entries], columns=factors)
        names = {}
        for factor in factors:
            present = levels.loc[levels[factor] != "", [factor]]
            names[factor] = dict(zip(present[factor], level_names(present, [factor]), strict=True))
        return names

    def _names(self, factors: Sequence[str], levels: Levels) -> Levels:
        return tuple(self._level_names[factor].get(level, "") for factor, level in zip(factors, levels, strict=True))

    def _column_names(self, entry: TableEntry) -> Levels:
        return (*filter(None, [self.layout.title]), *self._names(self.layout.columns, entry.column))

    def _csv_name(self, entry: TableEntry, *words: str) -> str:
        return " ".join(filter(None, [*self._column_names(entry), *words]))

    def _marks(self) -> list[str]:
        """Return the mark of each item. Methods are ranked only where every one of them has a value."""
        ranked = pd.DataFrame(list(self._ranked()), columns=["item", "rivals", "goodness"]).set_index("item")
        groups = ranked.groupby("rivals")["goodness"]
        size = groups.transform("size")
        complete = ranked[(size > 1) & (groups.transform("count") == size)]
        complete = complete[complete["goodness"] > -math.inf]
        complete = complete.groupby("rivals").filter(lambda rivals: not self._mixes_single_seeds(rivals.index))
        marks = marked(complete["goodness"].astype(float), [complete["rivals"]])
        return [marks.get(number, "") for number in range(len(self._items))]

    def _mixes_single_seeds(self, numbers: Iterable[int]) -> bool:
        """Return whether a single run stands against a mean over seeds among these items. It could win by luck."""
        items = [self._items[number] for number in numbers]
        seeds = {item.entry.seeds for item in items if item.source == OURS}
        return 1 in seeds and len(seeds) > 1

    def _ranked(self) -> Iterator[tuple[int, str, float]]:
        """Yield the number, the group of rivals and the goodness of each item that competes with other methods."""
        for number, item in enumerate(self._items):
            factors = [*self.layout.rows, *self.layout.columns]
            levels = dict(zip(factors, (*item.entry.row, *item.entry.column), strict=True))
            method = levels.pop(METHOD, None)
            if item.entry.is_added and item.content is None:
                continue
            if method and method not in self.aided and item.value.name in FINALS:
                is_final = not item.is_partial
                mean = item.rounded(item.content.mean) if isinstance(item.content, Number) and is_final else math.nan
                goodness = -mean if item.value.name == "loss" else self.score.sign * mean
                if item.source == OURS and item.entry.diverged and not self.score.counts_hits:
                    goodness = -math.inf
                yield number, repr((levels, item.heading, item.source)), goodness


def show(
    tidy: pd.DataFrame,
    layout: TableLayout,
    sheets: Sequence[Sheet],
    cells: Cells,
    pools: Sequence[Sequence[Setting]] = (),
) -> Table:
    """Format, mark and explain the sheets of a table. ``pools`` are as in ``TrainedPart``."""
    shown, marks = _shown_and_marks(sheets)
    blocks = [Block(sheet.layout, sheet.entries, sheet.columns) for sheet in sheets]
    is_marked = bool((marks != "").to_numpy().any())
    has_gaps = bool((shown == DASH).to_numpy().any())
    caveats = notes(layout, blocks, cells, is_marked=is_marked, has_gaps=has_gaps, is_regrouped=bool(pools))
    return Table(tidy, shown, caption(blocks, cells, pools), marks, list(caveats))


def loss_of(score: Score, values: Iterable[float]) -> Score:
    """Return the loss beside a score, sized so that it has four digits with ``DIGITS``, as a cross-entropy does."""
    loss = Score.of(MetricInfo("loss", "", higher_is_better=False), values)
    return replace(loss, shift=0 if score == ACCURACY else loss.shift - 1)


def _shown_and_marks(sheets: Sequence[Sheet]) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Return the table as text, and the marks of its best and second best methods."""
    fields = [field for sheet in sheets for field in sheet.fields()]
    has_published = any(item.source == PAPER for _, item, _ in fields)
    has_names = any(len(headings) > 2 for headings, _, _ in fields)
    texts: dict[Levels, dict[Levels, str]] = {}
    marks: dict[Levels, dict[Levels, str]] = {}
    for (*names, heading, source), item, mark in fields:
        above = [SEPARATOR.join(names)] if len(sheets) > 1 else names  # blocks may differ in their numbers of headings
        above = above if has_names else []
        column = (*above, heading, source) if has_published else (*above, heading)
        texts.setdefault(column, {})[item.entry.row] = item.text
        marks.setdefault(column, {})[item.entry.row] = mark
    rows = _row_names(sheets)
    return _frame(texts, rows, DASH), _frame(marks, rows, "")


def _row_names(sheets: Sequence[Sheet]) -> dict[Levels, Levels]:
    """Return the printed names of the rows of all sheets. Rows with the same outer levels stay together."""
    names: dict[Levels, Levels] = {}
    for sheet in sheets:
        names |= {row: name for row, name in sheet.row_names().items() if row not in names}
    blocks = list(dict.fromkeys(row[:-1] for row in names))
    ordered = sorted(names, key=lambda row: blocks.index(row[:-1]))
    return {row: names[row] for row in ordered}


def _tidy(sheets: Sequence[Sheet]) -> pd.DataFrame:
    """Return the table for a CSV file."""
    if any(entry.is_added and entry.trained for entry in sheets[0].entries):
        trained = {entry.row for sheet in sheets for entry in sheet.entries if entry.trained}
        sheets = [sheet.with_rows(trained) for sheet in sheets]
    levels, factors = list(sheets[0].row_names()), sheets[0].layout.rows
    parts: list[Fields] = [defaultdict(dict) for _ in range(3)]
    for sheet in sheets:
        sheet.fill(*parts)
    rows = pd.DataFrame(levels, columns=factors)
    for factor in factors:
        rows[factor] = rows[factor].map(labels(rows[factor], factor))
    fields = {name: by_row for part in parts for name, by_row in part.items()}
    columns = {name: [by_row.get(row) for row in levels] for name, by_row in fields.items()}
    return pd.concat([rows, pd.DataFrame(columns, dtype=object)], axis=1)


def _state(entry: TableEntry) -> str:
    if not entry.trained:
        return NOT_TRAINED
    state = f"{entry.trained + entry.left_out} of {entry.cells} trained" if entry.is_partial else "trained"
    if entry.left_out:
        state += f", {entry.left_out} left out"
    return f"{state}, diverged" if entry.diverged else state


def _frame(columns: dict[Levels, dict[Levels, str]], rows: dict[Levels, Levels], missing: str) -> pd.DataFrame:
    """Turn the fields of each column into a frame with one level of headings for each part of their keys."""
    fields = [[column.get(row, missing) for column in columns.values()] for row in rows]
    return pd.DataFrame(fields, _headings(list(rows.values())), _headings(list(columns)))


def _headings(keys: Sequence[Levels]) -> pd.Index:
    return pd.MultiIndex.from_tuples(keys) if len(keys[0]) > 1 else pd.Index([key[0] for key in keys])
