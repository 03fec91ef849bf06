"""Advice for a source that holds further archives, which no reader unpacks."""

import re
from collections.abc import Iterable

from outagefl.data.notes import format_names

ARCHIVE_NAME = re.compile(r"\.(zip|7z|rar|tgz|tar(\.\w+)?)$", re.IGNORECASE)


def advice_on_archives(names: Iterable[str]) -> list[str]:
    """Return a phrase to add to an error message if some of these files are archives, or else an empty list."""
    found = sorted(filter(ARCHIVE_NAME.search, names))
    return [f"archives within the source are not read, so unpack {format_names(found, 3)} first"] if found else []
