"""The step that lists the papers' tables and figures."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from outagefl.analysis.steps.definition import ResultStep, scale_file
from outagefl.execution.provenance.steps import ProjectFolder


@dataclass(frozen=True, kw_only=True)
class ContentsStep(ResultStep):
    """Lists all named results with their state.

    Attributes:
        entries: The fields of each result's entry in the table of contents.
    """

    KIND = "contents"

    entries: Sequence[Mapping[str, Any]]

    @property
    def output(self) -> dict[str, str]:
        """The table of contents."""
        return {"csv": scale_file(self.scale, "contents.csv")}

    def make(self, folder: ProjectFolder) -> None:
        """Write the table of contents."""
        from outagefl.analysis.tables.standard.contents import Entry, write_contents

        write_contents(folder.at(self.output["csv"]), [Entry(**entry) for entry in self.entries])
