"""A table of your own with a row for each device, and columns for its compute speed and bandwidths."""

from collections.abc import Sequence
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from outagefl.data.device_table import COLUMNS
from outagefl.data.tables.cells import numbers
from outagefl.data.tables.table import read_table
from outagefl.errors import DataError

SECTION = "devices.device_table"  # where the options are set, for messages
SLOWEST = 1e-6  # this and the next are also the limits on the speeds in a study's settings
FASTEST = 1e12


def read(
    source: Path, *, decimal: str | None = None, encoding: str | None = None, sheet: str | int | None = None
) -> NDArray[np.float64]:
    """Read the ``COLUMNS`` of a table, (devices, 3). Their names must be exact, because they state the units.

    Raises:
        DataError: A column is missing or occurs twice, there are no rows, or a value is not a speed within the limits.
    """
    sheet = None if sheet is None else str(sheet)
    table = read_table(source, _header_score, encoding=encoding, sheet=sheet, section=SECTION)
    names = [name.lower() for name in table.names]
    for name in COLUMNS:
        if names.count(name) != 1:
            found = ", ".join(filter(None, table.names))[:200] or "no header"
            raise DataError(
                f"{source}: has {names.count(name) or 'no'} columns named {name!r} (found: {found}); "
                f"expected one each of {', '.join(COLUMNS)}"
            )
    if not len(table.rows):
        raise DataError(f"{source}: has only a header; expected a row for each device")
    columns = [names.index(name) for name in COLUMNS]
    table.require_width(max(columns))
    cells = table.cells(*columns)
    values = numbers(cells, decimal, table.decimal, table.notes, SECTION)
    cells.refuse(values <= 0, "is not a speed; expected a number above 0")
    is_extreme = (values < SLOWEST) | (values > FASTEST)
    cells.refuse(is_extreme, f"is past the limit; expected a speed from {SLOWEST:g} to {FASTEST:g}")
    return values.reshape(-1, len(COLUMNS))


def _header_score(row: Sequence[str]) -> int:
    return sum(cell.strip().lower() in COLUMNS for cell in row)
