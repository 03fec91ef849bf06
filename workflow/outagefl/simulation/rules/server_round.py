"""The view that a server rule gets of a round, and the memory that the rule may keep.

A rule is a module with the following functions, which all get the rule's options. Only ``step`` is required.

- ``step(view, memory, *, …)`` returns the global model after a round, (d,). It may change the memory in place. It is
  called in every round, even if no client is available.
- ``memory(clients, model, *, …)`` returns the rule's initial memory, as a dictionary of tensors.
- ``gradient_term(model, start, client, memory, *, …)`` returns a term (d,) that is added to the gradient in every local
  step. ``model`` is the client's current model, and ``start`` is its model at the start of the round.

In place of ``gradient_term`` a rule may define ``local_training``, and then needs no ``step``. Each function of such a
rule gets only the options that it names.

- ``local_training(module, client, *, …)`` returns what a client sends: its update (d,), or named tensors.
- ``upload_bytes(parameters, *, …)`` returns the size of that message.
- ``personal_model(module, client, *, …)`` returns the module that a client is evaluated with.

A rule that sends more than the model declares it for clocks and byte counts, as in ``MODELS_PER_MESSAGE = 2``.

The notation follows the FedSWE paper. There are m clients and d parameters, and rounds t count from 0. A^t is the set
of available clients, G_i = x_start − x_end is client i's update or innovation, and η_g is the server's learning rate.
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
"""The prefix of memory keys whose tensors (m, …) count as stored on the clients. All others count as the server's."""

CLIENT_MODELS = "client_models"
"""The memory key of the clients' own models (m, d). If a rule sets it, local training starts from these models."""

UNAMPLIFIED = "unamplified"
"""The memory key of a model (d,) to evaluate in addition to the global one. The engine removes it after the round."""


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
        """Return x^t − η_g Σ_i c_i G_i for the ``coefficients`` c (|A^t|,), or x^t if no client is available."""
        if not len(self.innovations):
            return self.model
        return self.model - self.learning_rate * combine(self.innovations, coefficients)


def check_model(returned: Tensor, view: ServerRound) -> None:
    """Raise RuleError if a rule's result has the wrong shape, type or device, or if the rule made it non-finite.

    If the plain sum of the same updates is not finite either, training has diverged, which is not the rule's fault.
    """
    require_array("model", returned, Tensor, view.model.shape)
    expected, found = (f"{model.dtype} on {model.device}" for model in (view.model, returned))
    if found != expected:
        raise RuleError(f"model: expected {expected}, found {found}")
    if math.isfinite(returned.sum()):  # forty times as fast as testing every number
        return
    if not returned.isfinite().all() and view.descend(np.ones(len(view.clients))).isfinite().all():
        count = int((~returned.isfinite()).sum())
        raise RuleError(
            f"model after round {view.number + 1}: expected finite numbers, found {count} of {len(returned)} "
            "that are not, though the clients' updates are finite"
        )


def checked_term(term: Callable[..., Tensor], start: Tensor, client: int, memory: Memory) -> Callable[[Tensor], Tensor]:
    """Bind a rule's ``gradient_term`` to one client's round, and return it as a function of the model alone.

    Raises:
        RuleError: The term is not a tensor (d,), is not finite at the model ``start``, or changes a model in place.
    """
    if isinstance(term, partial) and term.func is proximal_term:
        return Proximal(term.keywords["mu"], start)

    def at(model: Tensor, start: Tensor = start) -> Tensor:
        returned = term(model, start, client, memory)
        require_array("gradient_term", returned, Tensor, model.shape)
        return returned

    copies = start.clone(), start.clone()
    first = at(*copies)
    if any(each._version for each in copies):
        raise RuleError("gradient_term: changes model or start in place; expected a new tensor, as in model - start")
    if (wrong := int((~first.isfinite()).sum())) and start.isfinite().all():
        count = f"{wrong} of {len(start)}"
        raise RuleError(f"gradient_term of client {client}: expected finite numbers, found {count} that are not")
    return at


def combine(rows: Tensor, coefficients: NDArray[np.float64]) -> Tensor:
    """Return the weighted sum of the ``rows`` (k, d), with ``coefficients`` (k,) as weights."""
    return torch.from_numpy(coefficients).to(rows) @ rows


def nothing(clients: int, model: Tensor, **options: object) -> Memory:
    """Return an empty memory, for a rule that needs none."""
    return {}
