"""Devices from their names."""

from __future__ import annotations

import re
import unicodedata

import numpy as np
import pandas as pd

from outagefl.data.tables.cells import MISSING, Cells, plain
from outagefl.data.tables.grid import Indices
from outagefl.data.tables.table import TOTAL, Table
from outagefl.data.trace_tables.columns import Columns

SUMMARY = f"(.* )?(?:{TOTAL.pattern})|(totals?|all|any|overall)([ _].*)?"
# Patterns of names that rather stand for something else, and the advice for each.
DOUBTFUL = {
    "#.*": "delete its rows if they are comments",
    f"(?:{SUMMARY})": "delete it if it sums up others",
    f"(?:{'|'.join(map(re.escape, MISSING))})": "if it stands for missing names, the rows of several have become one",
}
ROUNDED = r"\d[.,]\d{1,5}E\+\d\d"
LOOK_ALIKES = "names that differ only in punctuation or letters that look alike"  # a key of Trace.counts
# A character, and those that look like it. Phones and word processors put in the punctuation unasked.
ALIKE = {
    "'": "‘’‚‛ʼʻʹ′´`ꞌ",
    '"': "“”„‟″",
    "-": "‐‑‒–—―−⁃",
    "/": "⁄∕",
    ":": "∶꞉",
}
LATIN = "ABCEHIJKMOPSTXYaceijopsxyABEHIKMNOPTXYZo"
CYRILLIC_AND_GREEK = "АВСЕНІЈКМОРЅТХУасеіјорѕхуΑΒΕΗΙΚΜΝΟΡΤΧΥΖο"
FOLDED = str.maketrans(CYRILLIC_AND_GREEK, LATIN) | {
    ord(other): ord(usual) for usual, others in ALIKE.items() for other in others
}


def devices(cells: Cells, table: Table) -> Indices:
    """The device of each cell, numbered in the order of names. Names that look alike are one device."""
    cells.require_names()
    codes, found = pd.factorize(cells.text, sort=True)
    names = pd.Series(found)
    is_odd = ~names.str.fullmatch("[!-~]+( [!-~]+)*")
    looks = names.mask(is_odd, names[is_odd].map(plain)) if is_odd.any() else names
    if looks.str.endswith(".0").any():  # numbers that have been floats in a part of the file
        looks = looks.str.replace(r"^(\d+)\.0$", r"\1", regex=True)
    is_odd |= names.str.contains("`", regex=False)
    number, shapes = pd.factorize(looks.mask(is_odd, names[is_odd].map(_shape)) if is_odd.any() else looks)
    if merged := looks.nunique() - len(shapes):
        table.counts[LOOK_ALIKES] = merged
    if pair := _two_alike(names, number):
        table.notes.append(f"names that look alike are one device, such as {pair[0]!a} and {pair[1]!a}")
        looks = looks[~pd.Series(number).duplicated()]
    for pattern, advice in DOUBTFUL.items():
        if 0 < len(doubtful := looks[looks.str.fullmatch(pattern, case=False)]) < len(looks):
            table.warnings.append(f"{doubtful.iloc[0]!r} is read as a device; {advice}")
    if len(rounded := looks[looks.str.fullmatch(ROUNDED)]):
        advice = "devices with similar numbers have become one, so export the column as text"
        table.warnings.append(f"the name {rounded.iloc[0]!r} has lost its last digits in a spreadsheet; {advice}")
    spellings = {"case": looks.str.lower()}
    if looks.str.match(r"0\d+$").any():
        spellings["leading zeros"] = looks.str.replace(r"^0+(\d+)$", r"\1", regex=True)
    for difference, spelt in spellings.items():
        if not spelt.equals(looks) and (pair := _two_alike(looks, pd.factorize(spelt)[0])):
            example = f"such as {pair[0]!r} and {pair[1]!r}"
            table.warnings.append(f"names that differ only in {difference} are two devices, {example}")
    return np.asarray(number[codes], dtype=np.int64)


def of_rows(columns: Columns) -> Indices:
    """The device of each row. Several columns name it together, as a site and a number that is unique there."""
    table = columns.table
    device, *others = (devices(table.cells(column), table) for column in columns.take_devices())
    for other in others:
        _, device = np.unique(device * (other.max() + 1) + other, return_inverse=True)
    return device


def _shape(name: str) -> str:
    """Return one spelling for all names that look alike on a screen."""
    visible = (each for each in name if unicodedata.category(each) != "Cf" and not "\ufe00" <= each <= "\ufe0f")
    folded = plain("".join(visible).translate(FOLDED)).translate(FOLDED)
    return re.sub(r"^(\d+)\.0$", r"\1", folded)


def _two_alike(names: pd.Series[str], codes: Indices) -> list[str]:
    """Two names with the same code, or none."""
    repeated = np.flatnonzero(np.bincount(codes) > 1)
    return names[codes == repeated[0]].tolist()[:2] if len(repeated) else []
