"""A tuned study with a leaderboard: its table and figure, its packed record, and a row that is added to that record."""

import os
import subprocess
import tarfile

import pandas as pd
import pytest

from tests.paths import REPOSITORY
from tests.workflow import warm

pytestmark = pytest.mark.slow

STUDY = """
title: A small benchmark
engine: server
own_settings: true
setting:
  dataset: digits
  clients: 6
  partition: {kind: dirichlet_common_test, alpha: 0.3}
  rounds: 8
  availability: &outages {kind: markov, mean_on: 3, mean_off: 2}
  model: {kind: mlp, hidden: []}
  training: {steps: 2, batch_size: 8, learning_rate: 0.1}
  evaluation: {every: 2, train_images: 20}
  topology: ring
presets:
  fleet: {plain: {}, tied: {availability: {kind: tied, of: *outages}}}
standard_methods: &methods [fedavg_active, sfg_cut]
seeds: 2
analysis: {last_rounds: 4}
experiments:
  fleets:
    title: Two fleets
    factors: {fleet: [plain, tied]}
    methods: *methods
    tune: {standard: true, trials: 3, seeds: [7], keep_untuned: false, curves: false}
results:
  table: {title: Accuracy, experiment: fleets, leaderboard: table}
  figure: {title: Accuracy against traffic, experiment: fleets, leaderboard: figure}
"""
RULE = """
OPTION_SCHEMA = {"rounds": {"type": "number", "exclusiveMinimum": 0}}


def scores(view, *, rounds):
    return 0.5 ** (view.gap(view.lag) / rounds)
"""
ADDED = """
studies: [small]
reuse: [../first/small.tar.xz]
plugins: [mine]
overrides:
  small:
    methods: {mine: {engine: gossip, rule: {kind: half_life, rounds: 2}, label: Half life}}
    add_to: {table: [mine]}
"""


def write(file, text):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text, encoding="utf-8")


def outagefl(folder, line, status=0):
    environment = {**os.environ, "PYTHONPATH": str(REPOSITORY / "workflow")}
    command = [warm.python(), "-m", "outagefl", *line.split()]
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == status, done.stdout + done.stderr
    return done.stdout + done.stderr


@pytest.fixture(scope="module")
def first(tmp_path_factory):
    folder = tmp_path_factory.mktemp("leaderboard") / "first"
    write(folder / "config/studies/small.yaml", STUDY)
    write(folder / "config/local.yaml", "studies: [small]")
    write(folder / "printed.txt", outagefl(folder, "reproduce"))
    outagefl(folder, "record --output small.tar.xz")
    return folder


def test_every_method_has_a_tuned_score_in_every_setting(first):
    table = pd.read_csv(first / "results/quick/small/table.csv")
    assert len(table) == 4
    assert not table[["accuracy", "group", "bytes_sent", "tuned"]].isna().any(axis=None)
    assert table.loc[table["method"] == "sfg_cut", "tuned"].str.contains("rule margin").all()
    printed = (first / "printed.txt").read_text()
    assert all(f"{row.accuracy:.1f} ({row.group})" in printed for row in table.itertuples())
    assert "were not enclosed" in printed
    page = (first / "results/quick/report.html").read_text()
    assert 'id="small/results/figure"' in page
    assert "not as in the" not in page
    assert not (first / "results/quick/small/fleets/figures").exists()


def test_the_packed_record_has_no_trials_and_gives_the_same_table(first):
    with tarfile.open(first / "small.tar.xz") as archive:
        assert sum(name.endswith("metrics.parquet") for name in archive.getnames()) == 8
    assert "all files match their records" in outagefl(first, "verify small.tar.xz")
    outagefl(first, "report small.tar.xz --only small/table --output again")
    tables = [(folder / "results/quick/small/table.csv").read_text() for folder in (first, first / "again")]
    assert tables[0] == tables[1]
    assert "exists (expected: a new file" in outagefl(first, "record --output small.tar.xz", status=1)


def test_an_added_rule_is_tuned_like_the_others_and_is_all_that_trains(first):
    folder = first.with_name("second")
    write(folder / "config/studies/small.yaml", STUDY)
    write(folder / "config/local.yaml", ADDED)
    write(folder / "mine/simulation/rules/gossip/half_life.py", RULE)
    printed = outagefl(folder, "reproduce --only small/table")
    trained = [
        run for run in folder.glob("results/runs/small/*") if "reused_from" not in (run / "run.json").read_text()
    ]
    assert {run.name.partition("-")[0] for run in trained} == {"half_life"}
    assert len(trained) == 2 * (3 + 2)
    table = pd.read_csv(folder / "results/quick/small/table.csv")
    own = table[table["added"]]
    assert list(own["method"]) == ["mine", "mine"]
    assert own["tuned"].str.contains("rule rounds").all()
    assert set(table["budget"]) == {3}
    assert "Half life (added)" in printed
    assert "Gain of" not in printed
    differences = pd.read_csv(folder / "results/quick/small/table_differences.csv")
    against_fedavg = differences[differences["baseline"] == "fedavg_active"]
    gains = own["accuracy"].to_numpy() - table.loc[table["method"] == "fedavg_active", "accuracy"].to_numpy()
    assert list(against_fedavg["difference"]) == pytest.approx([gains.mean(), *gains])
    assert "all files match their records" in outagefl(folder, "verify")
