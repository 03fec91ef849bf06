"""The optimisers of local training: torch's own arithmetic, on memory that the caller keeps.

An optimiser's memory belongs to the client, not to the network. It is the ``state``, float32 (s, d): s numbers for each
parameter, all zero before the first step. The caller also passes how many steps came before.

``step`` goes down the gradient for k models at once: it changes k flat parameters (d,) and states (s, d) in place. It
calls the operation that the fused optimiser in ``torch.optim`` ends with, since for a small network the way there takes
as long as the operation.

``step_network`` takes the separate tensors of one network, and calls the function that ``step`` of the class in
``torch.optim`` calls. A GPU gets that function's default implementation, and a CPU the fused one. The classes
themselves import torch's compiler, which costs every job seconds.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import ClassVar, TypeAlias

import torch
from torch import Tensor
from torch.optim.adam import adam
from torch.optim.sgd import sgd

from outagefl.study.spec import Training

Each: TypeAlias = Sequence[Tensor]  # one tensor a model

SCHEDULES: dict[str, Callable[[int], float]] = {
    "constant": lambda _: 1.0,
    "inverse_sqrt": lambda t: (t / 10 + 1) ** -0.5,  # the FedSWE paper's, Table 5
}


def step_size(training: Training, round_number: int) -> float:
    """The learning rate of a round; rounds count from 1, the schedules' t from 0."""
    return training.learning_rate * SCHEDULES[training.schedule](round_number - 1)


@dataclass(frozen=True)
class Sgd:
    """``torch.optim.SGD``: momentum without dampening, Nesterov's if asked for; weight decay joins the gradient."""

    momentum: float = 0
    nesterov: bool = False
    weight_decay: float = 0

    @property
    def state_size(self) -> int:
        """s: the velocity, if there is momentum."""
        return 1 if self.momentum else 0

    def step(self, parameters: Each, gradients: Each, states: Each, learning_rate: float, done: Sequence[int]) -> None:
        """Take a step; a velocity starts as the first gradient, for it is zero before."""
        if self == DESCENT:  # takes half the time
            torch._foreach_add_([*parameters], [*gradients], alpha=-learning_rate)
            return
        torch._fused_sgd_(
            [*parameters],
            [*gradients],
            [state[0] for state in states] if self.momentum else [],
            weight_decay=self.weight_decay,
            momentum=self.momentum,
            lr=learning_rate,
            dampening=0,
            nesterov=self.nesterov,
            maximize=False,
            is_first_step=False,
        )

    def step_network(
        self, parameters: list[Tensor], gradients: list[Tensor], state: list[list[Tensor]], rate: float, done: int
    ) -> None:
        """Take a step. ``state`` has s lists, each with a tensor like every parameter."""
        sgd(
            parameters,
            gradients,
            [*state[0]] if self.momentum else [None] * len(parameters),
            fused=(parameters[0].is_cpu and self != DESCENT) or None,
            weight_decay=self.weight_decay,
            momentum=self.momentum,
            lr=rate,
            dampening=0,
            nesterov=self.nesterov,
            maximize=False,
        )


DESCENT = Sgd()  # without memory


@dataclass(frozen=True)
class Adam:
    """``torch.optim.Adam`` with its usual constants; weight decay joins the gradient."""

    weight_decay: float = 0

    state_size: ClassVar[int] = 2  # the moving means of the gradient and of its square

    def step(self, parameters: Each, gradients: Each, states: Each, learning_rate: float, done: Sequence[int]) -> None:
        """Take a step; ``done`` corrects the bias of the moving means, which start at zero."""
        torch._fused_adam_(
            [*parameters],
            [*gradients],
            [state[0] for state in states],
            [state[1] for state in states],
            [],
            list(torch.tensor([steps + 1.0 for steps in done]).to(parameters[0].device, non_blocking=True)),
            amsgrad=False,
            beta1=0.9,
            beta2=0.999,
            lr=learning_rate,
            weight_decay=self.weight_decay,
            eps=1e-8,
            maximize=False,
        )

    def step_network(
        self, parameters: list[Tensor], gradients: list[Tensor], state: list[list[Tensor]], rate: float, done: int
    ) -> None:
        """Take a step. ``state`` has s lists, each with a tensor like every parameter."""
        adam(
            parameters,
            gradients,
            state[0],
            state[1],
            [],
            list(torch.full((len(parameters),), float(done))),
            fused=parameters[0].is_cpu or None,
            amsgrad=False,
            beta1=0.9,
            beta2=0.999,
            lr=rate,
            weight_decay=self.weight_decay,
            eps=1e-8,
            maximize=False,
        )


def make_optimiser(training: Training) -> Sgd | Adam:
    """The optimiser that the options name."""
    if training.optimiser == "adam":
        return Adam(training.weight_decay)
    return Sgd(training.momentum, training.nesterov, training.weight_decay)
