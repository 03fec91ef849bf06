"""Whom Oort selects, given what the server knows about the clients."""

from functools import partial

import numpy as np
import pytest

from outagefl.simulation.cohorts import oort
from outagefl.simulation.fleet.cohort_view import CohortView, checked_cohort
from tests.unit.simulation.engines.test_resumed_runs import require_same_when_killed
from tests.unit.simulation.fleet.test_fleet_runs import UNEQUAL, play

NAN = float("nan")
GREEDY = {"exploration": 0, "cutoff": 1, "clip_quantile": 1}  # takes the clients with the highest scores


def select(losses, count=1, *, number=10, seed=0, memory=None, options=GREEDY, **known):
    """Return the checked cohort. By default all clients are alike but for their losses, of which NaN means untried."""
    losses = np.array(losses, dtype=float)
    is_tried = np.isfinite(losses)
    fields = {
        "candidates": np.arange(len(losses)),
        "sizes": np.full(len(losses), 10),
        "durations": np.where(is_tried, 1.0, NAN),
        "last_selected": np.where(is_tried, max(number - 1, 0), -1),
        **{name: np.array(values) for name, values in known.items()},
    }
    view = CohortView(
        number=number,
        count=count,
        losses=losses,
        rms_losses=losses,
        times_selected=is_tried.astype(np.int64),
        current_losses=None,
        rng=np.random.default_rng(seed),
        memory={} if memory is None else memory,
        **fields,
    )
    cohort = checked_cohort(oort.select(view, **options), view).tolist()
    assert len(cohort) == count
    return cohort


def frequencies(losses, count=1, **arguments):
    """Return the share of 800 seeds in which each client is selected."""
    cohorts = [select(losses, count, seed=seed, **arguments) for seed in range(800)]
    return np.bincount(np.concatenate(cohorts), minlength=len(losses)) / len(cohorts)


def test_a_client_that_was_late_is_not_explored_again():
    shares = frequencies([1, 1, NAN], durations=[1, 1, 50], last_selected=[9, 9, 9], options={"exploration": 1})
    assert shares[2] < 0.01


def test_the_utility_is_the_sample_count_times_the_loss():
    assert select([1, 4, 2, 3], 2) == [1, 3]
    assert select([1, 4, 2, 3], 2, sizes=[50, 10, 30, 10]) == [0, 2]


def test_only_candidates_are_selected():
    assert select([1, 4, 2, 3], 2, candidates=[0, 2, 3]) == [2, 3]


def test_a_client_that_was_not_selected_for_long_overtakes_a_slightly_more_useful_one():
    assert select([1, 1.9, 2], number=99) == [2]
    assert select([1, 1.9, 2], number=99, last_selected=[98, 0, 98]) == [1]


@pytest.mark.parametrize(("penalty", "expected"), [(0, 2), (1, 2), (2, 1)])
def test_a_slow_device_loses_by_the_power_of_its_slowness(penalty, expected):
    """The scores are 0.15, 0.45 and 1.15 · (1/2)^α."""
    assert select([1, 1.3, 2], durations=[1.0, 1.0, 2.0], options={**GREEDY, "penalty": penalty}) == [expected]


def test_a_device_gains_nothing_by_being_faster_than_preferred():
    assert select([1.9, 1, 2], durations=[0.01, 1.0, 1.0], options={**GREEDY, "duration_quantile": 0.5}) == [2]


@pytest.mark.parametrize(("decay", "expected"), [(1.0, [1] * 6 + [2] * 2), (0.8, [1] * 8)])
@pytest.mark.parametrize("calls_per_round", [1, 3])
def test_the_pacer_admits_slow_devices_once_the_utility_stops_changing(decay, expected, calls_per_round):
    options = {**GREEDY, "pacer_window": 3, "pacer_step": 0.7}
    memory, selected = {}, []
    for number in range(10, 18):
        losses = np.array([1, 1.8, 2]) * decay**number
        for _ in range(calls_per_round):
            cohort = select(losses, number=number, memory=memory, durations=[1.0, 1.0, 5.0], options=options)
        selected += cohort
    assert selected == expected


@pytest.mark.parametrize(("number", "share"), [(0, 0.9 * 0.98), (34, 0.9 * 0.98**35), (500, 0.2)])
@pytest.mark.parametrize("count", [1, 10])
def test_the_share_of_untried_clients_decays_to_its_minimum(number, share, count):
    selected = frequencies([1] * 10 + [NAN] * 10, count, number=number, options={})
    assert selected[10:].sum() / count == pytest.approx(share, abs=0.06)


def test_untried_clients_are_drawn_by_their_sample_counts():
    selected = frequencies([NAN] * 3, sizes=[10, 30, 0], options={})
    assert selected == pytest.approx([0.25, 0.75, 0], abs=0.06)


def test_clients_above_the_cutoff_are_drawn_by_their_scores_and_the_others_never():
    """The first round has no bonus, so the scores are 0, 0.4, 0.6 and 1."""
    selected = frequencies([1, 1.4, 1.6, 2], number=0, options={**GREEDY, "cutoff": 0.5})
    assert selected[:2].tolist() == [0, 0]
    assert selected[2:] == pytest.approx([0.6 / 1.6, 1 / 1.6], abs=0.06)


def test_clipping_keeps_an_outlier_from_being_selected_every_time():
    losses = [1, 2, 3, 3, 1000]
    assert frequencies(losses)[4] == 1
    assert frequencies(losses, options={**GREEDY, "clip_quantile": 0.75})[4] == pytest.approx(1 / 3, abs=0.06)


@pytest.mark.parametrize("losses", [[NAN] * 3, [0, 0, 0], [1, NAN, NAN], [1, 2, NAN], [1, 2, float("inf")]])
@pytest.mark.parametrize("number", [0, 500])
def test_the_cohort_is_filled_whatever_is_known(losses, number):
    assert select(losses, 3, number=number, options={}) == [0, 1, 2]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("clock", "rule"),
    [({"kind": "synchronous", "deadline": 40}, "fedyogi"), ({"kind": "buffered", "buffer": 2}, "fedbuff")],
)
def test_a_killed_run_resumes_with_the_state_of_the_pacer(clock, rule, tmp_path):
    cohort = {"kind": "oort", "size": 3, "pacer_window": 2, "exploration_decay": 0.7}
    run = partial(play, speeds=UNEQUAL, cohort=cohort, clock=clock, rule={"kind": rule}, server_learning_rate=0.05)
    require_same_when_killed(run, tmp_path / "run.pt")
