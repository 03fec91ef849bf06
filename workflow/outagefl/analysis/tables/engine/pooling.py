"""Choose the cells that each place pools in the CSV file of a partly trained table.

Some settings are harder than others, so means over different settings could put methods in a false order. Partly
trained places that stand for the same settings therefore pool only those that all of them have, if there are any.
A fully trained place keeps all its cells, since its mean is the one that the paper reports.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from outagefl.analysis.measurements.cells import Cell
from outagefl.analysis.tables.engine.grid import Levels, TableGrid, levels_of
from outagefl.study.display import label, symbol


@dataclass(frozen=True)
class Pool:
    """The cells behind our values at one place.

    Attributes:
        cells: The trained cells that count.
        left_out: The number of further trained cells, which another method lacks.
    """

    cells: Sequence[Cell]
    left_out: int = 0


@dataclass(frozen=True)
class PooledLevel:
    """A level of a factor that a table averages over."""

    factor: str
    level: str


def pools(grid: TableGrid, is_trained: Callable[[Cell], bool]) -> list[Pool]:
    """Return the pool of each of a grid's places."""

    def settings(cells: Iterable[Cell]) -> frozenset[Levels]:
        return frozenset(map(grid.setting, cells))

    found = [Pool(list(filter(is_trained, place.cells))) for place in grid.places]
    rivals: dict[frozenset[Levels], list[int]] = {}
    for number, place in enumerate(grid.places):
        if 0 < len(found[number].cells) < len(place.cells):
            rivals.setdefault(settings(place.cells), []).append(number)
    for numbers in rivals.values():
        common = frozenset.intersection(*(settings(found[number].cells) for number in numbers))
        for number in numbers:
            trained = found[number].cells
            kept = [cell for cell in trained if grid.setting(cell) in common]
            found[number] = Pool(kept, len(trained) - len(kept)) if common else Pool(trained)
    return found


def pooled_levels(cells: Sequence[Cell], factors: Sequence[str]) -> list[PooledLevel]:
    """Return the levels that some cells have of these factors."""
    found = []
    for factor in factors:
        levels = [level for cell in cells for level in levels_of(cell, [factor])]
        found += [PooledLevel(factor, level) for level in levels if level]
    return found


def describe_levels(levels: Iterable[PooledLevel]) -> str:
    """List each level once, by factor, as in ``bursty 0.8, hetero 0.77 (availability); CIFAR-10 (task)``."""
    names: dict[str, list[str]] = {}
    for each in dict.fromkeys(levels):
        names.setdefault(each.factor, []).append(label(each.level, each.factor))
    return "; ".join(f"{', '.join(of_factor)} ({symbol(factor)})" for factor, of_factor in names.items())
