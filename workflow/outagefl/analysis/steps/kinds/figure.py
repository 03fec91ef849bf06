"""The step that makes one figure of an experiment."""

from dataclasses import dataclass, field

from outagefl.analysis.steps.component_step import ComponentStep
from outagefl.analysis.steps.definition import FORMATS, WILDCARD, scale_file, with_suffixes
from outagefl.execution.provenance.steps import ProjectFolder


@dataclass(frozen=True, kw_only=True)
class FigureStep(ComponentStep):
    """Draws an experiment's runs with one of the components in ``analysis/figures``, or with a plug-in.

    Attributes:
        figure: The name of the files, which is that of the component or an earlier name of it.
    """

    KIND = "figure"

    figure: str = field(metadata=WILDCARD)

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
