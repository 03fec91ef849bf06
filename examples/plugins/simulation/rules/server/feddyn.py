"""FedDyn (Acar et al., ICLR 2021), a server rule with a memory and a term in the clients' gradients."""

import torch

from outagefl.api import fedavg_active


def memory(clients, model, *, alpha):
    return {"client_gradients": model.new_zeros(clients, len(model)), "h": torch.zeros_like(model)}


def gradient_term(model, start, client, memory, *, alpha):
    return alpha * (model - start) - memory["client_gradients"][client]


def step(view, memory, *, alpha):
    if not len(view.innovations):
        return view.model
    memory["client_gradients"][torch.from_numpy(view.clients)] += alpha * view.innovations
    memory["h"] += alpha * view.innovations.sum(dim=0) / len(view.available)
    return fedavg_active.step(view, {}) - memory["h"] / alpha
