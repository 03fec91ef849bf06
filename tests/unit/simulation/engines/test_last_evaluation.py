"""An asynchronous run is evaluated at its end, and only the runs whose score that changes get a new cache key."""

import json

import pandas as pd
import pytest

from outagefl.analysis.measurements.closing_age import closing_age
from outagefl.execution.cache.keys import PlannedRun, run_path, run_revision
from tests import recorded
from tests.paths import REPOSITORY

SPEC = recorded.EVERY_RUN["ad_psgd"]


def spec_with(horizon, every, clock, intervals=(0.5, 1.0, 2.0)):
    speeds = {"kind": "classes", "intervals": list(intervals)}
    return SPEC | {"horizon": horizon, "evaluation": {"every": every, "clock": clock}, "speeds": speeds}


def means(spec, folder):
    folder.mkdir(exist_ok=True)
    return recorded.play(spec, folder).query("client == -1").set_index("time")


@pytest.mark.parametrize(
    ("spec", "times", "is_corrected"),
    [
        (spec_with(8, 4, "seconds"), [4, 8], False),
        (spec_with(7, 4, "seconds"), [4, 7], True),
        (spec_with(3, 50, "seconds"), [3], True),
        (spec_with(8, 4, "events"), [3, 7], False),
        (spec_with(7, 4, "events"), [3, 7], False),
        (spec_with(6, 4, "events"), [3, 6], True),
        (spec_with(3, 50, "events"), [3], True),
        (spec_with(8, 4, "events", [3.0]), [3, 9], True),
    ],
)
def test_the_scored_times_and_the_cache_key(tmp_path, spec, times, is_corrected):
    assert means(spec, tmp_path)["accuracy"].dropna().index.tolist() == times
    assert ("correction:last-evaluation" in run_revision(spec)) == is_corrected


@pytest.mark.parametrize(("clock", "horizon", "metric"), [("seconds", 7, "loss"), ("events", 8, "closing_loss")])
def test_the_last_evaluation_is_that_of_a_longer_run_at_the_same_moment(tmp_path, clock, horizon, metric):
    short = means(spec_with(horizon, 4, clock), tmp_path / "short")
    long = means(spec_with(10, 1, clock), tmp_path / "long")
    assert short.loc[horizon, metric] == pytest.approx(long.loc[horizon, "loss"], rel=1e-5)


@pytest.mark.parametrize("intervals", [(0.5, 1.0, 2.0), (0.2, 1.0, 5.0), (0.7, 3.0)])
def test_a_run_without_a_closing_age_gets_the_one_that_the_engine_measures(tmp_path, intervals):
    spec = spec_with(8, 4, "events", intervals)
    measured = means(spec, tmp_path)["closing_age"].dropna().item()
    metrics = pd.read_parquet(tmp_path / "made/run/metrics.parquet")
    metrics[~metrics["metric"].str.startswith("closing_")].to_parquet(tmp_path / "metrics.parquet", index=False)
    (tmp_path / "run.json").write_text(json.dumps({"spec": spec}))
    assert closing_age(tmp_path) == pytest.approx(measured)
    assert closing_age(tmp_path / "made/run") == measured


def test_the_recorded_runs_of_table_3_keep_their_cache_keys():
    index = pd.read_csv(REPOSITORY / "recorded/paper/runs.csv").query("study == 'dflaa' and experiment == 'loss'")
    assert len(index) == 100
    for path in index["run"]:
        record = json.loads((REPOSITORY / "recorded" / path / "run.json").read_text())
        assert run_path(PlannedRun(record["spec"], record["inputs"])) == path
