"""Accounts for the lines of a table, and tells skipped lines that are harmless from those that look like data."""

import re
from collections.abc import Sequence

import numpy as np

from outagefl.data.accounting import Account
from outagefl.data.notes import NoteKind
from outagefl.data.tables.grid import Grid


def account_of_text(content: bytes, separator: str, grid: Grid) -> Account:
    """Open the account of a text's physical lines, and enter those with which no row of its ``grid`` begins."""
    breaks = content.count(b"\n") + (content.count(b"\r") - content.count(b"\r\n") if b"\r" in content else 0)
    lines = Account("line", breaks + (not content.endswith((b"\n", b"\r"))))
    if len(grid) >= lines.total or not len(grid):
        return lines
    texts = content.splitlines()
    # In prose a blank follows each comma, which tells it from rows unless the table is spaced likewise.
    mark = separator.encode()
    separators = re.compile(re.escape(mark) + (b"" if mark + b" " in texts[grid.number[0] - 1] else b"(?! )"))
    usual = max(int(np.bincount(grid.width).argmax()) - 1, 1)
    edges = np.concatenate([[0], grid.number, [lines.total + 1]])
    swallowed: list[str] = []
    for gap in np.flatnonzero(np.diff(edges) > 1):
        first, after = edges[gap : gap + 2]
        inner = [number for number in range(first + 1, after) if texts[number - 1].strip()]
        lines.use("blank lines", after - first - 1 - len(inner))
        if all(len(separators.findall(texts[number - 1])) >= usual for number in (first, *inner)):
            swallowed += map(str, inner)
        else:
            lines.use("further lines of quoted cells", len(inner))
    reason = "that look like rows, but are read as part of one cell since an earlier line opens a quotation"
    lines.skip(reason, swallowed, NoteKind.DATA_LOSS, "If they are rows, remove that quotation mark or close it")
    return lines


def are_alike(row: Sequence[str], other: Sequence[str]) -> bool:
    """Return whether two rows have numbers or dates, and text, in the same places, as rows of one table do."""
    first, second = ([_sort(cell) for cell in each if cell] for each in (row, other))
    return first == second and len(first) > 1 and set(first) != {"text"} and not re.match(r"#|.*:$", row[0])


def _sort(cell: str) -> str:
    if re.fullmatch(r"[-+]?[.,]?\d[\d.,]*([eE][-+]?\d+)?", cell):
        return "number"
    return "time" if re.match(r"\d+[-/:.]\d", cell) else "text"
