"""Training jobs borrow the cores for which no job is waiting."""

import os
import subprocess

from tests.workflow import warm
from tests.workflow.conftest import REPOSITORY, two_runs

# On two cores, `long` runs beside `first` and then beside `second`, which each note its threads. Then it is alone.
SNAKEFILE = """
import time
from outagefl.execution.orchestration import idle_cores

idle_cores.lend(workflow)


def threads_of_long():
    return idle_cores.threads_of("long", 1)()


rule all:
    input: "long.txt", "first.txt", "second.txt"

rule train:
    output: "{job}.txt"
    priority: lambda wildcards: int(wildcards.job == "long")
    params: borrows_cores=True
    run:
        deadline = time.monotonic() + 60
        while wildcards.job == "long" and threads_of_long() == 1 and time.monotonic() < deadline:
            time.sleep(0.01)
        Path(output[0]).write_text(str(threads_of_long()))
"""


def test_a_running_job_gets_a_core_only_once_no_other_job_waits_for_it(tmp_path):
    (tmp_path / "Snakefile").write_text(SNAKEFILE)
    options = ["--cores", "2", "--scheduler", "greedy", "--force-use-threads"]
    environment = {**os.environ, "PYTHONPATH": str(REPOSITORY / "workflow")}
    subprocess.run([warm.python(), "-m", "snakemake", *options], cwd=tmp_path, env=environment, check=True)
    assert [(tmp_path / f"{job}.txt").read_text() for job in ("first", "second", "long")] == ["1", "1", "2"]


SPY = """
from outagefl.simulation.training.threads import thread_count


def scores(view):
    print("threads:", thread_count(), flush=True)
    return 0.5 ** view.gap(view.lag)
"""


def test_a_single_training_job_has_all_cores_and_other_cores_rerun_nothing(project):
    def one_spying_run(study):
        two_runs(study)
        study["methods"] = {"spy": {"rule": {"kind": "spy"}}}
        study["experiments"]["outages"] |= {"methods": ["dfedavg", "spy"], "analysis": None}

    project.change(one_spying_run)
    (project.root / "workflow/outagefl/simulation/rules/gossip/spy.py").write_text(SPY)
    target = "results/tiny/sfg/outages/runs.csv"
    project.finish(target, "--cores", "3")
    (log,) = (project.root / "results/logs/train").glob("*.log")
    assert "threads: 3" in log.read_text()
    assert project.planned(target, "--cores", "1") == {}
    assert project.planned(target, "--cores", "4", "--set-threads", "train=2") == {}
