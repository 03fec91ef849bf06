"""Relative variance: a candidate counts less the further it has been from the client's previous mixed model.

This is the combiner of Zhao et al. (2012), as Appendix D of the SFG paper states it. It uses no ages.

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

import torch
from torch import Tensor

from outagefl.simulation.rules.peer_view import PeerMessage, PeerView

LEAST_VARIANCE = 1e-12  # an untrained model is at the distance 0 from the initial one

OPTION_SCHEMA = {
    "forgetting": {
        "type": "number",
        "exclusiveMinimum": 0,
        "maximum": 1,
        "description": "the paper's ν: weight of the latest squared distance in a candidate's variance",
    }
}


def memory(clients: int, model: Tensor) -> dict[str, Tensor]:
    """Keep the initial model, which is every client's previous mixed model at first."""
    return {"initial": model}


def merge_messages(peer: PeerView, messages: list[PeerMessage], *, forgetting: float) -> Tensor:
    """Weight each candidate by 1 / v, with v ← (1 − ν) v + ν ‖x − previous‖². A variance starts at its first value."""
    previous = peer.state.get("mixed", peer.memory["initial"])
    variances = peer.state.setdefault("variances", {})
    # These weights are equal, unless ipw changes them.
    candidates = [(message.sender, message.weight, message["model"]) for message in messages]
    candidates.append((peer.index, 1 - sum(message.weight for message in messages), peer.model))
    scores = []
    for sender, weight, model in candidates:
        distance = float((model - previous).double().square().sum())  # float32 would overflow before the models do
        variances[sender] = (1 - forgetting) * variances.get(sender, distance) + forgetting * distance
        scores.append(weight / max(variances[sender], LEAST_VARIANCE))
    mixed = peer.state["mixed"] = torch.zeros_like(peer.model)
    for score, (_, _, model) in zip(scores, candidates, strict=True):
        mixed.add_(model, alpha=score / sum(scores))
    return mixed
