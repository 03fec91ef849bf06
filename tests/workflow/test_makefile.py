"""The make targets, really run: wherever the folder is, and at the scale that was chosen."""

import re
import shutil
import subprocess
import sysconfig
import venv

import pytest

from tests.workflow.conftest import Project, one_figure, two_runs, whole

TARGETS = ("reproduce", "describe", "dry-run", "why", "estimate", "claims", "verify", "archive")


def make(project: Project, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run make with the environment that there is."""
    command = ["make", "--old-file=.venv/.ready", "CORES=2", *arguments]
    return subprocess.run(command, cwd=project.root, capture_output=True, text=True, check=False)


def at_scale(project: Project, scale: str) -> Project:
    """The project with this scale in its configuration."""
    main = project.root / "config" / "config.yaml"
    main.write_text(main.read_text().replace("scale: quick", f"scale: {scale}"))
    return project


@pytest.mark.slow
def test_a_folder_may_be_moved_and_have_spaces_and_quotes_in_its_path(tmp_path):
    project = at_scale(whole(tmp_path / "first"), "tiny")
    project.change(two_runs)
    project.change(one_figure)
    # An environment of the folder's own, without any script in its bin/; the packages are those of these tests.
    shutil.rmtree(project.root / ".venv")
    venv.create(project.root / ".venv", symlinks=True)
    [packages] = project.root.glob(".venv/lib/python*/site-packages")
    (packages / "tests.pth").write_text(sysconfig.get_path("purelib"))
    moved = Project(project.root.rename(tmp_path / "it's (my) work & more"))
    done = make(moved, "reproduce")
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
    assert re.search("results/tiny/report.html: .*answers", done.stdout)
    assert "\n  This run " in done.stdout[done.stdout.rindex("\nSFG: ") :]
    assert len(moved.metrics()) == 2


@pytest.mark.parametrize(("name", "character"), [("a {b}", "{"), ("a:b", ":")])
def test_a_folder_where_snakemake_cannot_run_is_named(tmp_path, name, character):
    output = Project.new(tmp_path / name).fail("--dry-run")
    assert re.search(f"outagefl: {re.escape(str(tmp_path / name))}: .*cannot run.* {re.escape(character)} ", output)
    assert "Traceback" not in output


@pytest.mark.parametrize("target", TARGETS)
def test_every_target_names_a_typo_in_the_configured_scale(project_folder, target):
    done = make(at_scale(whole(project_folder), "laptpo"), target)
    assert done.returncode != 0
    assert "unknown name 'laptpo'; did you mean 'laptop'?" in done.stderr


@pytest.mark.parametrize("given", ["SCALE=", "SCALE=paper", "CONFIG=scale=paper"])
def test_a_scale_that_make_is_given_comes_before_the_configured_one(project_folder, given):
    project, scale = at_scale(whole(project_folder), "laptop"), "laptop" if given == "SCALE=" else "paper"
    assert f"results/{scale}/claims.csv: no such file" in make(project, "claims", given).stderr
    missing = f"results/{scale}: no such file or folder; expected a folder with the results"
    assert missing in make(project, "verify", given).stderr
