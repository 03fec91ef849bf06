"""The regional and scattered outages of SFG's Table 5, and the clusters of points behind them."""

import numpy as np
import pytest

from outagefl.errors import InputError
from outagefl.randomness import generator
from outagefl.simulation.scenario import inputs
from outagefl.simulation.scenario.availability import group_outages

NEAREST = {"kind": "nearest_neighbours", "neighbours": 6}
COMMUNITY = np.repeat([0, 1, 2, 3], [10, 20, 30, 40])


def clusters(folder, topology=NEAREST, count=5):
    spec = {"seed": 3, "clients": 100, "topology": topology, "communities": {"kind": "k_means", "count": count}}
    inputs.create_topology(spec, {}, folder / "graph.npz")
    inputs.create_communities(spec, {"topology": folder / "graph.npz"}, folder / "communities.npz")
    return inputs.load_array(folder / "communities.npz"), inputs.load_array(folder / "graph.npz")


def outages(folder, rounds=300, seed=0, **options):
    inputs.save_array(folder / "communities.npz", COMMUNITY)
    options = {"share": 0.6, "mean_off": 10, "communities": folder / "communities.npz"} | options
    return group_outages.matrix(rounds, len(COMMUNITY), np.random.default_rng(seed), **options)


def test_each_of_the_graphs_points_is_nearest_to_the_centre_of_its_own_cluster(tmp_path):
    community, edges = clusters(tmp_path)
    points = generator(3, "topology").random((2, 100)).T
    centres = np.array([points[community == each].mean(axis=0) for each in range(5)])
    assert np.array_equal(np.linalg.norm(points[:, None] - centres, axis=2).argmin(axis=1), community)
    assert np.mean(community[edges[:, 0]] == community[edges[:, 1]]) > 0.8  # 0.2 for other points


def test_clusters_need_a_graph_of_points_and_enough_clients(tmp_path):
    with pytest.raises(InputError, match="expected the topology nearest_neighbours"):
        clusters(tmp_path, {"kind": "ring"})
    with pytest.raises(InputError, match="count with 100 clients"):
        clusters(tmp_path, count=101)


@pytest.mark.parametrize("seed", range(4))
def test_the_share_offline_is_met_despite_few_groups(seed, tmp_path):
    assert outages(tmp_path, seed=seed, alone=0.05).mean() == pytest.approx(0.4, abs=0.005)


def test_groups_follow_chains_and_clients_also_fail_alone(tmp_path):
    online = outages(tmp_path, rounds=10_000, alone=0.2)
    is_up = np.column_stack([online[:, each == COMMUNITY].any(axis=1) for each in range(4)])
    assert is_up.mean() == pytest.approx(0.4 / 0.8, abs=0.02)
    assert is_up[1:][~is_up[:-1]].mean() == pytest.approx(1 / 10, abs=0.01)
    assert online[is_up[:, COMMUNITY]].mean() == pytest.approx(0.8, abs=0.005)


@pytest.mark.parametrize(("scattered", "combinations"), [(False, 4), (True, 16)])
def test_scattered_groups_keep_their_sizes_but_not_their_places(scattered, combinations, tmp_path):
    _, group = np.unique(outages(tmp_path, scattered=scattered), axis=1, return_inverse=True)
    assert sorted(np.bincount(group)) == [10, 20, 30, 40]
    assert len(set(zip(group, COMMUNITY, strict=True))) == pytest.approx(combinations, rel=0.2)


@pytest.mark.parametrize("share", [0.1, 0.9])
def test_a_share_out_of_reach_is_refused(share, tmp_path):
    with pytest.raises(InputError, match=r"availability.share.*from 0.2 to 0.8"):
        outages(tmp_path, share=share, alone=0.2, mean_off=3)
