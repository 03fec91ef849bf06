"""What the manual says about FedSWE's unpublished learning rates agrees with the recorded runs."""

import pandas as pd
import pytest
import yaml

from outagefl.analysis.measurements.runs import read_record
from outagefl.analysis.report.shipped import SHIPPED
from outagefl.study.lookup import get_dotted

REPOSITORY = SHIPPED.parents[1]
READINGS = REPOSITORY / "benchmarks/readings.md"
LABELS = {"gfedavg": "gFedAvg", "fedswe": "FedSWE (k = m)"}


def candidates(rule="*"):
    return sorted(REPOSITORY.glob(f"recorded/runs/fedswe/{rule}-s1000-*"))


def percent_by_round(run, metric):
    metrics = pd.read_parquet(run / "metrics.parquet")
    return 100 * metrics[metrics["metric"] == metric].set_index("round")["value"]


def spec_of(run):
    return read_record(run, "spec")


def score(run):
    return percent_by_round(run, "accuracy").loc[451:500].mean()


@pytest.mark.parametrize("name", ["fedswe_km", "gfedavg"])
def test_the_study_stores_the_candidate_with_the_best_recorded_score(name):
    method = yaml.safe_load((REPOSITORY / "config/studies/fedswe.yaml").read_text())["methods"][name]
    choice = method["choose"]
    scores = {get_dotted(spec_of(run), choice["key"]): score(run) for run in candidates(f"{method['rule']['kind']}*")}
    assert sorted(scores) == choice["candidates"]
    assert choice["chosen"] == max(scores, key=scores.get)


def test_the_manual_gives_the_recorded_gain_from_the_higher_server_rate():
    scores = {spec_of(run)["server_learning_rate"]: score(run) for run in candidates("fedswe*")}
    page = (REPOSITORY / "docs/results/fedswe.md").read_text()
    assert f"prefers 1.5, by {scores[1.5] - scores[1]:.1f} points" in page


def test_the_table_has_the_score_of_every_recorded_candidate():
    rows = []
    for run in candidates():
        spec = spec_of(run)
        rates = f"{spec['training']['learning_rate']:g} | {spec['server_learning_rate']:g}"
        rows.append(f"| {LABELS[spec['rule']['kind']]} | {rates} | {score(run):.1f} |")
    table = READINGS.read_text().split("| server rate | score |\n")[1].split("\n\n")[0]
    assert sorted(table.splitlines()[1:]) == sorted(rows)


def test_the_second_amplification_leaves_gfedavg_at_chance_level():
    runs = candidates("gfedavg*")
    before = [percent_by_round(run, "unamplified_accuracy")[200] for run in runs]
    assert [round(percent_by_round(run, "accuracy")[200]) for run in runs] == [10, 10, 10]
    assert f"It has {min(before):.0f} to {max(before):.0f} % just before" in READINGS.read_text()
