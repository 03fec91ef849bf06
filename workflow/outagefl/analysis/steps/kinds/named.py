"""The steps that make the papers' own tables and figures, which a study declares under ``results``."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from outagefl.analysis.steps.definition import (
    FORMATS,
    OPTIONAL,
    UNRECORDED,
    ResultStep,
    metrics_files,
    scale_file,
    with_found_files,
    with_suffixes,
)
from outagefl.conversion import as_model
from outagefl.execution.provenance.steps import ProjectFolder
from outagefl.study.expand import StudyContent
from outagefl.study.formats.result import NamedResult
from outagefl.study.settings import ExperimentAnalysis
from outagefl.study.styles import Styles

if TYPE_CHECKING:
    from outagefl.analysis.measurements.cells import Cells


@dataclass(frozen=True, kw_only=True)
class NamedStep(ResultStep):
    """Makes a named result from runs, or from the files of a theory check.

    Attributes:
        study: The study.
        result_name: The result's name in the study, such as ``table_2``.
        command: The command that trains all of the result.
        published: The paths of the study's published values and curves.
        of_check: For the result of a theory check, the paths of the files that it takes from the check.
        result: The content of its ``NamedResult``, with a place for added methods.
        analysis: The content of the ``ExperimentAnalysis`` of its first experiment.
        full: The study as its file declares it.
        is_rehearsal: Whether the runs are only a rehearsal.
        rows: The fields of each ``Cell``.
        rows_hash: Their hash, which the record has in place of them.
        data: A note for the caption, if the theory check reads traces that are not official downloads.
        styles: The styles of the study.
    """

    study: str = field(metadata=UNRECORDED)
    result_name: str = field(metadata=UNRECORDED)
    command: str = field(default="", metadata=UNRECORDED)
    published: list[str] = field(metadata=UNRECORDED)
    of_check: Mapping[str, str] = field(metadata=UNRECORDED)
    result: Mapping[str, Any]
    analysis: Mapping[str, Any]
    full: StudyContent
    is_rehearsal: bool
    rows: Sequence[Mapping[str, Any]]
    rows_hash: str
    data: str = field(default="", metadata=OPTIONAL)
    styles: Styles

    @property
    def wildcards(self) -> dict[str, str]:
        """The study and the result's name. Records call that ``result``, like the setting with its content."""
        return {"study": self.study, "result": self.result_name}

    @property
    def input(self) -> Mapping[str, str | list[str]]:
        """The files of the theory check, or else the metrics of the runs and the published values."""
        if self.of_check:
            return self.of_check
        runs = [path for row in self.rows for _, path in row["runs"]]
        return {"runs": metrics_files(runs), "published": self.published}

    def make(self, folder: ProjectFolder) -> None:
        """Write the table or figure."""
        self.write(folder.files(self.output), folder)

    def cells(self, folder: ProjectFolder) -> "Cells":
        """Return the result's cells, whose runs are in a project's folder."""
        from outagefl.analysis.measurements.cells import Cell, Cells

        analysis = as_model(ExperimentAnalysis, with_found_files(self.analysis, folder))
        return Cells(self.study, self.full, analysis, [Cell(**row) for row in self.rows], folder.results)

    def write(self, output: Mapping[str, str], folder: ProjectFolder) -> None:
        """Write the table or figure to these files, by suffix."""
        from outagefl.analysis.steps.named import NamedFiles

        result = as_model(NamedResult, self.result)
        files = NamedFiles(output, self.study, self.result_name, result, self.command)
        if result.quantities:
            files.tabulate_check(folder.at(self.of_check["values"]), self.data)
        elif result.theory:
            files.copy(folder.files(self.of_check))
        else:
            files.show_runs(self.cells(folder), is_rehearsal=self.is_rehearsal)


class NamedTableStep(NamedStep):
    """Makes one of a paper's tables."""

    KIND = "named_table"

    @property
    def output(self) -> dict[str, str]:
        """The table as CSV, LaTeX and HTML."""
        return with_suffixes(scale_file(self.scale, self.subject), FORMATS["table"])


class NamedFigureStep(NamedStep):
    """Makes one of a paper's figures."""

    KIND = "named_figure"

    @property
    def output(self) -> dict[str, str]:
        """The figure as PDF and PNG."""
        return with_suffixes(scale_file(self.scale, self.subject), FORMATS["figure"])
