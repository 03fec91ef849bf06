"""`outagefl estimate` measures what has no recorded cost: a user's data, network and plug-ins."""

import json
import sys
from pathlib import Path

import numpy as np
import pytest
import yaml

from outagefl.__main__ import main
from outagefl.commands.common import sample_runs, timing
from outagefl.commands.common.arguments import load_config_and_plan
from outagefl.commands.common.operations import count_operations
from outagefl.execution.costs import read_cost_file, rough_seconds
from outagefl.study.typed_run import typed_run
from tests.support.recorded_results import write

pytestmark = pytest.mark.slow

COSTS = Path("results/costs.yaml")
SETTING = {
    "dataset": "own_data",
    "clients": 4,
    "rounds": 8,
    "partition": {"kind": "dirichlet_common_test", "alpha": 10},
    "availability": {"kind": "always"},
    "model": {"kind": "line"},
    "training": {"steps": 2, "batch_size": 8, "learning_rate": 0.1},
}
NETWORK = """
import math
from torch import nn

def build(sample_shape, classes):
    return nn.Sequential(nn.Flatten(), nn.Linear(math.prod(sample_shape), classes))
"""
# It takes two seconds of the test's clock in each round.
RULE = """
from outagefl.commands.common import sample_runs

def step(view, memory):
    sample_runs.time.now += 2
    return view.model + view.innovations.mean(dim=0)
"""


class Clock:
    now = 0.0

    def process_time(self):
        return self.now


@pytest.fixture(autouse=True)
def study(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(timing, "ENOUGH", 0.001)
    rng = np.random.default_rng(0)
    np.savez("table.npz", x=rng.normal(size=(200, 5)).astype(np.float32), y=np.arange(200) % 3)
    write("mine/simulation/models/line.py", NETWORK)
    write_study()


def write_study(rule="fedavg_active", setting=SETTING):
    methods = {"ours": {"rule": {"kind": rule}}}
    content = {"title": "Mine", "engine": "server", "setting": setting, "methods": methods, "seeds": 2}
    write("mine/study.yaml", yaml.safe_dump(content | {"experiments": {"all": {"title": "All", "methods": ["ours"]}}}))


@pytest.fixture
def outagefl(monkeypatch, capsys):
    def call(*arguments, local=("--local", "own_data=table.npz")):
        monkeypatch.setattr(
            sys, "argv", ["outagefl", *arguments, "--study", "./mine", *local, "--config", "backend=autograd"]
        )
        assert main() == 0
        return capsys.readouterr()

    return call


def plan():
    return load_config_and_plan({"studies": ["./mine"], "local": {"own_data": "table.npz"}})[1]


def test_own_data_and_network_are_timed_once_and_then_known_everywhere(outagefl):
    assert rough_seconds(plan(), on_gpu=False) == {}
    first = outagefl("estimate", "--device", "cpu")
    assert "timed 6 rounds of mine: line on own_data with fedavg_active, 4 clients" in first.err
    assert "results/costs.yaml now keeps" in first.err
    assert "(results/costs.yaml)" in first.out
    assert {path.name for path in Path("results").iterdir()} - {".cache"} == {"costs.yaml"}
    (timed,) = read_cost_file(COSTS)["runs"]
    assert (timed["samples"], timed["parameters"]) == ({"shape": [5], "classes": 3, "train": 161, "test": 39}, 18)

    again = outagefl("estimate", "--device", "cpu")
    assert "timed" not in again.err
    assert again.out == first.out
    assert rough_seconds(plan(), on_gpu=False).keys() == plan().runs.keys()

    write_study(setting=SETTING | {"clients": 5})
    assert "timed" in outagefl("estimate", "--device", "cpu").err


def test_the_time_of_an_own_rule_counts(outagefl, monkeypatch):
    monkeypatch.setattr(sample_runs, "time", Clock())
    write("mine/simulation/rules/server/slow.py", RULE)
    write_study("slow")
    outagefl("estimate", "--device", "cpu")
    assert list(rough_seconds(plan(), on_gpu=False).values()) == pytest.approx([8 * 2, 8 * 2], rel=0.05)


def test_an_own_study_is_timed_before_a_budget_is_spent(outagefl):
    assert "takes the whole selection" in outagefl("estimate", "--device", "cpu", "--budget", "1").err


def test_an_own_study_gets_modelled_gpu_hours(outagefl):
    done = outagefl("estimate", "--json", "--device", "cuda")
    assert "counted the operations of mine: line on own_data" in done.err
    assert json.loads(done.out)["modelled"]["runs"] == 2
    assert "counted" not in outagefl("estimate", "--device", "cuda").err


def test_the_command_costs_measures_own_data_too(outagefl, monkeypatch):
    monkeypatch.setattr(timing, "time_job_start", lambda: 1.0)
    assert "timed 6 rounds" in outagefl("costs", "--device", "cpu").out
    assert outagefl("estimate", "--device", "cuda").err == ""


def test_data_that_are_not_downloaded_are_replaced_by_blank_images(outagefl):
    write_study(setting=SETTING | {"dataset": "cifar10"})
    done = outagefl("estimate", "--device", "cpu", local=())
    assert "rounds of mine: line on cifar10 with fedavg_active, 4 clients, on blank images" in done.err
    assert "cifar10 170 MB" in done.out
    assert not Path("resources").exists()


def test_a_faulty_network_is_named(outagefl):
    write("mine/simulation/models/line.py", NETWORK.replace("math.prod(sample_shape)", "1 // 0"))
    with pytest.raises(SystemExit, match=r"mine: line on own_data .*cannot be timed: .*line\.py.*`outagefl check`"):
        outagefl("estimate", "--device", "cpu")
    assert not COSTS.exists()


def test_the_arithmetic_of_a_linear_network_is_counted():
    model = {"kind": "mlp", "hidden": []}
    spec = typed_run({**SETTING, "engine": "server", "model": model})
    images = timing.random_images({"shape": [8, 8, 1], "classes": 10, "train": 0, "test": 0}, 1)
    counted = count_operations(spec, images, steps=2)
    training, evaluation = (sum(n * flops for n, flops, _ in counted[part]) for part in ("training", "evaluation"))
    product = 2 * 64 * 10  # of one image; a step needs one for the logits and one for the gradient
    assert evaluation == pytest.approx(1024 * product, rel=0.02)
    assert training == pytest.approx(2 * 8 * 2 * product, rel=0.02)
