"""On a cluster, training jobs get several cores only if there are few of them and they can use them."""

import pytest

from outagefl.commands.common.arguments import load_config_and_plan
from outagefl.execution.cache.jobs import plan_jobs


@pytest.mark.parametrize(
    ("study", "places_per_job", "most", "expected"),
    [("sfg", 0.5, 64, 1), ("sfg", 3, 64, 3), ("sfg", 3, 2, 2), ("sfg", 100, 64, 8), ("dflaa", 100, 64, 1)],
)
def test_few_jobs_share_out_the_places_of_a_cluster(tmp_path, monkeypatch, study, places_per_job, most, expected):
    monkeypatch.chdir(tmp_path)
    _, plan = load_config_and_plan({"scale": "quick", "studies": [study]})
    jobs = plan_jobs(plan, tmp_path, 10)
    training = {name for name in jobs.by_name if name.startswith("train/")}
    shared = jobs.with_threads(int(places_per_job * len(training)), most).by_name
    assert {shared[name].threads for name in training} == {expected}
    assert {job.threads for name, job in shared.items() if name not in training} == {1}
