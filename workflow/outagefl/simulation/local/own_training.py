"""Call a rule's ``local_training`` and ``personal_model`` for one client after the other."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor, nn

from outagefl.data.global_random import seeded
from outagefl.errors import RuleError, TrainingError
from outagefl.simulation.fleet.updates import Updates
from outagefl.simulation.local.client_view import (
    ClientView,
    continue_optimiser,
    has_diverged,
    overwritten_model_warning,
    trained_row,
)
from outagefl.simulation.local.guarded_tensors import GuardedTensors
from outagefl.simulation.local.modules import guard_frozen_parameters, module_with, row_of
from outagefl.simulation.local.returned import UPDATE, checked_message, copied_state, not_finite
from outagefl.simulation.local.update_check import update_warning
from outagefl.simulation.rules.rule_hooks import PeerHooks
from outagefl.simulation.rules.server_round import Memory
from outagefl.simulation.rules.server_rule import ServerRule
from outagefl.simulation.training.devices import torch_seed
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.optimisers import step_size
from outagefl.simulation.training.precision import products


@dataclass(frozen=True)
class OwnTraining:
    """The clients of a run whose rule trains them itself. Only ``train_in_place`` changes the run's state.

    Attributes:
        rule: The rule.
        trainer: The run's trainer, for its network, batches and objective.
        memory: The rule's memory.
        states: The state of each client whose update has arrived at least once.
        trained: How many rounds each client has trained in, (m,).
    """

    rule: ServerRule | PeerHooks
    trainer: LocalTrainer
    memory: Memory
    states: dict[int, dict[str, Any]]
    trained: NDArray[np.int64]
    _checked: list[int] = field(default_factory=list)  # the client whose update was compared with its module

    def train(
        self, starts: Tensor, rows: Tensor, clients: NDArray[np.int64], number: int, steps: NDArray[np.int64] | None
    ) -> Updates:
        """Return the updates of k clients, with their messages and next states.

        Args:
            starts: The parameters that the clients receive, (k, d).
            rows: A copy of these, each followed by the buffers, (k, d + b). It is overwritten.
            clients: The clients, (k,).
            number: The round, counted from 0.
            steps: Each client's number of batches, (k,), or None for a full round.

        Raises:
            RuleError: The function has returned or kept something unusable.
            TrainingError: A client's training has diverged.
        """
        width = starts.shape[1]
        counts = [self.trainer.steps(client) for client in clients.tolist()] if steps is None else steps.tolist()
        tasks = zip(rows, clients.tolist(), counts, strict=True)
        results = [self._train_one(row, client, number, count) for row, client, count in tasks]
        innovations = torch.zeros(starts.shape, dtype=starts.dtype, device=starts.device)
        for innovation, (message, _) in zip(innovations, results, strict=True):
            if UPDATE in message:
                message[UPDATE] = innovation.copy_(message[UPDATE])
        sums = np.array(counts, dtype=np.float64) * step_size(self.trainer.options, number + 1)
        messages, states = (tuple(result[part] for result in results) for part in (0, 1))
        losses = np.full((len(clients), 2), np.nan)
        return Updates(clients, starts, innovations, rows[:, width:], sums, losses, messages, states)

    def train_in_place(
        self, row: Tensor, client: int, number: int, extra_rounds: int, optimiser: Tensor | None
    ) -> None:
        """Train a client that keeps its model: subtract the returned update from its row, and store its state.

        Args:
            row: The client's parameters and buffers.
            client: The client.
            number: Its round, counted from 0.
            extra_rounds: How many more rounds' worth of batches it gets.
            optimiser: The state of its optimiser, (s, d), if it keeps one between rounds.
        """
        start = row[: len(self.trainer.network.trained)].clone()
        message, self.states[client] = self._train_one(row, client, number, None, extra_rounds, optimiser)
        row[: len(start)] = start - message[UPDATE]

    def personal_row(self, row: Tensor, client: int, number: int) -> Tensor:
        """Return the model that a client is evaluated with, given the ``row`` that it holds after ``number`` rounds."""
        assert self.rule.personal_model is not None
        with self._client("personal_model", row, client, number, None) as (module, view):
            returned = self.rule.personal_model(module, view)
            if not isinstance(returned, nn.Module):
                raise RuleError(f"expected an nn.Module, found {type(returned).__name__}")
            return row_of(returned, self.trainer.network)

    def _train_one(
        self,
        row: Tensor,
        client: int,
        number: int,
        steps: int | None,
        extra_rounds: int = 0,
        optimiser: Tensor | None = None,
    ) -> tuple[dict[str, Tensor], dict[str, Any]]:
        """Return a client's message and its next state, and leave its module's tensors in the row."""
        assert self.rule.local_training is not None
        network = self.trainer.network
        with self._client("local_training", row, client, number, steps, extra_rounds) as (module, view):
            if optimiser is not None:
                continue_optimiser(view, module, optimiser, self.trainer.steps(client) * int(self.trained[client]))
            message = checked_message(self.rule.local_training(module, view), self.rule, network.trained)
            before = row.clone()
            row.copy_(trained_row(view, module, before))
            fault = not_finite(message)
            if (fault and has_diverged(view, module)) or not row.isfinite().all():
                raise TrainingError(
                    f"client {client}: the model is not finite after training in round {number + 1} "
                    f"(learning_rate {self.trainer.options.learning_rate}; a smaller one may help)"
                )
            if fault:
                raise RuleError(f"{fault}, though the module's parameters, gradients and losses are finite")
            warning = overwritten_model_warning(view, module, message.get(UPDATE))
            if UPDATE in message and not self._checked and view.batches:
                self._checked.append(client)
                is_subtracted = not (isinstance(self.rule, ServerRule) and self.rule.has_own_step)
                warning = update_warning(message[UPDATE], before, row, is_subtracted=is_subtracted) or warning
            if warning:
                self.trainer.warn(f"local_training {warning}")
            return message, copied_state(view.state)

    @cached_property
    def _frozen(self) -> GuardedTensors:
        return guard_frozen_parameters(self.trainer.network)

    @contextmanager
    def _client(
        self, function: str, row: Tensor, client: int, number: int, steps: int | None, extra_rounds: int = 0
    ) -> Iterator[tuple[nn.Module, ClientView]]:
        """Yield the arguments of one of the rule's functions, and name the function and client in its errors."""
        trainer = self.trainer
        setup = trainer.setup
        portion = setup.feed.portion(client, number + 1, int(self.trained[client]), steps)
        if extra_rounds:
            portion = setup.feed.lengthened(portion, client, number + 1, extra_rounds)
        model = row[: len(setup.network.trained)].clone()
        state = copied_state(self.states.get(client, {}))  # the stored one changes only when an update arrives
        own_seed, global_seed = (torch_seed(trainer.seed, function, client, number, which) for which in (0, 1))
        memory = GuardedTensors(
            self.memory, "client.memory[{!r}] was changed; expected it to be only read, so work on a clone()"
        )
        view = ClientView(setup, portion, client, number, model, state, memory, own_seed)
        frozen = self._frozen
        try:
            with (
                module_with(row, setup.network) as module,
                seeded(global_seed, trainer.device),
                products(setup.options.precision),
            ):
                yield module, view
            frozen.require_unchanged()
            memory.require_unchanged()
        except RuleError as error:
            raise RuleError(f"{function} of client {client}: {error}") from None
