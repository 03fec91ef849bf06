"""The price that a person applies for: its range, plain training, a cluster's limits, and the space of checkpoints."""

import json
import shutil
import sys
from dataclasses import replace
from pathlib import Path

import pytest
import torch
import yaml

from outagefl import plugins
from outagefl.__main__ import main
from outagefl.commands import costs as costs_command
from outagefl.commands.common import timing
from outagefl.commands.common.arguments import format_bytes, load_config_and_plan
from outagefl.commands.doctor_checks.capacity import capacity
from outagefl.commands.doctor_checks.protocol import Report
from outagefl.compat.costs import Costs
from outagefl.execution.costs import COSTS, SERVER_MODELS, CostModel, published_images, timed_network, timing_key
from outagefl.execution.gpu.roofline import likely_hours, with_range
from outagefl.execution.plain_training import is_plain, passes
from outagefl.execution.project import Project
from outagefl.simulation.rules.server_rule import load_rule
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.stacked import why_plain
from tests.paths import REPOSITORY

AMPLIFY = {"rule": {"kind": "amplify", "cap": 1}}
DITTO = {"backbone": {"kind": "ditto", "pull": 0.2}}
SMALL = ("--offline", "--scale", "quick", "--study", "dflaa", "--config", "overrides={dflaa: {seeds: 2}}")
LARGE = ("--offline", "--scale", "paper", "--study", "dflaa", "--device", "cuda")


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copytree(REPOSITORY / "profiles" / "slurm", "cluster")


@pytest.fixture
def estimate(monkeypatch, capsys):
    def run(*flags):
        monkeypatch.setattr(sys, "argv", ["outagefl", "estimate", *flags])
        main()
        text = capsys.readouterr().out
        return json.loads(text) if "--json" in flags else text

    return run


def plan_with(**changes):
    """Return a plan with one run of DFedAvg, named usual, and a changed copy of it under each name."""
    _, plan = load_config_and_plan({"scale": "quick", "studies": ["sfg"], "offline": True})
    usual = next(run for run in plan.runs.values() if run.spec["rule"] == {"kind": "dfedavg"})
    runs = {name: replace(usual, spec=usual.spec | change) for name, change in changes.items()}
    return replace(plan, runs={"usual": usual, **runs}, searches={})


def edit_yaml(file, change):
    content = yaml.safe_load(Path(file).read_text())
    change(content)
    Path(file).write_text(yaml.safe_dump(content))


def test_only_modelled_hours_widen_the_range():
    assert likely_hours(46) == "140 to 320"
    assert likely_hours(400) == "1,200 to 2,800"
    assert likely_hours(1, measured=10) == "13 to 17"
    assert "so expect 13 to 17." in with_range("It takes 11 hours.", hours=11, modelled=1)
    assert with_range("It takes 11 hours.", hours=11, modelled=0) == "It takes 11 hours."


def test_the_price_and_the_simulator_agree_on_which_runs_are_plain():
    plan = plan_with(
        amplify=AMPLIFY,
        ditto=DITTO,
        head={"backbone": {"kind": "personal_head"}},
        regression={"objective": {"kind": "regression"}},
        f1={"objective": {"kind": "classification", "score": "macro_f1"}},
    )
    plain = {name for name, run in plan.runs.items() if is_plain(run.settings)}
    assert plain == {name for name, run in plan.runs.items() if why_plain(run.settings, "auto")}
    assert plain == {"amplify", "ditto", "regression"}


BRANCHES = """
def local_training(module, client):
    if client.round:
        client.fit(module)
    else:
        client.fit(module)
    client.fit(module)
    client.fit(module)
    return client.update(module)
"""


def test_each_fit_of_a_round_is_a_pass():
    plan = plan_with(amplify=AMPLIFY, ditto=DITTO, own={"rule": {"kind": "thrice"}})
    Path("own/rules/gossip").mkdir(parents=True)
    Path("own/rules/gossip/thrice.py").write_text(BRANCHES)
    plugins.use([Path("own")])
    assert [passes(run.settings) for run in plan.runs.values()] == [1, 1, 2, 3]


def test_own_local_training_is_priced_client_by_client():
    plan = plan_with(amplify=AMPLIFY, ditto=DITTO)
    usual, amplify, ditto = CostModel(plan, on_gpu=True).known(plan.runs).values()
    as_autograd = CostModel(plan, on_gpu=True, backend="autograd").of(plan.runs["usual"])
    assert amplify.seconds(1) == as_autograd.seconds(1) > usual.seconds(1)
    assert ditto.seconds(1) == pytest.approx(2 * amplify.seconds(1), rel=0.1)
    usual, amplify, ditto = CostModel(plan, on_gpu=False).known(plan.runs).values()
    assert usual.seconds() < amplify.seconds() < ditto.seconds()
    assert ditto.seconds() - amplify.seconds() == pytest.approx((amplify.seconds() - usual.seconds()) * 2.5 / 1.5)
    assert not ditto.is_guess
    assert len({timing_key(plan, run) for run in plan.runs.values()}) == 3


def test_the_doctors_timings_replace_the_model_also_for_plain_runs(monkeypatch):
    plan = plan_with(ditto=DITTO)
    backends = []
    train = LocalTrainer.train

    def noted(trainer, *arguments):
        backends.append(trainer.backend.name)
        return train(trainer, *arguments)

    monkeypatch.setattr(LocalTrainer, "train", noted)
    monkeypatch.setattr(timing, "seconds_per_unit", lambda call, *_: call(1) and 1e-3)
    (usual, images, _), (ditto, _, _) = costs_command.networks_of(plan, 1)
    plain = timing.time_network(ditto, images, 1, torch.device("cpu"), "auto")
    assert backends == ["autograd"]
    stacked = {key: value for key, value in plain.items() if key != "plain"} | {"step_ms": 0.01}
    assert timed_network(plan.runs["usual"].settings, published_images(plan, usual)).items() <= stacked.items()

    section = Costs("cpu").section | {"device": "a GPU"}
    costs_command.store(COSTS[0], "cuda", section | {"networks": [stacked]})
    prices = CostModel(plan, on_gpu=True).known(plan.runs)
    assert [bool(cost.origin) for cost in prices.values()] == [True, False]  # a stack's time says nothing about Ditto
    costs_command.store(COSTS[0], "cuda", section | {"networks": [plain]})
    prices = CostModel(plan, on_gpu=True).known(plan.runs)
    assert all("a GPU" in cost.origin for cost in prices.values())
    assert prices["ditto"].seconds() > prices["usual"].seconds()


def test_the_estimate_and_a_budget_give_the_range_until_a_gpu_is_measured(estimate):
    def budget_note():
        given = {"scale": "quick", "studies": ["dflaa"], "offline": True, "device": "cuda", "budget": 100}
        return Project.resolve(given).plan().notes[0]

    for text in (estimate(*SMALL, "--device", "cuda"), budget_note()):
        assert "plan for" in text
        assert "at least 3 to 7 times its own. `outagefl doctor` narrows the range" in text
    costs_command.store(COSTS[0], "cuda", Costs("cpu").section | {"device": "a GPU"})
    for text in (estimate(*SMALL, "--device", "cuda", "--profile", "cluster"), budget_note()):
        assert "plan for" not in text
        assert "modelled" not in text


def test_a_profile_gives_each_job_a_gpu_and_a_time_limit(estimate):
    alone = estimate(*LARGE, "--json")["modelled"]["seconds_with_one_job_per_gpu"]["missing"]
    found = estimate(*LARGE, "--json", "--profile", "cluster")
    study = found["missing"]["dflaa"]
    h200, a100 = found["modelled"]["prices"]
    assert found["cluster"] == {"jobs": 200, "minutes": 240, "jobs_over_limit": 0}
    assert study["seconds"]["cuda"] == pytest.approx(alone) == h200["seconds"]
    assert h200["likely_seconds"] == pytest.approx([3 * alone, 7 * alone], rel=0.01)
    assert a100["seconds"] > h200["seconds"]
    assert 0 < h200["likely_jobs_over_limit"][1] <= study["jobs"]

    edit_yaml("cluster/partitions.yaml", lambda file: file["partitions"]["gpu"].update(max_runtime=1))
    limits = estimate(*LARGE, "--json", "--profile", "cluster")["cluster"]
    assert limits["minutes"] == 1
    assert h200["likely_jobs_over_limit"][1] < limits["jobs_over_limit"] <= study["jobs"]


@pytest.mark.parametrize(("runtime", "minutes"), [("120 * attempt", 120), ("3h", 180), (5000, 1440)])
def test_the_time_limit_is_that_of_the_first_attempt_within_the_partition(estimate, runtime, minutes):
    edit_yaml("cluster/config.yaml", lambda file: file["set-resources"]["train"].update(runtime=runtime))
    found = estimate(*SMALL, "--json", "--profile", "cluster")
    assert (found["device"], found["cluster"]["minutes"]) == ("cpu", minutes)


def test_a_profile_without_an_executor_is_no_cluster(estimate):
    Path("cluster/config.yaml").write_text("keep-going: true\n")
    assert estimate(*SMALL, "--json", "--profile", "cluster")["cluster"] is None


@pytest.mark.parametrize(
    ("file", "change", "message"),
    [
        ("config", lambda file: file.pop("jobs"), "lacks the key jobs"),
        ("config", lambda file: file["set-resources"]["train"].update(runtime="soon"), "runtime.*soon"),
        ("config", lambda file: file.update({"slurm-partition-config": "gone.yaml"}), "not found: .*gone.yaml"),
        ("partitions", lambda file: file["partitions"]["cpu"].update(max_time=5), "partitions.yaml: .*max_time"),
    ],
)
def test_a_mistake_in_the_profile_is_named(estimate, file, change, message):
    edit_yaml(f"cluster/{file}.yaml", change)
    with pytest.raises(SystemExit, match=message):
        estimate(*SMALL, "--profile", "cluster")


def test_the_estimate_and_the_doctor_give_the_same_space_for_checkpoints(estimate):
    edit_yaml("cluster/config.yaml", lambda file: file.update(jobs=3))
    space = estimate(*SMALL, "--json", "--profile", "cluster")["checkpoint_bytes"]
    _, plan = load_config_and_plan({"scale": "quick", "studies": ["dflaa"], "overrides": {"dflaa": {"seeds": 2}}})
    assert space == (3 + 1) * 7 * next(iter(plan.runs.values())).spec["clients"] * 1834 * 4
    assert f"Checkpoints can need up to {format_bytes(space)}" in estimate(*SMALL, "--profile", "cluster")
    Path("results").mkdir(exist_ok=True)
    report = Report(host="node", is_remote=True, memory=10**9, free_disk=10**9)
    disk, *_ = capacity(plan, report, CostModel(plan, on_gpu=False), at_once=3)
    assert f"up to {format_bytes(space)} for checkpoints" in disk.found


def test_no_packaged_server_rule_keeps_more_models_than_a_checkpoint_is_priced_for():
    _, plan = load_config_and_plan({"scale": "paper", "studies": ["fedswe"], "offline": True})
    rules = {run.spec["rule"]["kind"]: run.spec["rule"] for run in plan.runs.values()}
    assert {"fedswe", "mifa"} <= rules.keys()
    for settings in rules.values():
        memory = load_rule(settings).memory(10, torch.zeros(1000))
        models = sum(kept.numel() for kept in memory.values()) / 1000
        assert 1 + models <= 10 + SERVER_MODELS, settings
