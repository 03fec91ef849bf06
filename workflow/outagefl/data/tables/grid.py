"""All cells of a file as text, before anything is known of a header."""

from array import array
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Self

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc
from numpy.typing import NDArray

from outagefl.errors import DataError

Indices = NDArray[np.int64]
Mask = NDArray[np.bool_]

MOST_ROWS = 50_000_000
MOST_CELLS = 250_000_000
BLOCK = 100_000  # cells that are Python objects at a time
TEXT = pa.large_string()


@dataclass(frozen=True)
class Grid:
    """Rows of any length in one array, so that many columns cost no more than many rows.

    ``cells``: without blanks around them. Each row has its ``first`` cell, its ``width`` and the ``number`` by which
    messages name it, after the word ``counts``. ``has_names``: the first row is known to be the header.
    """

    cells: pa.Array
    first: Indices
    width: Indices
    number: Indices
    counts: str = "line"
    has_names: bool = False
    title: str = ""  # of its sheet
    other_sheets: Sequence[str] = ()
    class_names: Mapping[str, Sequence[str]] = field(default_factory=dict)  # by column, from the file's metadata
    text_columns: Sequence[str] = ()  # those whose values the format states to be strings

    @classmethod
    def of_rows(cls, rows: Iterable[tuple[int, list[str]]], counts: str = "line") -> Self:
        """From the number and the cells of each row."""
        blocks = []
        waiting: list[str] = []
        widths = array("q")
        numbers = array("q")
        for number, row in rows:
            waiting += row
            widths.append(len(row))
            numbers.append(number)
            if len(waiting) > BLOCK:
                blocks.append(_trimmed(waiting))
                waiting.clear()
        cells = pa.concat_arrays([*blocks, _trimmed(waiting)])
        width = np.asarray(widths)
        return cls(cells, width.cumsum() - width, width, np.asarray(numbers), counts)

    @classmethod
    def of_lines(cls, content: bytes, separator: str) -> Self | None:
        """From text in which every line is a row, and every separator ends a cell; None if quotes say otherwise."""
        if b"\r" in content:
            content = content.replace(b"\r\n", b"\n").replace(b"\r", b"\n")
        text = pa.array([content], TEXT)
        rows = pc.split_pattern(pc.split_pattern(text, "\n").flatten(), separator)
        edges = np.asarray(rows.offsets, dtype=np.int64)
        cells = rows.flatten()
        if quotes := content.count(b'"'):
            is_quoted = np.asarray(pc.and_(pc.starts_with(cells, '"'), pc.ends_with(cells, '"')))
            if quotes != 2 * np.count_nonzero(is_quoted & np.asarray(pc.not_equal(cells, '"'))):
                return None
            cells = pc.ascii_trim(cells, '"')
        return cls(pc.utf8_trim_whitespace(cells), edges[:-1], np.diff(edges), np.arange(1, len(edges)))

    @classmethod
    def of_columns(cls, names: Sequence[str], columns: Sequence[pa.Array]) -> Self:
        """From named columns of text. Their entries count from 0."""
        parts = [part for name, column in zip(names, columns, strict=True) for part in (pa.array([name], TEXT), column)]
        cells = pc.utf8_trim_whitespace(pa.concat_arrays(parts).fill_null(""))
        by_rows = np.arange(len(cells)).reshape(len(names), -1).T
        row = np.arange(len(by_rows))
        width = np.full(len(row), len(names))
        return cls(cells.take(by_rows.ravel()), row * width, width, row - 1, "entry", has_names=True)

    def __len__(self) -> int:
        return len(self.first)

    def __getitem__(self, rows: slice | Mask) -> Self:
        return replace(self, first=self.first[rows], width=self.width[rows], number=self.number[rows])

    def row(self, index: int) -> list[str]:
        """The cells of a row."""
        return list(self.cells.slice(self.first[index], self.width[index]).to_pylist())

    def block(self, columns: Sequence[int]) -> pa.Array:
        """The cells of some columns, row after row; empty where a row is too short."""
        offsets = np.array(columns, dtype=np.int64)
        is_absent = offsets >= self.width[:, None]
        places = pa.array((self.first[:, None] + offsets).ravel(), mask=is_absent.ravel())
        return self.cells.take(places).fill_null("")

    def filled(self, column: int = 0) -> Indices:
        """How many cells of each row hold something, from a column on."""
        before = np.zeros(len(self.cells) + 1, dtype=np.int32)
        np.cumsum(np.asarray(pc.not_equal(self.cells, "")), dtype=np.int32, out=before[1:])
        counts = before[self.first + self.width] - before[self.first + np.minimum(column, self.width)]
        return np.asarray(counts, dtype=np.int64)


def require_cells(source: Path, rows: int, cells: int) -> None:
    """Raise DataError for a table of too many rows or cells."""
    if rows > MOST_ROWS or cells > MOST_CELLS:
        raise DataError(
            f"{source}: {rows:,} rows with {cells:,} cells; expected at most {MOST_ROWS:,} and {MOST_CELLS:,}"
        )


def _trimmed(cells: list[str]) -> pa.Array:
    return pc.utf8_trim_whitespace(pa.array(cells, TEXT))
