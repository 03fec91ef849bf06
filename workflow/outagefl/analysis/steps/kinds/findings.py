"""The step that collects the findings of the theory checks."""

from dataclasses import dataclass, field

from outagefl.analysis.steps.definition import UNRECORDED, OnePer, ResultStep, scale_file, with_suffixes
from outagefl.execution.provenance.steps import ProjectFolder


@dataclass(frozen=True, kw_only=True)
class FindingsStep(ResultStep):
    """Combines the findings of all theory checks into one table.

    Attributes:
        scale: The scale, which the caption names.
        of_checks: The path of each check's findings.
    """

    KIND = "findings"
    ONE_PER = OnePer.SCALE

    scale: str
    of_checks: list[str] = field(metadata=UNRECORDED)

    @property
    def input(self) -> dict[str, list[str]]:
        """The findings of each check."""
        return {"findings": self.of_checks}

    @property
    def output(self) -> dict[str, str]:
        """The table as CSV and HTML."""
        return with_suffixes(scale_file(self.scale, "findings"), ("csv", "html"))

    def make(self, folder: ProjectFolder) -> None:
        """Write the table."""
        from outagefl.analysis.steps.findings import write_findings

        write_findings(folder.files(self.output), map(folder.at, self.of_checks), self.scale)
