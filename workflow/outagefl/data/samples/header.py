"""Recognises a table of samples whose first row holds values, although it was taken for the header."""

from collections.abc import Collection
from itertools import pairwise

from outagefl.data.images.folder_layout import is_picture
from outagefl.data.samples.column_names import FILE_WORDS, IDENTIFIER_WORDS, LABEL_WORDS, USER_WORDS, words_of
from outagefl.data.tables.table import Table

INSPECTED_ROWS = 1000
USUAL_NAMES = {*LABEL_WORDS, *USER_WORDS, *IDENTIFIER_WORDS, *FILE_WORDS, "text", "message", "split"} - {"y"}


def first_row_is_values(table: Table, named: Collection[str] = ()) -> bool:
    """Return whether the names of the columns are like the cells below them.

    One word above a column of numbers proves a header. Numbers in ascending or descending order may be names, too:
    pandas numbers its columns, and a spectrum has a column for each wavelength. A format that names its columns
    proves it as well, and so do words that the user has ``named`` as columns, unless one recurs below.
    """
    if table.rows.has_names:
        return False
    top = table.rows[:INSPECTED_ROWS]
    stated = {column: name for column, name in enumerate(table.names) if name in named and _as_number(name) is None}
    if stated and not any(name in top.block([column]).to_pylist() for column, name in stated.items()):
        return False
    numbers = []
    has_recurring_word = False
    for column, name in enumerate(table.names):
        if is_picture(name):
            return True
        if (number := _as_number(name)) is not None:
            numbers.append(number)
        elif name:
            cells = set(top.block([column]).to_pylist()) - {""}
            if cells and all(_as_number(cell) is not None for cell in cells):
                return False
            if name not in cells and words_of(name) and words_of(name) <= USUAL_NAMES:
                return False
            has_recurring_word |= name in cells
    steps = [second - first for first, second in pairwise(numbers)]
    is_numbering = bool(numbers) and numbers[0] in (0, 1) and len(steps) > 0 and set(steps) == {1}
    is_ordered = len(steps) > 1 and (min(steps) > 0 or max(steps) < 0)
    # Without a word among them, ordered numbers could as well be a sample with its label.
    is_axis = is_numbering or (is_ordered and len(numbers) < sum(map(bool, table.names)))
    return has_recurring_word or (bool(numbers) and not is_axis)


def _as_number(cell: str) -> float | None:
    try:
        return float(cell.replace(",", "."))
    except ValueError:
        return None
