"""The numbers of a paper's table: ours and the published ones, at each crossing of a row and a column."""

import math
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from statistics import fmean

import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.measurements.closing_age import CLOSING_AGE, closing_age
from outagefl.analysis.measurements.fidelity import FullExperiment
from outagefl.analysis.measurements.published import published_for, read_published
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats.effects import t_interval
from outagefl.analysis.tables.engine.grid import Levels, Place, TableGrid, levels_of
from outagefl.analysis.tables.engine.pairs import compare
from outagefl.analysis.tables.engine.pooling import Pool, PooledLevel, pooled_levels, pools
from outagefl.analysis.tables.engine.tuned import is_tuned
from outagefl.study.expand import ExperimentRun, analysis_of
from outagefl.study.formats.result_table import EXPERIMENT, GAINS, METHOD, PAIRED, Numbers, row_name
from outagefl.study.validation.published_rows import READ_FROM

OTHERS = {"every": 1, "accuracy": [20, 40, 60, 80]}  # of data sets without targets: in every evaluated round
FEWEST_SEEDS = 3  # for an interval, as in ``effects.over_seeds``


@dataclass(frozen=True)
class Number:
    """A mean with its standard deviation over seeds or its 95 % interval. Each is NaN if there is none."""

    mean: float = math.nan
    sd: float = math.nan
    low: float = math.nan
    high: float = math.nan
    read_from: str = ""  # the figure, if a published value was read from one


@dataclass(frozen=True)
class Value:
    """One quantity of an entry, ours and the paper's.

    Attributes:
        name: The metric, or the factor whose best level this is.
        ours: Our number or level. None if its runs are not trained.
        published: The paper's number or level. None if it is not known.
        target: The score that the metric ``rounds`` refers to.
        is_partial: Whether ours comes from only some of the entry's cells. A published number is then of these too.
        published_for_all: The paper's number for all of the entry's cells, if ours is partial.
    """

    name: str
    ours: Number | str | None
    published: Number | str | None
    target: float | None = None
    is_partial: bool = False
    published_for_all: Number | None = None


@dataclass(frozen=True)
class TableEntry:
    """The crossing of a row and a column. It stands for several cells if the layout pools them or takes their best.

    Attributes:
        row: The level of each factor of the rows.
        column: The level of each factor of the columns.
        values: Its quantities, in the order in which they are shown.
        seeds: The number of seeds behind our values.
        trained: The number of its cells that are trained and not left out.
        cells: The number of all its cells.
        diverged: Whether training diverged in a run behind our values.
        is_added: Whether it belongs to a method that the paper's table lacks.
        left_out: The number of its trained cells that do not count, because another method lacks them.
        pooled: If it is partly trained, the levels of the pooled factors that our values come from.
        used: The cells behind our values.
    """

    row: Levels
    column: Levels
    values: Sequence[Value]
    seeds: int
    trained: int
    cells: int
    diverged: bool
    is_added: bool = False
    left_out: int = 0
    pooled: Sequence[PooledLevel] = ()
    used: Sequence[Cell] = ()

    @property
    def is_partial(self) -> bool:
        """Whether our values come from only some of its cells."""
        return 0 < self.trained < self.cells


def entries(grid: TableGrid, cells: Cells) -> list[TableEntry]:
    """Compute the entries of one block of a table, row by row.

    Raises:
        DataError: If a run or the file of published values cannot be read.
    """
    return BlockValues(grid, cells).entries()


def round_at_target(curve: pd.DataFrame, target: float, chance: float, score: Score = ACCURACY) -> float:
    """Return the first round at which a curve reaches a target, or 0 if guessing (``chance``) reaches it."""
    return 0.0 if score.reaches(chance, target) else runs.first_round(curve, target, score)


def _over_seeds(values: Iterable[dict[int, float]], *, with_interval: bool = False) -> Number:
    """Average the values of some cells, which are given by seed.

    Cells count equally, as in a published mean. The spread is that of each seed's mean over the cells, so it comes from
    the seeds that all cells have.
    """
    table = pd.DataFrame(list(filter(None, values)), dtype=float)
    mean, by_seed = float(table.mean(axis=1).mean()), table.dropna(axis=1).mean()
    if not with_interval:
        return Number(mean, float(by_seed.std()))
    if len(by_seed) < FEWEST_SEEDS:
        return Number(mean)
    low, high = t_interval(by_seed.to_numpy())
    return Number(mean, low=mean - (high - low) / 2, high=mean + (high - low) / 2)


def _at(stated: Numbers, position: int) -> float:
    return stated[position] if isinstance(stated, list) else stated


class BlockValues:
    """Reads the values of one block of a table from the runs and from the published values."""

    def __init__(self, grid: TableGrid, cells: Cells) -> None:
        self.grid = grid
        self._layout = grid.layout
        self._cells = cells

    def is_trained(self, cell: Cell) -> bool:
        """Return whether a cell has a seed to contribute."""
        return bool(self._seeds(cell))

    def entries(self) -> list[TableEntry]:
        """Compute the entry at each place, trained or not."""
        return list(map(self.entry, self.grid.places, pools(self.grid, self.is_trained)))

    def trained_entries(self, is_wanted: Callable[[Cell], bool] = lambda _: True) -> list[TableEntry]:
        """Compute entries from the wanted cells alone, at the places where all of these are trained.

        The best of some candidates is also given if only some of them are trained.
        """
        found = []
        for place in self.grid.places:
            wanted = list(filter(is_wanted, place.cells))
            trained = list(filter(self.is_trained, wanted))
            if trained and (len(trained) == len(wanted) or self._layout.best_of):
                narrowed = replace(place, cells=wanted, is_narrowed=len(wanted) < len(place.cells))
                found.append(self.entry(narrowed, Pool(trained)))
        return found

    def entry(self, place: Place, pool: Pool) -> TableEntry:
        """Compute the entry at one place."""
        layout, cells = self._layout, place.cells
        trained = list(self.grid.split(pool.cells, layout.best_of).values())
        used = trained[0] if len(trained) == 1 else max(trained, key=self._merit, default=[])
        is_partial = 0 < len(pool.cells) < len(cells)
        values = list(self._best_levels(cells, used))
        for metric in layout.metrics:
            if metric == "rounds":
                values += self._rounds(cells, used)
            else:
                values.append(self._value(metric, place, used, is_partial=is_partial))
        seeds = {seed for cell in used for seed in self._seeds(cell)}
        return TableEntry(
            row=place.row,
            column=place.column,
            values=values,
            seeds=len(seeds),
            trained=len(pool.cells),
            cells=len(cells),
            diverged=self._has_diverged(used),
            is_added=place.is_added,
            left_out=pool.left_out,
            pooled=pooled_levels(used, layout.mean_over) if is_partial else (),
            used=used,
        )

    def _value(self, metric: str, place: Place, used: Sequence[Cell], *, is_partial: bool) -> Value:
        """Compute a metric from the cells ``used``, and find the published value of exactly the cells behind it."""
        behind = [cell for cell in used if self._by_seed(cell, metric)] or used
        is_partial = is_partial or len(behind) < len(used)
        published = self._stated(metric, place) or self._derived(metric, place.cells)
        ours = self._ours(metric, behind)
        if not is_partial:
            return Value(metric, ours, published)
        unknown = Number() if published else None  # an empty number keeps the paper's column in the table
        of_behind = self._derived(metric, behind) or unknown
        return Value(metric, ours, of_behind, is_partial=True, published_for_all=published)

    # Our values

    def _seeds(self, cell: Cell) -> list[int]:
        """Return the seeds that a cell contributes. In a table of comparisons alone, these need a partner."""
        return list(self._gains(cell)) if self._layout.only_compares else [seed for seed, _ in cell.runs]

    def _merit(self, cells: Sequence[Cell]) -> float:
        """Return the number by which ``best_of`` chooses among trained candidates."""
        score = self._cells.score
        if not score.counts_hits and self._has_diverged(cells):
            return -math.inf
        if self._layout.only_compares:
            return _over_seeds(map(self._gains, cells)).mean
        return score.sign * _over_seeds(map(self._scores, cells)).mean

    def _has_diverged(self, cells: Sequence[Cell]) -> bool:
        return any(runs.diverged(self._cells.root / run) for cell in cells for _, run in cell.runs)

    def _scores(self, cell: Cell) -> dict[int, float]:
        return self._by_seed(cell, "test")

    def _gains(self, cell: Cell, metric: str = "gain") -> dict[int, float]:
        """Compare a cell with its baseline, for each seed that both have."""
        root, tail = self._cells.root, self._cells.analysis.tail
        baseline = self.grid.baseline(cell)
        partners = dict(baseline.runs if baseline else ())
        pairs = [(seed, root / run, root / partners[seed]) for seed, run in cell.runs if seed in partners]
        values = {seed: compare(metric, run, partner, tail) for seed, run, partner in pairs}
        return {seed: value for seed, value in values.items() if not math.isnan(value)}

    def _is_baseline(self, cell: Cell) -> bool:
        return cell.method == self._layout.baseline_of(levels_of(cell, self._layout.rows))

    def _by_seed(self, cell: Cell, metric: str) -> dict[int, float]:
        """Return a final value of each of a cell's runs that has recorded it. Counts such as wins are of the gain."""
        if metric in PAIRED:
            return self._gains(cell, metric if metric in (*GAINS, "steps") else "gain")
        if metric == CLOSING_AGE:
            return {seed: closing_age(self._cells.root / run) for seed, run in cell.runs}
        values = {}
        recorded = runs.FINALS.get(metric, metric)
        tail = self._cells.analysis.tail
        for seed, run in cell.runs:
            if runs.has_metric(self._cells.root / run, recorded):
                curve = runs.curve(self._cells.root / run, recorded)
                values[seed] = runs.area(curve) if metric == runs.AREA else runs.last_value(curve, tail)
        return values

    def _ours(self, metric: str, cells: Sequence[Cell]) -> Number | None:
        if not cells or (metric in PAIRED and not any(map(self._gains, cells))):
            return None
        values = [self._by_seed(cell, metric) for cell in cells]
        if metric == "steps":
            return Number(_over_seeds(values).mean)
        if metric in PAIRED and all(map(self._is_baseline, cells)):
            return Number()
        if metric in GAINS or metric not in PAIRED:
            return _over_seeds(values, with_interval=self._layout.interval and metric in GAINS)
        pairs = [gain for of_cell in values for gain in of_cell.values()]
        counted = [fmean(of_cell.values()) for of_cell in values] if metric == "cells" else pairs
        return Number(len(pairs) if metric == "pairs" else sum(gain > 0 for gain in counted))

    def _rounds(self, cells: Sequence[Cell], used: Sequence[Cell]) -> Iterator[Value]:
        """Yield the first round at each target. The study's file gives the targets, so no scale changes the columns."""
        analysis = analysis_of(self._cells.study, self._cells.settings, cells[0].experiment)
        targets = analysis.get("targets", {}).get(cells[0].spec["dataset"]["kind"], OTHERS)
        curve = self._sampled_accuracy(used, targets["every"]) if used else None
        score = self._cells.score
        chance = analysis.get("chance", score.possible[not score.higher_is_better])
        for target in targets["accuracy"]:
            ours = None if curve is None else Number(round_at_target(curve, target, chance, score))
            yield Value("rounds", ours, self._from_file("rounds", cells, target), target)

    def _sampled_accuracy(self, cells: Sequence[Cell], every: int) -> pd.DataFrame:
        """Return the mean score at the multiples of ``every``, or at all evaluations if a short run has none."""
        curve = runs.mean_accuracy(self._cells.index(cells), self._cells.root)
        sampled = runs.every_nth_round(curve, every)
        return curve if sampled.empty else sampled

    def _best_levels(self, cells: Sequence[Cell], used: Sequence[Cell]) -> Iterator[Value]:
        """Yield the level of each factor of ``best_of`` that is best in our runs, beside the paper's choice."""
        paper = next((cell for cell in cells if not cell.is_added and self._is_papers_choice(cell)), None)
        for name in self._layout.best_of:
            ours = levels_of(used[0], [name])[0] if used else None
            yield Value(name, ours, levels_of(paper, [name])[0] if paper else None)

    # The published values

    def _stated(self, metric: str, place: Place) -> Number | None:
        """Return the value that the layout states for all cells of a place together."""
        if place.is_added or place.is_narrowed:
            return None
        row = self._layout.published_rows.get(row_name(place.row), {})
        stated = {str(key): values for key, values in row.items()}
        if metric in stated:
            mean = _at(stated[metric], place.position_in_row)
            if metric != "gain" or not self._layout.interval:
                return Number(mean)
            low, high = (_at(stated.get(end, math.nan), place.position_in_row) for end in ("low", "high"))
            return Number(mean, low=low, high=high)
        if metric in self._layout.published and not (metric in PAIRED and all(map(self._is_baseline, place.cells))):
            return Number(_at(self._layout.published[metric], place.position))
        return None

    def _derived(self, metric: str, cells: Sequence[Cell]) -> Number | None:
        """Compute a value of some cells from the published values. None unless there is one for each."""
        if metric in ("train", "test", runs.AREA) and len(cells) == 1:
            return self._from_file(metric, cells)
        if metric not in ("train", "test", "gain", "cells") or len(self.grid.split(cells, self._layout.best_of)) > 1:
            return None
        values = []
        for cell in cells:
            number = self._published_gain(cell) if metric in PAIRED else self._from_file(metric, [cell])
            if number is None:
                return None
            values.append(number.mean)
        return Number(sum(value > 0 for value in values) if metric == "cells" else fmean(values))

    def _published_gain(self, cell: Cell) -> Number | None:
        baseline = self.grid.baseline(cell)
        if baseline is None or self._is_baseline(cell):
            return None
        own, other = (self._from_file("test", [each]) for each in (cell, baseline))
        return Number(self._cells.score.sign * (own.mean - other.mean)) if own and other else None

    def _from_file(self, metric: str, cells: Sequence[Cell], target: float | None = None) -> Number | None:
        """Look up a value among the published values. They describe single cells, never pooled or tuned ones."""
        if self._facts is None or len(cells) > 1 or is_tuned(cells[0], self._layout.tuned):
            return None
        facts = published_for(self._facts, cells[0].spec, cells[0].method)
        for row in facts.to_numpy():
            fact = dict(zip(facts, row, strict=True))
            if fact["metric"] == metric and target in (None, fact["target"]):
                return Number(fact["mean"], fact["sd"], read_from=fact.get(READ_FROM, ""))
        return None

    @cached_property
    def _facts(self) -> pd.DataFrame | None:
        path = self._cells.analysis.published
        # A copy holds plain objects in one array, whose rows are selected many times faster than columns of text.
        return read_published(path).astype(object).copy() if path else None

    def _is_papers_choice(self, cell: Cell) -> bool:
        return any(run.method == cell.method and run.spec == cell.spec for run in self._papers_choices)

    @cached_property
    def _papers_choices(self) -> list[ExperimentRun]:
        """The runs in which the factors of ``best_of`` have the values that the study gives them everywhere else."""
        settings, searched = self._cells.settings, self._layout.best_of
        if not searched or settings.get("own_settings") or {METHOD, EXPERIMENT}.intersection(searched):
            return []
        choices = []
        for name in dict.fromkeys(cell.experiment for cell in self._cells.cells):
            experiment = settings["experiments"][name]
            factors = {key: levels for key, levels in experiment.get("factors", {}).items() if key not in searched}
            unsearched = {**settings, "experiments": {name: {**experiment, "factors": factors}}}
            choices += FullExperiment(self._cells.study, name, unsearched).members
        return choices
