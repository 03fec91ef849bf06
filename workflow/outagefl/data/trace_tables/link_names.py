"""Refuses a table in which what would be read as a device is named like a link, such as ``n0->n1`` or ``0-1``."""

import re
from collections.abc import Iterable

from outagefl.data.trace_tables.columns import PARTS, Columns, some
from outagefl.data.trace_tables.headers import TIME_ROLES
from outagefl.data.trace_tables.link_advice import LOG_OF_LINKS, RULE
from outagefl.data.trace_tables.names import words
from outagefl.errors import DataError

ARROW = re.compile(r".*[^\s<=-] ?(<?[-=]+>|<-+|[→←↔⇄]) ?[^\s>=-].*")
JOINED = re.compile(r"[(\[]?([^\W_]+) ?(?:--|_to_| to |[-–_:|/,;]) ?([^\W_]+)[)\]]?")
LINK = re.compile("link( (id|name|no))?")  # the name of a column


def require_no_link_names(columns: Columns, layout: str) -> None:
    """Raise DataError for names of links. Unless they have arrows, an option can confirm that they are devices."""
    table = columns.table
    of_times = columns.of_roles(*TIME_ROLES, *PARTS)
    if layout == "times_by_devices":
        names = [table.names[column] for column in columns.of_matrix() if column not in of_times]
        may_be_links = not columns.options.layout and _share_their_ends(names)
        _refuse(columns, names, "trace.layout: times_by_devices", may_be_links=may_be_links)
        return
    for column in sorted(columns.of_roles("device") or columns.left - of_times):
        names = list(table.cells(column).text.unique())
        is_called_link = bool(LINK.fullmatch(" ".join(words(table.names[column]))))
        may_be_links = "device" not in columns.options.columns and (is_called_link or _share_their_ends(names))
        _refuse(columns, names, f"trace.device_column: {table.label(column)}", may_be_links=may_be_links)


def _share_their_ends(names: Iterable[str]) -> bool:
    """Return whether all names join two different parts, many of which occur on both sides.

    The parts of ``phone-1`` keep to their sides, and racks with numbered places have names such as ``1-1``.
    """
    firsts, seconds = set(), set()
    for name in names:
        parts = JOINED.fullmatch(name)
        if not parts or parts[1] == parts[2]:
            return False
        firsts.add(parts[1])
        seconds.add(parts[2])
    return 2 * len(firsts & seconds) >= max(len(firsts), len(seconds), 1)


def _refuse(columns: Columns, names: list[str], confirmation: str, *, may_be_links: bool) -> None:
    have_arrows = bool(names) and all(map(ARROW.fullmatch, names))
    if have_arrows or may_be_links:
        remedy = "rename them" if have_arrows else f"set {confirmation}"
        raise DataError(
            f"{columns.table.source}: {some(names)} look like the names of links, so this seems to be {LOG_OF_LINKS}. "
            f"If they are devices, {remedy}. Otherwise {RULE}"
        )
