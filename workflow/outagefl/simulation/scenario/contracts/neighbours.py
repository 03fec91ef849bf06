"""Graphs that are given client by client: mappings to neighbours, and lists that may be mistaken for edges."""

import math
from collections.abc import Mapping, Set
from numbers import Real
from typing import Any

import numpy as np

from outagefl.errors import InputError
from outagefl.simulation.scenario.contracts.labels import require_labels_in_order
from outagefl.simulation.scenario.contracts.values import listed, numbers, require_no_strings

IF_NEIGHBOURS = "if row i lists the neighbours of client i, return dict(enumerate(rows))"


def rows_of_mapping(graph: Mapping[Any, Any], clients: int) -> Any:
    """Return the pairs of a mapping from clients to their neighbours, or the matrix of one to adjacency rows."""
    expected = f"the clients 0 to {clients - 1} as keys"
    require_no_strings(graph, expected)
    for key in graph:
        if np.ndim(key):
            raise InputError(f"expected {expected}, found {key!r}; if the keys are edges, return a list of them")
    if graph and all(_is_adjacency_row(row, clients) for row in graph.values()):
        if set(graph) != set(range(clients)):
            raise InputError(f"expected {expected} of the rows of an adjacency matrix, found {len(graph)} other keys")
        for row in graph.values():
            require_labels_in_order(row)
        return np.array([graph[client] for client in range(clients)])
    for client, neighbours in graph.items():
        for other, weight in neighbours.items() if isinstance(neighbours, Mapping) else ():
            require_link(client, other, weight.get("weight") if isinstance(weight, Mapping) else weight)
    return [(client, other) for client, neighbours in graph.items() for other in listed(neighbours)]


def _is_adjacency_row(row: Any, clients: int) -> bool:
    """Return whether a row has an entry for every client, and does not simply name them all."""
    if isinstance(row, Mapping | Set) or not hasattr(row, "__len__") or len(row) != clients:
        return False
    entries = numbers(row, "client numbers or a row of an adjacency matrix")
    return entries.dtype == bool or not np.array_equal(np.sort(entries), np.arange(clients))


def require_link(source: Any, target: Any, weight: Any) -> None:
    """Raise InputError if a weight may stand for a missing link. As a delay or loss rate, 0 would describe a link."""
    if hasattr(weight, "item") and np.ndim(weight) == 0:
        weight = weight.item()
    if source != target and isinstance(weight, Real) and (weight == 0 or not math.isfinite(weight)):
        raise InputError(
            f"the edge [{source}, {target}] has the weight {weight}, so it may or may not be a link; the rule sets the "
            "mixing weights, so return only the pairs that are linked, without weights"
        )


def are_neighbour_lists(rows: Any, clients: int) -> bool:
    """Return whether there is a row for each client, and row i names j exactly if row j names i.

    Rows of two are also edges. They only count if none has its own number, and if the edges would be another graph.
    """
    if not isinstance(rows, list | np.ndarray) or getattr(rows, "ndim", 2) != 2 or len(rows) != clients:
        return False
    named = []
    for row in rows:
        entries = row.tolist() if hasattr(row, "tolist") else row
        is_flat = isinstance(entries, list | tuple) and all(isinstance(entry, Real) for entry in entries)
        if not is_flat or len(set(entries)) < len(entries):
            return False
        named.append(entries)
    links = {(client, other) for client, others in enumerate(named) for other in others}
    if not links or any((other, client) not in links for client, other in links):
        return False
    if any(len(others) != 2 for others in named):
        return clients > 2  # two rows are the two ends of edges
    has_own_number = any(client == other for client, other in links)
    return not has_own_number and set(map(frozenset, links)) != set(map(frozenset, named))
