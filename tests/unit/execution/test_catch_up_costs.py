"""The cost model's count of steps, against that of drawn outages."""

import numpy as np
import pytest

from outagefl import components
from outagefl.execution.costs import model_bytes, run_workload
from tests.recorded import EVERY_RUN

SAMPLES = {"shape": [8, 8, 1], "classes": 10, "train": 1000, "test": 100}


@pytest.mark.parametrize(
    "availability",
    [
        {"kind": "always"},
        {"kind": "markov", "mean_on": 8, "mean_off": 16},
        {"kind": "offline_share", "share": 0.6},
        {"kind": "offline_share", "share": 0.8, "mean_off": 10},
        {"kind": "offline_share", "share": 0.66, "mean_off": 2, "draws": 1},
        {"kind": "offline_share", "share": 0.8, "mean_off": 5, "concentration": 2, "draws": 30},
    ],
)
def test_steps_are_those_of_drawn_outages(availability):
    matrix, options = components.load("availability", availability)
    age, ages_online = np.zeros(100), []
    for online in matrix(300, 100, np.random.default_rng(0), **options):
        ages_online.extend(age[online])
        age = np.where(online, 0, age + 1)
    spec = EVERY_RUN["dfedavg"] | {"clients": 100, "rounds": 300, "availability": availability}
    for most in (0, 3):
        steps, _ = run_workload(spec | {"rule": {"kind": "dfedavg", "catch_up": most}}, SAMPLES)
        assert steps == pytest.approx(spec["training"]["steps"] * (1 + np.minimum(ages_online, most)).sum(), rel=0.05)


def test_the_memory_of_a_run_has_room_for_a_model_on_each_link():
    spec = {"engine": "gossip", "clients": 100, "rule": {"kind": "model_memory"}}
    assert model_bytes(spec, {"parameters": 1}) >= 4 * (100 + 720)  # SFG's graph has about 360 edges
    assert model_bytes(spec | {"rule": {"kind": "dfedavg"}}, {"parameters": 1}) == 4 * 100
