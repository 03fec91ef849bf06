"""The evaluation of every engine: which models are scored on which test samples, and how far apart they are."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor

from outagefl.errors import TrainingError
from outagefl.simulation.engines.common import common_test_samples
from outagefl.simulation.local.clients import Clients, Counts
from outagefl.simulation.local.personal import PERSONAL, ClientModels

OF_EACH_CLIENT = (PERSONAL, "clients")  # the values of ``evaluated`` under which every client has a score


@dataclass(frozen=True)
class Scorer:
    """Scores a run's models.

    Attributes:
        clients: The run's clients.
        evaluated: The run's setting of that name.
        images: How many of the common test samples to use, or None for all.
    """

    clients: Clients
    evaluated: str
    images: int | None = None

    @property
    def per_client(self) -> bool:
        """Whether each client's model is scored, and not one model for all."""
        return self.evaluated in OF_EACH_CLIENT

    @cached_property
    def test_samples(self) -> Counts:
        """The common test samples, which are the same for all methods of a seed."""
        trainer = self.clients.trainer
        return common_test_samples(len(trainer.data.y_test), self.images, trainer.seed)

    def models(self, rows: Tensor, rounds: int | Counts) -> Sequence[Tensor]:
        """Return the models to score when the clients hold these ``rows`` (N, d) after so many rounds."""
        if not self.per_client:
            return [rows.mean(dim=0)]
        return self.clients.personal_models(rows, rounds) or rows.unbind()

    def measure(self, models: Sequence[Tensor], number: int, chosen: Counts | None = None) -> NDArray[np.float64]:
        """Return the objective's v values for the k ``chosen`` models, or else for all, as (v, k).

        Raises:
            TrainingError: A loss is not finite. The message names the round with this ``number``.
        """
        chosen = np.arange(len(models)) if chosen is None else chosen
        if isinstance(models, ClientModels) and len(chosen) > 1:  # they may not all fit in memory
            return np.hstack([self.measure(models, number, one) for one in chosen[:, None]])
        trainer, data = self.clients.trainer, self.clients.trainer.data
        if self.evaluated == PERSONAL or not len(chosen):
            return trainer.evaluate(models, chosen, number)
        rows = [models[place] for place in chosen.tolist()]
        values = trainer.measure_many(rows, data.x_test, data.y_test, self.test_samples).numpy(force=True).T
        if len(wrong := chosen[~np.isfinite(values[1])]):
            model = f"client {wrong[0]}" if self.per_client else "the mean model"
            raise TrainingError(f"the loss of {model} is not finite at the evaluation after round {number}")
        return values


def squared_distances(models: Tensor) -> Tensor:
    """Return ‖x_i − x̄‖² for the clients' parameters (N, d), as float64 (N,). It goes row by row to save memory."""
    mean = models.mean(dim=0)
    return torch.stack([(row - mean).square().sum(dtype=torch.float64) for row in models])


def consensus_distance(models: Tensor) -> float:
    """Return (1/N) Σ_i ‖x_i − x̄‖² for the clients' parameters (N, d), or infinity if any of them is not finite."""
    distance = float(squared_distances(models).mean())
    return math.inf if math.isnan(distance) else distance
