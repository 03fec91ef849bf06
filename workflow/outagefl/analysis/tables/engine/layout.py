"""Lay out tables for readers: methods below each other, settings in columns and in blocks of rows, numbers as text."""

from collections.abc import Sequence

import numpy as np
import pandas as pd

from outagefl.analysis.measurements.numbers import DASH, NO_BREAK
from outagefl.analysis.measurements.runs import factors, level_names, setting
from outagefl.analysis.tables.engine.writers import BOLD, UNDERLINE
from outagefl.analysis.wording.symbols import STARS
from outagefl.study.display import labels


def places(index: pd.DataFrame) -> pd.DataFrame:
    """Place each setting in the table: columns setting, column, block.

    The factor with the fewest levels makes the columns, the others the blocks; with a single factor that varies, or
    none, there is one block without a name.
    """
    columns = factors(index)
    varying = [name for name in columns if index[name].nunique() > 1]
    across = min(varying, key=lambda name: index[name].nunique(), default=None)
    rest = [name for name in varying if name != across]
    table = pd.DataFrame(
        {
            "setting": setting(index),
            "column": setting(index) if across is None else level_names(index, [across]),
            "block": level_names(index, rest) if rest else "",
        }
    )
    return table.drop_duplicates(ignore_index=True)


def wide(cells: pd.DataFrame, rows: Sequence[str], columns: Sequence[str], value: str) -> pd.DataFrame:
    """Lay out a column of cells by the names in some columns, in their order; a missing cell is a dash.

    Methods get their printed names.
    """
    named = cells.assign(method=cells["method"].map(labels(cells["method"])))
    table = named.pivot_table(value, list(rows), list(columns), aggfunc="first", sort=False).fillna(DASH)
    table.index.names, table.columns.names = [None] * len(rows), [None] * len(columns)
    return table


def spread(mean: float, half: float, digits: int) -> str:
    """``mean ± half``, the mean alone where ``half`` is missing, a dash where there is no mean."""
    if np.isnan(mean):
        return DASH
    return f"{mean:.{digits}f}" + ("" if np.isnan(half) else f"{NO_BREAK}±{NO_BREAK}{half:.{digits}f}")


def marked(goodness: pd.Series, by: Sequence[pd.Series]) -> pd.Series:
    """Mark the largest cell of each group BOLD and the second largest UNDERLINE; ties are marked alike."""
    place = goodness.groupby(list(by)).rank(method="dense", ascending=False)
    return place.map({1: BOLD, 2: UNDERLINE}).fillna("")


def stars(p: float) -> str:
    """The stars of a corrected p-value; none where it is not significant or missing."""
    return next((marks for bound, marks in STARS if p < bound), "")


def signed(value: float, digits: int = 2) -> str:
    """A number with its sign and a real minus; zero has no sign."""
    text = f"{value:+.{digits}f}".replace("-", "−")
    return text if text.strip("+−0.") else text[1:]
