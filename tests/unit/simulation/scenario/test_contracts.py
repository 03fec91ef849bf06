"""A part of a scenario is accepted in every form that has one meaning, and is otherwise refused with its cause."""

from collections import namedtuple
from itertools import pairwise, permutations

import networkx as nx
import numpy as np
import pandas as pd
import pytest
import torch
from scipy import sparse

from outagefl import components
from outagefl.data.device_table import COLUMNS
from outagefl.errors import InputError
from outagefl.simulation.scenario.contracts import arrays, doubts
from outagefl.simulation.scenario.contracts.graph import as_edges
from outagefl.simulation.scenario.contracts.partition import as_partition
from outagefl.simulation.scenario.partitions import Partition
from tests.support.networks import samples

LINE = [[0, 1], [1, 2], [2, 3]]
MATRIX = nx.to_numpy_array(nx.path_graph(4))
CYCLE = nx.cycle_graph(4, nx.DiGraph)
DATA = samples("vectors")
TRAIN, TEST = len(DATA.y_train), len(DATA.y_test)
PARTS = np.array_split(np.arange(TRAIN), 3)


@pytest.mark.parametrize(
    "graph",
    [
        LINE,
        np.array(LINE, dtype=float),
        np.array(LINE, dtype=np.uint8),
        torch.tensor(LINE).T,
        pd.DataFrame(LINE),
        {(1, 2), (0, 1), (2, 3)},
        [{0, 1}, {1, 2}, {2, 3}],
        pairwise(range(4)),
        [*LINE, *LINE, [1, 1]],
        np.argwhere(MATRIX),
        np.nonzero(MATRIX),
        MATRIX,
        np.triu(MATRIX),
        (MATRIX + np.eye(4)) > 0,
        sparse.csr_array(MATRIX),
        nx.path_graph(4),
        nx.path_graph(4).edges,
        nx.path_graph(4).to_directed(),
        nx.to_dict_of_lists(nx.path_graph(4)),
        nx.to_dict_of_dicts(nx.path_graph(4)),
        {0: {0: 0, 1: 0.5}, 1: {2: 0.5}, 2: {3: 2}},
        dict(enumerate(MATRIX)),
        dict(reversed(list(enumerate(MATRIX.astype(int).tolist())))),
        pd.DataFrame(LINE, index=[2, 0, 1], columns=["a", "b"]),
        pd.DataFrame(MATRIX, index=list("badc"), columns=list("badc")),
    ],
)
def test_every_form_of_a_line_gives_its_three_edges(graph):
    edges = as_edges(graph, 4, is_directed=False)
    assert (edges.tolist(), edges.dtype) == (LINE, np.int64)


def test_edges_keep_their_order_and_direction():
    pairs = [[2, 1], [0, 1], [1, 2], [2, 1]]
    assert as_edges(pairs, 3, is_directed=False).tolist() == pairs[:2]
    assert as_edges(pairs, 3, is_directed=True).tolist() == pairs[:3]
    assert as_edges(nx.path_graph(2), 2, is_directed=True).tolist() == [[0, 1], [1, 0]]
    assert as_edges([], 3, is_directed=False).shape == (0, 2)


@pytest.mark.parametrize(
    ("graph", "is_directed", "cause"),
    [
        (np.array(LINE) + 1, False, r"edge \[3, 4\], expected clients from 0 to 3; .*subtract 1"),
        ([[0, -1]], False, r"edge \[0, -1\]"),
        ([[0, 1.5]], False, "whole numbers as clients, found 1.5"),
        ([[0, np.nan]], False, "whole numbers as clients, found nan"),
        ([["a", "b"]], False, "expected pairs of client numbers.* the string 'a'"),
        ({"0": [1]}, False, "the string '0'; convert"),
        ({0: ["1"]}, False, "the string '1'; convert"),
        ({(0, 1): {}}, False, "if the keys are edges"),
        ({0: {1: 0.5, 2: 0.0}}, False, r"edge \[0, 2\] has the weight 0"),
        ({0: {1: np.True_, 2: np.False_}}, False, "has the weight False"),
        ({0: {1: {"weight": np.inf}}}, False, "has the weight inf"),
        (nx.Graph([(0, 1, {"weight": 0})]), False, "has the weight 0"),
        (nx.DiGraph([(0, 1, {"weight": 0})]), True, "has the weight 0"),
        (pd.DataFrame(MATRIX).iloc[::-1], False, "by label or by position"),
        (pd.DataFrame(MATRIX, index=list("abcd"), columns=list("badc")), False, "different orders"),
        (pd.DataFrame(LINE, columns=["b", "a"]), True, "name them sender and receiver"),
        ([[1], [0, 2], [1, 3], [2]], False, "expected pairs of client numbers"),
        ([[*edge, 0.5] for edge in LINE], False, "column of weights"),
        (None, False, "does the function return"),
        (MATRIX / 2, False, r"return matrix > 0"),
        (np.ones((5, 5)), False, r"for 4 clients, found the shape \(5, 5\)"),
        (CYCLE, False, "DIRECTED = True .* engine events"),
        (nx.to_numpy_array(CYCLE), False, "DIRECTED = True .* engine events"),
        (nx.to_numpy_array(CYCLE), True, "senders or receivers"),
    ],
)
def test_other_graphs_are_refused(graph, is_directed, cause):
    with pytest.raises(InputError, match=cause):
        as_edges(graph, 4, is_directed=is_directed)


@pytest.mark.parametrize(
    "value",
    [
        PARTS,
        dict(reversed(list(enumerate(PARTS)))),
        {client: set(part.tolist()) for client, part in enumerate(PARTS)},
        [np.isin(np.arange(TRAIN), part) for part in PARTS],
        [np.where(np.isin(np.arange(TRAIN), part)) for part in PARTS],
        [part.astype(float) for part in PARTS],
        [torch.tensor(part) for part in PARTS],
        Partition(PARTS, ()),
        Partition(PARTS, None),
        Partition([part.tolist() for part in PARTS], [[]] * 3),
    ],
)
def test_every_form_of_a_partition_gives_its_indices(value):
    partition = as_partition(value, DATA, 3)
    assert [part.tolist() for part in partition.train] == [part.tolist() for part in PARTS]
    assert [len(part) for part in partition.test] == [0, 0, 0]
    assert {part.dtype for part in (*partition.train, *partition.test)} == {np.dtype(np.int64)}


@pytest.mark.parametrize(
    ("value", "cause"),
    [
        (PARTS[:2], "found 2 clients in the train split, expected 3"),
        (dict(enumerate(PARTS, 1)), "clients 0 to 2 as keys of train, found 3"),
        ({str(client): part for client, part in enumerate(PARTS)}, "the string '0'; convert"),
        (pd.Series(PARTS, index=[2, 0, 1]), "by label or by position"),
        ([[0], [1], []], "client 2 has no train image"),
        ([[0], [1], [-1]], "client 2 has train images -1 to -1"),
        ([part + 1 for part in PARTS], f"to {TRAIN}, expected 0 to {TRAIN - 1}"),
        ([[0], [1], [2.5]], "whole numbers as the train indices of client 2.*found 2.5"),
        ([[True, False]] * 3, f"mask of all {TRAIN} samples"),
        (np.arange(TRAIN) % 3, "found the single number 0"),
        ((PARTS, PARTS), r"expected a Partition\(train, test\)"),
        (None, "does the function return"),
        (Partition(PARTS, [[0], [1], [TEST]]), "client 2 has test images .* data.y_test"),
        (Partition(PARTS, [[0], [1]]), "found 2 clients in the test split"),
        (Partition(PARTS, (), np.ones((5, 3))), "mix with a row for each of the 3 clients"),
    ],
)
def test_other_partitions_are_refused(value, cause):
    with pytest.raises(InputError, match=cause):
        as_partition(value, DATA, 3)


def test_a_client_needs_test_samples_only_if_it_is_tested_on_them():
    partition = Partition(PARTS, [[0], [], [1]])
    assert len(as_partition(partition, DATA, 3).test[1]) == 0
    with pytest.raises(InputError, match="client 1 has no test image"):
        as_partition(partition, DATA, 3, own_tests=True)


@pytest.mark.parametrize(
    ("contract", "value", "sizes", "meant"),
    [
        (arrays.as_losses, 0.3, [2], np.array([0.3, 0.3])),
        (arrays.as_losses, [[0], [1]], [2], np.array([0.0, 1.0])),
        (arrays.as_base, torch.tensor([0.5, 1], requires_grad=True), [2], np.array([0.5, 1.0])),
        (arrays.as_probability, [[1 + 1e-12, 0]], [1, 2], np.array([[1.0, 0.0]])),
        (arrays.as_availability, [[1, 0.0]], [1, 2], np.array([[True, False]])),
        (arrays.as_devices, [[50, 5, 1]], [1], np.array([[50.0, 5.0, 1.0]])),
        (arrays.as_arrived, True, [2], np.array([True, True])),
    ],
)
def test_arrays_get_the_type_and_shape_of_the_engines(contract, value, sizes, meant):
    np.testing.assert_array_equal(contract(value, *sizes), meant, strict=True)


@pytest.mark.parametrize(
    ("contract", "value", "sizes", "cause"),
    [
        (arrays.as_losses, [0, 12.5], [2], "edge 1 has the loss rate 12.5, expected a number from 0 to 1; .* by 100"),
        (arrays.as_losses, [True, False], [2], r"Booleans.*np.where\(mask, 0.0, 1.0\) if True means that a link works"),
        (arrays.as_base, pd.Series([0.1, 0.9], index=[1, 0]), [2], "by label or by position"),
        (arrays.as_devices, pd.DataFrame({"up": [1], "down": [5], "cpu": [50]}), [1], "found up, down, cpu; rename"),
        (arrays.as_losses, [-0.1], [1], "loss rate -0.1"),
        (arrays.as_losses, [np.nan], [1], "loss rate nan"),
        (arrays.as_losses, [0.1], [2], r"each of the 2 edges.*shape \(1,\)"),
        (arrays.as_base, [80, 20], [2], "client 0 has the probability 80"),
        (arrays.as_probability, np.ones((2, 3)), [3, 2], "transpose it"),
        (arrays.as_availability, np.ones((4, 2)), [3, 2], r"\(3, 2\), found the shape \(4, 2\)"),
        (arrays.as_availability, [[0.8]], [1, 1], "found 0.8; to draw from probabilities"),
        (arrays.as_availability, [[np.nan]], [1, 1], "found nan"),
        (arrays.as_availability, np.ma.masked_all((1, 1)), [1, 1], "masked entries"),
        (arrays.as_speeds, [1, 0], [2], "client 1 has the interval 0"),
        (arrays.as_devices, [[50, -5, 1]], [1], r"client 0 has the speeds \[50, -5, 1\]"),
        (arrays.as_devices, [[50, np.nan, 1]], [1], "expected finite numbers above 0"),
        (arrays.as_devices, [50, 60], [2], "a row for each client"),
        (arrays.as_arrived, [0, 2, 3], [3], "whether a chunk arrives"),
    ],
)
def test_other_arrays_are_refused(contract, value, sizes, cause):
    with pytest.raises(InputError, match=cause):
        contract(value, *sizes)


def links_of(graph, clients):
    edges = as_edges(graph, clients, is_directed=False)
    np.testing.assert_array_equal(as_edges(edges, clients, is_directed=False), edges)
    return set(map(frozenset, edges.tolist()))


@pytest.mark.parametrize("form", [list, set, np.array])
@pytest.mark.parametrize(
    "graph", [*map(nx.cycle_graph, (4, 5, 6)), nx.circulant_graph(6, [1, 3]), nx.path_graph(4), nx.complete_graph(5)]
)
def test_lists_of_neighbours_are_refused_and_the_advice_gives_their_graph(graph, form):
    rows = [form(list(graph[client])) for client in graph]
    with pytest.raises(InputError, match=r"return dict\(enumerate\(rows\)\)") as refused:
        as_edges(rows, len(graph), is_directed=False)
    assert "weights" not in str(refused.value)
    assert links_of(dict(enumerate(rows)), len(graph)) == set(map(frozenset, graph.edges))


@pytest.mark.parametrize("clients", range(3, 9))
@pytest.mark.parametrize("step", [1, -1])
def test_the_edges_of_a_ring_are_not_taken_for_neighbours(clients, step):
    ring = [[client, (client + step) % clients] for client in range(clients)]
    assert as_edges(ring, clients, is_directed=False).tolist() == ring


def test_edges_that_look_like_neighbours_by_chance_can_be_given():
    ring = set(map(frozenset, nx.cycle_graph(5).edges))
    with pytest.raises(InputError, match="list one of client 0 first"):
        links_of([[2, 3], [3, 4], [4, 0], [0, 1], [1, 2]], 5)
    assert links_of([[4, 0], [2, 3], [3, 4], [0, 1], [1, 2]], 5) == ring
    for order in permutations(range(5)):
        assert links_of({client: [(client + 1) % 5] for client in order}, 5) == ring
    assert len(links_of([[1, 2], [0, 2], [0, 1]], 3)) == 3  # both readings agree


def test_directed_edges_follow_the_names_of_their_columns():
    assert as_edges(pd.DataFrame({"target": [1], "source": [0]}), 3, is_directed=True).tolist() == [[0, 1]]


SPEEDS = pd.DataFrame([[500, 20, 1], [400, 30, 2]], columns=COLUMNS).iloc[:, ::-1]


@pytest.mark.parametrize(
    "table",
    [
        SPEEDS,
        SPEEDS.assign(model="phone"),
        SPEEDS.to_dict("list"),
        SPEEDS.to_dict("records"),
        SPEEDS.to_records(index=False),
        [namedtuple("Device", SPEEDS.columns)(*row) for row in SPEEDS.to_numpy()],
    ],
)
def test_named_speeds_are_read_by_name(table):
    assert arrays.as_devices(table, 2).tolist() == [[500, 20, 1], [400, 30, 2]]


def test_the_advice_on_shuffled_labels_gives_each_client_its_column():
    online = pd.DataFrame([np.arange(11) == 2], columns=list(map(str, range(11)))).sort_index(axis=1)
    with pytest.raises(InputError, match="the columns are labelled") as refused:
        arrays.as_availability(online, 1, 11)
    call = str(refused.value).partition("use ")[2].partition(" or ")[0]
    assert np.flatnonzero(arrays.as_availability(eval(f"online{call}"), 1, 11)).tolist() == [2]


def test_counts_of_classes_are_not_read_as_indices():
    classes = len(DATA.classes)
    small = np.arange(2 * classes).reshape(2, classes)
    with pytest.raises(InputError, match=r"may be its counts .* Partition\(train, \(\)\)"):
        as_partition(small, DATA, 2)
    np.testing.assert_array_equal(as_partition(Partition(small, ()), DATA, 2).train, small)
    np.testing.assert_array_equal(as_partition(TRAIN - 1 - small, DATA, 2).train, TRAIN - 1 - small)


def causes(found):
    return [doubt.cause for doubt in found]


@pytest.mark.parametrize(
    ("edges", "clients", "is_directed", "expected"),
    [
        (LINE, 4, False, []),
        ([], 1, False, []),
        ([*LINE, [3, 0]], 4, True, []),
        (LINE, 4, True, ["one way"]),
        (LINE, 6, False, ["isolated"]),
        ([], 2, False, ["isolated"]),
        ([[0, 1], [2, 3]], 4, False, ["apart"]),
    ],
)
def test_a_graph_is_doubted_unless_every_client_reaches_every_other(edges, clients, is_directed, expected):
    edges = as_edges(edges, clients, is_directed=is_directed)
    assert causes(doubts.of_graph(edges, clients, is_directed=is_directed)) == expected


@pytest.mark.parametrize(
    ("train", "test", "expected"),
    [
        ([[0], [1]], [[0], [0]], []),
        ([[0], [0, 1]], (), ["repeated"]),
        ([[0], [1]], [[0], [1, 1]], ["repeated tests"]),
    ],
)
def test_repeated_samples_are_doubted_but_shared_test_samples_are_not(train, test, expected):
    assert causes(doubts.of_partition(as_partition(Partition(train, test), DATA, 2))) == expected


@pytest.mark.parametrize(
    ("intervals", "online", "expected"),
    [([10, 50], [50, 50], []), ([10, 51], [50, 50], ["slow"]), ([30, 30], [20, 30], []), ([30, 30], [20, 0], ["slow"])],
)
def test_speeds_are_doubted_if_clients_never_train(intervals, online, expected):
    assert causes(doubts.of_speeds(np.array(intervals), 50, np.array(online), starts_at_once=False)) == expected


def test_a_channel_that_marks_the_lost_chunks_is_doubted():
    def inverted(chunks, loss, rng):
        return rng.random(chunks) < loss

    with components.defined("channel", [inverted]):
        assert causes(doubts.of_channel({"kind": "inverted"})) == ["inverted"]
    assert causes(doubts.of_channel({"kind": "gilbert_elliott", "mean_burst": 5})) == []
