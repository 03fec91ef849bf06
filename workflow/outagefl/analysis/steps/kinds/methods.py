"""The step that describes a study's runs in words, for a paper."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, TypedDict

from outagefl.analysis.steps.definition import UNRECORDED, WILDCARD, ResultStep, scale_file
from outagefl.execution.provenance.steps import ProjectFolder
from outagefl.study.styles import Styles


class ExperimentOutline(TypedDict):
    """What the methods paragraph needs of an experiment, apart from its index.

    Attributes:
        name: Its name in the study.
        title: Its title.
        is_partial: Whether only a part of its runs is selected.
        added: The methods that ``add_to`` has added to it.
        analysis: The keys of its ``ExperimentAnalysis`` that the paragraph states.
    """

    name: str
    title: str
    is_partial: bool
    added: Sequence[str]
    analysis: Mapping[str, Any]


@dataclass(frozen=True, kw_only=True)
class MethodsStep(ResultStep):
    """Writes a paragraph on each experiment of a study, and the references of the components that they use.

    Attributes:
        study: The study.
        indexes: The path of each experiment's index.
        more_seeds: The path of the index of further seeds, if the study has any.
        experiments: The experiments, in the order of ``indexes``.
        is_rehearsal: Whether the runs are only a rehearsal.
        citations: The BibTeX entries of each component, by citation key.
        styles: The styles of the study.
    """

    KIND = "methods"

    study: str = field(metadata=WILDCARD)
    indexes: list[str] = field(metadata=UNRECORDED)
    more_seeds: list[str] = field(metadata=UNRECORDED)
    experiments: Sequence[ExperimentOutline]
    is_rehearsal: bool
    citations: dict[str, dict[str, str]]
    styles: Styles

    @property
    def input(self) -> dict[str, list[str]]:
        """The indexes."""
        return {"indexes": self.indexes, "more_seeds": self.more_seeds}

    @property
    def output(self) -> dict[str, str]:
        """The paragraphs as Markdown and LaTeX, and the references as BibTeX."""
        files = {"md": "methods.md", "tex": "methods.tex", "bib": "references.bib"}
        return {key: scale_file(self.scale, self.study, file) for key, file in files.items()}

    def make(self, folder: ProjectFolder) -> None:
        """Write the paragraphs and the references."""
        from outagefl.analysis.steps.methods import StudyMethods

        methods = StudyMethods(self.study, folder.results, self.citations, map(folder.at, self.more_seeds))
        for index, experiment in zip(self.indexes, self.experiments, strict=True):
            methods.add_experiment(folder.at(index), **experiment)
        methods.write(folder.files(self.output), is_rehearsal=self.is_rehearsal)
