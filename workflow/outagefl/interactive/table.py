"""The table of ``outagefl.compare``: the judged comparisons, with a note that every rendering shows."""

import html
import textwrap
from collections.abc import Sequence

import pandas as pd

from outagefl.analysis.measurements.score import Score
from outagefl.analysis.stats.reasons import Cause, has_cause
from outagefl.analysis.tables.standard.comparisons import judged_table, legend
from outagefl.analysis.wording.scores import describe_scoring, unequal_conditions
from outagefl.study.typed_run import Spec

NOTE_WIDTH = 80
DEVIATION = "± is the standard deviation over seeds."
HOW_TO_TUNE = "Call compare with tune=True to get a verdict."


class NotedTable(pd.DataFrame):
    """A data frame that is shown with all its columns, between ``attrs["heading"]`` and ``attrs["note"]``."""

    def __repr__(self) -> str:
        """Format the whole table as text. pandas would leave out columns to fit the terminal."""
        note = textwrap.fill(self.attrs["note"], NOTE_WIDTH)
        return f"{self.attrs.get('heading', '')}\n{self.to_string()}\n\n{note}".lstrip("\n")

    def _repr_html_(self) -> str:
        heading, note = (html.escape(self.attrs.get(key, "")) for key in ("heading", "note"))
        return f"<p>{heading}</p>\n{self.to_html()}\n<p>{note}</p>"


def described_summary(judged: pd.DataFrame, specs: Sequence[Spec], counted_clients: str = "") -> pd.DataFrame:
    """Return the ``comparison_summary`` of some runs, saying what was scored and where their conditions differ."""
    noted = comparison_summary(judged)
    noted.attrs["heading"] = f"{Score.of_table(judged, 'mean').title} of {describe_scoring(specs)}"
    noted.attrs["note"] = " ".join(filter(None, (counted_clients, unequal_conditions(specs), noted.attrs["note"])))
    return noted


def comparison_summary(judged: pd.DataFrame) -> pd.DataFrame:
    """Format the comparisons, with a last column that gives each method's verdict or the reason why it has none.

    Args:
        judged: The result of ``judge.judged_comparisons`` for one baseline. Tuned runs are its last setting.
    """
    noted = NotedTable(judged_table(judged, [judged["setting"].iloc[-1]]))
    is_untuned = has_cause(judged["reason"], Cause.NOT_TUNED).all()
    sentences = [DEVIATION if judged["sd"].notna().any() else "", legend(judged), HOW_TO_TUNE if is_untuned else ""]
    noted.attrs["note"] = " ".join(filter(None, sentences))
    return noted
