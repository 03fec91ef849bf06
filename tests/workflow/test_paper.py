"""Material for a paper, from a user's tuned study without claims to a compiled article."""

import os
import shutil
import subprocess

import pytest

from outagefl.analysis.steps.kinds.claims import CLAIM_DETAILS
from outagefl.analysis.steps.stored.remake import remake
from tests.latex import compile_paper
from tests.paths import REPOSITORY
from tests.workflow import warm
from tests.workflow.conftest import made_once

pytestmark = pytest.mark.slow

STUDY = """
title: Mine
engine: gossip
seeds: 3
setting:
  clients: 4
  rounds: 3
  dataset: {kind: digits, image_size: 4}
  partition: {kind: dirichlet, alpha: 1.0, test_images: 10}
  topology: ring
  availability: {kind: markov, mean_on: 2, mean_off: 2}
  model: {kind: cnn, channels: [], hidden: [8]}
  training: {steps: 1, batch_size: 8, learning_rate: 0.1}
  evaluation: {every: 1}
methods:
  dfedavg: {rule: dfedavg}
  halving: {rule: halving, label: "Halving_50% & more"}
analysis: {baseline: dfedavg, figures: [accuracy_over_time]}
experiments:
  main:
    title: Costs in $
    methods: [dfedavg, halving]
    tune: {space: {training.learning_rate: [0.1, 0.2]}, seeds: [900], holdout: 0.2}
"""
RULE = "def scores(view):\n    return 0.5 ** view.gap(view.lag)\n"
RULE_FILE = "mine/simulation/rules/gossip/halving.py"
ENTRY = r"@misc{roe2026, author = {J. R{\"o}e}, title = {Halving}, year = {2026}}"


def reproduce(root, *arguments):
    environment = {**os.environ, "PYTHONPATH": str(REPOSITORY / "workflow")}
    command = [warm.python(), "-m", "outagefl", "reproduce", "mine", *arguments]
    done = subprocess.run(command, cwd=root, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def make(root):
    (root / RULE_FILE).parent.mkdir(parents=True)
    (root / RULE_FILE).write_text(RULE)
    (root / "mine/study.yaml").write_text(STUDY)
    reproduce(root)


@pytest.fixture
def root(tmp_path_factory, tmp_path):
    return shutil.copytree(made_once(tmp_path_factory, "paper", make).root, tmp_path / "project", symlinks=True)


def details(results):
    return {name for name in CLAIM_DETAILS.values() if (results / name).exists()}


def test_the_paragraph_and_the_captions_state_the_tuning_and_the_notes_on_the_data(root, tmp_path):
    results = root / "results/quick"
    text = (results / "mine/methods.md").read_text()
    assert "2 trials on a grid, run with 1 separate seed and scored on a held-out 20 % of the training samples" in text
    assert "a best value lay at the edge of the search" in text
    assert "12 runs, with 3 seeds per method and setting" in text
    note = text.partition("Note on these data: ")[2].partition(".")[0]
    assert "averaged down" in note
    page = (results / "report.html").read_text()
    assert 'Data: <a href="#data-notes">see the notes</a>.</li>' in page
    assert f"on digits: {note}</dd>" in page
    assert "averaged down" in (results / "figures.tex").read_text()
    compile_paper(results, tmp_path)


def test_a_citation_is_added_without_training_and_stays_with_stored_results(root, tmp_path):
    references = "results/quick/mine/references.bib"
    assert "% The gossip rule halving declares no citation." in (root / references).read_text()
    runs = {path: path.read_bytes() for path in root.glob("results/runs/*/*/run.json")}
    (root / RULE_FILE).write_text(f'"""Halving.\n\n{ENTRY}\n"""\n{RULE}')
    reproduce(root)
    assert runs == {path: path.read_bytes() for path in root.glob("results/runs/*/*/run.json")}
    assert r"Halving\_50\% \& more~\cite{roe2026}" in (root / "results/quick/mine/methods.tex").read_text()
    remake(root / "results/quick", tmp_path / "again")
    assert ENTRY in (tmp_path / "again" / references).read_text()
    assert not details(tmp_path / "again/results/quick")


def test_without_claims_their_details_are_made_on_request_and_then_kept(root):
    results = root / "results/quick"
    assert not details(results)
    reproduce(root, "--", "results/quick/stability.csv")
    (results / "claims.png").unlink()
    reproduce(root)
    assert details(results) == set(CLAIM_DETAILS.values())
