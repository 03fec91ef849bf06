"""The words and numbers by which tables say that a device is online or offline."""

import re
from contextlib import suppress

import numpy as np
import pandas as pd

from outagefl.data.tables.cells import MISSING, Cells, plain
from outagefl.data.tables.table import Table
from outagefl.data.trace import OFFLINE, ONLINE, UNKNOWN, States
from outagefl.data.trace_tables.names import OUTAGE, words
from outagefl.data.trace_tables.options import Options, Value
from outagefl.errors import InputError

NO_STATE = 2
# Online, then offline. Truth values answer the name of their column; the other words speak for themselves.
TRUTH = "1/0 true/false t/f yes/no y/n on/off wahr/falsch vrai/faux ja/nein start/end begin/stop"
SURE = "online/offline available/unavailable uptime/downtime"
OTHERS = (
    "up/down connected/disconnected connect/disconnect active/inactive reachable/unreachable alive/dead "
    "join/leave joined/left login/logout present/absent"
)


def _meanings(pairs: str) -> dict[str, int]:
    return {
        word: state for pair in pairs.split() for word, state in zip(pair.split("/"), (ONLINE, OFFLINE), strict=True)
    }


def states(cells: Cells, options: Options, column: str = "") -> States:
    """The states in the cells of a ``column``, or of a matrix; DataError for a cell that holds none."""
    found = looked_up(cells, options, column)
    advice = "list the values that mean each in trace.online and trace.offline, or use trace.ignore_columns"
    cells.refuse(found == NO_STATE, f"is neither online nor offline; {advice}")
    return found


def of_column(table: Table, column: int, options: Options) -> States:
    """The states in a column, with a note of which values were taken for which."""
    cells = table.cells(column)
    found = states(cells, options, table.names[column])
    told = [
        f"{len(text):,} {name} ({', '.join(map(repr, text.unique()[:4]))})"
        for name, state in {"online": ONLINE, "offline": OFFLINE, "unknown": UNKNOWN}.items()
        if len(text := cells.text[found == state])
    ]
    table.notes.append(f"rows by the column {table.label(column)!r}: {', '.join(told)}")
    return found


def looked_up(cells: Cells, options: Options, column: str = "") -> States:
    """As ``states``, with NO_STATE in place of the error."""
    meanings = _meanings(TRUTH)
    if is_of_outages(column):
        meanings = {word: ONLINE + OFFLINE - state for word, state in meanings.items()}
    meanings |= _meanings(f"{SURE} {OTHERS}")
    meanings |= dict.fromkeys([*map(_word, MISSING), "unknown", "?"], UNKNOWN)
    online = {word for value in options.online for word in _spellings(value)}
    offline = {word for value in options.offline for word in _spellings(value)}
    if both := online & offline:
        raise InputError(f"trace.online: {min(both)!r} is in trace.offline, too; expected it in one of them")
    meanings |= dict.fromkeys(online, ONLINE) | dict.fromkeys(offline, OFFLINE)
    codes, values = pd.factorize(cells.text)
    return np.array([meanings.get(_word(value), NO_STATE) for value in values], dtype=np.int8)[codes]


def speaks_of_availability(cells: Cells) -> bool:
    """Whether most cells say online, offline or the like in so many words."""
    return bool(cells.text.str.lower().isin(list(_meanings(SURE))).mean() > 0.5)


def is_of_outages(column: str) -> bool:
    """Whether the name of a column says that it is about being offline."""
    told = words(column)
    if "not" in told:
        return not is_of_outages(" ".join(word for word in told if word != "not"))
    return any(re.fullmatch(OUTAGE, word) for word in told) and not {"online", "up"}.intersection(told)


def _spellings(value: Value) -> list[str]:
    if isinstance(value, bool):
        return ["true", "yes", "on"] if value else ["false", "no", "off"]
    return [_word(str(value))]


def _word(text: str) -> str:
    word = plain(text).casefold().rstrip(".")
    with suppress(ValueError):
        return f"{float(word.replace(',', '.')):g}"
    return word
