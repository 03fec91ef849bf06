"""The step that writes the page with all results of a scale."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from outagefl.analysis.steps.definition import UNRECORDED, OnePer, ResultStep, scale_file
from outagefl.execution.provenance.steps import ProjectFolder
from outagefl.study.styles import Styles


def report_files(scale: str) -> dict[str, str]:
    """Return the paths of the page, and of its figures with their captions as LaTeX."""
    return {"page": scale_file(scale, "report.html"), "figures": scale_file(scale, "figures.tex")}


@dataclass(frozen=True, kw_only=True)
class ReportStep(ResultStep):
    """Shows the outputs of the other steps on one page.

    Attributes:
        scale: The scale.
        shown: The paths of these outputs.
        templates: The paths of the page's templates.
        notes: Sentences for the top of the page.
        is_stored: Whether the runs come from stored results, and not from the reader's own workflow.
        experiments: The names of each ``<study>/<experiment>``'s outputs, under ``figures`` and ``tables``.
        checks: The theory checks, as ``<study>/<check>``.
        evidence: The checksums of the shipped evidence, so that new evidence makes the page out of date.
        styles: The styles of all studies.
    """

    KIND = "report"
    ONE_PER = OnePer.SCALE

    scale: str
    shown: list[str] = field(metadata=UNRECORDED)
    templates: list[str] = field(metadata=UNRECORDED)
    notes: Sequence[str] = field(default=(), metadata=UNRECORDED)
    is_stored: bool = field(default=False, metadata=UNRECORDED)
    experiments: Mapping[str, Mapping[str, Sequence[str]]]
    checks: Sequence[str]
    evidence: Sequence[str]
    styles: Styles

    @property
    def input(self) -> dict[str, list[str]]:
        """The results and the templates."""
        return {"shown": self.shown, "page": self.templates}

    @property
    def output(self) -> dict[str, str]:
        """The page, and its figures as LaTeX."""
        return report_files(self.scale)

    def make(self, folder: ProjectFolder) -> None:
        """Write the page."""
        from outagefl.analysis.report.page import write_results

        write_results(
            folder.at(self.output["page"]),
            folder.results,
            self.scale,
            self.experiments,
            self.checks,
            notes=self.notes,
            figures=folder.at(self.output["figures"]),
            is_stored=self.is_stored,
        )
