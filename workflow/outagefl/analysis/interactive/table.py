"""The table of ``outagefl.compare``, which marks a difference as significant only if tuning rules out the step sizes.

A rule that merely takes larger steps than the baseline wins a paired test whenever the baseline's steps are too small.
So a difference says something about the rules only after the step sizes of both were tuned to their optimum.
"""

import html
import textwrap
from collections.abc import Sequence

import pandas as pd

from outagefl.analysis.stats.comparisons import SIGNIFICANT, comparison_table
from outagefl.analysis.stats.searches import Search, key_name
from outagefl.analysis.styles import labels

NOTE_WIDTH = 80
VERDICT = "verdict"
NOT_TUNED = "none: nothing was tuned"
UNTUNED_NOTE = (
    "Nothing was tuned, so a difference may come from the step sizes and not from the rule. "
    "Call compare with tune=True to get a verdict."
)
TUNED_NOTE = (
    "Stars and verdicts are given only to tuned methods whose best step sizes have worse trials on both sides, and "
    "only for differences that exceed the effect of one step of the search."
)


class NotedTable(pd.DataFrame):
    """A data frame that is shown with all its columns, and with the text in ``attrs["note"]`` below it."""

    def __repr__(self) -> str:
        """Format the whole table as text. pandas would leave out columns to fit the terminal."""
        return f"{self.to_string()}\n\n{textwrap.fill(self.attrs['note'], NOTE_WIDTH)}"

    def _repr_html_(self) -> str:
        return f"{self.to_html()}\n<p>{html.escape(self.attrs['note'])}</p>"


def comparison_summary(
    comparisons: pd.DataFrame, found: Sequence[Search], step_sizes: Sequence[str], margin: float
) -> pd.DataFrame:
    """Format the comparisons, with a last column that gives each method's verdict or the reason why it has none.

    Args:
        comparisons: The result of ``comparisons.comparisons`` for one baseline. Tuned runs are its last setting.
        found: The search of each method. It is empty if nothing was tuned.
        step_sizes: The dotted keys that a search must have varied.
        margin: The largest difference in points that counts as none.

    """
    setting = comparisons["setting"].iloc[-1]
    rows = comparisons[comparisons["setting"] == setting]
    searches = {search.method: search for search in found}
    verdicts = pd.Series(
        [_verdict(row, searches, step_sizes, margin) if found else NOT_TUNED for _, row in rows.iterrows()], rows.index
    )
    has_stars = verdicts.isin(SIGNIFICANT).reindex(comparisons.index, fill_value=False)
    table = comparison_table(comparisons.assign(p_t_holm=comparisons["p_t_holm"].where(has_stars)))
    table[setting, VERDICT] = verdicts.set_axis(rows["method"].map(labels(comparisons["method"])))
    noted = NotedTable(table)
    noted.attrs["note"] = TUNED_NOTE if found else UNTUNED_NOTE
    return noted


def _verdict(row: pd.Series, searches: dict[str, Search], step_sizes: Sequence[str], margin: float) -> str:
    """Return the decision on one method, or the reason why tuning does not support one."""
    own = searches[row["method"]]
    baseline = searches[row["baseline"]]
    if flaw := _tuning_flaw(own, step_sizes):
        return f"none: {flaw}"
    if own is baseline:
        return "baseline"
    if _tuning_flaw(baseline, step_sizes):
        return "none: baseline not fully tuned"
    # The true optimum lies between the tried values, so each method may fall short of its best by its resolution.
    resolution = max(own.resolution, baseline.resolution, margin)
    if row["decision"] in SIGNIFICANT and abs(row["difference"]) <= resolution:
        return f"none: within tuning error ({resolution:.1f})"
    return str(row["decision"])


def _tuning_flaw(search: Search, step_sizes: Sequence[str]) -> str:
    """Return why a search may have missed a method's best step sizes, or an empty text if it has not."""
    if search.edges:
        return f"not enclosed ({search.edges})"
    fixed = [key_name(key) for key in step_sizes if key not in search.chosen or len(search.tried(key)) < 2]
    return f"{' and '.join(fixed)} not tuned" if fixed else ""
