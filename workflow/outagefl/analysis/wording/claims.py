"""Phrases about a claim's result: its value, what was run, its distance from the paper, and its caveats."""

import math
import re
from collections.abc import Sequence

import pandas as pd

from outagefl.analysis.claims import verdicts
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.measurements.numbers import DASH, NO_BREAK
from outagefl.analysis.stats.judge import COMPLETE_SPACE, WIDEN_SEARCH
from outagefl.study.display import counted, label
from outagefl.study.formats.claim import HEADLINE, PROTOCOLS, WINS

NOTICES = {
    fidelity.DEMONSTRATION: "A demonstration has another schedule or scenario than the paper. It reports what it "
    "measured, and does not judge the paper.",
    fidelity.NOT_RECORDED: "An earlier release stored these results, without their distance from the papers' settings. "
    "They do not judge the papers until `outagefl reproduce` has analysed them again.",
}
CALIBRATION_NOTICES = {
    verdicts.MISSED: "Uncalibrated runs have baselines that miss their published values, so they are another "
    "experiment. Their effects are findings about our setting, and do not judge the paper.",
    verdicts.NOTHING_PUBLISHED: "Some results could not be calibrated, since we have no published values for their "
    "baselines. Nothing shows that their runs are the paper's experiment.",
    fidelity.NOT_RECORDED: "An earlier release stored these verdicts without comparing the baselines with their "
    "published values. Do not cite them until `outagefl report` has analysed the runs again.",
}
NAMED_DIFFERENCES = 4  # how many differences an answer names; claims.csv lists all of them
WIDTH = 110  # characters
_OPEN_SEARCHES = re.compile(r"best trial on the edge of the search: (.*?), so ")  # in the note of a result


def headline_claims(evaluated: pd.DataFrame) -> list[ClaimResult]:
    """Return one protocol's results of each headline claim: ``paper`` if it was run, otherwise the first."""
    claims = [each for each in verdicts.from_table(evaluated) if each.family == HEADLINE]
    protocol_of = {(each.study, each.id): each.protocol for each in reversed(claims)}
    protocol_of |= {(each.study, each.id): each.protocol for each in claims if each.protocol == PROTOCOLS[0]}
    return [each for each in claims if each.protocol == protocol_of[each.study, each.id]]


def has_verdict(result: ClaimResult) -> bool:
    """Return whether a result judges the paper, as opposed to only reporting a measurement."""
    has_verdict = result.verdict not in (verdicts.NOT_RUN, *verdicts.WITHHELD)
    return has_verdict and result.fidelity not in NOTICES and result.calibration != fidelity.NOT_RECORDED


def lacks_tuning(result: ClaimResult) -> bool:
    """Return whether a claim is not tested because it compares untuned methods in the study's own settings."""
    return result.verdict == verdicts.TUNING_INCOMPLETE and result.own_settings and not result.is_tuned


def notices(evaluated: pd.DataFrame) -> list[str]:
    """Return the caveats that a reader must see before any of these results."""
    levels = set(evaluated["fidelity"])
    # Results without a fidelity have a notice that covers their calibration too.
    of_papers = [each for each in verdicts.from_table(evaluated) if not _has_no_paper(each)]
    outcomes = set() if fidelity.NOT_RECORDED in levels else {each.calibration for each in of_papers}
    return [
        *(notice for level, notice in NOTICES.items() if level in levels),
        *(notice for outcome, notice in CALIBRATION_NOTICES.items() if outcome in outcomes),
    ]


def _has_no_paper(result: ClaimResult) -> bool:
    return result.is_own_question and result.calibration == verdicts.NOTHING_PUBLISHED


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


def unit(result: ClaimResult) -> str:
    """Return the unit of a claim's values as it is shown to readers."""
    return "% of pairs" if result.says == WINS else result.unit


def format_number(value: float) -> str:
    """Format a number for a sentence, with at least two significant digits and no exponent."""
    if math.isinf(value):
        return "∞" if value > 0 else "−∞"
    decimals = 0 if abs(value) >= 100 else 1
    if 0 < abs(value) < 1:
        decimals = 1 - math.floor(math.log10(abs(value)))
    return f"{value:z,.{decimals}f}".replace("-", "−")


def capitalised(text: str) -> str:
    """Capitalise a text to start a sentence. Greek letters and names such as pFedMe keep their case."""
    is_word = text[:1].isascii() and text.partition(" ")[0].islower()
    return text[:1].upper() + text[1:] if is_word else text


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


def calibration(result: ClaimResult) -> str:
    """Describe the outcome of a claim's calibration with its values. Theory and demonstrations have none."""
    if not result.calibration or _has_no_paper(result):
        return ""
    values = f": {result.baselines}" if result.baselines else ""
    return f"{capitalised(verdicts.CALIBRATIONS[result.calibration])}{values}."


def describe_incomplete_tuning(result: ClaimResult) -> str:
    """Name the methods whose tuning is incomplete, and the remedy. Empty if there are none."""
    if lacks_tuning(result):
        remedy = "" if result.hyperparameters else ", so add `tune` to the experiment"
        return f"The difference may come from the learning rates{remedy}."
    if COMPLETE_SPACE in result.note:
        return f"{capitalised(result.note.partition(COMPLETE_SPACE)[0])}{COMPLETE_SPACE}."
    methods = _OPEN_SEARCHES.search(result.note)
    if not methods and result.verdict != verdicts.TUNING_INCOMPLETE:
        return ""
    whose = methods[1] if methods else "a method"
    return f"The best trial of {whose} lies on the edge of the search, so {WIDEN_SEARCH}."


def describe_basis(results: Sequence[ClaimResult]) -> str:
    """List what was run for some claims of one study, each fact once. Empty if nothing was trained."""
    facts = [fact for result in results for fact in f"{result.ran}; {result.data}".split("; ") if fact]
    if facts and any(result.own_settings for result in results):
        facts.append(fidelity.OWN_SETTINGS)
    return "; ".join(dict.fromkeys(facts))


def describe_fidelity(result: ClaimResult) -> str:
    """Describe a claim's fidelity with the most serious differences. A claim without one gets a dash."""
    if not result.fidelity:
        return DASH
    differences = [each for each in result.differences.split("; ") if each]
    if result.own_settings:
        differences = differences[:-1]  # that caveat is always listed last, and gets a sentence of its own below
    text = capitalised(result.fidelity)
    if differences:
        text += ": " + "; ".join(differences[:NAMED_DIFFERENCES])
    if more := differences[NAMED_DIFFERENCES:]:
        text += f"; and {len(more)} more"
    if result.own_settings:
        text += f". {capitalised(fidelity.OWN_SETTINGS)}"
    return f"{text}."
