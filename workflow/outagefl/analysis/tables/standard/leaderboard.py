"""A leaderboard: the methods of a named result in each of its settings, in groups that the seeds cannot separate."""

from collections.abc import Iterator, Sequence
from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements import runs, spending
from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.stats.groups import groups
from outagefl.analysis.stats.ranking import score_of
from outagefl.analysis.tables.engine.writers import BOLD, Table
from outagefl.analysis.tables.standard.ranking import rank
from outagefl.analysis.wording import leaderboard as wording
from outagefl.analysis.wording.scores import describe_scoring
from outagefl.analysis.wording.spending import spending_columns
from outagefl.study import tuning
from outagefl.study.display import SEPARATOR, label

TEXTS = ("setting", "method", "label", "engine", "tuned", "edge")  # the columns that hold no numbers
# The columns of the table ``ranking`` that a leaderboard keeps, if its runs have them.
KEPT = (
    *("method", "label", "accuracy", "n", "difference", "low", "high"),
    *(*spending.METRICS, "server_bytes", "client_bytes"),
    *("tuned", "trials", "budget", "edge", "late_gain", "rising", "diverged"),
)


def leaderboard(cells: Cells) -> pd.DataFrame:
    """Return a row for each trained cell. The settings keep their order, and in each the best method comes first."""
    by_setting: dict[str, list[Cell]] = {}
    for cell in cells.cells:
        if cell.runs:
            by_setting.setdefault(_setting_name(cell, cells), []).append(cell)
    parts = [_rows_of_setting(name, own, cells) for name, own in by_setting.items()]
    return pd.concat(parts, ignore_index=True) if parts else pd.DataFrame(columns=TEXTS)


def _setting_name(cell: Cell, cells: Cells) -> str:
    names = [label(level, factor) for factor, level in cell.levels.items() if factor != tuning.FACTOR]
    has_several_experiments = any(other.experiment != cell.experiment for other in cells.cells)
    if has_several_experiments or not names:
        names.insert(0, label(cell.experiment, "experiment"))
    return SEPARATOR.join(names)


def _rows_of_setting(name: str, own: Sequence[Cell], cells: Cells) -> pd.DataFrame:
    index, tail = cells.index(own), cells.analysis.tail
    ranked = rank(index, cells.root, tail, cells.analysis.equivalence_margin, None)
    scores = runs.scores(index, cells.root, tail).pivot_table("value", "seed", "method")
    scores = scores[ranked["method"]]
    cell_of = {cell.method: cell for cell in own}
    rows = ranked.filter([*KEPT, *cells.score.columns])
    rows.insert(0, "setting", name)
    rows.insert(3, "engine", [cell_of[method].spec["engine"] for method in ranked["method"]])
    rows.insert(4, "group", groups(scores, cells.score).to_numpy())
    rows.insert(6, "sd", scores.std().to_numpy())
    return rows.assign(added=[cell_of[method].is_added for method in ranked["method"]])


def tabulate_leaderboard(cells: Cells) -> Table:
    """Return the table with a row for each method, and its score and group in each setting."""
    tidy = leaderboard(cells)
    if tidy.empty:
        methods = dict.fromkeys(label(cell.method) for cell in cells.cells)
        return Table(tidy, pd.DataFrame({"score": DASH}, index=list(methods)), "No run is trained yet.")
    shown = for_readers(tidy)
    scoring = describe_scoring(cell.spec for cell in cells.cells)
    caption = (
        f"{cells.score.title} of {scoring} over the {runs.last_rounds(cells.analysis.tail)}, as the mean of "
        f"{wording.count_seeds(tidy)}. {wording.GROUPS}"
    )
    return Table(tidy, shown, caption, first_groups(tidy, shown), list(_notes(tidy)))


def for_readers(tidy: pd.DataFrame) -> pd.DataFrame:
    """Return a leaderboard as text, with a block of rows for each engine and a column for each setting."""
    score = score_of(tidy)
    scores = zip(tidy["accuracy"], tidy["group"], strict=True)
    texts = [f"{score.number(value, 1)} ({group})" for value, group in scores]
    settings = list(tidy["setting"].unique())
    shown = tidy.assign(text=texts).pivot(index="method", columns="setting", values="text")[settings]
    in_first_setting = tidy.drop_duplicates("method").set_index("method")
    traffic = spending_columns(in_first_setting).filter(like="traffic")
    methods = _in_order(tidy)
    shown = shown.join(traffic).reindex(methods).fillna(DASH)
    names = [wording.row_name(in_first_setting.loc[method]) for method in methods]
    engines = in_first_setting.loc[methods, "engine"].map(wording.ENGINES)
    return shown.set_axis(pd.MultiIndex.from_arrays([list(engines), names])).rename_axis(columns=None)


def _in_order(tidy: pd.DataFrame) -> list[str]:
    """Order the methods by engine, and within an engine by their mean score over the settings."""
    merits = tidy.assign(merit=score_of(tidy).sign * tidy["accuracy"])
    means = merits.groupby(["engine", "method"], sort=False)["merit"].mean()
    best_first = means.sort_values(ascending=False, kind="stable").index
    methods: list[str] = []
    for wanted in wording.ENGINES:
        methods += [method for engine, method in best_first if engine == wanted]
    return methods


def first_groups(tidy: pd.DataFrame, shown: pd.DataFrame) -> pd.DataFrame:
    """Return the marks for a table from ``for_readers``, which make each engine's first group bold."""
    first_group = tidy.groupby(["setting", "engine"])["group"].transform("min")
    marked = tidy[tidy["group"] == first_group].assign(mark=BOLD)
    marks = marked.pivot(index="method", columns="setting", values="mark")
    in_place = marks.fillna("").reindex(index=_in_order(tidy), columns=shown.columns, fill_value="")
    return in_place.set_axis(shown.index)


def _notes(tidy: pd.DataFrame) -> Iterator[str]:
    yield "Bold: the first group of each engine." if tidy["engine"].nunique() > 1 else "Bold: the first group."
    if spending.BYTES in tidy:
        yield "Traffic is the total of a run in the first setting. The CSV file has it for all, with memory and tuning."
    yield from wording.caveats(tidy)


def read_leaderboard(file: Path) -> pd.DataFrame:
    """Read the CSV file of a leaderboard."""
    return runs.read_table(file, "a leaderboard", TEXTS, texts=TEXTS).fillna(dict.fromkeys(TEXTS, ""))
