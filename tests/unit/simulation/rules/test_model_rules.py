"""SFG's baselines that store, scale or measure models, against the paper's formulas on whole matrices."""

import numpy as np
import pytest
import torch

from outagefl.simulation.engines import gossip
from outagefl.simulation.training import stacked
from tests.unit.simulation.engines.test_gossip_engine import DATA, make_partition, make_spec

EDGES = np.array([[0, 1], [0, 2], [1, 2], [2, 3]])
LINKED = gossip.adjacency(EDGES, 4) | np.eye(4, dtype=bool)
# Client 0 starts late, client 3 misses three rounds, and client 1 is once alone.
ONLINE = np.array([[0, 1, 1, 1], [0, 1, 1, 0], [1, 1, 1, 0], [0, 1, 0, 0], [1, 0, 1, 1], [1, 1, 1, 1]], dtype=bool)
SPEC = make_spec(rounds=len(ONLINE), clients=4, model={"kind": "cnn", "channels": [], "hidden": [4]})


def new_trainer():
    return stacked.make_trainer(SPEC, DATA, make_partition(4), "cpu")


@pytest.fixture
def final_models(monkeypatch):
    def run(**rule):
        states = []
        evaluate = gossip.evaluate
        monkeypatch.setattr(gossip, "evaluate", lambda state, *rest: (states.append(state), evaluate(state, *rest)))
        gossip.run(SPEC | {"rule": rule}, new_trainer(), EDGES, ONLINE, lambda *_: None)
        return states[-1].models.numpy()

    return run


def by_formula(mixed_of, *, cap=0, ipw=False):
    """Run the rounds. ``mixed_of(i, models, live, q)`` gives client i's mixed model."""
    trainer = new_trainer()
    models, age, q = trainer.network.state.repeat(4, 1).numpy(), np.zeros(4), np.ones((4, 4))
    for number, online in enumerate(ONLINE):
        clients, live = np.flatnonzero(online), LINKED & online
        if ipw:
            q[online] = 0.9 * q[online] + 0.1 * live[online]
        mixed = np.array([mixed_of(i, models, live[i], q[i]) for i in clients], dtype=np.float32)
        trained = torch.tensor(mixed)
        trainer.train(trained.unbind(), clients, number + 1, ONLINE[:number].sum(axis=0)[clients])
        models[clients] = mixed + (1 + np.minimum(age[clients, None], cap)) * (trained.numpy() - mixed)
        age = np.where(online, 0, age + 1)
    return models


@pytest.mark.parametrize("cap", [0, 1, 3])
def test_amplify_scales_the_update_by_the_capped_age(cap, final_models):
    expected = by_formula(lambda _i, models, live, _q: models[live].mean(axis=0), cap=cap)
    np.testing.assert_allclose(final_models(kind="amplify", cap=cap), expected, atol=1e-5)


@pytest.mark.parametrize("ipw", [False, True])
def test_memory_averages_the_last_model_of_every_neighbour(ipw, final_models):
    known = new_trainer().network.state.repeat(4, 4, 1).numpy()

    def mixed_of(i, models, live, q):
        known[i, live] = models[live]
        return np.average(known[i], axis=0, weights=np.where(live, 1 / q, LINKED[i]))

    np.testing.assert_allclose(final_models(kind="model_memory", ipw=ipw), by_formula(mixed_of, ipw=ipw), atol=1e-5)


@pytest.mark.parametrize("ipw", [False, True])
def test_relative_variance_weights_by_the_inverse_of_smoothed_squared_distances(ipw, final_models):
    previous, v = new_trainer().network.state.repeat(4, 1).numpy(), np.full((4, 4), np.nan)

    def mixed_of(i, models, live, q):
        squared = np.linalg.norm(models - previous[i], axis=1) ** 2
        v[i, live] = np.where(np.isnan(v[i]), squared, 0.8 * v[i] + 0.2 * squared)[live]
        previous[i] = np.average(models[live], axis=0, weights=1 / (v[i, live] + 1e-15) / q[live])
        return previous[i]

    found = final_models(kind="relative_variance", forgetting=0.2, ipw=ipw)
    np.testing.assert_allclose(found, by_formula(mixed_of, ipw=ipw), atol=1e-5)
