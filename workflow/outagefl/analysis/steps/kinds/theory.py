"""The step that runs one theory check."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from outagefl.analysis.steps.definition import (
    FORMATS,
    OPTIONAL,
    UNRECORDED,
    WILDCARD,
    ResultStep,
    scale_file,
    with_suffixes,
)
from outagefl.execution.provenance.steps import ProjectFolder
from outagefl.study.styles import Styles
from outagefl.study.theory_checks import replays_outages, theory_modules, traces_of


def theory_files(scale: str, study: str, check: str) -> dict[str, str]:
    """Return the paths of a check's findings, its figure and the values in the figure, by name."""
    stem = scale_file(scale, study, "theory", check)
    return {"findings": f"{stem}.csv", "values": f"{stem}_values.csv", **with_suffixes(stem, FORMATS["figure"])}


@dataclass(frozen=True, kw_only=True)
class TheoryStep(ResultStep):
    """Checks a theoretical statement numerically. It reads no runs.

    Attributes:
        study: The study that declares the check.
        check: The name of the check in that study.
        engine: The engine whose components the check uses.
        traces: For a check that replays outages, the path of each availability's trace that can be read.
        published: For such a check, the path of the published values.
        settings: The check's kind and options.
        data: A note for captions, if the traces are not official downloads.
        styles: The styles of the study.
    """

    KIND = "theory"

    study: str = field(metadata=WILDCARD)
    check: str = field(metadata=WILDCARD)
    engine: str = field(metadata=UNRECORDED)
    traces: Mapping[str, str] = field(metadata=UNRECORDED)
    published: str = field(metadata=UNRECORDED)
    settings: Mapping[str, Any]
    data: str = field(default="", metadata=OPTIONAL)
    styles: Styles

    @property
    def input(self) -> dict[str, str]:
        """The traces and the published values of a check that replays outages."""
        files = {f"trace {name}": path for name, path in self.traces.items()}
        if self.published:
            files["published"] = self.published
        return files

    @property
    def output(self) -> dict[str, str]:
        """The findings, the figure and the values in the figure."""
        return theory_files(self.scale, self.study, self.check)

    def loaded_modules(self) -> Iterable[str]:
        """Return the modules of the check and of the components in its options."""
        return theory_modules(self.settings, self.engine)

    def make(self, folder: ProjectFolder) -> None:
        """Run the check and write its files."""
        from outagefl.analysis.steps.theory import computed_for, write_check

        output, settings = folder.files(self.output), self._settings_with_files(folder)
        computed = computed_for(folder.project.absolute())
        write_check(output, settings, self.study, self.check, computed=computed, data=self.data)

    def _settings_with_files(self, folder: ProjectFolder) -> Mapping[str, Any]:
        """Put the input files in place of the options that describe them. A missing trace makes its row None."""
        if not replays_outages(self.settings):
            return self.settings
        availabilities = dict(self.settings["availabilities"])
        for name in traces_of(self.settings):
            if name in self.traces:
                availabilities[name] = {**availabilities[name], "trace": folder.at(self.traces[name])}
            else:
                availabilities[name] = None
        return {**self.settings, "availabilities": availabilities, "published": str(folder.at(self.published))}
