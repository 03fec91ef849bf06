"""An archive holds all that results are made of, and nothing of the machine; others can check it and go on from it."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest
import yaml
from rocrate.rocrate import ROCrate

from outagefl.__main__ import main
from outagefl.commands.archive import pack
from outagefl.errors import DataError
from tests.support.recorded_results import CHOICE, DATASET, PARTITION, add_code, make_project, run_folder, write

COMPARISONS = "results/quick/sfg/outages/comparisons.csv"
RULE = "workflow/outagefl/simulation/rules/gossip/sfg.py"


@pytest.fixture
def project(tmp_path, monkeypatch):
    root = make_project(tmp_path / "project", monkeypatch)
    add_code(root)
    (root / "results" / ".checkpoints" / "sfg").mkdir(parents=True)
    (root / "results" / ".checkpoints" / "sfg" / "sfg-s0.pt").write_bytes(b"of a run that is not finished")
    return root


@pytest.fixture
def archive(project):
    return packed(project)


def packed(project: Path, name: str = "archive.zip", *, with_inputs: bool = False) -> Path:
    pack(project / "results", "quick", project.parent / name, with_inputs=with_inputs)
    return project.parent / name


def names(archive: Path) -> set[str]:
    return set(zipfile.ZipFile(archive).namelist())


def test_an_archive_holds_results_runs_choices_records_code_and_configuration(archive):
    held = names(archive)
    assert not [name for name in held if ".checkpoints" in name]
    for method in ("sfg", "dfedavg"):
        assert {f"results/{run_folder(method)}/{name}" for name in ("metrics.parquet", "run.json")} <= held
    assert {COMPARISONS, "results/quick/claims.html", f"results/{CHOICE}", "envs/requirements.lock", RULE} <= held
    assert {"workflow/Snakefile", "config/config.yaml", "ro-crate-metadata.json", "SHA256SUMS"} <= held
    assert f"results/provenance/input/{PARTITION.removeprefix('inputs/')}.json" in held
    assert not any(name.startswith("results/inputs/") or "__pycache__" in name for name in held)


def test_pages_are_packed_with_the_evidence_that_reports_quote(project):
    for path in ("docs/reference/outputs.md", "docs/evidence/claims.csv", "config/notes.txt"):
        write(path, "Text.")
    held = names(packed(project))
    assert {"docs/reference/outputs.md", "config/README.md", "docs/evidence/claims.csv"} <= held
    assert "config/notes.txt" not in held


def test_inputs_are_packed_on_request_but_not_data_from_elsewhere(project):
    archive = packed(project, with_inputs=True)
    inputs = {name for name in names(archive) if name.startswith("results/inputs/")}
    assert inputs == {f"results/{PARTITION}"}
    assert Path(f"results/{DATASET}/images.npy").is_file()


@pytest.mark.slow
@pytest.mark.parametrize("with_inputs", [False, True])
def test_others_can_unpack_check_and_verify_it(project, tmp_path, with_inputs):
    there = tmp_path / "there"
    zipfile.ZipFile(packed(project, with_inputs=with_inputs)).extractall(there)
    subprocess.run(["sha256sum", "--check", "--quiet", "SHA256SUMS"], cwd=there, check=True)
    call = [sys.executable, "-m", "outagefl", "verify", "results/quick"]
    environment = {**os.environ, "PYTHONPATH": str(there / "workflow")}
    done = subprocess.run(call, cwd=there, env=environment, capture_output=True, encoding="utf-8", check=False)
    assert (done.returncode, done.stderr) == (0, "")
    assert "all files match their records" in done.stdout


def test_the_metadata_is_that_of_a_research_object(archive, tmp_path):
    zipfile.ZipFile(archive).extractall(tmp_path / "there")
    crate = ROCrate(tmp_path / "there")
    assert crate.mainEntity.id == "workflow/Snakefile"
    assert {entity.id for entity in crate.data_entities} == names(archive) - {"ro-crate-metadata.json"}


@pytest.mark.slow
def test_nothing_tells_of_this_machine(project):
    main_file = Path("config/config.yaml")
    content = yaml.safe_load(main_file.read_text(encoding="utf-8"))
    main_file.write_text(yaml.safe_dump({**content, "local": {"cifar10": "/home/alice/c.tar"}}), encoding="utf-8")
    archive = zipfile.ZipFile(packed(project))
    for name in archive.namelist():
        content = archive.read(name)
        assert str(project.parent).encode() not in content, name
        assert b"alice" not in content, name
    assert yaml.safe_load(archive.read("config/config.yaml"))["local"] == {}


def test_a_text_with_a_path_of_this_machine_is_not_packed(project):
    Path("config/notes.yaml").write_text(f"note: {project}/results")
    with pytest.raises(DataError, match=r"config/notes\.yaml: contains the local path"):
        packed(project)
    assert not (project.parent / "archive.zip").exists()


def test_a_killed_or_failed_archive_leaves_the_old_one(project, archive, monkeypatch):
    before = archive.read_bytes()
    monkeypatch.setattr(ROCrate, "write_zip", lambda *_: (_ for _ in ()).throw(OSError(28, "No space left on device")))
    with pytest.raises(OSError, match="No space left"):
        packed(project)
    assert archive.read_bytes() == before
    assert not list(archive.parent.glob(".tmp-*"))


def command(monkeypatch, *arguments: str) -> int:
    monkeypatch.setattr(sys, "argv", ["outagefl", *arguments])
    return main()


def test_the_command_packs_what_verify_has_nothing_against(project, monkeypatch, capsys):
    assert command(monkeypatch, "archive", "results/quick") == 0
    assert capsys.readouterr().out == "results/outagefl-quick.zip\n"


def test_the_command_refuses_what_verify_finds_fault_with(project, monkeypatch, capsys):
    Path(COMPARISONS).write_text("method,difference\nsfg,9\n")
    with pytest.raises(SystemExit, match="not archived"):
        command(monkeypatch, "archive", "results/quick")
    assert COMPARISONS in capsys.readouterr().out
    assert not Path("results/outagefl-quick.zip").exists()


def test_a_project_without_code_gets_that_of_the_package(project):
    shutil.rmtree("workflow")
    assert {RULE, "workflow/Snakefile", COMPARISONS} <= names(packed(project))


def test_local_paths_in_any_configuration_stay_here(project):
    Path("config/mine.yaml").write_text("scale: quick\nlocal: {cifar10: /data/secret.tar}\n")
    Path("config/config.yaml~").write_text("local: {cifar10: /data/secret.tar}\n")
    pack(Path("results").absolute(), "quick", Path("results.zip"), with_inputs=False)
    with zipfile.ZipFile("results.zip") as packed:
        assert "config/config.yaml~" not in packed.namelist()
        assert b"secret" not in packed.read("config/mine.yaml")


def test_the_archive_has_the_sources_of_the_package_the_user_and_the_plugins(project):
    def catalog(**titles):
        entry = {"local_only": "ask", "licence": "", "citation": ""}
        return yaml.safe_dump({name: {"title": title, **entry} for name, title in titles.items()})

    shutil.rmtree("workflow")
    Path("mine").mkdir()
    Path("mine/sources.yaml").write_text(catalog(sensors="plug-in", both="plug-in"))
    Path("config/sources.yaml").write_text(catalog(both="user"))
    pack(project / "results", "quick", Path("results.zip"), with_inputs=False, given={"plugins": ["mine"]})
    with zipfile.ZipFile("results.zip") as packed:
        main_catalog = yaml.safe_load(packed.read("config/sources.yaml"))
        assert list(yaml.safe_load(packed.read("plugins/mine/sources.yaml"))) == ["sensors"]
    assert main_catalog["both"]["title"] == "user"
    assert main_catalog["digits"]["bundled"]


def test_an_option_loses_its_path_outside_the_project(project):
    write("mine/study.yaml", f"setting: {{rule: {{kind: own, paths: ['{project.parent}/my data/trust.npy']}}}}")
    pack(project / "results", "quick", Path("results.zip"), with_inputs=False, given={"plugins": ["mine"]})
    with zipfile.ZipFile("results.zip") as packed:
        assert yaml.safe_load(packed.read("plugins/mine/study.yaml"))["setting"]["rule"]["paths"] == ["trust.npy"]


def test_a_plugin_whose_code_has_a_path_outside_the_project_is_not_packed(project):
    write("mine/simulation/rules/gossip/own.py", f"def scores(view, path='{project.parent}/trust.npy'): ...")
    with pytest.raises(DataError, match=r"own\.py: contains the local path .*trust\.npy"):
        pack(project / "results", "quick", Path("results.zip"), with_inputs=False, given={"plugins": ["mine"]})
