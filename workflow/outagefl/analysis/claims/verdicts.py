"""The possible verdicts, and ``ClaimResult``, the typed form of a row of ``claims.csv``.

``judgement`` implements the rule that assigns the verdicts, and ``docs/explanation/verdicts.md`` explains it.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field, fields, replace
from math import isnan, nan
from typing import Any, Self, TypeVar

import pandas as pd

from outagefl import hooks
from outagefl.analysis.claims.calibration_check import CalibrationCheck
from outagefl.analysis.claims.reasons import ClaimReason, Undecided
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.measurements.differences import Difference
from outagefl.study.formats.claim import HEADLINE, PROTOCOLS
from outagefl.study.tuning import TUNED

REPRODUCED = "reproduced"  # the effect has the claimed direction and size, or a bound, value or statement holds
SIZE_OPEN = "direction holds, size open"  # significant, but the size is neither confirmed nor ruled out
LARGER = "larger than published"  # significantly above the range of the published size
DIRECTION_ONLY = "direction only"  # significant, but significantly below the range of the published size
NEGLIGIBLE = "negligible"  # significant, but significantly below the smallest effect of interest
NOT_REPRODUCED = "not reproduced"  # the effect is absent or reversed, or a bound, value or statement fails
UNRESOLVED = "unresolved"  # these seeds do not decide
TOO_CLOSE = "too close to call here"  # the study's most seeds do not decide, or a ``reasons.Undecided`` applies
UNCALIBRATED = "uncalibrated"  # the baselines miss their published values
TUNING_INCOMPLETE = "tuning incomplete"  # a better value of a hyperparameter may have been missed
DEMONSTRATION = fidelity.DEMONSTRATION  # measured under another schedule or scenario than the paper's
NOT_RUN = "not run at this scale"
MISPRINT = "misprint"  # the same paper has it right elsewhere, so it counts as no claim
VERDICTS = (  # in the order in which they are shown
    *(REPRODUCED, SIZE_OPEN, LARGER, DIRECTION_ONLY, NEGLIGIBLE, NOT_REPRODUCED, UNRESOLVED, TOO_CLOSE),
    *(UNCALIBRATED, TUNING_INCOMPLETE, DEMONSTRATION, NOT_RUN, MISPRINT),
)
WITHHELD = (UNCALIBRATED, TUNING_INCOMPLETE, DEMONSTRATION)  # the effect is measured, but the claim is not tested

# The outcomes of calibration, see ``calibration``.
CALIBRATED = "passed"
MISSED = "missed"
NOTHING_PUBLISHED = "no published values"

FINDING = "finding"  # the value of ``says`` for a claim that a theory check decides by computation
THEORY = "theory: "  # such a claim's ``experiment`` is this prefix followed by the name of the check

_Kind = TypeVar("_Kind", bound=ClaimReason)


@dataclass(frozen=True)
class Grounds:
    """The typed facts behind the sentences of a result. Code decides by these, and never by a sentence.

    Attributes:
        reasons: What explains the verdict and the numbers. Those of later steps come first.
        differences: How the runs differ from the paper's, the most serious first.
        data_sets: The labels of the runs' data sets.
        left_out: The labels of the collapsed baselines without which the claim was judged.
        diverged: The methods with diverged runs, from ``runs.divergence_note``.
        calibration: Our baselines beside their published values. None in a result that was read from a file, because
            ``calibration.csv`` stores these values.
    """

    reasons: tuple[ClaimReason, ...] = ()
    differences: tuple[Difference, ...] = ()
    data_sets: tuple[str, ...] = ()
    left_out: tuple[str, ...] = ()
    diverged: str = ""
    calibration: CalibrationCheck | None = field(default=None, compare=False, metadata={"stored": False})


@dataclass(frozen=True)
class ClaimResult:
    """The result of one claim under one protocol. A missing text is empty, and a missing number is NaN.

    Every field but the last is a column of ``claims.csv``. The evaluation leaves ``note``, ``differences``,
    ``baselines``, ``diverged`` and ``left_out`` empty. ``wording.reasons.with_sentences`` fills them from ``grounds``.
    """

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
    calibration: str = ""  # the outcome of calibration; empty for theory and demonstrations
    baselines: str = ""  # the baselines' values beside the published ones
    cpu_minutes: float = nan  # the CPU time of training; NaN for runs of releases that did not record it
    settings_run: float = nan  # how many of the claim's settings were run, if not all were
    settings_claimed: float = nan  # how many settings the claim is about, if not all were run
    own_settings: bool = False  # whether the paper gives no settings, so that the study's full settings are our own
    stand_in: bool = False  # whether the data only stand in for the paper's
    left_out: str = ""  # the labels of the collapsed baselines without which the claim was judged
    typed_grounds: Grounds | None = None  # None if an earlier release stored only the sentences

    @property
    def grounds(self) -> Grounds:
        """The typed facts behind the sentences, whichever release made the result."""
        grounds: Grounds = self.typed_grounds or hooks.compatibility().claim_grounds(self)
        return grounds

    def with_grounds(self, grounds: Grounds) -> Self:
        """Return the result with other grounds."""
        return replace(self, typed_grounds=grounds)

    def with_reasons(self, *reasons: ClaimReason) -> Self:
        """Return the result with further reasons, which go before those that it has."""
        return self.with_grounds(replace(self.grounds, reasons=(*reasons, *self.grounds.reasons)))

    def undecided_because(self, reason: Undecided) -> Self:
        """Return the result with its verdict taken back, for a reason that more seeds would not remove."""
        return replace(self, verdict=TOO_CLOSE, seeds_needed=nan).with_reasons(reason)

    def reason(self, kind: type[_Kind]) -> _Kind | None:
        """Return the first reason of this class, or None if there is none."""
        return next((each for each in self.grounds.reasons if isinstance(each, kind)), None)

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


GROUNDS = "typed_grounds"  # the column that a table of results has in memory, beyond those of ``claims.csv``
COLUMNS = [each.name for each in fields(ClaimResult) if each.name != GROUNDS]
NUMBERS = [each.name for each in fields(ClaimResult) if each.type is float]
TEXTS = [each.name for each in fields(ClaimResult) if each.type is str]


def to_table(results: Iterable[ClaimResult]) -> pd.DataFrame:
    """Convert results to a table with the ``COLUMNS`` of ``claims.csv``, and their grounds under ``GROUNDS``."""
    table = pd.DataFrame(map(vars, results), columns=[*COLUMNS, GROUNDS])
    return table.astype(dict.fromkeys(NUMBERS, float))


def from_table(table: pd.DataFrame) -> list[ClaimResult]:
    """Convert the rows of a table to results. Missing columns and empty cells get their defaults."""
    results = []
    for row in table.reindex(columns=[*COLUMNS, GROUNDS]).to_dict("records"):
        filled: dict[str, Any] = {str(column): value for column, value in row.items() if pd.notna(value)}
        results.append(ClaimResult(**filled))
    return results


def headline_claims(evaluated: pd.DataFrame) -> list[ClaimResult]:
    """Return one protocol's results of each headline claim: ``paper`` if it was run, otherwise the first."""
    claims = [each for each in from_table(evaluated) if each.family == HEADLINE]
    protocol_of: dict[tuple[str, str], str] = {}
    for each in claims:
        if (each.study, each.id) not in protocol_of or each.protocol == PROTOCOLS[0]:
            protocol_of[each.study, each.id] = each.protocol
    return [each for each in claims if each.protocol == protocol_of[each.study, each.id]]
