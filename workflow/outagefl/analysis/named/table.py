"""Lay out a paper's table, with the published values beside ours. ``table_values`` computes the numbers."""

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property

import pandas as pd

from outagefl.analysis.layout import marked, signed, spread
from outagefl.analysis.named.cells import Cells
from outagefl.analysis.named.table_caption import PARTIAL, caption
from outagefl.analysis.named.table_values import Entry, Levels, Number, Value, entries
from outagefl.analysis.runs import AREA, FINALS, level_names
from outagefl.analysis.score import Score
from outagefl.analysis.stats.comparisons import ALL
from outagefl.analysis.stats.searches import key_name
from outagefl.analysis.styles import label, labels
from outagefl.analysis.tables.accuracy_table import DIGITS, DIVERGED, loss_of
from outagefl.analysis.writers import DASH, NEVER, NO_BREAK, Table
from outagefl.study.formats.result import NamedResult
from outagefl.study.formats.result_table import METHOD, TableLayout

NOT_TRAINED = "not trained"
OURS = "ours"
PAPER = "paper"
HEADINGS = {
    "train": "train",
    "test": "test",
    "loss": "loss",
    AREA: AREA,
    "age": "mean age",
    "wins": "wins",
    "pairs": "pairs",
}
COUNTS = ("rounds", "wins", "pairs")  # whole numbers without a standard deviation
FIXED_DIGITS = {"age": 2, **dict.fromkeys(COUNTS, 0)}


def tabulate(result: NamedResult, cells: Cells) -> Table:
    """Make a paper's table from its cells, trained or not.

    ``Table.tidy`` has the table's rows too. Its first columns are ours and the paper's values. The standard deviations
    follow, and then the number of seeds and the state of each cell.

    Args:
        result: A result with a table, which has passed ``table_check.check``.
        cells: The result's cells.

    Raises:
        DataError: If a run or the file of published values cannot be read.
    """
    layout = result.table
    if layout is None:
        raise ValueError(f"the result {result.title!r} has no table")
    sheet = _Sheet(layout, entries(layout, cells), cells.analysis.aided, cells.score)
    shown, marks = sheet.shown_and_marks()
    is_marked = bool((marks != "").to_numpy().any())
    return Table(sheet.tidy(), shown, caption(layout, sheet.entries, cells, is_marked=is_marked), marks)


@dataclass(frozen=True)
class _Item:
    """Our or the paper's side of one value: what one field of the table shows."""

    entry: Entry
    value: Value
    source: str
    heading: str
    digits: int

    @property
    def content(self) -> Number | str | None:
        return self.value.ours if self.source == OURS else self.value.published

    @property
    def text(self) -> str:
        """The content for readers."""
        content = self.content
        if content is None:
            return NOT_TRAINED if self.source == OURS else DASH
        if isinstance(content, str):
            text = label(content, self.value.name)
        elif math.isnan(content.mean):
            return DASH
        elif self.value.name == "rounds" and math.isinf(content.mean):
            text = NEVER
        elif self.value.name == "gain":
            deviation = "" if math.isnan(content.sd) else f"{NO_BREAK}±{NO_BREAK}{content.sd:.{self.digits}f}"
            text = signed(content.mean, self.digits) + deviation
        else:
            text = spread(content.mean, content.sd, self.digits)
        if self.source == OURS:
            text += PARTIAL * self.entry.is_partial + DIVERGED * self.entry.diverged
        return text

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
class _Sheet:
    """The entries of a table, and their arrangement for readers and for a CSV file."""

    layout: TableLayout
    entries: Sequence[Entry]
    aided: Sequence[str]
    score: Score

    def shown_and_marks(self) -> tuple[pd.DataFrame, pd.DataFrame]:
        """Return the table as text, and the marks of its best and second best methods."""
        published = {(item.entry.column, item.heading) for item in self._items if item.source == PAPER}
        texts: dict[Levels, dict[Levels, str]] = {}
        marks: dict[Levels, dict[Levels, str]] = {}
        for item, mark in zip(self._items, self._marks(), strict=True):
            column = (*self._names(self.layout.columns, item.entry.column), item.heading)
            if published:  # a column without published values needs no heading that tells ours from them
                column += (item.source if (item.entry.column, item.heading) in published else "",)
            row = self._names(self.layout.rows, item.entry.row) or (ALL if self.layout.mean_over else "",)
            texts.setdefault(row, {})[column] = item.text
            marks.setdefault(row, {})[column] = mark
        return _frame(texts, DASH), _frame(marks, "")

    def tidy(self) -> pd.DataFrame:
        """Return the table for a CSV file."""
        values: dict[Levels, dict[str, float | str | None]] = {entry.row: {} for entry in self.entries}
        deviations: dict[Levels, dict[str, float]] = {row: {} for row in values}
        states: dict[Levels, dict[str, int | str]] = {row: {} for row in values}
        for item in self._items:
            name = self._csv_name(item.entry, item.heading, PAPER if item.source == PAPER else "")
            values[item.entry.row][name] = item.plain
            if item.value.name not in (*COUNTS, *self.layout.best_of):
                deviation = item.content.sd if isinstance(item.content, Number) else math.nan
                deviations[item.entry.row][f"{name} sd"] = item.rounded(deviation)
        for entry in self.entries:
            states[entry.row][self._csv_name(entry, "seeds")] = entry.seeds
            states[entry.row][self._csv_name(entry, "state")] = _state(entry)
        rows = pd.DataFrame(list(values), columns=self.layout.rows)
        for factor in self.layout.rows:
            rows[factor] = rows[factor].map(labels(rows[factor], factor))
        parts = [pd.DataFrame(list(part.values()), dtype=object) for part in (values, deviations, states)]
        return pd.concat([rows, *parts], axis=1)

    @cached_property
    def _items(self) -> list[_Item]:
        """All fields of the table, row by row. A column has the paper's side if any of its values is published."""
        values = [(entry, value, self._heading(value)) for entry in self.entries for value in entry.values]
        published = {(entry.column, heading) for entry, value, heading in values if value.published is not None}
        return [
            _Item(entry, value, source, heading, self._digits(value.name))
            for entry, value, heading in values
            for source in ((OURS, PAPER) if (entry.column, heading) in published else (OURS,))
        ]

    def _digits(self, metric: str) -> int:
        """Return the decimals of a metric. Unless the layout gives them, a score has as many digits as an accuracy."""
        if metric == "loss":
            losses = [value.ours for entry in self.entries for value in entry.values if value.name == metric]
            return loss_of(self.score, (each.mean for each in losses if isinstance(each, Number))).decimals(
                DIGITS[metric]
            )
        if metric == AREA:
            return self.score.decimals(DIGITS[metric])
        is_given = "digits" in self.layout.model_fields_set
        return FIXED_DIGITS.get(metric, self.layout.digits if is_given else self.score.decimals(self.layout.digits))

    def _heading(self, value: Value) -> str:
        if value.name in self.layout.best_of:
            return f"best {key_name(value.name)}"
        if value.target is not None:
            return self.score.amount(value.target)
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

    def _csv_name(self, entry: Entry, *words: str) -> str:
        return " ".join(filter(None, [*self._names(self.layout.columns, entry.column), *words]))

    def _marks(self) -> list[str]:
        """Return the mark of each item. Methods are ranked only where every one of them has a value."""
        ranked = pd.DataFrame(list(self._ranked()), columns=["item", "rivals", "goodness"]).set_index("item")
        groups = ranked.groupby("rivals")["goodness"]
        size = groups.transform("size")
        complete = ranked[(size > 1) & (groups.transform("count") == size)]
        complete = complete[complete["goodness"] > -math.inf]
        marks = marked(complete["goodness"].astype(float), [complete["rivals"]])
        return [marks.get(number, "") for number in range(len(self._items))]

    def _ranked(self) -> Iterator[tuple[int, str, float]]:
        """Yield the number, the group of rivals and the goodness of each item that competes with other methods."""
        for number, item in enumerate(self._items):
            factors = [*self.layout.rows, *self.layout.columns]
            levels = dict(zip(factors, (*item.entry.row, *item.entry.column), strict=True))
            method = levels.pop(METHOD, None)
            if method and method not in self.aided and item.value.name in FINALS:
                is_final = not (item.source == OURS and item.entry.is_partial)
                mean = item.rounded(item.content.mean) if isinstance(item.content, Number) and is_final else math.nan
                goodness = -mean if item.value.name == "loss" else self.score.sign * mean
                if item.source == OURS and item.entry.diverged and not self.score.counts_hits:
                    goodness = -math.inf
                yield number, repr((levels, item.heading, item.source)), goodness


def _state(entry: Entry) -> str:
    if not entry.trained:
        return NOT_TRAINED
    state = f"{entry.trained} of {entry.cells} trained" if entry.is_partial else "trained"
    return f"{state}, diverged" if entry.diverged else state


def _frame(rows: dict[Levels, dict[Levels, str]], missing: str) -> pd.DataFrame:
    """Turn the fields of each row into a frame with one level of headings for each part of their keys."""
    columns = list(dict.fromkeys(column for row in rows.values() for column in row))
    groups = list(dict.fromkeys(column[0] for column in columns))
    columns.sort(key=lambda column: groups.index(column[0]))
    fields = [[row.get(column, missing) for column in columns] for row in rows.values()]
    return pd.DataFrame(fields, _headings(list(rows)), _headings(columns))


def _headings(keys: Sequence[Levels]) -> pd.Index:
    return pd.MultiIndex.from_tuples(keys) if len(keys[0]) > 1 else pd.Index([key[0] for key in keys])
