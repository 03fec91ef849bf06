"""Errors for forms of input that are not read. Each shows the pandas calls that turn the input into a plain table."""

from pathlib import Path

from outagefl.errors import DataError

CONVERTED = "converted.csv"


def unread_folder(source: Path, problem: str) -> DataError:
    """Return the error for a folder of CSV files, with a program that joins them and keeps their names."""
    return unread_form(
        source,
        problem,
        "from pathlib import Path",
        "table = pd.concat(pd.read_csv(file).assign(file=file.stem) for file in sorted(Path(path).glob('*.csv')))",
    )


def unread_form(source: Path, problem: str, *steps: str, place: str = "") -> DataError:
    """Return an error that ends in a short Python program.

    Args:
        source: The file or folder.
        problem: What the source holds and what was expected, without a full stop.
        steps: Lines of Python that make a data frame ``table`` from ``path``. pandas is imported as ``pd``.
        place: The file, line and column with which the message begins, if the problem has a place.
    """
    program = ["import pandas as pd", f"path = {str(source)!r}", *steps, f"table.to_csv({CONVERTED!r}, index=False)"]
    return DataError("\n    ".join([f"{place or source}: {problem}. Adapt these lines to convert it:", *program]))
