"""Table: in how many pairs each method beats a baseline, in every setting and over all of them."""

from collections.abc import Sequence
from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements.numbers import DASH, NO_BREAK, p_value
from outagefl.analysis.measurements.runs import last_rounds, score_of
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats.comparisons import ALL
from outagefl.analysis.stats.judge import Verdict, judged_comparisons
from outagefl.analysis.stats.variants import without_pooled_variants
from outagefl.analysis.tables.engine.writers import Table
from outagefl.analysis.wording.verdicts import describe_verdict
from outagefl.study.display import label, labels

POOLED = (
    f"Pairs with the same seed are not independent, so in the rows {ALL} all tests count seeds, and the sign test "
    "counts a seed for the method that wins most of its pairs."
)


def tabulate(
    index: pd.DataFrame, root: Path, *, tail: float, baseline: Sequence[str], equivalence_margin: float
) -> Table:
    """A row per baseline, setting and other method; tidy: as ``judge.judged_comparisons`` has them."""
    tidy = judged_comparisons(index, root, tail, baseline, equivalence_margin).dropna(subset="n")
    rows = without_pooled_variants(tidy, index)
    is_pooled = rows["setting"].str.startswith(ALL).any()
    score = score_of(index, root)
    verdicts = (
        "Only equally tuned methods get a verdict: better or worse if the paired t-test is significant, equivalent if "
        f"the gap is significantly below {score.gain_amount(equivalence_margin)}, and otherwise undecided."
    )
    notes = [verdicts, POOLED] if is_pooled else [verdicts]
    return Table(tidy, _shown(rows, score), _caption(baseline, tail, score), notes=notes)


def _shown(tidy: pd.DataFrame, score: Score) -> pd.DataFrame:
    signed = score.signed
    ends = zip(tidy["low"], tidy["high"], strict=True)
    intervals = [DASH if pd.isna(low) else f"[{signed(low)},{NO_BREAK}{signed(high)}]" for low, high in ends]
    shown = pd.DataFrame(
        {
            "pairs": tidy["n"].astype(str),
            "better": tidy["wins"].astype(str),
            "worse": tidy["losses"].astype(str),
            "mean difference" if score.higher_is_better else "mean gain": tidy["difference"].map(signed),
            "95 % interval": intervals,
            "p (sign test)": tidy["p_sign_holm"].map(p_value),
            "p (t-test)": tidy["p_t_holm"].map(p_value),
            "verdict": [describe_verdict(Verdict.of_row(row)) for row in tidy.to_dict("records")],
        }
    )
    rows = [tidy["setting"], tidy["method"].map(labels(tidy["method"]))]
    if tidy["baseline"].nunique() > 1:
        rows.insert(0, "against " + tidy["baseline"].map(labels(tidy["baseline"])))
    shown.index = pd.MultiIndex.from_arrays(rows, names=[None] * len(rows))
    return shown


def _caption(baselines: Sequence[str], tail: float, score: Score) -> str:
    better = "is more accurate" if score == ACCURACY else f"has a better {score.label}"
    much = "many points" if score.is_percent else "much"
    name = label(baselines[0]) if len(baselines) == 1 else "its baseline"
    return (
        f"in how many pairs of runs a method {better} than {name} (mean over the {last_rounds(tail)}), and by "
        f"how {much} on average, with the 95 % t interval. The p-values are Holm-corrected, and the intervals are "
        "not."
    )
