"""The step that writes the page with the descriptions of data sets, partitions and traces."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from outagefl.analysis.steps.definition import UNRECORDED, ResultStep, scale_file
from outagefl.execution.provenance.steps import ProjectFolder


@dataclass(frozen=True, kw_only=True)
class DescriptionsStep(ResultStep):
    """Shows all descriptions on one page.

    Attributes:
        scale: The scale.
        made: The paths of all files of the descriptions.
        templates: The paths of the page's templates.
        described: The files that the page shows, by the kind and the name of the input.
    """

    KIND = "describe_report"
    RULE = "descriptions"

    scale: str
    made: list[str] = field(metadata=UNRECORDED)
    templates: list[str] = field(metadata=UNRECORDED)
    described: Mapping[str, Mapping[str, Sequence[str]]]

    @property
    def input(self) -> dict[str, list[str]]:
        """The descriptions and the templates."""
        return {"shown": self.made, "page": self.templates}

    @property
    def output(self) -> dict[str, str]:
        """The page."""
        return {"page": scale_file(self.scale, "describe", "report.html")}

    def make(self, folder: ProjectFolder) -> None:
        """Write the page."""
        from outagefl.analysis.report.page import write_descriptions

        write_descriptions(folder.at(self.output["page"]), folder.results, self.scale, self.described)
