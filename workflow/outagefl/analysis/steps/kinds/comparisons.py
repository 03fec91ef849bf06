"""The step that compares the methods of an experiment."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from outagefl.analysis.steps.definition import UNRECORDED, WILDCARD, OnePer, ResultStep, scale_file
from outagefl.conversion import as_model
from outagefl.execution.provenance.steps import ProjectFolder
from outagefl.study.settings import ExperimentAnalysis
from outagefl.study.styles import Styles


def comparisons_files(scale: str, experiment: str) -> dict[str, str]:
    """Return the paths of an experiment's comparisons by name."""
    return {
        "comparisons": scale_file(scale, experiment, "comparisons.csv"),
        "tex": scale_file(scale, experiment, "comparison.tex"),
        "html": scale_file(scale, experiment, "comparison.html"),
    }


@dataclass(frozen=True, kw_only=True)
class ComparisonsStep(ResultStep):
    """Compares every method with each baseline in paired tests.

    Attributes:
        experiment: The experiment, as ``<study>/<experiment>``.
        index: The path of its index.
        analysis: The keys of its ``ExperimentAnalysis`` that the tests depend on.
        title: Its title.
        ran: A summary of its runs, which the report reads from the record.
        styles: The styles of its study.
    """

    KIND = "comparisons"
    ONE_PER = OnePer.EXPERIMENT

    experiment: str = field(metadata=WILDCARD)
    index: str = field(metadata=UNRECORDED)
    analysis: Mapping[str, Any]
    title: str
    ran: str
    styles: Styles

    @property
    def input(self) -> dict[str, str]:
        """The index."""
        return {"index": self.index}

    @property
    def output(self) -> dict[str, str]:
        """The table as CSV, LaTeX and HTML."""
        return comparisons_files(self.scale, self.experiment)

    def make(self, folder: ProjectFolder) -> None:
        """Run the tests and write their table."""
        from outagefl.analysis.steps.comparisons import write_comparisons

        write_comparisons(
            folder.files(self.output),
            folder.at(self.index),
            folder.results,
            analysis=as_model(ExperimentAnalysis, self.analysis),
            experiment=self.experiment,
            title=self.title,
        )
