"""The table of contents of the papers: every named result with its file and its state, in the papers' order."""

from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, fields
from pathlib import Path
from typing import Self

import pandas as pd

from outagefl.analysis.named.cells import Cell
from outagefl.analysis.runs import read_table
from outagefl.analysis.writers import write_csv
from outagefl.study.formats.result import NamedResult

CONTENTS = "contents.csv"  # in the folder of a scale
COMPLETE, PARTIAL, NOT_TRAINED, COMPUTED, OMITTED = "complete", "partial", "not trained", "computed", "omitted"


@dataclass(frozen=True)
class Entry:
    """One named result.

    Attributes:
        study: Its study.
        name: Its name in the study, such as ``table_2``.
        label: Its name in the paper, such as ``Table 2``.
        title: What it shows.
        file: Its main file, relative to the scale's folder. Empty if it is omitted.
        trained: The number of its cells that have runs.
        cells: The number of all its cells. It is 0 for a result that needs no training.
        omitted: Why it is not reproduced, or nothing.
    """

    study: str
    name: str
    label: str
    title: str
    file: str
    trained: int
    cells: int
    omitted: str

    @classmethod
    def of(cls, study: str, name: str, result: NamedResult, cells: Sequence[Cell]) -> Self:
        """Describe a result, given its cells."""
        file = "" if result.omitted else f"{study}/{name}.{'csv' if result.table else 'pdf'}"
        if result.table and result.table.hides_baseline:  # its runs alone fill nothing
            cells = [cell for cell in cells if cell.method != result.table.baseline]
        trained = sum(bool(cell.runs) for cell in cells)
        return cls(study, name, result.heading(name), result.title, file, trained, len(cells), result.omitted or "")

    @property
    def state(self) -> str:
        """One of ``complete``, ``partial``, ``not trained``, ``computed`` and ``omitted``."""
        if not self.cells:
            return OMITTED if self.omitted else COMPUTED
        return {0: NOT_TRAINED, self.cells: COMPLETE}.get(self.trained, PARTIAL)

    def describe_state(self) -> str:
        """Put the state into words for readers."""
        words = {
            PARTIAL: f"{self.trained} of {self.cells} cells trained",
            COMPUTED: "computed without training",
            OMITTED: f"not reproduced. {self.omitted}",
        }
        return words.get(self.state, self.state)


COLUMNS = [field.name for field in fields(Entry)]


def write_contents(target: Path | str, entries: Iterable[Entry]) -> None:
    """Write the entries as a CSV file, with a column for their state."""
    write_csv(pd.DataFrame([{**asdict(entry), "state": entry.state} for entry in entries]), target)


def read_contents(file: Path) -> list[Entry]:
    """Read the entries of a file that ``write_contents`` wrote. Raise DataError if it is missing or damaged."""
    types = dict.fromkeys(COLUMNS, str) | {"trained": int, "cells": int}
    table = read_table(file, "a list of named results", COLUMNS, dtype=types, keep_default_na=False)
    return [Entry(*row) for row in table[COLUMNS].itertuples(index=False)]
