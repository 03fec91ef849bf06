"""The availability ``tied``, which gives devices to clients by their data."""

import numpy as np

from outagefl.simulation.scenario import inputs
from outagefl.simulation.scenario.availability import tied


def placed(tmp_path, online, probability, seed=0):
    files = {"of": tmp_path / f"of{seed}.npz", "tied_to": tmp_path / f"probability{seed}.npz"}
    inputs.save_array(files["of"], online)
    inputs.save_array(files["tied_to"], np.tile(probability, (len(online), 1)))
    return tied.matrix(*online.shape, np.random.default_rng(seed), **files)


def test_the_most_likely_client_gets_the_device_that_is_online_most(tmp_path):
    rng = np.random.default_rng(1)
    online, probability = rng.random((50, 12)) < rng.random(12), rng.random(12)
    result = placed(tmp_path, online, probability)
    assert list(result.sum(axis=0)[np.argsort(probability)]) == sorted(online.sum(axis=0))
    assert sorted(map(bytes, result.T.copy())) == sorted(map(bytes, online.T.copy()))


def test_clients_with_equal_probabilities_are_not_ordered_by_their_number(tmp_path):
    online = np.tri(8, dtype=bool)
    firsts = {placed(tmp_path, online, np.full(8, 0.5), seed)[:, 0].sum() for seed in range(10)}
    assert len(firsts) > 2
