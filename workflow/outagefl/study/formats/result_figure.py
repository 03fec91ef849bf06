"""The model of the layout of a paper's figure."""

from typing import Annotated, Any, Literal, Self

from pydantic import Field, model_validator

from outagefl.study.formats.base import BadKeyError, Distinct, FileModel, MissingKeyError, Some, Text, Unset
from outagefl.study.formats.result_table import GAINS, TableBlock
from outagefl.study.spec import Count, Probability

# Panels and lines can be made of these as well as of factors.
METHOD = "method"
EXPERIMENT = "experiment"
METRIC = "metric"

TIME = "time"  # on the x axis: rounds, or simulated seconds
ACCURACY = "accuracy"


class InputSample(FileModel):
    """A sample of the inputs of runs, which is drawn with the study's first seed and without any data set."""

    show: Literal["classes", "probabilities", "availability"] = Field(
        description="classes (of each client), probabilities (a histogram of p_i), or availability (over the rounds)"
    )
    setting: dict[str, Any] = Field(default={}, description="keys that override the study's setting")
    class_sizes: Annotated[list[Count], Field(min_length=2)] | Unset = Field(
        default=None, description="a list with the number of training samples of each class"
    )
    dynamics: Some[str] | Unset = Field(default=None, description="a list of names of availabilities, a column each")
    probabilities: Some[Probability] | Unset = Field(
        default=None, description="a list of base probabilities p_i, a client each"
    )

    @model_validator(mode="after")
    def _has_the_keys_of_its_kind(self) -> Self:
        needed = ("dynamics", "probabilities") if self.show == "availability" else ("class_sizes",)
        for key in ("class_sizes", "dynamics", "probabilities"):
            if key in needed and not getattr(self, key):
                raise MissingKeyError(key, str(InputSample.model_fields[key].description))
            if key not in needed and getattr(self, key):
                raise BadKeyError(key, getattr(self, key), f"no {key} in a figure that shows {self.show}")
        return self


class BarPanel(TableBlock):
    """A table of gains that is drawn as bars. Each row is a bar, and each column or metric a cluster of bars."""

    line: Text | Unset = Field(default=None, description="a row that is drawn as a dashed line across each cluster")

    @model_validator(mode="after")
    def _can_be_drawn(self) -> Self:
        if len(self.rows) != 1:
            raise BadKeyError("rows", self.rows, "one name, such as [method]")
        if not set(self.metrics) <= set(GAINS):
            raise BadKeyError("metrics", self.metrics, f"some of {', '.join(GAINS)}")
        for key in sorted(self.model_fields_set & {"best_of", "digits"}):
            raise BadKeyError(key, getattr(self, key), f"no {key} in a panel of bars")
        return self

    @property
    def has_clusters(self) -> bool:
        """Whether it needs more than a plain bar for each row."""
        return bool(self.columns or self.line) or self.metrics != ["gain"]


class FigureLayout(FileModel):
    """The panels, axes and lines of a figure."""

    rows: Distinct[str] = Field(
        default=[],
        description="a list of what varies between rows of panels: factors, `method`, `experiment` or `metric`",
    )
    columns: Distinct[str] = Field(default=[], description="a list like rows, for the columns of panels")
    wrap: Count | Unset = Field(default=None, description="the number of panels after which a row continues below")
    x: Text = Field(
        default=TIME, description="the x axis: `time` for curves, or a factor to plot final values against its levels"
    )
    metrics: Some[str] = Field(
        default=[ACCURACY],
        description="a list of the recorded metrics to plot; by default, the score",
    )
    lines: Text = Field(default=METHOD, description="what varies between the lines of a panel: `method` or a factor")
    in_every_panel: Distinct[str] = Field(
        default=[], description="a list of methods to repeat in every panel, if each method has its own panel"
    )
    log: Distinct[str] = Field(default=[], description="a list of the metrics that have a logarithmic axis")
    every: Count | Unset = Field(default=None, description="curves show only the rounds that are multiples of this")
    target: float | Unset = Field(
        default=None, description="a target score; the figure then shows the first round that reaches it"
    )
    baseline: Text | Unset = Field(default=None, description="a method; the figure then shows the paired gain over it")
    labels: dict[str, Text] = Field(
        default={}, description="a mapping of levels, methods, experiments and metrics to their names in this figure"
    )
    inputs: InputSample | Unset = Field(
        default=None, description="inputs to plot instead of results, such as a partition or an availability"
    )
    bars: list[BarPanel] = Field(
        default=[],
        description=(
            "a list of panels of bars to plot instead of lines; each is the layout of a table of gains, in which "
            "`line` may name a row to draw as a dashed line"
        ),
    )

    @model_validator(mode="after")
    def _places_each_name_once(self) -> Self:
        if self.inputs or self.bars:
            kind = "inputs" if self.inputs else "bars"
            for key in sorted(self.model_fields_set - {kind}):
                raise BadKeyError(key, getattr(self, key), f"no other key beside {kind}")
        placed: dict[str, str] = {}
        for key, names in self.places.items():
            for name in names:
                # Lines are methods by default, also where each method has a panel.
                if placed.setdefault(name, key) != key and (key, name) != ("lines", METHOD):
                    raise BadKeyError(key, name, f"a name that is not in {placed[name]} too")
        if len(self.metrics) > 1 and METRIC not in self.panels:
            raise BadKeyError("metrics", self.metrics, "a single metric, unless rows or columns has metric")
        if self.in_every_panel and (METHOD not in self.panels or self.lines != METHOD):
            raise BadKeyError("in_every_panel", self.in_every_panel, "panels and lines that are both made by method")
        return self

    @model_validator(mode="after")
    def _has_consistent_axes(self) -> Self:
        for metric in self.log:
            if metric not in self.metrics:
                raise BadKeyError("log", metric, f"one of the figure's metrics: {', '.join(self.metrics)}")
        if self.every and self.x != TIME:
            raise BadKeyError("every", self.every, "no every unless x is time")
        for key in ("target", "baseline"):
            value = getattr(self, key)
            if value is not None and (self.x == TIME or self.metrics not in ([ACCURACY], ["score"])):
                raise BadKeyError(key, value, f"no {key} unless x is a factor and the only metric is accuracy or score")
        if self.baseline and self.target is not None:
            raise BadKeyError("baseline", self.baseline, "baseline or target, not both")
        return self

    def recorded(self, metric: str) -> str:
        """Return the metric to read for one of ``metrics``. The default, gains and targets are of the score."""
        is_named = "metrics" in self.model_fields_set and not self.baseline and self.target is None
        return metric if is_named else "score"

    @property
    def panels(self) -> list[str]:
        """The names that tell panels apart."""
        return [*self.rows, *self.columns]

    @property
    def places(self) -> dict[str, list[str]]:
        """The names in each of the four keys that place a factor."""
        return {
            "rows": self.rows,
            "columns": self.columns,
            "x": [] if self.x == TIME else [self.x],
            "lines": [self.lines],
        }
