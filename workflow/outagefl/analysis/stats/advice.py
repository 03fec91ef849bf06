"""Choose a rule from a ranking: the simplest one that cannot be told from the best."""

import math
from dataclasses import dataclass

import pandas as pd

from outagefl.analysis.measurements import spending
from outagefl.analysis.stats import effects, ranking, seeds_needed

# A rule is simpler if it has the smaller value in the first of these columns in which two rules differ.
SIMPLICITY = ["changes_training", "client_bytes", "server_bytes", "options"]
# ``ranking.threshold`` converts points to the unit of another score.
LARGEST_LOSS = 5  # points; a rule whose interval allows a larger loss is not recommended


@dataclass(frozen=True)
class Recommendation:
    """The simplest rule of a ranking that is not significantly behind the best.

    Attributes:
        rule: Its row of the ranking.
        best: The row of the rule with the best mean score.
        methods: The number of ranked rules.
        loss: The most by which the intervals allow it to trail the best. If it is the best, this is the most by which
            they allow another rule to lead it.
        is_supported: Whether the intervals are narrow enough to recommend it.
    """

    rule: pd.Series
    best: pd.Series
    methods: int
    loss: float
    is_supported: bool

    @property
    def is_best(self) -> bool:
        """Whether the rule also has the best mean score."""
        return bool(self.rule["method"] == self.best["method"])


def recommend(rows: pd.DataFrame) -> Recommendation:
    """Choose a rule from the rows of one setting, which are ordered from best to worst.

    Of equally simple rules, the one with the better score is chosen.
    """
    best = rows.iloc[0]
    score = ranking.score_of(rows)
    tied = rows[rows["tied"].astype(bool)]
    if not score.counts_hits:
        tied = tied[tied["diverged"] <= best["diverged"]]
    order = _simplicity(tied)
    rule = rows.loc[tied.reindex(columns=order).astype(float).fillna(0).sort_values(order).index[0]]
    assert isinstance(rule, pd.Series)
    is_informative = ranking.is_informative(rows["low"], rows["high"], score)
    if rule["method"] == best["method"]:
        loss = min(rows["high"].max(), score.headroom(best["accuracy"]))
        is_narrow = is_informative.all() or best["n"] >= seeds_needed.fewest_seeds(len(rows))
    elif math.isnan(rule["low"]):  # the difference is the same for every seed
        loss, is_narrow = -rule["difference"], best["n"] >= effects.fewest_tied_seeds()
    else:
        loss, is_narrow = -rule["low"], True
    is_supported = is_narrow and loss <= ranking.threshold(LARGEST_LOSS, rows) and not runs_without_updates(rows)
    return Recommendation(rule, best, len(rows), loss, bool(is_supported))


def _simplicity(rows: pd.DataFrame) -> list[str]:
    """Return ``SIMPLICITY``, with traffic before memory if a server meets gossip, whose memory is not measured."""
    is_mixed = "server_bytes" in rows and rows["server_bytes"].isna().nunique() > 1
    return [SIMPLICITY[0], spending.BYTES, *SIMPLICITY[1:]] if is_mixed else SIMPLICITY


def runs_without_updates(rows: pd.DataFrame) -> int:
    """Count the runs of a ranking in which no update ever arrived."""
    return int(rows["without_updates"].sum()) if "without_updates" in rows else 0
