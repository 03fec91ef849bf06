"""Match the rows of a table of published values or curves with runs, and explain why a row matches none."""

import csv
import math
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from difflib import SequenceMatcher
from pathlib import Path
from typing import Any, Self

from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.claim import PROTOCOL
from outagefl.study.lookup import get_dotted

READ_FROM = "read_from"  # the optional column that names the figure from which a value was read
REMARKS = (PROTOCOL, READ_FROM)  # the optional columns that are no keys of a spec
NAMED_LINES = 5  # how many lines a warning lists; it only counts the others


@dataclass(frozen=True)
class TextTable:
    """A table as it is written.

    Attributes:
        header: The names of the columns.
        cells: The cells of each row that is not blank, by the number of its line.
    """

    header: list[str]
    cells: dict[int, list[str]]

    @classmethod
    def read(cls, file: Path) -> Self:
        """Read a file. The table is empty if that fails; ``analysis.measurements.published`` reports the error.

        The reader of that module is in a later layer and needs pandas, which would slow down the start of each command.
        """
        with suppress(OSError, ValueError, csv.Error), open(file, encoding="utf-8-sig", newline="") as stream:
            reader = csv.reader(stream)
            numbered = [(reader.line_num, row) for row in reader]
            cells = {line: row for line, row in numbered if "".join(row).strip()}
            return cls(cells.pop(min(cells)), cells)
        return cls([], {})

    @property
    def rows(self) -> dict[int, dict[str, str]]:
        """The filled cells of each row by column."""
        pairs = {line: zip(self.header, cells, strict=False) for line, cells in self.cells.items()}
        return {line: {column: text for column, text in row if text} for line, row in pairs.items()}


def fits(fact: Mapping[Hashable, Any], keys: Sequence[str], spec: Mapping[str, Any]) -> bool:
    """Whether a spec has the values that a published fact has under some dotted keys; an empty one fits every spec."""
    return all(fact[key] == "" or _is_same(fact[key], get_dotted(spec, key)) for key in keys if key not in REMARKS)


def _is_same(text: str, value: Any) -> bool:
    try:
        return float(text) == float(value)
    except (TypeError, ValueError):
        return text == str(value)


class RunValues:
    """The different combinations of values that each method's runs have under the columns of a table."""

    def __init__(self, columns: Iterable[str]) -> None:
        self._columns = list(columns)
        self._by_method: dict[str, dict[str, dict[str, Any]]] = {}

    @property
    def methods(self) -> list[str]:
        """The methods that have runs."""
        return list(self._by_method)

    def add(self, run: ExperimentRun) -> None:
        """Enter a run."""
        values = {column: get_dotted(run.spec, column) for column in self._columns}
        self._by_method.setdefault(run.method, {})[repr(values)] = values

    def matches(self, method: str, setting: Mapping[str, str]) -> bool:
        """Return whether a run of a method has a row's ``setting``, which maps dotted keys to the texts of cells."""
        return any(not _differing(setting, values) for values in self._by_method.get(method, {}).values())

    def mismatches(self, method: str, setting: Mapping[str, str]) -> Iterator[str]:
        """Describe each cell in which a row's setting differs from the nearest run of a method that has runs."""
        runs = self._by_method[method].values()

        def distance(values: Mapping[str, Any]) -> tuple[int, float]:
            columns = _differing(setting, values)
            return len(columns), sum(_distance(setting[column], values[column]) for column in columns)

        nearest = min(runs, key=distance)
        for column in _differing(setting, nearest):
            text = setting[column]
            occurs = any(_is_same(text, values[column]) for values in runs)
            problem = f"{column}: {text!r} matches no run of the row's method{' with its other settings' * occurs}"
            if nearest[column] is None:
                yield f"{problem}; the nearest run has no value there, so leave the cell empty"
            else:
                yield f"{problem}; the nearest valid value is {str(nearest[column])!r}"


def _differing(setting: Mapping[str, str], values: Mapping[str, Any]) -> list[str]:
    return [column for column, text in setting.items() if not _is_same(text, values[column])]


def _distance(text: str, value: Any) -> float:
    """Return how far a cell is from a run's value, from 0 to 1: by size for numbers, and by spelling otherwise."""
    with suppress(TypeError, ValueError):
        if math.isfinite(gap := abs(float(text) - float(value))):
            return gap / (1 + gap)
    return 1.0 if value is None else 1 - SequenceMatcher(None, text.lower(), str(value).lower()).ratio()


def format_lines(lines: Sequence[int]) -> str:
    """Name lines of a file, as in ``line 2`` or ``lines 2, 3, 4, 5, 6 and 20 more``."""
    more = f" and {len(lines) - NAMED_LINES:,} more" if len(lines) > NAMED_LINES else ""
    return f"line{'s' * (len(lines) > 1)} {', '.join(map(str, lines[:NAMED_LINES]))}{more}"
