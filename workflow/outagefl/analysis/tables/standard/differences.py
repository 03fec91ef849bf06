"""Tabulate the paired differences between some methods of a named result and each of its other methods."""

import math
from collections.abc import Iterator, Sequence
from dataclasses import replace

import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.measurements.numbers import DASH, p_value
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.stats.comparisons import ALL, compare
from outagefl.analysis.stats.effects import holm
from outagefl.analysis.tables.engine.writers import Table
from outagefl.study.display import SEPARATOR, label

KEYS = ["method", "setting", "baseline"]
IN_UNIT = ["difference", "low", "high"]
COLUMNS = [*KEYS, *IN_UNIT, "wins", "n", "p_t", "p_t_holm"]


def tabulate_differences(methods: Sequence[str], cells: Cells) -> Table:
    """Compare each of these methods with every other one, in each setting where both are trained.

    The tests of one method in single settings are Holm-corrected together, and so are its tests over all settings.
    """
    untested = [pairs for method in methods for pairs in _families(method, cells)]
    families = [_tested(pairs, cells) for pairs in untested if len(pairs)]
    if not families:
        shown = pd.DataFrame({"difference": DASH}, index=list(map(label, methods)))
        return Table(pd.DataFrame(columns=COLUMNS), shown, "No pair of runs is trained yet.")
    tidy = pd.concat(families, ignore_index=True)
    return Table(tidy, _shown(tidy, cells.score), _caption(cells), notes=list(_notes(tidy, cells)))


def _families(method: str, cells: Cells) -> Iterator[pd.DataFrame]:
    """Yield a method's paired differences in each family of tests: over all settings, and in the single ones."""
    own = [cell for cell in cells.cells if cell.method == method]
    rows = []
    for cell, setting in _with_setting_names(own, cells):
        others = [other for other in cells.cells if other.setting == cell.setting and other.method != method]
        for other in others:
            partners = dict(other.runs)
            paired = cell.with_seeds(other.seeds).runs
            rows += [(method, setting, other.method, seed, run, partners[seed]) for seed, run in paired]
    pairs = pd.DataFrame(rows, columns=[*KEYS, "seed", "run", "partner"]).drop_duplicates([*KEYS, "seed"])
    pairs["value"] = [
        runs.gain(cells.root / run, cells.root / partner, cells.analysis.tail)
        for run, partner in zip(pairs["run"], pairs["partner"], strict=True)
    ]
    if (settings := pairs["setting"].nunique()) > 1:
        is_in_all = pairs.groupby(["baseline", "seed"])["setting"].transform("size") == settings
        yield pairs[is_in_all].assign(setting=ALL)
    yield pairs


def _with_setting_names(own: Sequence[Cell], cells: Cells) -> Iterator[tuple[Cell, str]]:
    """Name the setting of each cell of a method by the levels that vary, and by its experiment if that matters."""
    levels = {factor: {cell.levels.get(factor) for cell in own} for factor in cells.factors}
    varied = [factor for factor in cells.factors if len(levels[factor]) > 1]
    for cell in own:
        factors = [factor for factor in varied if factor in cell.levels]
        names = list(runs.level_names(pd.DataFrame([cell.levels]), factors)) if factors else []
        if not names or any(each.levels == cell.levels and each.spec != cell.spec for each in own):
            names.insert(0, label(cell.experiment, "experiment"))
        yield cell, SEPARATOR.join(names)


def _tested(pairs: pd.DataFrame, cells: Cells) -> pd.DataFrame:
    # As in ``comparisons``, the tests get values as large as percentages.
    size, score = cells.score.size, replace(cells.score, shift=0)
    rows = [
        {**dict(zip(KEYS, key, strict=True)), **compare(own, cells.analysis.equivalence_margin / size, score)}
        for key, own in pairs.assign(value=pairs["value"] / size).groupby(KEYS, sort=False)
    ]
    table = pd.DataFrame(rows)
    table[IN_UNIT] *= size
    return table.assign(p_t_holm=holm(table["p_t"]))[COLUMNS]


def _shown(tidy: pd.DataFrame, score: Score) -> pd.DataFrame:
    rows = {
        (row["setting"], f"{label(row['method'])} against {label(row['baseline'])}"): [
            score.signed(row["difference"]),
            DASH if math.isnan(row["low"]) else f"[{score.signed(row['low'])}, {score.signed(row['high'])}]",
            f"{row['wins']} of {row['n']}",
            p_value(row["p_t_holm"]),
        ]
        for row in tidy.to_dict("records")
    }
    headings = [score.with_gain_unit("gain"), "95 % interval", "pairs won", "p (Holm)"]
    return pd.DataFrame(list(rows.values()), pd.MultiIndex.from_tuples(list(rows)), headings)


def _caption(cells: Cells) -> str:
    return (
        f"Runs are paired by setting and seed, and scored by their test {cells.score.label} in the "
        f"{runs.last_rounds(cells.analysis.tail)}.{cells.score.gain_note}"
    )


def _notes(tidy: pd.DataFrame, cells: Cells) -> Iterator[str]:
    score = cells.score
    yield (
        "The p-values of the two-sided t-tests are Holm-corrected for all of a method's comparisons in single "
        "settings. The intervals are not corrected."
    )
    if ALL in set(tidy["setting"]):
        yield f"{ALL.capitalize()}: each seed's mean over the settings in this table, with a correction of its own."
    if diverged := runs.divergence_note(cells.index(), cells.root):
        yield f"Runs that diverged and are scored at {score.diverged_level} from then on: {diverged}."
