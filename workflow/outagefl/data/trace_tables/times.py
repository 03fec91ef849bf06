"""Times and durations of any form, as seconds from the start of the trace."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime

import numpy as np
import pandas as pd

from outagefl.data.tables import dates
from outagefl.data.tables.cells import Cells, Floats, numbers
from outagefl.data.tables.table import Table
from outagefl.data.trace import DAY
from outagefl.data.trace_tables import days
from outagefl.data.trace_tables.columns import Columns
from outagefl.data.trace_tables.names import OF_CLOCKS, UNITS, unit_in, unit_stated, words
from outagefl.data.trace_tables.options import Options
from outagefl.errors import DataError, InputError

SECONDS = {"seconds": 1, "milliseconds": 1e-3, "microseconds": 1e-6, "nanoseconds": 1e-9}
EPOCH_UNITS = tuple(SECONDS)
SECONDS |= OF_CLOCKS
EPOCH_YEARS = (631_152_000, 4_102_444_800)  # 1990 to 2100, which is narrow enough to tell the unit
SPREADSHEET_1970 = 25_569  # in days
ROUNDED = 10_000  # seconds: all that six digits, as in 1.71029E+12, tell of an epoch time
DIGITS = 6  # of converted seconds: a rounding error must not move a time across the start of a slot
OPEN = ("infinity", "ongoing", "open", "now", "present", "still online")
FORMS = {
    "number": r"[-+]?(\d*|\d{1,3}([ .,'’_]\d{3})+)([.,]\d*)?([eE][-+]?\d+)?",
    "clock": dates.CLOCK,
    "elapsed": r"(\d+ days?,? )?\d+:\d\d(:[\d.]+)?|P[\dT][\dDTHMS.]+|([\d.]+ ?(" + "|".join(UNITS) + "|m) ?)+",
    "date": r".*(\d[-/.年] ?\w+[-/.月] ?\d|[A-Za-z].*\d{4}|\d:\d\d).*",
}


@dataclass(frozen=True)
class Times:
    """``seconds``: NaN for empty cells. ``unit``: of numbers. ``start``: as in ``Trace``."""

    seconds: Floats
    unit: str | None = None
    start: str | None = None


def form_of(cells: Cells) -> str:
    """The form that most cells have, so that a stray one is blamed and not the others."""
    sample = cells.sample(1000)
    sample = sample[~sample.missing()].in_plain_letters()
    if len(sample.text) and sample.match(dates.COMPACT).all():
        return "date"
    return max(FORMS, key=lambda form: sample.match(FORMS[form]).sum())


def of_columns(columns: Columns, *roles: str) -> Times:
    """The times of some roles, (rows, roles), with what other columns say of their day, zone and unit."""
    table = columns.table
    options = columns.options
    taken = [columns.take(role) for role in roles]
    cells = table.cells(*taken)
    if "end" in roles:
        cells = _without_open_ends(cells)
    form = form_of(cells)
    unit = _unit(columns, taken, form)
    of_days = days.of_roles(columns, roles)
    if of_days and form == "number" and (clock := days.as_clock(cells, unit, columns, of_days[0])):
        cells = clock
        form = "clock"
    if of_days and form == "clock":
        times = _on_days(cells, columns, taken, of_days)
    else:
        times = of_cells(_with_zones(cells, columns, taken) if form == "date" else cells, table, options, unit)
    if times.unit == "seconds" and not unit and not times.start:
        _warn_of_titles(table, "unit")
    return replace(times, seconds=times.seconds.reshape(-1, len(roles)))


def _unit(columns: Columns, taken: Sequence[int], form: str) -> str | None:
    """The one that the user, the names of the columns or a column of units give."""
    units = [columns.options.unit or unit_in(columns.table.names[column]) for column in taken]
    if form == "number" and not any(units):
        return unit_of_column(columns)
    if form == "number" and len(set(units) - {None}) > 1:
        raise DataError(f"{columns.table.source}: the start is in {units[0]}, the end in {units[1]}; expected one unit")
    return units[0] or units[-1]


def _on_days(cells: Cells, columns: Columns, taken: Sequence[int], of_days: Sequence[str]) -> Times:
    """Times of day on the days in the columns of these roles."""
    table = columns.table
    day = days.cells_of(columns, of_days)
    later = days.overnight(cells, table) if len(of_days) > len(set(of_days)) else 0
    if columns.options.date_format or form_of(day) != "number" or day.match(dates.COMPACT_DAY).all():
        dated = _with_zones(days.with_dates(cells, day), columns, taken)
        return of_cells(dated, table, columns.options, None, later)
    times = of_cells(cells, table, columns.options, None)
    is_given = ~cells.missing()
    times.seconds[is_given] += days.since_the_first(day[is_given], table) + later
    return times


def _warn_of_titles(table: Table, option: str) -> None:
    """For numbers that were taken for seconds: whether a line above the header, or the file's name, says otherwise."""
    for title in table.titles:
        if (unit := unit_stated(title)) not in (None, "seconds"):
            table.warnings.append(f"{title[:80]!r} speaks of {unit}, but seconds are read; set trace.{option}")


def _without_open_ends(cells: Cells) -> Cells:
    """Starts and ends, with the ends emptied that say that there is none yet."""
    is_open = cells.text.isin([spelt(word) for word in OPEN for spelt in (str.lower, str.upper, str.title)])
    is_open |= cells.text.str.startswith(("9999-12-31", "0000-00-00"))
    is_open &= cells.text.index % 2 == 1
    return replace(cells, text=cells.text.mask(is_open, "")) if is_open.any() else cells


def unit_of_column(columns: Columns) -> str | None:
    """The unit that a column of units names in every row."""
    if "unit" not in columns:
        return None
    cells = columns.table.cells(columns.candidates["unit"][0])
    units = cells.text.str.lower().map(UNITS)
    if units.isna().any():
        return None
    columns.take("unit")
    cells.refuse(units != units.iloc[0], f"differs from {units.iloc[0]} above; expected one unit")
    return str(units.iloc[0])


def _with_zones(cells: Cells, columns: Columns, taken: Sequence[int]) -> Cells:
    if all("utc" in words(columns.table.names[column]) for column in taken):
        zoned = cells.text + "Z"
    elif "zone" in columns:
        zoned = cells.text + " " + columns.table.cells(*[columns.take("zone")] * len(taken)).text
    else:
        return cells
    return replace(cells, text=cells.text.mask(cells.match(f"[^:]*{dates.CLOCK}"), zoned))


def of_cells(cells: Cells, table: Table, options: Options, unit: str | None, later: Floats | int = 0) -> Times:
    """Numbers and elapsed times count from 0. Dates and epoch times count from the first, or from ``start``."""
    is_given = ~cells.missing()
    if not is_given.any():
        cells.refuse(~is_given, "is not a time")
    cells = cells[is_given]
    form = "date" if options.date_format else form_of(cells)
    zone = dates.zone_named(options.time_zone) if options.time_zone else None
    if form == "date":
        since_1970, has_zone = dates.dates(cells, options.date_format, zone, later)
        what = "dates" if has_zone else "dates without a zone (trace.time_zone)"
        times = _from_first(since_1970, what, table, options, has_zone=has_zone)
    elif form == "number":
        times = _of_numbers(cells, table, options, unit)
    else:
        table.notes.append(f"times such as {cells.text.iloc[-1]!r} count from 00:00 of the first day")
        times = Times(dates.clock_times(cells.in_plain_letters()) if form == "clock" else _elapsed(cells))
    if options.start and not times.start:
        raise InputError(f"trace.start: {options.start!r}, but {table.source} has no dates; expected no start")
    seconds = np.full(len(is_given), np.nan)
    seconds[is_given] = times.seconds
    return replace(times, seconds=seconds)


def durations(columns: Columns, starts: Times) -> Floats:
    """The durations in seconds; NaN for empty cells."""
    table = columns.table
    options = columns.options
    column = columns.take("duration")
    cells = table.cells(column)
    is_given = ~cells.missing()
    seconds = np.full(len(is_given), np.nan)
    cells = cells[is_given]
    if form_of(cells) != "number":
        is_short = cells.match(r"\d+:\d\d")
        name = table.names[column].lower()
        leading = options.duration_unit or ("minutes" if re.search(r"(?<![:m])m+:s", name) else None)
        in_minutes = leading in ("minutes", "seconds")
        seconds[is_given] = _elapsed(cells) / np.where(is_short & in_minutes, 60, 1)
        if is_short.any():
            is_doubtful = not leading and "h:m" not in name and seconds[is_given][is_short].max() > DAY
            (table.warnings if is_doubtful else table.notes).append(
                f"durations with one colon are read as {'mm:ss' if in_minutes else 'hh:mm'} "
                "(trace.duration_unit: hours or minutes)"
            )
        return seconds
    unit = options.duration_unit or unit_in(table.names[column]) or unit_of_column(columns) or options.unit
    if not unit and starts.start and starts.unit not in (None, "seconds"):
        raise DataError(
            f"{table.source}: {table.label(column)}: may be in seconds or, like the starts, in {starts.unit}; "
            "set trace.duration_unit"
        )
    is_assumed = not unit
    unit = columns.inferred["duration_unit"] = unit or starts.unit or "seconds"
    table.notes.append(f"durations are read as {unit} (trace.duration_unit)")
    if not starts.start and starts.unit == "seconds" != unit:
        table.notes.append("starts are read as seconds (trace.unit)")
    seconds[is_given] = _converted(numbers(cells, options.decimal, table.decimal, table.notes), unit, options)
    if is_assumed and unit == "seconds":
        _warn_of_titles(table, "duration_unit")
    if is_assumed and is_given.any() and np.nanmax(seconds) < 60 * options.slot_minutes:
        table.warnings.append(f"read as {unit}, every duration is shorter than a slot; set trace.duration_unit")
    return seconds


def _length(unit: str, options: Options) -> float:
    return 60 * options.slot_minutes if unit == "slots" else SECONDS[unit]


def _converted(values: Floats, unit: str, options: Options) -> Floats:
    """In seconds. Hours and days are saved with few decimals, and 0.166667 days mean four hours."""
    seconds = values * _length(unit, options)
    return seconds if unit == "slots" else np.round(seconds, 1 if unit in ("hours", "days") else DIGITS)


def _of_numbers(cells: Cells, table: Table, options: Options, unit: str | None) -> Times:
    values = numbers(cells, options.decimal, table.decimal, table.notes)
    middle = np.median(values)
    # Seconds would not all lie within a few minutes, ten hours after the start.
    may_be_days = np.ptp(values) < 366 and ((values % 1).any() or any("date" in words(name) for name in table.names))
    possible = (*EPOCH_UNITS, "days") if may_be_days else EPOCH_UNITS
    for each in [unit] if unit else possible:
        zero = SPREADSHEET_1970 if each == "days" else 0
        length = _length(each, options)
        is_epoch = EPOCH_YEARS[0] < (middle - zero) * length < EPOCH_YEARS[1]
        if is_epoch and values.max() * length > (options.days or 0) * DAY:
            since_1970 = np.round((values - zero) * length, 0 if zero else DIGITS)
            what = "days as spreadsheets count them" if zero else f"{each} since 1970"
            is_stray = (since_1970 < EPOCH_YEARS[0]) | (since_1970 > EPOCH_YEARS[1])
            cells.refuse(is_stray, f"does not fit the other times, which seem to be {what}; else set trace.unit")
            if not (since_1970 % ROUNDED).any():
                advice = "as spreadsheets save long numbers; expected all of them, so export the times again"
                cells.refuse(cells.match(".*[eE].*"), f"has lost its last digits, {advice}")
            return replace(_from_first(since_1970, what, table, options, has_zone=not zero), unit=each)
    if unit is None or unit == "seconds":
        return Times(values, "seconds")
    table.notes.append(f"times are read as {unit} (trace.unit)")
    return Times(_converted(values, unit, options), unit)


def _from_first(since_1970: Floats, what: str, table: Table, options: Options, *, has_zone: bool) -> Times:
    zone = dates.zone_named(options.time_zone) if options.time_zone and has_zone else UTC
    first = datetime.fromtimestamp(since_1970.min(), zone)
    if options.start:
        try:
            first = datetime.fromisoformat(options.start).replace(tzinfo=zone)
        except ValueError:
            raise InputError(f"trace.start: {options.start!r} is not a date such as '2024-03-01 00:00'") from None
    shown = f"{first:%Y-%m-%d %H:%M:%S}" + (f" {zone}" if has_zone else "")
    table.notes.append(f"times are {what}, counted from {'trace.start' if options.start else 'the first'}, {shown}")
    return Times(np.round(since_1970 - first.timestamp(), DIGITS), start=f"{first:%Y-%m-%dT%H:%M}")


def _elapsed(cells: Cells) -> Floats:
    cells = cells.in_plain_letters()
    reason = "is not a length of time such as 01:30:00 or 90 min"
    cells.refuse(~cells.match(FORMS["elapsed"] + "|0"), reason)  # pandas takes a bare number for nanoseconds
    codes, found = pd.factorize(cells.text)
    text = pd.Series(found).str.replace(r"^([^:]*:\d\d)$", r"\1:00", regex=True)
    text = text.str.replace(r"(min|sec|hr)s\b", r"\1", regex=True).str.replace(r"(\d ?)d\b", r"\1D", regex=True)
    seconds = pd.to_timedelta(text, errors="coerce").dt.total_seconds().to_numpy(np.float64)[codes]
    cells.refuse(np.isnan(seconds), reason)
    return np.asarray(seconds, dtype=np.float64)
