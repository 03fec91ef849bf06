"""How to make a trace of a log of links: in lines of pandas where the log determines it, and otherwise in words."""

import numpy as np
import pandas as pd

from outagefl.data.recipes import unread_form
from outagefl.data.tables.grid import Mask
from outagefl.data.trace import OFFLINE, ONLINE
from outagefl.data.trace_tables.columns import PARTS, Columns
from outagefl.data.trace_tables.headers import TIME_ROLES
from outagefl.data.trace_tables.names import is_index
from outagefl.data.trace_tables.states import looked_up, names_trouble, require_sense
from outagefl.errors import DataError

LOG_OF_LINKS = "a log of links or contacts; a trace says when each device is online, and `links` sets how links fail"
RULE = (
    "each device needs rows of its own, in which it is offline only while all its links are down, also those that the "
    "file leaves out"
)
BOTH_ENDS = "table = pd.concat(links.drop(columns=ends).assign(device=links[end]) for end in ends)"


def with_conversion(columns: Columns, problem: str, ends: tuple[int, int]) -> DataError:
    """Return the error for a log whose two columns ``ends`` name the nodes of each link."""
    table = columns.table
    problem = f"{problem}. Otherwise {RULE}"
    in_words = f"{table.source}: {problem}"
    of_times = columns.of_roles(*TIME_ROLES).difference(ends)
    if columns.options.intervals == "offline" or any(names_trouble(table.names[column]) for column in of_times):
        return DataError(in_words)  # a list of outages lacks the links that never fail
    state = columns.candidates["state"][0] if columns.has_states() and "state" in columns else None
    unclear = _unexplained(columns, ends) if state is None else _of_uncertain_sense(columns, state)
    if unclear:
        return DataError(
            f"{in_words}. To get lines that convert it, say whether a link is up with trace.state_column, trace.online "
            f"and trace.offline, or list {', '.join(map(table.sample_of, unclear))} in trace.ignore_columns"
        )
    if state is None:
        problem += ". The lines below are only right if the rows are contacts, and not outages"
        steps = [BOTH_ENDS]
    else:
        problem += ". Read the converted file without options about states"
        steps = _steps_with_states(columns, ends, state)
    return unread_form(table.source, problem, *_reading(columns, ends), *steps) if steps else DataError(in_words)


def _reading(columns: Columns, ends: tuple[int, int]) -> list[str]:
    table = columns.table
    labels = list(map(table.label, range(len(table.names))))
    header = "" if any(table.names) else f", names={labels}"
    reading = f"links = pd.read_csv(path, sep=None, engine='python', dtype=str{header})"
    return [reading, f"ends = {[labels[end] for end in ends]}"]


def _unexplained(columns: Columns, ends: tuple[int, int]) -> list[int]:
    """Return the columns that may say whether a link is up, in a table without a known column of states."""
    explained = columns.of_roles("device", "zone", "unit", "start date", "end date", *TIME_ROLES, *PARTS)
    others = columns.left.difference(explained, ends)
    return [column for column in sorted(others) if not is_index(columns.table.label(column))]


def _of_uncertain_sense(columns: Columns, state: int) -> list[int]:
    """Return the column of states, unless each of its values is known to mean up or down."""
    table = columns.table
    cells = table.cells(state)
    try:
        require_sense(table, cells, columns.options, table.names[state])
    except DataError:
        return [state]
    found = looked_up(cells, columns.options, table.names[state])
    return [] if np.isin(found, (ONLINE, OFFLINE)).all() else [state]


def _steps_with_states(columns: Columns, ends: tuple[int, int], state: int) -> list[str]:
    """Return the lines for a log with a column of states, or none if it does not say when all its links are up."""
    table = columns.table
    cells = table.cells(state)
    is_up = looked_up(cells, columns.options, table.names[state]) == ONLINE
    if not is_up.any():
        return []
    marking = f"is_up = links.pop({table.label(state)!r}).isin({list(cells.text[is_up].unique())})"
    if columns.of_roles("end", "duration").difference(ends):
        return [marking, "links = links[is_up]", BOTH_ENDS]
    if "time" not in columns or columns.of_roles("zone", "unit", *PARTS):
        return []
    time = columns.candidates["time"][0]
    if _begins_with_failure(columns, ends, time, is_up):
        return []
    parse = "to_numeric" if table.cells(time).match(r"[\d.]+").all() else "to_datetime"
    return [
        marking,
        f"links = links.assign(up=is_up.astype(float), when=pd.{parse}(links[{table.label(time)!r}]))",
        "held = links.pivot_table('up', ends, 'when', 'last').ffill(axis=1).fillna(0)",
        "any_up = pd.concat([held.droplevel(0), held.droplevel(1)]).groupby(level=0).max()  # online while any is up",
        f"table = any_up.rename_axis(index='device', columns={table.label(time)!r}).stack().reset_index(name='online')",
    ]


def _begins_with_failure(columns: Columns, ends: tuple[int, int], time: int, is_up: Mask) -> bool:
    """Return whether some link first occurs when it goes down, so that it was up at times without a row."""
    table = columns.table
    links = pd.DataFrame({end: table.cells(end).text for end in ends})
    is_first = ~links.duplicated().to_numpy()
    times = table.cells(time).text.to_numpy()
    return bool((is_first & ~is_up & (times != times[0])).any())
