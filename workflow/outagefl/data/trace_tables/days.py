"""Times of day whose day stands in a column of its own, as a date or as a number."""

from collections.abc import Sequence
from dataclasses import replace

import numpy as np

from outagefl.data.tables import dates
from outagefl.data.tables.cells import Cells, Floats, numbers
from outagefl.data.tables.table import Table
from outagefl.data.trace import DAY
from outagefl.data.trace_tables.columns import Columns

OF_A_DAY = {"hours": 3600, "minutes": 60}  # numbers without a unit count from the start of the trace


def of_roles(columns: Columns, roles: Sequence[str]) -> list[str]:
    """For each role of a time, the role of the column with its day; none unless all have one."""
    found = [next((day for day in (f"{role} date", "date", "day") if day in columns), None) for role in roles]
    return [day for day in found if day] if all(found) else []


def as_clock(cells: Cells, unit: str | None, columns: Columns) -> Cells | None:
    """Hours or minutes since midnight as times of day; None for numbers that are something else."""
    if unit not in OF_A_DAY:
        return None
    is_given = ~cells.missing()
    table = columns.table
    seconds = numbers(cells[is_given], columns.options.decimal, table.decimal, table.notes) * OF_A_DAY[unit]
    if not len(seconds) or seconds.min() < 0 or seconds.max() > DAY:
        return None
    table.notes.append(f"times are read as {unit} since midnight")
    whole, which = np.unique(np.rint(seconds).astype(int), return_inverse=True)
    clocks = np.array([f"{each // 3600:02}:{each // 60 % 60:02}:{each % 60:02}" for each in whole])
    text = cells.text.copy()
    text[is_given] = clocks[which]
    return replace(cells, text=text)


def overnight(cells: Cells, table: Table) -> Floats:
    """Of the starts and ends that are given: a day for an end whose time of day is before its start, else 0."""
    is_given = ~cells.missing()
    clock = np.full(len(is_given), np.nan)
    clock[is_given] = dates.clock_times(cells[is_given].in_plain_letters())
    later = np.zeros(len(clock))
    later[1::2] = DAY * (clock[1::2] < clock[::2])
    if later.any():
        table.notes.append(f"rows whose end is taken to be on the next day: {np.count_nonzero(later):,}")
    return later[is_given]


def since_the_first(days: Cells, table: Table) -> Floats:
    """Seconds from the first of some numbered days to each."""
    days.refuse(~days.match(r"\d+(\.0)?"), "is not the number of a day")
    number = days.text.astype(float).to_numpy()
    table.notes.append(f"days are counted from the first, {number.min():g}")
    return np.asarray((number - number.min()) * DAY)


def with_dates(cells: Cells, days: Cells) -> Cells:
    """Times of day, each behind its date."""
    joined = days.text.str.removesuffix(" 00:00:00") + " " + cells.text  # a workbook's dates have a time
    return replace(cells, text=joined.mask(cells.missing(), ""))
