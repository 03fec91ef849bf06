"""Rules with their own local training on a GPU. Runs after on_gpu.py and in its process."""

from functools import partial

import pandas as pd
import pytest

from tests.gpu.on_gpu import _computes  # noqa: F401 (a fixture)
from tests.support.local_rules import example, play
from tests.unit.simulation.engines.test_resumed_runs import require_same_when_killed
from tests.unit.simulation.test_own_local_training import FLEETS

OPTIONS = {"ditto": {"pull": 1}, "top_k": {"share": 0.3}, "dp_fedavg": {"clip": 0.1, "noise": 0.1, "expected": 2}}


@pytest.mark.parametrize("name", OPTIONS)
def test_an_example_trains_as_on_a_cpu_and_resumes(name, tmp_path):
    run = partial(play, example(name), options=OPTIONS[name], evaluated="personal", **FLEETS["buffered"])
    pd.testing.assert_frame_equal(run(device="cuda"), run(), rtol=1e-3, atol=1e-5)
    if name == "ditto":
        require_same_when_killed(partial(run, device="cuda"), tmp_path / "run.pt")
