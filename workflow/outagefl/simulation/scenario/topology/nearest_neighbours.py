"""Geometric graph: clients are random points in the unit square, and each is joined to its nearest ones."""

import networkx as nx
import numpy as np

from outagefl.data import checks
from outagefl.simulation.scenario.graphs import Edges, edge_array, random_points

OPTION_SCHEMA = {
    "neighbours": {"type": "integer", "minimum": 1, "description": "number of nearest clients that each one chooses"}
}


def edges(clients: int, rng: np.random.Generator, *, neighbours: int) -> Edges:
    """Draw the graph of the SFG paper (Appendix D).

    Two clients are joined if either chooses the other, so the mean degree is above ``neighbours``. If the graph falls
    apart, its components are joined by their shortest links.

    Raises:
        InputError: There are not that many other clients.
    """
    checks.whole(f"topology.neighbours with {clients} clients", neighbours, 1, clients - 1)
    _, distance = random_points(clients, rng)
    nearest = distance.argsort(axis=1)[:, :neighbours]
    graph: nx.Graph[int] = nx.from_dict_of_lists(dict(enumerate(nearest.tolist())))
    while not nx.is_connected(graph):
        inside = sorted(nx.node_connected_component(graph, 0))
        outside = sorted(set(graph).difference(inside))
        row, column = divmod(int(distance[np.ix_(inside, outside)].argmin()), len(outside))
        graph.add_edge(inside[row], outside[column])
    return edge_array(graph)
