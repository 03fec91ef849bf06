"""Place the cells of a named result in the rows and columns of a table. No run is read here."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import product

from outagefl.analysis.measurements.cells import Cell
from outagefl.study.formats.result_table import EXPERIMENT, METHOD, TableBlock

Levels = tuple[str, ...]


@dataclass(frozen=True)
class Place:
    """The crossing of a row and a column.

    Attributes:
        row: The level of each factor of the rows.
        column: The level of each factor of the columns.
        cells: Its cells. There are several if the layout pools them or takes their best.
        position: Its number in the table, counted row by row from 0. The places of added methods do not count.
        position_in_row: Its number in its row.
        is_narrowed: Whether it has only some of the layout's cells, so that the values stated there are not about it.
    """

    row: Levels
    column: Levels
    cells: Sequence[Cell]
    position: int
    position_in_row: int
    is_narrowed: bool = False

    @property
    def is_added(self) -> bool:
        """Whether it belongs to an added method, so that the layout's published values are not about it."""
        return any(cell.is_added for cell in self.cells)


def levels_of(cell: Cell, names: Iterable[str]) -> Levels:
    """Return a cell's levels of some factors. Method and experiment count as factors, and a missing one is empty."""
    levels = {**cell.levels, METHOD: cell.method, EXPERIMENT: cell.experiment}
    return tuple(levels.get(name, "") for name in names)


def names_in_groups(cell: Cell, layout: TableBlock) -> set[str]:
    """Return the names by which a layout's groups can include a cell."""
    return {cell.method, *cell.levels.values(), *([cell.experiment] if EXPERIMENT in layout.mean_over else [])}


class TableGrid:
    """The cells of one block of a table, in their places and with their baselines.

    Args:
        layout: The block's layout. If it has no place for ``experiment``, the result's experiments count as one.
        cells: The result's cells. Of those that differ only in ``tuned`` factors, one is kept: see ``tuned``.
        methods: The result's methods, if it orders them.

    Attributes:
        layout: The block's layout.
        places: The places that have cells, row by row.
        columns: The levels of each column, from left to right.
    """

    def __init__(self, layout: TableBlock, cells: Sequence[Cell], methods: Sequence[str] | None = None) -> None:
        self.layout = layout
        factors = dict.fromkeys(factor for cell in cells for factor in cell.levels)
        self._setting = [factor for factor in factors if factor not in layout.tuned]
        self._orders = {name: list(groups) for name, groups in layout.groups.items()}
        if EXPERIMENT in layout.placed:
            self._setting.append(EXPERIMENT)
        self._orders[METHOD] = list(layout.methods or methods or [])
        self._cells: dict[Levels, Cell] = {}
        for cell in cells:
            key = levels_of(cell, [*self._setting, METHOD])
            self._cells[key] = max(self._cells.get(key, cell), cell, key=lambda each: len(each.runs))
        grouped = [each for cell in self._cells.values() for each in self._in_groups(cell)]
        shown = [cell for cell in grouped if self._is_shown(cell)]
        self.columns = list(self.split(shown, layout.columns))
        self.places: list[Place] = []
        position = 0
        for row, of_row in self.split(shown, layout.rows).items():
            by_column = self.split(of_row, layout.columns)
            first = position
            for column in filter(by_column.__contains__, self.columns):
                place = Place(row, column, by_column[column], position, position - first)
                self.places.append(place)
                if not place.is_added:
                    position += 1

    def split(self, cells: Sequence[Cell], names: Sequence[str]) -> dict[Levels, list[Cell]]:
        """Split cells by their levels of some factors. The first factor varies slowest, and levels keep their order."""
        parts: dict[Levels, list[Cell]] = {}
        for cell in cells:
            parts.setdefault(levels_of(cell, names), []).append(cell)
        orders = [
            [*self._orders.get(name, []), *(levels[number] for levels in parts)] for number, name in enumerate(names)
        ]

        def ranks(levels: Levels) -> list[int]:
            return [order.index(level) for order, level in zip(orders, levels, strict=True)]

        return {levels: parts[levels] for levels in sorted(parts, key=ranks)}

    def setting(self, cell: Cell) -> Levels:
        """Return a cell's levels without its method, and without those of which each method takes its best."""
        return levels_of(cell, [name for name in self._setting if name not in self.layout.best_of])

    def baseline(self, cell: Cell) -> Cell | None:
        """Return the cell that a placed cell is compared with: its row's baseline in the same setting."""
        return self._cells.get((*levels_of(cell, self._setting), self._baseline_method(cell)))

    def _baseline_method(self, cell: Cell) -> str:
        return self.layout.baseline_of(levels_of(cell, self.layout.rows))

    def _is_shown(self, cell: Cell) -> bool:
        if self.layout.methods and cell.method not in self.layout.methods:
            return False
        return not (self.layout.hides_baseline and cell.method == self._baseline_method(cell))

    def _in_groups(self, cell: Cell) -> Iterator[Cell]:
        """Yield a copy of a cell for each combination of groups that it belongs to, with these as further levels."""
        own = names_in_groups(cell, self.layout)
        memberships = []
        for factor, groups in self.layout.groups.items():
            memberships.append([(factor, group) for group, members in groups.items() if own.intersection(members)])
        for combination in product(*memberships):
            yield replace(cell, levels=cell.levels | dict(combination))
