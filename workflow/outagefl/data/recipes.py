"""Errors for forms of input that are not read. Each shows the pandas calls that turn the input into a plain table."""

from pathlib import Path

from outagefl.errors import DataError

CONVERTED = "converted.csv"


def unread_form(source: Path, problem: str, *steps: str) -> DataError:
    """Return an error that ends in a short Python program.

    Args:
        source: The file or folder.
        problem: What the source holds and what was expected, without a full stop.
        steps: Lines of Python that make a data frame ``table`` from ``path``. pandas is imported as ``pd``.
    """
    program = ["import pandas as pd", f"path = {str(source)!r}", *steps, f"table.to_csv({CONVERTED!r}, index=False)"]
    return DataError("\n    ".join([f"{source}: {problem}. Adapt these lines to convert it:", *program]))
