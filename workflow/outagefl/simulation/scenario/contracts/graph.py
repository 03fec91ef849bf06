"""The contract of a topology: an array (edges, 2) in which each link between two different clients occurs once."""

from collections.abc import Iterator, Mapping, Set, ValuesView
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.errors import InputError
from outagefl.simulation.scenario.contracts.labels import named_columns, require_labels_in_order
from outagefl.simulation.scenario.contracts.neighbours import (
    IF_NEIGHBOURS,
    are_neighbour_lists,
    require_link,
    rows_of_mapping,
)
from outagefl.simulation.scenario.contracts.values import listed, numbers, whole_numbers

Edges = NDArray[np.int64]

EXPECTED = "pairs of client numbers (edges, 2), an adjacency matrix or a NetworkX graph"
IF_DIRECTED = "for a directed graph, set DIRECTED = True in its file and use the engine events"
NAMED_ENDS = (("sender", "receiver"), ("source", "target"), ("src", "dst"), ("from", "to"))


def as_edges(value: Any, clients: int, *, is_directed: bool) -> Edges:
    """Return a graph's edges in the order in which they first occur.

    An edge that is listed again is dropped, since each copy would fail on its own. In an undirected graph, [j, i] is
    the same edge as [i, j]. Loops are dropped too: a client always has its own model.

    Args:
        value: Pairs of client numbers as rows or as columns, an adjacency matrix, a mapping from clients to their
            neighbours or to the rows of that matrix, or a NetworkX graph.
        clients: The number of clients.
        is_directed: Whether the component declares its graph as directed.
    """
    if hasattr(value, "is_directed") and hasattr(value, "adjacency"):
        array = numbers(_pairs_of_networkx(value, is_directed=is_directed), EXPECTED)
    elif _maps_clients(value):
        array = numbers(rows_of_mapping(value, clients), EXPECTED)
    else:
        array = _array_of_rows(_by_labels(value, clients, is_directed=is_directed), clients)
    pairs = whole_numbers(_pairs_in(array, clients, is_directed=is_directed), "clients")
    _require_clients(pairs, clients)
    edges: Edges = pairs[pairs[:, 0] != pairs[:, 1]]
    ends = edges if is_directed else np.sort(edges, axis=1)
    _, first = np.unique(ends[:, 0] * clients + ends[:, 1], return_index=True)
    edges = edges.take(np.sort(first), axis=0)
    if are_neighbour_lists(edges, clients):  # by chance, and the stored edges must pass this contract again
        before_client_0 = np.flatnonzero(edges.min(axis=1) == 0)[0]
        return np.roll(edges, -before_client_0, axis=0)
    return edges


def _pairs_of_networkx(graph: Any, *, is_directed: bool) -> list[Any]:
    for source, target, weight in graph.edges(data="weight"):
        require_link(source, target, weight)
    if is_directed:
        return list(graph.to_directed().edges())
    for source, target in graph.edges():
        if not graph.has_edge(target, source):
            raise InputError(f"expected an undirected graph, found {source} → {target} in one direction; {IF_DIRECTED}")
    return list(graph.edges())


def _maps_clients(value: Any) -> bool:
    is_mapping = isinstance(value, Mapping) and not isinstance(value, Set)  # NetworkX's view of the edges is both
    return is_mapping and all(map(np.iterable, value.values()))


def _by_labels(value: Any, clients: int, *, is_directed: bool) -> Any:
    """Return a table of directed edges with the senders first. Raises InputError if labels leave the order open."""
    if clients > 2 and getattr(value, "shape", None) == (clients, clients):
        require_labels_in_order(value)
        rows, columns = (list(labels) for labels in getattr(value, "axes", ((), ())))
        if rows != columns and set(rows) == set(columns):
            raise InputError("the matrix has its rows and columns in different orders; return matrix[matrix.index]")
        return value
    named = named_columns(value)
    if len(named) != 2 or not is_directed:
        return value
    for ends in NAMED_ENDS:
        if named.keys() == set(ends):
            return list(zip(*(named[end] for end in ends), strict=True))
    raise InputError(f"either of the columns {' and '.join(named)} may hold the senders; name them sender and receiver")


def _array_of_rows(value: Any, clients: int) -> NDArray[Any]:
    """Return pairs or a matrix as an array. Raises InputError if the rows may be each client's neighbours."""
    rows = _as_rows(value)
    if not are_neighbour_lists(rows, clients):  # which may differ in length
        rows = numbers(rows, EXPECTED)
    if are_neighbour_lists(rows, clients):
        are_pairs = all(len(row) == 2 for row in rows)
        otherwise = "; if the rows are edges, list one of client 0 first" if are_pairs else ""
        raise InputError(f"expected {EXPECTED}, found what may be lists of neighbours; {IF_NEIGHBOURS}{otherwise}")
    return np.asarray(rows)


def _as_rows(value: Any) -> Any:
    """Return a collection of pairs as a list."""
    if isinstance(value, set | frozenset):
        value = listed(value)
    if isinstance(value, list | tuple | Set | Iterator | ValuesView):
        return [listed(pair) for pair in value]
    return value


def _pairs_in(array: NDArray[Any], clients: int, *, is_directed: bool) -> NDArray[Any]:
    """Return the pairs, (pairs, 2), that an array of any accepted shape stands for."""
    if array.size == 0 or array.shape == (2,):  # np.loadtxt returns a file's only edge in the second form
        return array.reshape(-1, 2)
    if array.ndim == 2 and array.shape[1] == 2 and array.dtype != bool:
        return array
    if array.shape == (clients, clients):
        return _pairs_of_matrix(array, is_directed=is_directed)
    if array.ndim == 2 and len(array) == 2:  # as from np.nonzero, or PyTorch Geometric's edge_index
        return array.T
    advice = f"; {IF_NEIGHBOURS}" if array.ndim == 2 and len(array) == clients else ""
    if array.shape[1:] == (3,):
        advice += "; if each row is an edge, leave out the column of weights and the rows that are no links"
    raise InputError(f"expected {EXPECTED} for {clients} clients, found the shape {array.shape}{advice}")


def _pairs_of_matrix(matrix: NDArray[Any], *, is_directed: bool) -> Edges:
    weights = matrix[(matrix != 0) & (matrix != 1)]
    if len(weights):
        raise InputError(
            f"expected 0 or 1 in an adjacency matrix, found {weights[0]:g}; the rule sets the mixing weights, so "
            "return matrix > 0"
        )
    if np.array_equal(matrix, matrix.T):
        return np.argwhere(matrix)
    if is_directed:
        raise InputError(
            "the rows of a directed graph's matrix may be senders or receivers; expected pairs [sender, receiver], "
            "such as np.argwhere(matrix) if the rows are senders"
        )
    if np.triu(matrix, 1).any() and np.tril(matrix, -1).any():
        raise InputError(f"expected a symmetric or triangular adjacency matrix, found neither; {IF_DIRECTED}")
    return np.argwhere(matrix)


def _require_clients(pairs: Edges, clients: int) -> None:
    is_outside = ((pairs < 0) | (pairs >= clients)).any(axis=1)
    if is_outside.any():
        counts_from_one = pairs.min() == 1 and pairs.max() == clients
        advice = "; if the nodes are counted from 1, subtract 1" if counts_from_one else ""
        found = pairs[is_outside][0].tolist()
        raise InputError(f"found the edge {found}, expected clients from 0 to {clients - 1}{advice}")
