"""Update amplification: DFedAvg in which a returning client scales up its local update (SFG paper, Appendix D).

@misc{wang2026discount,
  author = {Qiyuan Wang and Ke Xiao and Christos Anagnostopoulos},
  title = {Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client
    Outages},
  howpublished = {arXiv:2610.28545},
  year = {2026},
}
"""

from torch import Tensor, nn

from outagefl.simulation.local.client_view import ClientView

OPTION_SCHEMA = {
    "cap": {"type": "number", "minimum": 0, "description": "largest number of missed rounds that amplify an update"}
}


def local_training(module: nn.Module, client: ClientView, *, cap: float) -> Tensor:
    """Train as usual, and multiply the update by 1 + min(τ, cap) after τ rounds without training."""
    age: int = client.round - client.state.get("next_round", 0)
    client.state["next_round"] = client.round + 1
    client.fit(module)
    return (1 + min(age, cap)) * client.update(module)
