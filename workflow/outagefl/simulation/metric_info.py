"""The names, units and directions of a run's metrics, as its ``run.json`` records them.

Tuning and the analysis read them from there, so that stored runs need neither their objective nor its plug-in.
"""

import json
import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any, Self

from outagefl.errors import DataError

SCORE = "score"  # a placeholder for the name of the run's score, as in ``score`` or ``train_score``
COUNTED_CLIENTS = re.compile(r"\d+(?= of \d+ clients count)")  # in the warning of ``training.undefined_scores``
# Engines record a metric of the objective under its name, and under these prefixes.
PREFIXES = (
    "",
    "train_",
    "unamplified_",
    "global_model_",
    "client_",
    "worst_tenth_",
    "rarely_online_",
    "often_online_",
    "closing_",
)


@dataclass(frozen=True)
class MetricInfo:
    """What the values of a metric mean. Those with the unit ``%`` are stored as fractions, and read in %."""

    name: str = "accuracy"
    unit: str = "%"
    higher_is_better: bool = True

    @property
    def sign(self) -> int:
        """The factor that makes better values larger."""
        return 1 if self.higher_is_better else -1

    @property
    def is_percent(self) -> bool:
        """Whether values are in %, so that tolerances in percentage points apply."""
        return self.unit == "%"

    @property
    def counts_hits(self) -> bool:
        """Whether this is the accuracy or the error rate.

        A diverged run is scored at chance level. For these two metrics, that ranks it below nearly every trained model.
        For others it does not: a regression can be worse than predicting the mean. A diverged run must then be ranked
        last explicitly.
        """
        return self.is_percent and self.name in ("accuracy", "error_rate")


@dataclass(frozen=True)
class ObjectiveInfo:
    """The score of a run, and all metrics of its objective by name."""

    score: MetricInfo
    metrics: Mapping[str, MetricInfo]

    @classmethod
    def of(cls, record: Mapping[str, Any]) -> Self:
        """Convert the result of ``Objective.record``."""
        metrics = {
            name: MetricInfo(name, each["unit"], each["higher_is_better"]) for name, each in record["metrics"].items()
        }
        return cls(metrics[record["score"]], metrics)

    def recorded_name(self, name: str) -> str:
        """Return the name under which a metric is recorded, such as ``train_rmse`` for ``train_score``."""
        return name.removesuffix(SCORE) + self.score.name if stands_for_score(name) else name

    def metric(self, name: str) -> MetricInfo | None:
        """Return the objective's metric behind a name such as ``train_rmse``, or None for an engine's own metric."""
        name = self.recorded_name(name)
        bare_names = (name.removeprefix(prefix) for prefix in PREFIXES)
        return next((self.metrics[bare] for bare in bare_names if bare in self.metrics), None)

    def is_percent(self, name: str) -> bool:
        """Return whether a recorded metric is read in %. That includes any accuracy that a plug-in's engine records."""
        metric = self.metric(name)
        return metric.is_percent if metric else name.endswith("accuracy")


BY_ACCURACY = ObjectiveInfo(MetricInfo(), {"accuracy": MetricInfo(), "loss": MetricInfo("loss", "", False)})


def recorded_names(
    of_engine: Iterable[str], scores: Collection[str], metrics: Collection[str]
) -> Iterator[tuple[str, str]]:
    """Yield each name that an engine records, with the objective's metric behind it, or "" if it is the engine's own.

    Args:
        of_engine: The engine's ``METRICS``, which are written for classification.
        scores: The names of the score. They replace ``accuracy`` at the end of a name.
        metrics: The names of the objective's loss and metrics. They replace ``loss`` at the end of a name.
    """
    for name in of_engine:
        if name.endswith("accuracy"):
            yield from ((name.removesuffix("accuracy") + score, score) for score in scores)
        elif name.endswith("loss"):
            yield from ((name.removesuffix("loss") + metric, metric) for metric in metrics)
        else:
            yield name, ""


def stands_for_score(name: str) -> bool:
    """Return whether a name is ``score``, ``train_score`` or the like."""
    return name.endswith(SCORE) and name.removesuffix(SCORE) in PREFIXES


def joined_warnings(warnings: Iterable[str]) -> list[str]:
    """Return each different warning of some runs. Where seeds differ in how many clients count, it gives the range."""
    counts: dict[str, set[int]] = {}
    for warning in warnings:
        counts.setdefault(COUNTED_CLIENTS.sub("0", warning), set()).update(map(int, COUNTED_CLIENTS.findall(warning)))
    return [COUNTED_CLIENTS.sub(_span(found), warning) if found else warning for warning, found in counts.items()]


def _span(numbers: set[int]) -> str:
    return f"{min(numbers)} to {max(numbers)}" if len(numbers) > 1 else str(min(numbers))


def read_objective(folder: Path) -> ObjectiveInfo:
    """Read the objective of a finished run. Earlier releases recorded none, since all runs classified by accuracy.

    Raises:
        DataError: The run's record is damaged.
    """
    try:
        return _read_objective((Path(folder) / "run.json").absolute())
    except FileNotFoundError:  # programs may analyse metrics that have no record
        return BY_ACCURACY
    except (OSError, ValueError, LookupError, TypeError, AttributeError) as error:
        why = f"{type(error).__name__}: {error}"
        raise DataError(f"{Path(folder) / 'run.json'}: not the record of a run ({why})") from None


@cache
def _read_objective(path: Path) -> ObjectiveInfo:
    record = json.loads(path.read_text(encoding="utf-8")).get("objective")
    return ObjectiveInfo.of(record) if record else BY_ACCURACY
