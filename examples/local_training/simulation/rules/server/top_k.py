"""Top-k compression with error feedback (Stich et al., NeurIPS 2018), applied to the updates of FedAvg.

A client sends only the k entries of largest magnitude, and adds the rest to its next update. This is the memory of the
authors' code (epfml/sparsifiedSGD), which applies it to single steps of SGD.
"""

import math

import torch
from torch import Tensor, nn

from outagefl.api import ClientView

OPTION_SCHEMA = {
    "share": {
        "type": "number",
        "exclusiveMinimum": 0,
        "maximum": 1,
        "description": "share of the entries that is sent",
    },
    "feedback": {"type": "boolean", "description": "whether what was not sent joins the next update (true)"},
}


def local_training(module: nn.Module, client: ClientView, *, share: float, feedback: bool = True) -> Tensor:
    """Train as in FedAvg, and return the update with zeros in place of the entries that are not sent."""
    client.fit(module)
    update = client.update(module) + client.state.get("residual", 0)
    largest = update.abs().topk(math.ceil(share * len(update))).indices
    sent = torch.zeros_like(update)
    sent[largest] = update[largest]
    if feedback:
        client.state["residual"] = update - sent
    return sent


def upload_bytes(parameters: int, *, share: float) -> int:
    """Each entry that is sent takes four bytes for its value and four for its index."""
    return 8 * math.ceil(share * parameters)
