"""The shipped evidence agrees with the pages that print it, with its own scores, and with the scale that repeats it."""

import runpy
import shutil

import pandas as pd
import pytest

from outagefl.analysis.claims.verdicts import NOT_RUN
from outagefl.analysis.recorded import files
from outagefl.analysis.recorded.files import SHIPPED
from outagefl.analysis.recorded.quote import recorded_findings
from outagefl.analysis.runs import curve, first_round
from outagefl.commands.verify import check
from outagefl.compat.answers import recorded_beside
from outagefl.simulation.scores import score
from outagefl.study.config import load, read_yaml
from outagefl.study.expand import experiment_runs
from tests.unit.study.test_config import CONFIG, main_config

SCRIPT = runpy.run_path(str(SHIPPED.parent / "write_evidence.py"))
RECORDED = SHIPPED.parents[1] / "recorded"


@pytest.mark.parametrize("page", SCRIPT["PAGES"], ids=["README", "evidence"])
def test_the_pages_print_the_recorded_numbers(page):
    assert "<!-- table:" in page.read_text()
    assert SCRIPT["filled"](page) == page.read_text(), "run docs/write_evidence.py"


def test_a_study_is_quoted_from_the_papers_own_networks_once_they_give_a_verdict(tmp_path, monkeypatch):
    closer = tmp_path / "full_cpu"
    closer.mkdir()
    monkeypatch.setattr(files, "SHIPPED", tmp_path)
    for name in ("claims.csv", "origin.csv"):
        shutil.copy(SHIPPED / name, tmp_path)
    before, checksums = recorded_findings(), files.shipped_checksums()

    claims = pd.read_csv(SHIPPED / "claims.csv").assign(ours=-7.5)
    claims.loc[claims["study"] == "dflaa", "verdict"] = NOT_RUN
    claims.to_csv(closer / "claims.csv", index=False)
    pd.read_csv(SHIPPED / "origin.csv").assign(command="the longer one").to_csv(closer / "origin.csv", index=False)
    (closer / "sfg-outages-accuracy_over_time.png").touch()

    quoted = {study: each for (study, _), each in recorded_findings().items()}
    assert (quoted["sfg"].finding.lead.ours, quoted["sfg"].command) == (-7.5, "the longer one")
    assert quoted["sfg"].curves.parent == closer
    assert quoted["dflaa"].command == next(each.command for (study, _), each in before.items() if study == "dflaa")
    assert len(files.shipped_checksums()) == len(checksums) + 3
    by_the_old_function = recorded_beside(claims.assign(verdict=NOT_RUN))
    assert {study: each.command for study, each in by_the_old_function.items()} == {
        study: each.command for study, each in quoted.items()
    }


def test_the_scale_repeats_the_recorded_runs():
    recorded = read_yaml(SHIPPED / "config.yaml")
    today = load(main_config(scale=recorded["scale"], studies=recorded["studies"]), CONFIG)["study_settings"]
    for (study, name), _ in pd.read_csv(SHIPPED / "scores.csv").groupby(["study", "experiment"]):
        then = recorded["study_settings"][study]
        assert then["title"] == today[study]["title"]  # or reports would not quote it
        specs = [run.spec for run in experiment_runs(study, then, name)]
        assert [run.spec for run in experiment_runs(study, today[study], name)] == specs


@pytest.mark.parametrize("scale", sorted(file.parent.name for file in RECORDED.glob("*/config.yaml")))
def test_the_recorded_runs_match_their_checksums(scale):
    checked, faults = check(RECORDED / scale)
    assert not faults
    assert any(path.startswith("results/runs/") for path in checked)


def test_the_recorded_curves_give_the_scores_within_the_stated_difference():
    scores = pd.read_csv(SHIPPED / "scores.csv").query("study == 'sfg'")
    gaps = (scores["score"] - [score(RECORDED / run, 0.1) for run in scores["run"]]).abs()
    stated = f"by {gaps.mean():.2f} points on average and by {gaps.max():.2f} at most"
    assert stated in (SHIPPED / "README.md").read_text()


@pytest.mark.parametrize(
    ("method", "run"),
    [
        ("FedSWE (k = m)", "fedswe-cifar10-independent-sine-s300-89c0aa3d"),
        ("FedAvg (active)", "fedavg_active-cifar10-independent-sine-s300-45d5379e"),
    ],
)
def test_the_page_prints_what_the_recorded_curves_of_fedswe_give(method, run):
    folder = RECORDED / "runs" / "fedswe" / run
    rounds = ", ".join(f"{first_round(curve(folder, 'accuracy'), target):.0f}" for target in (15, 30, 45, 60))
    (row,) = (line for line in (SHIPPED / "README.md").read_text().splitlines() if line.startswith(f"| {method} |"))
    assert [cell.partition(" (")[0] for cell in row.split(" | ")[1:]] == [f"{score(folder, 50):.1f}", rounds]


def test_every_headline_claim_is_decided_or_says_what_it_needs():
    claims = pd.read_csv(SHIPPED / "claims.csv").query("n > 0")
    assert set(claims["fidelity"]) <= {"reduced", "as published"}
    assert claims["n"].min() >= 5
    still_open = claims.query("family == 'headline' and verdict in ['unresolved', 'direction holds, size open']")
    assert still_open[["low", "high", "seeds_needed"]].notna().all(axis=None)


@pytest.mark.parametrize(
    ("claim", "setting", "method", "baseline"),
    [
        ("S3", "cifar10", "sfg_cut", "dfedavg"),
        ("D3-emnist-50", "loss=0.5", "dflaa", "swift"),
    ],
)
def test_the_scores_give_the_claims_values(claim, setting, method, baseline):
    row = pd.read_csv(SHIPPED / "claims.csv").query("id == @claim").iloc[0]
    scores = pd.read_csv(SHIPPED / "scores.csv")
    scores = scores[(scores["experiment"] == row["experiment"]) & scores["setting"].str.contains(setting)]
    scores = scores[scores["seed"] < scores["seed"].min() + row["n"]]
    means = scores.groupby("method")["score"].mean()
    assert means[method] - means[baseline] == pytest.approx(row["ours"])
