"""Finds values that mean "nothing here" but would be learned: codes such as −999, padding, and labels like #N/A."""

import re
from collections.abc import Iterator, Sequence
from string import ascii_lowercase
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.data.image_data import PreparedData
from outagefl.data.notes import format_names
from outagefl.data.targets import NO_TARGET

INSPECTED = 1 << 20  # about how many values of each part are inspected
MOST_COLUMNS = 256
CONTINUOUS = 20  # a quantity with fewer different values may have any steps, as doses of 1, 10 and 100 have
STEPS = 3  # a code lies further from the other values than this many of their usual steps
NINES = re.compile(r"99+(\.9+)?")
PADDED = 0.05  # padding fills an end of at least this share of the sequences
AT_THE_END = 0.75  # and at least this share of its occurrences are there
ERROR = re.compile(r"#[\w/]+[!?]|#N/?[ADV]|Err:\d+|\?+|N/A|nan|<NA>", re.IGNORECASE)
NO_NUMBER = re.compile(r"\W+|n\.?a\.?|none|null|missing|unknown|error", re.IGNORECASE)


def among_names(names: Sequence[str]) -> list[str]:
    """Return the names of classes or users that seem to stand for none, such as a spreadsheet's error values."""
    if len(names) > len(ascii_lowercase) and all(len(name) == 1 for name in names):  # an alphabet has its ?
        return []
    words = [name for name in names if not re.fullmatch(r"-?\d+(\.0*)?", name) and not ERROR.fullmatch(name)]
    stray = words if len(words) == 1 and len(names) > 2 and NO_NUMBER.fullmatch(words[0]) else []
    return [*filter(ERROR.fullmatch, names), *stray]


def warnings(data: PreparedData) -> Iterator[str]:
    """Yield at most one warning, on unmarked padding or on codes for missing numbers."""
    if data.targets == "tokens":
        yield from _on_padding(_sample(data.y_train, data.y_test))
        return
    found: list[str] = []
    if data.targets == "numbers":
        found += _codes(_sample(data.y_train, data.y_test), [f"the target {name!r}" for name in data.classes])
    if data.x_train.dtype.kind == "f" and data.x_train.ndim == 2:
        x = _sample(data.x_train, data.x_test)
        if data.scaling and data.scaling[0].shape == x.shape[1:]:  # a plug-in may have changed the columns
            mean, std = data.scaling
            x = (x * std + mean).round(3)
        names = data.features or [f"x[:, {column}]" for column in range(x.shape[1])]
        found += _codes(x, names, only_evident=True)
    if found:
        yield (
            f"values that recur far from all others are read as numbers: {format_names(found, 4)}; if they mark "
            "missing values, remove these samples or fill the values in"
        )


def _sample(*parts: NDArray[Any]) -> NDArray[Any]:
    rows = np.concatenate([part[:: 1 + part.size // INSPECTED] for part in parts])
    return rows.reshape(len(rows), -1)


def _codes(rows: NDArray[Any], names: Sequence[str], *, only_evident: bool = False) -> Iterator[str]:
    for name, column in zip(names[:MOST_COLUMNS], rows.T, strict=False):
        values, counts = np.unique(column.astype(np.float64), return_counts=True)
        for end, others in ((0, values[1:]), (-1, values[:-1])):
            if len(others) > 1 and counts[end] > 1 and _is_code(float(f"{values[end]:g}"), others, only_evident):
                yield f"{values[end]:g} in {name} ({100 * counts[end] / len(column):.2g} % of the samples)"


def _is_code(value: float, others: NDArray[np.float64], only_evident: bool) -> bool:
    """Return whether a column's least or greatest value is a round number apart from its ``others``, which ascend.

    Zero is never a code, since rainfall or the power of an idle machine is often exactly that. ``only_evident`` is for
    features, which are often clipped, or filled with −1 on purpose.
    """
    is_nines = bool(NINES.fullmatch(f"{abs(value):g}"))
    gap = np.abs(others - value).min()
    if not value or not (is_nines or value.is_integer()) or gap <= STEPS * np.median(np.diff(others)):
        return False
    is_evident = is_nines or value < -1
    if not is_evident and (only_evident or len(others) < CONTINUOUS):
        return False
    low, high = np.quantile(others, (0.05, 0.95))
    return bool(gap > high - low or value < 0 <= others[0])


def _on_padding(targets: NDArray[np.int64]) -> Iterator[str]:
    for side, rows in (("end", targets[:, ::-1]), ("start", targets)):
        runs = (rows != rows[:, :1]).argmax(axis=1)  # 0 for a sequence of one repeated token
        repeated = rows[(runs > 1) & (rows[:, 0] != NO_TARGET), 0]
        if not len(repeated):
            continue
        token = np.bincount(repeated).argmax()
        filled = np.logical_and.accumulate(rows == token, axis=1).sum()
        if (repeated == token).sum() >= max(3, PADDED * len(rows)) and filled >= AT_THE_END * (rows == token).sum():
            yield (
                f"the token {token} fills the {side} of sequences, and is learned and scored as "
                f"{100 * filled / (rows != NO_TARGET).sum():.0f} % of the targets; if it is padding, replace it "
                f"with {NO_TARGET} or set the data set's option padding to {token}"
            )
            return
