"""A user's paper is reproduced piece by piece: by name, as a rehearsal, as a target, and from recorded runs."""

import subprocess

import pandas as pd

from tests.support import paper_study
from tests.workflow import warm
from tests.workflow.conftest import outagefl

SMALL = ("--scale", "paper", "--study", "./small", "--device", "cpu")


def call(project, *arguments):
    done = outagefl(project, *arguments)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr


def states(results):
    return pd.read_csv(results / "contents.csv").set_index("name")["state"].to_dict()


def test_a_paper_is_reproduced_piece_by_piece(project):
    paper_study.write(project.root)
    results, runs = project.root / "results/paper", project.root / "results/runs/small"

    printed = call(project, "reproduce", *SMALL, "--only", "small/table_2")
    assert "results/paper/small/table_2.csv: Table 2, complete" in printed
    assert "results/paper/small/table_1.csv: Table 1, 2 of 6 cells trained" in printed
    assert "--scale paper" not in printed
    assert states(results) == {"table_1": "partial", "table_2": "complete", "run_times": "omitted"}
    assert "not trained" in (results / "small/table_1.csv").read_text()
    assert "They depend on the authors&#39; hardware." in (results / "report.html").read_text()
    assert "reproduce --scale paper --study ./small --only small/table_1<" in (results / "report.html").read_text()
    first = {run: run.stat().st_mtime_ns for run in runs.glob("*/metrics.parquet")}
    assert len(first) == 4

    call(project, "reproduce", *SMALL, "--only", "headline")
    assert {run: run.stat().st_mtime_ns for run in first} == first
    assert len(list(runs.iterdir())) == 8
    assert states(results)["table_2"] == "complete"
    claims = pd.read_csv(results / "claims.csv").set_index("id")
    assert claims.loc["P1", "n"] == 2
    assert (claims.loc["P2", "settings_run"], claims.loc["P2", "settings_claimed"]) == (1, 2)
    assert "Nothing to be done" in call(project, "dry-run", *SMALL, "--only", "headline")
    assert "all files match" in call(project, "verify", *SMALL)

    call(project, "record", *SMALL)
    call(project, "report", "recorded", "--output", "again")
    for name in ("small/table_1.csv", "contents.csv"):
        assert (project.root / "again/results/paper" / name).read_text() == (results / name).read_text()

    call(project, "reproduce", *SMALL)
    assert states(results)["table_1"] == "complete"
    assert (results / "small/main/comparisons.csv").is_file()
    assert not (results / "small/longer").exists()
    call(project, "record", *SMALL)
    assert not (project.root / "recorded/paper/small/main/partial").exists()

    printed = call(project, "report", "recorded", "--only", "small/table_2,small/P2", "--output", "one")
    assert "one/results/paper/small/table_2.csv: Table 2, complete" in printed
    assert 'Claim P2, "Gossip helps": ' in printed
    one = project.root / "one/results/paper"
    assert "outagefl report FOLDER --only small/table_1<" in (one / "report.html").read_text()
    assert states(one) == {"table_1": "not selected", "table_2": "complete", "run_times": "omitted"}
    assert {file.name for file in one.glob("small/**/*.csv")} == {"table_2.csv", "runs.csv"}
    for name in ("small/table_2.csv", "claims.csv"):
        assert (one / name).read_text() == (results / name).read_text()
    cell = "small/table_2:digits:availability.probability=0.9"
    call(project, "report", "recorded", "--only", cell, "--output", "cell")
    table = pd.read_csv(project.root / "cell/results/paper/small/table_2.csv")
    assert list(table["state"]) == ["not trained", "trained"]
    refusals = {
        "small/tabel_2": "did you mean 'small/table_2'",
        "small/longer": "has no runs at scale paper",
        "dflaa/table_6": "has no stored results of dflaa",
        "small/P2:digits": "expected small/P2",
    }
    for name, reason in refusals.items():
        assert reason in outagefl(project, "report", "recorded", "--only", name, "--output", "none").stderr
        assert not (project.root / "none").exists()

    call(project, "reproduce", *SMALL, "--", "results/paper/small/longer/comparisons.csv")
    assert len(pd.read_csv(results / "small/longer/runs.csv")) == 4


def test_a_rehearsal_reaches_the_report_and_judges_nothing(project):
    paper_study.write(project.root)
    printed = call(project, "reproduce", *SMALL, "--rehearse")
    results = project.root / "results/paper-rehearsal"
    assert "This is a rehearsal" in printed
    assert "lead of sfg" not in printed.lower()
    assert not (project.root / "results/paper").exists()
    assert set(pd.read_csv(results / "claims.csv")["verdict"]) == {"demonstration"}
    assert "This is a rehearsal" in (results / "report.html").read_text()
    assert "a rehearsal" in (results / "small/table_1.html").read_text()


def test_a_selection_without_training_is_summarised_and_reported_again(project):
    paper_study.write(project.root, paper_study.WITH_THEORY)
    printed = call(project, "reproduce", *SMALL, "--study", "dflaa", "--offline", "--only", "small/figure_1")
    assert "results/paper/small/figure_1.pdf: Figure 1, computed without training" in printed
    assert "DFL-AA" not in printed
    call(project, "report", "results/paper", "--output", "again")
    assert states(project.root / "again/results/paper") == states(project.root / "results/paper")


def test_a_misspelt_path_is_reported_before_missing_data(project):
    said = project.fail("-n", "results/paper/sfg/gian.csv", scale="paper", config="offline=true")
    assert "unknown result 'results/paper/sfg/gian.csv'" in said
    assert "downloading" not in said


def test_a_path_is_enough_for_snakemake(project):
    paper_study.write(project.root, paper_study.WITH_THEORY)
    (project.root / "config/local.yaml").write_text("studies: [./small, sfg]\noffline: true\n")
    results = project.root / "results/paper"

    def snakemake(*arguments):
        command = [warm.python(), "-m", "snakemake", "-c2", *arguments]
        done = subprocess.run(command, cwd=project.root, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout + done.stderr

    assert "job=train/small-digits-main-local-s101-" in snakemake("results/paper/small/table_2.csv")
    assert {file.stem for file in results.rglob("*.*")} == {"table_2"}
    assert "not trained" not in (results / "small/table_2.csv").read_text()

    (project.root / "config/local.yaml").write_text("studies: [./small]\n")
    with (project.root / "Snakefile").open("a") as snakefile:
        snakefile.write(
            "\nrule mine:\n"
            '    input: lambda w: ["results/paper/small/table_1.csv", "results/paper/small/figure_1.png"]\n'
            '    output: touch("results/paper/small/table_2.docx")\n'
        )
    assert "main-sfg-s100" in snakemake("-n", "results/paper/small/table_2.docx")
    limited = snakemake("-n", "results/paper/small/table_2.docx", "--config", "only=[small/table_2]")
    assert "rule theory:" in limited
    assert "rule train:" not in limited
