"""Table: the methods from best to worst, with their distance from the best, their speed and their memory."""

import math
from collections.abc import Mapping
from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements import spending
from outagefl.analysis.measurements.numbers import DASH, NEVER
from outagefl.analysis.measurements.runs import cell_specs, last_rounds, setting
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.stats import advice, judge, ranking
from outagefl.analysis.stats.reasons import Cause, Reason
from outagefl.analysis.tables.engine.writers import BOLD, Table
from outagefl.analysis.tables.standard.ranking import rank
from outagefl.analysis.wording.ranking import conditions_of, format_interval
from outagefl.analysis.wording.scores import describe_scoring
from outagefl.analysis.wording.spending import NOTE, spending_columns
from outagefl.analysis.wording.verdicts import describe_verdict
from outagefl.study.display import label


def tabulate(
    index: pd.DataFrame,
    root: Path,
    *,
    tail: float,
    equivalence_margin: float,
    target: float | None = None,
    left_out: Mapping[str, str] | None = None,
) -> Table:
    """A ranking for each setting. Tidy: as ``rank`` has it, and a row for each method that was ``left_out``."""
    parts = [
        rank(runs, root, tail, equivalence_margin, target).assign(setting=str(name), left_out="")
        for name, runs in index.groupby(setting(index), sort=False)
    ]
    ranked = pd.concat(parts, ignore_index=True)
    absent = [{"method": name, "label": label(name), "left_out": why} for name, why in (left_out or {}).items()]
    shown = for_readers(ranked)
    marks = pd.DataFrame("", index=shown.index, columns=shown.columns)
    choices = [advice.recommend(rows) for _, rows in ranked.groupby("setting", sort=False)]
    recommended = [choice.rule.name for choice in choices if choice.is_supported]
    score = ranking.score_of(ranked)
    marks[score.heading] = [BOLD if row in recommended else "" for row in ranked.index]
    gain = "difference to" if score.higher_is_better else "gain over"
    unit = f" in {score.gain_unit}" if score.gain_unit else ""
    caption = (
        f"{score.label} of {describe_scoring(cell_specs(index, root))} over the {last_rounds(tail)}, and the paired "
        f"{gain} the best{unit}, with simultaneous 95 % intervals.{score.gain_note}"
    )
    notes = ["The verdict compares a rule with the best, and needs both to be fully tuned."]
    if recommended:
        notes.append("Bold: the simplest rule that is not significantly behind the best.")
    if (shown == NEVER).any(axis=None):
        notes.append(f"{NEVER}: the target is never reached.")
    if spending.STEPS in ranked:
        notes.append(NOTE)
    notes += conditions_of(ranked)
    return Table(pd.DataFrame([*ranked.to_dict("records"), *absent]), shown, caption, marks, notes)


def for_readers(tidy: pd.DataFrame) -> pd.DataFrame:
    """The ranked methods as text, without columns that say nothing."""
    settings = tidy[tidy["left_out"] == ""].groupby("setting", sort=False)
    ranked = pd.concat(ranking.with_verdicts(rows) for _, rows in settings)
    is_best = ~ranked["setting"].duplicated()
    score = ranking.score_of(ranked)
    rows = [_cells(row, score, is_best=first) for (_, row), first in zip(ranked.iterrows(), is_best, strict=True)]
    shown = pd.DataFrame(rows, index=row_names(ranked)).fillna(DASH)
    for place, (heading, texts) in enumerate(spending_columns(ranked).items(), 1):
        shown.insert(place, heading, texts.to_numpy())
    return shown.loc[:, (shown != DASH).any()]


def row_names(tidy: pd.DataFrame) -> pd.Index:
    """Name the rows of a table by their labels, and also by their settings if there are several."""
    names = tidy.set_index(["setting", "label"] if tidy["setting"].nunique() > 1 else "label").index
    return names.set_names([None] * names.nlevels)


def _cells(row: pd.Series, score: Score, *, is_best: bool) -> dict[str, str]:
    """Format one method. Its tuned values would make the table too wide, and are in the table ``tuned_values``."""
    difference = DASH if is_best else score.signed(row["difference"])
    interval = DASH if is_best or math.isnan(row["low"]) else format_interval(row["low"], row["high"], score)
    rounds = NEVER if math.isinf(row["rounds"]) else f"{row['rounds']:.0f}"
    heading = "Δ to best" if score.higher_is_better else "gain over best"
    return {
        score.heading: score.number(row["accuracy"], 2),
        heading: difference,
        "95 % interval": interval,
        "verdict": _verdict_text(judge.Verdict.of_row(row)),
        f"rounds to {score.amount(row['target'])}": rounds,
        "alters training": "yes" if row.get("changes_training") else DASH,
        "client kB": _kilobytes(row["client_bytes"]),
        "server kB": _kilobytes(row["server_bytes"]),
    }


def _verdict_text(verdict: judge.Verdict) -> str:
    if verdict.verdict == judge.BASELINE:
        return DASH
    if verdict.reason and verdict.reason.cause == Cause.NOT_ENCLOSED:
        verdict = verdict._replace(reason=Reason(Cause.NOT_ENCLOSED))  # the paragraphs below the table name the values
    return describe_verdict(verdict)


def _kilobytes(count: float) -> str:
    return DASH if math.isnan(count) else f"{count / 1000:,.0f}"
