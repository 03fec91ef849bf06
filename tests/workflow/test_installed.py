"""The installed package does the main job in an empty folder, far from any checkout."""

import html
import os
import re
import shutil
import subprocess
import sys
import sysconfig
import venv
from pathlib import Path

import pandas as pd
import pytest
import yaml

from outagefl import __version__
from outagefl.analysis.report.summary.quote import recorded_findings
from tests.support.caches import copy_digests
from tests.workflow import warm, workspaces
from tests.workflow.test_module import publish, run

pytestmark = pytest.mark.slow

OFFLINE = ("--quiet", "--no-deps", "--no-build-isolation", "--no-index")


def install(folder: Path, kind: str, monkeypatch) -> Path:
    """Install into a new environment that borrows the dependencies of this one; returns its site-packages."""
    publish(source := folder / "host" / "someone" / "outagefl", monkeypatch)
    (source / "config" / "local.yaml").write_text("scale: private\n")
    venv.create(folder / "venv", symlinks=True)
    [packages] = folder.glob("venv/lib/python*/site-packages")
    (packages / "tests.pth").write_text(sysconfig.get_path("purelib"))
    requirement = f"git+{source.as_uri()}@v1"
    if kind == "wheel":
        run(sys.executable, "-m", "pip", "wheel", *OFFLINE, source, cwd=folder)
        [requirement] = folder.glob(f"outagefl-{__version__}-*.whl")
    run(folder / "venv" / "bin" / "python", "-m", "pip", "install", *OFFLINE, requirement, cwd=folder)
    shutil.rmtree(source)
    return packages


@pytest.mark.parametrize(("kind", "study"), [("wheel", "fedswe"), ("git", "dflaa")])  # both show published values
def test_reproduce_ends_with_the_answers_and_the_report(tmp_path, monkeypatch, kind, study):
    monkeypatch.delenv("PYTHONPATH", raising=False)
    installed = install(tmp_path, kind, monkeypatch) / "outagefl_workflow"
    assert not (installed / "config" / "local.yaml").exists()
    copy_digests(installed / "workflow")
    (empty := tmp_path / "empty").mkdir()

    def call(*command, **variables) -> str:
        done = subprocess.run(
            command, cwd=empty, env=os.environ | variables, capture_output=True, text=True, check=False
        )
        assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
        return done.stdout

    def outagefl(*arguments) -> str:
        """The installed code in a Python whose jobs start at once."""
        return call(warm.python(), "-m", "outagefl", *arguments, PYTHONPATH=str(installed / "workflow"))

    tiny = workspaces.settings()["studies"][study]
    for experiment in filter(None, tiny["experiments"].values()):
        experiment["seeds"] = [7]
    mine = tmp_path / "mine.yaml"
    mine.write_text(yaml.safe_dump({"studies": [study], "offline": True, "overrides": {study: tiny}}))
    separator = ["--"] if kind == "git" else []  # as an option of Snakemake's
    output = outagefl("reproduce", "--cores", "2", "--hours", "0", *separator, "--configfile", mine)
    assert output.count("  This run ") == 1
    page = (empty / "results" / "quick" / "report.html").read_text()
    commands = [each.command for (name, _), each in recorded_findings().items() if name == study]
    has_evidence = bool(commands)
    assert ("Recorded   Not tested" not in output) == has_evidence
    assert ('<dl class="facts recorded">' in page) == has_evidence
    shown = re.findall("<dt>To repeat</dt><dd><code>(.*?)</code>", page)
    assert [html.unescape(command) for command in shown] == commands
    assert "sfg" not in output
    assert output.splitlines()[-2].startswith("results/quick/report.html: ")
    assert (empty / "results" / "quick" / "report.html").stat().st_size > 50_000
    assert set(pd.read_csv(empty / "results" / "quick" / "runs.csv")["seed"]) == {7}
    assert not (empty / "config").exists()
    assert "Nothing would be run" in call(tmp_path / "venv" / "bin" / "outagefl", "why", "--configfile", mine)
    assert "all files match their records" in outagefl("verify")
    outagefl("init")
    assert (empty / outagefl("archive", "--configfile", mine).strip()).is_file()

    # An upgrade that changes a packaged file is noticed, and a dry run prints no answers of before.
    with (installed / "report" / "page.css").open("a") as style:
        style.write("\n")
    output = outagefl("reproduce", "--configfile", mine, "--", "--dry-run")
    assert "rule report:" in output
    assert "This run" not in output
