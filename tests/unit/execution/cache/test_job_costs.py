"""Jobs are filled by the estimated cost of their runs, measured or not."""

import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from outagefl.commands import estimate
from outagefl.commands.common.arguments import load_config_and_plan
from outagefl.commands.costs import runs_and_trials
from outagefl.commands.doctor_checks.capacity import capacity
from outagefl.commands.doctor_checks.protocol import Report
from outagefl.compat.costs import Costs
from outagefl.execution.cache.fingerprint import PACKAGE
from outagefl.execution.cache.jobs import JOB_SECONDS, plan_jobs, runs_by_job
from outagefl.execution.costs import CostModel, published_images, rough_seconds, unshared_seconds
from tests.paths import REPOSITORY


@pytest.fixture
def plan(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return load_config_and_plan({"scale": "quick", "studies": ["dflaa"], "overrides": {"dflaa": {"seeds": 2}}})[1]


def test_a_job_is_full_by_cost_or_by_count(plan, tmp_path):
    runs = max(runs_by_job(plan, plan.runs, 8), key=len)
    shares = [3, 0.5, 0.5, 0.1, 0.1, 0.1, 0.1, 0.95]
    seconds = {run: share * JOB_SECONDS for run, share in zip(runs, shares, strict=True)}
    assert runs_by_job(plan, runs, 3, seconds) == [runs[:1], runs[1:3], runs[3:6], runs[6:7], runs[7:]]
    assert runs[:1] in [job.entries for job in plan_jobs(plan, tmp_path, 3, seconds).by_name.values()]


def test_measured_costs_hold_and_a_gpu_is_modelled_until_it_has_some(plan):
    costs = Costs("cpu")
    exact = {path: costs.run(run.spec, published_images(plan, run.spec))["seconds"] for path, run in plan.runs.items()}
    assert rough_seconds(plan, on_gpu=False) == pytest.approx(exact)
    assert unshared_seconds(plan, "cpu") == pytest.approx(exact)
    # So small a network waits for the host, which six jobs do at the same time.
    shared = rough_seconds(plan, on_gpu=True)
    assert unshared_seconds(plan, "cuda") == pytest.approx({path: 6 * seconds for path, seconds in shared.items()})
    Path("results").mkdir(exist_ok=True)
    Path("results/costs.yaml").write_text(yaml.safe_dump({"cuda": costs.section}))
    assert rough_seconds(plan, on_gpu=True) == pytest.approx(exact)


def test_an_unknown_network_costs_as_much_as_the_nearest_and_unknown_work_nothing(plan):
    before = {on_gpu: rough_seconds(plan, on_gpu) for on_gpu in (False, True)}
    first, second, *_ = plan.runs
    changes = {first: {"model": {"kind": "mine"}}, second: {"speeds": {"kind": "mine", "intervals": "fast"}}}
    for path, change in changes.items():
        plan.runs[path] = replace(plan.runs[path], spec=plan.runs[path].spec | change)
    del before[False][second]
    assert rough_seconds(plan, on_gpu=False) == before[False]
    assert rough_seconds(plan, on_gpu=True)[first] >= before[True][first]  # it cannot be batched with the others
    assert CostModel(plan, on_gpu=True).of(plan.runs[first]).is_guess


def test_a_copy_of_the_costs_from_an_earlier_release_does_not_hide_the_operations(plan):
    before = rough_seconds(plan, on_gpu=True)
    Path("config").mkdir()
    Path("config/costs.yaml").write_text(
        yaml.safe_dump({"cpu": Costs("cpu", [REPOSITORY / "config/costs.yaml"]).section})
    )
    assert rough_seconds(plan, on_gpu=True) == before


def test_the_seeds_of_a_setting_share_one_price(plan):
    prices = CostModel(plan, on_gpu=False).known(plan.runs)
    assert len(set(map(id, prices.values()))) == sum(run.spec["seed"] == 100 for run in plan.runs.values())


def test_the_calls_of_earlier_releases_give_the_same_prices(plan):
    Path("results").mkdir(exist_ok=True)
    old, model = estimate.recorded_costs("cpu"), CostModel(plan, on_gpu=False)
    report = Report(host="here", is_remote=False, memory=10**9, free_disk=10**9)
    assert list(capacity(plan, report, old, 2)) == list(capacity(plan, report, model, 2))
    prices = {path: old.run(run.spec, model.samples(run)) for path, run in plan.runs.items()}
    table = estimate.totals(plan, [list(plan.runs)], prices, 5)
    assert table["seconds"]["all"] == pytest.approx(5 + sum(rough_seconds(plan, on_gpu=False).values()))


PLANS = """
import sys
from outagefl.__main__ import main
sys.argv = ["outagefl", "estimate", "--study", "dflaa", "--device", "cuda"]
assert main() == 0
assert not {"torch", "pandas", "matplotlib"} & sys.modules.keys()
"""


@pytest.mark.slow
def test_a_gpu_is_modelled_without_the_slow_imports(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(PACKAGE.parent))
    assert subprocess.run([sys.executable, "-c", PLANS], cwd=tmp_path, check=False).returncode == 0


@pytest.mark.slow
@pytest.mark.parametrize("scale", ["quick", "paper"])
def test_the_packaged_costs_cover_every_run(scale, tmp_path, monkeypatch):
    """If this fails, run `outagefl costs config/costs.yaml` at that scale."""
    monkeypatch.chdir(tmp_path)
    _, plan = load_config_and_plan({"scale": scale})
    for on_gpu in (False, True):
        model = CostModel(plan, on_gpu)
        assert [path for path, run in runs_and_trials(plan).items() if model.of(run).is_guess] == []
