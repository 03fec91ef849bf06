"""Interrupted runs continue first, then come the runs that are asked for first, and then all others."""

import pytest

from outagefl.execution.cache.jobs import TRAINING_PRIORITY, manifest, plan_jobs
from outagefl.execution.cache.plan import RESULTS, checkpoint_file
from tests.support import own_study


@pytest.fixture
def plan(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return own_study.project(overrides=own_study.first("factors: {clients: [4, 5, 6]}")).plan()


def cell(plan, method, clients):
    members = plan.experiments["mine/first"].members
    return [path for path, run in members if (run.method, run.spec["clients"]) == (method, clients)]


def training_jobs(plan, first, size=2):
    """The training jobs, the most urgent first."""
    jobs = plan_jobs(plan, RESULTS, size, first=first).by_name.values()
    return sorted((job for job in jobs if job.name.startswith("train/")), key=lambda job: -job.priority)


def test_whole_cells_train_in_the_given_order(plan):
    cells = [cell(plan, "dfedavg", 6), cell(plan, "dfedavg", 4)]
    one, two, *others = training_jobs(plan, [*cells[0], *cells[1], *cells[0]])
    assert [list(one.missing), list(two.missing)] == cells
    assert one.priority > two.priority > TRAINING_PRIORITY
    assert {job.priority for job in others} == {TRAINING_PRIORITY}


def test_they_share_no_job_with_other_runs(plan):
    first = cell(plan, "sfg", 5)
    assert [len(job.entries) for job in training_jobs(plan, first, size=100)] == [2, 10]
    assert [len(job.entries) for job in training_jobs(plan, [], size=100)] == [12]


def test_an_interrupted_run_continues_before_them(plan):
    interrupted = cell(plan, "sfg", 4)[1]
    file = checkpoint_file(RESULTS, interrupted)
    file.parent.mkdir(parents=True)
    file.write_text('digest\n{"round": 3}\n')
    one, two, *_ = training_jobs(plan, cell(plan, "dfedavg", 6))
    assert interrupted in one.missing
    assert one.priority > two.priority > TRAINING_PRIORITY


def test_data_and_scenarios_are_as_urgent_as_the_jobs_that_wait_for_them(plan):
    jobs = plan_jobs(plan, RESULTS, 2, first=cell(plan, "dfedavg", 6)).by_name
    by_manifest = {manifest(name): job for name, job in jobs.items()}
    urgent = max(job.priority for name, job in jobs.items() if name.startswith("train/"))
    assert {job.priority for name, job in jobs.items() if name.startswith(("data/", "scenarios/"))} == {urgent}
    assert all(by_manifest[need].priority >= job.priority for job in jobs.values() for need in job.needs)
