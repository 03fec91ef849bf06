"""Devices from their names."""

from __future__ import annotations

import numpy as np
import pandas as pd

from outagefl.data.tables.cells import Cells, plain
from outagefl.data.tables.grid import Indices
from outagefl.data.tables.table import TOTAL, Table
from outagefl.data.trace_tables.columns import Columns

SUMMARY = f"(.* )?(?:{TOTAL.pattern})|(totals?|all|any|overall)([ _].*)?"


def devices(cells: Cells, table: Table) -> Indices:
    """The device of each cell, numbered in the order of names. Names that look alike are one device."""
    cells.require_names()
    codes, found = pd.factorize(cells.text, sort=True)
    names = pd.Series(found)
    is_odd = ~names.str.fullmatch("[!-~]+( [!-~]+)*")
    looks = names.mask(is_odd, names[is_odd].map(plain)) if is_odd.any() else names
    if looks.str.endswith(".0").any():  # numbers that have been floats in a part of the file
        looks = looks.str.replace(r"^(\d+)\.0$", r"\1", regex=True)
    number, _ = pd.factorize(looks)
    if pair := _two_alike(names, number):
        table.notes.append(f"names that look alike are one device, such as {pair[0]!a} and {pair[1]!a}")
        looks = looks.drop_duplicates()
    commented = looks[looks.str.startswith("#")]
    if 0 < len(commented) < len(looks):
        table.warnings.append(f"{commented.iloc[0]!r} is read as a device; delete its rows if they are comments")
    lower = looks.str.lower()
    summaries = looks[lower.str.fullmatch(SUMMARY)]
    if 0 < len(summaries) < len(looks):
        table.warnings.append(f"{summaries.iloc[0]!r} is read as a device; delete it if it sums up others")
    if not lower.equals(looks) and (pair := _two_alike(looks, pd.factorize(lower)[0])):
        table.warnings.append(f"names that differ only in case are two devices, such as {pair[0]!r} and {pair[1]!r}")
    return np.asarray(number[codes], dtype=np.int64)


def of_rows(columns: Columns) -> Indices:
    """The device of each row. Several columns name it together, as a site and a number that is unique there."""
    table = columns.table
    device, *others = (devices(table.cells(column), table) for column in columns.take_devices())
    for other in others:
        _, device = np.unique(device * (other.max() + 1) + other, return_inverse=True)
    return device


def _two_alike(names: pd.Series[str], codes: Indices) -> list[str]:
    """Two names with the same code, or none."""
    repeated = np.flatnonzero(np.bincount(codes) > 1)
    return names[codes == repeated[0]].tolist()[:2] if len(repeated) else []
