"""The interface of a training back end, and the types of its arguments."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Protocol, TypeAlias

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor

from outagefl.data.image_data import PreparedData
from outagefl.simulation.objective import Objective
from outagefl.simulation.objectives.classification import BY_ACCURACY
from outagefl.simulation.training.batches import Feed, ImageLoader, Portion
from outagefl.simulation.training.dropout import Dropout
from outagefl.simulation.training.network import FlatNetwork
from outagefl.simulation.training.optimisers import Adam, Sgd
from outagefl.simulation.training.recognition.chain import Chain
from outagefl.study.spec import Training

Ids: TypeAlias = NDArray[np.int64]  # indices of samples, or their labels
Pixels: TypeAlias = NDArray[Any]  # samples: 8-bit images (n, H, W, C), float32 (n, …) or sequences of tokens (n, T)
Term: TypeAlias = Callable[[Tensor], Tensor]  # maps parameters (p,) to a term (p,) that is added to their gradient


@dataclass(frozen=True)
class Setup:
    """What all clients of a run share.

    Attributes:
        network: The network, into which clients' models are loaded.
        data: The data set.
        options: The settings of local training.
        optimiser: Takes the steps.
        load: Puts samples on the device.
        feed: Draws the batches.
        dropout: Draws the dropout masks.
        numbers: The type that layers compute with in training.
        at_once: The batch size with which autograd evaluates.
        evaluation_seed: Seeds any random numbers that the network draws in evaluation.
        objective: The loss and metrics. Only autograd reads it. The other back ends always use the cross-entropy and
            the accuracy.
        chain: The network as the fast back ends take it. If it is given, ``dropout`` belongs to its layers.
    """

    network: FlatNetwork
    data: PreparedData
    options: Training
    optimiser: Sgd | Adam
    load: ImageLoader
    feed: Feed
    dropout: Dropout
    numbers: torch.dtype
    at_once: int
    evaluation_seed: int = 0
    objective: Objective = BY_ACCURACY
    chain: Chain | None = None


@dataclass(frozen=True)
class Work:
    """One client's training in one round.

    Attributes:
        row: The client's model, (d,), which training changes in place.
        state: Its optimiser state, (s, p), which also changes in place.
        portion: Its batches.
        step_size: The learning rate of this round.
        steps_done: The number of steps that its optimiser has taken before.
        draws: Returns the random numbers for the whole round's dropout masks; see ``Dropout.draws``.
        masks: Yields the same masks batch by batch; see ``Dropout.masks_by_step``.
        term: The rule's gradient term, if it has one.
        seed: Returns the seed for the network's other random layers.
    """

    row: Tensor
    state: Tensor
    portion: Portion
    step_size: float
    steps_done: int
    draws: Callable[[], Sequence[Tensor]]
    masks: Callable[[], Iterator[list[Tensor | None]]]
    term: Term | None
    seed: Callable[[], int] = int


class Backend(Protocol):
    """The arithmetic of local training. All back ends get the same random draws, so they differ only by rounding.

    Attributes:
        name: The name that ``run.json`` records.
        stacks: Whether training several clients in one call is faster than one by one.
    """

    name: str
    stacks: bool

    def train(self, work: Sequence[Work]) -> list[float]:
        """For every batch of every client, compute the gradient, clip it, add the term and take an optimiser step.

        Returns:
            The sum of each trained model's numbers. It is finite only if they all are, so it reveals divergence.
        """

    def measure(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids) -> Tensor:
        """Evaluate k models (d,) on the ``chosen`` samples, and return the objective's values, float64 (k, v)."""

    def measure_each(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Sequence[Ids]) -> Tensor:
        """Like ``measure``, but each model has its own ``chosen`` samples. There must be at least one model."""
        return torch.cat([self.measure([row], x, y, own) for row, own in zip(rows, chosen, strict=True)])
