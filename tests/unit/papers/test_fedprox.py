"""The data of the FedProx example, against the distributions that define Synthetic(α, β)."""

from runpy import run_path

import numpy as np
import pytest
from scipy import stats

from tests.paths import REPOSITORY

SYNTHETIC = run_path(str(REPOSITORY / "examples/fedprox/data/datasets/synthetic.py"))
read = SYNTHETIC["read"]


def devices(count, alpha=1, beta=1):
    return [SYNTHETIC["device_samples"](np.random.default_rng(seed), alpha, beta) for seed in range(count)]


def test_thirty_users_train_on_nine_tenths_of_their_samples():
    data = read(None, alpha=1, beta=1)
    train, test = np.bincount(data.writers.train), np.bincount(data.writers.test)
    assert len(data.writers.names) == len(train) == len(test) == 30
    assert train.tolist() == [int(0.9 * count) for count in train + test]
    assert len(data.classes) == 10
    for (x, y), counts in ((data.train, train), (data.test, test)):
        assert (x.dtype, x.shape) == (np.float32, (counts.sum(), 60))
        assert (y.dtype, y.shape) == (np.int64, (counts.sum(),))


def test_the_option_draw_seeds_the_data():
    first, again, other = (read(None, alpha=1, beta=1, draw=draw).train[0] for draw in (0, 0, 1))
    assert np.array_equal(first, again)
    assert not np.array_equal(first[:45], other[:45])


def test_sample_counts_are_lognormal_above_fifty():
    extra = np.array([len(y) for _, y in devices(400)]) - 50
    assert extra.min() >= 0
    assert stats.kstest(np.log(extra + 0.5), stats.norm(4, 2).cdf).pvalue > 0.01


def test_features_of_a_device_are_independent_with_falling_variances():
    centred = np.concatenate([x - x.mean(axis=0) for x, _ in devices(100)])
    np.testing.assert_allclose(centred.var(axis=0), np.arange(1, 61) ** -1.2, rtol=0.05)
    np.testing.assert_allclose(np.corrcoef(centred.T), np.eye(60), atol=0.04)


@pytest.mark.parametrize("beta", [0, 0.5, 2])
def test_beta_is_the_standard_deviation_of_the_devices_mean_feature(beta):
    centres = np.array([x.mean(axis=0) for x, _ in devices(300, beta=beta)])
    assert centres.mean(axis=1).std() == pytest.approx(np.sqrt(beta**2 + 1 / 60), rel=0.12)
    assert centres.var(axis=1, ddof=1).mean() == pytest.approx(1, rel=0.05)


def test_each_device_has_few_classes_and_no_class_is_preferred():
    counts = np.array([np.bincount(y, minlength=10) for _, y in devices(300)])
    assert np.median(counts.max(axis=1) / counts.sum(axis=1)) > 0.7
    assert stats.chisquare(np.bincount(counts.argmax(axis=1), minlength=10)).pvalue > 0.01


def test_alpha_changes_no_label_since_it_shifts_all_logits_alike():
    for (_, without), (_, shifted) in zip(devices(10, alpha=0), devices(10, alpha=1), strict=True):
        assert np.array_equal(without, shifted)
