"""FedSWE (Xiang et al., JMLR 2026): scales each update by the rounds since its client was last available.

This is Algorithm 1 of the paper. With k = 0 it is FedAWE (Xiang et al., NeurIPS 2024).

@article{xiang2026resilience,
  author = {Ming Xiang and Stratis Ioannidis and Edmund Yeh and Carlee Joe-Wong and Lili Su},
  title = {Resilience Beyond Stationary Client Unavailability: Unlocking Efficient and Unbiased Federated
    Learning},
  journal = {Journal of Machine Learning Research},
  volume = {27},
  number = {173},
  pages = {1--73},
  year = {2026},
}

@inproceedings{xiang2024efficient,
  author = {Ming Xiang and Stratis Ioannidis and Edmund Yeh and Carlee Joe-Wong and Lili Su},
  title = {Efficient Federated Learning against Heterogeneous and Non-Stationary Client Unavailability},
  booktitle = {Advances in Neural Information Processing Systems},
  year = {2024},
}
"""

import numpy as np
import torch
from torch import Tensor

from outagefl.simulation.rules.server_round import CLIENT_MODELS, Memory, ServerRound, combine

OPTION_SCHEMA = {
    "k": {
        "type": "number",
        "minimum": 0,
        "description": "weight of the current global model, as a number of virtual clients",
    },
    "innovation_clip": {
        "anyOf": [{"exclusiveMinimum": 0, "type": "number"}, {"type": "null"}],
        "description": "largest norm of the mean innovation, or null for no limit",
    },
}


def memory(clients: int, model: Tensor, *, k: float, innovation_clip: float | None) -> Memory:
    """The clients' own models x_i, (m, d), and the round each was last available in, (m,), −1 for never."""
    return {CLIENT_MODELS: model.repeat(clients, 1), "last": torch.full((clients,), -1, dtype=torch.int64)}


def step(view: ServerRound, memory: Memory, *, k: float, innovation_clip: float | None) -> Tensor:
    """Step x ← (Σ_{i∈A} x_i† + k x) / (|A| + k) with x_i† = x_i − η_g (t − τ_i) G_i; only A receives the new x.

    Clients start from their own models x_i. The factor t − τ_i is the number of rounds since client i was last
    available, which makes up for the local steps that it missed. ``k`` is the weight of the current global model, for
    which the paper recommends m. A round without updates changes nothing.

    ``innovation_clip`` limits the norm of the mean scaled update before η_g is applied. The released code uses 0.5,
    whereas Algorithm 1 has no limit (None).
    """
    present, clients = len(view.innovations), torch.from_numpy(view.clients)
    if not present:
        return view.model
    last = memory["last"]
    echo = (view.number - last[clients]).double().numpy()
    innovation = combine(view.innovations, echo / present)
    if innovation_clip is not None:
        innovation *= min(1.0, innovation_clip / max(float(innovation.norm()), 1e-12))
    fresh = combine(view.starts, np.full(present, 1 / present)) - view.learning_rate * innovation
    model = view.model + present / (present + k) * (fresh - view.model)
    memory[CLIENT_MODELS][clients] = model
    last[clients] = view.number
    return model
