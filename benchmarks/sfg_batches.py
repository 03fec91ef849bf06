"""Repeat a recorded run of SFG with batches that are drawn with replacement, which its paper leaves open.

    python benchmarks/sfg_batches.py recorded/runs/sfg/dfedavg-cifar100-offline_share-s100-4e56d060

The arguments are those of ``outagefl repeat``, which prints both accuracies. It compares source files, and so reports
that the code was the same. benchmarks/readings.md discusses the results.
"""

import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

import numpy as np
from numpy.typing import NDArray

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))

from outagefl.__main__ import main
from outagefl.simulation.training import batches


def with_replacement(
    images: NDArray[np.int64], steps: int, batch_size: int, rng: np.random.Generator
) -> NDArray[np.int64]:
    """Draw every sample of a round's batches independently, as an array of the shape that ``batches.fresh`` gives."""
    return rng.choice(images, (steps, min(batch_size, len(images))))


if __name__ == "__main__":
    # The run is not kept, because its record would not show the other batches.
    with TemporaryDirectory() as folder, patch.object(batches, "fresh", with_replacement):
        sys.argv[1:1] = ["repeat", "--output", folder]
        sys.exit(main())
