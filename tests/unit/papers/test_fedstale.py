"""The rule of the example, against the library's rules at both ends of β."""

from itertools import product
from runpy import run_path

import numpy as np
import pytest
import torch

from outagefl.simulation.rules.server import fedavg_known, fedvarp
from outagefl.simulation.rules.server_round import ServerRound
from tests.paths import REPOSITORY

EXAMPLE = REPOSITORY / "examples/fedstale"
RULE = run_path(str(EXAMPLE / "simulation/rules/server/fedstale.py"))
MODEL = torch.ones(3, dtype=torch.float64)
UNEVEN = np.array([0.9, 0.6, 0.3, 0.1])


def view_of(available, innovations, probability):
    rows = torch.from_numpy(innovations[available])
    return ServerRound(0, MODEL, available, MODEL.expand_as(rows), rows, probability, 0.7)


# With two of four clients in every round, FedVARP's 1/|A| is 1/(m p).
@pytest.mark.parametrize(("beta", "other", "probability"), [(0, fedavg_known, UNEVEN), (1, fedvarp, np.full(4, 0.5))])
def test_an_end_of_beta_is_a_known_rule(beta, other, probability):
    rng = np.random.default_rng(0)
    ours = RULE["memory"](4, MODEL, beta=beta)
    theirs = other.memory(4, MODEL)
    for _ in range(10):
        view = view_of(rng.permutation(4) < 2, rng.normal(size=(4, 3)), probability)
        torch.testing.assert_close(RULE["step"](view, ours, beta=beta), other.step(view, theirs))


@pytest.mark.parametrize("beta", [0, 0.3, 1])
def test_the_expected_step_is_that_of_full_participation(beta):
    innovations, stale = np.random.default_rng(0).normal(size=(2, 4, 3))
    expected = torch.zeros_like(MODEL)
    for available in map(np.array, product([False, True], repeat=4)):
        after = RULE["step"](view_of(available, innovations, UNEVEN), {"stale": torch.tensor(stale)}, beta=beta)
        expected += np.where(available, UNEVEN, 1 - UNEVEN).prod() * after
    torch.testing.assert_close(expected, MODEL - 0.7 * torch.from_numpy(innovations.mean(axis=0)))


def test_the_page_shows_the_example_as_it_is():
    blocks = (REPOSITORY / "docs/how_to/add_a_study.md").read_text(encoding="utf-8").split("```")[1::2]
    assert blocks[0].partition("\n")[2] in (EXAMPLE / "study.yaml").read_text(encoding="utf-8")
