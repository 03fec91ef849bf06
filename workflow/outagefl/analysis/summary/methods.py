"""The methods of one experiment, ranked by final accuracy, from its stored comparisons."""

from collections.abc import Hashable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis import runs
from outagefl.analysis.layout import signed
from outagefl.analysis.stats.comparisons import ALL, SIGNIFICANT, UNRESOLVED, decision_label
from outagefl.analysis.stats.effects import POINTS
from outagefl.analysis.styles import counted, labels
from outagefl.analysis.writers import NO_BREAK
from outagefl.errors import DataError
from outagefl.study import tuning

MOST_SETTINGS = 4  # with more, the table shows the means over all settings
MOST_BASELINES = 3  # more would not fit a line
_COLUMNS = ("baseline", "setting", "method", "mean", "difference", "low", "high")  # written by all releases


@dataclass(frozen=True)
class Row:
    """A method's line of the table, as text. It has a difference and its test's decision for each baseline."""

    method: str
    accuracy: str
    differences: tuple[str, ...]

    @property
    def cells(self) -> tuple[str, ...]:
        """The texts of all columns."""
        return (self.method, self.accuracy, *self.differences)


@dataclass(frozen=True)
class RankedMethods:
    """An experiment's methods, the best first.

    Attributes:
        title: The experiment's title with its number of seeds.
        headings: The headings of the columns of a ``Row``.
        settings: The rows of each setting that is shown.
        overall: The rows of the means over all settings. If methods were tuned, they are the tuned ones.
        averaged: The number of settings that ``overall`` is the mean of.
        notes: The caveats of the table, as sentences.
    """

    title: str
    headings: tuple[str, ...]
    settings: dict[str, list[Row]]
    overall: list[Row]
    averaged: int
    notes: list[str]

    @property
    def names_settings(self) -> bool:
        """Whether the table must say which setting its rows belong to."""
        return len(self.settings) > 1 or any(setting.startswith(ALL) for setting in self.settings)


def has_comparisons(folder: Path) -> bool:
    """Return whether an experiment's folder has the files that ``read_methods`` needs."""
    return (folder / "runs.csv").is_file() and (folder / "comparisons.csv").is_file()


def read_methods(folder: Path, title: str) -> RankedMethods:
    """Rank the methods of the experiment in ``results/<scale>/<study>/<experiment>`` against its baselines.

    Raises:
        DataError: The comparisons or the index of runs are missing or damaged.
    """
    index = runs.read_index(folder / "runs.csv")
    table = runs.read_table(folder / "comparisons.csv", "a table of comparisons", _COLUMNS, texts=_COLUMNS[:3])
    if table.empty:
        raise DataError(f"{folder / 'comparisons.csv'}: has no rows; delete it and start the workflow again")
    all_baselines = table["baseline"].unique()
    baselines = all_baselines[:MOST_BASELINES]
    table = table[table["baseline"].isin(baselines)].fillna({"setting": ""})
    names = labels(table["method"].unique())
    rows = {str(setting): _ranked_rows(own, names) for setting, own in table.groupby("setting", sort=False)}
    single = [setting for setting in rows if not setting.startswith(ALL)]
    pooled = [setting for setting in rows if setting.startswith(ALL)] or single
    tuned = [setting for setting in pooled if setting.endswith(f" {tuning.TUNED}")]
    shown = single if len(single) <= MOST_SETTINGS else pooled
    decisions = set(table.loc[table["setting"].isin(shown)].get("decision", []))
    is_inconclusive = UNRESOLVED in decisions and decisions.isdisjoint(SIGNIFICANT)
    notes = ["No difference is significant."] if is_inconclusive else []
    if len(all_baselines) > MOST_BASELINES:
        notes.append(f"{len(baselines)} of {len(all_baselines)} baselines are shown; comparisons.csv has all.")
    return RankedMethods(
        f"{title}, {counted(str(index['seed'].nunique()), 'seeds')}",
        ("method", "accuracy (%)", *(f"points over {names[name]} [95{NO_BREAK}%{NO_BREAK}CI]" for name in baselines)),
        {setting: rows[setting] for setting in shown},
        rows[(tuned or pooled)[-1]],
        len(single) // len(pooled),
        notes + _notes(index, folder.parents[2]),
    )


def _ranked_rows(comparisons: pd.DataFrame, names: dict[str, str]) -> list[Row]:
    ranked = comparisons.sort_values("mean", ascending=False, kind="stable")
    return [
        Row(
            names[str(method)],
            f"{own['mean'].iloc[0]:.1f}",
            tuple(map(_difference, own.sort_index().to_dict("records"))),
        )
        for method, own in ranked.groupby("method", sort=False)
    ]


def _difference(comparison: Mapping[Hashable, Any]) -> str:
    if comparison["method"] == comparison["baseline"]:
        return "baseline"
    parts = [signed(comparison["difference"])]
    if POINTS[0] < comparison["low"] <= comparison["high"] < POINTS[1]:
        parts.append(f"[{signed(comparison['low'])},{NO_BREAK}{signed(comparison['high'])}]")
    if isinstance(decision := comparison.get("decision"), str):  # the first release stored none
        parts.append(decision_label(decision))
    return " ".join(parts)


def _notes(index: pd.DataFrame, root: Path) -> list[str]:
    notes = []
    with suppress(DataError, OSError):  # a kept report has no runs beside it
        if diverged := runs.divergence_note(index, root):
            notes.append(f"Runs that diverged, and are scored at chance level from then on: {diverged}.")
    if tuning.FACTOR not in index and index["method"].nunique() > 1:
        notes.append("The methods were not tuned equally, so a difference may come from their learning rates.")
    return notes
