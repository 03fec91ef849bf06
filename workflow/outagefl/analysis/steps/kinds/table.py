"""The step that makes one table of an experiment."""

from dataclasses import dataclass, field

from outagefl.analysis.steps.component_step import ComponentStep
from outagefl.analysis.steps.definition import FORMATS, WILDCARD, scale_file, with_suffixes
from outagefl.execution.provenance.steps import ProjectFolder


@dataclass(frozen=True, kw_only=True)
class TableStep(ComponentStep):
    """Tabulates an experiment's runs with one of the components in ``analysis/tables``, or with a plug-in.

    Attributes:
        table: The name of the files, which is that of the component or an earlier name of it.
    """

    KIND = "table"

    table: str = field(metadata=WILDCARD)

    @property
    def output(self) -> dict[str, str]:
        """The table as CSV, LaTeX and HTML."""
        stem = scale_file(self.scale, self.experiment, "tables", self.table)
        return with_suffixes(stem, FORMATS["table"])

    def loaded_modules(self) -> list[str]:
        """Return the module of the component."""
        return [f"outagefl.analysis.tables.{self.component}"]

    def make(self, folder: ProjectFolder) -> None:
        """Compute and write the table."""
        from outagefl.analysis.steps.table import write_table

        settings = {"kind": self.table, **self.options, **folder.files(self.published)}
        output, index = folder.files(self.output), folder.at(self.index)
        write_table(output, index, folder.results, settings, experiment=self.experiment, title=self.title)
