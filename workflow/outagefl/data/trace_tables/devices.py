"""Devices from their names."""

import numpy as np
import pandas as pd

from outagefl.data.tables.cells import Cells, plain
from outagefl.data.tables.grid import Indices
from outagefl.data.tables.table import Table


def devices(cells: Cells, table: Table) -> Indices:
    """The device of each cell, numbered in the order of names. Names that look alike are one device."""
    cells.require_names()
    codes, found = pd.factorize(cells.text)
    names: list[str] = found.tolist()
    numbers: dict[str, int] = {}
    number_of = {}
    spellings: dict[str, str] = {}
    merged = []
    similar = []
    for name in sorted(names):
        look = plain(name)
        other = spellings.setdefault(look.casefold(), name)
        if look in numbers:
            merged.append((other, name))
        elif other != name:
            similar.append((other, name))
        number_of[name] = numbers.setdefault(look, len(numbers))
    if merged:
        table.notes.append("names that look alike are one device, such as {!a} and {!a}".format(*merged[0]))
    if similar:
        table.warnings.append(
            "names that differ only in case are two devices, such as {!r} and {!r}".format(*similar[0])
        )
    return np.array([number_of[name] for name in names], dtype=np.int64)[codes]
