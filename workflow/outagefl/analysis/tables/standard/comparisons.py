"""Format judged comparisons for readers, in the same way for ``reproduce`` and for ``compare``."""

from collections.abc import Collection

import pandas as pd

from outagefl.analysis.measurements import spending
from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.stats import judge
from outagefl.analysis.stats.comparisons import SIGNIFICANT
from outagefl.analysis.stats.reasons import Cause, has_cause
from outagefl.analysis.tables.engine.layout import stars, wide
from outagefl.analysis.wording.spending import NOTE, spending_columns
from outagefl.analysis.wording.symbols import STARS_NOTE, UNTUNED, UNTUNED_NOTE
from outagefl.analysis.wording.verdicts import REASONS, describe_verdict
from outagefl.study.display import labels


def judged_table(judged: pd.DataFrame, settings: Collection[str]) -> pd.DataFrame:
    """Format the result of ``judge.judged_comparisons``, with columns for the verdicts in these settings."""
    texts = [describe_verdict(judge.Verdict.of_row(row)) for row in judged.to_dict("records")]
    verdicts = pd.Series(texts, judged.index)
    return comparison_table(judged, _marks(judged), verdicts[judged["setting"].isin(settings)])


def _marks(judged: pd.DataFrame) -> pd.Series:
    """Return stars for the verdicts better and worse, and a dagger for a significant difference without a verdict."""
    withheld = judged["decision"].isin(SIGNIFICANT).map({True: UNTUNED, False: ""})
    return judged["p_t_holm"].map(stars).where(judged["verdict"].isin(SIGNIFICANT), withheld)


def legend(judged: pd.DataFrame) -> str:
    """Explain the marks and the reasons that the table of these comparisons has."""
    marks = set(_marks(judged))
    reasons = judged["reason"]
    sentences = [NOTE] if spending.STEPS in judged else []
    if marks - {"", UNTUNED}:
        sentences.append(STARS_NOTE)
    if UNTUNED in marks:
        sentences.append(UNTUNED_NOTE)
    if has_cause(reasons, Cause.NOT_TUNED).any():
        sentences.append("A lead without equal tuning does not show that a method is better.")
    if not has_cause(reasons, Cause.NOT_TUNED).all():
        sentences.append(
            "Better and worse need a difference that exceeds the tuning error, which is the equivalence margin or the "
            "effect of one step of the search."
        )
    if has_cause(reasons, Cause.TOO_COARSE).any():
        sentences.append("Equivalent needs a difference that stays within the margin if that effect is added to it.")
    if has_cause(reasons, Cause.CORRECTED).any():
        sentences.append(
            f"{REASONS[Cause.CORRECTED].capitalize()} means that the 95 % interval of the difference excludes zero, "
            "but the p-value does not pass once it is corrected for the number of comparisons."
        )
    return " ".join(sentences) + Score.of_table(judged, "mean").gain_note


def comparison_table(
    comparisons: pd.DataFrame, marks: pd.Series | None = None, verdicts: pd.Series | None = None
) -> pd.DataFrame:
    """Format comparisons as text, with a row per method and, per setting, a column for the score and each baseline.

    A score reads ``mean ± standard deviation over seeds``, or the mean alone for one seed. A difference reads
    ``+4.02***``, with stars for the Holm-corrected paired t-test (* < .05, ** < .01, *** < .001). The baseline, which
    has none, shows a dash. Local steps and traffic follow the score if the comparisons have them.

    Args:
        comparisons: The result of ``comparisons``.
        marks: For each row, the mark that replaces its stars.
        verdicts: For some rows, a verdict to show beside the difference.
    """
    score = Score.of_table(comparisons, "mean")
    baselines = comparisons["baseline"].unique()
    first = comparisons[comparisons["baseline"] == baselines[0]]
    values = first.reindex(columns=["mean", "sd"])  # tables of earlier releases have no sd
    scores = [score.spread(mean, sd, 2) for mean, sd in values.to_numpy()]
    printed = labels(baselines)
    gain, over = ("Δ", "to") if score.higher_is_better else ("gain", "over")
    headings = {name: f"{gain} {over} {printed[name]}" for name in baselines}
    if len(baselines) == 1:
        headings = {baselines[0]: score.with_gain_unit(gain)}
    if marks is None:
        marks = comparisons["p_t_holm"].map(stars)
    gains = [
        DASH if pd.isna(gain) else score.signed(gain) + mark
        for gain, mark in zip(comparisons["difference"], marks, strict=True)
    ]
    parts = [first.assign(column=score.heading, text=scores)]
    parts += [first.assign(column=str(heading), text=texts) for heading, texts in spending_columns(first).items()]
    for name, rows in comparisons.assign(text=gains).groupby("baseline", sort=False):
        parts.append(rows.assign(column=headings[name]))
        if verdicts is not None:
            heading = f"verdict against {printed[str(name)]}" if len(baselines) > 1 else "verdict"
            parts.append(rows.assign(column=heading, text=verdicts.reindex(rows.index)).dropna(subset="text"))
    cells = pd.concat(parts)
    settings = list(first["setting"].unique())
    cells = cells.sort_values("setting", key=lambda names: names.map(settings.index), kind="stable")
    return wide(cells, ["method"], ["setting", "column"], "text")
