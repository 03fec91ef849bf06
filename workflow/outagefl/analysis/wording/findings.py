"""Fill the sentences of ``config/findings.yaml``. The functions below give each kind of subject its placeholders."""

import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from outagefl.analysis.claims.findings import (
    Agreement,
    CellDifference,
    ClaimSubject,
    PaperEvidence,
    Subject,
    all_meet,
)
from outagefl.analysis.measurements.numbers import NO_BREAK
from outagefl.analysis.wording.claims import describe_interval, format_number
from outagefl.analysis.wording.settings import listing
from outagefl.study.display import counted
from outagefl.study.formats.findings import DeclaredFinding, Sentence

CLEARLY = 0.5  # points by which all values must lie on one side of others for a sentence to name that side
ESTIMATES = ("{lead}", "{difference}", "{size}", "{ours}", "{other}", "{distance}")  # placeholders for our results
INCLUDES_DIVERGED = "That includes diverged runs, which score at chance level."


@dataclass(frozen=True)
class Finding:
    """A finding in plain sentences. Its details and its caveat may be empty.

    Attributes:
        caveat: What a reader must know of it who sees only how close our accuracies are to the published ones.
    """

    says: str
    details: str
    caveat: str = ""

    def __str__(self) -> str:
        return f"{self.says} {self.details}".strip()


def describe_findings(declared: Iterable[DeclaredFinding], evidence: PaperEvidence) -> list[Finding]:
    """Return those of a paper's findings for which there are runs."""
    findings = [_describe(each, evidence) for each in declared]
    return [each for each in findings if each.says]


def _describe(declared: DeclaredFinding, evidence: PaperEvidence) -> Finding:
    return Finding(
        says=_joined(declared.says, evidence),
        details=_joined(declared.details, evidence),
        caveat=_joined(declared.caveat, evidence),
    )


def _joined(sentences: Iterable[Sentence], evidence: PaperEvidence) -> str:
    texts = [_filled(each, evidence) for each in sentences]
    return " ".join(filter(None, texts)).replace(" %", f"{NO_BREAK}%").replace(" = ", f"{NO_BREAK}={NO_BREAK}")


def _filled(sentence: Sentence, evidence: PaperEvidence) -> str:
    subjects = evidence.subjects(sentence)
    if not subjects:
        return ""
    text = sentence.text if all_meet(subjects, sentence.when) else sentence.otherwise
    filled = text.format_map(_placeholders(subjects[0]))
    quotes_estimate = any(each in text for each in ESTIMATES)
    if quotes_estimate and subjects[0].has_diverged_runs:
        return f"{filled} {INCLUDES_DIVERGED}"
    return filled


def _placeholders(subject: Subject) -> dict[str, str]:
    if isinstance(subject, ClaimSubject):
        return _of_claim(subject)
    return _of_difference(subject) if isinstance(subject, CellDifference) else _of_agreement(subject)


def _of_claim(subject: ClaimSubject) -> dict[str, str]:
    result = subject.result
    settings = f"{result.settings_run:.0f} of the paper's {result.settings_claimed:.0f} settings"
    return {
        "lead": _lead(result.ours),
        "difference": f"{format_number(result.ours)}{NO_BREAK}points",
        "interval": describe_interval(result.low, result.high, result.level),
        "published": format_number(result.published),
        "overall": format_number(subject.claim.published or math.nan),
        "settings": settings if result.is_partial else "all the paper's settings",
        "seeds": counted(f"{result.n:.0f}", "seeds"),
        "value": f"{subject.value:g}",
        "chosen": f"{subject.chosen:g}",
    }


def _of_difference(subject: CellDifference) -> dict[str, str]:
    difference = subject.ours - subject.other
    return {
        "lead": _lead(difference),
        "size": _points(abs(difference)),
        "interval": describe_interval(subject.low, subject.high, subject.level),
        "ours": f"{subject.ours:.1f} %",
        "other": f"{subject.other:.1f} %",
        "seeds": counted(str(subject.seeds), "seeds"),
        "published": format_number(subject.published),
        "diverged": str(subject.diverged_seeds),
        "without_divergence": _each_in_points(subject.without_divergence),
    }


def _each_in_points(differences: Sequence[float]) -> str:
    """Word several differences: ``2.4 and −0.30 points``. Empty if there are none."""
    return f"{listing(map(format_number, differences))}{NO_BREAK}points" if differences else ""


def _of_agreement(subject: Agreement) -> dict[str, str]:
    return {"count": str(len(subject.deviations)), "distance": describe_distance(subject.deviations)}


def describe_distance(deviations: Sequence[float]) -> str:
    """Word where some values lie, so that what they are compared with can follow: ``within 0.3 points of``."""
    sizes = sorted(abs(each) for each in deviations)
    ends = listing([f"{sizes[0]:.1f}", f"{sizes[-1]:.1f}"], "to")
    if min(deviations) > CLEARLY:
        return f"{ends}{NO_BREAK}points above"
    if max(deviations) < -CLEARLY:
        return f"{ends}{NO_BREAK}points below"
    bound = math.ceil(10 * sizes[-1]) / 10
    return f"within {bound:.1f}{NO_BREAK}points of"


def _lead(difference: float) -> str:
    """Word a difference so that the name of the other method can follow: ``6.7 points ahead of``."""
    return f"{_points(abs(difference))} {'behind' if difference < 0 else 'ahead of'}"


def _points(size: float) -> str:
    decimals = 2 if size < 1 else 1
    return f"{size:.{decimals}f}{NO_BREAK}points"
