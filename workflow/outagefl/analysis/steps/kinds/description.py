"""The step that describes one data set, partition or trace."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from outagefl.analysis.steps.definition import UNRECORDED, ResultStep, scale_file
from outagefl.execution.cache.fingerprint import Code, step_code
from outagefl.execution.provenance.steps import ProjectFolder

DESCRIBED = {  # for each kind of input, the files of its description by their keys in ``write_description``
    "dataset": {"reading": "reading.csv", "classes": "classes.csv", "pdf": "samples.pdf", "png": "samples.png"},
    "partition": {"clients": "clients.csv", "pdf": "clients.pdf", "png": "clients.png"},
    "trace": {"statistics": "statistics.csv", "pdf": "overview.pdf", "png": "overview.png"},
}
NOT_ON_PAGE = ("clients", "pdf")  # outputs that the page of descriptions does not show


@dataclass(frozen=True, kw_only=True)
class DescriptionStep(ResultStep):
    """Describes an input of the runs in a table and a figure.

    Attributes:
        described: The name of the input.
        prepared: The paths of the prepared input and of those that it needs, by kind.
        what: The kind of the input: ``dataset``, ``partition`` or ``trace``.
        title: The title of its source, which begins the note in the figure's caption.
    """

    KIND = "describe"

    described: str = field(metadata=UNRECORDED)
    prepared: Mapping[str, str] = field(metadata=UNRECORDED)
    what: str
    title: str

    @property
    def subject(self) -> str:
        """The kind and the name of the input."""
        return f"{self.what}/{self.described}"

    @property
    def input(self) -> Mapping[str, str]:
        """The prepared inputs."""
        return self.prepared

    @property
    def output(self) -> dict[str, str]:
        """The tables and the figure."""
        folder = scale_file(self.scale, "describe", self.subject)
        return {key: f"{folder}/{file}" for key, file in DESCRIBED[self.what].items()}

    @property
    def on_page(self) -> list[str]:
        """The outputs that the page of descriptions shows."""
        return [path for key, path in self.output.items() if key not in NOT_ON_PAGE]

    def code(self) -> Code:
        """Describe the step's code. Each kind of input has a rule and a script of its own."""
        return step_code((), [f"describe_{self.what}.py"])

    def make(self, folder: ProjectFolder) -> None:
        """Write the tables and the figure."""
        from outagefl.analysis.steps.description import write_description

        write_description(folder.files(self.output), folder.files(self.prepared), self.what, self.title)
