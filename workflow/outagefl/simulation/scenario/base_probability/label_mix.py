"""A client's probability depends on the classes that it holds, so availability is correlated with the labels."""

import numpy as np

from outagefl.errors import InputError
from outagefl.randomness import generator
from outagefl.simulation.scenario import fedawe_draws
from outagefl.simulation.scenario.partitions import Floats, Partition

FIRST_HALF, SECOND_HALF = 1.0, 0.5  # Φ_c, the upper limit of a class's contribution


def probabilities(clients: int, partition: Partition, seed: int, *, labels: str) -> Floats:
    """Return p_i = ⟨ν_i, φ⟩, where ν_i is client i's label mix (FedSWE paper, section 7.1 and appendix H.2).

    The contribution φ_c is drawn from U(0, 1) for the first half of the classes, and from U(0, 0.5) for the second.
    With an odd number of classes, the middle one belongs to the second half (our choice).

    Args:
        clients: The number of clients.
        partition: Provides the label mixes.
        seed: Determines φ, together with the number of classes, unless the partition has FedAWE's random stream.
        labels: ``drawn`` uses the mix that was drawn for the client, as in the paper. ``realised`` uses the mix of its
            actual training samples, as in the released code.

    Raises:
        InputError: The partition has no such label mixes. For example, a partition by writer draws none.
    """
    mix = partition.drawn_mix() if labels == "drawn" else partition.realised_mix()
    if mix is None:
        raise InputError(
            f"availability.probability.base.labels: the partition provides no {labels} label mixes; expected a "
            "partition by class, or an availability that does not depend on labels, such as bernoulli or markov"
        )
    classes = mix.shape[1]
    if partition.stream is None:
        return mix @ class_contributions(classes, seed)
    numbers, _ = fedawe_draws.class_numbers(partition.stream, classes)
    return mix @ (_upper_limits(classes) * numbers)


def class_contributions(classes: int, seed: int) -> Floats:
    """Draw each class's contribution φ_c to the probability of being online, (classes,)."""
    return _upper_limits(classes) * generator(seed, "class contributions").random(classes)


def _upper_limits(classes: int) -> Floats:
    return np.where(np.arange(classes) < classes // 2, FIRST_HALF, SECOND_HALF)
