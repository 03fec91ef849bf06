"""The names of the files of recorded evidence, and where those of the package are."""

from outagefl import packaged
from outagefl.files import checksum

SHIPPED = packaged.ROOT / "docs" / "evidence"
CALIBRATION = "calibration.csv"  # our value beside each published one
CLAIMS = "claims.csv"
CURVES = "accuracy_over_time"  # the figure that a summary shows
ORIGIN = "origin.csv"  # a row for each study: who trained its runs, on what, and the command that repeats them


def shipped_checksums() -> list[str]:
    """Return the checksums of the files that reports show, so that new evidence makes the reports out of date."""
    shown = [SHIPPED / CLAIMS, SHIPPED / ORIGIN, *sorted(SHIPPED.glob(f"*-{CURVES}.png"))]
    return [checksum(file) for file in shown if file.is_file()]
