"""All cores are those of a container's quota. joblib treats its variable like such a quota."""

import pytest
from snakemake.utils import available_cpu_count

from outagefl.commands.estimate import count_cores


@pytest.mark.skipif(available_cpu_count() == 1, reason="needs more cores than the quota")
def test_the_commands_and_snakemake_keep_to_the_quota(project, monkeypatch):
    monkeypatch.setenv("LOKY_MAX_CPU_COUNT", "1")
    assert (count_cores("all"), count_cores("3")) == (1, 3)
    assert "Provided cores: 1 " in project.finish("--until", "data", "--cores", "all")
