"""The step that judges the published claims."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from outagefl.analysis.steps.definition import UNRECORDED, OnePer, ResultStep, scale_file, with_found_files
from outagefl.execution.provenance.steps import ProjectFolder
from outagefl.study.expand import StudyContent
from outagefl.study.styles import Styles

CLAIM_TABLES = {  # the files that every scale gets, by their keys in ``write_claims``
    "csv": "claims.csv",
    "reasons": "claims.json",
    "html": "claims.html",
    "tex": "claims.tex",
}
CLAIM_DETAILS = {  # the files that a scale without claims gets only on request
    "pdf": "claims.pdf",
    "png": "claims.png",
    "stability_csv": "stability.csv",
    "stability_pdf": "stability.pdf",
    "stability_png": "stability.png",
    "calibration": "calibration.csv",
}


@dataclass(frozen=True, kw_only=True)
class ClaimsStep(ResultStep):
    """Gives every published claim a verdict, from the runs and the findings of the theory checks.

    Attributes:
        scale: The scale. A claim may belong to another one.
        indexes: The paths of the experiments' indexes.
        findings: The path of the findings, if the scale has theory checks.
        published: The paths of the experiments' published values.
        has_details: Whether it also writes ``CLAIM_DETAILS``.
        modules: The modules of the statistics and measures that the claims name.
        claims: The entries of the claims, by study and id.
        full: The studies as their files declare them.
        checks: The options of the theory checks at this scale, by study and name.
        titles: The title of each study.
        experiments: The ``registry.experiment_settings`` of each ``<study>/<experiment>``.
        styles: The styles of all studies.
    """

    KIND = "claims"
    ONE_PER = OnePer.SCALE

    scale: str
    indexes: list[str] = field(metadata=UNRECORDED)
    findings: list[str] = field(metadata=UNRECORDED)
    published: list[str] = field(metadata=UNRECORDED)
    has_details: bool = field(metadata=UNRECORDED)
    modules: list[str] = field(metadata=UNRECORDED)
    claims: dict[str, dict[str, Any]]
    full: Mapping[str, StudyContent]
    checks: Mapping[str, Mapping[str, Any]]
    titles: Mapping[str, str]
    experiments: Mapping[str, Mapping[str, Any]]
    styles: Styles

    @property
    def input(self) -> dict[str, list[str]]:
        """The indexes, the findings and the published values."""
        return {"indexes": self.indexes, "findings": self.findings, "published": self.published}

    @property
    def output(self) -> dict[str, str]:
        """The table of claims, and possibly its details."""
        files = CLAIM_TABLES | CLAIM_DETAILS if self.has_details else CLAIM_TABLES
        return {key: scale_file(self.scale, file) for key, file in files.items()}

    def loaded_modules(self) -> set[str]:
        """Return the modules of the packaged statistics and measures, and of those that the claims name."""
        return {"outagefl.analysis.stats.contrasts", "outagefl.analysis.measurements.measures", *self.modules}

    def make(self, folder: ProjectFolder) -> None:
        """Judge the claims and write their files."""
        from outagefl.analysis.steps.claims import write_claims

        indexes = [str(folder.at(path)) for path in self.indexes]
        findings = [str(folder.at(path)) for path in self.findings]
        experiments = {name: with_found_files(each, folder) for name, each in self.experiments.items()}
        settings = self.setting_values() | {"experiments": experiments}
        write_claims(folder.files(self.output), indexes, findings, folder.results, settings)
