"""How much each client computes and sends in a round, and how long that takes on its device."""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from outagefl.simulation.rules.server_rule import BYTES_PER_NUMBER
from outagefl.simulation.training.batches import batches_per_epoch
from outagefl.study.spec import Training

BYTES_PER_MEGABIT = 1e6 / 8

Floats = NDArray[np.float64]


@dataclass(frozen=True)
class Workload:
    """A full round of each of m clients. Without devices, training takes one unit of time and messages take none.

    Attributes:
        units: The number of epochs or batches in a round, whichever ``training.unit`` counts.
        steps: Each client's number of batches, (m,).
        samples: The training samples that each client processes, (m,).
        message_bytes: The size of what the server sends to a client.
        download: The seconds that each client needs to receive the model, (m,).
        compute: The seconds for its local steps, (m,).
        upload: The seconds for sending its update, (m,).
        upload_bytes: The size of what a client sends back, or None if it equals ``message_bytes``.
    """

    units: int
    steps: NDArray[np.int64]
    samples: Floats
    message_bytes: int
    download: Floats
    compute: Floats
    upload: Floats
    upload_bytes: int | None = None


def workload_of(
    training: Training, sizes: NDArray[np.int64], numbers: int, devices: Floats | None, upload_bytes: int | None = None
) -> Workload:
    """Compute the workload of a run.

    Args:
        training: How clients train.
        sizes: Each client's number of training samples, (m,).
        numbers: How many numbers a message holds.
        devices: The clients' speeds as ``scenario.devices`` draws them, (m, 3), or None.
        upload_bytes: The size of what a client sends, if it differs from the size of a download.
    """
    keep_rest = training.order == "whole_epochs"
    per_epoch = np.array([batches_per_epoch(n, training.batch_size, keep_rest=keep_rest) for n in sizes.tolist()])
    steps = training.steps * (per_epoch if training.unit == "epochs" else np.ones_like(per_epoch))
    samples = steps * sizes / per_epoch if keep_rest else steps * np.minimum(sizes, training.batch_size).astype(float)
    message_bytes = numbers * BYTES_PER_NUMBER
    if devices is None:
        none = np.zeros(len(sizes))
        return Workload(training.steps, steps, samples, message_bytes, none, none + 1, none, upload_bytes)
    download = message_bytes / (BYTES_PER_MEGABIT * devices[:, 1])
    upload = (upload_bytes or message_bytes) / (BYTES_PER_MEGABIT * devices[:, 2])
    return Workload(
        training.steps, steps, samples, message_bytes, download, samples / devices[:, 0], upload, upload_bytes
    )
