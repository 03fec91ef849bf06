"""Choose the bars of a figure of gains: those that have runs, each over the same settings as its neighbours."""

import math
from collections import Counter
from collections.abc import Iterator, Sequence
from copy import copy
from dataclasses import dataclass, replace

from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.tables.engine.grid import Levels, Place, TableGrid
from outagefl.analysis.tables.engine.tuned import at_best_levels
from outagefl.analysis.tables.engine.values import Number, TableEntry, entries
from outagefl.study.formats.result_figure import BarPanel


@dataclass(frozen=True)
class Bar:
    """One gain of a panel.

    Attributes:
        row: The level of its row, which is usually a method.
        column: The level of each factor of the panel's columns.
        metric: The kind of gain.
        ours: Our gain. Its mean is NaN if there is none.
        published: The paper's gain in the same settings. Its mean is NaN if none is known.
        cells: All cells that the paper pools in it. Only those behind our gain have runs.
        seeds: The number of seeds behind our gain.
        diverged: Whether training diverged in one of those runs.
    """

    row: str
    column: Levels
    metric: str
    ours: Number
    published: Number
    cells: Sequence[Cell]
    seeds: int
    diverged: bool

    @property
    def cluster(self) -> tuple[Levels, str]:
        """What it shares with the bars that stand beside it."""
        return self.column, self.metric

    @property
    def is_trained(self) -> bool:
        """Whether we have a gain."""
        return not math.isnan(self.ours.mean)

    @property
    def is_published(self) -> bool:
        """Whether the paper's gain is known."""
        return not math.isnan(self.published.mean)

    @property
    def trained_cells(self) -> list[Cell]:
        """The cells behind our gain."""
        return [cell for cell in self.cells if cell.runs]

    @property
    def is_partial(self) -> bool:
        """Whether our gain comes from only some of the settings that the paper pools."""
        return 0 < len(self.trained_cells) < len(self.cells)


@dataclass(frozen=True)
class PanelBars:
    """The bars of one panel.

    Attributes:
        layout: The panel's layout.
        columns: The levels of each of the paper's columns, from left to right.
        bars: The bars, row by row.
        left_out: The trained cells that are in no bar, because another bar of their cluster lacks their setting.
    """

    layout: BarPanel
    columns: Sequence[Levels]
    bars: Sequence[Bar]
    left_out: Sequence[Cell] = ()


def trained_bars(layout: BarPanel, cells: Cells, methods: Sequence[str] | None) -> PanelBars:
    """Return the bars for which we have a gain. Those of one cluster pool the same settings."""
    grid = TableGrid(layout, at_best_levels(cells, layout.tuned), methods)
    paired = [_with_runs(place, {grid.setting(cell) for cell in _paired(grid, place)}, grid) for place in grid.places]
    narrowed = copy(grid)
    narrowed.places = [_with_runs(place, _pooled(place, paired, grid, layout), grid) for place in paired]
    left_out = []
    for before, after in zip(paired, narrowed.places, strict=True):
        left_out += [cell for cell, kept in zip(before.cells, after.cells, strict=True) if cell.runs and not kept.runs]
    return PanelBars(layout, grid.columns, [bar for bar in _bars(narrowed, cells) if bar.is_trained], left_out)


def published_bars(layout: BarPanel, cells: Cells, methods: Sequence[str] | None) -> PanelBars:
    """Return all the bars of the paper, without any gain of ours."""
    untrained = replace(cells, cells=[replace(cell, runs=()) for cell in cells.cells])
    grid = TableGrid(layout, at_best_levels(untrained, layout.tuned), methods)
    return PanelBars(layout, grid.columns, list(_bars(grid, untrained)))


def _paired(grid: TableGrid, place: Place) -> Iterator[Cell]:
    """Yield the cells that share a seed with their baseline."""
    for cell in place.cells:
        baseline = grid.baseline(cell)
        if baseline and cell.seeds & baseline.seeds:
            yield cell


def _with_runs(place: Place, settings: set[Levels], grid: TableGrid) -> Place:
    """Return a place in which only the cells of these settings have runs."""
    cells = [cell if grid.setting(cell) in settings else replace(cell, runs=()) for cell in place.cells]
    return replace(place, cells=cells)


def _pooled(place: Place, places: Sequence[Place], grid: TableGrid, layout: BarPanel) -> set[Levels]:
    """Return the settings that a place pools: those that all bars of its cluster have.

    If they have none in common, the largest group of bars that has one is kept. The dashed line narrows no bar.
    """

    def trained(each: Place) -> list[Levels]:
        return [grid.setting(cell) for cell in each.cells if cell.runs]

    cluster = [each for each in places if each.column == place.column and trained(each)]
    if all(len(trained(each)) == len(each.cells) for each in cluster):
        return set(trained(place))
    of_bars = [trained(each) for each in cluster if each.row[0] != layout.line] or [trained(place)]
    counts = Counter(setting for settings in of_bars for setting in settings)
    commonest = max(counts, key=counts.__getitem__, default=None)
    kept = [settings for settings in of_bars if commonest in settings]
    shared = set(counts).intersection(*kept)
    return shared if shared <= set(trained(place)) else set()


def _bars(grid: TableGrid, cells: Cells) -> Iterator[Bar]:
    for place, entry in zip(grid.places, entries(grid, cells), strict=True):
        yield from _bars_of_entry(entry, place)


def _bars_of_entry(entry: TableEntry, place: Place) -> Iterator[Bar]:
    for value in entry.values:
        ours = value.ours if isinstance(value.ours, Number) else Number()
        published = value.published if isinstance(value.published, Number) else Number()
        yield Bar(entry.row[0], entry.column, value.name, ours, published, place.cells, entry.seeds, entry.diverged)
