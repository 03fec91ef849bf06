"""Tells a header from a first row of values, and refuses tables that hold all sessions of a device in one row."""

import re
from collections import Counter
from collections.abc import Sequence

from outagefl.data.recipes import unread_form
from outagefl.data.tables.delimited import TOP
from outagefl.data.tables.table import Table
from outagefl.data.trace_tables.names import role_of
from outagefl.data.trace_tables.options import Options

TIME_ROLES = ("start", "end", "duration", "time")
_DAY_OR_MONTH = "mon|tue|wed|thu|fri|sat|sun|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec"
_TIME = re.compile(rf"[-+]?[.,]?\d.*|PT?\d.*|({_DAY_OR_MONTH})[a-z]*\b.*\d.*|\w+\.?,? \d.*\d:\d\d.*", re.IGNORECASE)


def is_time(cell: str) -> bool:
    """Return whether a cell holds a number, a date or a length of time, and so cannot name a column of times."""
    return bool(_TIME.fullmatch(cell))


def numbers_its_columns(row: Sequence[str]) -> bool:
    """Return whether a row is 0,1,2,…, the header that pandas writes for columns without names."""
    cells = row[1:] if row and not row[0] else row
    return len(cells) > 1 and all(cell == str(place) for place, cell in enumerate(cells))


def holds_values(row: Sequence[str], options: Options) -> bool:
    """Return whether a row has a time in a column of times that the user gave by its place, such as ``column 2``."""
    given = (re.fullmatch(r"column (\d+)", options.columns.get(role, "")) for role in TIME_ROLES)
    places = [int(match[1]) - 1 for match in given if match]
    return any(0 <= place < len(row) and is_time(row[place]) for place in places) and not numbers_its_columns(row)


def require_row_per_session(table: Table, options: Options) -> None:
    """Raise DataError for a table in which one row lists several sessions of a device."""
    if _repeats_starts_and_ends(table, options) or _lists_times_without_names(table, options):
        raise unread_form(
            table.source,
            "a row seems to list several sessions of a device; each session needs a row of its own, under the header "
            "device,start,end",
            "rows = [line.strip().split(',') for line in open(path)][1:]  # without the header",
            "sessions = [(row[0], start, end) for row in rows for start, end in zip(row[1::2], row[2::2]) if start]",
            "table = pd.DataFrame(sessions, columns=['device', 'start', 'end'])",
        )


def _repeats_starts_and_ends(table: Table, options: Options) -> bool:
    """Return whether the header is like ``device,start1,end1,start2,end2``."""
    names = [name for name in table.names if name not in options.ignore_columns]
    stems = Counter(re.sub(r"[ _.]?\d+", "", name) for name in names)
    roles = {role[0] for stem, count in stems.items() if count > 1 and (role := role_of(stem))}
    return "start" in roles and not roles.isdisjoint({"end", "duration"})


def _lists_times_without_names(table: Table, options: Options) -> bool:
    """Return whether every row ends in a list of rising times, for which the header has no names."""
    rows = [list(filter(None, table.rows.row(row))) for row in range(len(table.rows[:TOP]))]
    names = list(filter(None, table.names))
    if len(names) == 1:  # no separator was found, since no two rows have the same length
        names, *rows = (re.split(r"[,;|\s]+", re.sub(r" (?=\d\d:)", "T", " ".join(row))) for row in (names, *rows))
    role = role_of(names[0]) if names else None
    if role and role[0] == "time":  # rows are times, and the other names those of devices, such as 1,2,3,4
        return False
    if all(map(is_time, names[1:])):
        rows += [names] if names else []
    elif max(map(len, rows), default=0) < max(len(names), len(table.names)) + 2:
        return False
    lists = [row[1 + (len(row) + 1) % 2 :] for row in rows]  # pairs, after the name and perhaps their number
    if len(set(map(len, lists))) == 1 and (options.columns or options.layout):
        return False
    return all(map(_are_rising_times, lists)) and any(len(set(times)) > 3 for times in lists)


def _are_rising_times(cells: Sequence[str]) -> bool:
    try:
        numbers = list(map(float, cells))
    except ValueError:
        return all(map(is_time, cells))
    return numbers == sorted(numbers)
