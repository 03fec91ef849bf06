"""Worked examples of the server rules for cross-device fleets, with one parameter and clients of 1 and 3 samples."""

from importlib import import_module

import numpy as np
import pytest
import torch

from outagefl import components
from outagefl.errors import RuleError
from outagefl.simulation.rules.server_round import ServerRound

KINDS = ["fedavg_weighted", "fedavgm", "fedadam", "fedyogi", "fedbuff"]
BOTH = {0: 2.0, 1: 6.0}  # the weighted mean is (2 + 3 · 6) / 4 = 5


def play(kind, rounds, *, eta=1.0, sizes=(1, 3, 0), staleness=None, **options):
    """Return x after each round, starting from 0. A round maps each client whose update arrives to that update."""
    step, options = components.load("server rule", {"kind": kind, **options})
    model = torch.zeros(1)
    memory = import_module(step.__module__).memory(3, model, **options)
    path = []
    for number, arrived in enumerate(rounds):
        updates = torch.tensor(list(arrived.values())).reshape(-1, 1)
        available = np.isin(np.arange(3), list(arrived))
        view = ServerRound(
            number,
            model,
            available,
            model.expand_as(updates),
            updates,
            None,
            eta,
            sizes=None if sizes is None else np.array(sizes),
            staleness=None if staleness is None else np.array(staleness),
        )
        model = step(view, memory, **options)
        assert model.dtype == torch.float32
        path.append(float(model))
    return path


@pytest.mark.parametrize(
    ("kind", "options", "expected"),
    [
        ("fedavg_weighted", {}, [-5, -6]),
        ("fedavgm", {"momentum": 0.5}, [-5, -5 - (2.5 + 1)]),
        ("fedavgm", {"momentum": 0}, [-5, -6]),
        # m = 2.5, then 1.75. Adam's v = 0.36 · 25 = 9, then 0.64 · 9 + 0.36 = 6.12. Yogi's v = 9, then 9 − 0.36.
        ("fedadam", {"beta1": 0.5, "beta2": 0.64, "tau": 2}, [-0.5, -0.5 - 1.75 / (6.12**0.5 + 2)]),
        ("fedyogi", {"beta1": 0.5, "beta2": 0.64, "tau": 2}, [-0.5, -0.5 - 1.75 / (8.64**0.5 + 2)]),
        ("fedbuff", {}, [-4, -5]),  # sample counts play no part
    ],
)
def test_two_rounds_give_the_worked_out_models(kind, options, expected):
    assert play(kind, [BOTH, {0: 1.0}], **options) == pytest.approx(expected)


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({}, -(2 + 6 / 2 + 12 / 3) / 3),
        ({"exponent": 1}, -(2 + 6 / 4 + 12 / 9) / 3),
        ({"exponent": 0}, -(2 + 6 + 12) / 3),
    ],
)
def test_fedbuff_discounts_each_update_by_its_staleness(options, expected):
    assert play("fedbuff", [{0: 2.0, 1: 6.0, 2: 12.0}], staleness=[0, 3, 8], **options) == pytest.approx([expected])


def test_fedbuff_with_a_buffer_of_one_is_asynchronous_sgd_with_a_shorter_step_for_a_stale_update():
    assert play("fedbuff", [{1: 6.0}], staleness=[3], eta=0.1) == pytest.approx([-0.1 * 6 / 2])


@pytest.mark.parametrize("kind", KINDS)
def test_a_round_with_nobody_changes_neither_the_model_nor_later_steps(kind):
    first, second = play(kind, [BOTH, BOTH])
    assert play(kind, [{}, BOTH, {}, BOTH]) == [0, first, first, second]


@pytest.mark.parametrize("kind", KINDS)
def test_the_server_learning_rate_scales_every_step(kind):
    assert play(kind, [BOTH] * 3, eta=0.25) == pytest.approx(np.array(play(kind, [BOTH] * 3)) / 4)


@pytest.mark.parametrize("kind", KINDS[:4])
def test_a_client_without_samples_has_no_weight(kind):
    assert play(kind, [{2: 9.0}, {**BOTH, 2: 9.0}]) == [0, *play(kind, [BOTH])]


def test_a_view_without_sample_counts_is_refused():
    with pytest.raises(RuleError, match=r"sizes: expected .* found None"):
        play("fedavg_weighted", [BOTH], sizes=None)
