"""Place the cells of a named result in the panels of its figure."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import product

from outagefl.analysis.measurements.cells import Cell
from outagefl.study.formats.result_figure import EXPERIMENT, METHOD, METRIC, FigureLayout


@dataclass(frozen=True)
class Panel:
    """One panel of a figure.

    Attributes:
        levels: Its level of each name in the layout's rows and columns.
        metric: The metric on its y axis.
        cells: The cells that it is drawn from. Empty if the experiments lack this combination of levels.
    """

    levels: dict[str, str]
    metric: str
    cells: Sequence[Cell]


def level_of(cell: Cell, name: str) -> str:
    """Return a cell's method, its experiment or its level of a factor. Empty for a factor that its experiment lacks."""
    return {**cell.levels, METHOD: cell.method, EXPERIMENT: cell.experiment}.get(name, "")


def trained_part(layout: FigureLayout, cells: Sequence[Cell]) -> tuple[FigureLayout, list[Cell]]:
    """Leave out the rows, columns, lines and places on the x axis in which nothing is trained, unless that is all.

    Returns:
        The layout for the remaining cells, and those cells.
    """
    trained = [cell for cell in cells if _has_value(cell, layout, cells)]
    if not trained:
        return layout, list(cells)
    names = [name for placed in layout.places.values() for name in placed]

    def levels(cell: Cell) -> set[tuple[str, str]]:
        return {(name, level_of(cell, name)) for name in names}

    shown = {(METHOD, layout.baseline or "")}.union(*map(levels, trained))
    kept = [cell for cell in cells if levels(cell) <= shown]
    if all(cell.method in layout.in_every_panel for cell in trained):  # no method is left to name a panel
        rows = [name for name in layout.rows if name != METHOD]
        columns = [name for name in layout.columns if name != METHOD]
        layout = layout.model_copy(update={"rows": rows, "columns": columns, "in_every_panel": []})
    return layout, kept


def _has_value(cell: Cell, layout: FigureLayout, cells: Sequence[Cell]) -> bool:
    """Return whether a cell has runs to draw. A gain needs a run of the baseline with one of the same seeds."""
    if not layout.baseline:
        return bool(cell.runs)
    partners = [each for each in cells if each.method == layout.baseline and each.setting == cell.setting]
    return cell.method != layout.baseline and any(cell.seeds & each.seeds for each in partners)


def grid(layout: FigureLayout, cells: Sequence[Cell]) -> list[list[Panel]]:
    """Return the panels row by row, in the order of the cells, before rows are wrapped."""
    everywhere = [*layout.in_every_panel, layout.baseline]
    own = [cell for cell in cells if cell.method not in everywhere]
    drawn = [cell for cell in cells if cell.method != layout.baseline]

    def levels_in(cell: Cell, names: Sequence[str], metric: str) -> tuple[str, ...]:
        return tuple(metric if name == METRIC else level_of(cell, name) for name in names)

    def combinations(names: Sequence[str]) -> list[dict[str, str]]:
        placed = own if METHOD in names else drawn
        found = [levels_in(cell, names, metric) for metric, cell in product(layout.metrics, placed)]
        first = {(place, level): None for levels in found for place, level in enumerate(levels)}
        rank = {key: number for number, key in enumerate(first)}
        ordered = sorted(set(found), key=lambda levels: [rank[key] for key in enumerate(levels)])
        return [dict(zip(names, levels, strict=True)) for levels in ordered]

    def has_level(cell: Cell, name: str, level: str) -> bool:
        return name == METRIC or level_of(cell, name) == level or (name == METHOD and cell.method in everywhere)

    def has_levels(cell: Cell, levels: dict[str, str]) -> bool:
        return all(has_level(cell, name, level) for name, level in levels.items())

    def panel(levels: dict[str, str]) -> Panel:
        shown = [cell for cell in cells if has_levels(cell, levels)]
        return Panel(levels, levels.get(METRIC, layout.metrics[0]), shown)

    return [[panel(row | column) for column in combinations(layout.columns)] for row in combinations(layout.rows)]
