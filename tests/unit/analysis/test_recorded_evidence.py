"""The shipped evidence agrees with the pages that print it, with its own scores, and with the scale that repeats it."""

import runpy

import pandas as pd
import pytest

from outagefl.analysis.recorded.files import SHIPPED
from outagefl.commands.verify import check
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
