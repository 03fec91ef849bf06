"""Groups of methods that the seeds cannot separate."""

import numpy as np
import pandas as pd

from outagefl.analysis.stats.groups import groups


def scores(means, noise=0.3, seed=0):
    """Seeds differ far more than methods, so only paired tests can separate any."""
    rng = np.random.default_rng(seed)
    table = np.array(means) + rng.normal(0, 10, (10, 1)) + rng.normal(0, noise, (10, len(means)))
    frame = pd.DataFrame(table, columns=[f"m{place}" for place in range(len(means))])
    return frame[frame.mean().sort_values(ascending=False).index]


def test_each_group_begins_with_the_best_method_that_is_behind_the_earlier_leaders():
    assert groups(scores([80, 80, 75, 75, 75, 60])).to_dict() == {"m0": 1, "m1": 1, "m2": 2, "m3": 2, "m4": 2, "m5": 3}


def test_a_method_whose_runs_scatter_widely_does_not_pass_a_better_one():
    table = scores([80, 77, 76])
    table["m2"] += [20, -20] * 5
    assert groups(table).to_dict() == {"m0": 1, "m1": 2, "m2": 2}


def test_many_equal_methods_are_rarely_split():
    splits = [groups(scores([70] * 8, seed=seed)).max() > 1 for seed in range(40)]
    assert sum(splits) <= 4


def test_identical_runs_a_single_method_and_a_single_seed_form_one_group():
    same = scores([70, 70], noise=0)
    for table in (same, same.iloc[:, :1], scores([90, 10]).iloc[:1]):
        assert set(groups(table)) == {1}
