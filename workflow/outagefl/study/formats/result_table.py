"""The model of the layout of a paper's table."""

from collections.abc import Sequence
from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from outagefl.study.formats.base import BadKeyError, Distinct, FileModel, MissingKeyError, Some, Text, Unset

Gain = Literal["gain", "gain_p10", "gain_q1", "gain_q2", "gain_q3", "gain_q4"]
Metric = Literal[
    "train", "test", "loss", "AUC", "age", "closing_age", "rounds", Gain, "wins", "pairs", "cells", "steps"
]
QUARTILES = ("gain_q1", "gain_q2", "gain_q3", "gain_q4")
BY_CLIENT = ("gain_p10", *QUARTILES)  # these need the scores of single clients
GAINS = ("gain", *BY_CLIENT)
PAIRED = (*GAINS, "wins", "pairs", "cells", "steps")  # these compare a method with the baseline, seed by seed
Numbers = float | Annotated[list[float], Field(min_length=1)]

# Rows and columns can be made of these as well as of factors.
METHOD = "method"
EXPERIMENT = "experiment"


def row_name(levels: Sequence[str]) -> str:
    """Return the name by which a layout refers to a row."""
    return ", ".join(levels)


class TableBlock(FileModel):
    """The rows and columns of a table or of a part of it, and the metrics in each of its cells."""

    title: str = Field(default="", description="a heading above its columns")
    methods: Some[str] | Unset = Field(
        default=None, description="the methods that it shows, if not all of the result's"
    )
    groups: dict[str, dict[str, Some[str]]] = Field(
        default={},
        description=(
            "further factors for rows and columns, each a mapping of its levels to the methods or levels that they "
            "comprise, or to experiments if mean_over has `experiment`; what is in no group is not shown"
        ),
    )
    rows: Distinct[str] = Field(
        default=[], description="a list of what varies between rows, outermost first: factors, `method` or `experiment`"
    )
    columns: Distinct[str] = Field(default=[], description="a list like rows; each column is split into the metrics")
    metrics: Distinct[Metric] = Field(
        default=[],
        description=(
            "a list of: train and test (final scores), loss, AUC, age (of information), rounds (to each of the "
            "analysis' targets), and against the baseline: gain, gain_p10 (at the 10th percentile of clients), "
            "gain_q1 to gain_q4 (by quartile of availability), wins, pairs, cells (settings with a positive gain) "
            "and steps (relative local steps)"
        ),
    )
    baseline: Text | dict[str, Text] | Unset = Field(
        default=None, description="the method to compare with, or a mapping of rows to such methods"
    )
    interval: bool = Field(default=False, description="whether gains have a 95 % interval instead of a deviation")
    mean_over: Distinct[str] = Field(
        default=[], description="a list of factors over whose levels each cell is averaged"
    )
    best_of: Distinct[str] = Field(
        default=[],
        description="a list of factors, or `method`; each cell shows only the best of their levels, and names it",
    )
    tuned: Distinct[str] = Field(
        default=[],
        description=(
            "a list of factors; on each data set, each method and the baseline take the levels with their own best "
            "mean test score"
        ),
    )
    digits: Annotated[int, Field(ge=0, le=6)] = Field(default=1, description="the number of decimals in scores, 0 to 6")
    published: dict[str, Numbers] = Field(
        default={},
        description=(
            "a mapping of metrics to published values that analysis.published lacks: one number for all "
            "cells, or a list, row by row"
        ),
    )
    published_rows: dict[str, dict[Literal[Metric, "low", "high"], Numbers]] = Field(
        default={},
        description=(
            "a mapping of rows to their published values by metric: a number, or a list with one for each column; "
            "low and high are the ends of the gain's interval"
        ),
    )

    @model_validator(mode="after")
    def _is_consistent(self) -> Self:
        if not self.metrics and not self.best_of:
            raise MissingKeyError("metrics", "a list of what the cells show, such as [test]")
        placed: dict[str, str] = {}
        for key, names in self.axes.items():
            for name in names:
                if placed.setdefault(name, key) != key:
                    raise BadKeyError(key, name, f"a name that is not in {placed[name]} too")
        for name in {METHOD, EXPERIMENT}.intersection(self.tuned):
            raise BadKeyError("tuned", name, "a factor of the experiment")
        for name in self.groups:
            if name not in (*self.rows, *self.columns):
                raise BadKeyError("groups", name, "a name that is in rows or columns")
        if self.interval and set(GAINS).isdisjoint(self.metrics):
            raise BadKeyError("interval", self.interval, "no interval without a gain among the metrics")
        paired = [metric for metric in self.metrics if metric in PAIRED]
        if paired and not self.baseline:
            raise MissingKeyError("baseline", f"the method that {paired[0]} refers to")
        if self.baseline and not paired:
            raise BadKeyError("baseline", self.baseline, "no baseline without a metric that compares, such as gain")
        if self.mean_over and "rounds" in self.metrics:
            raise BadKeyError("mean_over", self.mean_over, "no pooled factors beside the metric rounds")
        return self

    @model_validator(mode="after")
    def _publishes_its_metrics(self) -> Self:
        for metric in self.published:
            if metric not in self.metrics or metric == "rounds":
                raise BadKeyError("published", metric, "one of the table's metrics, other than rounds")
        for row, values in self.published_rows.items():
            if "rounds" in values:
                raise BadKeyError("published_rows", row, "metrics other than rounds, which analysis.published holds")
        return self

    @property
    def axes(self) -> dict[str, list[str]]:
        """The names in each of the keys that place a factor."""
        return {
            "rows": self.rows,
            "columns": self.columns,
            "mean_over": self.mean_over,
            "best_of": self.best_of,
            "tuned": self.tuned,
        }

    @property
    def placed(self) -> list[str]:
        """The names in all of these keys."""
        return [name for names in self.axes.values() for name in names]

    @property
    def only_compares(self) -> bool:
        """Whether every metric is a comparison with the baseline."""
        return bool(self.baseline) and all(metric in PAIRED for metric in self.metrics)

    @property
    def hides_baseline(self) -> bool:
        """Whether the baseline has no cells of its own, because it has no value to show."""
        return self.only_compares and "steps" not in self.metrics

    def baseline_of(self, row: Sequence[str]) -> str:
        """Return the method that the row with these levels is compared with. Empty if there is none."""
        return self.baseline.get(row_name(row), "") if isinstance(self.baseline, dict) else self.baseline or ""


class TableLayout(TableBlock):
    """The rows and columns of a table, and the metrics in each of its cells."""

    beside: list[TableBlock] = Field(
        default=[], description="a list of further layouts with the same rows, whose columns follow on the right"
    )

    @property
    def blocks(self) -> list[TableBlock]:
        """The parts of the table, from left to right."""
        return [self, *self.beside]
