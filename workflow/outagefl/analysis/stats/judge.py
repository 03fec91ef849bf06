"""The verdict on a pair of methods, which ``reproduce``, ``compare`` and ``rank`` all take from ``judge``.

A rule that merely takes larger steps than the baseline wins a paired test whenever the baseline's steps are too small.
So a test says something about the rules only after the step sizes of both were tuned to their optimum. That includes
runs with a paper's own hyperparameters: they can test the paper's claims, but not which method is better.
"""

from collections.abc import Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.measurements.searches import Search, key_name, searches
from outagefl.analysis.measurements.spending import spending_by_method
from outagefl.analysis.stats.comparisons import EQUIVALENT, SIGNIFICANT, UNRESOLVED, comparisons, decision_label, pools
from outagefl.analysis.stats.reasons import UNDECIDED_CAUSES, Cause, Reason, from_code, has_cause, to_code
from outagefl.study import tuning
from outagefl.study.spec import RUNS

NONE = "none"
BASELINE = "baseline"

# What readers see in place of ``NONE``. Claims have the same two outcomes.
UNDECIDED = decision_label(UNRESOLVED)
NOT_TESTED = "not tested"


class Verdict(NamedTuple):
    """What may be said of a method against a baseline.

    Attributes:
        verdict: ``better``, ``worse``, ``equivalent``, ``undecided``, ``none``, or ``baseline`` for the baseline.
        reason: Why there is none, or why it is undecided although the interval excludes zero.
    """

    verdict: str
    reason: Reason | None = None

    @classmethod
    def of_row(cls, row: "Mapping[Hashable, Any] | pd.Series") -> "Verdict":
        """Return the verdict in a row of judged comparisons or of a ranking."""
        return cls(row["verdict"], from_code(row["reason"]))

    @property
    def columns(self) -> dict[str, str]:
        """Its columns in such a row."""
        return {"verdict": self.verdict, "reason": to_code(self.reason)}

    @property
    def outcome(self) -> str:
        """The verdict without ``none``, which is undecided if finer tuning could overturn it, and else not tested."""
        if self.verdict != NONE:
            return self.verdict
        is_close = self.reason is not None and self.reason.cause in UNDECIDED_CAUSES
        return UNDECIDED if is_close else NOT_TESTED


@dataclass(frozen=True)
class Tuning:
    """How well one method was tuned.

    Attributes:
        flaw: Why its best step sizes may have been missed. None if they were found.
        error: The amount by which it may fall short of its optimum, which lies between the tried values.
    """

    flaw: Reason | None = None
    error: float = 0.0

    @classmethod
    def of(cls, found: Sequence[Search], required: Iterable[str]) -> "Tuning":
        """Assess a method's searches, one for each setting that is compared.

        Args:
            found: The searches. A method without any was not tuned.
            required: The dotted keys that each search must have varied.
        """
        if not found:
            return UNTUNED
        edges = dict.fromkeys(search.edges for search in found if search.edges)
        if edges:
            return cls(Reason(Cause.NOT_ENCLOSED, ", ".join(edges)))
        fixed = [key_name(key) for key in required if not _is_varied(key, found)]
        if fixed:
            return cls(Reason(Cause.STEP_SIZE_FIXED, " and ".join(fixed)))
        return cls(error=max(search.resolution for search in found))


UNTUNED = Tuning(Reason(Cause.NOT_TUNED))


def _is_varied(key: str, found: Iterable[Search]) -> bool:
    return all(key in search.chosen and len(search.tried(key)) >= 2 for search in found)


def judge(
    tested: Mapping[Hashable, Any], own: Tuning, baseline: Tuning, margin: float, score: Score = ACCURACY
) -> Verdict:
    """Return the verdict on a method against a baseline.

    Args:
        tested: The paired ``difference``, its interval (``low``, ``high``), and the ``decision`` of the corrected tests
            from ``comparisons.decide``, which is empty for the baseline itself.
        own: The tuning of the method.
        baseline: The tuning of the baseline.
        margin: The largest difference that counts as none.
        score: The score, in whose unit the differences and the margin are.
    """
    decision = tested["decision"]
    if own.flaw:
        return Verdict(NONE, own.flaw)
    if not decision:
        return Verdict(BASELINE)
    if baseline.flaw:
        return Verdict(NONE, Reason(Cause.BASELINE_NOT_TUNED))
    of_tuning = max(own.error, baseline.error)
    if decision == EQUIVALENT and abs(tested["difference"]) + of_tuning > margin:
        return Verdict(NONE, Reason(Cause.TOO_COARSE, score.number(of_tuning, 1)))
    error = max(of_tuning, margin)
    if decision in SIGNIFICANT and abs(tested["difference"]) <= error:
        return Verdict(NONE, Reason(Cause.TUNING_ERROR, score.number(error, 1)))
    excludes_zero = tested["low"] > 0 or tested["high"] < 0
    is_lost_by_correction = decision == UNRESOLVED and excludes_zero
    return Verdict(decision_label(decision), Reason(Cause.CORRECTED) if is_lost_by_correction else None)


def step_sizes(engine: str) -> dict[str, Any]:
    """Return the step sizes that an engine's runs have, as a search space. A verdict needs all of them tuned."""
    fields = RUNS[engine].model_fields
    return {key: values for key, values in tuning.STEP_SIZES.items() if key.partition(".")[0] in fields}


def tuning_by_method(index: pd.DataFrame, root: Path) -> dict[str, Tuning]:
    """Assess the tuning of each method, in the runs of one setting or of several that are pooled."""
    if tuning.FACTOR not in index or (index[tuning.FACTOR] != tuning.TUNED).any():
        return dict.fromkeys(index["method"], UNTUNED)
    found = searches(index, root)
    tunings = {}
    for method, run in index.drop_duplicates("method")[["method", "run"]].to_numpy():
        required = step_sizes(runs.spec_of(Path(root) / run)["engine"])
        tunings[method] = Tuning.of([search for search in found if search.method == method], required)
    return tunings


def judged_comparisons(
    index: pd.DataFrame, root: Path, tail: float, baselines: Sequence[str], margin: float
) -> pd.DataFrame:
    """Compare every method of an experiment with each baseline, and judge each pair.

    Args:
        index: The runs of the experiment.
        root: The folder that the runs' paths are relative to.
        tail: The share of last rounds over which a score is averaged or, above 1, their number.
        baselines: The names of the methods to compare with.
        margin: The largest difference that counts as none, in the score's unit.

    Returns:
        The result of ``comparisons.comparisons``, with ``Verdict.columns``, the method's ``tuning_flaw``, and
        its ``spending.METRICS`` if the runs have recorded them.
    """
    scores = runs.scores(index, root, tail)
    score = runs.score_of(index, root)
    table = comparisons(scores, baselines, margin, score)
    members = {setting: {setting} for setting in scores["setting"]} | pools(scores)
    indexes = {name: index[scores["setting"].isin(own)] for name, own in members.items()}
    tunings = {name: tuning_by_method(own, root) for name, own in indexes.items()}
    spent = {name: spending_by_method(own, root) for name, own in indexes.items()}
    rows = []
    for row in table.to_dict("records"):
        own, baseline = (tunings[row["setting"]][row[key]] for key in ("method", "baseline"))
        verdict = judge(row, own, baseline, margin, score)
        rows.append({**verdict.columns, "tuning_flaw": to_code(own.flaw), **spent[row["setting"]][row["method"]]})
    return table.join(pd.DataFrame(rows))


def incompletely_tuned(judged: pd.DataFrame) -> pd.DataFrame:
    """Return the judged rows whose methods were tuned, but not well enough for a verdict."""
    flaws = judged["tuning_flaw"]
    return judged[(flaws != "") & ~has_cause(flaws, Cause.NOT_TUNED)]
