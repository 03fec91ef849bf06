"""Draw graphs with NetworkX and convert them to arrays of edges, int64 (E, 2), so that training needs no NetworkX.

Each edge is listed once: as [i, j] with i < j if the graph is undirected, and as [sender, receiver] if it is directed.
"""

from collections.abc import Callable
from math import log

import networkx as nx
import numpy as np
from numpy.typing import NDArray

from outagefl.data import checks
from outagefl.errors import InputError

Edges = NDArray[np.int64]

ATTEMPTS = 200  # random graphs drawn in search of a connected one


def edge_array(graph: "nx.Graph[int]") -> Edges:
    """The edges of a graph, directed or not, whose nodes are numbered from 0."""
    edges = np.array(graph.edges, dtype=np.int64).reshape(-1, 2)
    return np.unique(edges if graph.is_directed() else np.sort(edges, axis=1), axis=0)


def undirected(edges: Edges, clients: int) -> "nx.Graph[int]":
    """The undirected graph that has these edges, with the nodes 0 to ``clients`` - 1."""
    graph: nx.Graph[int] = nx.empty_graph(clients)
    graph.add_edges_from(edges.tolist())
    return graph


def random_points(clients: int, rng: np.random.Generator) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
    """Draw points in the unit square, (clients, 2), and return them with their distances, which are ∞ to oneself."""
    x, y = rng.random((2, clients))
    distance = np.hypot(x[:, None] - x, y[:, None] - y)
    np.fill_diagonal(distance, np.inf)
    return np.column_stack([x, y]), distance


def require_connected(draw: Callable[[], "nx.Graph[int]"], description: str, advice: str) -> Edges:
    """Draw graphs until one is connected, and return its edges. A directed graph must be strongly connected.

    Args:
        draw: Returns a new random graph.
        description: The graph's kind and options, for the error message.
        advice: What the user could change, for the error message.

    Raises:
        InputError: None of ``ATTEMPTS`` graphs was connected.
    """
    for _ in range(ATTEMPTS):
        graph = draw()
        if nx.is_strongly_connected(graph) if isinstance(graph, nx.DiGraph) else nx.is_connected(graph):
            return edge_array(graph)
    raise InputError(f"topology {description}: none of {ATTEMPTS} random graphs was connected; {advice}")


def erdos_renyi(
    clients: int, rng: np.random.Generator, degree: float, *, directed: bool = False, cycle: bool = False
) -> Edges:
    """Draw a connected graph in which each edge has the probability degree / (clients − 1).

    With ``cycle``, the edges of a ring through all clients are added.

    Raises:
        InputError: ``degree`` is outside [0, clients − 1], or so small that no attempt gave a connected graph.
    """
    checks.number(f"topology.degree with {clients} clients", degree, 0, clients - 1)

    def draw() -> "nx.Graph[int]":
        probability = degree / max(clients - 1, 1)
        graph: nx.Graph[int] = nx.fast_gnp_random_graph(clients, probability, seed=rng, directed=directed)
        if cycle and clients > 1:
            nx.add_cycle(graph, range(clients))
        return graph

    return require_connected(
        draw,
        f"{'directed_' * directed}erdos_renyi with {clients} clients and mean degree {degree}",
        f"a graph with a mean degree above ln(clients) = {log(clients):.1f} is usually connected",
    )
