"""What is wrong with results is named: bytes that differ, files that are gone, records that cannot be used."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from outagefl.commands import verify
from outagefl.errors import ConfigError, DataError
from outagefl.execution.cache.fingerprint import planned_digests, step_code
from outagefl.execution.provenance.steps import write_record
from outagefl.plugins import PACKAGE
from tests.paths import REPOSITORY
from tests.support.recorded_results import CHOICE, DATASET, PARTITION, make_project, run_folder, step_of

OUTAGES = "results/quick/sfg/outages"


@pytest.fixture
def project(tmp_path, monkeypatch):
    return make_project(tmp_path / "project", monkeypatch)


def found(project: Path) -> dict[str, tuple[str, str]]:
    """What is wrong: path → kind and why."""
    _, faults = verify.check(project / "results" / "quick")
    return {path: tuple(fault.split(": ", 1)) for path, fault in faults.items()}


def require_only_edited(project: Path, path: str) -> None:
    """Assert that the only fault is that the bytes of this file have changed."""
    [(faulty, (kind, reason))] = found(project).items()
    assert (faulty, kind) == (path, "edited")
    assert "checksum differs" in reason


def edit(path: str, before: str, after: str) -> None:
    text = Path(path).read_text(encoding="utf-8")
    assert before in text
    Path(path).write_text(text.replace(before, after), encoding="utf-8")


def test_results_as_they_were_made_have_no_findings(project):
    checked, faults = verify.check(project / "results" / "quick")
    assert not faults
    assert {run_folder("sfg"), run_folder("dfedavg")} <= {
        path.removeprefix("results/").removesuffix("/metrics.parquet") for path in checked
    }
    assert {f"results/{PARTITION}", f"results/{DATASET}", f"results/{CHOICE}"} <= checked


def test_a_flipped_byte_in_metrics_is_an_edit(project):
    path = Path(f"results/{run_folder('sfg')}/metrics.parquet")
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    path.write_bytes(content)
    require_only_edited(project, str(path))


@pytest.mark.parametrize(
    ("path", "before", "after"),
    [
        (f"{OUTAGES}/comparisons.csv", "0.0123", "0.0321"),
        ("results/quick/claims.html", "S3", "S4"),
        ("results/quick/config.yaml", "scale: quick", "scale: paper"),
    ],
)
def test_an_edited_result_is_named_alone(project, path, before, after):
    edit(path, before, after)
    require_only_edited(project, path)


@pytest.mark.parametrize("path", [f"results/{DATASET}/images.npy", f"results/{PARTITION}"])
def test_an_edited_input_is_named(project, path):
    Path(path).write_bytes(b"others")
    assert {path: kind for path, (kind, _) in found(project).items()} == {path.removesuffix("/images.npy"): "edited"}


@pytest.mark.parametrize(
    ("path", "named"),
    [
        (f"results/{run_folder('sfg')}", f"results/{run_folder('sfg')}/metrics.parquet"),
        (f"results/{CHOICE}", f"results/{CHOICE}"),
        (f"{OUTAGES}/figures/self_weight.png", f"{OUTAGES}/figures/self_weight.png"),
    ],
)
def test_what_was_deleted_is_missing_and_nothing_else_is_wrong(project, path, named):
    shutil.rmtree(path) if Path(path).is_dir() else Path(path).unlink()
    assert {path: kind for path, (kind, _) in found(project).items()} == {named: "missing"}


def test_inputs_that_were_deleted_are_not_missed(project):
    """They are made again when a run needs them."""
    Path(f"results/{PARTITION}").unlink()
    shutil.rmtree(f"results/{DATASET}")
    assert not found(project)


@pytest.mark.parametrize("size", [0, 20])
def test_a_truncated_record_of_a_run_is_damaged(project, size):
    path = Path(f"results/{run_folder('sfg')}/run.json")
    path.write_bytes(path.read_bytes()[:size])
    assert found(project)[str(path)][0] == "damaged"


def test_an_edited_record_of_a_run_is_named(project):
    path = f"results/{run_folder('sfg')}/run.json"
    edit(path, '"seed": 0', '"seed": 1')
    assert found(project)[path] == ("edited", "its content differs from what was recorded")


def test_a_run_of_an_earlier_version_has_no_checksums(project):
    path = Path(f"results/{run_folder('sfg')}/run.json")
    record = json.loads(path.read_text())
    path.write_text(json.dumps({key: record[key] for key in ("spec", "inputs", "code")}))
    assert found(project)[str(path)][0] == "unrecorded"


def test_a_record_of_a_job_that_is_damaged_edited_or_gone(project):
    records = [Path(f"results/provenance/{name}.json") for name in ("claims/quick", "comparisons/quick/sfg/outages")]
    records[0].write_text("{")
    edit(str(records[1]), '"title": "Outages"', '"title": "Inputs"')
    Path("results/provenance/figure/quick/sfg/outages/self_weight.json").unlink()
    wrong = found(project)
    assert wrong[str(records[0])][0] == "damaged"
    assert wrong[str(records[1])][0] == "edited"
    assert wrong[f"{OUTAGES}/figures/self_weight.png"][0] == "unrecorded"
    assert wrong["results/quick/claims.csv"][0] == "unrecorded"


def test_a_file_that_nobody_recorded_is_named_and_hidden_ones_are_not(project):
    for name in ("notes.txt", ".DS_Store"):
        Path(f"{OUTAGES}/{name}").write_text("")
    assert {path: kind for path, (kind, _) in found(project).items()} == {f"{OUTAGES}/notes.txt": "unrecorded"}


def test_a_damaged_record_of_another_scale_is_not_this_ones(project):
    record = Path("results/provenance/claims/laptop.json")
    Path("results/laptop").mkdir()
    record.write_text("{")
    assert not found(project)
    record.rename("results/provenance/claims/quick.json")
    assert found(project)


def test_records_tell_nothing_of_where_local_files_lie(project):
    record = json.loads(Path(f"results/provenance/input/{DATASET.removeprefix('inputs/')}.json").read_text())
    assert list(record["from"]) == ["source"]
    told = "".join(path.read_text(encoding="utf-8") for path in Path("results").rglob("*.json"))
    assert str(project.parent) not in told


def test_a_job_whose_code_has_changed_since_it_was_planned_is_refused(project):
    code = {**step_code((), ["runs.py"]), "digest": "0" * 64}
    with pytest.raises(DataError, match="changed since this job was planned"):
        write_record(step_of("runs/quick", [], [], code), 0.0)


def test_the_code_of_a_job_is_that_of_its_scripts_and_modules():
    found = planned_digests(step_code(["outagefl.analysis.figures.self_weight"], ["figure.py"]))
    assert {
        "script:figure.py",
        "outagefl.analysis.figures.self_weight",
        "outagefl.analysis.figures.engine.drawing",
    } <= found.keys()


def command(project: Path, *arguments: str, **environment: str) -> subprocess.CompletedProcess[str]:
    call = [sys.executable, "-m", "outagefl", "verify", *arguments]
    environment = {**os.environ, "PYTHONPATH": str(REPOSITORY / "workflow"), **environment}
    return subprocess.run(call, cwd=project, env=environment, capture_output=True, encoding="utf-8", check=False)


@pytest.mark.slow
def test_the_command_tells_in_words_and_by_its_status(project):
    done = command(project, "results/quick")
    assert (done.returncode, done.stderr) == (0, "")
    assert "checked: 2 runs, 2 inputs, 1 tuning result," in done.stdout
    edit(f"{OUTAGES}/comparisons.csv", "0.0123", "0.0321")
    done = command(project, "results/quick")
    assert done.returncode == 1
    assert "edited" in done.stdout
    assert f"    {OUTAGES}/comparisons.csv\n" in done.stdout


@pytest.mark.slow
def test_the_locale_has_no_influence(project):
    done = command(
        project, "results/quick", LC_ALL="C", PYTHONUTF8="0", PYTHONCOERCECLOCALE="0", PYTHONIOENCODING="utf-8"
    )
    assert (done.returncode, done.stderr) == (0, "")


def test_long_lists_are_cut_unless_all_is_asked_for(project):
    for number in range(12):
        Path(f"{OUTAGES}/extra{number}.txt").write_text("")
    checked, faults = verify.check(Path("results/quick"))
    assert "and 2 more (--all)" in verify.format_faults(checked, faults, 10)
    assert "extra9.txt" in verify.format_faults(checked, faults, None)


@pytest.mark.parametrize("path", ["results", "results/paper", "results/logs", "nowhere", "config"])
def test_what_holds_no_results_is_refused(project, path):
    with pytest.raises(ConfigError, match=r"expected a folder.*results of a scale"):
        verify.check(Path(path))


def test_what_was_never_made_is_told_by_the_report_that_is_lacking(project):
    [note] = verify.unfinished(Path("results/quick"))
    assert re.search("incomplete.*`outagefl reproduce --scale quick`", note)
    Path("results/quick/report.html").touch()
    assert not list(verify.unfinished(Path("results/quick")))


@pytest.mark.slow
def test_no_text_is_read_or_written_in_the_encoding_of_the_locale():
    """Every call in the library that opens a file as text says its encoding."""
    import ast  # noqa: PLC0415

    wrong = []
    for path in PACKAGE.rglob("*.py"):
        for call in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(call, ast.Call) and isinstance(call.func, ast.Attribute):
                keys = {key.arg for key in call.keywords}
                if call.func.attr in ("read_text", "write_text") and "encoding" not in keys:
                    wrong.append(f"{path}:{call.lineno}")
    assert wrong == []
