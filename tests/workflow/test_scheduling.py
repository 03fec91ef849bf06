"""Jobs start in the order of their priorities, although the scheduler draws its candidates at random."""

import os
import subprocess

import pytest

from tests.workflow import warm
from tests.workflow.conftest import REPOSITORY

JOBS = 12
SNAKEFILE = f"""
rule all:
    input: expand("{{number}}.txt", number=range({JOBS}))

rule job:
    output: touch("{{number}}.txt")
    priority: lambda wildcards: 1 + 1 / (2 + int(wildcards.number))
    shell: "echo {{wildcards.number}} >> order"
"""
PATCH = "from outagefl.execution.orchestration import scheduling\nscheduling.offer_urgent_jobs()\n"


@pytest.mark.parametrize("is_patched", [True, False])
def test_priorities_hold_among_more_jobs_than_the_sample_only_with_the_patch(tmp_path, is_patched):
    (tmp_path / "Snakefile").write_text((PATCH if is_patched else "") + SNAKEFILE)
    options = ["--cores", "1", "--scheduler", "greedy", "--scheduler-subsample", "1"]
    environment = {**os.environ, "PYTHONPATH": str(REPOSITORY / "workflow")}
    subprocess.run([warm.python(), "-m", "snakemake", *options], cwd=tmp_path, env=environment, check=True)
    order = list(map(int, (tmp_path / "order").read_text().split()))
    assert (order == list(range(JOBS))) == is_patched
