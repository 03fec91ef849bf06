"""What nothing asks for any more is listed, and deleted on request alone."""

from __future__ import annotations

import fcntl
import io
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from outagefl.__main__ import main
from outagefl.commands import orphans
from outagefl.commands.common.arguments import format_bytes
from outagefl.commands.verify import check
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import checkpoint_file
from tests.support.recorded_results import CHOICE, DATASET, PARTITION, make_project, run_folder
from tests.unit.study.test_config import main_config, plan_of

OLD_RUN = "runs/sfg/local-digits-s7-0000000a"
OLD_INPUT = "inputs/partition/dirichlet-9-s7-0000000b.npz"
OLD_CHOICE = "choices/sfg/best_mean-0000000c.json"
REMNANT = "runs/sfg/.tmp-x1y2"
OLD = {OLD_RUN, OLD_INPUT, OLD_CHOICE, REMNANT}
NEEDED = {*map(run_folder, ("sfg", "dfedavg")), PARTITION, DATASET, CHOICE}


@pytest.fixture
def results(tmp_path, monkeypatch):
    """Results with orphans; what a configuration asks for is nothing, unless a test says otherwise."""
    make_project(tmp_path / "project", monkeypatch)
    root = Path("results")
    for path in (f"{OLD_RUN}/metrics.parquet", f"{OLD_RUN}/run.json", OLD_INPUT, OLD_CHOICE, f"{REMNANT}/half"):
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_text("1234567")
    monkeypatch.setattr(orphans, "planned_paths", lambda given, folder: set())
    return root


def run(monkeypatch, *arguments: str) -> int:
    monkeypatch.setattr(sys, "argv", ["outagefl", "orphans", *arguments])
    return main()


def existing(root: Path) -> set[str]:
    return {path for path in OLD | NEEDED if (root / path).exists()}


def test_orphans_are_listed_with_size_and_date_and_nothing_is_deleted(results, monkeypatch, capsys):
    os.utime(results / OLD_RUN, (1e9, 1e9))
    assert run(monkeypatch) == 0
    lines = capsys.readouterr().out.splitlines()
    assert lines[0].split() == ["14", "B", "2001-09-09", lines[0].split()[3], "run", f"results/{OLD_RUN}"]
    assert {line.split()[-1] for line in lines[:4]} == {f"results/{path}" for path in OLD}
    assert re.search("^kept: 2 runs .*no experiment.*existing results", lines[-2])
    assert lines[-1] == "4 orphans, 35 B"
    assert existing(results) == OLD | NEEDED


def test_what_an_experiment_asks_for_is_no_orphan(results):
    listed = {path.relative_to(results).as_posix() for _, path in orphans.find(results, {OLD_RUN, OLD_INPUT})}
    assert {OLD_RUN, OLD_INPUT}.isdisjoint(listed)


def test_a_checkpoint_is_an_orphan_when_its_run_is_finished_or_not_asked_for(results):
    wanted, finished, unasked = "runs/sfg/sfg-0.1-s0-0000000d", run_folder("sfg"), OLD_RUN
    for path in (wanted, finished, unasked):
        file = checkpoint_file(results, path)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(b"12")
    listed = [path for kind, path in orphans.find(results, {wanted, finished}) if kind == "checkpoint"]
    assert sorted(listed) == sorted(checkpoint_file(results, path) for path in (finished, unasked))
    orphans.remove([path for _, path in orphans.find(results, {wanted, *NEEDED})], results)
    assert [path.stem for path in (results / ".checkpoints").rglob("*.pt")] == ["sfg-0.1-s0-0000000d"]


def test_removing_keeps_what_results_were_made_from(results, monkeypatch, capsys):
    monkeypatch.setattr("sys.stdin", io.StringIO("y\n"))
    assert run(monkeypatch, "--remove") == 0
    assert capsys.readouterr().out.endswith("Deleted.\n")
    assert existing(results) == NEEDED
    _, faults = check(results / "quick")
    assert not faults


def test_removed_results_set_their_runs_inputs_and_records_free(results, monkeypatch):
    subprocess.run(["rm", "-r", "results/quick"], check=True)
    monkeypatch.setattr("sys.stdin", io.StringIO("y\n"))
    assert run(monkeypatch, "--remove") == 0
    assert existing(results) == set()
    assert not list((results / "provenance" / "input").rglob("*.json"))
    assert not list((results / "provenance" / "choice").rglob("*.json"))


@pytest.mark.parametrize(("answer", "left"), [("y\n", NEEDED), ("n\n", OLD | NEEDED), ("", OLD | NEEDED)])
def test_nothing_is_removed_without_a_yes(results, monkeypatch, answer, left):
    monkeypatch.setattr("sys.stdin", io.StringIO(answer))
    assert run(monkeypatch, "--remove") == 0
    assert existing(results) == left


def test_nothing_is_removed_while_a_workflow_is_at_work(results, monkeypatch):
    with (results / ".workflow.lock").open("a") as stream:
        fcntl.flock(stream, fcntl.LOCK_EX)
        with pytest.raises(SystemExit, match="wait until it has finished"):
            run(monkeypatch, "--remove")
    assert existing(results) == OLD | NEEDED


@pytest.mark.parametrize("path", ["provenance/claims/quick.json", f"{run_folder('sfg')}/run.json"])
def test_records_that_cannot_be_read_could_name_anything_and_stop_it(results, monkeypatch, path):
    (results / path).write_text("{")
    with pytest.raises(SystemExit, match=path):
        run(monkeypatch, "--remove")
    assert existing(results) == OLD | NEEDED


@pytest.mark.slow
def test_every_study_and_scale_is_planned_with_the_settings_given(tmp_path, monkeypatch):
    make_project(tmp_path / "project", monkeypatch)
    for scale in ("laptop", "workstation", "full_cpu", "paper"):
        Path(f"config/scales/{scale}.yaml").write_bytes(Path("config/scales/quick.yaml").read_bytes())
    wanted = orphans.planned_paths({"studies": ["sfg"], "overrides": {"sfg": {"seeds": 3}}}, Path("config"))
    studies = ["sfg", "dflaa", "fedswe", "benchmark"]
    plan = plan_of(main_config(studies=studies, overrides={"sfg": {"seeds": 3}}))
    planned = {*plan.runs, *plan.inputs, *plan.choices, *plan.searches}
    assert planned <= wanted
    assert all(re.match(r"runs/benchmark/.*-s110[01]-", path) for path in wanted - planned)  # its first trials


@pytest.mark.slow
def test_a_scale_that_cannot_be_planned_stops_it(tmp_path, monkeypatch):
    make_project(tmp_path / "project", monkeypatch)
    Path("config/scales/laptop.yaml").write_text("studies: {}\n")
    with pytest.raises(ConfigError, match=r"laptop\.yaml"):
        orphans.planned_paths({}, Path("config"))


@pytest.mark.parametrize(("count", "told"), [(0, "0 B"), (999, "999 B"), (1500, "2 kB"), (2.5e9, "2.5 GB")])
def test_sizes_are_readable(count, told):
    assert format_bytes(count) == told
