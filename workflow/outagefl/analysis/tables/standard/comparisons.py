"""Format judged comparisons for readers, in the same way for ``reproduce`` and for ``compare``."""

from collections.abc import Collection

import pandas as pd

from outagefl.analysis.measurements import spending
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.stats import judge
from outagefl.analysis.stats.comparisons import SIGNIFICANT, comparison_table
from outagefl.analysis.tables.engine.layout import stars

DAGGER = "†"


def judged_table(judged: pd.DataFrame, settings: Collection[str]) -> pd.DataFrame:
    """Format the result of ``judge.judged_comparisons``, with columns for the verdicts in these settings."""
    verdicts = pd.Series(map(judge.Verdict, judged["verdict"], judged["reason"]), judged.index).map(str)
    return comparison_table(judged, _marks(judged), verdicts[judged["setting"].isin(settings)])


def _marks(judged: pd.DataFrame) -> pd.Series:
    """Return stars for the verdicts better and worse, and a dagger for a significant difference without a verdict."""
    withheld = judged["decision"].isin(SIGNIFICANT).map({True: DAGGER, False: ""})
    return judged["p_t_holm"].map(stars).where(judged["verdict"].isin(SIGNIFICANT), withheld)


def legend(judged: pd.DataFrame) -> str:
    """Explain the marks and the reasons that the table of these comparisons has."""
    marks = set(_marks(judged))
    reasons = set(judged["reason"])
    sentences = [spending.NOTE] if spending.STEPS in judged else []
    if marks - {"", DAGGER}:
        sentences.append("Stars mark better and worse: * p < .05, ** p < .01, *** p < .001.")
    if DAGGER in marks:
        sentences.append(
            f"{DAGGER} marks a difference that is significant (p < .05), but may come from the step sizes."
        )
    if judge.NOT_TUNED in reasons:
        sentences.append("A lead without equal tuning does not show that a method is better.")
    if reasons != {judge.NOT_TUNED}:
        sentences.append(
            "Better and worse need a difference that exceeds the tuning error, which is the equivalence margin or the "
            "effect of one step of the search."
        )
    if any(reason.startswith(judge.TOO_COARSE) for reason in reasons):
        sentences.append("Equivalent needs a difference that stays within the margin if that effect is added to it.")
    if judge.CORRECTED in reasons:
        sentences.append(
            f"{judge.CORRECTED.capitalize()} means that the 95 % interval of the difference excludes zero, but the "
            "p-value does not pass once it is corrected for the number of comparisons."
        )
    return " ".join(sentences) + Score.of_table(judged, "mean").gain_note
