"""The answers of releases 0.1.1 and 0.2.0, as paragraphs of text. Today ``report.summary`` presents the results."""

import math
import textwrap
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

import pandas as pd

from outagefl.analysis.claims import verdicts
from outagefl.analysis.claims.outcomes import has_verdict
from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import ClaimResult, headline_claims
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.measurements.numbers import DASH, NO_BREAK
from outagefl.analysis.report.shipped import CLAIMS, shipped_folders
from outagefl.analysis.report.summary.finding import by_strength
from outagefl.analysis.report.summary.quote import read_origins
from outagefl.analysis.wording.claims import (
    WIDTH,
    calibration,
    capitalised,
    describe_fidelity,
    format_number,
    notices,
    unit,
)
from outagefl.study.display import counted, label
from outagefl.study.formats.claim import EFFECT, PROTOCOLS

STYLES: dict[str, dict[str, Any]] = {  # Okabe and Ito's colours; the markers repeat what they encode
    verdicts.REPRODUCED: {"color": "#0072b2", "marker": "o"},
    verdicts.SIZE_OPEN: {"color": "#0072b2", "marker": "^", "markerfacecolor": "white", "markeredgewidth": 2},
    verdicts.LARGER: {"color": "#009e73", "marker": "P"},
    verdicts.DIRECTION_ONLY: {"color": "#56b4e9", "marker": "^"},
    verdicts.NEGLIGIBLE: {"color": "#e69f00", "marker": "v"},
    verdicts.NOT_REPRODUCED: {"color": "#d55e00", "marker": "X"},
    verdicts.UNRESOLVED: {"color": "#8c8c8c", "marker": "o", "markerfacecolor": "white", "markeredgewidth": 2},
    verdicts.TOO_CLOSE: {"color": "#8c8c8c", "marker": "s", "markerfacecolor": "white", "markeredgewidth": 2},
    verdicts.UNCALIBRATED: {"color": "#777777", "marker": "h"},
    verdicts.TUNING_INCOMPLETE: {"color": "#777777", "marker": ">"},
    verdicts.DEMONSTRATION: {"color": "#777777", "marker": "s"},
}
ROW = 0.8  # in the figure of claims, the height of one claim in inches
PANEL = 0.9  # and that of a panel's axis
WORDS = {  # verdicts that are not listed here are shown by their own name
    verdicts.REPRODUCED: "Yes",
    verdicts.SIZE_OPEN: "The direction holds, the size is open",
    verdicts.LARGER: "Yes, larger",
    verdicts.DIRECTION_ONLY: "Yes, smaller",
    verdicts.NEGLIGIBLE: "Hardly",
    verdicts.NOT_REPRODUCED: "No",
    verdicts.UNRESOLVED: "Not decided",
}
NO_VERDICT = {  # shown without "In reduced runs", because fidelity does not matter once the verdict is withheld
    verdicts.UNCALIBRATED: "A finding about our setting, not a verdict on the paper",
    verdicts.TUNING_INCOMPLETE: "No verdict, since a best trial lies on the edge of the search",
}
QUESTIONS = ("Does it hold?", "Does its idea help?")
MEASUREMENTS = ("Main comparison", "Ablation")  # replace the questions if the runs cannot answer them
REPEATING = (
    "Repeating a recorded study takes up to hours, and downloads the official data in place of any stand-ins. "
    "The minutes above are those of one comparison."
)


class Answer(NamedTuple):
    """The answer of one headline claim.

    Attributes:
        verdict: One of ``verdicts.VERDICTS``.
        word: The verdict as a short answer with its limits, such as ``In reduced runs, yes.``
        numbers: The sentences that give the measured and the published value.
        heading: The question that is answered, or the name of the measurement if there is no verdict.
        has_verdict: Whether the answer judges the paper.
    """

    verdict: str
    word: str
    numbers: str
    heading: str
    has_verdict: bool = False


class Paper(NamedTuple):
    """One row of the table of answers.

    Attributes:
        study: The name of the study.
        title: The title of the study.
        lead: The answer to the paper's main claim.
        reason: The answer to its ablation. None if no claim of the study has the role ``reason``.
        tested: The data, sizes, seeds and computing time behind the answers.
        distance: The fidelity of the runs, with their most serious differences from the paper.
        calibration: Whether the baselines reach their published values.
    """

    study: str
    title: str
    lead: Answer
    reason: Answer | None
    tested: str
    distance: str
    calibration: str = ""


class Recorded(NamedTuple):
    """A paper's answer from runs that ship with the package, with their scale and the command that repeats them."""

    paper: Paper
    scale: str
    trained_by: str
    command: str


def papers(evaluated: pd.DataFrame) -> Iterator[Paper]:
    """Yield the answer of each study that has a claim with the role ``lead``.

    Args:
        evaluated: The table of results from ``verdicts.to_table``.
    """
    claims = by_strength(headline_claims(evaluated))
    for study in evaluated["study"].unique():
        # Later entries overwrite earlier ones, so reversing keeps the first claim of each role.
        by_role = {each.role: each for each in reversed(claims) if each.study == study}
        if lead := by_role.get("lead"):
            reason = _answer_with_other_tuning(by_role["reason"], claims) if "reason" in by_role else None
            tested = conditions(lead)
            ablation = by_role.get("reason", lead)
            if ablation.n and (ablation.ran, ablation.n) != (lead.ran, lead.n):
                tested += f". Ablation: {ablation.ran}; {counted(f'{ablation.n:.0f}', 'seeds')}"
            yield Paper(
                study,
                lead.paper,
                _answer_with_other_tuning(lead, claims),
                reason,
                tested,
                describe_fidelity(lead),
                calibration(lead),
            )


def _answer_with_other_tuning(result: ClaimResult, claims: Sequence[ClaimResult]) -> Answer:
    """Return a claim's answer. If the claim was judged both untuned and tuned, append the other result."""
    first = answer(result)
    for other in claims:
        is_same = (other.study, other.id, other.protocol) == (result.study, result.id, result.protocol)
        if is_same and other.is_tuned != result.is_tuned:
            untuned = "" if other.is_tuned else " (untuned)"
            return first._replace(numbers=f"{first.numbers} {verdict_label(other)}{untuned}{describe_value(other)}.")
    return first


def answer(result: ClaimResult) -> Answer:
    """Build the answer of one headline claim."""
    sentences = [f"{result.headline}{describe_value(result)}"]
    if result.comparison:
        sentences.append(f"Shown: {result.comparison}")
    if result.verdict == verdicts.TUNING_INCOMPLETE:
        sentences.append(result.note)
    if result.says == EFFECT and result.verdict in (verdicts.UNRESOLVED, verdicts.TOO_CLOSE) and result.p < 1:
        sentences.append(f"Multiplicity-adjusted p = {result.p:.2f}")
    headings = QUESTIONS if has_verdict(result) else MEASUREMENTS
    numbers = " ".join(f"{capitalised(each)}." for each in sentences)
    return Answer(
        result.verdict, f"{verdict_label(result)}.", numbers, headings[result.role == "reason"], has_verdict(result)
    )


def verdict_label(result: ClaimResult) -> str:
    """Phrase a verdict as an answer with its limits: reduced runs, seeds still needed, diverged training."""
    if fidelity.NOT_RECORDED in (result.fidelity, result.calibration):
        return "Measured"
    text = WORDS.get(result.verdict, capitalised(result.verdict))
    is_reduced = result.fidelity == fidelity.REDUCED
    if result.verdict in NO_VERDICT:
        text = NO_VERDICT[result.verdict] + (" (equal tuning)" if result.is_tuned else "")
    elif has_verdict(result) and result.is_theory:
        text = f"In a {'reduced ' if is_reduced else ''}computation without training, {text.lower()}"
    elif result.is_tuned:
        text = f"Under equal tuning{' in reduced runs' if is_reduced else ''}, {text.lower()}"
    elif is_reduced:
        text = f"In reduced runs, {text.lower()}"
    if not math.isnan(result.seeds_needed):
        text += f" (about {result.seeds_needed:,.0f} seeds would tell)"
    return f"{text}, but {result.diverged}" if result.diverged else text


def describe_value(result: ClaimResult, *, interval: bool = True) -> str:
    """Format our value as the end of a sentence, followed by the published value if they are comparable.

    Args:
        result: The result of a claim.
        interval: Whether to include the confidence interval.

    Returns:
        A text that begins with a colon, or an empty text if nothing was measured.
    """
    if math.isnan(result.ours):
        return ""
    text = f": {format_number(result.ours)}{NO_BREAK}{unit(result)}"
    if interval and not math.isnan(result.low):
        level = "interval" if math.isnan(result.level) else f"{100 * result.level:.4g}{NO_BREAK}% CI"
        text += f" ({level} {format_number(result.low)} to {format_number(result.high)})"
    if has_verdict(result) and not math.isnan(result.published):
        text += f", published {format_number(result.published)}"
    return text


def conditions(result: ClaimResult) -> str:
    """Describe the data, size, seeds and computing time behind a claim. A claim that was not run gets a dash."""
    if not result.n:
        return DASH
    protocol = "" if result.protocol in ("", PROTOCOLS[0]) else f"protocol: {label(result.protocol, 'protocol')}"
    seeds = counted(f"{result.n:.0f}", "seeds")
    return "; ".join(filter(None, [result.ran, result.data, protocol, seeds, _training_time(result)]))


def _training_time(result: ClaimResult) -> str:
    """Describe the CPU time of training, or the elapsed time if the runs did not record their CPU time."""
    if not math.isnan(result.cpu_minutes):
        return f"{format_number(result.cpu_minutes)} CPU-minutes"
    return "" if math.isnan(result.minutes) else f"{format_number(result.minutes)} minutes of elapsed time"


def headings(answered: Sequence[Paper]) -> tuple[str, ...]:
    """Return the column headings of the table of answers. They are questions only if every paper has a verdict."""
    all_have_verdicts = all(paper.lead.has_verdict for paper in answered)
    return ("Paper", *(QUESTIONS if all_have_verdicts else MEASUREMENTS), "Tested on")


def format_answers(evaluated: pd.DataFrame, width: int = WIDTH, recorded: Mapping[str, Recorded] | None = None) -> str:
    """Format the table of answers for a terminal, with one paragraph per paper.

    Args:
        evaluated: The table of results from ``verdicts.to_table``.
        width: The line width in characters.
        recorded: Maps a study to its answer from the runs that ship with the package. That answer is shown below the
            one that was measured here.
    """
    paragraphs = [textwrap.fill(notice, width) for notice in notices(evaluated)]
    for paper in papers(evaluated):
        lines = _aligned_lines(_labelled_texts(paper), width)
        if recorded:
            lines.insert(0, f"MEASURED HERE, at scale {evaluated['scale'].iloc[0]}")
        if shipped := (recorded or {}).get(paper.study):
            cells = [
                *_labelled_texts(shipped.paper),
                ("Trained by", shipped.trained_by),
                ("To repeat", shipped.command),
            ]
            lines.append(f"RECORDED with the package, not run here: longer runs at scale {shipped.scale}")
            lines += _aligned_lines(cells, width)
        paragraphs.append("\n".join([paper.title, *lines]))
    if recorded:
        paragraphs.append(textwrap.fill(REPEATING, width))
    return "\n\n".join(paragraphs)


def _labelled_texts(paper: Paper) -> list[tuple[str, str]]:
    answers = [(each.heading, f"{each.word} {each.numbers}") for each in (paper.lead, paper.reason) if each]
    calibrated = [("Calibration", paper.calibration)] if paper.calibration else []
    return [*answers, *calibrated, ("Tested on", paper.tested), ("Fidelity", paper.distance)]


def _aligned_lines(cells: Sequence[tuple[str, str]], width: int) -> list[str]:
    return [textwrap.fill(f"  {heading:<21} {cell}", width, subsequent_indent=" " * 24) for heading, cell in cells]


def recorded_beside(evaluated: pd.DataFrame) -> dict[str, Recorded]:
    """Study → its recorded answer, where ``evaluated`` has none. A study under another title is another study."""
    unanswered = {(each.study, each.title) for each in papers(evaluated) if not each.lead.has_verdict}
    found: dict[str, Recorded] = {}
    for folder in shipped_folders() if unanswered else ():
        origins = read_origins(folder)
        for paper in papers(read_claims(folder / CLAIMS)):
            if (paper.study, paper.title) in unanswered and paper.lead.has_verdict and paper.study not in found:
                origin = origins.loc[paper.study]
                found[paper.study] = Recorded(
                    paper, str(origin["scale"]), str(origin["trained_by"]), str(origin["command"])
                )
    return found
