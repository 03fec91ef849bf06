"""What some runs found about a study's main claim, and how far that can be trusted.

A claim may have a ``role``: ``lead`` is the study's main result, and ``reason`` asks whether its idea causes it.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace

import pandas as pd

from outagefl.analysis.claims import outcomes, verdicts
from outagefl.analysis.claims.claimed_range import ClaimedRange
from outagefl.analysis.claims.outcomes import has_verdict, lacks_tuning
from outagefl.analysis.claims.verdicts import ClaimResult, headline_claims
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.measurements.differences import PartOfSettings
from outagefl.analysis.measurements.numbers import NO_BREAK
from outagefl.analysis.report.summary.sentence import describe_measurement
from outagefl.analysis.report.summary.tuning_effect import Lead, tuning_effect
from outagefl.analysis.wording.claims import capitalised, describe_incomplete_tuning, format_number, unit
from outagefl.analysis.wording.outcomes import describe_outcome
from outagefl.analysis.wording.settings import listing, span
from outagefl.study.display import counted

_CALIBRATION = {
    verdicts.CALIBRATED: "the checked baselines match the paper",
    verdicts.MISSED: "the baselines miss their published values",
    verdicts.NOTHING_PUBLISHED: "the study lists no published baselines",
}
_NO_LONGER_SHOWN = "With equal tuning, the runs no longer support the claim"  # of a bound or a value
_AS_VERB = dict.fromkeys((outcomes.UNDECIDED, outcomes.NOT_TESTED), "is ")
_VERBS = {  # in the singular and in the plural
    outcomes.HOLDS: ("holds", "hold"),
    outcomes.SMALLER: ("holds but smaller", "hold but smaller"),
    outcomes.FAILS: ("does not hold", "do not hold"),
    outcomes.UNDECIDED: ("is undecided", "are undecided"),
}


@dataclass(frozen=True)
class Statement:
    """One claim's result in words.

    Attributes:
        outcome: One of ``outcomes.OUTCOMES``.
        label: The outcome with its qualifier. It is empty for a demonstration, whose caveat says that once.
        measured: A sentence with our value, its confidence interval and the published value. If tuning is
            incomplete, a second sentence names the methods and the remedy.
    """

    outcome: str
    label: str
    measured: str

    @classmethod
    def of(cls, result: ClaimResult) -> "Statement":
        """Put a result into words."""
        is_demonstration = result.fidelity == fidelity.DEMONSTRATION
        described = describe_outcome(replace(result, diverged=""))  # the sentence after it names the diverged runs
        label = "" if is_demonstration else f"{capitalised(described)}."
        if label and result.role == "reason":  # it follows the main claim, whose outcome may be another
            label = f"The explanation {_AS_VERB.get(outcomes.outcome(result), '')}{described}."
        measured = f"{describe_measurement(result)} {describe_incomplete_tuning(result)}".strip()
        return cls(outcomes.outcome(result), label, measured)

    def __str__(self) -> str:
        return f"{self.label} {self.measured}".strip()


@dataclass(frozen=True)
class StudyFinding:
    """The result of a study's main claim.

    Attributes:
        lead: The main claim.
        others: The same claim under equal tuning, and the claims with the role ``reason``, where these were run.
        counts: How many of all the study's claims have each outcome, among those that training runs have tested.
        failed: All its claims that do not hold, including those of the theory.
        partial: How many of ``counts`` were run in only some of their settings.
        tested: The results that ``counts`` counts.
    """

    lead: ClaimResult
    others: tuple[ClaimResult, ...]
    counts: Counter[str]
    failed: tuple[ClaimResult, ...]
    partial: Counter[str] = field(default_factory=Counter)
    tested: tuple[ClaimResult, ...] = ()

    @property
    def has_verdict(self) -> bool:
        """Whether the runs judge the claim, as opposed to only measuring it."""
        return has_verdict(self.lead)

    @property
    def _is_tuned(self) -> bool:
        return any(each.is_tuned for each in (self.lead, *self.others))

    @property
    def is_untuned_demonstration(self) -> bool:
        """Whether the main claim was measured only in a demonstration, without tuning."""
        return bool(self.lead.n) and self.lead.fidelity == fidelity.DEMONSTRATION and not self._is_tuned

    @property
    def statements(self) -> list[Statement]:
        """The main result, followed by the tuned one and by any ablation whose outcome differs from it.

        If equal tuning takes the lead away, a statement says that first, and the tuned result precedes the untuned one.
        """
        main = outcomes.outcome(self.lead)
        leads = [self.lead, *(each for each in self.others if each.role == "lead")]
        ablations = [each for each in self.others if each.role != "lead" and outcomes.outcome(each) != main]
        tuned = next((each for each in leads if each.is_tuned), None)
        untuned = next((each for each in leads if not each.is_tuned), None)
        warning = _lost_by_tuning(untuned, tuned) if tuned and untuned else None
        if tuned and untuned and warning:
            leads = [tuned, untuned]
        # In a study's own settings, the tuned result is the only answer.
        shown = [each for each in (*leads, *ablations) if not (tuned and each.hyperparameters and lacks_tuning(each))]
        return [*filter(None, [warning]), *map(Statement.of, shown)]

    @property
    def caveat(self) -> str:
        """What the result rests on. It is empty if nothing was trained."""
        lead = self.lead
        if not lead.n:
            return ""
        data = ", ".join(lead.grounds.data_sets)
        if lead.stand_in:
            data = f"stand-in {data}"
        seeds = counted(f"{lead.n:.0f}", "seeds")
        runs = f"{seeds} on {data}"
        if lead.fidelity == fidelity.DEMONSTRATION:
            return f"A demonstration ({runs}), not a test."
        text = f"From {runs}"
        if lead.is_own_question:
            return f"{text}."
        is_reduced = _has_reduced_setting(lead)
        if is_reduced:
            text += ", in a reduced setting"
        if lead.own_settings:
            text += " of our own" if is_reduced else ", in a setting of our own"
        text = "; ".join(filter(None, [text, _CALIBRATION.get(lead.calibration)])) + "."
        if lead.calibration == verdicts.NOTHING_PUBLISHED and not lead.own_settings and not self._is_tuned:
            text += " The methods were not tuned, so set `own_settings: true` unless their settings are a paper's."
        return text

    @property
    def tally(self) -> str:
        """The outcomes of all tested claims, so that the main one does not hide the others. Empty if it is alone."""
        if self.counts.total() < 2:
            return ""
        parts = []
        for name, verbs in _VERBS.items():
            if count := self.counts[name]:
                parts.append(f"{count} {verbs[count > 1]}")
        total, partial = self.counts.total(), self.partial.total()
        text = f"Of {total} claims tested by training, {', '.join(parts)}."
        if not partial:
            return text
        some = "all" if partial == total else str(partial)
        return f"{text} We ran {some} of these claims in only part of the paper's settings."

    @property
    def basis(self) -> str:
        """The data sets and the seeds of all tested claims, as a sentence. Empty if there are none."""
        data_sets = [name for each in self.tested for name in each.grounds.data_sets]
        if not data_sets:
            return ""
        seeds = counted(span(int(each.n) for each in self.tested), "seeds")
        return f"We trained on {listing(data_sets)}, with {seeds}."


def findings(evaluated: pd.DataFrame) -> dict[str, StudyFinding]:
    """Return the finding of each study that has a claim with the role ``lead``.

    Of several such claims, the first with a verdict is taken, or else the first that was run.

    Args:
        evaluated: The table of results from ``verdicts.to_table``.
    """
    headlines = by_strength(headline_claims(evaluated))
    judged = [each for each in verdicts.from_table(evaluated) if has_verdict(each)]
    found = {}
    for study in evaluated["study"].unique():
        own = [each for each in headlines if each.study == study]
        if leads := _first_lead(own):
            ablations = [each for each in own if each.role == "reason"]
            own_judged = [each for each in judged if each.study == study]
            found[study] = _finding(leads[0], [*leads[1:], *ablations], own_judged)
    return found


def by_strength(results: Iterable[ClaimResult]) -> list[ClaimResult]:
    """Sort results: those with a verdict, those that were only measured, then those that were not run."""
    return sorted(results, key=lambda each: (each.verdict == verdicts.NOT_RUN, not has_verdict(each)))


def _finding(lead: ClaimResult, others: Sequence[ClaimResult], judged: Sequence[ClaimResult]) -> StudyFinding:
    """Build a finding from the main claim, those that go with it, and all the study's results that have a verdict."""
    were_run = tuple(each for each in others if each.verdict != verdicts.NOT_RUN)
    trained = [each for each in judged if each.n]
    counts = Counter(map(outcomes.outcome, trained))
    partial = Counter(outcomes.outcome(each) for each in trained if each.is_partial)
    failed = tuple(each for each in judged if outcomes.outcome(each) == outcomes.FAILS)
    return StudyFinding(lead, were_run, counts, failed, partial, tuple(trained))


def _has_reduced_setting(result: ClaimResult) -> bool:
    """Return whether the runs are reduced in a way that neither the outcome nor the description of the data tells."""
    changes = [each for each in result.grounds.differences if each.alters_setting]
    if has_verdict(result):  # its outcome already says how many settings were run
        changes = [each for each in changes if not isinstance(each, PartOfSettings)]
    return result.fidelity == fidelity.REDUCED and bool(changes)


def _first_lead(results: list[ClaimResult]) -> list[ClaimResult]:
    """Return the results of the first main claim. There are two if it was judged both untuned and tuned."""
    leads = [each for each in results if each.role == "lead"]
    return [each for each in leads if each.id == leads[0].id]


def _lost_by_tuning(untuned: ClaimResult, tuned: ClaimResult) -> Statement | None:
    """Say that a claim's support is gone after equal tuning, whether or not the tuned result has a verdict."""
    effect = tuning_effect(_as_lead(untuned), _as_lead(tuned))
    if not effect:
        return None
    label = effect if ClaimedRange.of(tuned).is_lead else _NO_LONGER_SHOWN
    change = f"The estimate goes from {format_number(untuned.ours)} to {format_number(tuned.ours)}"
    return Statement(outcomes.outcome(tuned), f"{label}.", f"{change}{NO_BREAK}{unit(tuned)}.")


def _as_lead(result: ClaimResult) -> Lead:
    """Measure a result from the value of no effect. Without a verdict, its interval tells whether it shows a lead."""
    claimed = ClaimedRange.of(result)
    if has_verdict(result):
        is_affirmed = outcomes.outcome(result) in (outcomes.HOLDS, outcomes.SMALLER)
        is_shown = is_affirmed and result.verdict != verdicts.NEGLIGIBLE
    else:
        is_shown = claimed.contains(result.low, result.high)
    origin = claimed.low if claimed.is_lead else 0.0
    return Lead(result.ours - origin, result.high - origin, is_shown)
