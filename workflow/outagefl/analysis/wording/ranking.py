"""Say in sentences what a ranking of methods shows, and what limits it."""

from collections.abc import Iterator

import numpy as np
import pandas as pd

from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats.comparisons import EQUIVALENT, UNRESOLVED, WORSE, decision_label
from outagefl.analysis.stats.ranking import (
    CONDITIONS,
    STEEP,
    WIDEST,
    incompletely_tuned,
    is_informative,
    score_of,
    threshold,
    with_verdicts,
)
from outagefl.analysis.stats.reasons import Cause, from_code, has_cause
from outagefl.analysis.stats.seeds_needed import fewest_seeds
from outagefl.analysis.wording.verdicts import COMPLETE_SPACE, describe_reason
from outagefl.study.display import counted

NOT_INFORMATIVE = "not informative"


def format_interval(low: float, high: float, score: Score = ACCURACY) -> str:
    """Format the interval of a gain, within the possible range, or say that it is not informative."""
    if not is_informative(low, high, score):
        return NOT_INFORMATIVE
    low, high = np.clip([low, high], *score.possible_gain)
    return f"[{score.signed(low)}, {score.signed(high)}]"


def describe_ranking(tidy: pd.DataFrame) -> list[str]:
    """Summarise a ranking for readers, with one short paragraph per finding.

    Args:
        tidy: The table ``ranking``, as ``read_ranking`` returns it.
    """
    is_ranked = tidy["left_out"] == ""
    settings = tidy[is_ranked].groupby("setting", sort=False)
    lines = []
    for name, rows in settings:
        findings = [_describe_leader(with_verdicts(rows)), *_warnings(rows)]
        lines += [f"{name}: {' '.join(findings)}"] if settings.ngroups > 1 else findings
    lines += conditions_of(tidy)
    return lines + [f"Left out: {row['label']} {row['left_out']}." for _, row in tidy[~is_ranked].iterrows()]


def conditions_of(tidy: pd.DataFrame) -> list[str]:
    """Return the distinct notes on what only some engines of a ranking are subject to."""
    return list(tidy[CONDITIONS].dropna().unique()) if CONDITIONS in tidy else []


def _describe_leader(rows: pd.DataFrame) -> str:
    best = rows.iloc[0]
    others = rows.iloc[1:]
    tuned = " after equal tuning" if best["tuned"] else ""
    score = score_of(rows)
    text = f"{best['label']} has the {score.highest} mean {score.label}{tuned}, {score.amount(best['accuracy'], 1)}."
    if has_cause(rows["tuning_flaw"], Cause.NOT_TUNED).iloc[0]:
        return f"No winner is declared, because nothing was tuned. {text}"
    if len(incomplete := incompletely_tuned(rows)):
        whose = join_labels(incomplete)
        text = f"No winner is declared, because tuning may not have found the best values for {whose}. {text}"
    if len(tied := others[others["verdict"] == decision_label(UNRESOLVED)]):
        text += f" With {counted(str(int(best['n'])), 'seeds')}, it is not significantly ahead of {join_labels(tied)}."
    if len(equivalent := others[others["verdict"] == EQUIVALENT]):
        text += f" It is equivalent to {join_labels(equivalent)}."
    if len(alike := others[has_cause(others["reason"], Cause.TOO_COARSE)]):
        text += f" It scores like {join_labels(alike)}, but the tuning is too coarse to call them equivalent."
    if len(close := others[has_cause(others["reason"], Cause.TUNING_ERROR)]):
        text += f" Its lead over {join_labels(close)} is significant, but within the tuning error."
    if len(behind := others[others["verdict"] == WORSE]):
        whom = "every other rule" if len(behind) == len(others) else join_labels(behind)
        text += f" It is significantly ahead of {whom}."
    return text


def _warnings(rows: pd.DataFrame) -> Iterator[str]:
    score = score_of(rows)
    if score.is_share and "low" in rows and len(vague := rows[rows["high"] - rows["low"] > WIDEST]):
        whose = "any rule" if len(vague) == len(rows) - 1 else join_labels(vague)
        seeds = int(rows["n"].iloc[0])
        enough = fewest_seeds(len(rows)) if seeds < fewest_seeds(len(rows)) else 2 * seeds
        yield (
            f"No interval is shown for {whose}: an interval more than {WIDEST} points wide is {NOT_INFORMATIVE}. Use "
            f"{enough} seeds or more."
        )
    rising = rows[rows["rising"].astype(bool)]
    if len(rising):
        whose = "every rule" if len(rising) == len(rows) else join_labels(rising)
        yield f"{score.title} is still {score.rising} for {whose}, so more rounds may change the order."
    if len(doubtful := rows[(rows["late_gain"] > threshold(STEEP, rows)) & ~rows["rising"].astype(bool)]):
        yield f"{score.title} may still be {score.rising} for {join_labels(doubtful)}; the seeds are too few to tell."
    for edge, at_edge in rows[rows["edge"] != ""].groupby("edge", sort=False):
        advice = "more trials or a wider search may do better"
        yield f"The best trial of {join_labels(at_edge)} lies at the edge of the search ({edge}), so {advice}."
    incomplete = incompletely_tuned(rows)
    for code, fixed in incomplete[incomplete["edge"] == ""].groupby("tuning_flaw", sort=False):
        if flaw := from_code(str(code)):
            yield f"Tuning is incomplete for {join_labels(fixed)} ({describe_reason(flaw)}), so {COMPLETE_SPACE}."
    if "untuned" in rows and len(partly_tuned := rows[rows["untuned"] != ""]):
        named = partly_tuned.assign(label=partly_tuned["label"] + " [" + partly_tuned["untuned"] + "]")
        yield f"Options were left untuned in {join_labels(named)}, so a low rank does not show that the rule is worse."
    if len(diverged := rows[rows["diverged"] > 0]):
        yield f"Some runs of {join_labels(diverged)} diverged and are scored at {score.diverged_level}."


def join_labels(rows: pd.DataFrame) -> str:
    """List the labels of some rows of a ranking, as in ``A, B and C``."""
    *others, last = rows["label"]
    return f"{', '.join(others)} and {last}" if others else str(last)


def too_few_seeds(seeds: int, methods: int) -> str:
    """Return a warning for the time before training, or an empty text if the seeds are enough."""
    fewest = fewest_seeds(methods)
    if seeds >= fewest:
        return ""
    return (
        f"{seeds} seeds are too few to rank {methods} rules, so the result may not tell good rules from bad ones. Use "
        f"--seeds {fewest} or more. Tuning takes the same time with any number of seeds, and finished runs are reused."
    )
