"""What claims measure in a run."""

import numpy as np
import pandas as pd
import pytest

from outagefl import components
from outagefl.analysis.measurements import measures
from outagefl.errors import DataError
from tests.support.fleet_runs import write_run


@pytest.fixture
def run(tmp_path):
    """Five evaluations every 10 rounds, of 2 virtual seconds each."""
    frame = pd.DataFrame({"round": range(10, 60, 10), "time": np.arange(2.0, 12, 2), "client": -1})
    frame["metric"] = pd.Categorical(["accuracy"] * 5)
    frame.assign(value=[0.1, 0.3, 0.6, 0.5, 0.7]).to_parquet(tmp_path / "metrics.parquet", index=False)
    return tmp_path


@pytest.mark.parametrize(
    ("measure", "value"),
    [
        ({"kind": "final", "metric": "accuracy"}, 60.0),  # rounds 40 and 50
        ({"kind": "largest", "metric": "accuracy"}, 70.0),
        ({"kind": "area", "metric": "accuracy"}, 360.0),
        ({"kind": "first_round", "target": 55}, 30.0),
        ({"kind": "first_round", "target": 71}, np.inf),  # never
        ({"kind": "first_round", "target": 45, "multiple_of": 20}, 40.0),
        ({"kind": "first_round", "target": 55, "multiple_of": 20}, np.inf),  # only rounds 30 and 50 reach it
    ],
)
def test_a_measure(run, measure, value):
    function, options = components.load("measure", measure)
    assert function(run, 0.4, **options) == pytest.approx(value)


def test_jumps_are_what_a_steady_rise_and_turns_of_two_groups_leave(tmp_path):
    rounds = np.arange(1, 41)
    noise = np.random.default_rng(0).normal(size=40) / 100
    rising = 0.01 * rounds + 0.2 * (rounds % 2)  # every second evaluation is after the other group's turn
    jumps, options = components.load("measure", {"kind": "jumps", "metric": "accuracy", "apart": 2})

    def found(name, values):
        (tmp_path / name).mkdir()
        run = pd.DataFrame({"round": rounds, "time": rounds.astype(float), "client": -1, "value": values})
        run.assign(metric=pd.Categorical(["accuracy"] * 40)).to_parquet(
            tmp_path / name / "metrics.parquet", index=False
        )
        return jumps(tmp_path / name, 0.1, **options)

    assert found("smooth", rising) == pytest.approx(0, abs=1e-9)
    assert found("rough", rising + noise) == pytest.approx(100 * np.std(noise[22:] - noise[20:-2], ddof=1))


def test_what_was_not_measured_is_told(run):
    function, options = components.load("measure", {"kind": "final", "metric": "loss"})
    with pytest.raises(DataError, match="holds no metric 'loss'"):
        function(run, 0.1, **options)


def test_two_evaluations_have_no_area_and_no_jumps(run):
    pd.read_parquet(run / "metrics.parquet").head(2).to_parquet(run / "metrics.parquet")
    with pytest.raises(measures.InsufficientDataError, match=r"area .*5 evaluations\D+2"):
        measures.area(run, 0.1, metric="accuracy")
    with pytest.raises(measures.InsufficientDataError, match="jumps needs 4 evaluations"):
        measures.jumps(run, 0.1, metric="accuracy", apart=2)


def test_a_first_round_needs_an_evaluation_among_the_rounds_that_count(run):
    with pytest.raises(measures.InsufficientDataError, match="no evaluated round that is a multiple of 7"):
        measures.first_round(run, 0.1, target=20, multiple_of=7)


def measured(folder, **measure):
    function, options = components.load("measure", measure)
    return function(folder, 0.1, **options)


@pytest.mark.parametrize(
    ("measure", "value"),
    [
        ({"kind": "time_to_accuracy", "target": 60}, 40),  # round 4, although the accuracy falls again
        ({"kind": "time_to_accuracy", "target": 71}, np.inf),
        ({"kind": "bytes_to_accuracy", "target": 60}, 8),
        ({"kind": "bytes_to_accuracy", "target": 71}, np.inf),
        ({"kind": "accuracy_at", "seconds": 59}, 60),
        ({"kind": "accuracy_at", "seconds": 60}, 50),
        ({"kind": "accuracy_at", "seconds": 80}, 70),
        ({"kind": "total_time"}, 80),
        ({"kind": "total_bytes"}, 16),
        ({"kind": "wasted_share"}, 25),
        ({"kind": "final", "metric": "worst_tenth_accuracy"}, 35),
    ],
)
def test_a_measure_of_a_run_with_rounds_of_ten_seconds(tmp_path, measure, value):
    assert measured(write_run(tmp_path / "run", [30, 60, 50, 70]), **measure) == pytest.approx(value)


@pytest.mark.parametrize(
    ("seconds", "message"), [(41, "ends after 40 s.*41 s.*rounds"), (19, "20 s.*evaluation.every")]
)
def test_the_accuracy_outside_the_evaluated_time_is_not_guessed(tmp_path, seconds, message):
    with pytest.raises(measures.InsufficientDataError, match=message):
        measured(write_run(tmp_path / "run", [30, 60]), kind="accuracy_at", seconds=seconds)


@pytest.mark.parametrize(
    ("measure", "key"),
    [
        ({"kind": "time_to_accuracy", "target": 10}, "'devices'"),
        ({"kind": "total_bytes"}, "'cohort', 'devices' or 'clock'"),
        ({"kind": "final", "metric": "worst_tenth_accuracy"}, "by_client: true"),
    ],
)
def test_a_measure_of_fleets_names_the_key_that_a_plain_run_lacks(tmp_path, measure, key):
    with pytest.raises(DataError, match=key):
        measured(write_run(tmp_path / "run", [30, 60], None, fleet=False), **measure)
