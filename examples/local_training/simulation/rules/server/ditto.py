"""Ditto (Li et al., ICML 2021): beside FedAvg, each client trains a personal model that is pulled to the global one.

As in the authors' code (litian96/ditto), both models take their steps on the same batches, and the server takes the
plain mean of the updates. There a personal model starts as the initial model. Here it starts as the first global model
that its client receives, and until then the client is evaluated with the global model.
"""

from copy import deepcopy

from torch import Tensor, nn

from outagefl.api import ClientView

OPTION_SCHEMA = {"pull": {"type": "number", "minimum": 0, "description": "the paper's λ; 0 is local training alone"}}


def local_training(module: nn.Module, client: ClientView, *, pull: float) -> Tensor:
    """Train the personal model v on F(v) + λ/2 · ‖v − w‖², and then the received model w on F(w)."""
    received = [parameter.detach() for parameter in module.parameters()]

    def pulled_loss(personal: nn.Module, x: Tensor, y: Tensor) -> Tensor:
        distance = sum((v - w).square().sum() for v, w in zip(personal.parameters(), received, strict=True))
        return client.loss(personal, x, y) + pull / 2 * distance

    personal = personal_model(deepcopy(module), client)
    client.fit(personal, pulled_loss)
    client.state["personal"] = personal.state_dict()

    client.fit(module)
    return client.update(module)


def personal_model(module: nn.Module, client: ClientView) -> nn.Module:
    """Return the client's personal model, or the global one if it has none yet."""
    if "personal" in client.state:
        module.load_state_dict(client.state["personal"])
    return module
