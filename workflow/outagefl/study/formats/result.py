"""The model of a named result: a table or figure of the paper, under the paper's own number."""

from collections.abc import Mapping
from typing import Annotated, Any, Literal, Self

from pydantic import Field, model_validator

from outagefl.study.formats.base import BadKeyError, FileModel, MissingKeyError, Some, Text, Unset
from outagefl.study.formats.result_figure import FigureLayout
from outagefl.study.formats.result_table import TableLayout

Level = str | int | float  # a whole number stays one, since levels are compared as text
Levels = Annotated[
    Level | Annotated[list[Level], Field(min_length=1)], Field(description="a level or a list of levels")
]


class NamedResult(FileModel):
    """A title, and either a table, a figure, a theory check or the reason why the result is omitted."""

    title: Text = Field(description="what it shows")
    label: Text | Unset = Field(default=None, description="its name in the paper, such as Table VI")
    experiment: Text | Some[Text] | Unset = Field(
        default=None, description="the experiment whose runs it shows, or a list of experiments"
    )
    where: dict[str, Levels] = Field(default={}, description="a mapping of factors to the levels to show")
    methods: Some[str] | Unset = Field(default=None, description="the methods that it shows, in the paper's order")
    table: TableLayout | Unset = Field(default=None, description="the rows and columns of a table")
    figure: FigureLayout | Unset = Field(default=None, description="the panels and axes of a figure")
    differences: Some[str] | Unset = Field(
        default=None, description="a list of methods, for a table of their paired differences to each other method"
    )
    leaderboard: Literal["table", "figure"] | Unset = Field(
        default=None,
        description="table or figure: all methods from best to worst in each setting, tuned if the experiment has "
        "tune; the figure needs evaluation.costs, and the experiment gets no tables and figures of its own",
    )
    theory: Text | Unset = Field(default=None, description="the theory check that draws it")
    quantities: dict[str, Text] = Field(
        default={}, description="for a table from a theory check, a mapping of the check's quantities to headings"
    )
    omitted: Text | Unset = Field(default=None, description="why it is not reproduced")
    note: str = Field(default="", description="a sentence for its caption")

    @model_validator(mode="after")
    def _is_made_one_way(self) -> Self:
        self.require_one("table", "figure", "differences", "leaderboard", "theory", "omitted")
        if (self.table or self.differences or self.leaderboard) and not self.experiment:
            raise MissingKeyError("experiment", "the experiment whose runs the table shows")
        if self.quantities and not self.theory:
            raise MissingKeyError("theory", "the theory check that computes the quantities")
        for key in ("where", "methods"):
            if getattr(self, key) and not self.experiment:
                raise MissingKeyError("experiment", f"the experiment that {key} refers to")
        if self.experiment and (self.theory or self.omitted):
            raise BadKeyError("experiment", self.experiment, "no experiment beside theory or omitted")
        return self

    @property
    def is_table(self) -> bool:
        """Whether it is a table, of runs or of a theory check."""
        return bool(self.table or self.differences or self.quantities or self.leaderboard == "table")

    @property
    def experiments(self) -> list[str]:
        """The experiments whose runs it shows. Empty if it needs no training."""
        return [self.experiment] if isinstance(self.experiment, str) else list(self.experiment or [])

    @property
    def restrictions(self) -> dict[str, list[str]]:
        """The levels in ``where`` as lists of text, by factor."""
        return {
            factor: [str(level) for level in (levels if isinstance(levels, list) else [levels])]
            for factor, levels in self.where.items()
        }

    def shows(self, levels: Mapping[str, str], method: str) -> bool:
        """Return whether it shows a method in a setting of its experiments. A factor that these lack is ignored."""
        is_in_setting = all(levels[factor] in shown for factor, shown in self.restrictions.items() if factor in levels)
        return is_in_setting and (not self.methods or method in self.methods)

    def is_audit(self, study: Mapping[str, Any]) -> bool:
        """Return whether it shows an audit of the study, and so is our addition to the paper's results."""
        return any(study["experiments"][name].get("audit") for name in self.experiments)

    def heading(self, name: str) -> str:
        """Return its ``label``, or else one made from its name: ``table_2`` becomes ``Table 2``."""
        return self.label or name.replace("_", " ").capitalize()
