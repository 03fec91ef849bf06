"""The step that lists all runs of a scale."""

from dataclasses import dataclass, field

from outagefl.analysis.steps.definition import UNRECORDED, OnePer, ResultStep, scale_file
from outagefl.execution.provenance.steps import ProjectFolder


@dataclass(frozen=True, kw_only=True)
class MergedIndexStep(ResultStep):
    """Merges the indexes of all experiments.

    Attributes:
        indexes: The paths of these indexes.
    """

    KIND = "runs"
    ONE_PER = OnePer.SCALE

    indexes: list[str] = field(metadata=UNRECORDED)

    @property
    def input(self) -> dict[str, list[str]]:
        """The indexes of the experiments."""
        return {"indexes": self.indexes}

    @property
    def output(self) -> dict[str, str]:
        """The merged index."""
        return {"index": scale_file(self.scale, "runs.csv")}

    def make(self, folder: ProjectFolder) -> None:
        """Write the merged index."""
        from outagefl.analysis.steps.indexes import merge_indexes

        merge_indexes(folder.at(self.output["index"]), map(folder.at, self.indexes))
