"""Why a claim was not run, is limited, is withheld or is undecided, and what else a reader must know about its test.

To add a reason, define its class here and attach it with ``ClaimResult.with_reasons`` where it arises. Its sentence
goes into ``wording.reasons.sentence``. A reason for "undecided" derives from ``Undecided`` and is attached with
``ClaimResult.undecided_because``, as in ``equal_tuning.limit_verdict``. Readers then see it beside the outcome.

Fields hold numbers, texts, tuples and the dataclasses of this module. Methods are given by their labels, unless a field
says otherwise. ``claims.json`` stores a reason under the names of its class and fields, so these names must stay.
"""

from dataclasses import dataclass

from outagefl.analysis.measurements.differences import Difference
from outagefl.analysis.measurements.score import Score


@dataclass(frozen=True)
class ClaimReason:
    """Something that explains a claim's verdict or numbers. Each becomes a phrase of the column ``note``."""


class UntestableError(Exception):
    """The runs cannot test a claim, so it counts as not run."""

    def __init__(self, reason: ClaimReason) -> None:
        super().__init__(reason)
        self.reason = reason


# Why a claim is undecided although its interval seems to decide it


@dataclass(frozen=True)
class Undecided(ClaimReason):
    """A reason for the outcome "undecided"."""


@dataclass(frozen=True)
class WithinTuningError(Undecided):
    """Finer tuning could change the lead by ``error``, in the unit of ``score``, which would overturn the verdict."""

    error: float
    score: Score


@dataclass(frozen=True)
class NotSignificantAfterCorrection(Undecided):
    """The interval excludes these bounds, but the corrected p-value is not significant.

    It follows from a result's numbers, so ``outcomes.undecided_reason`` derives it and no result stores it.
    """

    bounds: tuple[float, ...]


# Why a verdict is withheld


@dataclass(frozen=True)
class MethodFlaw:
    """A method, and what its tuning lacks."""

    method: str
    flaw: str


@dataclass(frozen=True)
class NotTuned(ClaimReason):
    """The claim compares untuned methods in the study's own settings."""


@dataclass(frozen=True)
class IncompleteTuning(ClaimReason):
    """The searches of some methods lack a step size. Each flaw is a code from ``stats.reasons.to_code``."""

    flaws: tuple[MethodFlaw, ...]


@dataclass(frozen=True)
class OpenSearches(ClaimReason):
    """The best trials of some methods lie on the edges of their searches. Each flaw is a ``Search.edges``."""

    flaws: tuple[MethodFlaw, ...]


# Why a claim was not run


@dataclass(frozen=True)
class Gap:
    """Something that a claim needs, and that an experiment's runs lack."""


@dataclass(frozen=True)
class MissingMethod(Gap):
    """The runs lack the method that has this name in the study."""

    name: str


@dataclass(frozen=True)
class MissingFactor(Gap):
    """The runs do not vary this factor."""

    factor: str


@dataclass(frozen=True)
class MissingLevel(Gap):
    """The runs lack a level that the claim needs."""

    factor: str
    level: str


@dataclass(frozen=True)
class NoClaimedLevel(Gap):
    """The runs have none of the levels to which the claim is restricted."""

    factor: str
    levels: tuple[str, ...]


@dataclass(frozen=True)
class SingleLevel(Gap):
    """The claim compares levels of a factor of which the runs have only one."""

    factor: str


@dataclass(frozen=True)
class NoCompleteSetting(Gap):
    """No setting has runs of everything that the claim compares."""


@dataclass(frozen=True)
class MissingRuns(ClaimReason):
    """An experiment lacks runs that the claim needs.

    Attributes:
        gap: What is missing.
        experiment: The name of the claim's experiment.
        collapse_experiment: The "study/experiment" that could show that the missing methods collapse, or empty.
    """

    gap: Gap
    experiment: str
    collapse_experiment: str = ""


@dataclass(frozen=True)
class NeedsScale(ClaimReason):
    """The claim is judged only at another scale."""

    scale: str


@dataclass(frozen=True)
class NeedsFullSetting(ClaimReason):
    """The claim is about the full setting, from which the runs differ in these ways."""

    differences: tuple[Difference, ...]


@dataclass(frozen=True)
class TooLittleData(ClaimReason):
    """The claim's measure or statistic, which may be a plug-in, raised ``InsufficientDataError`` with this message."""

    message: str


@dataclass(frozen=True)
class NoPublishedEffectInPart(ClaimReason):
    """Only some of the claim's settings were run, and the paper's own values show no effect in them."""


@dataclass(frozen=True)
class NoPublishedValueForPart(ClaimReason):
    """Only some of the claim's settings were run, and the paper has no value to hold them against."""


# How a claim was limited before it was judged


@dataclass(frozen=True)
class PublishedValueOfPart(ClaimReason):
    """Only some of the claim's settings were run, and they are held against their own published value."""


@dataclass(frozen=True)
class DirectionOnlyForPart(ClaimReason):
    """Only some of the claim's settings were run. They have no published value, so no size is tested."""


@dataclass(frozen=True)
class PublishedStanding:
    """How the paper rates a baseline in the settings that were run.

    Attributes:
        mean: The mean of its published scores.
        best_in: The number of settings in which it is above all other baselines.
        settings: The number of settings in which it has a published score.
    """

    mean: float
    best_in: int
    settings: int


@dataclass(frozen=True)
class CollapsedBaseline(ClaimReason):
    """The claim is judged without a baseline whose training collapses.

    Attributes:
        method: The baseline.
        setting: A setting in which it collapses.
        ours: Our final test score there.
        published: The paper's score there.
        score: What the runs are scored by.
        standing: None if the paper has no score for it in the claim's settings.
    """

    method: str
    setting: str
    ours: float
    published: float
    score: Score
    standing: PublishedStanding | None = None


@dataclass(frozen=True)
class StrongestBaselineCollapses(ClaimReason):
    """A baseline collapses, but stays in the claim because the paper has no other one as strong."""

    method: str


# Which of several comparisons a result shows


@dataclass(frozen=True)
class ShownComparison(ClaimReason):
    """The result shows the best or else the worst of ``count`` comparisons."""

    name: str
    count: int
    is_best: bool


@dataclass(frozen=True)
class DecidingComparison(ClaimReason):
    """Another comparison than the one shown has the deciding p-value. Its numbers are in the claim's unit."""

    name: str
    value: float
    low: float
    high: float


@dataclass(frozen=True)
class BestCandidate(ClaimReason):
    """The comparison with this name is the best of ``count`` methods, which the same seeds select and test."""

    name: str
    count: int


# How a comparison was tested


@dataclass(frozen=True)
class OneSeed(ClaimReason):
    """One seed allows no interval and no test."""


@dataclass(frozen=True)
class TargetNotReached(ClaimReason):
    """Some runs never reach the target, so a sign test is used. ``undecided`` of the seeds favour neither side."""

    undecided: int
    seeds: int


@dataclass(frozen=True)
class NoSpread(ClaimReason):
    """All seeds have the same value, so a sign test is used."""


@dataclass(frozen=True)
class CountedWins(ClaimReason):
    """The counts behind a share of won pairs.

    Attributes:
        pairs: The number of pairs.
        won: How many of them the method wins.
        equal: How many of them are tied.
        seeds_won: The number of seeds in which the method is ahead.
        seeds_lost: The number of seeds in which it is behind.
        smallest_p: The smallest p-value that a sign test over these seeds can have, if that is not significant.
    """

    pairs: int
    won: int
    equal: int
    seeds_won: int
    seeds_lost: int
    smallest_p: float | None = None


# What others say about a claim


@dataclass(frozen=True)
class Misprint(ClaimReason):
    """The paper has the statement right at this place."""

    place: str


@dataclass(frozen=True)
class GivenNote(ClaimReason):
    """The ``note`` of the claim's own entry, or of the theory finding that decides it."""

    text: str
