"""Escape CSV cells that a spreadsheet would run as formulas, by a leading apostrophe that our readers remove."""

import re
from collections.abc import Callable
from typing import Any

import pandas as pd

# A formula after apostrophes is escaped too, so that unescaping never removes an apostrophe of the user's.
FORMULA = re.compile(r"'*[=+\-@\t\r]")
NUMBER = re.compile(r"[+-](\d+\.?\d*|\.\d+)([eE][+-]?\d+)?")


def escape_formulas(frame: pd.DataFrame) -> pd.DataFrame:
    """Escape every cell and heading that looks like a formula. Numbers, even as text, are left alone."""
    return _map_texts(frame, lambda text: f"'{text}" if FORMULA.match(text) and not NUMBER.fullmatch(text) else text)


def unescape_formulas(frame: pd.DataFrame) -> pd.DataFrame:
    """Undo ``escape_formulas``."""
    return _map_texts(frame, lambda text: text.removeprefix("'") if FORMULA.match(text) else text)


def _map_texts(frame: pd.DataFrame, change: Callable[[str], str]) -> pd.DataFrame:
    """Return a copy of the frame with ``change`` applied to every text among its cells and headings."""

    def change_if_text(value: Any) -> Any:
        return change(value) if isinstance(value, str) else value

    changed = frame.rename(columns=change_if_text)
    for position, (_, column) in enumerate(frame.items()):
        if column.dtype.kind == "O":
            dtype = column.dtype if isinstance(column.dtype, pd.StringDtype) else object
            changed.isetitem(position, pd.Series(list(map(change_if_text, column.tolist())), dtype=dtype).array)
    return changed
