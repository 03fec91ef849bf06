"""Cells of text that know their place in a file, and the numbers in them."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable
from dataclasses import dataclass

import numpy as np
import pandas as pd
import pyarrow as pa
import pyarrow.compute as pc
from numpy.typing import ArrayLike, NDArray

from outagefl.data.notes import Inference
from outagefl.data.tables.grid import Mask
from outagefl.errors import DataError

Floats = NDArray[np.float64]

MISSING = ("", "-", "–", "NA", "N/A", "NaN", "NaT", "None", "NULL", "<NA>", "\\N")
INVISIBLE = re.compile("[\u00ad\u200b\u200e\u200f\u2060\ufeff]|\x1b\\[[0-9;]*m")
GROUPING = {".": "[, '’_]", ",": "[. '’_]"}  # by the decimal mark: what may stand between thousands


@dataclass(frozen=True)
class Cells:
    """``place``: from a label in the index of ``text`` to file, line and column, for messages."""

    text: pd.Series[str]
    place: Callable[[int], str]

    def __getitem__(self, chosen: Mask) -> Cells:
        return self if chosen.all() else Cells(self.text[chosen], self.place)

    def sample(self, size: int) -> Cells:
        """About so many, evenly spread. The step is odd, so that it meets both of two columns."""
        return Cells(self.text.iloc[:: len(self.text) // size | 1], self.place)

    def missing(self) -> Mask:
        """Which cells are empty, or say so."""
        return self.text.isin([*MISSING, *map(str.lower, MISSING)]).to_numpy()

    def match(self, pattern: str) -> Mask:
        """Which cells are matched whole."""
        return self.text.str.fullmatch(f"(?:{pattern})").to_numpy(bool)

    def in_plain_letters(self) -> Cells:
        """With ``plain`` applied to what is not ASCII."""
        is_odd = ~np.asarray(pc.ascii_is_printable(pa.array(self.text)), dtype=bool)
        return Cells(self.text.mask(is_odd, self.text[is_odd].map(plain)), self.place) if is_odd.any() else self

    def require_names(self) -> None:
        """Raise DataError for the first empty cell."""
        if len(empty := self.text.index[self.text == ""]):
            raise DataError(f"{self.place(empty[0])}: the name is missing")

    def refuse(self, wrong: ArrayLike, reason: str) -> None:
        """Raise DataError for the first wrong cell, if any; ``reason`` follows its text."""
        if len(found := np.flatnonzero(wrong)):
            first = int(found[0])
            raise DataError(f"{self.place(self.text.index[first])}: {self.text.iloc[first][:80]!r} {reason}")


def plain(text: str) -> str:
    """One spelling for texts that look alike: no-break spaces, composed accents, full-width letters."""
    return " ".join(unicodedata.normalize("NFKC", INVISIBLE.sub("", text)).split())


def numbers(cells: Cells, decimal: str | None, usual: str | None, notes: list[str], section: str = "trace") -> Floats:
    """The finite numbers in cells. Without ``decimal``, its mark is the one that fits all cells.

    Where both fit, as in 14.400, it is the one that is ``usual`` in this kind of file; without one, DataError.
    Messages name the option ``decimal`` of this ``section`` of the settings.
    """
    values = _written_by_programs(cells) if decimal != "," else None
    if values is None or not (decimal or usual or _points_are_decimal(cells)):
        values = _written_by_people(cells.in_plain_letters(), decimal, usual, notes, section)
    cells.refuse(~np.isfinite(values), "is not a finite number")
    return values


def _written_by_programs(cells: Cells) -> Floats | None:
    try:
        pa.array(cells.text.iloc[:1000]).cast(pa.float64())  # each failure is slow, and the first does not stop a cast
        return np.asarray(pa.array(cells.text).cast(pa.float64()))
    except pa.ArrowInvalid:
        return None


def _points_are_decimal(cells: Cells) -> bool:
    with_point = cells[cells.text.str.contains(".", regex=False).to_numpy(bool)]
    return with_point.text.empty or not with_point.match(_pattern(",")).all()


def _pattern(decimal: str) -> str:
    whole = rf"\d+|[1-9]\d{{0,2}}(?:{GROUPING[decimal]}\d{{3}})+"
    return rf"[-+]?(?:(?:{whole})(?:[{decimal}]\d*)?|[{decimal}]\d+)(?:[eE][-+]?\d+)?"


def _written_by_people(cells: Cells, decimal: str | None, usual: str | None, notes: list[str], section: str) -> Floats:
    fits = {mark: cells.match(_pattern(mark)) for mark in decimal or GROUPING}
    mark = max(fits, key=lambda each: fits[each].sum())
    cells.refuse(~np.any(list(fits.values()), axis=0), "is not a finite number")
    cells.refuse(~fits[mark], f"does not have the decimal mark {mark!r} of the other numbers")
    is_marked = cells.text.str.contains("[.,]").to_numpy(bool)
    text = cells.text.str.replace(GROUPING[mark], "", regex=True).str.replace(",", ".", regex=False)
    if not decimal and is_marked.any():
        if not usual and all(fit.all() for fit in fits.values()):
            cells.refuse(
                is_marked,
                f"is ambiguous, since its separator may mark decimals or thousands; set {section}.decimal to '.' or "
                "','",
            )
        example = f"{cells.text[is_marked].iloc[0]!r} is read as {text[is_marked].iloc[0]}"
        notes.append(Inference(f"{example}, with the decimal mark {mark!r} ({section}.decimal)", decimal=mark))
    return np.asarray(pa.array(text).cast(pa.float64()))
