"""The network, partition, graph and synthetic outages of the SFG paper."""

from types import SimpleNamespace

import networkx as nx
import numpy as np
import pytest
import torch
from numpy.random import default_rng

from outagefl.errors import ConfigError, InputError
from outagefl.simulation.models import cnn
from outagefl.simulation.scenario.availability import offline_share
from outagefl.simulation.scenario.graphs import undirected
from outagefl.simulation.scenario.partition import dirichlet_over_clients, shards
from outagefl.simulation.scenario.topology import nearest_neighbours

NETWORK = {"channels": [32, 64], "hidden": [512], "kernel": 5, "padding": 0}
DATA = SimpleNamespace(
    y_train=np.arange(2000) % 10, y_test=np.arange(1000) % 10, classes=range(10), targets="classes", writers=None
)


@pytest.mark.parametrize(
    ("shape", "classes", "parameters"),
    [((32, 32, 3), 10, 878_538), ((32, 32, 3), 100, 924_708), ((28, 28, 1), 62, 608_702)],
)
def test_the_network_has_the_size_of_the_papers(shape, classes, parameters):
    network = cnn.build(shape, classes, **NETWORK)
    assert sum(each.numel() for each in network.parameters()) == parameters
    assert network(torch.zeros(2, *reversed(shape))).shape == (2, classes)


def test_a_kernel_that_does_not_fit_or_has_no_effect_is_refused():
    with pytest.raises(ConfigError, match="at least 6×6, but convolution 2 gets 2×2"):
        cnn.build((8, 8, 1), 10, **NETWORK)
    with pytest.raises(ConfigError, match="kernel 5 and padding 0 have no effect"):
        cnn.build((8, 8, 1), 10, **NETWORK | {"channels": []})


def test_the_partition_is_redrawn_until_every_client_has_enough_samples():
    first = dirichlet_over_clients.split(DATA, 20, default_rng(0), alpha=0.3)
    redrawn = dirichlet_over_clients.split(DATA, 20, default_rng(0), alpha=0.3, min_samples=45)
    assert min(map(len, first.train)) < 45 <= min(map(len, redrawn.train))
    assert sorted(np.concatenate(redrawn.train)) == list(range(2000))


def test_a_minimum_that_cannot_be_met_is_refused():
    with pytest.raises(InputError, match=r"partition\.min_samples: 101: .* 20 clients .* 2,000 training samples"):
        dirichlet_over_clients.split(DATA, 20, default_rng(0), alpha=0.3, min_samples=101)


@pytest.mark.parametrize(("kind", "options"), [(dirichlet_over_clients, {"alpha": 0.3}), (shards, {"shards": 2})])
def test_setting_samples_aside_shrinks_only_the_training_sets(kind, options):
    whole = kind.split(DATA, 20, default_rng(1), test_images=30, **options)
    part = kind.split(DATA, 20, default_rng(1), test_images=30, set_aside=0.15, **options)
    for before, after, held in zip(whole.train, part.train, part.held, strict=True):
        assert set(after) < set(before)
        assert len(set(after)) == held.sum() == round(0.85 * len(before))
    assert np.array_equal(whole.test, part.test)
    assert np.shape(part.test) == (20, 30)


def test_an_edge_needs_only_one_end_to_choose_it():
    graphs = [nearest_neighbours.edges(100, default_rng(seed), neighbours=6) for seed in range(10)]
    degrees = np.array([np.bincount(edges.ravel()) for edges in graphs])
    assert degrees.min() == 6
    assert degrees.mean() == pytest.approx(7.2, abs=0.15)


def test_components_are_joined_by_their_shortest_links():
    """With one neighbour each, that gives the points' minimum spanning tree."""
    points = default_rng(2).random((2, 40)).T
    tree = nx.minimum_spanning_tree(nx.from_numpy_array(np.linalg.norm(points[:, None] - points, axis=2)))
    assert nx.utils.edges_equal(
        undirected(nearest_neighbours.edges(40, default_rng(2), neighbours=1), 40).edges, tree.edges
    )


def test_more_neighbours_than_other_clients_are_refused():
    with pytest.raises(InputError, match=r"topology\.neighbours with 5 clients"):
        nearest_neighbours.edges(5, default_rng(0), neighbours=6)


def mean_outage(online):
    return (~online[:-1]).sum() / (~online[:-1] & online[1:]).sum()


@pytest.mark.parametrize(
    ("options", "length"),
    [
        ({"share": 0.6}, 2.5),
        ({"share": 0.6, "mean_off": 10}, 10),
        ({"share": 0.8, "mean_off": 10}, 10),
        ({"share": 0.6, "mean_off": 5, "concentration": 2}, 5),
    ],
)
def test_outages_have_their_share_and_length(options, length):
    online = offline_share.matrix(300, 100, default_rng(3), **options)
    assert 1 - online.mean() == pytest.approx(options["share"], abs=0.005)
    assert mean_outage(online) == pytest.approx(length, rel=0.06)
    assert (online.mean(axis=0).std() > 0.15) == ("concentration" in options)


def test_an_unreachable_share_gives_the_nearest_draw_and_keeps_the_length_of_outages():
    options = {"share": 0.8, "mean_off": 5, "concentration": 2}
    single, nearest = (offline_share.matrix(300, 100, default_rng(4), draws=draws, **options) for draws in (1, 40))
    assert 1 - single.mean() < 1 - nearest.mean() < 0.78
    assert mean_outage(nearest) == pytest.approx(5, rel=0.06)


def test_a_share_that_no_client_can_reach_is_refused():
    with pytest.raises(InputError, match=r"availability\.share: 0\.9 .* expected at most 0\.667"):
        offline_share.matrix(10, 10, default_rng(0), share=0.9, mean_off=2)
