"""The methods of one experiment, ranked by final accuracy, from its stored comparisons."""

import math
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

import pandas as pd

from outagefl.analysis import runs
from outagefl.analysis.layout import signed
from outagefl.analysis.stats.comparisons import ALL
from outagefl.analysis.stats.effects import POINTS
from outagefl.analysis.styles import counted, label, labels
from outagefl.analysis.writers import NO_BREAK
from outagefl.errors import DataError
from outagefl.study import tuning

MOST_SETTINGS = 4  # with more, the table shows the means over all settings
_COLUMNS = ("baseline", "setting", "method", "mean", "difference", "low", "high")  # written by all releases
_DECISIONS = {"unresolved": "undecided"}


@dataclass(frozen=True)
class Row:
    """A method's line of the table, as text."""

    method: str
    accuracy: str
    difference: str
    decision: str


@dataclass(frozen=True)
class RankedMethods:
    """An experiment's methods, the best first.

    Attributes:
        title: The experiment's title with its number of seeds.
        headings: The headings of the columns of a ``Row``.
        settings: The rows of each setting that is shown.
        overall: The rows of the means over all settings. If methods were tuned, they are the tuned ones.
        notes: The caveats of the table, as sentences.
    """

    title: str
    headings: tuple[str, ...]
    settings: dict[str, list[Row]]
    overall: list[Row]
    notes: list[str]

    @property
    def names_settings(self) -> bool:
        """Whether the table must say which setting its rows belong to."""
        return len(self.settings) > 1 or any(setting.startswith(ALL) for setting in self.settings)


def has_comparisons(folder: Path) -> bool:
    """Return whether an experiment's folder has the files that ``read_methods`` needs."""
    return (folder / "runs.csv").is_file() and (folder / "comparisons.csv").is_file()


def read_methods(folder: Path, title: str) -> RankedMethods:
    """Rank the methods of the experiment in ``results/<scale>/<study>/<experiment>`` against its first baseline.

    Raises:
        DataError: The comparisons or the index of runs are missing or damaged.
    """
    index = runs.read_index(folder / "runs.csv")
    table = runs.read_table(folder / "comparisons.csv", "a table of comparisons", _COLUMNS, texts=_COLUMNS[:3])
    if table.empty:
        raise DataError(f"{folder / 'comparisons.csv'}: has no rows; delete it and start the workflow again")
    baseline = table["baseline"].iloc[0]
    table = table[table["baseline"] == baseline].fillna({"setting": ""})
    names = labels(table["method"].unique())
    rows = {str(setting): _ranked_rows(own, names) for setting, own in table.groupby("setting", sort=False)}
    single = [setting for setting in rows if not setting.startswith(ALL)]
    pooled = [setting for setting in rows if setting.startswith(ALL)] or single
    tuned = [setting for setting in pooled if setting.endswith(f" {tuning.TUNED}")]
    return RankedMethods(
        f"{title}, {counted(str(index['seed'].nunique()), 'seeds')}",
        ("method", "accuracy (%)", f"points over {label(baseline)} [95{NO_BREAK}% CI]", "paired test"),
        {setting: rows[setting] for setting in (single if len(single) <= MOST_SETTINGS else pooled)},
        rows[(tuned or pooled)[-1]],
        _notes(index, folder.parents[2]),
    )


def _ranked_rows(comparisons: pd.DataFrame, names: dict[str, str]) -> list[Row]:
    rows = []
    for each in comparisons.sort_values("mean", ascending=False, kind="stable").to_dict("records"):
        difference = "baseline" if each["method"] == each["baseline"] else signed(each["difference"])
        if not math.isnan(each["low"]) and POINTS[0] < each["low"] <= each["high"] < POINTS[1]:
            difference += f" [{signed(each['low'])},{NO_BREAK}{signed(each['high'])}]"
        decision = each["decision"] if isinstance(each.get("decision"), str) else ""
        rows.append(Row(names[each["method"]], f"{each['mean']:.1f}", difference, _DECISIONS.get(decision, decision)))
    return rows


def _notes(index: pd.DataFrame, root: Path) -> list[str]:
    notes = []
    with suppress(DataError, OSError):  # a kept report has no runs beside it
        if diverged := runs.divergence_note(index, root):
            notes.append(f"Runs that diverged, and are scored at chance level from then on: {diverged}.")
    if tuning.FACTOR not in index and index["method"].nunique() > 1:
        notes.append("The methods were not tuned equally, so a difference may come from their learning rates.")
    return notes
