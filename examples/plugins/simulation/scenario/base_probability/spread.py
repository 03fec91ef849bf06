"""Give each client a random probability of being online."""

from outagefl.api import generator


def probabilities(clients, partition, seed):
    return generator(seed, "spread").uniform(0.1, 0.9, clients)
