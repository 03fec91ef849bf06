"""The names of the files of recorded evidence, and where those of the package are."""

from pathlib import Path

from outagefl import packaged
from outagefl.execution.cache.keys import short_hash
from outagefl.files import checksum
from outagefl.study.config import read_yaml
from outagefl.study.formats.findings import FINDINGS

SHIPPED = packaged.ROOT / "docs" / "evidence"
CALIBRATION = "calibration.csv"  # our value beside each published one
CLAIMS = "claims.csv"
GROUNDS = "claims.json"  # the typed reasons behind the sentences of the claims
CURVES = "accuracy_over_time"  # the figure that a summary shows
PAPERS_FIGURES = "figure_*"  # a summary shows the first of these if the study has no curves
SCORES = "scores.csv"  # a row for each run
ORIGIN = "origin.csv"  # a row for each study: who trained its runs, on what, and the command that repeats them


def shipped_folders() -> list[Path]:
    """Return the folders that hold evidence. That of scale ``paper`` comes first, as the closest to the papers."""
    return [folder for folder in (SHIPPED, SHIPPED / "full_cpu") if (folder / ORIGIN).is_file()]


def shipped_checksums() -> list[str]:
    """Return the checksums of the files that reports show, so that new evidence makes the reports out of date."""
    patterns = (CLAIMS, GROUNDS, SCORES, ORIGIN, f"*-{CURVES}.png", f"*-{PAPERS_FIGURES}.png")
    shown: list[Path] = []
    for folder in shipped_folders():
        for pattern in patterns:
            shown += sorted(folder.glob(pattern))
    findings = short_hash(read_yaml(FINDINGS))  # of the content, so that a comment changes nothing
    return [findings, *map(checksum, shown)]
