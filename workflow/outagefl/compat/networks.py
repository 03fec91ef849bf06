"""The check of a network that release 3a0e9c69 offered, when every network classified."""

from torch import Tensor, nn

from outagefl.simulation.training.network import describe_batch, first_outputs
from outagefl.simulation.training.objective_check import checked_outputs


def prepare(module: nn.Module, samples: Tensor, classes: int, seed: int) -> None:
    """Convert a network to float32, create its lazy weights, and require a logit for each class."""
    labels = samples.new_zeros(len(samples)).long()
    checked_outputs("classes", classes, first_outputs(module, samples, seed), labels, describe_batch(samples))
