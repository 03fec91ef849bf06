"""The view that a server rule gets of a round, and the memory that the rule may keep.

A rule is a module with two functions, or three where it changes local training. All get the rule's options.

- ``memory(clients, model, *, …)`` returns the rule's memory before the first round: named tensors.
- ``step(view, memory, *, …)`` returns the global model after a round, (d,). It may change the memory in place. It is
  called in every round, also when nobody is available.
- ``gradient_term(model, start, client, memory, *, …)`` returns what joins the gradient of the loss in every local step,
  (d,). ``model``: the client's model at this step, (d,). ``start``: the one that it started the round from.

In place of ``gradient_term`` a rule may define ``local_training``, and then needs no ``step``. Each function of such a
rule gets only the options that it names.

- ``local_training(module, client, *, …)`` returns what a client sends: its update (d,), or named tensors.
- ``upload_bytes(parameters, *, …)`` returns the size of that message.
- ``personal_model(module, client, *, …)`` returns the module that a client is evaluated with.

A rule that sends more than the model declares it for clocks and byte counts, as in ``MODELS_PER_MESSAGE = 2``.

Notation of the FedSWE paper: m clients, d parameters, round t from 0, A^t the available clients, G_i = x_start − x_end
the innovation of client i's local steps, η_g the global learning rate.
"""

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor

from outagefl.errors import RuleError
from outagefl.simulation.rules.checks import require_array
from outagefl.simulation.training.proximal import Proximal, proximal_term

Memory = dict[str, Tensor]

HELD_BY_CLIENTS = "client_"
"""How the keys of tensors (m, …) begin of which each client holds its row. All else in the memory is the server's."""

CLIENT_MODELS = "client_models"
"""Key of the models (m, d) that clients keep and start their local steps from, where a rule has them do so."""

UNAMPLIFIED = "unamplified"
"""Key of a model (d,) that a rule wants to be measured beside the one it returns; forgotten after the round."""


@dataclass(frozen=True)
class ServerRound:
    """One round as a rule sees it. A^t are the clients whose updates arrive in this round.

    Without a cohort or a clock, these are all clients that are online. Optional fields are None where they are unknown.

    Attributes:
        number: The round t, counted from 0.
        model: The global model x^t, (d,).
        available: Whether each client is in A^t, bool (m,).
        starts: The models that the clients of A^t started from, in ascending order of the clients, (|A^t|, d).
        innovations: Their updates G_i, (|A^t|, d).
        probability: Each client's probability p_i^t of being online, (m,).
        learning_rate: The server's learning rate η_g.
        step_sums: For each update, the sum of the sizes of its local steps, K η_l, (|A^t|,).
        sizes: Each client's number of training samples, (m,).
        online: Whether each client was online when the round began, bool (m,).
        selected: Whether each client was selected in this round, bool (m,).
        staleness: For each update, the number of rounds since its client started, (|A^t|,).
        selection_memory: What the selection of the cohort keeps in its ``memory``, such as weights for the updates.
        messages: What the rule's ``local_training`` has returned for each client of A^t, as named tensors.
        seed: The run's seed, for a rule that draws random numbers.
    """

    number: int
    model: Tensor
    available: NDArray[np.bool_]
    starts: Tensor
    innovations: Tensor
    probability: NDArray[np.float64] | None
    learning_rate: float
    step_sums: NDArray[np.float64] | None = None
    sizes: NDArray[np.int64] | None = None
    online: NDArray[np.bool_] | None = None
    selected: NDArray[np.bool_] | None = None
    staleness: NDArray[np.int64] | None = None
    selection_memory: Mapping[str, Any] | None = None
    messages: Sequence[Mapping[str, Tensor]] = ()
    seed: int = 0

    @property
    def clients(self) -> NDArray[np.int64]:
        """The available clients A^t, ascending."""
        return np.flatnonzero(self.available)

    def descend(self, coefficients: NDArray[np.float64]) -> Tensor:
        """x^t − η_g Σ_i c_i G_i with ``coefficients`` c (|A^t|,); x^t itself when nobody is available."""
        if not len(self.innovations):
            return self.model
        return self.model - self.learning_rate * combine(self.innovations, coefficients)


def check_model(returned: Tensor, view: ServerRound) -> None:
    """Raise RuleError if a rule returned no model (d,), or one with numbers that are not finite through its own fault.

    Diverged training is not the rule's fault. There the plain sum of the same updates is not finite either.
    """
    require_array("model", returned, Tensor, view.model.shape)
    expected, found = (f"{model.dtype} on {model.device}" for model in (view.model, returned))
    if found != expected:
        raise RuleError(f"model: expected {expected}, found {found}")
    if math.isfinite(returned.sum()):  # takes a fortieth of the time of looking at every number
        return
    if not returned.isfinite().all() and view.descend(np.ones(len(view.clients))).isfinite().all():
        count = int((~returned.isfinite()).sum())
        raise RuleError(
            f"model after round {view.number + 1}: expected finite numbers, found {count} of {len(returned)} "
            "that are not, though the clients' updates are finite"
        )


def checked_term(term: Callable[..., Tensor], start: Tensor, client: int, memory: Memory) -> Callable[[Tensor], Tensor]:
    """A rule's ``gradient_term`` for a client's round as a function of the model alone.

    Raises RuleError if it returns no tensor (d,), or at the ``start`` one with numbers that are not finite.
    """
    if isinstance(term, partial) and term.func is proximal_term:
        return Proximal(term.keywords["mu"], start)

    def at(model: Tensor) -> Tensor:
        returned = term(model, start, client, memory)
        require_array("gradient_term", returned, Tensor, model.shape)
        return returned

    if (wrong := int((~at(start).isfinite()).sum())) and start.isfinite().all():
        count = f"{wrong} of {len(start)}"
        raise RuleError(f"gradient_term of client {client}: expected finite numbers, found {count} that are not")
    return at


def combine(rows: Tensor, coefficients: NDArray[np.float64]) -> Tensor:
    """Σ_i c_i row_i of ``rows`` (k, d) with ``coefficients`` (k,)."""
    return torch.from_numpy(coefficients).to(rows) @ rows


def nothing(clients: int, model: Tensor, **options: object) -> Memory:
    """The memory of a rule that needs none."""
    return {}
