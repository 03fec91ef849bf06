"""The names of the files of recorded evidence, and where those of the package are."""

from outagefl import packaged
from outagefl.files import checksum

SHIPPED = packaged.ROOT / "docs" / "evidence"
CLAIMS = "claims.csv"
ORIGIN = "origin.csv"  # a row for each study: who trained its runs, on what, and the command that repeats them


def shipped_checksums() -> list[str]:
    """Of the files that reports quote, so that new evidence makes them out of date."""
    return [checksum(SHIPPED / name) for name in (CLAIMS, ORIGIN) if (SHIPPED / name).is_file()]
