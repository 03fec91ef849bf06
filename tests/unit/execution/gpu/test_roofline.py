"""The modelled time of a GPU, against calculations by hand."""

import pytest

from outagefl.execution.gpu.roofline import Chip, Work, gpu_seconds, host_seconds
from outagefl.execution.gpu.sharing import Card

CHIP = Chip("slow", Card(), bandwidth=1e9 / 0.8, speed={"float32": 1e9 / 0.6, "tf32": 1e10 / 0.6})
# Twice 1 ms of arithmetic, once 3 ms of memory traffic, and five operations of 0.1 µs.
TRAINING = [[2, 10**6, 1000], [1, 0, 3 * 10**6], [5, 0, 100]]
WORK = Work(client_rounds=1000, clients_at_once=10, evaluated=2048, has_messages=False)


def network(*, stacks):
    return {"stacks": stacks, "training": TRAINING, "evaluation": [[1, 10**9, 0]]}


def test_each_operation_takes_the_longest_of_three_times():
    alone = network(stacks=False)
    expected = {"arithmetic": 2 + 2, "memory traffic": 3, "launches": 1000 * 5 * 2e-6}
    assert gpu_seconds(alone, WORK, 4, "float32", CHIP) == pytest.approx(expected)
    assert gpu_seconds(alone, WORK, 4, "tf32", CHIP)["arithmetic"] == pytest.approx(0.4)
    assert host_seconds(alone, WORK, 4) == pytest.approx((1000 * 8 + 2) * 20e-6 + 1000 * 90e-6)


def test_stacked_clients_share_their_launches_and_calls():
    stacked = network(stacks=True)
    expected = {"arithmetic": 2 + 2, "memory traffic": 3 + 1000 * 5 * 1e-7, "launches": 0}
    assert gpu_seconds(stacked, WORK, 4, "float32", CHIP) == pytest.approx(expected)
    assert host_seconds(stacked, WORK, 4) == pytest.approx((1000 / 40 * 8 + 2) * 40e-6 + 1000 * 90e-6)
