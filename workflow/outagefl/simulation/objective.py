"""What a run learns and how it is judged: a loss, named metrics, and the score that decides.

Losses and metrics are functions of a network's ``outputs`` for n samples and of their ``targets``:

=========== ===================== ==========================================================
targets     type and shape        meaning
=========== ===================== ==========================================================
classes     int64 (n,)            the class of each sample
numbers     float32 (n, k)        k numbers for each sample, which may also have more axes
tokens      int64 (n, steps)      the token after each position, or ``NO_TARGET`` in padding
=========== ===================== ==========================================================
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, TypeAlias

from outagefl import components
from outagefl.data.targets import Targets
from outagefl.errors import ConfigError

if TYPE_CHECKING:  # planning imports this module, and PyTorch takes seconds
    from torch import Tensor

Function: TypeAlias = Callable[["Tensor", "Tensor"], Any]  # takes outputs and targets

DEFAULT = {"kind": "classification"}
LOSS = "loss"  # the name under which the loss is recorded


@dataclass(frozen=True)
class Metric:
    """One way to measure a model.

    Attributes:
        function: Returns one or more values for each sample, (n, …), which are averaged. Values at positions without a
            target are left out. It may also return one number, as those of scikit-learn and TorchMetrics do.
            A ValueError means that the metric is not defined for these samples.
        higher_is_better: The direction in which a model improves.
        unit: The unit that tables and figures name. With ``%``, the function returns fractions of 1.
        needs_all: Whether the function always gets all outputs and targets at once, on the CPU. A user's function
            gets them at once anyway, unless they are very large and it was found to be a mean over samples.
        then: Is applied to the average, like the root in the root mean squared error.
    """

    function: Function
    higher_is_better: bool
    unit: str = ""
    needs_all: bool = False
    then: Callable[[float], float] | None = None


@dataclass(frozen=True)
class Objective:
    """A loss to train with, and the metrics that every evaluation records beside it.

    Attributes:
        loss: Returns values like a metric's function. Training minimises their mean.
        metrics: The metrics by name.
        score: The name of the metric that tuning and verdicts follow, or ``loss``.
        targets: The kind of targets for which the network must return the usual shape: a logit for each class, the k
            numbers, or a logit for each token at each position. With None, any shape that the loss takes is accepted.
    """

    loss: Function
    metrics: Mapping[str, Metric] = field(default_factory=dict)
    score: str = LOSS
    targets: Targets | None = None

    def __post_init__(self) -> None:
        given: Mapping[str, object] = self.metrics
        for name, metric in given.items():
            if not isinstance(metric, Metric):
                expected = "Metric(function, higher_is_better)"
                raise ConfigError(f"metric {name!r}: an object of type {type(metric).__name__} (expected: {expected})")
            if not str(name).isidentifier() or name == LOSS:
                raise ConfigError(f"metric {name!r}: expected a name of letters, digits and _, other than {LOSS}")
        if self.score not in (LOSS, *self.metrics):
            raise ConfigError(f"score: {self.score!r} (expected: one of {', '.join((*self.metrics, LOSS))})")

    @property
    def names(self) -> tuple[str, ...]:
        """The names of an evaluation's values: score, loss and other metrics. A loss that is the score occurs twice."""
        return self.score, LOSS, *(name for name in self.metrics if name != self.score)

    def metric(self, name: str) -> Metric:
        """Return the metric of this name, or the loss as a metric."""
        return Metric(self.loss, higher_is_better=False) if name == LOSS else self.metrics[name]

    def record(self) -> dict[str, Any]:
        """Return what the analysis must know about the metrics, as ``run.json`` holds it."""
        metrics = {name: self.metric(name) for name in self.names}
        scales = {
            name: {"unit": each.unit, "higher_is_better": each.higher_is_better} for name, each in metrics.items()
        }
        return {"score": self.score, "metrics": scales}


def objective_of(settings: Mapping[str, Any] | None) -> Objective:
    """Return the objective with a run's settings, which are None for classification by accuracy."""
    settings = settings or DEFAULT
    function, options = components.load("objective", settings)
    try:
        objective = function(**options)
    except ConfigError as error:
        raise ConfigError(f"objective {settings['kind']!r}: {error}") from None
    if not isinstance(objective, Objective):
        found = type(objective).__name__
        raise ConfigError(f"objective {settings['kind']!r}: the function returned {found} (expected: an Objective)")
    return objective
