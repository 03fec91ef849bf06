"""Graphs as arrays of edges, (E, 2) int64, each edge once; drawn with networkx, which training does not need.

An edge of an undirected graph is [i, j] with i < j. One of a directed graph is [source, target]: the source sends.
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


def require_connected(draw: Callable[[], "nx.Graph[int]"], description: str, advice: str) -> Edges:
    """The edges of the first connected graph among ``ATTEMPTS`` draws; strongly connected, if they are directed.

    If there is none, raises InputError with the ``description`` of the graph (kind and values) and ``advice``.
    """
    for _ in range(ATTEMPTS):
        graph = draw()
        if nx.is_strongly_connected(graph) if isinstance(graph, nx.DiGraph) else nx.is_connected(graph):
            return edge_array(graph)
    raise InputError(f"topology {description}: none of {ATTEMPTS} random graphs was connected; {advice}")


def erdos_renyi(
    clients: int, rng: np.random.Generator, degree: float, *, directed: bool = False, cycle: bool = False
) -> Edges:
    """A random connected graph in which each edge has the probability degree / (clients - 1); ``cycle``: see its kind.

    Raises InputError if ``degree`` is outside [0, clients - 1] or too small for a connected graph to turn up.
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
