"""The rules of the SFG paper, round by round in the engine, against examples and a loop over single clients."""

from __future__ import annotations

from typing import Any

import numpy as np
import pytest
import torch

from outagefl import components
from outagefl.errors import RuleError
from outagefl.simulation.engines import gossip
from outagefl.simulation.rules.gossip_rule import GossipRule, load_rule
from outagefl.simulation.rules.gossip_staleness import counts
from outagefl.simulation.rules.gossip_view import GossipView, normalise
from outagefl.study.styles import styles_of
from outagefl.study.validation.options import bad_options

RULES: dict[str, dict[str, Any]] = {
    "DFedAvg": {"kind": "dfedavg"},
    "AoI": {"kind": "aoi_received", "gamma": 0.5},
    "SFG": {"kind": "aoi_inclusive", "gamma": 0.5},
    "SFG-L": {"kind": "sfg", "gamma": 0.5},
    "Least-lagged": {"kind": "sfg", "gamma": 0},
    "SFG-counts": {"kind": "sfg", "gamma": 0.5, "staleness": "count"},
    "SFG-Cut": {"kind": "sfg_cut", "margin": 1},
    "Limited": {"kind": "limited_merge", "limit": 1, "staleness": "count"},
    "Model age": {"kind": "model_age"},
    "Receiver kept": {"kind": "receiver_kept", "margin": 1},
    "Age cut": {"kind": "age_cut", "margin": 1},
    "Self-only": {"kind": "self_only", "gamma": 0.5},
    "Reset": {"kind": "self_only", "gamma": 0},
    "Oracle": {"kind": "oracle_gls", "rate": 3},
    **{
        f"Neighbours({by})": {"kind": "neighbours_only", "gamma": 0.5, "staleness": by}
        for by in ("age", "lag", "count")
    },
}
TRIANGLE = ~np.eye(3, dtype=bool)
RETURNS = np.array([[0, 1, 1], [0, 0, 1], [1, 1, 1]], dtype=bool)  # ages and lags are then 2, 1, 0
GRAPH = gossip.adjacency(np.array([(i, (i + step) % 8) for i in range(8) for step in (1, 2)]), 8)
OUTAGES = np.random.default_rng(0).random((50, 8)) < np.linspace(0.1, 0.9, 8)


class NoTraining:
    def train(self, *_: object) -> None:
        pass


def replay(settings: dict[str, Any], graph: np.ndarray, outages: np.ndarray, seed: int = 0) -> np.ndarray:
    """Return the weights of every round, (T, N, N)."""
    rule, weights = load_rule(settings), []

    def watched(view: GossipView) -> np.ndarray:
        scores = rule(view)
        weights.append(normalise(scores, view.candidates))
        return scores

    state = gossip.start(torch.zeros(1), len(graph), len(outages))
    for online in outages:
        gossip.advance(state, watched, NoTraining(), graph, online, "mix_then_train", "trains_and_mixes", seed)
    return np.array(weights)


@pytest.mark.parametrize(
    ("name", "ipw", "receiver", "scores"),
    [
        ("AoI", False, 0, [1, 0.5, 1]),
        ("SFG", False, 0, [0.25, 0.5, 1]),
        ("SFG-Cut", False, 0, [0, 2, 3]),
        ("Limited", False, 0, [0, 2, 3]),
        ("Receiver kept", False, 0, [1, 2, 3]),
        ("AoI", True, 2, [0.25 / 0.829, 0.5 / 0.91, 1]),
        ("AoI", "delayed", 2, [0.25 / 0.81, 0.5 / 0.9, 1]),
        ("Neighbours(age)", True, 2, [0.5 / 0.829, 1 / 0.91, 1]),
    ],
)
def test_two_clients_return_to_a_triangle(name: str, ipw: bool | str, receiver: int, scores: list[float]) -> None:
    weights = replay(RULES[name] | {"ipw": ipw}, TRIANGLE, RETURNS)
    assert weights[-1, receiver] == pytest.approx(np.divide(scores, sum(scores)))


def plain_score(name: str, i: int, j: int, among: list[int], age: Any, count: Any, missed: np.ndarray) -> float:
    """Return receiver i's score for candidate j. ``missed`` is the paper's matrix A, with a column for each round."""
    lag, t = missed.sum(axis=1), missed.shape[1]
    others = [k for k in among if k != i]
    if not others:
        return 1
    if name == "Oracle":
        inverse = np.linalg.inv(np.eye(len(among)) + 3 * missed[among] @ missed[among].T)
        return max(inverse[among.index(j)].sum(), 0)
    behind = round(lag[j] - min(lag[among]), 10)
    return {
        "DFedAvg": 1,
        "AoI": 1 if j == i else 0.5 ** age[j],
        "SFG": 0.5 ** (age[j] - min(age[among])),
        "SFG-L": 0.5**behind,
        "Least-lagged": behind == 0,
        "SFG-counts": 0.5 ** (max(count[among]) - count[j]),
        "SFG-Cut": (1 + t - lag[j]) * (behind <= 1),
        "Limited": count[j] * (max(count[among]) - count[j] <= 1),
        "Model age": count[j],
        "Receiver kept": (1 + t - lag[j]) * (behind <= 1 or j == i),
        "Age cut": age[j] - min(age[among]) <= 1,
        "Self-only": 0.5 ** age[j] if j == i else 1,
        "Reset": j != i or age[j] == 0,
        "Neighbours(age)": 1 if j == i else 0.5 ** (age[j] - min(age[others])),
        "Neighbours(lag)": 1 if j == i else 0.5 ** (lag[j] - min(lag[others])),
        "Neighbours(count)": 1 if j == i else 0.5 ** (max(count[others]) - count[j]),
    }[name]


@pytest.mark.parametrize("ipw", [False, True])
@pytest.mark.parametrize("name", RULES)
def test_weights_equal_those_of_a_loop_over_clients(name: str, ipw: bool) -> None:
    age, count, missed, links = np.zeros(8), np.ones(8), np.zeros((8, 0)), np.ones((8, 8))
    for online, found in zip(OUTAGES, replay(RULES[name] | {"ipw": ipw}, GRAPH, OUTAGES), strict=True):
        expected, next_count = np.eye(8), count.copy()
        for i in np.flatnonzero(online):
            for j in np.flatnonzero(GRAPH[i]):
                links[i, j] = 0.9 * links[i, j] + 0.1 * online[j]
            among = [i, *np.flatnonzero(GRAPH[i] & online)]
            for j in among:
                expected[i, j] = plain_score(name, i, j, among, age, count, missed) / (links[i, j] if ipw else 1)
            expected[i] /= expected[i].sum()
            next_count[i] = 1 + max(count[expected[i] > 0])
        assert np.allclose(found, expected, rtol=0, atol=1e-8)
        age, count = np.where(online, 0, age + 1), next_count
        missed = np.column_stack([expected @ missed, ~online])


@pytest.mark.parametrize("ipw", [False, True])
@pytest.mark.parametrize("rule", [*RULES.values(), {"kind": "placebo_cut", "margin": 1}], ids=lambda rule: rule["kind"])
def test_without_outages_every_rule_is_dfedavg(rule: dict[str, Any], ipw: bool) -> None:
    weights = replay(rule | {"ipw": ipw}, GRAPH, np.ones((5, 8), dtype=bool))
    assert (weights == (GRAPH + np.eye(8)) / 5).all()


def test_a_delayed_link_estimate_has_a_floor() -> None:
    outages = np.array([[0, 1, 1]] * 40 + [[1, 1, 1]], dtype=bool)
    weights = replay({"kind": "dfedavg", "ipw": "delayed"}, TRIANGLE, outages)
    assert weights[-1, 2] == pytest.approx(np.array([20, 1, 1]) / 22)


def test_the_placebo_keeps_as_many_as_the_cut_and_may_drop_anyone() -> None:
    rule = {"kind": "placebo_cut", "margin": 1}
    drawn = {tuple(replay(rule, TRIANGLE, RETURNS, seed)[-1, 0]) for seed in range(20)}
    assert drawn == {(0, 0.5, 0.5), (0.5, 0, 0.5), (0.5, 0.5, 0)}


def test_random_mixing_depends_on_the_seed_and_the_round() -> None:
    rule = {"kind": "random_mixing", "count": 2}
    first, again, other = (replay(rule, GRAPH, OUTAGES, seed) for seed in (1, 1, 2))
    assert (first == again).all()
    assert (first != other).any()
    candidates = (replay(RULES["DFedAvg"], GRAPH, OUTAGES) > 0).sum(axis=2)
    assert ((first > 0).sum(axis=2) == np.minimum(candidates, 2)).all()
    assert replay(rule, TRIANGLE, np.ones((200, 3), dtype=bool)).mean(axis=0) == pytest.approx(1 / 3, abs=0.06)


@pytest.mark.parametrize(("options", "label"), [({}, "SFG-Cut"), ({"gamma": 0.5}, ""), ({"ipw": True}, "")])
def test_only_the_papers_rule_gets_its_label(options: dict[str, Any], label: str) -> None:
    study = {"engine": "gossip", "methods": {"sfg_cut": {"rule": {"kind": "sfg_cut", "margin": 2, **options}}}}
    assert styles_of([study])["sfg_cut"]["label"] == label


def first_view() -> GossipView:
    return GossipView(np.ones((3, 3), dtype=bool), np.zeros(3), np.zeros(3), np.zeros(3))


def test_counts_may_be_read_twice_in_a_round() -> None:
    view = first_view()
    assert counts(view).tolist() == counts(view).tolist() == [1, 1, 1]


def test_a_users_rule_takes_the_additions_unless_it_has_such_options() -> None:
    def plain(view: GossipView) -> np.ndarray:
        return np.ones((3, 3))

    def own(view: GossipView, ipw: float, catch_up: float) -> np.ndarray:
        return np.tile([ipw, catch_up, 0.5], (3, 1))

    with components.defined("gossip rule", [plain, own]):
        added, packaged = (replay({"kind": kind, "ipw": True}, TRIANGLE, RETURNS) for kind in ("plain", "dfedavg"))
        assert (added == packaged).all()
        settings = {"kind": "own", "ipw": 0.2, "catch_up": 0.3}
        assert replay(settings, TRIANGLE, RETURNS)[-1, 2] == pytest.approx([0.2, 0.3, 0.5])
        assert load_rule(settings).catch_up is None
        assert not list(bad_options("gossip rule", settings, "rule"))
        refused = bad_options("gossip rule", settings | {"kind": "plain"}, "rule")
        assert [message.partition(":")[0] for message in refused] == ["rule.ipw", "rule.catch_up"]


@pytest.mark.parametrize("value", [{1}, np.array(["a"])])
def test_memory_that_a_checkpoint_cannot_hold_is_refused(value: Any) -> None:
    def scores(view: GossipView) -> np.ndarray:
        view.memory["seen"] = value
        return np.ones((3, 3))

    with pytest.raises(RuleError, match=r"memory.*: expected"):
        GossipRule(scores)(first_view())
