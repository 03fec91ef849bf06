"""The reference back end: torch's autograd and optimisers, one client after the other, for any network and device."""

from collections.abc import Sequence

import torch
from torch import Tensor
from torch.nn.functional import cross_entropy

from outagefl.simulation.training.backends.interface import Backend, Ids, Pixels, Setup, Work
from outagefl.simulation.training.precision import forward, products


class Autograd(Backend):
    """Copies each client's model into the network, and back after its round."""

    name = "autograd"
    stacks = False

    def __init__(self, setup: Setup) -> None:
        self._setup = setup

    def train(self, work: Sequence[Work]) -> list[float]:
        """See ``Backend``."""
        with products(self._setup.options.precision):
            for one in work:
                self._train_client(one)
        return sums_of(work)

    def measure(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids) -> Tensor:
        """See ``Backend``."""
        setup = self._setup
        setup.network.module.eval()
        totals = torch.zeros(len(rows), 2, dtype=torch.float64, device=setup.load.device)
        with torch.inference_mode(), products(setup.options.precision):
            for start in range(0, len(chosen), setup.at_once):
                batch = chosen[start : start + setup.at_once]
                images = setup.load.plain(x, batch)  # once for all models
                labels = setup.load.labels(y, batch)
                for row, total in zip(rows, totals, strict=True):
                    setup.network.state.copy_(row)
                    logits = setup.network.module(images)
                    total[0] += (logits.argmax(dim=1) == labels).sum()
                    total[1] += cross_entropy(logits, labels, reduction="sum")
        return totals / len(chosen)

    def _train_client(self, one: Work) -> None:
        setup = self._setup
        network = setup.network
        whole = [*setup.feed.loaded(one.portion.batches, one.portion.moves), *setup.dropout.masks([one.draws()])]
        batches = zip(*(part.split(one.portion.sizes) for part in whole), strict=True)
        network.state.copy_(one.row)
        for done, (x, y, *masks) in enumerate(batches, one.steps_done):
            self._backpropagate(x, y, masks)
            adjust(network.gradient[None], network.state[None], [one], setup.options.clip_norm)
            setup.optimiser.step([network.trained], [network.gradient], [one.state], one.step_size, [done])
        one.row.copy_(network.state)

    def _backpropagate(self, x: Tensor, y: Tensor, masks: Sequence[Tensor]) -> None:
        """Write the gradient of a batch into that of the network."""
        network = self._setup.network
        network.gradient.zero_()  # of parameters that do not learn
        network.module.train()
        with self._setup.dropout.using(masks):
            with forward(self._setup.numbers, self._setup.load.device):
                logits = network.module(x)
            learned = network.module.parameters()
            into = {each: each.grad for each in learned if each.requires_grad and each.grad is not None}
            found = torch.autograd.grad(cross_entropy(logits.float(), y), [*into], materialize_grads=True)
        torch._foreach_copy_([*into.values()], found)  # ``backward`` would add them up one by one


def sums_of(work: Sequence[Work]) -> list[float]:
    """The sum of each client's model, fetched from the device at once."""
    return torch.stack([one.row.sum() for one in work]).tolist() if work else []


def adjust(gradients: Tensor, models: Tensor, work: Sequence[Work], clip_norm: float | None) -> None:
    """Clip the gradients (k, p) of the ``models`` (k, d), and add the method's terms, if it has any."""
    if clip_norm is not None:
        norms = torch.linalg.vector_norm(gradients, dim=1, keepdim=True)
        gradients.mul_((clip_norm / norms).clamp(max=1))
    for place, one in enumerate(work):
        if one.term is not None:
            gradients[place].add_(one.term(models[place])[: gradients.shape[1]])
