"""Results of earlier releases open, verify and give a report. Newer ones are refused, and no report is lost."""

import json
import shutil
import signal
import stat
import sys
import tarfile
import zipfile
from pathlib import Path

import pandas as pd
import pytest
import yaml

from outagefl import __version__
from outagefl.__main__ import main
from outagefl.analysis.measurements.fidelity import AS_PUBLISHED
from outagefl.analysis.steps.planning import result_steps
from outagefl.commands.common.arguments import load_config_and_plan
from outagefl.commands.orphans import find, used_paths
from outagefl.commands.verify import check
from outagefl.execution.provenance.records import CHECKSUM_KEY, FORMAT, environment, with_checksum
from outagefl.execution.provenance.report_snapshots import snapshot_folders, snapshot_replaced_report
from outagefl.files import checksum
from tests.paths import TEST_DATA

STORED = TEST_DATA / "stored"
FIRST = "93484b3"
SECOND = "a1b42fe"
RESULTS = Path("results")
QUICK = RESULTS / "quick"
AS_STORED = {"fedswe": {"setting": {"protocol": "paper"}}}  # the default of the releases that stored these runs
NEW = Path("outagefl-report/results/quick")


@pytest.fixture(autouse=True)
def command(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("OUTAGEFL_PLUGINS", "")

    def call(*arguments):
        monkeypatch.setattr(sys, "argv", ["outagefl", *map(str, arguments)])
        return main()

    return call


def unpack(release, folder="."):
    with tarfile.open(STORED / f"{release}.tar.xz") as archive:
        archive.extractall(folder, filter="data")


def unpack_with_its_scale(release):
    """Unpack results with a user's own copies of the scale and the study sfg that they were trained with."""
    unpack(release)
    with tarfile.open(STORED / "configs.tar.xz") as archive:
        for file in (Path("config/scales/quick.yaml"), Path("config/studies/sfg.yaml")):
            file.parent.mkdir(exist_ok=True)
            file.write_bytes(archive.extractfile(f"{release}/{file}").read())


def contents(folder):
    return {path.relative_to(folder): checksum(path) for path in folder.rglob("*") if path.is_file()}


def rewrite(file, change):
    """Change a record, as if it had been written so."""
    record = json.loads(file.read_text())
    del record[CHECKSUM_KEY]
    change(record)
    file.write_text(json.dumps(with_checksum(record)))


def assert_same_measurements(old, experiments):
    tables = sorted(old.glob("*/*/comparisons.csv"))
    assert len(tables) == experiments
    columns = ["method", "mean", "difference", "n"]  # the first release had bootstrap intervals
    for table in tables:
        pd.testing.assert_frame_equal(pd.read_csv(NEW / table.relative_to(old))[columns], pd.read_csv(table)[columns])
    assert (NEW / "runs.csv").read_text() == (old / "runs.csv").read_text()
    assert check(NEW)[1] == {}


def test_a_report_that_is_ended_with_kill_leaves_nothing_behind(command, monkeypatch, capsys):
    def killed_while_writing(_, new, _scope):
        new.mkdir()
        assert signal.getsignal(signal.SIGTERM) is not handler  # otherwise the signal would end pytest
        signal.raise_signal(signal.SIGTERM)

    unpack(FIRST)
    before, handler = set(Path().iterdir()), signal.getsignal(signal.SIGTERM)
    monkeypatch.setattr("outagefl.analysis.steps.stored.remake.remake_scale", killed_while_writing)
    assert command("report", ".") != 0
    assert "interrupted" in capsys.readouterr().err
    assert set(Path().iterdir()) == before
    assert signal.getsignal(signal.SIGTERM) is handler


def test_a_misspelt_folder_is_named_as_missing(command):
    with pytest.raises(SystemExit, match="recordd: no such file or folder; expected a folder with the results"):
        command("report", "recordd")


@pytest.mark.slow
def test_the_first_release_gives_a_report_with_a_users_study_and_without_its_plugin(command):
    unpack(FIRST)
    claim = {"source": "Table 1", "text": "It helps", "experiment": "first", "published": 1, "unit": "points"}
    claim["statistic"] = {"kind": "gain", "method": "half_life", "baseline": "local"}
    rewrite(RESULTS / "provenance/claims/quick.json", lambda each: each["settings"]["claims"].update(mine={"M": claim}))
    before = contents(RESULTS)
    assert command("report", ".") == 0
    assert contents(RESULTS) == before
    assert_same_measurements(QUICK, 4)
    page = (NEW / "report.html").read_text()
    assert f"<dt>Trained by</dt><dd>outagefl 0.1.0, commit {FIRST}" in page
    assert (NEW / "sfg/outages/figures/accuracy_over_time.png").is_file()
    assert "AUC" in (NEW / "dflaa/loss/tables/accuracy_table.csv").read_text()
    assert (NEW / "sfg/outages/figures/accuracy_over_rounds.png").is_file()
    old_table = "dflaa/loss/tables/accuracy_loss_auc.csv"
    pd.testing.assert_frame_equal(pd.read_csv(NEW / old_table), pd.read_csv(QUICK / old_table))
    assert ">accuracy<" in (NEW / old_table).with_suffix(".html").read_text()
    claims = pd.read_csv(NEW / "claims.csv", index_col="id")
    gain = pd.read_csv(QUICK / "mine/first/comparisons.csv").query("method == 'half_life'")["difference"].iloc[0]
    assert claims.loc["M", "ours"] == pytest.approx(gain)
    assert claims.loc["M", "fidelity"] == AS_PUBLISHED
    assert claims.loc["S1", "verdict"] == "reproduced"
    assert "S6" not in claims.index


@pytest.mark.slow
def test_an_archive_of_the_second_release_gives_a_report_and_its_code_is_not_run(command, tmp_path):
    unpack(SECOND)
    rule = Path("my_rules/simulation/rules/gossip/mine.py")
    rule.parent.mkdir(parents=True)
    rule.write_text("raise SystemExit('executed')\n")
    Path("config/local.yaml").write_text(f"plugins: [{tmp_path}/my_rules]\nlocal: {{custom: /data/trace.csv}}\n")
    assert command("archive", QUICK, "--output", "a.zip") == 0
    with zipfile.ZipFile("a.zip") as archive:
        assert {f"plugins/{rule}", "workflow/outagefl/files.py", "config/claims.yaml"} <= set(archive.namelist())
        assert yaml.safe_load(archive.read("config/local.yaml")) == {"plugins": ["plugins/my_rules"], "local": {}}
    assert command("verify", "a.zip") == 0
    assert command("report", "a.zip") == 0
    assert_same_measurements(QUICK, 3)
    old = pd.read_csv(QUICK / "claims.csv", index_col="id")["ours"].dropna()
    assert len(old) > 3
    old[["S3", "S3-wins"]] = float("nan")  # withdrawn, since these runs are not of the paper's experiment
    pd.testing.assert_series_equal(pd.read_csv(NEW / "claims.csv", index_col="id")["ours"][old.index], old)


@pytest.mark.slow
@pytest.mark.filterwarnings("error::DeprecationWarning:outagefl.*")  # they must open with the next pandas too
@pytest.mark.parametrize("release", [FIRST, SECOND])
def test_stored_results_open_and_verify(command, release):
    unpack(release)
    for place in (".", RESULTS, QUICK):
        assert command("verify", place) == 0
    assert command("claims", QUICK) == 0
    assert command("results", QUICK) == 0


def test_todays_plan_finds_all_runs_of_the_second_release():
    unpack_with_its_scale(SECOND)
    assert set(load_config_and_plan({"overrides": AS_STORED})[1].runs) == set(pd.read_csv(QUICK / "runs.csv")["run"])


@pytest.mark.parametrize("file", ["runs/sfg/*/metrics.parquet", "runs/sfg/*/run.json", "quick/sfg/*/runs.csv"])
def test_no_report_is_made_from_damaged_files(command, file):
    unpack(SECOND)
    damaged = next(RESULTS.glob(file))
    damaged.write_bytes(damaged.read_bytes()[:-9])
    with pytest.raises(SystemExit, match=f"{damaged}: .*damaged"):
        command("report", QUICK)
    assert {path.name for path in Path().iterdir()} == {"results", "config"}


@pytest.mark.parametrize(("output", "fault"), [("config", "exists"), ("results/new", "lies in the stored results")])
def test_a_report_goes_to_a_new_folder(command, output, fault):
    unpack(SECOND)
    with pytest.raises(SystemExit, match=fault):
        command("report", "--output", output)


def test_records_name_version_and_format():
    assert environment(0).items() >= {"version": __version__, "format": 3}.items()


@pytest.mark.slow
@pytest.mark.parametrize("file", ["provenance/claims/quick.json", "runs/sfg/*/run.json"])
@pytest.mark.parametrize("call", ["reproduce", "claims", "results", "orphans --remove", "report", "verify", "archive"])
def test_a_newer_format_is_refused_before_anything_is_written(command, tmp_path, call, file):
    unpack(SECOND)
    next(RESULTS.glob(file)).write_text(json.dumps({"format": FORMAT + 1, "version": "9.0"}))
    before = contents(tmp_path)
    with pytest.raises(SystemExit, match=f"has format {FORMAT + 1}, written by outagefl 9.0; .* Upgrade outagefl"):
        command(*call.split())
    assert contents(tmp_path) == before


@pytest.mark.filterwarnings("ignore:Duplicate name")
@pytest.mark.parametrize(
    ("name", "mode", "fault"),
    [("../x", 0, "outside"), ("{here}/x", 0, "outside"), ("x", stat.S_IFLNK, "is a link"), ("first", 0, "twice")],
)
def test_an_unsafe_zip_is_refused(command, tmp_path, name, mode, fault):
    member = zipfile.ZipInfo(name.format(here=tmp_path))
    member.external_attr = mode << 16
    with zipfile.ZipFile("a.zip", "w") as archive:
        archive.writestr("first", "")
        archive.writestr(member, "first")
    with pytest.raises(SystemExit, match=f"a.zip: unsafe: .*{fault}"):
        command("verify", "a.zip")


@pytest.mark.parametrize(
    ("start", "end", "new"),
    [(9000, None, b""), (9000, 9900, b""), (9000, 9900, bytes(900))],
    ids=["cut", "gap", "zeros"],
)
def test_a_damaged_zip_is_refused(command, start, end, new):
    unpack(SECOND, "project")
    file = Path(shutil.make_archive("a", "zip", "project"))
    content = bytearray(file.read_bytes())
    content[start:end] = new
    file.write_bytes(content)
    with pytest.raises(SystemExit, match=r"a\.zip: damaged"):
        command("verify", "a.zip")


def test_a_zip_is_held_against_its_manifest(command, capsys):
    unpack(SECOND, "project")
    listed = {**contents(Path("project")), "gone.py": "0"}
    Path("project/SHA256SUMS").write_text("".join(f"{digest}  {path}\n" for path, digest in listed.items()))
    Path("project/config/config.yaml").write_text("")
    Path("project/new.py").write_text("")
    assert command("verify", shutil.make_archive("a", "zip", "project")) == 1
    lines = [line.strip().partition(":")[0] for line in capsys.readouterr().out.splitlines()]
    assert lines[:6] == ["additional", "new.py", "edited", "config/config.yaml", "missing", "gone.py"]


def keep(**outages):
    settings, plan = load_config_and_plan({"overrides": {**AS_STORED, "sfg": {"experiments": {"outages": outages}}}})
    steps = list(result_steps(settings, plan, Path("config")).values())
    return snapshot_replaced_report(RESULTS, "quick", plan, steps)


@pytest.mark.slow
@pytest.mark.parametrize("change", [{}, {"seeds": 3}, {"seeds": 1}])
def test_nothing_is_kept_without_training_or_for_further_seeds(change):
    unpack_with_its_scale(SECOND)
    before = contents(RESULTS)
    assert keep(**change) == ""
    assert contents(RESULTS) == before


@pytest.mark.slow
@pytest.mark.parametrize("change", [{"setting": {"rounds": 6}}, {"methods": ["dfedavg", "sfg_cut", "local"]}])
def test_a_report_that_training_replaces_is_kept_once_and_holds_its_runs(change):
    unpack_with_its_scale(SECOND)
    before = contents(QUICK)
    note = keep(**change)
    (QUICK / "runs.csv").write_text("of training that was interrupted")
    assert keep(**change) == note
    (kept,) = snapshot_folders(RESULTS)
    assert str(kept) in note
    assert contents(kept / "quick") == before
    shutil.rmtree(QUICK)
    assert check(kept / "quick")[1] == {}
    assert not list(find(RESULTS, used_paths(RESULTS)))
    shutil.rmtree(kept)
    assert len(list(find(RESULTS, used_paths(RESULTS)))) == 12


@pytest.mark.slow
def test_left_overs_of_an_earlier_release_go_with_its_report():
    unpack(FIRST)
    unpack(SECOND, "second")
    shutil.copy("second/config/config.yaml", "config")
    before = contents(QUICK)
    assert keep()
    assert contents(snapshot_folders(RESULTS)[0] / "quick") == before
    assert not list(QUICK.rglob("accuracy_over_rounds*"))
    assert not (QUICK / "mine").exists()
    assert check(QUICK)[1] == {}
    assert keep() == ""
