"""Times of day whose day stands in a column of its own, as a date or as a number."""

from collections.abc import Sequence
from dataclasses import replace

import numpy as np

from outagefl.data.tables import dates
from outagefl.data.tables.cells import Cells, Floats, numbers
from outagefl.data.tables.table import Table
from outagefl.data.trace import DAY
from outagefl.data.trace_tables.columns import Columns
from outagefl.data.trace_tables.names import OF_CLOCKS


def of_roles(columns: Columns, roles: Sequence[str]) -> list[str]:
    """For each role of a time, the role of the column with its day; none unless all have one."""
    found = [next((day for day in (f"{role} date", "date", "day") if day in columns), None) for role in roles]
    return [day for day in found if day] if all(found) else []


def cells_of(columns: Columns, roles: Sequence[str]) -> Cells:
    """The days in the columns of these roles; as dates where columns of years and months stand beside them."""
    table = columns.table
    days = table.cells(*map(columns.take, roles))
    if "day" not in roles or "month" not in columns or not days.match(r"\d+").all():
        return days
    months = table.cells(*[columns.take("month")] * len(roles))
    if "year" not in columns:
        months.refuse(months.text != months.text.iloc[0], "is in a second month; expected a column year as well")
        return days
    years = table.cells(*[columns.take("year")] * len(roles))
    return replace(days, text=years.text + "-" + months.text + "-" + days.text)


def as_clock(cells: Cells, unit: str | None, columns: Columns, day: str) -> Cells | None:
    """Numbers that count from the midnight of a ``day`` as times of day; None for those that are something else."""
    table = columns.table
    if unit not in OF_CLOCKS:  # numbers without a unit count from the start of the trace
        return None
    if unit == "seconds" and table.cells(columns.candidates[day][0]).text.nunique() < 2:  # the day of the export
        return None
    is_given = ~cells.missing()
    seconds = numbers(cells[is_given], columns.options.decimal, table.decimal, table.notes) * OF_CLOCKS[unit]
    if not len(seconds) or seconds.min() < 0 or seconds.max() > DAY:
        return None
    if "minute" in columns and len(cells.text) == len(table.rows):
        minutes = table.cells(columns.take("minute"))[is_given]
        minutes.refuse(~minutes.match(r"[0-5]?\d(\.0)?"), "is not a minute from 0 to 59")
        seconds = seconds + 60 * minutes.text.astype(float).to_numpy()
    table.notes.append(f"times are read as {unit} since midnight")
    # A time just after the start of a slot must stay after it, but 0.333333 hours mean 20 minutes.
    whole, which = np.unique(np.ceil(seconds.round(1)).astype(int), return_inverse=True)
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
    days.refuse(~days.match(r"\d+(\.0)?"), "is not the number of a day; expected such numbers, or dates")
    number = days.text.astype(float).to_numpy()
    table.notes.append(f"days are counted from the first, {number.min():g}")
    each = np.unique(number)
    if 28 <= each[-1] <= 31 and len(jumps := np.flatnonzero(np.diff(each) > 1)):
        before, after = each[jumps[0] : jumps[0] + 2]
        table.warnings.append(f"days jump from {before:g} to {after:g}; if they are days of two months, give dates")
    return np.asarray((number - number.min()) * DAY)


def with_dates(cells: Cells, days: Cells) -> Cells:
    """Times of day, each behind its date."""
    joined = days.text.str.removesuffix(" 00:00:00") + " " + cells.text  # a workbook's dates have a time
    return replace(cells, text=joined.mask(cells.missing(), ""))
