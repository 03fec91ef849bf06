"""Figures of runs with cohorts and simulated devices."""

import numpy as np
import pytest

from outagefl.analysis.figures import accuracy_by_client, accuracy_over_time
from outagefl.analysis.figures.engine import drawing
from outagefl.errors import DataError
from tests.support.drawing import assert_nothing_is_cut_off_or_overlaps
from tests.support.fleet_runs import write_experiment


def drawn(figure, root, methods, **options):
    with drawing.theme():
        result = figure.draw(write_experiment(root, methods), root, **options)
    assert_nothing_is_cut_off_or_overlaps(result)
    return result.axes[0]


def test_seeds_are_averaged_at_common_times_until_the_shortest_run_ends(tmp_path):
    # Accuracies of t/12 and t/24 % after t seconds, and a method with ten times as many rounds.
    few = [{"accuracy": [10, 20, 30, 40], "seconds": seconds} for seconds in (60, 120)]
    many = [{"accuracy": np.arange(1, 41), "seconds": seconds} for seconds in (8, 9)]
    axes = drawn(accuracy_over_time, tmp_path, {"few": few, "many": many}, score="accuracy")
    times, means = axes.lines[0].get_data()
    assert (times[0], times[-1], axes.lines[1].get_xdata()[-1]) == (240, 480, 640)
    assert means == pytest.approx(times / 16)
    assert axes.get_xlabel() == "simulated time (min)"
    assert [60 * float(label.get_text()) for label in axes.get_xticklabels()] == list(axes.get_xticks())


def test_runs_with_a_single_evaluation_are_drawn_at_their_mean_time(tmp_path):
    runs = {"once": [{"accuracy": [40], "seconds": 10}, {"accuracy": [60], "seconds": 20}]}
    assert drawn(accuracy_over_time, tmp_path, runs, score="accuracy").lines[0].get_xydata().tolist() == [[30, 50]]


def test_seconds_and_rounds_never_share_an_axis(tmp_path):
    runs = {"timed": [{"accuracy": [10, 20]}], "untimed": [{"accuracy": [10, 20], "seconds": None}]}
    axes = drawn(accuracy_over_time, tmp_path, runs, score="accuracy")
    assert axes.get_xlabel() == "round"
    assert [list(line.get_xdata()) for line in axes.lines] == [[2, 4], [2, 4]]


@pytest.mark.parametrize(
    ("clients", "groups", "dots"), [(10, 4, 30), pytest.param(100_000, 10, 600, marks=pytest.mark.slow)]
)
def test_accuracy_by_client_groups_small_and_large_fleets(tmp_path, clients, groups, dots):
    runs = {"only": [{"accuracy": [50], "shares": np.linspace(0, 1, clients)}] * 3}
    axes = drawn(accuracy_by_client, tmp_path, runs)
    shares, accuracies = axes.lines[0].get_data()
    assert len(shares) == groups
    assert accuracies == pytest.approx(shares / 2)
    assert len(axes.collections[0].get_offsets()) == dots


def test_clients_that_are_equally_often_online_form_one_group(tmp_path):
    axes = drawn(accuracy_by_client, tmp_path, {"only": [{"accuracy": [50], "shares": [1.0] * 20}]})
    assert axes.lines[0].get_xydata().tolist() == [[100, 50]]


def test_accuracy_by_client_names_the_key_that_the_runs_lack(tmp_path):
    with pytest.raises(DataError, match="by_client: true"):
        drawn(accuracy_by_client, tmp_path, {"plain": [{"accuracy": [50], "fleet": False}]})
