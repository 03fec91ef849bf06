"""A table in a file: its header, and its rows without titles, comments and totals."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from statistics import mode

import numpy as np
import pandas as pd
import pyarrow.compute as pc

from outagefl.data.accounting import Account, audit, notes_and_warnings
from outagefl.data.notes import Note, NoteKind
from outagefl.data.tables import delimited, parquet_folder, typed
from outagefl.data.tables.cells import Cells, plain
from outagefl.data.tables.delimited import TOP, Score
from outagefl.data.tables.grid import Grid, Mask
from outagefl.data.tables.lines import account_of_text, are_alike
from outagefl.data.tables.unpacking import unpacked
from outagefl.errors import DataError

TOTAL = re.compile(
    r"((grand |sub-?)?totals?|sum|average|mean|median|summe|gesamt(ergebnis|summe)?|mittelwert|total g[eé]n[eé]ral"
    r"|итого|总计|合計):?",
    re.IGNORECASE,
)
COMMENT = r"^(#|//|```|[-=+ ]{3,}$)"
RULE = re.compile(r"[-=:+ ]*")  # a line drawn under the header
NUMBER = re.compile(r"[-+]?[\d.,]+(e[-+]?\d+)?|nan|true|false|", re.IGNORECASE)
VALUES_ON_TOP = "first rows that hold values although they could be names"  # a key of Table.counts


@dataclass(frozen=True)
class Table:
    """``names`` are empty where there is no header. ``decimal``: the mark that is usual in such a file, if one is.

    Whoever reads on adds to ``notes`` what was converted or assumed, to ``warnings`` what looks wrong, and to
    ``counts`` how often a peculiarity occurs.
    """

    source: Path
    names: list[str]
    rows: Grid
    decimal: str | None
    titles: list[str]  # of the file, of the sheet, above the header and in comments
    notes: list[str]
    warnings: list[str]
    counts: dict[str, int] = field(default_factory=dict)

    def report(self, account: Account) -> None:
        """Check an account of the table's parts, and add the outcome to the notes and warnings."""
        notes, warnings = notes_and_warnings(audit([account]))
        self.notes.extend(notes)
        self.warnings.extend(warnings)

    def place(self, row: int) -> str:
        """File and line of a row."""
        return f"{self.source}: {self.rows.counts} {self.rows.number[row]}"

    def label(self, column: int) -> str:
        """The name of a column, or else its number."""
        return self.names[column] or f"column {column + 1}"

    def sample_of(self, column: int) -> str:
        """Return the name of a column with its first distinct values, for a message."""
        cells = self.cells(column)
        values = cells[~cells.missing()].text.unique()
        shown = ", ".join(plain(value)[:20] for value in values[:3]) + (", …" if len(values) > 3 else "")
        return f"{self.label(column)!r} ({shown or 'empty'})"

    def cells(self, *columns: int) -> Cells:
        """The cells of some columns, row after row."""

        def place(cell: int) -> str:
            row, column = divmod(cell, len(columns))
            return f"{self.place(row)}: {self.label(columns[column])}"

        return Cells(pd.Series(pd.array(self.rows.block(columns), pd.StringDtype("pyarrow", np.nan))), place)

    def require_width(self, last: int) -> None:
        """Raise DataError for a row that ends before the ``last`` column to be read, or has more than the header."""
        is_wrong = self.rows.width <= last
        if (self.rows.width > len(self.names)).any():
            is_wrong |= self.rows.filled(len(self.names)) > 0
        if is_wrong.any():
            row = int(is_wrong.argmax())
            raise DataError(f"{self.place(row)}: {self.rows.width[row]} fields; expected {len(self.names)}, as above")


def read_table(
    source: Path,
    score: Score,
    *,
    encoding: str | None = None,
    sheet: str | None = None,
    content: bytes | None = None,
    section: str = "trace",
    holds_values: Callable[[Sequence[str]], bool] | None = None,
    texts: str | None = None,
) -> Table:
    """Read a table of any format.

    Titles, comments and totals are looked for only in text files and sheets. A format that names its columns, such as
    Parquet or JSON records, has none.

    Args:
        source: The file, or a folder of Parquet files.
        score: Counts the wanted columns that a row names. The row with the highest score is the header.
        encoding: The encoding of a text file, or None to detect it.
        sheet: The sheet of a workbook, or None to take the only one that fits.
        content: The unpacked content of the file, if the caller has read it already.
        section: The part of the settings whose options the messages name, ``trace`` or ``dataset``.
        holds_values: Recognises a row that cannot be the header, although it has words in it.
        texts: The name of a column of free text. A complete row is then data, whatever its text looks like.
    """
    notes: list[str] = []
    warnings: list[str] = []
    separator = ","
    if source.is_dir():
        content = b""
        grid: Grid | None = typed.of_arrow(parquet_folder.read(source))
    else:
        content = unpacked(source) if content is None else content
        grid = typed.of_binary(source, content, sheet, score, notes, section)
    if grid is None:
        content = delimited.in_utf8(source, content, encoding, notes, warnings, section)
        grid = typed.of_json(source, content, score, notes, texts)
    if grid is None:
        content, separator, grid = _split_text(source, content, score, texts)
        lines = account_of_text(content, separator, grid)
    else:
        lines = Account("row", len(grid))
    quotes_numbers = bool(re.search(rb'\n"\d+"' + re.escape(separator.encode()), content[: delimited.SAMPLE]))
    del content
    is_filled = grid.filled() > 0
    if not is_filled.any():
        raise DataError(f"{source}: is empty; expected a table")
    # The end of the last line is followed by an empty row, which is no line of the file.
    lines.use("blank lines", np.count_nonzero(~is_filled[: lines.total]))
    grid = grid[is_filled]
    counts: dict[str, int] = {}
    if section == "dataset" and _has_short_header(grid, score):  # other tables may have a title and no header
        names, rows = grid.row(0), grid[1:]
    else:
        names, rows = _header_and_rows(grid, score, holds_values or (lambda _: False), notes, counts)
    above = [cell for row in range(len(grid) - len(rows) - 1) for cell in grid.row(row)]
    lines.use("header", any(names))
    _skip_titles(grid[: len(grid) - len(rows) - any(names)], rows, lines)
    if (quotes_numbers or separator == " ") and _has_row_numbers(rows, len(names), quotes_numbers):
        names = ["", *names]
    # A number in a workbook never ends in a decimal 0, so 14.400 was typed as text.
    has_typed_points = grid.counts == "row" and np.any(pc.match_substring_regex(grid.cells, r"^\d+\.\d\d0$"))
    decimal = "." if separator == "," and not has_typed_points else None
    titles = [source.name, grid.title, *above]
    if not grid.has_names:
        rows = without_remarks(rows, names, lines, titles, _complete_texts(rows, names, score, texts))
    elif len(rows) > 1 and not texts and (label := _label_of_totals(rows)):
        warnings.append(f"the last row ({label!r}) is read like the others; if it holds totals, remove it")
    lines.use("rows", len(rows))
    losses = [note for note in notes if isinstance(note, Note) and note.kind is NoteKind.DATA_LOSS]
    notes = [note for note in notes if note not in losses]
    table = Table(source, list(map(plain, names)), rows, decimal, titles, notes, [*warnings, *map(str, losses)], counts)
    table.report(lines)
    return table


def _split_text(source: Path, content: bytes, score: Score, texts: str | None) -> tuple[bytes, str, Grid]:
    """Return a text, its separator and its cells. A table that was pasted into one column loses its quotes first."""
    separator = delimited.separator_of(content, score, texts)
    grid = delimited.split(source, content, separator)
    is_unsplit = separator != delimited.NO_SEPARATOR and len(grid) > 1 and grid.width.max() == 1
    if is_unsplit and re.search("[,;\t]", grid.row(0)[0]):
        content = "\n".join(grid.cells.to_pylist()).encode()
        separator = delimited.separator_of(content, score)
        grid = delimited.split(source, content, separator)
    return content, separator, grid


def _header_and_rows(
    grid: Grid, score: Score, holds_values: Callable[[Sequence[str]], bool], notes: list[str], counts: dict[str, int]
) -> tuple[list[str], Grid]:
    if grid.has_names:
        return grid.row(0), grid[1:]
    top = [grid.row(row) for row in range(len(grid[:TOP]))]
    filled = [sum(map(bool, row)) for row in top]
    usual = mode([count for count in reversed(filled) if count > 1] or [1])

    def fit(row: int) -> tuple[int, bool]:
        is_full = filled[row] + (not top[row][0]) >= usual  # the corner of a matrix may be empty
        named = 0 if holds_values(top[row]) else score(top[row])
        return (named if is_full or named > 1 else 0), is_full and not top[row][0].startswith("#")

    header = max(range(len(top)), key=fit)
    if _is_data(top[0]):
        header = header if fit(header)[0] else 0
    is_values = holds_values(top[header])
    if is_values and not _is_data(top[header]):
        counts[VALUES_ON_TOP] = 1
        while header and holds_values(top[header - 1]):  # a row with an empty cell is no title
            header -= 1
    if is_values or _is_data(top[header]):
        notes.append(f"{grid.counts} {grid.number[header]} is read as values, not as a header")
        return [""] * len(top[header]), grid[header:]
    return top[header], grid[header + 1 :]


def _skip_titles(above: Grid, rows: Grid, lines: Account) -> None:
    """Enter the rows ``above`` the table. Some may be data, if a file without a header was put before another."""
    is_data = np.array([len(rows) > 0 and are_alike(above.row(row), rows.row(0)) for row in range(len(above))], bool)
    lines.skip("above the table that are skipped", list(map(str, above.number[~is_data])))
    lost = list(map(str, above.number[is_data]))
    lines.skip("that look like rows, but are skipped", lost, NoteKind.DATA_LOSS, "Move the header above them")


def _has_short_header(grid: Grid, score: Score) -> bool:
    """Whether the first row has only words, and is followed by rows of values that all have one cell more."""
    if len(grid) < 3 or grid.width[0] < 2 or any(map(NUMBER.fullmatch, grid.row(0))) or score(grid.row(1)):
        return False
    return are_alike(grid.row(1), grid.row(2)) and bool((grid[1:].filled(grid.width[0]) == 1).all())


def _has_row_numbers(rows: Grid, named: int, are_quoted: bool) -> bool:
    """R and pandas print them without a cell in the header. R quotes them, and keeps them in a subset of the rows."""
    if not len(rows) or (rows.filled() != named + 1).any():
        return False
    if are_quoted:
        first = rows[:TOP].block([0]).to_pylist()
        return all(map(str.isdecimal, first)) and len(set(first)) == len(first)
    return all(rows.row(row)[0] in (str(row), str(row + 1)) for row in range(len(rows[:TOP])))


def _is_data(row: Sequence[str]) -> bool:
    """Whether a row holds only values. Numbers that all differ may also name the columns of a matrix."""
    values = [cell for cell in row if cell]
    are_names = len(set(values)) == len(values) and (len(values) > 2 or not row[0]) and "nan" not in values
    return not are_names and all(map(NUMBER.fullmatch, row))


def _complete_texts(rows: Grid, names: Sequence[str], score: Score, texts: str | None) -> Mask:
    """Mark the rows of a table of texts that have all its columns, and a value in each wanted one."""
    if texts not in names:
        return np.zeros(len(rows), dtype=bool)
    wanted = [column for column, name in enumerate(names) if score([name])]
    is_filled = np.asarray(pc.not_equal(rows.block(wanted), "")).reshape(len(rows), len(wanted))
    return np.asarray(is_filled.all(axis=1) & (rows.width >= len(names)))


def _label_of_totals(rows: Grid) -> str:
    """Return the first word of the last row if it is like ``Total`` and no other row has it, or an empty string."""
    column, label = next((place, cell) for place, cell in enumerate(rows.row(-1)) if cell)
    return label if TOTAL.fullmatch(label) and np.count_nonzero(pc.equal(rows.block([column]), label)) == 1 else ""


def without_remarks(rows: Grid, names: Sequence[str], lines: Account, titles: list[str], is_data: Mask) -> Grid:
    """The rows without comments, repeated headers and the last ones of totals. Comments are added to ``titles``.

    A row that ``is_data`` marks is kept, unless it repeats or underlines a header of several columns.
    """
    if len(names) == 1 and is_data.all():
        return rows
    if len(rows) and all(map(RULE.fullmatch, rows.row(0))):
        lines.use("header")
        rows, is_data = rows[1:], is_data[1:]
    column = next((place for place, name in enumerate(names) if name), 0)
    leading = rows.block([column])
    is_skipped = np.array(pc.match_substring_regex(rows.block([0]), COMMENT)) & ~is_data
    footers = []
    for row in range(len(rows) - 1, 0, -1):  # a footer is a phrase on its own
        phrase, *others = rows.row(row)
        if is_data[row] or any(others) or not re.search(r" \S+ |: | rows?\b", phrase):
            break
        footers += [] if is_skipped[row] else [row]
        is_skipped[row] = True
    if is_skipped.any():
        is_skipped &= rows.filled() == 1  # a device may be called #1
        titles += rows[is_skipped][:TOP].block([0]).to_pylist()
    for row in map(int, np.flatnonzero(pc.equal(leading, names[column]))):
        is_skipped[row] |= rows.row(row) == names
    if is_skipped.any():
        usual = list(filter(None, rows.row(int(is_skipped.argmin()))))
        split = {row: re.split(r"\s*[;|\s]\s*|, ?", rows.row(row)[0]) for row in reversed(footers)}
        lost = [str(rows.number[row]) for row, cells in split.items() if are_alike(cells[-len(usual) :], usual)]
        lines.skip("that look like rows with another separator, but are skipped", lost, NoteKind.DATA_LOSS)
        lines.skip("with comments, footers and repeated headers that are skipped", int(is_skipped.sum()) - len(lost))
        rows, is_data = rows[~is_skipped], is_data[~is_skipped]
    while len(rows) > 1 and not is_data[len(rows) - 1] and (label := _label_of_totals(rows)):
        lines.skip("that are skipped as a row of totals", [f"{rows.number[-1]} ({label!r})"])
        rows = rows[:-1]
    return rows
