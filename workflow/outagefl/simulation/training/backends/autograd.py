"""The reference back end: torch's autograd and optimisers, one client after the other, for any network and device."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, nullcontext

import torch
from torch import Tensor, nn
from torch.nn.functional import cross_entropy
from torch.nn.modules.batchnorm import _BatchNorm

from outagefl.data.global_random import seeded
from outagefl.simulation.training.backends.interface import Backend, Ids, Pixels, Setup, Work
from outagefl.simulation.training.network import FlatNetwork, logits_of, parts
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
        totals = torch.zeros(len(rows), 2, dtype=torch.float64, device=self._setup.load.device)
        # Not inference mode: a layer may keep a tensor that it makes here, and use it in training.
        with torch.no_grad(), products(self._setup.options.precision):
            for place, logits, labels in self._predictions(rows, x, y, chosen):
                totals[place, 0] += (logits.argmax(dim=1) == labels).sum()
                totals[place, 1] += cross_entropy(logits, labels, reduction="sum")
        return totals / len(chosen)

    def measure_samples(self, row: Tensor, x: Pixels, y: Ids, chosen: Ids) -> Tensor:
        """Return for each of the n ``chosen`` samples whether a model classifies it rightly, and its loss, (2, n)."""
        with torch.no_grad(), products(self._setup.options.precision):
            results = [
                torch.stack([logits.argmax(dim=1) == labels, cross_entropy(logits, labels, reduction="none")])
                for _, logits, labels in self._predictions([row], x, y, chosen)
            ]
        return torch.cat(results, dim=1)

    def _predictions(
        self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids
    ) -> Iterator[tuple[int, Tensor, Tensor]]:
        """For each batch and model, yield the model's place among the ``rows``, its logits and the labels."""
        setup = self._setup
        setup.network.module.eval()
        for start in range(0, len(chosen), setup.at_once):
            batch = chosen[start : start + setup.at_once]
            images = setup.load.plain(x, batch)  # once for all models
            labels = setup.load.labels(y, batch)
            for place, row in enumerate(rows):
                setup.network.load(row)
                # A network may draw in evaluation, too, and may change its input in place.
                with seeded(setup.evaluation_seed + start, setup.load.device):
                    logits = _logits(setup.network.module, images.clone())
                yield place, logits, labels

    def _train_client(self, one: Work) -> None:
        setup = self._setup
        network = setup.network
        whole = [*setup.feed.loaded(one.portion.batches, one.portion.moves), *setup.dropout.masks([one.draws()])]
        batches = zip(*(part.split(one.portion.sizes) for part in whole), strict=True)
        network.load(one.row)
        with seeded(one.seed(), setup.load.device):
            for done, (x, y, *masks) in enumerate(batches, one.steps_done):
                # Batches are views of one tensor, so changing one in place would invalidate the others' graphs.
                unused = self._backpropagate(x.clone(), y, masks)
                adjust(network.gradient[None], network.trained[None], [one], setup.options.clip_norm)
                with _unchanged(unused if one.term is None else [], network, one.state):
                    setup.optimiser.step([network.trained], [network.gradient], [one.state], one.step_size, [done])
        network.store(one.row)

    def _backpropagate(self, x: Tensor, y: Tensor, masks: Sequence[Tensor]) -> list[int]:
        """Compute the gradient of a batch's loss, and return the indices of the parameters that it did not reach."""
        setup = self._setup
        module = setup.network.module
        module.train()
        single = _running_statistics_where_needed(module) if len(x) == 1 else nullcontext()
        with single, setup.dropout.using(masks, replay=True):
            with forward(setup.numbers, setup.load.device):
                logits = _logits(module, x)
            return setup.network.backpropagate(cross_entropy(logits.float(), y))


def _logits(module: nn.Module, x: Tensor) -> Tensor:
    """Return logits (batch, classes). A network that calls ``squeeze()`` drops the first axis of a batch of one."""
    logits: Tensor = logits_of(module(x))
    return logits[None] if logits.ndim == 1 else logits


@contextmanager
def _unchanged(indices: Sequence[int], network: FlatNetwork, state: Tensor) -> Iterator[None]:
    """Undo the optimiser's step for parameters without a gradient. PyTorch applies no decay or momentum to them."""
    views = [parts(flat, network.parameters) for flat in (network.trained, state)] if indices else []
    saved = [(each[index], each[index].clone()) for each in views for index in indices]
    yield
    for view, value in saved:
        view.copy_(value)


@contextmanager
def _running_statistics_where_needed(module: nn.Module) -> Iterator[None]:
    """Let a BatchNorm layer that gets one value per channel use its running statistics, where PyTorch would fail.

    A skewed partition often leaves a client with a single sample, or an epoch with a last batch of one.
    """

    def switch(layer: nn.Module, inputs: tuple[Tensor, ...]) -> None:
        if inputs[0].numel() == inputs[0].shape[1]:
            layer.eval()

    hooks = [layer.register_forward_pre_hook(switch) for layer in module.modules() if isinstance(layer, _BatchNorm)]
    try:
        yield
    finally:
        for hook in hooks:
            hook.remove()


def sums_of(work: Sequence[Work]) -> list[float]:
    """The sum of each client's model, fetched from the device at once."""
    return torch.stack([one.row.sum() for one in work]).tolist() if work else []


def adjust(gradients: Tensor, models: Tensor, work: Sequence[Work], clip_norm: float | None) -> None:
    """Clip the gradients (k, p) of the parameters ``models`` (k, p), and add the method's terms, if it has any."""
    if clip_norm is not None:
        norms = torch.linalg.vector_norm(gradients, dim=1, keepdim=True)
        gradients.mul_((clip_norm / norms).clamp(max=1))
    for place, one in enumerate(work):
        if one.term is not None:
            gradients[place].add_(one.term(models[place]))
