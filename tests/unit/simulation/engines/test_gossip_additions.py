"""Catch-up steps, flips without crops, and the memory of gossip rules in checkpoints."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import numpy as np
import pandas as pd
import pytest
import torch

from outagefl.execution.training import checkpoints
from outagefl.simulation.engines import gossip
from outagefl.simulation.engines.common import Checkpoint
from outagefl.simulation.rules.gossip_rule import GossipRule
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.pack import Pack
from outagefl.simulation.training.stacked import StackedTrainer
from tests.unit.simulation.engines.test_gossip_engine import (
    AVAILABLE,
    CLASSES,
    DATA,
    MODEL,
    SHAPE,
    TRIANGLE,
    make_partition,
    make_spec,
    run,
    values,
)

ORDERS = ["fresh", "persistent", "whole_epochs"]


def trainer_of(kind: type[LocalTrainer] = LocalTrainer, model: Any = MODEL, **options: Any) -> LocalTrainer:
    training = {"steps": 2, "batch_size": 8, "learning_rate": 0.05, "augmentation": "flip"} | options
    return kind(initial_model(model, SHAPE, CLASSES, 5), DATA, make_partition(3), 5, torch.device("cpu"), **training)


def test_each_image_is_mirrored_or_left_as_it_is() -> None:
    feed = trainer_of(steps=50).setup.feed
    portion = feed.portion(0, 1, 0)
    (plain, _), (augmented, _) = feed.loaded(portion.batches, None), feed.loaded(portion.batches, portion.moves)
    same, mirrored = ((augmented == images).flatten(1).all(dim=1) for images in (plain, plain.flip(-1)))
    assert (same ^ mirrored).all()
    assert 0.4 < mirrored.float().mean() < 0.6
    assert 0 < mirrored[:8].sum() < 8


@pytest.mark.parametrize("order", ORDERS)
def test_extra_batches_follow_the_usual_batches_and_their_flips(order: str) -> None:
    feed = trainer_of(order=order).setup.feed
    usual = feed.portion(1, 4, 1)
    longer = feed.lengthened(usual, 1, 4, 3)
    assert len(longer.batches) == len(longer.moves) == 8
    assert np.array_equal(np.concatenate(longer.batches[:2]), usual.chosen)
    assert np.array_equal(np.hstack(longer.moves[:2]), np.hstack(usual.moves))
    assert set(longer.chosen) <= set(make_partition(3).train[1])
    assert len({batch.tobytes() for batch in longer.batches}) == 8


@pytest.mark.parametrize("model", [MODEL, {"kind": "mlp", "hidden": [8]}], ids=["cnn", "mlp"])
@pytest.mark.parametrize("order", ORDERS)
def test_all_back_ends_agree_on_flips_and_extra_rounds(order: str, model: dict[str, Any]) -> None:
    trained = {}
    for options in ({"backend": "autograd"}, {}, {"kind": StackedTrainer}):
        trainer = trainer_of(model=model, order=order, **options)
        rows = trained[trainer.backend.name] = trainer.network.state.repeat(3, 1)
        sums = trainer.train(rows.unbind(), np.arange(3), 4, np.arange(3), extra_rounds=np.array([1, 0, 3]))
        assert sums / 0.05 == pytest.approx([4, 2, 8])
    torch.testing.assert_close(trained["compiled"], trained["autograd"])
    torch.testing.assert_close(trained["stacked"], trained["autograd"])


@pytest.mark.parametrize(("most", "steps"), [(3, [6, 4, 2]), (1, [4, 4, 2])])
def test_returning_clients_catch_up_and_keep_their_lags(most: int, steps: list[int]) -> None:
    online = np.array([[0, 1, 1], [0, 0, 1], [1, 1, 1]], dtype=bool)
    spec = make_spec("dfedavg", rounds=3)
    plain = run(spec, available=online)
    longer = run(spec | {"rule": {"kind": "dfedavg", "catch_up": most}}, available=online)
    assert "steps" not in plain["metric"].cat.categories
    assert [values(longer, "steps", client)[3] for client in range(3)] == steps
    assert values(longer, "steps", 0)[2] == 0
    assert values(longer, "lag", 0) == values(plain, "lag", 0)
    assert [values(longer, "loss", each) == values(plain, "loss", each) for each in range(3)] == [False, False, True]


class AfterRoundFour(Checkpoint):
    """Saves the state after round 4, and resumes from it if the file exists."""

    def __init__(self, file: Path) -> None:
        self.file = file

    def resume(self, *classes: type) -> Any:
        return checkpoints.read(self.file, {}, classes)[1] if self.file.exists() else None

    def offer(self, round_number: int, state: object) -> None:
        if round_number == 4:
            checkpoints.write(self.file, {"made_with": {}}, state)


def run_with(rule: dict[str, Any], checkpoint: Checkpoint) -> pd.DataFrame:
    spec = make_spec() | {"rule": rule}
    return gossip.run(spec, trainer_of(), TRIANGLE, AVAILABLE, lambda *_: None, checkpoint=checkpoint)


@pytest.mark.parametrize(
    "rule", [{"kind": "model_age"}, {"kind": "oracle_gls", "rate": 3}, {"kind": "random_mixing", "count": 2}], ids=str
)
def test_a_resumed_run_equals_an_uninterrupted_one(rule: dict[str, Any], tmp_path: Path) -> None:
    checkpoint = AfterRoundFour(tmp_path / "state")
    whole, resumed = (run_with(rule | {"ipw": True, "catch_up": 3}, checkpoint) for _ in range(2))
    assert checkpoint.resume(gossip.GossipState).round == 4
    assert resumed.equals(whole)


def test_a_checkpoint_without_memory_resumes(tmp_path: Path) -> None:
    checkpoint, rule = AfterRoundFour(tmp_path / "state"), {"kind": "sfg_online", "gamma": 0.5}
    whole = run_with(rule, checkpoint)
    state = checkpoint.resume(gossip.GossipState)
    del state.memory
    checkpoint.offer(4, state)
    assert run_with(rule, checkpoint).equals(whole)


def test_runs_with_and_without_catch_up_share_a_pack() -> None:
    rules = [{"kind": "dfedavg"}, {"kind": "sfg_cut", "margin": 1, "catch_up": 3}]
    packed = {}

    def run_stacked(rule: dict[str, Any]) -> None:
        spec = make_spec() | {"rule": rule}
        packed[rule["kind"]] = gossip.run(spec, trainer_of(StackedTrainer), TRIANGLE, AVAILABLE, lambda *_: None)

    assert Pack(2).run_all([partial(run_stacked, rule) for rule in rules]) == [None, None]
    for rule in rules:
        pd.testing.assert_frame_equal(packed[rule["kind"]], run_with(rule, Checkpoint()), atol=1e-5)


def test_a_numpy_scalar_in_the_memory_reaches_a_checkpoint(tmp_path: Path) -> None:
    def scores(view: Any) -> Any:
        view.memory["total"] = view.memory.get("total", 0) + np.ones(3).sum()
        return np.eye(3)

    view: Any = SimpleNamespace(memory={})
    for _ in range(2):
        GossipRule(scores)(view)
    checkpoint = AfterRoundFour(tmp_path / "state")
    checkpoint.offer(4, view.memory)
    total = checkpoint.resume()["total"]
    assert (total, total.shape) == (6, ())
