"""Divide a graph into communities. Each public function is one kind.

It takes the edges of a connected undirected graph, the number of clients, a generator and its options. It returns each
client's community, counted from 0, as int64 (clients,).
"""

import networkx as nx
import numpy as np
from numpy.typing import NDArray

from outagefl.data import checks
from outagefl.errors import InputError
from outagefl.simulation.scenario.graphs import ATTEMPTS, Edges, random_points, undirected


def fluid(edges: Edges, clients: int, rng: np.random.Generator, *, count: int) -> NDArray[np.int64]:
    """Connected regions of similar size (fluid communities, Parés et al. 2017).

    Each of the ``count`` communities spreads from a random client. Their sizes are similar even on a complete graph,
    whereas maximising modularity can put almost all clients into one community. The division is redrawn until every
    community is connected. Communities are numbered in the order of their lowest client.

    Raises:
        InputError: ``count`` exceeds the number of clients, or no attempt gave connected communities.
    """
    checks.whole(f"availability.communities.count with {clients} clients", count, 1, clients)
    graph = undirected(edges, clients)
    for _ in range(ATTEMPTS):
        communities = list(nx.community.asyn_fluidc(graph, count, seed=int(rng.integers(1 << 32))))
        if all(nx.is_connected(graph.subgraph(community)) for community in communities):
            community_of = np.empty(clients, dtype=np.int64)
            for number, community in enumerate(sorted(communities, key=min)):
                community_of[list(community)] = number
            return community_of
    raise InputError(
        f"availability.communities.count: {count}: none of {ATTEMPTS} attempts divided the {clients} clients into "
        "connected communities; use fewer communities"
    )


def k_means(edges: Edges, clients: int, rng: np.random.Generator, *, count: int) -> NDArray[np.int64]:
    """Clusters of the points of the graph ``nearest_neighbours`` (k-means, the best of ten starts).

    A graph's file holds only its edges. So ``rng`` must be the graph's generator, from which the points are drawn
    again. Communities are numbered in the order of their lowest client.

    Raises:
        InputError: ``count`` exceeds the number of clients, or the graph was not made from these points.
    """
    from sklearn.cluster import KMeans  # noqa: PLC0415 (it takes a second)

    checks.whole(f"availability.communities.count with {clients} clients", count, 1, clients)
    points, distance = random_points(clients, rng)
    graph = undirected(edges, clients)
    if not all(graph.has_edge(client, nearest) for client, nearest in enumerate(distance.argmin(axis=1))):
        raise InputError(
            "availability.communities.kind: 'k_means' needs a graph of points; expected the topology "
            "nearest_neighbours, or communities of the kind fluid"
        )
    labels = KMeans(count, n_init=10, random_state=int(rng.integers(1 << 32))).fit_predict(points).tolist()
    order = list(dict.fromkeys(labels))
    return np.array([order.index(label) for label in labels], dtype=np.int64)
