"""Refuses a log of links or contacts, in which a row is about two nodes. Read as one of devices, it would lose one."""

import re
from collections.abc import Iterator
from itertools import chain, product

import numpy as np

from outagefl.data.trace_tables.columns import PARTS, Columns
from outagefl.data.trace_tables.headers import TIME_ROLES
from outagefl.data.trace_tables.link_advice import LOG_OF_LINKS, with_conversion
from outagefl.data.trace_tables.names import is_vague_id, role_of, words
from outagefl.data.trace_tables.states import NO_STATE, looked_up
from outagefl.errors import DataError

Pair = tuple[int, int]  # two columns

# The words for the two ends of a link.
DIRECTED = (
    "src|source|sender|from|tx|transmitter|origin|initiator|caller|local|observer|scanner|ego",
    "dst|dest|destination|target|sink|receiver|recipient|to|rx|responder|callee|remote|observed|scanned|alter",
)
NUMBERED = [("a", "b"), ("1", "2"), ("0", "1"), ("i", "j"), ("u", "v"), ("first", "second"), ("left", "right")]
PEER = "peer|neighbou?r|2"  # beside a column of devices
OTHER = "other|partner|contact|seen|encountered"  # these need a noun, as in other_device, or the names of devices
# Words that may stand beside those. Any other makes the column something else, as in tx_bytes.
OF_NODES = re.compile(
    "id|name|no|idx|index|uuid|addr|address|mac|ip|eui|node|device|dev|host|client|user|person|participant|phone|mote"
    "|sensor|vehicle|agent|station|endpoint|vertex"
)
NO_NAME = r"-[\d.,]+|\d*[.,]\d*[1-9]\d*|\d{1,4}[-/]\d\d?[-/]\d{1,4}([ T].*)?|\d\d?(:\d\d){1,2}"  # measured, or a time
COINCIDENCES = 8  # unrelated columns that should agree in so many rows agree in none less than once in 2,000 tables


def require_no_links(columns: Columns) -> None:
    """Raise DataError if two columns name nodes, unless the options ignore one of them or join both."""
    if columns.options.layout in ("times_by_devices", "devices_by_times"):
        return
    devices = columns.of_roles("device")
    for pair in chain(_named_ends(columns), _peers_of_devices(columns)):
        is_joined = "device" in columns.options.columns and devices.issuperset(pair)
        if not is_joined:
            raise _refusal(columns, *pair)


def _named_ends(columns: Columns) -> Iterator[Pair]:
    """Yield the columns that are named like ``src`` and ``dst``, or ``node_a`` and ``node_b``, and hold nodes."""
    names = columns.table.names
    marks = {column: _mark(names[column]) for column in sorted(columns.left) if not names[column].isdecimal()}
    for patterns in (DIRECTED, *NUMBERED):
        firsts, seconds = (_marked(marks, pattern) for pattern in patterns)
        is_series = patterns is not DIRECTED and not {"3", "c"}.isdisjoint(marks.values())  # node1,node2,node3
        for pair in product(firsts, seconds):
            if not is_series and _are_ends(columns, pair, is_directed=patterns is DIRECTED):
                yield pair


def _marked(marks: dict[int, str], pattern: str) -> list[int]:
    return [column for column, mark in marks.items() if re.fullmatch(pattern, mark)]


def _have_other_roles(columns: Columns, pair: Pair) -> bool:
    """Return whether two columns are the times ``from`` and ``to``, or describe the device in a third."""
    table = columns.table
    devices = columns.of_roles("device")
    for column in devices.difference(pair):  # rows are about that device, unless the column only numbers them
        numbers_rows = is_vague_id(table.names[column]) and table.cells(column).text.is_unique
        if not numbers_rows or "device" in columns.options.columns:
            return True
    may_be_times = not columns.of_roles(*TIME_ROLES).isdisjoint(pair)
    has_other_times = bool(columns.of_roles("time", "start").difference(pair))
    return may_be_times and (bool(devices.difference(pair)) or not has_other_times)


def _are_ends(columns: Columns, pair: Pair, *, is_directed: bool) -> bool:
    table = columns.table
    devices = columns.of_roles("device")
    if _have_other_roles(columns, pair) or not all(_may_be_names(columns, column) for column in pair):
        return False
    first, second = (table.cells(column).text for column in pair)
    if all(_holds_states(columns, column) for column in pair):  # a matrix, unless the nodes are called 0 and 1
        return is_directed and bool(first.str.isdecimal().all() and (first != second).all())
    have_two_values = first.nunique() == 2 and set(first.unique()) == set(second.unique())
    if not is_directed and (have_two_values or (first == second).mean() > 0.3):  # a matrix with states of its own
        return False
    if devices.isdisjoint(pair):
        return not devices or bool(second.isin(first.unique()).any())
    device, other = pair if pair[0] in devices else pair[::-1]
    return not is_directed or not _is_property(columns, device, other)


def _peers_of_devices(columns: Columns) -> Iterator[Pair]:
    """Yield the column of devices with another that is named like ``peer``, or that holds the names of devices."""
    of_times = columns.of_roles(*TIME_ROLES, *PARTS)
    if not of_times:
        return
    names = columns.table.names
    for device in sorted(columns.of_roles("device")):
        for other in sorted(columns.left - of_times - columns.of_roles("state") - {device}):
            if not _may_be_names(columns, other):
                continue
            is_peer = _names_peers(names[other]) and not _holds_states(columns, other)
            if (is_peer and not _is_property(columns, device, other)) or _holds_devices(columns, device, other):
                yield device, other


def _holds_devices(columns: Columns, device: int, other: int) -> bool:
    """Return whether a column's values show that it names other devices, whatever it is called."""
    table = columns.table
    own, others = (table.cells(column).text for column in (device, other))
    if not table.cells(other).sample(100).text.isin(own.unique()).any() or (own == others).any():
        return False
    own_counts, other_counts = own.value_counts(), others.value_counts()
    common = own_counts.index.intersection(other_counts.index)
    if 2 * len(common) < len(other_counts):
        return False
    name = table.names[other]
    role = role_of(name)
    if re.fullmatch("|".join([*DIRECTED, PEER, OTHER]), _mark(name)) and len(other_counts) > 1:
        return True
    if _is_fixed(columns, device, other) or _holds_states(columns, other):
        return False
    if not others.str.fullmatch(r"[\d.]*").all() or (role and role[0] == "device"):
        return True
    # Small numbers may be counts. But those would sometimes equal the device's number.
    expected = np.dot(own_counts[common], other_counts[common]) / len(own)
    return bool(expected >= COINCIDENCES and 2 * len(common) >= len(own_counts))


def _mark(name: str) -> str:
    """Return what a name says besides that it is about nodes, such as ``src`` for ``src_node_id``."""
    told = [word for word in words(name) if not OF_NODES.fullmatch(word)]
    return " ".join(word for word in told if word != "peer" or len(told) == 1)


def _names_peers(name: str) -> bool:
    mark = _mark(name)
    has_noun = not {"device", "node", "user", "id", "mac"}.isdisjoint(words(name))
    return bool(re.fullmatch(PEER, mark) or (has_noun and re.fullmatch(OTHER, mark)))


def _may_be_names(columns: Columns, column: int) -> bool:
    sample = columns.table.cells(column).sample(100)
    return not sample.missing().all() and not sample.match(NO_NAME).any()


def _holds_states(columns: Columns, column: int) -> bool:
    cells = columns.table.cells(column)
    distinct = cells[~cells.text.duplicated().to_numpy()]
    is_state = looked_up(distinct, columns.options) != NO_STATE
    return bool((is_state | distinct.match("[01]")).all())


def _is_fixed(columns: Columns, device: int, other: int) -> bool:
    """Return whether each device has the same value in all its rows."""
    own, others = (columns.table.cells(column).text for column in (device, other))
    return bool(others.groupby(own).nunique().max() == 1)


def _is_property(columns: Columns, device: int, other: int) -> bool:
    """Return whether a column gives each device a second name, or one server that is no device itself."""
    own, others = (columns.table.cells(column).text for column in (device, other))
    names_another = others.isin(own.unique()) & (others != own)
    return _is_fixed(columns, device, other) and not names_another.any()


def _refusal(columns: Columns, first: int, second: int) -> DataError:
    table = columns.table
    if second in columns.of_roles("device") and first not in columns.of_roles("device"):
        first, second = second, first
    one, other = table.label(first), table.label(second)
    problem = (
        f"the columns {table.sample_of(first)} and {table.sample_of(second)} both name nodes, so this is "
        f"{LOG_OF_LINKS}. If each row is only about the first of them, set trace.device_column: {one} and "
        f"trace.ignore_columns: {other}"
    )
    return with_conversion(columns, problem, (first, second))
