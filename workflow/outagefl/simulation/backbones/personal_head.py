"""A personal head: clients gossip about all layers but the last one that the network declares."""

from collections.abc import Sequence


def private_parameters(names: Sequence[str]) -> list[str]:
    """Return the parameters of the layer that holds the last one."""
    head = names[-1].rpartition(".")[0]
    return [name for name in names if name.rpartition(".")[0] == head]
