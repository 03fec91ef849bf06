"""Searches with ranges on real training: what they find, and how they use the run cache."""

import shutil
from functools import partial
from types import SimpleNamespace

import pytest

from outagefl.data import image_data
from outagefl.data.datasets import digits
from outagefl.errors import TrainingError
from outagefl.execution.cache.jobs import manifest, plan_jobs
from outagefl.execution.cache.plan import is_finished, make_input
from outagefl.execution.orchestration.job_progress import saved_rounds
from outagefl.execution.training.search_job import progress, run_search
from outagefl.execution.training.train_job import train_missing
from outagefl.study import tuning
from tests.unit.study.test_tuning import members, planned, study

RATE = "training.learning_rate"


def settings_for(low, high, trials=30):
    tune = {"space": {RATE: {"low": low, "high": high}}, "seeds": [1000], "trials": trials, "keep_untuned": False}
    return study(tune, methods=["fast"], seeds=1)


def prepared(root, *arguments):
    """A plan's only search, with its inputs made."""
    plan = planned(settings_for(*arguments))
    for path, each in plan.inputs.items():
        if not (root / path).exists():
            make_input(each.what, each.spec, {name: root / need for name, need in each.needs.items()}, root / path)
    ((path, search),) = plan.searches.items()
    return plan, path, search


def choice_of(root, *arguments):
    _, _, search = prepared(root, *arguments)
    return run_search(search, root, partial(train_missing, root=root, device="cpu"))


def best_score(choice):
    return next(each["mean"] for each in choice["candidates"] if each["value"] == choice["value"])


@pytest.fixture(scope="module")
def reference(tmp_path_factory):
    return choice_of(tmp_path_factory.mktemp("reference"), 0.125, 8)


@pytest.mark.slow
@pytest.mark.parametrize(("low", "high"), [(2**-12, 2**-8), (2**8, 2**12)])
def test_a_best_rate_a_hundred_times_outside_the_first_range_is_found(reference, low, high, tmp_path):
    choice = choice_of(tmp_path, low, high)
    rate = choice["value"][RATE]
    assert rate > 100 * high or rate < low / 100
    assert (choice["value"], choice["open"]) == (reference["value"], {})
    assert best_score(choice) > 60


@pytest.mark.slow
def test_an_interrupted_search_and_a_larger_budget_go_on_from_the_cached_trials(reference, tmp_path):
    short = choice_of(tmp_path, 0.125, 8, 2)
    assert len(short["candidates"]) == 2
    assert short["open"]

    plan, path, search = prepared(tmp_path, 0.125, 8)
    trained = []

    def train(runs, most=None):
        for name in (name for name in runs if not is_finished(tmp_path / name)):
            if len(trained) == most:
                raise KeyboardInterrupt
            train_missing({name: runs[name]}, tmp_path, "cpu")
            trained.append(name)

    job = next(job for job in plan_jobs(plan, tmp_path, 4).by_name.values() if path in job.missing)
    on_cluster = SimpleNamespace(is_group=lambda: False, params={"searches": job.missing_in("results/choices/")})
    before = saved_rounds(on_cluster, tmp_path)
    with pytest.raises(KeyboardInterrupt):
        run_search(search, tmp_path, partial(train, most=1))
    assert progress(path, search, tmp_path).left(tmp_path) == 30 - 3
    assert saved_rounds(on_cluster, tmp_path)[trained[0]] > before[trained[0]]  # so a cluster grants another attempt

    assert run_search(search, tmp_path, train) == reference
    assert short["runs"] + trained == reference["runs"]
    assert progress(path, search, tmp_path).left(tmp_path) == 0
    shutil.rmtree(tmp_path / trained[0])
    assert trained[0] in progress(path, search, tmp_path).runs


def test_other_test_images_change_no_trial(reference, tmp_path, monkeypatch):
    real = digits.read(None)
    other = (255 - real.test[0][:100], (real.test[1][:100] + 1) % 10)
    monkeypatch.setattr(digits, "read", lambda _: image_data.DataSplits(real.name, real.classes, real.train, other))
    assert choice_of(tmp_path, 0.125, 8) == reference


def test_a_failed_trial_is_named_with_its_values(tmp_path):
    def fail(_):
        raise TrainingError("the rule refuses")

    (search,) = planned(settings_for(0.125, 8)).searches.values()
    with pytest.raises(TrainingError, match=r"learning_rate': 1\.0.*a min or a max.*the rule refuses"):
        run_search(search, tmp_path, fail)


def deadline_search(root, deadline):
    setting = {
        "availability": "always",
        "rounds": 2,
        "model": {"kind": "mlp", "hidden": []},
        "devices": {"kind": "lognormal", "samples_per_second": 80, "download_mbps": 1, "upload_mbps": 1},
        "clock": {"kind": "synchronous", "deadline": 60},
    }
    tune = {"space": {"clock.deadline": deadline}, "seeds": [1000], "trials": 4, "keep_untuned": False}
    plan = planned(study(tune, methods=["fast"], seeds=1, setting=setting))
    for path, each in plan.inputs.items():
        make_input(each.what, each.spec, {name: root / need for name, need in each.needs.items()}, root / path)
    ((path, search),) = plan.searches.items()
    return path, search, partial(train_missing, root=root, device="cpu")


def test_a_search_goes_on_after_a_deadline_that_no_device_can_meet(tmp_path):
    path, search, train = deadline_search(tmp_path, {"low": 0.0625, "high": 2})
    choice = run_search(search, tmp_path, train)
    assert choice["value"]["clock.deadline"] > 1
    assert choice["infeasible"][0]["value"] == search.settings["trials"][0]
    assert all("no device can meet" in each["reason"] for each in choice["infeasible"])
    assert len(choice["candidates"]) + len(choice["infeasible"]) == 4
    assert all(is_finished(tmp_path / run) for run in choice["runs"])
    assert progress(path, search, tmp_path).left(tmp_path) == 0


def test_a_fault_beside_an_infeasible_trial_ends_the_search(tmp_path, monkeypatch):
    _, search, train = deadline_search(tmp_path, {"low": 0.0625, "high": 2})
    monkeypatch.setattr("outagefl.simulation.engines.server._advance_fleet", lambda *_, **__: 1 / 0)
    with pytest.raises(TrainingError, match="ZeroDivisionError"):
        run_search(search, tmp_path, train)


def test_a_search_in_which_no_trial_can_work_fails_with_the_cause(tmp_path):
    path, search, train = deadline_search(tmp_path, {"low": 1e-4, "high": 1e-3, "max": 1e-3})
    with pytest.raises(TrainingError, match=r"no setting that can work in 4 trials.*no device can meet"):
        run_search(search, tmp_path, train)
    assert progress(path, search, tmp_path).left(tmp_path) == 0


def test_tuned_runs_wait_for_the_search_and_that_for_its_inputs(tmp_path):
    plan = planned(settings_for(0.125, 8))
    owner = {entry: job for job in plan_jobs(plan, tmp_path, 4).by_name.values() for entry in job.entries}
    ((path, search),) = plan.searches.items()
    (run,) = plan.runs
    assert owner[path].name.startswith("train/")  # so it gets a GPU, and the resources of training on a cluster
    assert manifest(owner[path].name) in owner[run].needs
    assert set(owner[path].needs) == {manifest(owner[each].name) for each in search.inputs}
    assert all(each in owner[each].missing for each in search.inputs)
    assert tuning.tuned_keys(members(settings_for(0.125, 8))[0].spec) == [RATE]
