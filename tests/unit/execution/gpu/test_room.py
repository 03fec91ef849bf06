"""A run that cannot fit into a job's part of a shared GPU is named before anything starts."""

from pathlib import Path

import pytest

from outagefl.errors import ConfigError
from outagefl.execution.gpu import room
from outagefl.execution.gpu.sharing import Card
from tests.unit.study.test_fleet_settings import plan_of

# 64 → 4000 → 1000 → 10 has 4,271,010 parameters, which is 17 MB. MIFA keeps one for each of 300 clients: 4.8 GiB.
LARGE = {"model": {"kind": "mlp", "hidden": [4000, 1000]}, "clients": 300, "cohort": {"kind": "uniform", "size": 10}}


@pytest.fixture(autouse=True)
def _one_gpu(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(room, "visible_devices", lambda: {"0": "GPU-a"})
    monkeypatch.setattr(room, "cards_of", lambda _: {"0": Card(16 * 1024)})


def require_room(rule, jobs, **setting):
    room.require_room(plan_of({"mine": {"rule": rule}}, **LARGE | setting), Path("results"), jobs)


def test_the_largest_number_of_jobs_that_fits_is_named():
    message = r"jobs_per_gpu: 4 leaves each job 3.2 of the GPU's 16.0 GiB.*mine.*at least 5.0 GiB.*jobs_per_gpu: 2 or"
    with pytest.raises(ConfigError, match=message):
        require_room("mifa", 4)
    require_room("mifa", 2)


def test_a_rule_without_memory_needs_only_the_updates_of_a_round():
    require_room("fedavg_active", 4)
    with pytest.raises(ConfigError, match=r"at least 4\.8 GiB"):
        require_room("fedavg_active", 4, cohort=None, availability="always")


def test_a_run_that_fits_no_part_of_the_gpu_needs_a_larger_one():
    with pytest.raises(ConfigError, match=r"jobs_per_gpu: auto leaves.*a larger GPU"):
        require_room("mifa", "auto", clients=1200)
