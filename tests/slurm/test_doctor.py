"""`outagefl doctor` through a profile, on the cluster of these tests."""

import re
from pathlib import Path

import pytest
import yaml

from tests.slurm.cluster import Cluster, run
from tests.slurm.test_faults import ASK_OFTEN
from tests.workflow.conftest import Project, outagefl
from tests.workflow.test_doctor import verdicts

DOCTOR = ("doctor", "--offline", "--scale", "tiny", "--cores", "1", "--profile", "profiles/slurm")


@pytest.mark.slow
def test_a_wrong_profile_is_named_and_a_right_one_is_followed(cluster: Cluster, tmp_path: Path) -> None:
    project = Project.new(tmp_path / "project")
    with (project.root / "workflow/outagefl/execution/orchestration/patches.py").open("a") as module:
        module.write(ASK_OFTEN)
    refused = outagefl(project, *DOCTOR, "--", "--set-resources", "data:slurm_partition=absent")
    print(refused.stdout, refused.stderr)
    assert refused.returncode == 1
    assert re.search(r"failed +jobs .*invalid partition.*\n +-> .*partitions.yaml", refused.stdout)
    assert (project.root / "results" / ".doctor" / "snakemake.log").exists()

    file = project.root / "profiles" / "slurm" / "config.yaml"
    profile = yaml.safe_load(file.read_text())
    profile["set-resources"]["train"] |= {"slurm_partition": "gpu", "mem_mb": 3300}
    file.write_text(yaml.safe_dump(profile))
    done = outagefl(project, *DOCTOR)
    print(done.stdout, done.stderr)
    assert done.returncode == 0
    found = verdicts(done.stdout)
    assert found.pop("device") == "warning"
    assert set(found.values()) == {"ok"}
    assert {"locks", "time limit", "gossip, float32", "checkpoint, gossip", "costs"} <= found.keys()
    assert re.search("CPU of n3.*auto.*no GPU", done.stdout)
    assert "of 3.3 GB" in done.stdout
    assert run("squeue", "--noheader", "--states=all", "--partition=gpu", "--format=%T").split() == ["COMPLETED"] * 2
