"""Texts that the claims and their summary offered at 3a0e9c69, and that the library no longer asks them for.

Functions that take ``self`` are methods of today's classes (``aliases.RESTORED_METHODS``).
"""

import math
from typing import Any

import pandas as pd

from outagefl.analysis.claims import verdicts
from outagefl.analysis.claims.calibration_check import PublishedComparison
from outagefl.analysis.claims.selection import TrainedExperiment, find_runs
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements.fidelity import AS_PUBLISHED, DEMONSTRATION, REDUCED
from outagefl.analysis.measurements.numbers import DASH, NO_BREAK
from outagefl.analysis.report.summary.finding import Statement, StudyFinding
from outagefl.analysis.wording.calibration import describe_comparison
from outagefl.analysis.wording.claims import calibration, capitalised, describe_fidelity, format_number
from outagefl.analysis.wording.reasons import describe_divergence, describe_gap
from outagefl.compat.answers import conditions
from outagefl.study.formats.claim import Claim

COVERAGE = "of the claim's"
FIDELITY_MEANINGS = {  # from the closest to the paper to the furthest
    AS_PUBLISHED: "the runs have the study's full settings",
    REDUCED: "the schedule, clients and availability are the paper's. The network, batch, data or evaluation is "
    "smaller or a stand-in, only some of the claim's settings were run, or the methods were tuned",
    DEMONSTRATION: "the schedule or the scenario differs too, so the runs say nothing about the paper",
}
VERDICT_MEANINGS = {  # in the order in which they are shown
    verdicts.REPRODUCED: "the effect is significant, and equivalent to the published size or, without one, "
    "significantly above the smallest effect of interest. Or a bound, a value or a statement of the theory holds",
    verdicts.SIZE_OPEN: "the effect is significant, but its size is neither confirmed nor ruled out",
    verdicts.LARGER: "the effect is significantly above the range of the published size",
    verdicts.DIRECTION_ONLY: "the effect is significant, but significantly below the range of the published size",
    verdicts.NEGLIGIBLE: "the effect is significant, but significantly below the smallest effect of interest",
    verdicts.NOT_REPRODUCED: "the effect is significantly below the smallest effect of interest, or reversed. Or a "
    "bound, a value or a statement of the theory fails",
    verdicts.UNRESOLVED: "with so many seeds the data do not decide",
    verdicts.TOO_CLOSE: "inconclusive at the largest sample size that the study allows, with 10 seeds or more. Or the "
    "effect is within the tuning error",
    verdicts.UNCALIBRATED: "the baselines miss their published values, so the runs are another experiment. The effect "
    "is a finding about our setting, and neither supports nor refutes the claim",
    verdicts.TUNING_INCOMPLETE: "a method's best trial lies on the edge of its search, so a better value may lie "
    "beyond. Or the study has its own settings, and a step size was not tuned. The claim is not tested",
    verdicts.DEMONSTRATION: "measured under another schedule or scenario than the paper's. It neither supports nor "
    "refutes the claim",
    verdicts.NOT_RUN: "its experiment, methods, levels or full setting are not part of the scale",
    verdicts.MISPRINT: "an erratum: the same paper has it right elsewhere. It counts as no claim",
}


def select_runs(claim: Claim, index: pd.DataFrame) -> tuple[pd.DataFrame, str]:
    """``selection.find_runs``, with a text that names what is missing. The text is empty if nothing is."""
    runs, gap = find_runs(claim, index)
    return runs, describe_gap(gap) if gap else ""


def describe(self: PublishedComparison) -> str:
    """``wording.calibration.describe_comparison``."""
    return describe_comparison(self)


def facts(self: TrainedExperiment, runs: pd.DataFrame) -> dict[str, Any]:
    """``TrainedExperiment.run_facts``, as fields of ``ClaimResult``."""
    found = self.run_facts(runs)
    times = {"minutes": found.minutes, "cpu_minutes": found.cpu_minutes}
    return {"ran": found.ran, **times, "data": found.data, "diverged": describe_divergence(found.diverged)}


def _details(self: StudyFinding) -> dict[str, str]:
    """Everything else that a careful reader asks about the main result, by heading."""
    lead = self.lead
    ablations = " ".join(str(Statement.of(each)) for each in self.others if each.role != "lead")
    texts = {
        "Claim": f"{lead.text} ({lead.source})" if lead.source else lead.text,
        "Comparison shown": lead.comparison,
        "Confidence level": "" if math.isnan(lead.level) else f"{100 * lead.level:.4g}{NO_BREAK}%",
        "Size": _describe_size(lead),
        "Ablation": ablations,
        "Claims that do not hold": " ".join(map(_describe_claim, self.failed)),
        "Runs of this comparison": conditions(lead),
        f"Differences from the {'full study' if lead.is_own_question else 'paper'}": describe_fidelity(lead),
        "Calibration": calibration(lead),
        "Note": capitalised(lead.note),
    }
    return {heading: text for heading, text in texts.items() if text and text != DASH}


details = property(_details)


def _describe_claim(result: ClaimResult) -> str:
    """Name and state a claim, and mark it if it was checked without training."""
    remark = "" if result.n else " (theory)"
    return f"{result.id}{remark}: {result.text.removesuffix('.')}."


def _describe_size(result: ClaimResult) -> str:
    """Say what would confirm the size of an effect, if that is still open."""
    if result.verdict != verdicts.SIZE_OPEN or math.isnan(result.size_low):
        return ""
    low, high = format_number(result.size_low), format_number(result.size_high)
    wanted = f"above {low}" if math.isinf(result.size_high) else f"between {low} and {high}"
    return (
        f"It is confirmed once the effect lies significantly {wanted}. These seeds neither show that nor rule it out."
    )
