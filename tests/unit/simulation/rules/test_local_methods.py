"""Rules that change local training: each does what the equations of its paper say, on small networks."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import torch
from torch import Tensor
from torch.func import functional_call
from torch.nn.functional import cross_entropy

from outagefl import plugins
from outagefl.errors import ConfigError
from outagefl.simulation.engines.common import Checkpoint
from outagefl.simulation.training import stacked
from outagefl.simulation.training.batches import ImageLoader
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.network import FlatNetwork
from outagefl.simulation.training.stacked import StackedTrainer
from outagefl.study.validation.checks import check_run
from tests.paths import REPOSITORY
from tests.recorded import RUNS
from tests.unit.simulation.engines.test_resumed_runs import IMAGES, SERVED, server_run

MODEL = {"kind": "mlp", "hidden": [8]}
IMAGES_EACH, STEPS, RATE, SERVER_RATE, CLIP = 20, 3, 0.2, 0.7, 0.5
TRAINING = {"steps": STEPS, "batch_size": IMAGES_EACH, "learning_rate": RATE}  # a batch has all images of a client

Gradient = Callable[[Tensor, int], Tensor]


class Watching(Checkpoint):
    """Keeps the global model of every round."""

    def __init__(self) -> None:
        self.models: list[Tensor] = []

    def offer(self, round_number: int, state: Any) -> None:
        self.models.append(state.model.clone())


def gradients(clip: float | None) -> tuple[Tensor, Gradient]:
    """The first model, and ∇F_i(w) on all images of client i by autograd, as a function of w and i."""
    module = initial_model(MODEL, IMAGES.x_train.shape[1:], len(IMAGES.classes), 0)
    network = FlatNetwork(module)
    load = ImageLoader(IMAGES, torch.device("cpu"))

    def gradient(w: Tensor, client: int) -> Tensor:
        chosen = np.arange(client * IMAGES_EACH, (client + 1) * IMAGES_EACH)
        w = w.clone().requires_grad_()
        logits = functional_call(module, network.views(w), (load.plain(IMAGES.x_train, chosen),))
        [g] = torch.autograd.grad(cross_entropy(logits, load.labels(IMAGES.y_train, chosen)), w)
        return g if clip is None else g * min(1, clip / float(g.norm()))

    return network.state.clone(), gradient


def fedprox(x: Tensor, gradient: Gradient, mu: float) -> list[Tensor]:
    """Algorithm 2 of the FedProx paper; its local problem (2) is solved by STEPS steps of gradient descent."""
    models = []
    for online in SERVED:
        ends = []
        for client in np.flatnonzero(online).tolist():
            w = x
            for _ in range(STEPS):
                w = w - RATE * (gradient(w, client) + mu * (w - x))
            ends.append(w)
        x = x + SERVER_RATE * (torch.stack(ends).mean(dim=0) - x) if ends else x
        models.append(x)
    return models


def scaffold(x: Tensor, gradient: Gradient) -> list[Tensor]:
    """Algorithm 1 of the SCAFFOLD paper with option II."""
    c, c_i, models = torch.zeros_like(x), torch.zeros(SERVED.shape[1], len(x)), []
    for online in SERVED:
        moves, changes = [], []
        for client in np.flatnonzero(online).tolist():
            y = x
            for _ in range(STEPS):
                y = y - RATE * (gradient(y, client) - c_i[client] + c)
            new = c_i[client] - c + (x - y) / (STEPS * RATE)
            moves.append(y - x)
            changes.append(new - c_i[client])
            c_i[client] = new
        if moves:
            x = x + SERVER_RATE * torch.stack(moves).mean(dim=0)
            c = c + len(moves) / len(c_i) * torch.stack(changes).mean(dim=0)
        models.append(x)
    return models


@pytest.mark.parametrize("trainer", [None, StackedTrainer], ids=["one by one", "as a stack"])
@pytest.mark.parametrize("clip", [None, CLIP])
@pytest.mark.parametrize(
    ("rule", "paper"),
    [({"kind": "fedprox", "mu": 2.0}, lambda *given: fedprox(*given, mu=2.0)), ({"kind": "scaffold"}, scaffold)],
    ids=["fedprox", "scaffold"],
)
def test_a_method_follows_its_paper(
    rule: dict[str, Any], paper: Any, clip: float | None, trainer: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    if trainer:
        monkeypatch.setattr(stacked, "trainer_class", lambda *_: trainer)
    watching, plain = Watching(), Watching()
    settings = {"model": MODEL, "training": TRAINING | {"clip_norm": clip}, "server_learning_rate": SERVER_RATE}
    server_run(watching, rule=rule, **settings)
    server_run(plain, rule={"kind": "fedavg_active"}, **settings)
    expected = paper(*gradients(clip))
    torch.testing.assert_close(watching.models, expected, rtol=1e-4, atol=1e-5)
    assert (watching.models[-1] - plain.models[-1]).abs().max() > 0.01  # the term does matter here


@pytest.mark.parametrize("option", [{"momentum": 0.9}, {"optimiser": "adam"}])
def test_scaffold_takes_no_optimiser_with_a_memory(option: dict[str, Any]) -> None:
    spec = RUNS["server_mifa"] | {"rule": {"kind": "scaffold"}}
    check_run(spec, "here")
    [(name, value)] = option.items()
    with pytest.raises(ConfigError, match=f"here: training.{name}: {value!r} .expected: .*, for the rule scaffold"):
        check_run(spec | {"training": spec["training"] | option}, "here")


@pytest.mark.usefixtures("no_plugins")
def test_the_method_that_the_page_shows_learns(tmp_path: Path) -> None:
    name = "simulation/rules/server/feddyn.py"
    file = tmp_path / name
    file.parent.mkdir(parents=True)
    file.write_text((REPOSITORY / "examples/plugins" / name).read_text())
    plugins.use([str(tmp_path)])
    metrics = server_run(rule={"kind": file.stem, "alpha": 0.1}, model=MODEL, training=TRAINING)
    assert metrics.loc[metrics["metric"] == "accuracy", "value"].iloc[-1] > 0.8
