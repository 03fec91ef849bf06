"""``outagefl record`` keeps runs compactly, ``report`` analyses them again, and ``repeat`` checks one of them."""

import json
import shutil
import signal
import subprocess
import sys

import pandas as pd
import yaml
from matplotlib.image import imread

from outagefl.execution.provenance.records import CHECKSUM_KEY, checksum, with_checksum
from tests.workflow.conftest import Project, one_figure, outagefl, two_runs, wait_for


def call(project, *arguments, status=0):
    done = outagefl(project, *arguments, "--scale", "tiny")
    assert done.returncode == status, done.stdout + done.stderr
    assert "Traceback" not in done.stderr
    return done.stdout + done.stderr


def contents(folder):
    return {file.relative_to(folder): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


def a_run(project, folder="recorded"):
    return project.root / folder / next(iter(project.metrics()))


def rewrite(run, *, accuracy=0.0, **fields):
    """Make a stored run look as if it had been trained elsewhere, with its accuracy shifted."""
    metrics = pd.read_parquet(run / "metrics.parquet")
    metrics.loc[metrics["metric"] == "accuracy", "value"] += accuracy
    metrics.to_parquet(run / "metrics.parquet")
    record = json.loads((run / "run.json").read_text())
    del record[CHECKSUM_KEY]
    record["made"] = dict.fromkeys(record["made"], checksum(run / "metrics.parquet"))
    (run / "run.json").write_text(json.dumps(with_checksum(record | fields)))


def test_recorded_runs_give_the_same_tables_without_the_results(finished):
    assert "Added 8 runs to recorded, which now has:\n  sfg/outages: 8 of 8 runs" in call(finished, "record")
    kept = pd.read_parquet(a_run(finished) / "metrics.parquet")
    whole = pd.read_parquet(a_run(finished, "results") / "metrics.parquet")
    assert kept["value"].tolist() == whole.query("client == -1 or metric in ('accuracy', 'online')")["value"].tolist()
    assert call(finished, "verify", "recorded").endswith("all files match their records\n")
    for command in ("results", "claims", "archive", "evidence"):
        assert "`outagefl report recorded` makes" in call(finished, command, "recorded/tiny", status=1)

    original = (finished.root / "results").rename(finished.root / "original") / "tiny"
    registry = finished.root / "config" / "claims.yaml"  # a claim that the package lacks, like one of a user's study
    claims = yaml.safe_load(registry.read_text())
    del claims["sfg"]["S3-wins"]
    registry.write_text(yaml.safe_dump(claims, sort_keys=False))
    notes = call(finished, "report", "recorded", "--output", "again")
    again = finished.root / "again" / "results" / "tiny"
    tables = [file.relative_to(original) for file in original.glob("sfg/outages/tables/*.csv")]
    assert tables
    for name in ("sfg/outages/comparisons.csv", *tables):
        assert (again / name).read_text() == (original / name).read_text()
    verdicts = [pd.read_csv(each / "claims.csv", index_col="id").sort_index() for each in (again, original)]
    pd.testing.assert_frame_equal(*(each[["ours", "low", "high", "verdict"]] for each in verdicts))
    assert (again / "sfg/outages/figures/accuracy_over_time.png").is_file()
    assert "left out" not in notes
    assert imread(again / "sfg/outages/figures/self_weight.png").shape[0] < 400  # a note in place of the figure


def test_runs_are_added_as_they_finish_and_survive_the_loss_of_the_results(finished):
    runs = list(finished.metrics())
    late = finished.root / "results" / runs[0]
    late.rename(finished.root / "late")
    assert "sfg/outages: 7 of 8 runs" in call(finished, "record")
    assert len(pd.read_csv(finished.root / "recorded/tiny/sfg/outages/partial/runs.csv")) == 6
    (finished.root / "recorded" / runs[1] / "metrics.parquet").write_bytes(b"cut off")
    assert f"recorded/{runs[1]}/metrics.parquet" in call(finished, "verify", "recorded", status=1)
    assert "Added 1 run" in call(finished, "record")

    shutil.rmtree(finished.root / "results")
    shutil.copytree(finished.root / "recorded", finished.root / "results")
    finished.finish("--cores", "2")
    logs = "".join(log.read_text() for log in finished.root.glob("results/logs/train/*.log"))
    assert logs.count("trains study") == 1
    assert "Added 1 run to recorded, which now has:\n  sfg/outages: 8 of 8 runs" in call(finished, "record")
    assert set(pd.read_csv(finished.root / "recorded/tiny/runs.csv")["run"]) == set(runs)

    before = contents(finished.root / "recorded")
    shutil.rmtree(finished.root / "results")
    assert "Added 0 runs" in call(finished, "record")
    assert contents(finished.root / "recorded") == before


def test_runs_are_reused_only_while_that_is_asked_for(finished):
    first, *others = finished.metrics()
    table = "tiny/sfg/outages/comparisons.csv"
    shutil.rmtree(finished.root / "results" / first)
    call(finished, "record")
    before = contents(finished.root / "recorded")
    original = (finished.root / "results").rename(finished.root / "original")
    finished.change(one_figure)

    printed = call(finished, "reproduce", "--reuse", "recorded")
    results = finished.root / "results"
    for text in (printed, (results / "tiny/report.html").read_text()):
        assert "Reused 7 runs from recorded, and trained 1 run." in text
    assert "we took 7 from stored results" in (results / "tiny/sfg/methods.md").read_text()
    origins = pd.read_csv(results / "tiny/runs.csv", index_col="run")["reused_from"].dropna()
    assert origins.to_dict() == dict.fromkeys(others, "recorded")
    assert (results / table).read_text() == (original / table).read_text()
    assert "Nothing would be run" in call(finished, "why", "--reuse", "recorded")
    assert contents(finished.root / "recorded") == before

    printed = finished.finish("--cores", "2", "results/tiny/runs.csv")
    assert "--reuse recorded would save less than 0.1 CPU-hours, by taking 7 recorded runs" in printed
    assert (results / "tiny/runs.csv").read_text() == (original / "tiny/runs.csv").read_text()
    (earlier,) = results.glob("kept/*")
    assert len(list(earlier.glob("runs/sfg/*"))) == 8


def test_other_flags_do_not_shrink_what_is_recorded(finished):
    call(finished, "record")
    before = contents(finished.root / "recorded")
    finished.change(two_runs)
    assert "Added 0 runs" in call(finished, "record")
    assert contents(finished.root / "recorded") == before

    shutil.rmtree(finished.root / "recorded" / "tiny")
    assert "sfg/outages: 2 of 2 runs" in call(finished, "record")
    assert len(list(finished.root.glob("recorded/runs/sfg/*"))) == 8


def test_studies_without_runs_do_not_change_the_record(finished):
    call(finished, "record")
    before = contents(finished.root / "recorded")
    assert "fedswe" not in call(finished, "record", "--study", "sfg,fedswe")
    assert contents(finished.root / "recorded") == before


def test_a_damaged_or_interrupted_record_is_repaired(finished):
    call(finished, "record")
    recorded, run = finished.root / "recorded", a_run(finished)
    before = contents(recorded / "runs")
    (run / "metrics.parquet").write_bytes(b"cut off")
    assert f"    {run.relative_to(finished.root)}/metrics.parquet" in call(finished, "verify", "recorded", status=1)
    assert "Added 1 run" in call(finished, "record")
    for name in ("tiny", "provenance"):
        shutil.rmtree(recorded / name)
    (run / "run.json").unlink()
    assert "Added 1 run" in call(finished, "record")
    assert contents(recorded / "runs") == before
    call(finished, "verify", "recorded")

    (run / "metrics.parquet").write_bytes(b"cut off")
    shutil.rmtree(finished.root / "results")
    assert f"{run.relative_to(finished.root)}/metrics.parquet: edited, damaged" in call(finished, "record", status=1)


def test_a_checkout_with_windows_line_ends_keeps_the_checksums(finished):
    call(finished, "record")
    git = ["git", "-C", str(finished.root), "-c", "core.autocrlf=true"]
    for arguments in (["init", "--quiet"], ["add", "recorded"], ["checkout-index", "--all", "--prefix=clone/"]):
        subprocess.run([*git, *arguments], check=True, capture_output=True)
    assert "all files match their records" in call(finished, "verify", "clone/recorded")


def test_the_seeds_of_interim_analyses_are_recorded(finished):
    finished.change(lambda study: study.update(looks=[3]))
    call(finished, "reproduce", "--cores", "2", "--hours", "1")
    assert "sfg/outages: 10 of 10 runs" in call(finished, "record")
    shutil.rmtree(finished.root / "results")
    assert "sfg/outages: 10 of 10 runs" in call(finished, "record")
    call(finished, "report", "recorded", "--output", "again")
    assert pd.read_csv(finished.root / "again/results/tiny/claims.csv", index_col="id").loc["S3-wins", "n"] == 3


def test_a_refusal_records_nothing(finished):
    assert "expected: a folder outside results" in call(finished, "record", "--output", "results/kept", status=1)
    assert "--output: config exists" in call(finished, "record", "--output", "config", status=1)
    other = "overrides={sfg: {setting: {rounds: 7}}}"
    assert "has none of the 8 runs of sfg at scale tiny" in call(finished, "record", "--config", other, status=1)
    (a_run(finished, "results") / "metrics.parquet").write_bytes(b"cut off")
    assert "metrics.parquet: edited, damaged or without a record" in call(finished, "record", status=1)
    assert not (finished.root / "recorded").exists()


def test_a_repetition_is_compared_with_the_record(finished):
    call(finished, "record")
    run = a_run(finished)
    assert "agrees with the record: the curves of all metrics are identical" in call(finished, "repeat", str(run))

    rewrite(run, accuracy=0.004, processor="Other CPU")
    text = call(finished, "repeat", str(run / "run.json"))
    assert "This run was repeated before, on cpu with the back end " in text
    assert "the processor (recorded: Other CPU; now: " in text
    assert "The repetition agrees with the record: the final accuracy differs by 0.40 points" in text
    assert "does not agree" in call(finished, "repeat", str(run), "--tolerance", "0.3", status=1)

    inputs = json.loads((run / "run.json").read_text())["inputs"]
    inputs |= {what: f"inputs/{what}/other" for what in ("dataset", "partition", "availability")}
    rewrite(run, accuracy=0, inputs=inputs)  # the same content under another key
    assert "the data set" not in call(finished, "repeat", str(run))
    rewrite(run, accuracy=0.02, inputs=inputs, data_digest="other", data_note="images JPEG-recompressed")
    text = call(finished, "repeat", str(run), status=1)
    assert "the data set (recorded: images JPEG-recompressed; now: " in text
    assert "  the inputs: availability\n" in text  # the partition only follows from the data set
    assert "does not agree with the record: the final accuracy differs by 2.40 points, and the tolerance is 1" in text

    (repetition,) = finished.root.glob("repeated/runs/*/*/run.json")
    repetition.write_text("{")
    assert f"{repetition.relative_to(finished.root)}: damaged" in call(finished, "repeat", str(run), status=1)


def test_what_cannot_be_repeated_is_refused_before_training(finished):
    run = a_run(finished, "results")
    assert "config: not a run; expected <results>/runs/<study>/<run>" in call(finished, "repeat", "config", status=1)
    assert "expected: a folder of its own" in call(finished, "repeat", str(run), "--output", "results", status=1)
    assert "Snakefile is a file" in call(finished, "repeat", str(run), "--output", "Snakefile", status=1)
    assert "--tolerance: -1.0 (expected" in call(finished, "repeat", str(run), "--tolerance", "-1", status=1)
    (run / "metrics.parquet").write_bytes(b"cut off")
    assert "metrics.parquet: edited or damaged" in call(finished, "repeat", str(run), status=1)
    (run / "run.json").write_text((run / "run.json").read_text().replace('"rounds": 6', '"rounds": 7'))
    assert "run.json: edited" in call(finished, "repeat", str(run), status=1)
    assert not (finished.root / "repeated").exists()


def test_a_selection_without_a_finished_comparison_says_so(finished):
    for run in sorted(finished.root.glob("results/runs/sfg/*"))[1:]:
        shutil.rmtree(run)
    output = call(finished, "record", "--only", "sfg/outages")
    assert "Added 1 run to recorded, which now has:\n  sfg/outages: 1 of 8 runs\n" in output
    assert "Left out of sfg/outages, until all cells have the same seeds: 1 run." in output


def test_a_tuned_run_is_recorded_with_its_trials_and_repeated_without_them(project):
    def tuned(study):
        two_runs(study)
        study["experiments"]["outages"]["tune"] = {"space": {"training.learning_rate": [0.1, 0.3]}}

    project.change(tuned)
    project.finish("--cores", "2", "results/tiny/runs.csv")
    call(project, "record")
    trained = {run.name for run in project.root.glob("results/runs/sfg/*")}
    assert {run.name for run in project.root.glob("recorded/runs/sfg/*")} == trained
    assert "all files match their records" in call(project, "verify", "recorded")

    records = {run.parent: json.loads(run.read_text()) for run in project.root.glob("recorded/runs/sfg/*/run.json")}
    run = next(run for run, record in records.items() if record["choice"])
    assert "identical" in call(project, "repeat", str(run))
    assert len(list(project.root.glob("repeated/runs/sfg/*"))) == 1
    trial = project.root / "recorded" / records[run]["choice"]["runs"][0]
    assert "identical" in call(project, "repeat", str(trial))


def test_an_interrupted_repetition_goes_on(project: Project):
    def longer(study):
        two_runs(study)
        study["setting"] |= {"rounds": 2500, "evaluation": {"every": 50}}

    project.change(longer)
    project.finish("--cores", "2", "results/tiny/runs.csv")
    run, log = str(a_run(project, "results")), project.root / "repeat.log"
    with log.open("w") as output:
        command = [sys.executable, "-m", "outagefl", "--directory", str(project.root), "repeat", run]
        command += ["--config", "checkpoint_minutes=0.001"]
        process = subprocess.Popen(command, cwd=project.root / "workflow", stderr=output)
    wait_for(lambda: list(project.root.glob("repeated/.checkpoints/sfg/*.pt")))
    process.send_signal(signal.SIGTERM)
    assert process.wait() == 1
    assert "goes on from round" in log.read_text()
    text = call(project, "repeat", run)
    assert "goes on from round" in text
    assert "identical" in text
