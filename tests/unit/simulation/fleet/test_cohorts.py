"""The packaged ways of selecting a cohort."""

import numpy as np
import pytest

from outagefl.simulation.fleet.selection import History, Selection

SIZES = np.array([1, 1, 2, 4, 50, 12])
CANDIDATES = np.array([0, 1, 2, 3, 5])
LOSSES = np.array([9.0, 1, 7, 3, 99, 2])


def cohorts(cohort, count, rounds=2000, seed=0):
    selection, history = Selection(cohort, seed, SIZES, LOSSES.__getitem__), History.empty(len(SIZES))
    return np.array([selection.select(CANDIDATES, count, history, number, 0) for number in range(rounds)])


def shares(chosen):
    return np.bincount(chosen.ravel(), minlength=len(SIZES)) / len(chosen)


def test_uniform_selects_every_candidate_equally_often():
    assert shares(cohorts({"kind": "uniform", "size": 2}, 2)) == pytest.approx([0.4] * 4 + [0, 0.4], abs=0.03)


def test_by_samples_selects_in_proportion_to_the_sample_counts():
    expected = [0.05, 0.05, 0.1, 0.2, 0, 0.6]
    assert shares(cohorts({"kind": "by_samples", "size": 1}, 1)) == pytest.approx(expected, abs=0.03)


def test_power_of_choice_with_all_candidates_takes_the_highest_losses():
    assert cohorts({"kind": "power_of_choice", "size": 2, "candidates": 6}, 2, rounds=5).tolist() == [[0, 2]] * 5


def test_power_of_choice_without_a_choice_is_selection_by_samples():
    chosen = cohorts({"kind": "power_of_choice", "size": 2, "candidates": 2}, 2, rounds=20)
    assert (chosen == cohorts({"kind": "by_samples", "size": 2}, 2, rounds=20)).all()


def test_all_candidates_are_taken_if_there_are_too_few():
    assert cohorts({"kind": "uniform", "size": 6}, 6, rounds=1).tolist() == [CANDIDATES.tolist()]
