"""The step that lists the runs of an experiment."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from outagefl.analysis.steps.definition import UNRECORDED, OnePer, ResultStep, metrics_files, scale_file
from outagefl.execution.provenance.steps import ProjectFolder


def index_file(scale: str, place: str) -> str:
    """Return the path of the index in a folder below that of the scale."""
    return scale_file(scale, place, "runs.csv")


@dataclass(frozen=True, kw_only=True)
class IndexStep(ResultStep):
    """Lists the run for each combination of factor levels, method and seed.

    Attributes:
        place: The folder of the index: ``<study>/<experiment>``, ``partial`` below that, or ``more_seeds``.
        rows: The rows from ``plan.PlannedExperiment.rows``.
        rows_hash: Their hash, which the record has in place of them.
    """

    KIND = "index"
    RULE = "analysis"
    ONE_PER = OnePer.EXPERIMENT

    place: str = field(metadata=UNRECORDED)
    rows: Sequence[Mapping[str, Any]]
    rows_hash: str

    @property
    def subject(self) -> str:
        """The folder of the index."""
        return self.place

    @property
    def input(self) -> dict[str, list[str]]:
        """The metrics of the runs."""
        return {"runs": metrics_files(row["run"] for row in self.rows)}

    @property
    def output(self) -> dict[str, str]:
        """The index."""
        return {"index": index_file(self.scale, self.place)}

    def make(self, folder: ProjectFolder) -> None:
        """Write the index."""
        from outagefl.analysis.steps.indexes import write_index

        write_index(folder.at(self.output["index"]), self.rows, folder.results)
