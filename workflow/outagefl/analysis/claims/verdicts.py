"""The possible verdicts, and ``ClaimResult``, the typed form of a row of ``claims.csv``.

``judgement`` implements the rule that assigns the verdicts, and ``docs/explanation/verdicts.md`` explains it.
"""

from collections.abc import Iterable
from dataclasses import asdict, dataclass, fields
from math import isnan, nan

import pandas as pd

from outagefl.analysis.measurements import fidelity
from outagefl.study.tuning import TUNED

REPRODUCED = "reproduced"
SIZE_OPEN = "direction holds, size open"
LARGER = "larger than published"
DIRECTION_ONLY = "direction only"
NEGLIGIBLE = "negligible"
NOT_REPRODUCED = "not reproduced"
UNRESOLVED = "unresolved"
TOO_CLOSE = "too close to call here"
UNCALIBRATED = "uncalibrated"
TUNING_INCOMPLETE = "tuning incomplete"
DEMONSTRATION = fidelity.DEMONSTRATION
NOT_RUN = "not run at this scale"
MISPRINT = "misprint"
MEANINGS = {  # in the order in which they are shown
    REPRODUCED: "the effect is significant, and equivalent to the published size or, without one, significantly above "
    "the smallest effect of interest. Or a bound, a value or a statement of the theory holds",
    SIZE_OPEN: "the effect is significant, but its size is neither confirmed nor ruled out",
    LARGER: "the effect is significantly above the range of the published size",
    DIRECTION_ONLY: "the effect is significant, but significantly below the range of the published size",
    NEGLIGIBLE: "the effect is significant, but significantly below the smallest effect of interest",
    NOT_REPRODUCED: "the effect is significantly below the smallest effect of interest, or reversed. Or a bound, a "
    "value or a statement of the theory fails",
    UNRESOLVED: "with so many seeds the data do not decide",
    TOO_CLOSE: "inconclusive at the largest sample size that the study allows, with 10 seeds or more. Or the effect "
    "is within the tuning error",
    UNCALIBRATED: "the baselines miss their published values, so the runs are another experiment. The effect is a "
    "finding about our setting, and neither supports nor refutes the claim",
    TUNING_INCOMPLETE: "a method's best trial lies on the edge of its search, so a better value may lie beyond. Or "
    "the study has its own settings, and a step size was not tuned. The claim is not tested",
    DEMONSTRATION: "measured under another schedule or scenario than the paper's. It neither supports nor refutes "
    "the claim",
    NOT_RUN: "its experiment, methods, levels or full setting are not part of the scale",
    MISPRINT: "an erratum: the same paper has it right elsewhere. It counts as no claim",
}
VERDICTS = tuple(MEANINGS)
WITHHELD = (UNCALIBRATED, TUNING_INCOMPLETE, DEMONSTRATION)  # the effect is measured, but the claim is not tested

# The outcomes of calibration, see ``calibration``.
CALIBRATED = "passed"
MISSED = "missed"
NOTHING_PUBLISHED = "no published values"
CALIBRATIONS = {
    CALIBRATED: "the baselines reach their published values",
    MISSED: "the baselines miss their published values",
    NOTHING_PUBLISHED: "the runs could not be calibrated, since we have no published values for their baselines",
    fidelity.NOT_RECORDED: "the release that stored this result did not calibrate it",
}

FINDING = "finding"  # the value of ``says`` for a claim that a theory check decides by computation
THEORY = "theory: "  # such a claim's ``experiment`` is this prefix followed by the name of the check


@dataclass(frozen=True)
class ClaimResult:
    """The result of one claim under one protocol. A missing text is empty, and a missing number is NaN."""

    id: str = ""
    study: str = ""
    paper: str = ""  # the study's title
    family: str = ""
    headline: str = ""
    role: str = ""
    protocol: str = ""
    verdict: str = NOT_RUN
    text: str = ""
    source: str = ""
    says: str = ""
    published: float = nan
    unit: str = ""
    within: float = nan  # the equivalence margin: the largest deviation that counts as none
    ours: float = nan
    low: float = nan
    high: float = nan
    p: float = nan  # all p-values are corrected for interim analyses and over the family
    p_against: float = nan
    n: float = 0  # the number of seeds
    level: float = nan  # the confidence level of the interval from ``low`` to ``high``
    seeds_needed: float = nan
    minutes: float = nan  # the elapsed time of training its runs
    scale: str = ""
    experiment: str = ""
    ran: str = ""  # data set, clients, rounds
    data: str = ""  # notes on the data that a reader must know
    diverged: str = ""
    note: str = ""
    fidelity: str = ""
    differences: str = ""  # how the runs differ from the paper's, separated by semicolons
    comparison: str = ""  # the comparison that the row shows, if the claim has several
    size_low: float = nan
    size_high: float = nan
    p_size: float = nan
    p_size_against: float = nan
    next_seeds: float = nan  # the number of seeds of the next interim analysis, if the claim needs one
    hyperparameters: str = ""  # tuned or untuned, in an experiment with ``tune``
    calibration: str = ""  # one of CALIBRATIONS; empty for theory and demonstrations
    baselines: str = ""  # the baselines' values beside the published ones
    cpu_minutes: float = nan  # the CPU time of training; NaN for runs of releases that did not record it
    settings_run: float = nan  # how many of the claim's settings were run, if not all were
    settings_claimed: float = nan  # how many settings the claim is about, if not all were run
    own_settings: bool = False  # whether the paper gives no settings, so that the study's full settings are our own
    stand_in: bool = False  # whether the data only stand in for the paper's
    left_out: str = ""  # the labels of the collapsed baselines without which the claim was judged

    @property
    def is_theory(self) -> bool:
        """Whether a theory check decides the claim, without any training."""
        return self.says == FINDING

    @property
    def is_own_question(self) -> bool:
        """Whether neither the settings nor a value come from a paper."""
        return self.own_settings and isnan(self.published)

    @property
    def is_partial(self) -> bool:
        """Whether only some of the claim's settings were run."""
        return not isnan(self.settings_run)

    @property
    def is_tuned(self) -> bool:
        """Whether the methods were tuned equally."""
        return self.hyperparameters == TUNED


COLUMNS = [each.name for each in fields(ClaimResult)]
NUMBERS = [each.name for each in fields(ClaimResult) if each.type is float]
TEXTS = [each.name for each in fields(ClaimResult) if each.type is str]


def to_table(results: Iterable[ClaimResult]) -> pd.DataFrame:
    """Convert results to the rows of ``claims.csv``."""
    return pd.DataFrame(map(asdict, results), columns=COLUMNS).astype(dict.fromkeys(NUMBERS, float))


def from_table(table: pd.DataFrame) -> list[ClaimResult]:
    """Convert the rows of a table to results. Missing columns and empty cells get their defaults."""
    rows = table.reindex(columns=COLUMNS).to_dict("records")
    return [ClaimResult(**{str(key): value for key, value in row.items() if pd.notna(value)}) for row in rows]
