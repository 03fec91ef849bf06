"""What the recorded runs found, to be shown beside results that cannot judge a paper themselves."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path

import pandas as pd

from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.measurements.runs import read_table
from outagefl.analysis.report.shipped import CLAIMS, CURVES, ORIGIN, PAPERS_FIGURES, SCORES, shipped_folders
from outagefl.analysis.report.summary.finding import StudyFinding, findings
from outagefl.analysis.report.summary.papers import ScaleEvidence, paper_findings
from outagefl.analysis.wording.findings import Finding


@dataclass(frozen=True)
class RecordedFinding:
    """A study's finding from the runs that ship with the package.

    Attributes:
        finding: What the runs found.
        trained_by: The versions of outagefl that trained them.
        command: The command that repeats them.
        curves: The figure of their learning curves, or else one of the paper's figures, if the package has any.
        findings: What the recorded runs of all scales found, in plain sentences.
    """

    finding: StudyFinding
    trained_by: str
    command: str
    curves: Path | None
    findings: Sequence[Finding] = ()


def recorded_findings() -> dict[tuple[str, str], RecordedFinding]:
    """Return the recorded findings by name and title of the study, since a study with another title is another one.

    Each study's finding comes from the first of ``shipped_folders`` that has a verdict on it.
    """
    recorded: dict[tuple[str, str], RecordedFinding] = {}
    for folder in shipped_folders():
        recorded = _findings_in(folder) | recorded
    scales = [_read_evidence(folder) for folder in shipped_folders() if (folder / SCORES).is_file()]
    return {key: replace(each, findings=paper_findings(key[0], scales)) for key, each in recorded.items()}


def _read_evidence(folder: Path) -> ScaleEvidence:
    scores = read_table(folder / SCORES, "the scores of recorded runs", ("study", "role", "score"))
    return ScaleEvidence(read_claims(folder / CLAIMS), scores)


def read_origins(folder: Path) -> pd.DataFrame:
    """Read how the evidence in a folder was trained, with a row for each study."""
    columns = ("study", "scale", "trained_by", "command")
    return read_table(folder / ORIGIN, "the origin of recorded evidence", columns, dtype=str).set_index("study")


def _findings_in(folder: Path) -> dict[tuple[str, str], RecordedFinding]:
    origins = read_origins(folder)
    recorded = {}
    for study, finding in findings(read_claims(folder / CLAIMS)).items():
        if finding.has_verdict:
            origin = origins.loc[study]
            curves = _picture(folder, study, finding.lead.experiment)
            recorded[study, finding.lead.paper] = RecordedFinding(
                finding, str(origin["trained_by"]), str(origin["command"]), curves
            )
    return recorded


def _picture(folder: Path, study: str, experiment: str) -> Path | None:
    """Return an experiment's curves. They exist only once all its runs are trained, so another figure may stand in."""
    for name in (f"{experiment}-{CURVES}", f"*{CURVES}", PAPERS_FIGURES):
        if found := min(folder.glob(f"{study}-{name}.png"), default=None):
            return found
    return None
