"""Phrases about a claim's result: its numbers, what was run, its distance from the paper, and its caveats."""

import math
from collections.abc import Sequence

import pandas as pd

from outagefl.analysis.claims import reasons, verdicts
from outagefl.analysis.claims.outcomes import lacks_tuning
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.measurements.differences import OwnSettings
from outagefl.analysis.measurements.numbers import DASH, NO_BREAK
from outagefl.analysis.wording.calibration import CALIBRATIONS
from outagefl.analysis.wording.differences import OWN_SETTINGS, describe_differences
from outagefl.analysis.wording.reasons import describe_flaws, sentence
from outagefl.analysis.wording.verdicts import WIDEN_SEARCH
from outagefl.data.notes import phrases
from outagefl.study.formats.claim import WINS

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


def notices(evaluated: pd.DataFrame) -> list[str]:
    """Return the caveats that a reader must see before any of these results."""
    levels = set(evaluated["fidelity"])
    # Results without a fidelity have a notice that covers their calibration too.
    of_papers = [each for each in verdicts.from_table(evaluated) if not _has_no_paper(each)]
    outcomes = set() if fidelity.NOT_RECORDED in levels else {each.calibration for each in of_papers}
    on_fidelity = [notice for level, notice in NOTICES.items() if level in levels]
    on_calibration = [notice for outcome, notice in CALIBRATION_NOTICES.items() if outcome in outcomes]
    return [*on_fidelity, *on_calibration]


def _has_no_paper(result: ClaimResult) -> bool:
    return result.is_own_question and result.calibration == verdicts.NOTHING_PUBLISHED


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


def format_level(level: float) -> str:
    """Format a confidence level, such as ``97.5 %``."""
    percent = 100 * level
    return f"{percent:.{3 if percent < 99.95 else 5}g}{NO_BREAK}%"


def describe_interval(low: float, high: float, level: float) -> str:
    """Word a confidence interval with its level, as in ``95 % interval: 5.7 to 7.7``."""
    return f"{format_level(level)} interval: {format_number(low)} to {format_number(high)}"


def format_interval(low: float, high: float, level: float) -> str:
    """Format an interval as ``[95 % CI: 5.7, 7.7]``. Earlier releases did not store the level."""
    name = "" if math.isnan(level) else f"{format_level(level)}{NO_BREAK}CI:{NO_BREAK}"
    return f"[{name}{format_number(low)},{NO_BREAK}{format_number(high)}]"


def capitalised(text: str) -> str:
    """Capitalise a text to start a sentence. Greek letters and names such as pFedMe keep their case."""
    is_word = text[:1].isascii() and text.partition(" ")[0].islower()
    return text[:1].upper() + text[1:] if is_word else text


def calibration(result: ClaimResult) -> str:
    """Describe the outcome of a claim's calibration with its values. Theory and demonstrations have none."""
    if not result.calibration or _has_no_paper(result):
        return ""
    values = f": {result.baselines}" if result.baselines else ""
    return f"{capitalised(CALIBRATIONS[result.calibration])}{values}."


def describe_incomplete_tuning(result: ClaimResult) -> str:
    """Name the methods whose tuning is incomplete, and the remedy. Empty if there are none."""
    if lacks_tuning(result):
        remedy = "" if result.hyperparameters else ", so add `tune` to the experiment"
        return f"The difference may come from the learning rates{remedy}."
    if incomplete := result.reason(reasons.IncompleteTuning):
        return f"{capitalised(sentence(incomplete))}."
    open_searches = result.reason(reasons.OpenSearches)
    if not open_searches and result.verdict != verdicts.TUNING_INCOMPLETE:
        return ""
    whose = describe_flaws(open_searches.flaws) if open_searches else "a method"
    return f"The best trial of {whose} lies on the edge of the search, so {WIDEN_SEARCH}."


def describe_basis(results: Sequence[ClaimResult]) -> str:
    """List what was run for some claims of one study, each fact once. Empty if nothing was trained."""
    facts = []
    for result in results:
        facts += [*phrases(result.ran), *phrases(result.data)]
    if facts and any(result.own_settings for result in results):
        facts.append(OWN_SETTINGS)
    return "; ".join(dict.fromkeys(facts))


def describe_fidelity(result: ClaimResult) -> str:
    """Describe a claim's fidelity with the most serious differences. A claim without one gets a dash."""
    if not result.fidelity:
        return DASH
    # The caveat on our own settings gets a sentence of its own below.
    listed = [each for each in result.grounds.differences if not isinstance(each, OwnSettings)]
    differences = phrases(describe_differences(listed))
    text = capitalised(result.fidelity)
    if differences:
        text += ": " + "; ".join(differences[:NAMED_DIFFERENCES])
    if more := differences[NAMED_DIFFERENCES:]:
        text += f"; and {len(more)} more"
    if result.own_settings:
        text += f". {capitalised(OWN_SETTINGS)}"
    return f"{text}."
