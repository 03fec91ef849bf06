"""Gossip rules that work on models, and the backbones, on a GPU. Runs after on_gpu.py and in its process."""

from functools import partial
from pathlib import Path

import pandas as pd
import pytest
import torch

from outagefl.simulation.run import execute
from outagefl.study.resolve import check_spec
from tests.gpu.on_gpu import _computes  # noqa: F401 (a fixture)
from tests.support.engine_runs import inputs_of, own_rule, spec_of
from tests.support.local_rules import Kept
from tests.unit.papers.test_gossip_examples import SETTING, example
from tests.unit.simulation.engines.test_resumed_runs import require_same_when_killed

HEAD = {"backbone": {"kind": "personal_head"}}
MEMORY = {"rule": {"kind": "model_memory"}}
PACKAGED = {
    "memory": ("gossip", MEMORY),
    "relative variance": ("gossip", {"rule": {"kind": "relative_variance", "forgetting": 0.2}}),
    "amplify": ("gossip", {"rule": {"kind": "amplify", "cap": 3}}),
    "ditto": ("gossip", {"backbone": {"kind": "ditto", "pull": 0.2}}),
    "personal head": ("gossip", HEAD),
    "personal head over lossy links": ("events", HEAD),
}


def play(device, engine, changes, checkpoint, hooks=None):
    spec = spec_of(engine, changes)
    with own_rule(engine, hooks or {}):
        check_spec(spec, "run")
        loaded = inputs_of(spec)
        files = dict.fromkeys(loaded, Path())
        return execute(spec, files, device, lambda *_: None, lambda what, _: loaded[what], checkpoint)


def require_same_as_on_cpu(engine, changes, hooks=None):
    on_gpu, on_cpu = Kept(), Kept()
    found = play("cuda", engine, changes, on_gpu, hooks)
    expected = play("cpu", engine, changes, on_cpu, hooks)
    models = torch.stack(on_gpu.models)
    assert models.is_cuda
    torch.testing.assert_close(models.cpu(), torch.stack(on_cpu.models), rtol=1e-3, atol=1e-4)
    pd.testing.assert_frame_equal(found, expected, rtol=1e-3, atol=1e-4)


@pytest.mark.parametrize("name", PACKAGED)
def test_a_packaged_method_trains_as_on_a_cpu(name):
    require_same_as_on_cpu(*PACKAGED[name])


@pytest.mark.parametrize("name", ["choco", "gradient_tracking"])
def test_an_example_with_its_own_messages_trains_as_on_a_cpu(name):
    require_same_as_on_cpu("gossip", SETTING | {"rule": {"kind": "own"}}, example(name))


def test_stored_models_and_personal_heads_resume(tmp_path):
    require_same_when_killed(partial(play, "cuda", "gossip", MEMORY | HEAD), tmp_path / "run.pt")
