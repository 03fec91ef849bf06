"""The local training of every engine: the usual steps, with a rule's gradient term, or the rule's own training."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any, Self

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor

from outagefl.simulation.fleet.updates import Updates
from outagefl.simulation.local.own_training import OwnTraining
from outagefl.simulation.local.personal import ClientModels
from outagefl.simulation.rules.rule_hooks import PeerHooks
from outagefl.simulation.rules.server_round import Memory, checked_term
from outagefl.simulation.rules.server_rule import ServerRule
from outagefl.simulation.training.local_trainer import LocalTrainer

Counts = NDArray[np.int64]


@dataclass(frozen=True)
class Clients:
    """A run's clients as its rule trains them. The gossip engines use it in place of the trainer.

    Attributes:
        trainer: Takes the usual steps.
        memory: The rule's memory.
        term: The rule's ``gradient_term``, if it has one.
        own: Calls the rule's ``local_training`` and ``personal_model``, if it has either.
    """

    trainer: LocalTrainer
    memory: Memory
    term: Callable[..., Tensor] | None = None
    own: OwnTraining | None = None

    @classmethod
    def of(
        cls,
        rule: ServerRule | PeerHooks,
        trainer: LocalTrainer,
        memory: Memory,
        states: dict[int, dict[str, Any]],
        trained: Counts,
    ) -> Self:
        """Return the clients of a run. The arguments are the attributes of ``OwnTraining``."""
        needs_modules = rule.local_training or rule.personal_model
        own = OwnTraining(rule, trainer, memory, states, trained) if needs_modules else None
        return cls(trainer, memory, rule.gradient_term, own)

    @property
    def stacks(self) -> bool:
        """Whether clients may train ahead of their turn. A rule's function would then read an outdated memory."""
        return self.trainer.stacks and self.term is None and self.own is None

    def steps(self, client: int) -> int:
        """Return the number of batches in a whole round of the client."""
        return self.trainer.steps(client)

    def train(
        self,
        rows: Sequence[Tensor],
        clients: Counts,
        round_number: int | Counts,
        rounds_done: Counts,
        states: Sequence[Tensor] | None = None,
        extra_rounds: Counts | None = None,
    ) -> None:
        """Train clients that keep their own models, in place. The arguments are those of ``LocalTrainer.train``."""
        if self.own and self.own.rule.local_training:
            numbers = np.full(clients.shape, round_number) - 1
            for place, client in enumerate(clients.tolist()):
                extra = 0 if extra_rounds is None else int(extra_rounds[place])
                optimiser = None if states is None else states[place]
                self.own.train_in_place(rows[place], client, int(numbers[place]), extra, optimiser)
            return
        starts = [row[: len(self.trainer.network.trained)].clone() for row in rows] if self.term else []
        optional: dict[str, Any] = {
            "states": states,
            "terms": self._terms(starts, clients),
            "extra_rounds": extra_rounds,
        }
        given = {name: value for name, value in optional.items() if value is not None}  # older trainers lack some
        self.trainer.train(rows, clients, round_number, rounds_done, **given)

    def updates(
        self, starts: Tensor, rows: Tensor, clients: Counts, number: int, rounds_done: Counts, steps: Counts | None
    ) -> Updates:
        """Train the clients of a server, and return their updates. See ``OwnTraining.train`` for the arguments."""
        if self.own and self.own.rule.local_training:
            return self.own.train(starts, rows, clients, number, steps)
        train = self.trainer.train if steps is None else partial(self.trainer.train, steps=steps)
        sums = train(rows.unbind(), clients, number + 1, rounds_done, terms=self._terms(starts, clients))
        width = starts.shape[1]
        trained, buffers = rows[:, :width].contiguous(), rows[:, width:]
        innovations = torch.sub(starts, trained, out=trained)  # in place: there may be hundreds of large models
        return Updates(clients, starts, innovations, buffers, sums, np.full((len(clients), 2), np.nan))

    def personal_models(self, rows: Tensor, rounds: int | Counts) -> ClientModels | None:
        """Return the rule's personal models of clients that hold these rows after so many rounds, or else None."""
        own = self.own
        if own is None or own.rule.personal_model is None:
            return None
        numbers = np.full(len(rows), rounds).tolist()
        return ClientModels(len(rows), lambda client: own.personal_row(rows[client], client, numbers[client]))

    def _terms(self, starts: Sequence[Tensor] | Tensor, clients: Counts) -> list[Callable[[Tensor], Tensor]] | None:
        if self.term is None:
            return None
        return [checked_term(self.term, *pair, self.memory) for pair in zip(starts, clients.tolist(), strict=True)]
