"""Model memory: the last model received from an absent neighbour counts like a fresh one (SFG paper, Appendix D).

A run stores one model for each direction of each edge.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

from torch import Tensor

from outagefl.simulation.rules.peer_view import PeerMessage, PeerView


def memory(clients: int, model: Tensor) -> dict[str, Tensor]:
    """Keep the initial model, which stands in for a neighbour until the first contact."""
    return {"initial": model}


def merge_messages(peer: PeerView, messages: list[PeerMessage]) -> Tensor:
    """Average the client's own model with the latest that it has of every neighbour."""
    copies = peer.state.setdefault("copies", {})
    copies.update({message.sender: message["model"] for message in messages})
    # A stored copy weighs as much as the client's own model. So does a message, unless ipw raises its weight.
    own = 1 - sum(message.weight for message in messages)
    weights = dict.fromkeys(peer.neighbours, own) | {message.sender: message.weight for message in messages}
    total = own * peer.model
    for neighbour, weight in weights.items():
        total.add_(copies.get(neighbour, peer.memory["initial"]), alpha=weight)
    return total / (own + sum(weights.values()))
