"""Dates with times and zones, as seconds since 1970."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from typing import NamedTuple
from zoneinfo import ZoneInfo

import numpy as np
import pandas as pd
import pyarrow as pa
import pyarrow.compute as pc
from numpy.typing import NDArray

from outagefl.data.tables.cells import Cells, Floats
from outagefl.errors import InputError

HOUR = r"(?P<h>\d{1,2}):"
REST = r"(?P<m>[0-5]\d)(?::(?P<s>[0-6]\d(?:[.,]\d+)?))? ?(?:(?P<half>[AaPp])\.? ?[Mm]\.?(?: |$))?"
CLOCK = HOUR + REST
OFFSET = re.compile(r"(?:UTC|GMT)? ?([-+])([01]?\d):?([0-5]\d)?(?: ?[\[(].*| [A-Z]+)?")
# Hours east of Greenwich. CST, IST and the like have several meanings, and need a time zone beside them.
ABBREVIATIONS = {"Z": 0, "UTC": 0, "GMT": 0, "CET": 1, "CEST": 2, "EET": 2, "EEST": 3, "JST": 9, "KST": 9}
ABBREVIATIONS |= {"EST": -5, "EDT": -4, "MST": -7, "MDT": -6, "PST": -8, "PDT": -7}
COMPACT_DAY = r"(19|20)\d\d(0[1-9]|1[0-2])[0-3]\d"
COMPACT = COMPACT_DAY + r"[-T_ ]?[0-2]\d([0-5]\d){1,2}Z?"  # too long for seconds, and no epoch time
YEAR_LAST = r"^(\w{3} \w{3} +\d+) (\d\d:\d\d:\d\d \S+) (\d{4})$"  # as Java and the command date print them
# Those whose clock has no colons, or does not come last.
OTHER_FORMS = (
    *("%Y%m%d%H%M", "%Y%m%d%H%M%S", "%Y%m%dT%H%M", "%Y%m%dT%H%M%S", "%Y%m%dT%H%M%S%z", "%Y:%m:%d %H:%M:%S"),
    *("%d.%m.%Y %H.%M", "%d.%m.%Y %H.%M.%S", "%d/%b/%Y:%H:%M:%S %z", "%d%b%Y:%H:%M:%S", "%a %b %d %H:%M:%S %Y"),
    *("%Y%m%d_%H%M", "%Y%m%d_%H%M%S", "%Y%m%d-%H%M", "%Y%m%d-%H%M%S", "%Y%m%d %H%M", "%Y%m%d %H%M%S"),
    *("%Y-%m-%d_%H-%M-%S", "%Y-%m-%d-%H-%M-%S", "%d-%b-%y %I.%M.%S %p", "%d-%b-%y %I.%M.%S.%f %p"),
)
NO_DATE = "is not a date such as 2024-03-01 08:30; trace.date_format reads other forms"


class Part(NamedTuple):
    """A part of many dates, such as their day: its different ``texts``, and which of them each date has."""

    codes: NDArray[np.int32]
    texts: pd.Series[str]

    def numbers(self) -> Floats:
        """The value in each date, 0 where it has none."""
        digits = "0" + self.texts.str.replace(",", ".", regex=False)
        return np.asarray(pa.array(digits).cast(pa.float64()))[self.codes]


def zone_named(name: str) -> ZoneInfo:
    """The zone of the option ``time_zone``."""
    try:
        return ZoneInfo(name)
    except (KeyError, ValueError, OSError):
        raise InputError(f"trace.time_zone: {name!r} is not a time zone such as 'America/Los_Angeles'") from None


def dates(cells: Cells, form: str | None, zone: tzinfo | None, later: Floats | int) -> tuple[Floats, bool]:
    """The times in cells, and whether their zone is known; else they are taken as UTC.

    ``form``: as for ``strptime``, of whole cells or of their days. ``zone``: of times that name none.
    ``later``: seconds that are added on the local clock.
    """
    if not form and re.match(YEAR_LAST, cells.text.iloc[0]):
        cells = replace(cells, text=cells.text.str.replace(YEAR_LAST, r"\1 \3 \2", regex=True))
    form = form or _other_form(cells.text.iloc[0])
    if form and re.search("%[HIXc]", form):
        seconds = _seconds(cells.text, form) + later
        cells.refuse(np.isnan(seconds), f"does not have the form {form!r} (trace.date_format)")
        return (seconds, True) if "%z" in form.lower() else (_in_zone(cells, seconds, zone or UTC), bool(zone))
    if not form:
        with suppress(pa.ArrowInvalid):
            return _iso(cells, "UTC") + later, True
        with suppress(pa.ArrowInvalid):
            return _in_zone(cells, _iso(cells, None) + later, zone or UTC), bool(zone)
    return _by_parts(cells.in_plain_letters(), form, zone, later)


def clock_times(cells: Cells) -> Floats:
    """Times of day such as 8:30 PM, in seconds from midnight."""
    return _of_clock(cells, _parts(cells, HOUR, REST, "is not a time of day such as 08:30"))


def _other_form(text: str) -> str | None:
    for form in OTHER_FORMS:
        with suppress(ValueError):
            datetime.strptime(text, form)
            return form
    return None


def _iso(cells: Cells, zone: str | None) -> Floats:
    kind = pa.timestamp("ns", zone)
    pa.array(cells.text.iloc[:10]).cast(kind)  # fails much sooner than all cells would
    return np.asarray(np.asarray(pa.array(cells.text).cast(kind).cast(pa.int64())) // 1000 / 1e6)


def _parts(cells: Cells, head: str, tail: str, reason: str) -> dict[str, Part]:
    """The groups of two patterns, which match up to the first colon and after it.

    Millions of dates have only thousands of different halves, and only those are matched.
    """
    halves = pc.split_pattern(pa.array(cells.text.str.replace(":", ":\n", n=1, regex=False) + "\n"), "\n")
    parts = {}
    for place, pattern in enumerate((head, tail)):
        codes, texts = pd.factorize(pc.list_element(halves, place).to_pandas())
        found = pc.extract_regex(pa.array(texts), f"^{pattern}$")
        cells.refuse(np.asarray(found.is_null())[codes], reason)
        for name, column in pa.Table.from_struct_array(found).to_pandas(use_threads=False).items():
            inner, values = pd.factorize(column)
            parts[name] = Part(inner.astype(np.int32)[codes], pd.Series(values))
    return parts


def _of_clock(cells: Cells, parts: dict[str, Part]) -> Floats:
    hours, minutes, seconds = (parts[name].numbers() for name in "hms")
    codes, halves = parts["half"]
    has_half = (halves != "").to_numpy()[codes]
    is_late = (halves.str.lower() == "p").to_numpy()[codes]
    cells.refuse(has_half & (hours > 12), "is not a time of day")
    hours = np.where(has_half, hours % 12 + 12 * is_late, hours)
    return np.asarray(3600 * hours + 60 * minutes + seconds)


def _by_parts(cells: Cells, form: str | None, zone: tzinfo | None, later: Floats | int) -> tuple[Floats, bool]:
    parts = _parts(cells, f"(?P<day>[^:]*?)(?:(?:,? at |[Tt ,_@]+){HOUR})?", f"(?:{REST} *(?P<zone>.*))?", NO_DATE)
    of_day = _of_clock(cells, parts)
    cells.refuse(of_day > 86_400, NO_DATE)
    seconds = _days(cells, parts["day"], form) + of_day + later
    codes, names = parts["zone"]
    if list(names) == [""] and not zone:
        return seconds, False
    for code, name in enumerate(names):
        has_it = codes == code
        own = _zone_of(name, zone)
        if own is None:
            advice = "set trace.time_zone, such as Europe/Berlin"
            if name and zone:
                advice = f"expected AM, PM, an offset such as +01:00, or an abbreviation of {zone}"
            fault = f"has the unknown or ambiguous zone {name!r}" if name else "has no zone, unlike other times"
            cells.refuse(has_it, f"{fault}; {advice}")
        else:
            seconds[has_it] = _in_zone(cells[has_it], seconds[has_it], own)
    return seconds, True


def _days(cells: Cells, part: Part, form: str | None) -> Floats:
    """Midnights. Day and month are read in the one order that fits all cells; with full stops the day is first."""
    codes, days = part
    if form:
        forms = [form]
    elif days.str.contains("[A-Za-z]{3}").all() and days.str.contains(r"\d{4}|^\d\d?-\w+-\d\d$").all():
        forms = ["mixed"]
    elif days.str.fullmatch(COMPACT_DAY).all():
        forms = ["%Y%m%d"]
    else:
        forms = ["%Y/%m/%d", "%d/%m/%Y", "%d/%m/%y"]
        if "." not in days[0]:
            forms += ["%m/%d/%Y", "%m/%d/%y"]
        if "-" in days[0]:
            forms.append("%y/%m/%d")
        days = days.str.replace("[-.年月] ?", "/", regex=True).str.rstrip("/日")
    readings = sorted((_seconds(days, each) for each in forms), key=lambda seconds: np.isnan(seconds).sum())
    cells.refuse(np.isnan(readings[0])[codes], f"does not have the form {form!r}" if form else NO_DATE)
    for other in readings[1:]:
        if not np.isnan(other).any():
            advice = "set trace.date_format, such as '%d/%m/%Y' or '%m/%d/%Y'"
            cells.refuse((other != readings[0])[codes], f"may have the day or the month first; {advice}")
    return readings[0][codes]


def _seconds(text: pd.Series[str], form: str) -> Floats:
    try:
        times = pd.to_datetime(text, format=form, errors="coerce", utc=True)
    except (ValueError, re.error) as error:
        raise InputError(f"trace.date_format: {form!r} is not a format such as '%d/%m/%Y' ({error})") from None
    return _since_1970(pd.DatetimeIndex(times))


def _since_1970(times: pd.DatetimeIndex) -> Floats:
    return np.asarray((times.tz_convert(None).to_numpy() - np.datetime64("1970")) / np.timedelta64(1, "s"))


def _zone_of(name: str, otherwise: tzinfo | None) -> tzinfo | None:
    if name.upper() in ABBREVIATIONS:
        return timezone(timedelta(hours=ABBREVIATIONS[name.upper()]))
    if offset := OFFSET.fullmatch(name.replace("−", "-")):
        east = timedelta(hours=int(offset[2]), minutes=int(offset[3] or 0))
        return timezone(east if offset[1] == "+" else -east)
    if not name or (otherwise and name in (otherwise.tzname(datetime(2024, month, 15)) for month in (1, 7))):
        return otherwise
    with suppress(InputError):
        return zone_named(name.strip("[]"))
    return None


def _in_zone(cells: Cells, local: Floats, zone: tzinfo) -> Floats:
    if (fixed := zone.utcoffset(None)) is not None:
        return local - fixed.total_seconds()
    times = pd.DatetimeIndex(np.rint(local * 1e6).astype("datetime64[us]"))
    seconds = _since_1970(times.tz_localize(zone, ambiguous="NaT", nonexistent="NaT"))
    cells.refuse(
        np.isnan(seconds),
        f"is ambiguous or does not exist in {zone}, because the clocks change then; add its offset, as in +01:00",
    )
    return seconds
