"""The view that a rule's ``local_training`` and ``personal_model`` get of one client."""

from collections.abc import Callable, Mapping
from contextlib import nullcontext
from functools import cached_property
from types import MappingProxyType
from typing import Any

import torch
from torch import Tensor, nn
from torch.nn.parameter import is_lazy
from torch.nn.utils import clip_grad_norm_

from outagefl.errors import RuleError
from outagefl.simulation.local.modules import row_of
from outagefl.simulation.training import scoring
from outagefl.simulation.training.backends.autograd import running_statistics_where_needed
from outagefl.simulation.training.backends.interface import Setup
from outagefl.simulation.training.batches import Portion
from outagefl.simulation.training.network import logits_of, parts
from outagefl.simulation.training.optimisers import step_size
from outagefl.simulation.training.precision import forward, recurrent_in_float32

OVERWRITTEN = (
    "uses client.model after training has overwritten it, since vector_to_parameters makes a module and a vector share "
    "their memory; load client.model.clone() to keep the received parameters"
)


class ClientView:
    """One client in one round, for a network with d trainable parameters.

    Attributes:
        index: The client's number, counted from 0.
        round: The round, counted from 0.
        state: What the client keeps between its tasks. It is empty at first.
        memory: The rule's memory when the client began to train. It must not be changed.
        learning_rate: The clients' learning rate in this round.
        generator: A generator on the CPU, seeded by the run's seed, the client and the round.
    """

    def __init__(
        self,
        setup: Setup,
        portion: Portion,
        index: int,
        round_number: int,
        model: Tensor,
        state: dict[str, Any],
        memory: Mapping[str, Tensor],
        seed: int,
    ) -> None:
        self.index = index
        self.round = round_number
        self._received = model
        self._model = self._first_model = model.clone()
        self._was_read_overwritten = False
        self._last_updated: Tensor | None = None  # the row of the module that ``update`` was last called with
        self.state = state
        self.memory = MappingProxyType(memory)
        self.learning_rate = step_size(setup.options, round_number + 1)
        self.generator = torch.Generator().manual_seed(seed)
        self._setup, self._portion = setup, portion
        self._losses: list[Tensor] = []
        self._moments: dict[Tensor, Tensor] = {}  # the kept optimiser state of each parameter, (s, …)
        self._steps_before = 0

    @property
    def model(self) -> Tensor:
        """The parameters that the client starts from, (d,). It is the client's own tensor, to edit or replace."""
        if not self._is_edited and not self._model.equal(self._received):
            self._was_read_overwritten = True
        return self._model

    @model.setter
    def model(self, parameters: Tensor) -> None:
        self._model = parameters

    @property
    def _is_edited(self) -> bool:
        """Whether the rule itself has changed ``model``. Its version ignores the steps of a module that shares it."""
        return self._model is not self._first_model or self._model._version > 0

    def _shares_model(self, module: nn.Module) -> bool:
        address = self._model.untyped_storage().data_ptr()
        trainable = (each for each in module.parameters() if each.requires_grad and not is_lazy(each))
        return any(each.untyped_storage().data_ptr() == address for each in trainable)

    @cached_property
    def batches(self) -> list[tuple[Tensor, Tensor]]:
        """The samples and targets of each local step, on the run's device. All methods of a seed get the same."""
        portion = self._portion
        if not len(portion.batches):
            return []
        x, y = (whole.split(portion.sizes) for whole in self._setup.feed.loaded(portion.batches, portion.moves))
        # Copies, because a rule may call view() on a batch, or change it in place.
        return [(a.clone(memory_format=torch.contiguous_format), b.clone()) for a, b in zip(x, y, strict=True)]

    def loss(self, module: nn.Module, x: Tensor, y: Tensor) -> Tensor:
        """Pass a batch through a module, and return the mean loss under the run's objective."""
        setup, device = self._setup, self._setup.load.device
        modes = [(layer, layer.training) for layer in module.modules()] if len(x) == 1 else []
        single = running_statistics_where_needed(module) if len(x) == 1 else nullcontext()
        with single, recurrent_in_float32(module, setup.numbers, device), forward(setup.numbers, device):
            outputs = logits_of(module(x.clone()))
        for layer, mode in modes:
            layer.training = mode
        loss = scoring.batch_loss(setup.objective, scoring.shaped(outputs, y), y)
        self._losses.append(loss.detach())
        return loss

    def fit(self, module: nn.Module, loss: Callable[[nn.Module, Tensor, Tensor], Tensor] | None = None) -> None:
        """Train a module in place on the batches, with the run's clipping and optimiser.

        The optimiser starts afresh, unless the engine keeps its state and the module is the given one.

        Args:
            module: Any module. Only its parameters that require a gradient change.
            loss: A function like the method ``loss``, which is the default.
        """
        optimiser, clip_norm = self._setup.optimiser, self._setup.options.clip_norm
        trainable = [each for each in module.parameters() if each.requires_grad]
        moments = {
            each: self._moments.get(each, each.new_zeros(optimiser.state_size, *each.shape)) for each in trainable
        }
        steps_before = self._steps_before if any(each in self._moments for each in trainable) else 0
        module.train()
        for done, (x, y) in enumerate(self.batches, steps_before):
            module.zero_grad()
            (loss or self.loss)(module, x, y).backward()
            reached = {each: each.grad.to_dense() for each in trainable if each.grad is not None}
            if not reached:
                continue
            for parameter, gradient in reached.items():
                parameter.grad = gradient
            with torch.no_grad():
                if clip_norm is not None:
                    clip_grad_norm_([*reached], clip_norm)
                state = [[moments[each][kind] for each in reached] for kind in range(optimiser.state_size)]
                optimiser.step_network([*reached], [*reached.values()], state, self.learning_rate, done)

    def update(self, module: nn.Module) -> Tensor:
        """Return ``model`` minus the parameters of a module, (d,). This is what a client of FedAvg sends.

        If the module shares the memory of ``model``, the received parameters take the place of the overwritten ones.

        Raises:
            RuleError: They cannot, because the rule has also edited ``model``, or has read the overwritten values.
        """
        self._last_updated = row_of(module, self._setup.network)
        is_shared = not self._model.equal(self._received) and self._shares_model(module)
        if is_shared and (self._is_edited or self._was_read_overwritten):
            raise RuleError(OVERWRITTEN)
        return (self._received if is_shared else self._model) - self._last_updated[: len(self._received)]


def overwritten_model_warning(client: ClientView, module: nn.Module, update: Tensor | None) -> str:
    """Return a warning if a rule has read ``client.model`` after its module had overwritten it, or else "".

    Raises:
        RuleError: The update is zero for that reason.
    """
    if not (client._was_read_overwritten and client._shares_model(module)):
        return ""
    if update is not None and not update.any():
        raise RuleError(OVERWRITTEN)
    return OVERWRITTEN


def trained_row(client: ClientView, module: nn.Module, before: Tensor) -> Tensor:
    """Return a module's row after training. If its parameters are as ``before``, a copy may have been trained."""
    row, copy, width = row_of(module, client._setup.network), client._last_updated, len(client._received)
    return copy if copy is not None and row[:width].equal(before[:width]) else row


def continue_optimiser(client: ClientView, module: nn.Module, state: Tensor, steps_before: int) -> None:
    """Let ``client.fit(module)`` continue from an optimiser's ``state`` (s, d), and update it in place."""
    network = client._setup.network
    parameters = [module.get_parameter(name) for name in [*network.views(network.state)][: len(network.parameters)]]
    client._moments = dict(zip(parameters, parts(state, parameters), strict=True))
    client._steps_before = steps_before


def has_diverged(client: ClientView, module: nn.Module) -> bool:
    """Return whether a client's training has overflowed, judged by its losses, parameters and last gradients."""
    trainable = [each for each in module.parameters() if each.requires_grad]
    tensors = [*client._losses, *trainable, *(each.grad.to_dense() for each in trainable if each.grad is not None)]
    return not all(each.detach().square().sum().isfinite() for each in tensors)
