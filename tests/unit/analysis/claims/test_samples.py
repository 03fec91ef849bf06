"""The estimates of one comparison: the mean against statsmodels, and seeds that tie."""

import numpy as np
import pandas as pd
import pytest
from statsmodels.stats.weightstats import DescrStatsW

from outagefl.analysis.claims.reasons import NoSpread
from outagefl.analysis.claims.samples import Mean, sample_from_contrast


@pytest.mark.parametrize("seeds", [2, 3, 40])
@pytest.mark.parametrize("bound", [-np.inf, -30, 0, 1.5, np.inf])
def test_the_mean_has_the_tests_and_the_interval_of_statsmodels(seeds, bound):
    values = np.random.default_rng(seeds).normal(1, 2, seeds)
    ours, theirs = Mean("", values), DescrStatsW(values)
    assert ours.above(bound) == pytest.approx(theirs.ttest_mean(bound, "larger")[1], rel=1e-9, abs=0)
    assert ours.below(bound) == pytest.approx(theirs.ttest_mean(bound, "smaller")[1], rel=1e-9, abs=0)
    assert ours.interval(0.9875) == pytest.approx(theirs.tconfint_mean(0.0125), rel=1e-9)


def test_one_seed_has_no_test_and_no_interval():
    sample = Mean("", np.array([3.0]))
    assert np.isnan([sample.above(0), sample.below(np.inf), *sample.interval(0.95)]).all()


@pytest.mark.parametrize("value", [0.0, 2.0])
@pytest.mark.parametrize("seeds", [2, 5, 6])
def test_tied_seeds_go_to_the_sign_test(seeds, value):
    sample = sample_from_contrast("", pd.Series(value, pd.RangeIndex(seeds, name="seed")))
    assert [sample.below(value + 0.5), sample.above(value - 0.5)] == pytest.approx([0.5**seeds] * 2)
    assert sample.above(value) == sample.below(value) == 1
    assert sample.interval(0.95) == pytest.approx([value if seeds >= 6 else np.nan] * 2, nan_ok=True)
    assert sample.remarks == (NoSpread(),)
