"""On the same updates, our server rules give the models that the strategies of the package flwr give."""

import json
import os
import subprocess
from importlib import import_module
from pathlib import Path

import numpy as np
import pytest
import torch

from outagefl import components
from outagefl.simulation.rules.server_round import ServerRound
from tests.paths import REPOSITORY

pytestmark = pytest.mark.slow

PYTHON = REPOSITORY / ".venv/flwr/bin/python"
ROUNDS, CLIENTS, PARAMETERS = 12, 6, 5
RNG = np.random.default_rng(0)
MODEL = RNG.normal(size=PARAMETERS)
SIZES = RNG.integers(1, 500, CLIENTS)
# The updates shrink a thousandfold, so Yogi's second moment both rises and falls, and τ comes to matter.
UPDATES = RNG.normal(size=(ROUNDS, CLIENTS, PARAMETERS)) * np.geomspace(1, 1e-3, ROUNDS)[:, None, None]
AVAILABLE = RNG.random((ROUNDS, CLIENTS)) < 0.6
AVAILABLE[4] = False  # a round with nobody

OUR_OPTIONS = {"beta1": 0.5, "beta2": 0.8, "tau": 0.05}
THEIR_OPTIONS = {"beta_1": 0.5, "beta_2": 0.8, "tau": 0.05}
CASES = {  # name → our rule, its server learning rate, flwr's strategy, its options
    "fedavg": ({"kind": "fedavg_weighted"}, 1.0, "FedAvg", {}),
    "fedavg, longer steps": ({"kind": "fedavg_weighted"}, 2.0, "FedAvgM", {"server_learning_rate": 2.0}),
    "fedavgm": ({"kind": "fedavgm"}, 1.0, "FedAvgM", {"server_momentum": 0.9}),
    "fedavgm, options": (
        {"kind": "fedavgm", "momentum": 0.5},
        0.3,
        "FedAvgM",
        {"server_momentum": 0.5, "server_learning_rate": 0.3},
    ),
    "fedyogi": ({"kind": "fedyogi"}, 0.01, "FedYogi", {}),
    "fedyogi, options": ({"kind": "fedyogi", **OUR_OPTIONS}, 0.3, "FedYogi", {"eta": 0.3, **THEIR_OPTIONS}),
    "fedadam": ({"kind": "fedadam"}, 0.1, "FedAdam", {}),
    "fedadam, options": ({"kind": "fedadam", **OUR_OPTIONS}, 0.3, "FedAdam", {"eta": 0.3, **THEIR_OPTIONS}),
}


@pytest.fixture(scope="module")
def flwr_models():
    """Case → flwr's global model after each round, (T, d)."""
    if not PYTHON.exists():
        reason = "flwr is not installed; run `make .venv/flwr/.ready`"
        pytest.fail(reason) if os.environ.get("CI") else pytest.skip(reason)
    rounds = [
        list(zip(SIZES[online].tolist(), updates[online].tolist(), strict=True))
        for online, updates in zip(AVAILABLE, UPDATES, strict=True)
    ]
    cases = [
        {"strategy": strategy, "options": options, "model": MODEL.tolist(), "rounds": rounds}
        for _, _, strategy, options in CASES.values()
    ]
    done = subprocess.run(
        [PYTHON, "-I", Path(__file__).with_name("flwr_strategies.py")],
        input=json.dumps(cases),
        env={**os.environ, "FLWR_TELEMETRY_ENABLED": "0"},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return dict(zip(CASES, np.array(json.loads(done.stdout)), strict=True))


def our_models(rule, learning_rates):
    """Our global model after each round, (T, d), given one server learning rate or one for each round."""
    step, options = components.load("server rule", rule)
    model = torch.from_numpy(MODEL)
    memory = import_module(step.__module__).memory(CLIENTS, model, **options)
    models = []
    for number, rate in enumerate(np.broadcast_to(learning_rates, ROUNDS).tolist()):
        online = AVAILABLE[number]
        updates = torch.from_numpy(UPDATES[number, online])
        view = ServerRound(number, model, online, model.expand_as(updates), updates, None, rate, sizes=SIZES)
        model = step(view, memory, **options)
        models.append(model.numpy())
    return np.array(models)


@pytest.mark.parametrize("case", [name for name in CASES if not name.startswith("fedadam")])
def test_a_rule_agrees_with_flwr_in_every_round(flwr_models, case):
    rule, learning_rate, _, _ = CASES[case]
    np.testing.assert_allclose(our_models(rule, learning_rate), flwr_models[case], rtol=0, atol=1e-10)


@pytest.mark.parametrize("case", ["fedadam", "fedadam, options"])
def test_fedadam_differs_from_flwr_only_by_the_bias_correction_that_reddi_et_al_do_not_have(flwr_models, case):
    """We follow Algorithm 2 of Reddi et al. (ICLR 2021). flwr multiplies η by √(1 − β₂^(t+1)) / (1 − β₁^(t+1))."""
    rule, learning_rate, _, _ = CASES[case]
    power = np.arange(1, ROUNDS + 1) + 1
    correction = np.sqrt(1 - rule.get("beta2", 0.99) ** power) / (1 - rule.get("beta1", 0.9) ** power)
    np.testing.assert_allclose(our_models(rule, learning_rate * correction), flwr_models[case], rtol=0, atol=1e-10)
    assert np.abs(our_models(rule, learning_rate) - flwr_models[case]).max() > 0.01
