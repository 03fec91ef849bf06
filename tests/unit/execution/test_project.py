"""One configuration from packaged files, the user's files and the command line, in a folder that began empty."""

import json
import sys
from pathlib import Path

import pytest

from outagefl import __version__, packaged
from outagefl.__main__ import NAMES, command_line, main
from outagefl.commands.common.launch import prepare
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.project import VARIABLE, Project


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv(VARIABLE, "")


@pytest.fixture
def outagefl(monkeypatch, capsys):
    def call(line: str) -> str:
        monkeypatch.setattr(sys, "argv", ["outagefl", *line.split()])
        assert main() == 0
        return capsys.readouterr().out

    return call


def write(path: str, text: str) -> None:
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_text(text)


def project(line: str = "") -> Project:
    return prepare(command_line().parse_args(["reproduce", "--study", "sfg", *line.split()])).project


def test_each_layer_wins_over_those_before():
    assert project().scale == "quick"
    write("config/config.yaml", "scale: laptop\ndevice: cpu")
    assert project().scale == "laptop"
    write("config/local.yaml", "scale: paper")
    assert project().scale == "paper"
    write("mine.yaml", "scale: quick")
    assert project("--configfile mine.yaml").scale == "quick"
    assert project("--config scale=laptop --configfile mine.yaml").scale == "laptop"
    last = project("--scale paper --config scale=laptop --configfile mine.yaml")
    assert (last.scale, last.settings["device"]) == ("paper", "cpu")


@pytest.mark.parametrize("line", ["-- --configfile mine.yaml", "-- -C scale=paper", "--profile mine", "-- -d other"])
def test_the_command_sees_what_snakemake_is_given(line):
    write("mine.yaml", "scale: paper")
    write("mine/config.yaml", "config: [scale=paper]")
    write("other/config/local.yaml", "scale: paper")
    assert project(line).scale == "paper"


def test_a_module_does_not_read_the_main_file_of_the_workflow_around_it():
    write("config/config.yaml", "samples: [a, b]")
    write("config/local.yaml", "device: cpu")
    settings = Project.resolve({}, module={"studies": ["sfg"], "device": "auto"}).settings
    assert (settings["studies"], settings["device"]) == (["sfg"], "cpu")


def test_jobs_inherit_the_project_whatever_is_edited_meanwhile():
    shared = project("--device cpu")
    shared.share()
    write("config/local.yaml", "scale: [half written")
    assert Project.inherited() == shared
    with pytest.raises(ConfigError, match=r"device: 'cuda' .*Snakefile.*'cpu' .*command"):
        shared.require_same({"device": "cuda"})


def test_the_users_files_come_before_packaged_ones():
    write("config/published/fedswe.csv", "")
    write("config/scales/mine.yaml", "runs_per_job: 3\nstudies: {}")
    assert packaged.find("config/published/fedswe.csv") == Path("config/published/fedswe.csv")
    assert packaged.find("config/published/dflaa.csv") == packaged.CONFIG / "published" / "dflaa.csv"
    assert project("--scale mine").settings["runs_per_job"] == 3
    with pytest.raises(ConfigError, match=r"did you mean 'laptop'.*mine"):
        project("--scale laptpo")


def test_experiments_that_keep_their_seeds_are_named():
    overrides = {"fedswe": {"seeds": 2, "experiments": {"dynamics": {"seeds": 3}}}}
    notes = Project.resolve({"scale": "full_cpu", "studies": ["fedswe"], "overrides": overrides}).notes(Plan())
    [note] = [note for note in notes if "keep their own seeds" in note]
    assert "first_seed (" in note
    assert "dynamics" not in note


def test_init_changes_no_default_and_replaces_nothing(outagefl):
    before = project()
    outagefl("init")
    assert project() == before
    assert "executor: slurm" in Path("profiles/cluster/config.yaml").read_text()
    write("config/local.yaml", "scale: paper")
    assert "wrote" not in outagefl("init")
    with pytest.raises(SystemExit, match="exists already; edit it to set scale"):
        outagefl("init --scale laptop")
    assert project().scale == "paper"


@pytest.mark.slow
def test_init_keeps_its_flags_for_later_commands(outagefl, tmp_path):
    with pytest.raises(SystemExit, match="did you mean 'dflaa'"):
        outagefl("init --study dfla")
    assert not list(tmp_path.iterdir())
    outagefl("init --directory new --study dflaa")
    estimate = json.loads(outagefl(f"--directory {tmp_path}/new estimate --json"))
    assert list(estimate["missing"]) == ["dflaa", "other jobs", "in all"]
    total = estimate["missing"]["in all"]
    assert total["runs"] == len(Project.resolve({}).plan().runs)
    assert 0 < total["longest"]["cpu"] <= total["seconds"]["cpu"]


def test_yes_deletes_orphans_without_asking_but_only_with_remove(outagefl, monkeypatch):
    monkeypatch.setattr("outagefl.commands.orphans.planned_paths", lambda given, folder: set())
    write(orphan := "results/inputs/topology/ring-00000000.npz", "")
    outagefl("orphans --yes")
    assert Path(orphan).exists()
    outagefl("orphans --remove --yes")
    assert not Path(orphan).exists()


@pytest.mark.parametrize("name", NAMES)
def test_every_command_has_help_and_version(name, capsys):
    for flag, expected in (("--help", "--directory"), ("--version", f"outagefl {__version__}")):
        with pytest.raises(SystemExit, match="0"):
            command_line([name]).parse_args([name, flag])
        assert expected in capsys.readouterr().out
