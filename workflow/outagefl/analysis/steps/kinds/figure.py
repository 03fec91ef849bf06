"""The step that makes one figure of an experiment."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from outagefl.analysis.steps.definition import FORMATS, UNRECORDED, WILDCARD, ResultStep, scale_file, with_suffixes
from outagefl.execution.provenance.steps import ProjectFolder
from outagefl.study.styles import Styles


@dataclass(frozen=True, kw_only=True)
class FigureStep(ResultStep):
    """Draws an experiment's runs with one of the components in ``analysis/figures``, or with a plug-in.

    Attributes:
        experiment: The experiment, as ``<study>/<experiment>``.
        figure: The name of the files, which is that of the component or an earlier name of it.
        component: The name of the component.
        index: The path of the experiment's index.
        published: The paths of the files that the options ``published`` and ``curves`` name.
        options: The options of the component.
        title: The experiment's title.
        ran: A summary of its runs, which the report reads from the record.
        styles: The styles of its study.
    """

    KIND = "figure"

    experiment: str = field(metadata=WILDCARD)
    figure: str = field(metadata=WILDCARD)
    component: str = field(metadata=UNRECORDED)
    index: str = field(metadata=UNRECORDED)
    published: Mapping[str, str] = field(metadata=UNRECORDED)
    options: Mapping[str, Any]
    title: str
    ran: str
    styles: Styles

    @property
    def input(self) -> dict[str, str]:
        """The index, and the published values and curves that the figure shows."""
        return {"index": self.index, **self.published}

    @property
    def output(self) -> dict[str, str]:
        """The figure as PDF and PNG."""
        stem = scale_file(self.scale, self.experiment, "figures", self.figure)
        return with_suffixes(stem, FORMATS["figure"])

    def loaded_modules(self) -> list[str]:
        """Return the module of the component."""
        return [f"outagefl.analysis.figures.{self.component}"]

    def make(self, folder: ProjectFolder) -> None:
        """Draw and save the figure."""
        from outagefl.analysis.steps.figure import write_figure

        settings = {"kind": self.figure, **self.options, **folder.files(self.published)}
        output, index = folder.files(self.output), folder.at(self.index)
        write_figure(output, index, folder.results, settings, title=self.title)
