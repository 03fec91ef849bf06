"""Phrases that set our baselines beside their published values."""

import math

from outagefl.analysis.claims import verdicts
from outagefl.analysis.claims.calibration_check import ROUNDS, CalibrationCheck, PublishedComparison
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.measurements.score import Score
from outagefl.study.display import label

CALIBRATIONS = {
    verdicts.CALIBRATED: "the baselines reach their published values",
    verdicts.MISSED: "the baselines miss their published values",
    verdicts.NOTHING_PUBLISHED: "the runs could not be calibrated, since we have no published values for their "
    "baselines",
    fidelity.NOT_RECORDED: "the release that stored this result did not calibrate it",
}
NAMED_VALUES = 3  # how many values a claim's row names; calibration.csv lists all of them


def describe_baselines(check: CalibrationCheck) -> str:
    """Name the first values of a calibration, and its tolerance. The study's styles must be in use."""
    if not check.values:
        return ""
    phrases = list(dict.fromkeys(map(describe_comparison, check.values)))
    named, unnamed = phrases[:NAMED_VALUES], phrases[NAMED_VALUES:]
    if unnamed:
        named.append(f"and {len(unnamed)} more")
    tolerance = f"tolerance {check.values[0].score.gain_amount(check.tolerance.points)}"
    if any(each.metric == ROUNDS for each in check.values[:NAMED_VALUES]):
        tolerance += f" and a factor of {check.tolerance.round_factor:g} in rounds"
    text = "; ".join([*named, tolerance])
    return f"with the same data and network in another setting, {text}" if check.is_elsewhere else text


def describe_comparison(comparison: PublishedComparison) -> str:
    """Describe both values in one phrase: ``SWIFT (packet loss = 0.5) 68.1 %, published 67.3 %``."""
    name = f"{label(comparison.method)} ({comparison.setting})"
    if math.isnan(comparison.ours):
        return f"{name} has published values only for another data set or network"
    if comparison.metric == ROUNDS:
        ours = format_round(comparison.ours, prefix="round ")
        published = format_round(comparison.published, prefix="round ")
        return f"{name} first at {comparison.score.amount(comparison.target)}: {ours}, published {published}"
    is_training = comparison.metric == "train"
    return f"{name} {describe_scores(comparison.ours, comparison.published, comparison.score, is_training=is_training)}"


def describe_scores(ours: float, published: float, score: Score, *, is_training: bool = False) -> str:
    """Set our final score beside the published one: ``68.1 %, published 67.3 %``."""
    data = " on training data" if is_training else ""
    return f"{score.amount(ours, 1)}{data}, published {score.amount(published, 1)}"


def format_round(number: float, prefix: str = "") -> str:
    """Format the first round at a target accuracy, after ``prefix``. An infinite round becomes ``never``."""
    return "never" if math.isinf(number) else f"{prefix}{number:.0f}"
