"""A whole tiny reproduction through Snakemake: what is made, what is made again, what a killed one leaves."""

import json
import re
import shutil
import subprocess
from pathlib import Path

import pandas as pd
import pytest

from outagefl.commands.run import read_spec
from outagefl.errors import ConfigError
from tests.workflow import warm, workspaces
from tests.workflow.conftest import Project, outagefl, two_runs

RUNS = "results/tiny/runs.csv"  # the target of tests that need no figures
FIGURES = ("accuracy_over_time", "paired_differences", "self_weight", "effective_lag")


def test_a_reproduction_makes_index_tables_figures_and_claims(finished):
    results = finished.root / "results" / "tiny"
    index = pd.read_csv(results / "runs.csv")
    assert len(index) == 4 * 2
    assert set(index["method"]) == {"dfedavg", "sfg", "sfg_cut", "always_on"}
    for run in index["run"]:
        record = json.loads((finished.root / "results" / run / "run.json").read_text())
        assert record["spec"]["rounds"] == 6
        assert record["packages"]["torch"]
        assert record["device"] != "auto"
    for name in ("comparisons.csv", "comparison.tex", "comparison.html"):
        assert (results / "sfg" / "outages" / name).stat().st_size > 0
    for figure in FIGURES:
        assert (results / "sfg" / "outages" / "figures" / f"{figure}.png").read_bytes().startswith(b"\x89PNG")
        assert (results / "sfg" / "outages" / "figures" / f"{figure}.pdf").read_bytes().startswith(b"%PDF")
    assert "S3" in set(pd.read_csv(results / "claims.csv")["id"])


def test_a_training_job_logs_its_progress(finished):
    logs = "".join(path.read_text() for path in (finished.root / "results" / "logs" / "train").glob("*.log"))
    assert "round 6/6, accuracy 0." in logs
    assert "ETA 0 s" in logs


def trained(project, **options):
    return [name for name in workspaces.planned(project, **options) if name.startswith("run ")]


def elsewhere(project: Project) -> list[str | Path]:
    """The command that starts the workflow from another folder."""
    options = ["--snakefile", project.root / "Snakefile", "--directory", project.root]
    return [warm.python(), "-m", "snakemake", *options]


def test_what_killed_jobs_left_is_swept_in_the_folder_of_the_results_wherever_the_workflow_was_started(
    finished, tmp_path
):
    results = finished.root / "results"
    for remnant in (results / "tiny" / "sfg" / ".tmp-1", results / "runs" / ".tmp-2"):
        remnant.mkdir()
        (remnant / "half.png").write_bytes(b"half a figure")
    (finished.root / RUNS).unlink()
    subprocess.run([*elsewhere(finished), RUNS, "--cores", "1", "--config", "scale=tiny"], cwd=tmp_path, check=True)
    assert not list(results.rglob(".tmp-*"))
    assert not (results / ".jobs").exists()


def test_a_new_experiment_trains_only_runs_that_no_other_has(finished):
    def add_an_experiment(study):
        study["experiments"]["gamma"] = {
            "title": "A second experiment",
            "factors": {"availability": ["bernoulli"]},
            "methods": ["dfedavg", "sfg", "local"],
        }

    finished.change(add_an_experiment)
    assert trained(finished) == [f"run sfg/local-digits-bernoulli-s{seed}" for seed in (100, 101)]


def test_a_damaged_run_is_refused_until_it_is_deleted_and_runs_that_lack_a_file_are_trained_again(finished):
    before = finished.metrics()
    damaged, *incomplete = list(before)[:3]
    with (finished.root / "results" / damaged / "metrics.parquet").open("ab") as stream:
        stream.write(b"x")
    (finished.root / "results/tiny/sfg/outages/figures/effective_lag.png").unlink()
    output = finished.fail("--cores", "2")
    line = next(line for line in output.splitlines() if line.startswith("outagefl: "))
    assert damaged in line
    assert f"delete results/{damaged}" in line

    shutil.rmtree(finished.root / "results" / damaged)
    lacking = [
        finished.root / "results" / run / name
        for run, name in zip(incomplete, ("metrics.parquet", "run.json"), strict=True)
    ]
    for path in lacking:
        path.unlink()
    assert len(trained(finished)) == 3
    finished.finish("--cores", "2", RUNS)
    assert finished.metrics() == before
    assert all(path.is_file() for path in lacking)
    assert finished.planned(RUNS) == {}


def test_settings_can_be_overridden_on_the_command_line(finished):
    runs = trained(finished, config="overrides={sfg: {seeds: 3, setting: {training: {learning_rate: 0.2}}}}")
    assert [run[-4:] for run in runs] == ["s102"] * 4


def test_single_files_and_runs_are_targets(project):
    project.change(two_runs)
    outages = project.root / "results/tiny/sfg/outages"
    wanted = {"comparison.html", "figures/self_weight.png"}
    project.finish("--cores", "2", *(f"results/tiny/sfg/outages/{name}" for name in wanted))
    assert all((outages / name).stat().st_size > 0 for name in wanted)

    run = pd.read_csv(outages / "runs.csv")["run"][0]
    shutil.rmtree(project.root / "results" / run)
    project.finish("--cores", "2", f"results/{run}/metrics.parquet")
    assert (project.root / "results" / run / "metrics.parquet").is_file()


def test_what_is_finished_is_a_target_too_and_stays_as_it_is(finished):
    runs = [f"results/{run}/metrics.parquet" for run in finished.metrics()]
    index = "results/tiny/sfg/outages/runs.csv"
    assert "Nothing to be done" in finished.finish("--cores", "1", index, f"./{runs[0]}")
    subprocess.run(["rm", "-r", (finished.root / runs[1]).parent], check=True)
    assert finished.planned(runs[0], runs[1]) == {"train": 1}
    assert finished.planned(runs[0]) == {}
    assert finished.planned(index) == {"train": 1, "analysis": 1}
    assert "MissingRuleException" in finished.fail("-n", runs[0].replace("-s", "-t"))


def write_spec(project: Project, edit) -> Path:
    """The spec of a run, edited, in a file of its own."""
    run = next(iter(project.metrics()))
    record = json.loads((project.root / "results" / run / "run.json").read_text())
    edit(record["spec"])
    path = project.root / "spec.json"
    path.write_text(json.dumps(record["spec"]))
    return path


def test_a_bad_spec_is_one_clear_line(finished):
    write_spec(finished, lambda spec: spec["rule"].update(kind="sgf"))
    done = outagefl(finished, "run", "spec.json", "--output", "again")
    assert done.returncode == 1
    assert re.fullmatch(r"outagefl: spec\.json: .*unknown gossip rule 'sgf'.*\n", done.stderr)
    assert not (finished.root / "again").exists()


@pytest.mark.parametrize(
    ("edit", "message"),
    [
        (lambda spec: spec.update(round=3), "unknown key 'round'; did you mean 'rounds'?"),
        (lambda spec: spec.pop("clients"), "the key 'clients' is missing"),
    ],
)
def test_mistakes_in_a_spec(finished, edit, message):
    with pytest.raises(ConfigError, match=rf"spec\.json: {re.escape(message)}"):
        read_spec(write_spec(finished, edit))


def test_from_another_folder_the_settings_of_the_profile_hold(project, tmp_path):
    done = subprocess.run([*elsewhere(project), "--dry-run"], cwd=tmp_path, capture_output=True, text=True, check=True)
    assert f"workflow specific profile {project.root / 'profiles' / 'default'}" in done.stderr
    assert "results/quick/report.html" in done.stdout + done.stderr
