"""Lay out a partly trained table by the runs that exist.

Rows and columns without runs are left out. If a mean over settings lacks some of them, the table gets a block of rows
for each set of settings that was run. All values in a block pool the same settings, and so do the published ones.
"""

import math
from collections.abc import Collection, Hashable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import product

from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.measurements.coverage import Setting
from outagefl.analysis.tables.engine.grid import Levels, levels_of
from outagefl.analysis.tables.engine.values import BlockValues, Number, TableEntry, Value
from outagefl.analysis.wording.coverage import describe_pool
from outagefl.study.formats.result_table import EXPERIMENT, METHOD, TableBlock

POOL = "pooled settings"  # the factor whose levels name the blocks of rows
MOST_SINGLE = 3  # so many settings are shown one by one, and more are pooled
MOST_EMPTY = 0.25  # the share of empty places above which the columns' factors move to the rows
COUNTS = ("wins", "pairs", "cells")  # these say little about a few settings, and the CSV file has them


@dataclass(frozen=True)
class Block:
    """The entries of one block of a table, with the layout that names their rows and columns."""

    layout: TableBlock
    entries: Sequence[TableEntry]
    columns: Sequence[Levels]  # from left to right, including some without entries


@dataclass(frozen=True)
class TrainedPart:
    """What a partly trained table shows.

    Attributes:
        blocks: Its blocks of columns. There are none if no value has its runs.
        pools: The settings behind each block of rows. Empty if the values pool what the paper's do.
    """

    blocks: Sequence[Block]
    pools: Sequence[Sequence[Setting]] = ()

    @property
    def entries(self) -> list[TableEntry]:
        """The entries of all blocks."""
        return [entry for block in self.blocks for entry in block.entries]


def trained_part(readers: Sequence[BlockValues], cells: Cells) -> TrainedPart:
    """Return the trained part of a table, given the values of each of its blocks."""
    pooling = _Pooling(readers, cells)
    pools = pooling.pools() if pooling.is_partial else []
    if pools:
        blocks = [pooling.block(reader, pools) for reader in readers]
    else:
        blocks = [Block(reader.grid.layout, reader.trained_entries(), reader.grid.columns) for reader in readers]
    blocks = list(_with_telling_columns(blocks, is_regrouped=bool(pools)))
    if len(blocks) == 1 and _empty_share(blocks[0]) > MOST_EMPTY:
        blocks = [_columns_as_rows(blocks[0])]
    blocks = list(map(_with_gaps, blocks))
    return TrainedPart(_without_constant_rows(blocks, cells.factors), pools)


class _Pooling:
    """Finds the sets of settings that were run, among those over which some block of a table averages."""

    def __init__(self, readers: Sequence[BlockValues], cells: Cells) -> None:
        self._readers = readers
        pooled = [factor for reader in readers for factor in reader.grid.layout.mean_over]
        self._factors = list(dict.fromkeys(pooled))
        self._settings = list(dict.fromkeys(map(self._setting, cells.cells)))

    @property
    def is_partial(self) -> bool:
        """Whether some mean has runs for only a part of its settings."""
        return any(0 < share < 1 for share in self._trained_shares())

    def pools(self) -> list[list[Setting]]:
        """Return each set of settings in which some method was run, or the single settings if they are few."""
        found = [each for reader in self._readers for each in self._trained_settings(reader)]
        trained = set().union(*found)
        if len(trained) <= MOST_SINGLE and 1 not in self._trained_shares():
            return [[setting] for setting in self._settings if setting in trained]
        distinct = list(dict.fromkeys(map(frozenset, found)))
        distinct.sort(key=len, reverse=True)
        return [sorted(pool, key=self._settings.index) for pool in distinct]

    def block(self, reader: BlockValues, pools: Sequence[Sequence[Setting]]) -> Block:
        """Compute a block once for each pool. A factor that the pools' names tell needs no columns."""
        layout = reader.grid.layout
        is_kept = [not self._is_constant(factor, pools) for factor in layout.columns]
        entries = []
        for pool in pools:
            name = (describe_pool(pool, self._settings),) if len(pools) > 1 else ()
            for entry in reader.trained_entries(partial(self._is_in, pool)):
                entries.append(replace(entry, row=(*name, *entry.row), column=_kept(entry.column, is_kept)))
        rows = [POOL, *layout.rows] if len(pools) > 1 else layout.rows
        columns = list(_kept(layout.columns, is_kept))
        regrouped = layout.model_copy(update={"rows": rows, "columns": columns})
        return Block(regrouped, entries, [_kept(column, is_kept) for column in reader.grid.columns])

    def _setting(self, cell: Cell) -> Setting:
        levels = zip(self._factors, levels_of(cell, self._factors), strict=True)
        return tuple((factor, level) for factor, level in levels if level)

    def _is_in(self, pool: Collection[Setting], cell: Cell) -> bool:
        return self._setting(cell) in pool

    def _is_constant(self, factor: str, pools: Sequence[Sequence[Setting]]) -> bool:
        counts = [len({dict(setting).get(factor) for setting in pool}) for pool in pools]
        return factor in self._factors and max(counts) == 1

    def _trained_shares(self) -> Iterator[float]:
        """Yield the share of its settings that each mean has runs for."""
        for reader in self._readers:
            for place in reader.grid.places if reader.grid.layout.mean_over else ():
                trained = filter(reader.is_trained, place.cells)
                yield len(set(map(self._setting, trained))) / len(set(map(self._setting, place.cells)))

    def _trained_settings(self, reader: BlockValues) -> Collection[set[Setting]]:
        """Return the trained settings of each method, for each level of the factors that no block pools."""
        layout = reader.grid.layout
        others = [name for name in (*layout.rows, *layout.columns) if name not in (*self._factors, *layout.groups)]
        found: dict[Levels, set[Setting]] = {}
        for place in reader.grid.places:
            for cell in filter(reader.is_trained, place.cells):
                found.setdefault(levels_of(cell, [*others, METHOD]), set()).add(self._setting(cell))
        return found.values()


def _kept(names: Sequence[str], is_kept: Sequence[bool]) -> Levels:
    return tuple(name for name, keep in zip(names, is_kept, strict=True) if keep)


def _with_telling_columns(blocks: Sequence[Block], *, is_regrouped: bool) -> Iterator[Block]:
    """Leave out the values that are missing, and the columns that say nothing or repeat an earlier one."""
    seen: set[Hashable] = set()
    for block in blocks:
        columns: dict[Hashable, list[tuple[TableEntry, Value]]] = {}
        for entry in block.entries:
            for value in filter(_is_known, entry.values):
                columns.setdefault((entry.column, value.name, value.target), []).append((entry, value))
        telling = set()
        for key, fields in columns.items():
            source = _source(block.layout, fields)
            if source not in seen and not (is_regrouped and _is_minor(block.layout, fields)):
                telling.add(key)
            seen.add(source)
        trimmed = [_with_values(entry, telling) for entry in block.entries]
        entries = [entry for entry in trimmed if any(map(_is_known, entry.values))]
        if entries:
            yield replace(block, entries=entries)


def _is_known(value: Value) -> bool:
    return value.ours is not None and not (isinstance(value.ours, Number) and math.isnan(value.ours.mean))


def _source(layout: TableBlock, fields: Sequence[tuple[TableEntry, Value]]) -> Hashable:
    """Identify what a column is computed from."""
    _, value = fields[0]
    cells = set()
    for entry, _ in fields:
        for cell in entry.used:
            factors = [factor for factor in cell.levels if factor not in layout.groups]
            cells.add((entry.row, *levels_of(cell, [EXPERIMENT, METHOD, *factors])))
    return value.name, value.target, repr(layout.baseline), frozenset(cells)


def _is_minor(layout: TableBlock, fields: Sequence[tuple[TableEntry, Value]]) -> bool:
    """Return whether a column only counts the signs of a gain beside it, or says that all take equally many steps."""
    values = [value for _, value in fields]
    if values[0].name == "steps":
        return all(isinstance(value.ours, Number) and math.isclose(value.ours.mean, 1) for value in values)
    return values[0].name in COUNTS and "gain" in layout.metrics


def _with_values(entry: TableEntry, columns: Collection[Hashable]) -> TableEntry:
    """Keep an entry's values in these columns. A published value stays only beside one of ours."""
    values = []
    for value in entry.values:
        if (entry.column, value.name, value.target) not in columns:
            continue
        if not _is_known(value):
            values.append(_emptied(value))
        else:
            values.append(replace(value, published=None) if value.published == Number() else value)
    return replace(entry, values=values)


def _with_gaps(block: Block) -> Block:
    """Add empty entries where rows and columns cross without runs, so that the other methods are not ranked there."""
    rows = dict.fromkeys(entry.row for entry in block.entries)
    by_column = {entry.column: entry for entry in block.entries}
    filled = {(entry.row, entry.column) for entry in block.entries}
    gaps = []
    for row, column in product(rows, by_column):
        if (row, column) not in filled:
            values = list(map(_emptied, by_column[column].values))
            gaps.append(TableEntry(row, column, values, seeds=0, trained=0, cells=0, diverged=False))
    return replace(block, entries=[*block.entries, *gaps])


def _emptied(value: Value) -> Value:
    return Value(value.name, Number(), None, value.target)


def _without_constant_rows(blocks: Sequence[Block], factors: Collection[str]) -> Sequence[Block]:
    """Leave out of the rows' names each of these factors that has one level in all of them. The title names it."""
    rows = [entry.row for block in blocks for entry in block.entries]
    if not rows or not blocks[0].layout.rows:
        return blocks
    is_constant = [len(set(levels)) == 1 for levels in zip(*rows, strict=True)]
    pairs = zip(blocks[0].layout.rows, is_constant, strict=True)
    is_kept = [name not in factors or not constant for name, constant in pairs]
    if not any(is_kept):
        is_kept[-1] = True  # a row needs a name
    shortened = []
    for block in blocks:
        layout = block.layout.model_copy(update={"rows": list(_kept(block.layout.rows, is_kept))})
        entries = [replace(entry, row=_kept(entry.row, is_kept)) for entry in block.entries]
        shortened.append(Block(layout, entries, block.columns))
    return shortened


def _empty_share(block: Block) -> float:
    rows = {entry.row for entry in block.entries}
    columns = {entry.column for entry in block.entries}
    return 1 - len(block.entries) / (len(rows) * len(columns))


def _columns_as_rows(block: Block) -> Block:
    """Give each entry a row of its own, with the methods of one setting below each other."""
    factors = [*block.layout.rows, *block.layout.columns]
    order = sorted(range(len(factors)), key=lambda place: factors[place] == METHOD)
    by_setting: dict[Levels, list[TableEntry]] = {}
    for entry in block.entries:
        levels = (*entry.row, *entry.column)
        row = tuple(levels[place] for place in order)
        by_setting.setdefault(row[:-1], []).append(replace(entry, row=row, column=()))
    layout = block.layout.model_copy(update={"rows": [factors[place] for place in order], "columns": []})
    return Block(layout, [entry for entries in by_setting.values() for entry in entries], [()])
