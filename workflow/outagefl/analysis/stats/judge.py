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
from outagefl.study import tuning
from outagefl.study.spec import RUNS

NONE = "none"
BASELINE = "baseline"
# The reasons for a verdict
NOT_TUNED = "nothing was tuned"
NOT_ENCLOSED = "not enclosed"
BASELINE_NOT_TUNED = "baseline not fully tuned"
TUNING_ERROR = "within tuning error"
TOO_COARSE = "tuning too coarse for equivalence"
CORRECTED = "not significant after correction"

# What readers see in place of ``NONE``. Claims have the same two outcomes.
UNDECIDED = decision_label(UNRESOLVED)
NOT_TESTED = "not tested"

WIDEN_SEARCH = "allow more trials, or give ranges, which the search may leave"
COMPLETE_SPACE = "add the missing step size to the search space"


class Verdict(NamedTuple):
    """What may be said of a method against a baseline.

    Attributes:
        verdict: ``better``, ``worse``, ``equivalent``, ``undecided``, ``none``, or ``baseline`` for the baseline.
        reason: Why there is none, or why it is undecided although the interval excludes zero. Otherwise empty.
    """

    verdict: str
    reason: str = ""

    @property
    def outcome(self) -> str:
        """The word for readers. A difference that finer tuning could overturn is undecided."""
        if self.verdict != NONE:
            return self.verdict
        return UNDECIDED if self.reason.startswith((TUNING_ERROR, TOO_COARSE)) else NOT_TESTED

    def __str__(self) -> str:
        return f"{self.outcome}: {describe_reason(self.reason)}" if self.reason else self.outcome


def describe_reason(reason: str) -> str:
    """Put a reason, as CSV files store it, into words for readers."""
    return reason.replace(NOT_TUNED, "no equal tuning").replace(NOT_ENCLOSED, "best value at the edge of the search")


@dataclass(frozen=True)
class Tuning:
    """How well one method was tuned.

    Attributes:
        flaw: Why its best step sizes may have been missed. Empty if they were found.
        error: The amount by which it may fall short of its optimum, which lies between the tried values.
    """

    flaw: str = ""
    error: float = 0.0

    @classmethod
    def of(cls, found: Sequence[Search], required: Iterable[str]) -> "Tuning":
        """Assess a method's searches, one for each setting that is compared.

        Args:
            found: The searches. A method without any was not tuned.
            required: The dotted keys that each search must have varied.
        """
        if not found:
            return cls(NOT_TUNED)
        if edges := dict.fromkeys(search.edges for search in found if search.edges):
            return cls(not_enclosed(", ".join(edges)))
        fixed = [key for key in required if any(key not in each.chosen or len(each.tried(key)) < 2 for each in found)]
        if fixed:
            return cls(f"{' and '.join(map(key_name, fixed))} not tuned")
        return cls(error=max(search.resolution for search in found))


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
        return Verdict(NONE, BASELINE_NOT_TUNED)
    of_tuning = max(own.error, baseline.error)
    if decision == EQUIVALENT and abs(tested["difference"]) + of_tuning > margin:
        return Verdict(NONE, f"{TOO_COARSE} ({score.number(of_tuning, 1)})")
    error = max(of_tuning, margin)
    if decision in SIGNIFICANT and abs(tested["difference"]) <= error:
        return Verdict(NONE, f"{TUNING_ERROR} ({score.number(error, 1)})")
    excludes_zero = tested["low"] > 0 or tested["high"] < 0
    return Verdict(decision_label(decision), CORRECTED if decision == UNRESOLVED and excludes_zero else "")


def not_enclosed(edges: str) -> str:
    """Return the flaw of a search whose ``Search.edges`` are these. Empty if it has none."""
    return f"{NOT_ENCLOSED} ({edges})" if edges else ""


def remedy(flaw: str) -> str:
    """Say how to complete a search that has this flaw."""
    return WIDEN_SEARCH if flaw.startswith(NOT_ENCLOSED) else COMPLETE_SPACE


def step_sizes(engine: str) -> dict[str, Any]:
    """Return the step sizes that an engine's runs have, as a search space. A verdict needs all of them tuned."""
    fields = RUNS[engine].model_fields
    return {key: values for key, values in tuning.STEP_SIZES.items() if key.partition(".")[0] in fields}


def tuning_by_method(index: pd.DataFrame, root: Path) -> dict[str, Tuning]:
    """Assess the tuning of each method, in the runs of one setting or of several that are pooled."""
    if tuning.FACTOR not in index or (index[tuning.FACTOR] != tuning.TUNED).any():
        return dict.fromkeys(index["method"], Tuning(NOT_TUNED))
    found = searches(index, root)
    tunings = {}
    for method, run in index.drop_duplicates("method")[["method", "run"]].to_numpy():
        required = step_sizes(runs.read_record(Path(root) / run, "spec")["engine"])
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
        The result of ``comparisons.comparisons``, with the fields of ``Verdict``, the method's ``tuning_flaw``, and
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
        rows.append({**verdict._asdict(), "tuning_flaw": own.flaw, **spent[row["setting"]][row["method"]]})
    return table.join(pd.DataFrame(rows))
