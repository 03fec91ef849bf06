"""The table of contents of the papers: every named result with its file and its state, in the papers' order."""

from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, fields
from pathlib import Path
from typing import Self

import pandas as pd

from outagefl.analysis.measurements.cells import Cell
from outagefl.analysis.measurements.runs import read_table
from outagefl.analysis.tables.engine.writers import write_csv
from outagefl.study.config import read_yaml
from outagefl.study.formats.result import NamedResult

CONTENTS = "contents.csv"  # in the folder of a scale
COMPLETE, PARTIAL, NOT_TRAINED, COMPUTED, OMITTED = "complete", "partial", "not trained", "computed", "omitted"
NOT_SELECTED = "not selected"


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
        is_written: Whether its files are among the results. If not, they are made on request.
    """

    study: str
    name: str
    label: str
    title: str
    file: str
    trained: int
    cells: int
    omitted: str
    is_written: bool = True

    @classmethod
    def of(cls, study: str, name: str, result: NamedResult, cells: Sequence[Cell]) -> Self:
        """Describe a result, given its cells."""
        trained = [cell.method for cell in cells if cell.runs]
        return cls.of_methods(study, name, result, [cell.method for cell in cells], trained)

    @classmethod
    def of_methods(
        cls, study: str, name: str, result: NamedResult, methods: Sequence[str], trained: Sequence[str] = ()
    ) -> Self:
        """Describe a result, given the method of each cell and of each trained cell."""
        file = "" if result.omitted else f"{study}/{name}.{'csv' if result.is_table else 'pdf'}"
        # The runs of a hidden baseline alone fill nothing.
        hidden = result.table.baseline if result.table and result.table.hides_baseline else None
        filled, cells = (sum(method != hidden for method in each) for each in (trained, methods))
        return cls(study, name, result.heading(name), result.title, file, filled, cells, result.omitted or "")

    @property
    def state(self) -> str:
        """One of ``complete``, ``partial``, ``not trained``, ``computed``, ``not selected`` and ``omitted``."""
        if self.omitted:
            return OMITTED
        if not self.is_written and (self.trained or not self.cells):
            return NOT_SELECTED
        if not self.cells:
            return COMPUTED
        return {0: NOT_TRAINED, self.cells: COMPLETE}.get(self.trained, PARTIAL)

    def describe_state(self) -> str:
        """Put the state into words for readers."""
        words = {
            PARTIAL: f"{self.trained} of {self.cells} cells trained",
            COMPUTED: "computed without training",
            OMITTED: f"not reproduced. {self.omitted}",
        }
        return words.get(self.state, self.state)


COLUMNS = [field.name for field in fields(Entry) if field.name != "is_written"]  # those that all releases write


def write_contents(target: Path | str, entries: Iterable[Entry]) -> None:
    """Write the entries as a CSV file, with a column for their state."""
    rows = [{**asdict(entry), "state": entry.state} for entry in entries]
    write_csv(pd.DataFrame(rows, columns=[*COLUMNS, "state", "is_written"]), target)


def read_contents(file: Path) -> list[Entry]:
    """Read the entries of a file that ``write_contents`` wrote. Raise DataError if it is missing or damaged."""
    types = dict.fromkeys(COLUMNS, str) | {"trained": int, "cells": int}
    table = read_table(file, "a list of named results", COLUMNS, dtype=types, keep_default_na=False)
    return [Entry(*row) for row in table.filter([*COLUMNS, "is_written"]).itertuples(index=False)]


def current_contents(folder: Path) -> list[Entry]:
    """Read the entries in a scale's folder, without those that an earlier run of other studies has left there."""
    entries = read_contents(folder / CONTENTS) if (folder / CONTENTS).is_file() else []
    studies = read_yaml(folder / "config.yaml").get("studies") if (folder / "config.yaml").is_file() else None
    return [entry for entry in entries if studies is None or entry.study in studies]
