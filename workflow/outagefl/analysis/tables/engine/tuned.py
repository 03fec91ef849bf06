"""Give each method of a table the levels of the layout's ``tuned`` factors at which it scores best."""

import math
from collections.abc import Iterable, Iterator, Sequence
from statistics import fmean

from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.tables.engine.grid import Levels, levels_of


def is_tuned(cell: Cell, factors: Sequence[str]) -> bool:
    """Return whether a cell's experiment varies one of the tuned factors."""
    return any(levels_of(cell, factors))


def at_best_levels(cells: Cells, factors: Sequence[str]) -> list[Cell]:
    """Keep the cells with the best levels of some factors, chosen for each experiment, method and data set.

    A run counts only if its setting and seed are trained at all levels. Otherwise a level could win through easier
    settings, or because it is the only one that another experiment has trained.
    """
    kept = []
    searches: dict[Levels, dict[Levels, list[Cell]]] = {}
    for cell in cells.cells:
        if is_tuned(cell, factors):
            search = searches.setdefault((cell.experiment, cell.method, cell.spec["dataset"]["kind"]), {})
            search.setdefault(levels_of(cell, factors), []).append(cell)
        else:
            kept.append(cell)
    for search in searches.values():
        # An experiment is a product of factors, so all levels list the same settings in the same order.
        by_setting = map(_with_shared_seeds, zip(*search.values(), strict=True))
        kept += max(zip(*by_setting, strict=True), key=lambda candidate: _merit(candidate, cells))
    order = list(dict.fromkeys(cell.experiment for cell in cells.cells))
    return sorted(kept, key=lambda cell: order.index(cell.experiment))


def _with_shared_seeds(rivals: Sequence[Cell]) -> Iterator[Cell]:
    shared = set.intersection(*(cell.seeds for cell in rivals))
    return (cell.with_seeds(shared) for cell in rivals)


def _merit(candidate: Iterable[Cell], cells: Cells) -> float:
    """Return the mean final test score of some cells, with the sign that makes more better."""
    folders = [cells.root / run for cell in candidate for _, run in cell.runs]
    if not folders or (not cells.score.counts_hits and any(map(runs.diverged, folders))):
        return -math.inf
    curves = (runs.curve(folder, runs.FINALS["test"]) for folder in folders)
    return cells.score.sign * fmean(runs.last_value(curve, cells.analysis.tail) for curve in curves)
