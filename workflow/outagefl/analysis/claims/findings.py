"""Measure what the sentences of ``config/findings.yaml`` are about, and decide their conditions."""

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import pandas as pd

from outagefl.analysis.claims import outcomes
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements.differences import OtherNormalisation, UnpublishedValue
from outagefl.analysis.stats.effects import LEVEL, t_interval
from outagefl.study.formats.claim import Claim
from outagefl.study.formats.findings import Condition, Selection, Sentence

CELL = ["experiment", "setting", "method"]  # the columns of a table of scores that identify a cell


@dataclass(frozen=True)
class ClaimSubject:
    """A claim's result.

    Attributes:
        result: What the runs gave.
        claim: Its declaration, whose published value is that of all its settings.
        value: The runs' value of the sentence's key, which the paper leaves open. NaN if they have none.
        chosen: The value that the study's search has chosen for that key. NaN if there is none.
    """

    result: ClaimResult
    claim: Claim
    value: float = math.nan
    chosen: float = math.nan

    @property
    def has_diverged_runs(self) -> bool:
        """Whether training diverged in one of the claim's runs."""
        return bool(self.result.grounds.diverged)


@dataclass(frozen=True)
class CellDifference:
    """The mean scores of two cells over the seeds that both have, and the interval of their difference.

    Attributes:
        published: The difference between the published values of the cells. NaN if one has none.
        without_divergence: The difference for each seed with which neither cell diverged.
    """

    ours: float
    other: float
    low: float
    high: float
    level: float
    seeds: int
    published: float
    without_divergence: tuple[float, ...]

    @property
    def diverged_seeds(self) -> int:
        """The number of seeds with which one of the cells diverged."""
        return self.seeds - len(self.without_divergence)

    @property
    def has_diverged_runs(self) -> bool:
        """Whether training diverged in one of the compared runs."""
        return self.diverged_seeds > 0


@dataclass(frozen=True)
class Agreement:
    """Our mean score minus the published one, for each selected cell that has both."""

    deviations: tuple[float, ...]
    has_diverged_runs: bool


Subject = ClaimSubject | CellDifference | Agreement


@dataclass(frozen=True)
class PaperEvidence:
    """All that the findings on one paper may rest on.

    Attributes:
        results: The result of each claim, by id.
        claims: Their declarations, by id.
        scores: A row for each run, with the columns ``CELL``, seed, score, published and diverged.
        methods: The methods that the study's file declares.
    """

    results: Mapping[str, ClaimResult]
    claims: Mapping[str, Claim]
    scores: pd.DataFrame
    methods: Mapping[str, Mapping[str, Any]]

    def subjects(self, sentence: Sentence) -> list[Subject]:
        """Return what a sentence is about. The list is empty if the runs for it are missing."""
        if sentence.against:
            return self._difference(sentence.scores, sentence.scores | sentence.against)
        if sentence.scores:
            return self._agreement(sentence.scores)
        results = [self.results[name] for name in sentence.claims if name in self.results]
        if sentence.when is not Condition.NOT_TESTED:
            results = [each for each in results if outcomes.has_verdict(each)]
        return [self._of_claim(each, sentence.key) for each in results]

    def _of_claim(self, result: ClaimResult, key: str) -> ClaimSubject:
        claim = self.claims[result.id]
        left_open = [each for each in result.grounds.differences if isinstance(each, UnpublishedValue)]
        values = [float(each.value) for each in left_open if each.key == key]
        searches = [self.methods[method].get("choose", {}) for method in claim.subjects]
        chosen = [each["chosen"] for each in searches if each.get("key") == key and "chosen" in each]
        return ClaimSubject(result, claim, values[0], chosen[0]) if values and chosen else ClaimSubject(result, claim)

    def _difference(self, one: Selection, other: Selection) -> list[Subject]:
        sides = [self._selected(one), self._selected(other)]
        if any(len(side.drop_duplicates(CELL)) != 1 for side in sides):
            return []
        pairs = sides[0].merge(sides[1], on="seed", suffixes=("", "_other")).sort_values("seed")
        if len(pairs) < 2:
            return []
        differences = pairs["score"] - pairs["score_other"]
        low, high = t_interval(differences.to_numpy())
        has_diverged = pairs["diverged"] | pairs["diverged_other"]
        difference = CellDifference(
            ours=pairs["score"].mean(),
            other=pairs["score_other"].mean(),
            low=low,
            high=high,
            level=LEVEL,
            seeds=len(pairs),
            published=(pairs["published"] - pairs["published_other"]).mean(),
            without_divergence=tuple(differences[~has_diverged]),
        )
        return [difference]

    def _agreement(self, selection: Selection) -> list[Subject]:
        # A method that replaces a selected level, as always_on does the availability, did not run in that setting.
        elsewhere = [name for name, method in self.methods.items() if not method.keys().isdisjoint(selection)]
        selected = self._selected(selection)
        in_setting = selected[~selected["method"].isin(elsewhere)]
        means = in_setting.groupby(CELL)[["score", "published", "diverged"]].mean().dropna()
        deviations = tuple(means["score"] - means["published"])
        has_diverged_runs = bool(means["diverged"].any())
        return [Agreement(deviations, has_diverged_runs)] if len(deviations) > 1 else []

    def _selected(self, selection: Selection) -> pd.DataFrame:
        rows = self.scores
        for key, value in selection.items():
            if key in CELL:
                rows = rows[rows[key] == value]
            else:
                level = f"{key}={value}"
                rows = rows.loc[[level in str(setting).split() for setting in rows["setting"]]]
        return rows


def all_meet(subjects: Sequence[Subject], condition: Condition | None) -> bool:
    """Return whether the condition of a sentence holds for all its subjects."""
    return condition is None or all(_meets(each, condition) for each in subjects)


def _meets(subject: Subject, condition: Condition) -> bool:
    if isinstance(subject, CellDifference):
        if condition is Condition.SOME_SEEDS_DIVERGED:
            return 0 < subject.diverged_seeds < subject.seeds
        return condition is Condition.TIE and subject.low <= 0 <= subject.high
    if isinstance(subject, Agreement):
        return False
    result, claim = subject.result, subject.claim
    clearly_larger = (claim.published or math.nan) * (1 + claim.size_within)
    facts = {
        Condition.NOT_TESTED: not outcomes.has_verdict(result),
        Condition.FAILS: outcomes.outcome(result) == outcomes.FAILS,
        Condition.UNDECIDED: outcomes.outcome(result) == outcomes.UNDECIDED,
        Condition.BELOW_PUBLISHED: result.high < result.published,
        Condition.INCLUDES_PUBLISHED: result.low <= result.published <= result.high,
        Condition.SMALLER_LEAD_POSSIBLE: result.low <= 0 < result.high < result.published,
        Condition.FAVOURABLE_SETTINGS: result.is_partial and result.published > clearly_larger,
        Condition.STAND_IN: result.stand_in,
        Condition.OTHER_NORMALISATION: any(isinstance(each, OtherNormalisation) for each in result.grounds.differences),
        Condition.OTHER_VALUE: not math.isnan(subject.value) and subject.value != subject.chosen,
        Condition.TIE: result.low <= 0 <= result.high,
    }
    return bool(facts[condition])
