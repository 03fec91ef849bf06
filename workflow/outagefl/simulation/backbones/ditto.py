"""Ditto: each client also trains a personal model, which is pulled towards the shared one and is evaluated.

Both models take their steps on the same batches. A personal model starts as the first model that its client trains.

@inproceedings{li2021ditto,
  author = {Tian Li and Shengyuan Hu and Ahmad Beirami and Virginia Smith},
  title = {Ditto: Fair and Robust Federated Learning Through Personalization},
  booktitle = {International Conference on Machine Learning},
  year = {2021},
}
"""

from torch import Tensor, nn

from outagefl.simulation.local.client_view import ClientView
from outagefl.simulation.training.network_copy import copy_network

OPTION_SCHEMA = {"pull": {"type": "number", "minimum": 0, "description": "the paper's λ; 0 is local training alone"}}


def local_training(module: nn.Module, client: ClientView, *, pull: float) -> Tensor:
    """Train the personal model v on F(v) + λ/2 · ‖v − w‖², and then the received model w on F(w)."""
    received = [parameter.detach() for parameter in module.parameters()]

    def pulled_loss(personal: nn.Module, x: Tensor, y: Tensor) -> Tensor:
        distance = sum((v - w).square().sum() for v, w in zip(personal.parameters(), received, strict=True))
        return client.loss(personal, x, y) + pull / 2 * distance

    personal = personal_model(copy_network(module), client)
    client.fit(personal, pulled_loss)
    client.state["personal"] = personal.state_dict()

    client.fit(module)
    return client.update(module)


def personal_model(module: nn.Module, client: ClientView) -> nn.Module:
    """Return the client's personal model, or the shared one if it has none yet."""
    if "personal" in client.state:
        module.load_state_dict(client.state["personal"])
    return module
