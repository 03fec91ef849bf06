"""What ``calibration`` finds: our values beside the published ones, and whether they agree."""

from dataclasses import dataclass, field

from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.study.formats.study import Calibration

ROUNDS = "rounds"  # the metric of a published "first round at a target"

Levels = tuple[tuple[str, str], ...]  # the factors of a setting, each with its level


@dataclass(frozen=True)
class PublishedComparison:
    """One published value of a method beside ours.

    Attributes:
        setting: The setting's name, for readers.
        method: The method's name in the study.
        metric: ``test`` or ``train`` for a final score, ``rounds`` for the first round at ``target``.
        target: The score that ``rounds`` refers to, otherwise NaN.
        published: The paper's value.
        ours: Our value, from the mean over seeds. NaN if the runs stand in for the paper's with another data set or
            network, so that no published value describes them.
        passed: Whether our value is within the study's tolerance.
        seeds: The number of seeds behind our value.
        levels: The setting's levels, without that of tuning.
        is_tuned: Whether the runs had tuned hyperparameters.
        task: Data set, network and protocol. Other experiments with the same task share a failed calibration.
        score: What the runs are scored by.
        diverged: Whether training diverged in one of the runs behind our value.
    """

    setting: str
    method: str
    metric: str
    target: float
    published: float
    ours: float
    passed: bool
    seeds: int
    levels: Levels
    is_tuned: bool
    task: str
    score: Score = ACCURACY
    diverged: bool = False


@dataclass(frozen=True)
class CalibrationCheck:
    """The calibration of one claim.

    Attributes:
        status: ``CALIBRATED``, ``MISSED`` or ``NOTHING_PUBLISHED`` of ``verdicts``.
        values: The comparisons that explain the status, the most telling first. Empty if nothing is published.
        tolerance: The study's tolerances.
        is_elsewhere: Whether the values are those of another setting with the same data and network.
    """

    status: str
    values: tuple[PublishedComparison, ...] = ()
    tolerance: Calibration = field(default_factory=Calibration)
    is_elsewhere: bool = False
