"""Table: the methods from best to worst, with their distance from the best, their speed and their memory."""

import math
from collections.abc import Mapping
from pathlib import Path

import pandas as pd

from outagefl.analysis.layout import signed
from outagefl.analysis.runs import last_rounds, setting
from outagefl.analysis.stats import advice, judge, ranking
from outagefl.analysis.styles import label
from outagefl.analysis.writers import BOLD, DASH, NEVER, Table


def tabulate(
    index: pd.DataFrame,
    root: Path,
    *,
    tail: float,
    equivalence_margin: float,
    target: float | None = None,
    left_out: Mapping[str, str] | None = None,
) -> Table:
    """A ranking for each setting. Tidy: as ``ranking.rank`` has it, and a row for each method that was ``left_out``."""
    parts = [
        ranking.rank(runs, root, tail, equivalence_margin, target).assign(setting=str(name), left_out="")
        for name, runs in index.groupby(setting(index), sort=False)
    ]
    ranked = pd.concat(parts, ignore_index=True)
    absent = [{"method": name, "label": label(name), "left_out": why} for name, why in (left_out or {}).items()]
    shown = for_readers(ranked)
    marks = pd.DataFrame("", index=shown.index, columns=shown.columns)
    choices = [advice.recommend(rows) for _, rows in ranked.groupby("setting", sort=False)]
    recommended = [choice.rule.name for choice in choices if choice.is_supported]
    marks["accuracy (%)"] = [BOLD if row in recommended else "" for row in ranked.index]
    caption = (
        f"accuracy over the {last_rounds(tail)}, and the paired difference to the best in points, with simultaneous "
        "95 % intervals. The verdict compares a rule with the best, and needs both to be fully tuned."
    )
    if recommended:
        caption += " Bold: the simplest rule that is not significantly behind the best."
    if (shown == NEVER).any(axis=None):
        caption += f" {NEVER}: the target is never reached."
    return Table(pd.DataFrame([*ranked.to_dict("records"), *absent]), shown, caption, marks)


def for_readers(tidy: pd.DataFrame) -> pd.DataFrame:
    """The ranked methods as text, without columns that say nothing."""
    settings = tidy[tidy["left_out"] == ""].groupby("setting", sort=False)
    ranked = pd.concat(ranking.with_verdicts(rows) for _, rows in settings)
    is_best = ~ranked["setting"].duplicated()
    rows = [_cells(row, is_best=first) for (_, row), first in zip(ranked.iterrows(), is_best, strict=True)]
    shown = pd.DataFrame(rows, index=row_names(ranked)).fillna(DASH)
    return shown.loc[:, (shown != DASH).any()]


def row_names(tidy: pd.DataFrame) -> pd.Index:
    """Name the rows of a table by their labels, and also by their settings if there are several."""
    names = tidy.set_index(["setting", "label"] if tidy["setting"].nunique() > 1 else "label").index
    return names.set_names([None] * names.nlevels)


def _cells(row: pd.Series, *, is_best: bool) -> dict[str, str]:
    """Format one method. Its tuned values would make the table too wide, and are in the table ``tuned_values``."""
    has_interval = not is_best and not math.isnan(row["low"])
    # The paragraphs below the table name the values that are not enclosed.
    reason = judge.NOT_ENCLOSED if row["reason"].startswith(judge.NOT_ENCLOSED) else row["reason"]
    return {
        "accuracy (%)": f"{row['accuracy']:.2f}",
        "Δ to best": DASH if is_best else signed(row["difference"]),
        "95 % interval": ranking.format_interval(row["low"], row["high"]) if has_interval else DASH,
        "verdict": DASH if row["verdict"] == judge.BASELINE else str(judge.Verdict(row["verdict"], reason)),
        f"rounds to {row['target']:g} %": NEVER if math.isinf(row["rounds"]) else f"{row['rounds']:.0f}",
        "alters training": "yes" if row.get("changes_training") else DASH,
        "client kB": _kilobytes(row["client_bytes"]),
        "server kB": _kilobytes(row["server_bytes"]),
    }


def _kilobytes(count: float) -> str:
    return DASH if math.isnan(count) else f"{count / 1000:,.0f}"
