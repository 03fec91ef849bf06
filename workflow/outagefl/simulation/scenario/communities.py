"""Communities of a graph. Every function is a kind and returns the community of each client, from 0, int64 (clients,).

Its arguments are the edges of a connected undirected graph, the number of clients, a generator, and the kind's options.
"""

import networkx as nx
import numpy as np
from numpy.typing import NDArray

from outagefl.data import checks
from outagefl.errors import InputError
from outagefl.simulation.scenario.graphs import ATTEMPTS, Edges, undirected


def fluid(edges: Edges, clients: int, rng: np.random.Generator, *, count: int) -> NDArray[np.int64]:
    """Divide the graph into regions of similar size, numbered in the order of their first clients.

    Exactly ``count`` communities, each connected, after Parés et al. (2017): each starts at a random client and spreads
    to where it is densest. Unlike those of greatest modularity, which can be chains of single clients beside one that
    holds the rest, they have similar sizes, on a complete graph too. A division that leaves a community in pieces is
    drawn again.

    Raises InputError if ``count`` is above the number of clients or no division into connected communities turns up.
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
