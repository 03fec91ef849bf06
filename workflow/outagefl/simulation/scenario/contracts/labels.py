"""The labels of a table's rows and columns, which are lost when it is read as an array."""

import reprlib
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np

from outagefl.errors import InputError


def require_labels_in_order(value: Any) -> None:
    """Raise InputError if a data frame or series is labelled from 0 to n − 1, but in another order.

    Such labels may be the clients' numbers, or be left over from shuffling a table.
    """
    for axis, labels in enumerate(getattr(value, "axes", ())):
        found = list(map(str, labels))
        counted = list(map(str, range(len(found))))
        if found != counted and set(found) == set(counted):
            name = ("rows", "columns")[axis]
            raise InputError(
                f"the {name} are labelled {reprlib.repr(list(labels))}, so they may count by label or by position; "
                f"use .sort_index(axis={axis}, key=lambda labels: labels.astype(int)) or .to_numpy() to say which"
            )


def named_columns(value: Any) -> dict[str, Any]:
    """Return a table's columns by name, or nothing if they have no names.

    Args:
        value: A data frame, a mapping of columns, a structured array, or a list of mappings or named tuples.
    """
    if isinstance(value, list | tuple) and value:
        return _columns_of_records(value)
    if isinstance(value, np.ndarray):
        names = value.dtype.names or ()
    else:
        names = tuple(value if isinstance(value, Mapping) else getattr(value, "columns", ()))
    return {name: value[name] for name in names if isinstance(name, str) and not name.isdecimal()}


def _columns_of_records(rows: Sequence[Any]) -> dict[str, Any]:
    records = []
    for row in rows:
        record = row._asdict() if hasattr(row, "_asdict") else row
        if not isinstance(record, Mapping):
            return {}
        records.append(record)
    return {name: [record.get(name) for record in records] for name in named_columns(records[0])}
