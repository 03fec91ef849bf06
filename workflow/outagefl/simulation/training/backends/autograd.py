"""The plain back end, for any network and device: one client after the other, as a PyTorch tutorial trains.

The network is an ordinary module with tensors of its own, and ``torch.optim`` takes the steps. The other back ends are
checked against this one, so it should use PyTorch only in ways that many other programs do.
"""

import logging
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, nullcontext
from dataclasses import replace
from functools import partial

import torch
from torch import Tensor, nn
from torch.nn.modules.batchnorm import _BatchNorm
from torch.nn.utils import get_total_norm

from outagefl.data.global_random import are_shared, seeded
from outagefl.simulation.objective import LOSS
from outagefl.simulation.objectives.classification import BY_ACCURACY
from outagefl.simulation.training import scoring
from outagefl.simulation.training.backends.interface import Backend, Ids, Pixels, Setup, Term, Work
from outagefl.simulation.training.network import flattened, logits_of, parts
from outagefl.simulation.training.precision import forward, products, recurrent_in_float32
from outagefl.simulation.training.shortage import is_out_of_memory

log = logging.getLogger(__name__)


class Autograd(Backend):
    """Copies each client's model and optimiser's state into separate tensors, and back after its round."""

    name = "autograd"
    stacks = False

    def __init__(self, setup: Setup) -> None:
        self._setup = setup
        self._at_once = setup.at_once  # the batch size in evaluation, which is halved if memory runs out

    def train(self, work: Sequence[Work]) -> list[float]:
        """See ``Backend``."""
        setup = self._setup
        with (
            products(setup.options.precision),
            recurrent_in_float32(setup.network.module, setup.numbers, setup.load.device),
        ):
            for one in work:
                self._train_client(one)
        return sums_of(work)

    def measure(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids) -> Tensor:
        """See ``Backend``."""
        measure = self._means if self._setup.objective == BY_ACCURACY else self._metrics
        return self._within_memory(partial(measure, rows, x, y, chosen), len(chosen))

    @property
    def part_size(self) -> int:
        """See ``threaded.Divisible``. Other objectives are not divided, since their metrics may not be sums."""
        return self._at_once if self._setup.objective == BY_ACCURACY else sys.maxsize

    def measure_part(self, row: Tensor, x: Pixels, y: Ids, chosen: Ids, start: int) -> Tensor:
        """See ``threaded.Divisible``."""
        with torch.no_grad(), products(self._setup.options.precision):
            _, scores = next(self._scores([row], x, y, chosen, start))
        return scores.sum(dim=1, dtype=torch.float64)

    def measure_samples(self, row: Tensor, x: Pixels, y: Ids, chosen: Ids) -> Tensor:
        """Return a model's score and loss on each of the n ``chosen`` samples, (2, n)."""
        return self._within_memory(partial(self._each_sample, row, x, y, chosen), len(chosen))

    def predict(self, row: Tensor, x: Pixels, y: Ids, chosen: Ids, reduce: Callable[[Tensor], Tensor]) -> Tensor:
        """Return a model's outputs for the ``chosen`` samples on the CPU, with ``reduce`` applied to each batch."""

        def joined() -> Tensor:
            return torch.cat([reduce(outputs).cpu() for _, outputs, _ in self._outputs([row], x, y, chosen)])

        return self._within_memory(joined, len(chosen))

    def _within_memory(self, measure: Callable[[], Tensor], images: int) -> Tensor:
        """Call ``measure``, which evaluates ``images`` samples. If memory runs out, retry with half the batch size."""
        while True:
            tried = min(self._at_once, images)
            try:
                # Not inference mode: a layer may keep a tensor that it makes here, and use it in training.
                with torch.no_grad(), products(self._setup.options.precision):
                    return measure()
            except RuntimeError as error:
                if not is_out_of_memory(error) or tried <= 1:
                    raise
            self._at_once = -(-tried // 2)
            log.info("not enough memory to evaluate %d samples at once; continuing with %d", tried, self._at_once)
            torch.cuda.empty_cache()

    def _means(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids) -> Tensor:
        totals = torch.zeros(len(rows), 2, dtype=torch.float64, device=self._setup.load.device)
        for place, scores in self._scores(rows, x, y, chosen):
            totals[place] += scores.sum(dim=1, dtype=torch.float64)
        return totals / len(chosen)

    def _metrics(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids) -> Tensor:
        values = []
        for row in rows:
            batches = ((outputs, targets) for _, outputs, targets in self._outputs([row], x, y, chosen))
            values.append(scoring.measured(self._setup.objective, batches))
        return torch.tensor(values, dtype=torch.float64)

    def _each_sample(self, row: Tensor, x: Pixels, y: Ids, chosen: Ids) -> Tensor:
        return torch.cat([scores for _, scores in self._scores([row], x, y, chosen)], dim=1)

    def _scores(
        self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids, first: int = 0
    ) -> Iterator[tuple[int, Tensor]]:
        """For each batch and model, yield the model's place among the ``rows``, and its scores and losses, (2, b)."""
        objective = self._setup.objective
        score = objective.metric(objective.score)
        metrics = replace(score, needs_all=not scoring.is_plain_mean(score)), objective.metric(LOSS)
        for place, outputs, targets in self._outputs(rows, x, y, chosen, first):
            yield place, torch.stack([scoring.of_each_sample(metric, outputs, targets) for metric in metrics])

    def _outputs(
        self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids, first: int = 0
    ) -> Iterator[tuple[int, Tensor, Tensor]]:
        """For each batch and model, yield the model's place among the ``rows``, its outputs, and the targets."""
        setup = self._setup
        setup.network.module.eval()
        for start in range(first, len(chosen), self._at_once):
            batch = chosen[start : start + self._at_once]
            images = setup.load.plain(x, batch)  # once for all models
            targets = setup.load.labels(y, batch)
            for place, row in enumerate(rows):
                setup.network.load(row)
                # A network may draw random numbers in evaluation too, and may change its input in place.
                with seeded(setup.evaluation_seed + start, setup.load.device):
                    outputs = logits_of(setup.network.module(images.clone()))
                yield place, scoring.shaped(outputs, targets), targets

    def _train_client(self, one: Work) -> None:
        setup = self._setup
        network = setup.network
        whole = setup.feed.loaded(one.portion.batches, one.portion.moves)
        batches = zip(*(part.split(one.portion.sizes) for part in whole), one.masks(), strict=True)
        network.load(one.row)
        kept = [parts(flat, network.parameters) for flat in one.state]
        state = [list(map(_laid_out_like, network.parameters, views)) for views in kept]
        with seeded(one.seed(), setup.load.device):
            for done, (x, y, masks) in enumerate(batches, one.steps_done):
                # Batches are views of one tensor, so changing one in place would invalidate the others' graphs.
                self._backpropagate(x.clone(), y, masks)
                self._step(one, state, done)
        network.store(one.row)
        for views, tensors in zip(kept, state, strict=True):
            for view, tensor in zip(views, tensors, strict=True):
                view.copy_(tensor)

    def _backpropagate(self, x: Tensor, y: Tensor, masks: Sequence[Tensor | None]) -> None:
        """Compute the gradient of a batch's loss. Parameters that the loss does not depend on get None."""
        setup = self._setup
        module = setup.network.module
        module.train()
        for parameter in setup.network.parameters:
            parameter.grad = None
        single = running_statistics_where_needed(module) if len(x) == 1 else nullcontext()
        with single, setup.dropout.using(masks, replay=not are_shared.get()):
            with forward(setup.numbers, setup.load.device):
                outputs = logits_of(module(x))
            scoring.batch_loss(setup.objective, scoring.shaped(outputs, y), y).backward()

    @torch.no_grad()
    def _step(self, one: Work, state: list[list[Tensor]], done: int) -> None:
        """Clip the gradient, add the method's term, and take the optimiser's step.

        As in PyTorch, a parameter without a gradient gets neither decay nor momentum. A term gives each a gradient.
        """
        every, clip_norm = self._setup.network.parameters, self._setup.options.clip_norm
        places = [place for place, each in enumerate(every) if each.grad is not None or one.term is not None]
        if not places:
            return
        parameters: list[Tensor] = [every[place] for place in places]
        state = [[tensors[place] for place in places] for tensors in state]
        gradients = [torch.zeros_like(each) if each.grad is None else each.grad.to_dense() for each in parameters]
        if clip_norm is not None:
            gradients = _clipped(gradients, clip_norm)
        if one.term is not None:
            gradients = _with_term(gradients, parameters, one.term)
        self._setup.optimiser.step_network(parameters, gradients, state, one.step_size, done)


def _laid_out_like(parameter: Tensor, values: Tensor) -> Tensor:
    """Return a copy of ``values`` with the parameter's order in memory, which fused optimisers rely on."""
    return torch.empty_like(parameter).copy_(values)


def _clipped(gradients: list[Tensor], clip_norm: float) -> list[Tensor]:
    """``clip_grad_norm_`` without the 1e-6 that it adds to the norm, which the other back ends do not add."""
    factor = (clip_norm / get_total_norm(gradients)).clamp(max=1)
    return list(torch._foreach_mul(gradients, factor))


def _with_term(gradients: list[Tensor], parameters: list[Tensor], term: Term) -> list[Tensor]:
    """Return the gradients of all parameters plus a method's term, which takes and returns flat tensors."""
    flat = flattened(parameters)
    added = parts(term(flat).to(flat).expand_as(flat), parameters)
    return [gradient + part for gradient, part in zip(gradients, added, strict=True)]


@contextmanager
def running_statistics_where_needed(module: nn.Module) -> Iterator[None]:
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
    """Return the sum of each client's model, with a single transfer from the device."""
    return torch.stack([one.row.sum() for one in work]).tolist() if work else []


def adjust(gradients: Tensor, models: Tensor, work: Sequence[Work], clip_norm: float | None) -> None:
    """Clip the gradients (k, p) of the parameters ``models`` (k, p), and add the method's terms, if it has any."""
    if clip_norm is not None:
        norms = torch.linalg.vector_norm(gradients, dim=1, keepdim=True)
        gradients.mul_((clip_norm / norms).clamp(max=1))
    for place, one in enumerate(work):
        if one.term is not None:
            gradients[place].add_(one.term(models[place]))
