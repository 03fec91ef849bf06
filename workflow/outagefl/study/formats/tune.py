"""The models of an experiment's key ``tune``, and of the keys that tuning adds to the specs of runs."""

from typing import Annotated, Any, Literal, Self

from pydantic import Field, model_validator

from outagefl.study.formats.base import BadKeyError, FileModel, MissingKeyError, Some, T, Unset
from outagefl.study.spec import Count, Index, NotNegative, Positive

NotEmpty = Annotated[list[T], Field(min_length=1)]
Holdout = Annotated[float, Field(gt=0, le=0.5)]
Magnitude = Annotated[float, Field(ge=-1e12, le=1e12)]  # leaves a search room to go beyond it without overflow
DEFAULT_BUDGET = 60  # trials of each method in a search with ranges
SMALLEST_FACTOR = 1.01


class Range(FileModel):
    """The first range of a key, such as {low: 0.01, high: 1}. The search leaves it if better values lie outside."""

    low: Magnitude = Field(description="a number: the lower end of the initial range, which the search may leave")
    high: Magnitude = Field(description="a number above low: the upper end of the initial range")
    scale: Literal["log", "linear"] | Unset = Field(
        default=None, description="log or linear: how values are spaced; by default log if low is above 0"
    )
    step: Annotated[float, Field(gt=0, le=1e12)] | Unset = Field(
        default=None,
        description="a number above 0: the ratio of neighbouring values (default: 2), or on a linear scale their "
        "difference (default: a quarter of the range)",
    )
    integer: bool = Field(default=False, description="true or false: whether to try only whole numbers")
    min: Magnitude | Unset = Field(
        default=None, description="a number: the lowest value to try; by default, the lowest that the key allows"
    )
    max: Magnitude | Unset = Field(
        default=None, description="a number: the highest value to try; by default, the highest that the key allows"
    )

    @property
    def is_logarithmic(self) -> bool:
        """Whether neighbouring values differ by a factor."""
        return self.scale == "log" or (self.scale is None and self.low > 0)

    @model_validator(mode="after")
    def _check_order(self) -> Self:
        if self.high <= self.low:
            raise BadKeyError("high", self.high, f"a number above low, which is {self.low:g}")
        if self.min is not None and self.min > self.low:
            raise BadKeyError("min", self.min, f"at most low, which is {self.low:g}")
        if self.max is not None and self.max < self.high:
            raise BadKeyError("max", self.max, f"at least high, which is {self.high:g}")
        if self.is_logarithmic and self.low <= 0:
            raise BadKeyError("low", self.low, "a number above 0 on a log scale, or scale: linear")
        if self.is_logarithmic and self.step is not None and self.step < SMALLEST_FACTOR:
            raise BadKeyError("step", self.step, f"a factor of {SMALLEST_FACTOR} or more, or scale: linear")
        return self


Values = Annotated[
    Range | Some[Any], Field(description="a list of different values to try, or a range such as {low: 0.01, high: 1}")
]


class Tune(FileModel):
    """A search space, in which every method gets the same budget of trials."""

    space: dict[str, Values] = Field(
        default={},
        description="a mapping of dotted keys, such as training.learning_rate, to lists of values or to ranges",
    )
    standard: bool = Field(
        default=False,
        description="true or false: whether each method also searches its learning rates and its main option, in the "
        "ranges of config/rank/search.yaml; without this, space is required",
    )
    method_spaces: dict[str, dict[str, Values]] = Field(
        default={}, description="a mapping of methods to keys that override their search space"
    )
    trials: Annotated[Count, Field(ge=2)] | Unset = Field(
        default=None,
        description="a whole number, 2 or more: the maximum number of trials per method; by default "
        f"{DEFAULT_BUDGET} if any key has a range, and otherwise the size of the smallest grid",
    )
    tolerance: NotNegative = Field(
        default=0.25,
        description="a number, 0 or more: the difference in score within which a search with ranges counts trials as "
        "tied; for a score that is not in %, the default is half the equivalence margin",
    )
    seeds: Some[Index] = Field(default=[1000, 1001], description="a list of seeds that no experiment of the study uses")
    holdout: Holdout = Field(
        default=0.2,
        description="a number above 0 and at most 0.5: the share of training images that is held out to score trials",
    )
    keep_untuned: bool = Field(
        default=True, description="true or false: whether the methods also run with the study's own values"
    )
    curves: bool = Field(
        default=True,
        description="true or false: whether trials are also evaluated before the rounds that are scored; false is "
        "faster, and chooses the same values",
    )

    @model_validator(mode="after")
    def _searches_something(self) -> Self:
        if self.space or self.standard:
            return self
        expected = f"{Tune.model_fields['space'].description}, unless standard is true"
        if "space" in self.model_fields_set:
            raise BadKeyError("space", self.space, expected)
        raise MissingKeyError("space", expected)

    @property
    def has_ranges(self) -> bool:
        """Whether any key has a range. All methods are then tuned by the adaptive search, and not on a fixed grid."""
        spaces = (self.space, *self.method_spaces.values())
        return self.standard or any(isinstance(values, Range) for space in spaces for values in space.values())

    @property
    def budget(self) -> int:
        """The largest number of trials that a method gets in a search with ranges."""
        return self.trials or DEFAULT_BUDGET


class Axis(FileModel):
    """The values that a search with ranges may give to one key, see ``simulation.range_search.Axis``."""

    values: NotEmpty[Any]
    start: Index
    low: Index
    high: Index
    limits: Annotated[list[bool], Field(min_length=2, max_length=2)]
    kind: Literal["range", "list", "names"]

    @model_validator(mode="after")
    def _check_indexes(self) -> Self:
        for key in ("start", "low", "high"):
            if getattr(self, key) >= len(self.values):
                raise BadKeyError(key, getattr(self, key), f"an index below {len(self.values)}")
        return self


class Search(FileModel):
    """The trials of one method in one setting, and how they are scored.

    A search with ranges knows only its first trial in advance. It also has ``axes``, ``budget`` and ``tolerance``.

    The trials of an unpublished value (``study.unpublished``) have no ``holdout``, and a ``setting`` of their own,
    which is a spec without a seed.
    """

    trials: NotEmpty[dict[str, Any]]
    seeds: NotEmpty[Index]
    holdout: Holdout | None = None
    tail: Positive
    unscored_rounds: Count | None = None
    setting: dict[str, Any] | None = None
    axes: dict[str, Axis] | None = None
    budget: Count | None = None
    tolerance: NotNegative | None = None

    @model_validator(mode="after")
    def _check_complete(self) -> Self:
        if len({self.axes is None, self.budget is None, self.tolerance is None}) > 1:
            raise ValueError("expected all of axes, budget and tolerance, or none of them")
        if self.setting is None and self.holdout is None:
            raise MissingKeyError("holdout", "the share of training images that scores the trials")
        if self.setting is not None and (self.holdout or self.axes):
            raise ValueError("expected neither holdout nor axes in trials with a setting of their own")
        return self


class TuningKeys(FileModel):
    """The keys of a spec that its engine does not read: ``tuning`` in a tuned run, ``holdout`` in a trial."""

    tuning: Search | None = None
    holdout: Holdout | None = None
