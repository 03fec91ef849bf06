"""Measured costs change which runs share a job, and no result."""

import yaml


def test_new_costs_split_jobs_and_leave_finished_work_alone(finished):
    costs = yaml.safe_load((finished.root / "config" / "costs.yaml").read_text())
    for network in costs["cpu"]["networks"]:
        network["step_ms"] = 10**8
    (finished.root / "results" / "costs.yaml").write_text(yaml.safe_dump(costs))
    assert finished.planned() == {}
    assert finished.planned("--forceall")["train"] == len(finished.metrics())
