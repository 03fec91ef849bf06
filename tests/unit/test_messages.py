"""Filling and merging chunk by chunk give what the paper's formulas give number by number."""

import numpy as np
import pytest
import torch

from outagefl.simulation.engines.messages import LONG, fill, merge


@pytest.mark.parametrize("length", [5, 700, LONG + 1, 350 * 100])
@pytest.mark.parametrize("chunk", [1, 350, 2 * LONG])
@pytest.mark.parametrize("loss", [0, 0.5, 1])
def test_short_and_long_rows_follow_the_formulas(length, chunk, loss):
    rng = np.random.default_rng(0)
    receiver, *sent = torch.from_numpy(rng.random((4, length), dtype=np.float32))
    arrived = rng.random((3, -(-length // chunk))) >= loss
    masks = torch.from_numpy(arrived.repeat(chunk, axis=1)[:, :length])
    filled = torch.where(masks, torch.stack(sent), receiver)
    for row, flags, expected in zip(sent, arrived, filled, strict=True):
        assert torch.equal(fill(receiver, row, flags, chunk), expected)
    merged = merge(receiver, sent, arrived, np.array([0.2, 0, 0.3]), chunk)
    torch.testing.assert_close(merged, 0.5 * receiver + 0.2 * filled[0] + 0.3 * filled[2])
