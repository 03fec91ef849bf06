"""What the manual says about FedSWE's unpublished learning rates agrees with the recorded runs."""

import json

import pandas as pd

from outagefl.analysis.recorded.files import SHIPPED

REPOSITORY = SHIPPED.parents[1]
READINGS = REPOSITORY / "benchmarks/readings.md"
LABELS = {"gfedavg": "gFedAvg", "fedvarp": "FedVARP", "fedswe": "FedSWE (k = m)"}


def candidates(rule="*"):
    return sorted(REPOSITORY.glob(f"recorded/runs/fedswe/{rule}-s1000-*"))


def percent_by_round(run, metric):
    metrics = pd.read_parquet(run / "metrics.parquet")
    return 100 * metrics[metrics["metric"] == metric].set_index("round")["value"]


def test_the_table_has_the_score_of_every_recorded_candidate():
    rows = []
    for run in candidates():
        spec = json.loads((run / "run.json").read_text())["spec"]
        rates = f"{spec['training']['learning_rate']:g} | {spec['server_learning_rate']:g}"
        score = percent_by_round(run, "accuracy").loc[451:500].mean()
        rows.append(f"| {LABELS[spec['rule']['kind']]} | {rates} | {score:.1f} |")
    table = READINGS.read_text().split("| server rate | score |\n")[1].split("\n\n")[0]
    assert sorted(table.splitlines()[1:]) == sorted(rows)


def test_the_second_amplification_leaves_gfedavg_at_chance_level():
    runs = candidates("gfedavg*")
    before = [percent_by_round(run, "unamplified_accuracy")[200] for run in runs]
    assert [round(percent_by_round(run, "accuracy")[200]) for run in runs] == [10, 10, 10]
    assert f"It has {min(before):.0f} to {max(before):.0f} % just before" in READINGS.read_text()
