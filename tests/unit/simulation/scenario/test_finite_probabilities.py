"""No probability that is not a number reaches an engine, whatever the partition draws."""

import warnings
from dataclasses import replace

import numpy as np
import pytest

from outagefl import components
from outagefl.data.catalog import Source
from outagefl.errors import InputError
from outagefl.execution.cache.plan import Plan
from outagefl.simulation.run import execute
from outagefl.simulation.scenario import inputs
from outagefl.simulation.scenario.base_probability import label_mix
from outagefl.simulation.scenario.partition import dirichlet_over_clients
from tests.support.networks import samples
from tests.unit.simulation.engines.test_server_engine import SPEC

DATA = samples("images")
DRAWN = {"kind": "stationary", "base": {"kind": "label_mix", "labels": "drawn"}}


@pytest.mark.parametrize("kind", ["dirichlet_over_clients", "dirichlet_common_test", "quantity_skew"])
@pytest.mark.parametrize("alpha", [1e-300, 1e-5, 0.001, 0.09, 1e6, 1e308])
def test_every_concentration_gives_each_client_a_label_mix(kind, alpha):
    split, _ = components.load("partition", {"kind": kind})
    with warnings.catch_warnings(action="error"):
        partition = split(DATA, 12, np.random.default_rng(0), alpha=alpha)
    assert partition.mix.sum(axis=1) == pytest.approx(np.ones(12))
    assert sorted(np.concatenate(partition.train)) == list(range(len(DATA.y_train)))


def test_a_stored_partition_with_undefined_mixes_gives_the_realised_ones():
    partition = dirichlet_over_clients.split(DATA, 4, np.random.default_rng(0), alpha=1)
    stored = replace(partition, mix=np.where([[True], [False], [False], [False]], np.nan, partition.mix))
    drawn, realised = (label_mix.probabilities(4, partition, 0, labels=labels) for labels in ("drawn", "realised"))
    assert label_mix.probabilities(4, stored, 0, labels="drawn").tolist() == [realised[0], *drawn[1:]]


def test_a_plug_in_that_gives_no_number_is_named(tmp_path):
    def faulty(clients, partition, seed):
        return np.array([0.5, np.nan, 0.5])

    spec = {"clients": 3, "rounds": 2, "seed": 0, "probability": {"kind": "stationary", "base": {"kind": "faulty"}}}
    with components.defined("base", [faulty]), pytest.raises(InputError, match=r"'faulty': client 1 has .* nan"):
        inputs.create_probability(spec, {}, tmp_path / "p.npz")


def test_stored_probabilities_that_are_no_numbers_are_refused(tmp_path):
    inputs.save_array(tmp_path / "p.npz", np.full((SPEC["rounds"], SPEC["clients"]), np.nan))
    with pytest.raises(InputError, match="probability: client 0 has the probability nan"):
        execute(SPEC | {"engine": "server"}, {"probability": tmp_path / "p.npz"}, "cpu", print)


@pytest.mark.parametrize(("alpha", "is_new"), [(0.001, True), (0.1, False)])
def test_only_probabilities_that_may_have_been_undefined_get_a_new_key(alpha, is_new, monkeypatch):
    partition = {"kind": "dirichlet_over_clients", "alpha": alpha}
    spec = {"dataset": {"kind": "digits"}, "partition": partition, "probability": DRAWN}
    spec |= {"clients": 5, "rounds": 2, "seed": 0}
    plan = Plan({"digits": Source("digits", {"bundled": True})})
    path = plan.add_input("probability", spec)
    monkeypatch.setattr("outagefl.execution.cache.key_resolver.probability_mark", lambda _: "")
    assert (path != plan.add_input("probability", spec)) == is_new
