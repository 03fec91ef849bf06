"""``outagefl evidence`` on a finished reproduction, and how later results quote what it recorded."""

import os
import shlex
import shutil
import subprocess

import pandas as pd
import pytest

from tests.workflow import warm
from tests.workflow.conftest import one_figure


def outagefl(project, *arguments, status=0):
    done = subprocess.run(
        [warm.python(), "-m", "outagefl", *arguments, "--scale", "tiny"],
        cwd=project.root,
        env=os.environ | {"PYTHONPATH": str(project.root / "workflow")},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == status, done.stdout + done.stderr
    return done.stdout + done.stderr


def test_evidence_is_recorded_and_then_quoted_apart_from_what_was_measured(finished):
    folder = finished.root / "docs" / "evidence"
    folder.mkdir(parents=True)
    (folder / "README.md").write_text("Mine.")
    outagefl(finished, "evidence", "--output", "docs/evidence", "--figure", "sfg/outages/self_weight")
    assert {file.name for file in folder.iterdir()} == {
        *("README.md", "claims.csv", "scores.csv", "stability.csv", "origin.csv", "calibration.csv", "config.yaml"),
        *("claims.json", "claims.png", "stability.png", "sfg-outages-self_weight.png"),
    }
    scores = pd.read_csv(folder / "scores.csv")
    assert set(scores["run"]) == finished.metrics().keys()
    means = scores.groupby("method")["score"].mean()
    claims = pd.read_csv(folder / "claims.csv")
    assert claims.set_index("id").loc["S3", "ours"] == pytest.approx(means["sfg_cut"] - means["dfedavg"])
    assert "Recorded   Not tested." in outagefl(finished, "results")  # a demonstration is no evidence

    claims.assign(fidelity="reduced", verdict="not reproduced", ours=-7.5).to_csv(folder / "claims.csv", index=False)
    recorded, here = outagefl(finished, "reproduce", "--hours", "0").split("  Recorded ")[1].split("  This run ")
    page = (finished.root / "results" / "tiny" / "report.html").read_text()
    for text in (recorded, page.split('class="finding recorded"')[1].split("</div>")[0]):
        assert "SFG-Cut is 7.5 points behind DFedAvg" in " ".join(text.split())
    origin = page.split('class="facts recorded"')[1].split("</dl>")[0]
    assert "(8 runs)" in origin
    assert "outagefl reproduce --scale tiny --study sfg" in origin
    assert "A demonstration" in " ".join(here.split())
    assert not {"−7.5", "behind"} & set(here.split())


def test_the_stated_command_selects_the_runs_of_an_override(finished):
    finished.change(one_figure)
    fewer_seeds = ("--config", "overrides={sfg: {experiments: {outages: {seeds: 1}}}}")
    outagefl(finished, "reproduce", "--hours", "0", *fewer_seeds)
    outagefl(finished, "evidence", *fewer_seeds)
    (origin,) = pd.read_csv(finished.root / "evidence" / "origin.csv").itertuples()
    assert origin.runs == 4  # of eight
    outagefl(finished, *shlex.split(origin.command)[1:])
    assert len(pd.read_csv(finished.root / "results" / "tiny" / "runs.csv")) == origin.runs


def test_a_refusal_leaves_no_file(finished):
    assert "sfg/outages/self_weight" in outagefl(finished, "evidence", "--figure", "sfg/outages/self", status=1)
    assert "expected: a folder outside" in outagefl(finished, "evidence", "--output", "results/tiny", status=1)
    assert "config/config.yaml exists" in outagefl(finished, "evidence", "--output", "config", status=1)
    assert not (finished.root / "config" / "claims.csv").exists()
    shutil.rmtree(finished.root / "results" / next(iter(finished.metrics())))
    assert "not recorded" in outagefl(finished, "evidence", status=1)
    assert not (finished.root / "evidence").exists()
