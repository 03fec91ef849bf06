"""``compare`` with partial functions, lambdas, closures, methods and callable objects."""

from functools import partial

import numpy as np
import pytest
import torch
from torch import nn
from torch.nn import functional as F

import outagefl
from outagefl.errors import ConfigError, TrainingError
from outagefl.interactive.own_rules import named_rules

# A client has two neighbours, so its own weight is own / (own + 2).
SMALL = {"methods": [], "seeds": 1, "rounds": 2, "clients": 4, "cores": 1, "topology": "ring", "availability": "always"}


def selfish(view, *, own=1):
    return 1 + (own - 1) * np.eye(len(view.lag))


def made_with(own):
    def made(view):
        return selfish(view, own=own)

    return made


class KeepsOwn:
    def __init__(self, own):
        self.own = own

    def __call__(self, view):
        return selfish(view, own=view.memory["own"])

    def memory(self, clients):
        return {"own": np.array(self.own)}

    def weigh(self, view):
        return selfish(view, own=self.own)


class Learned(nn.Module):
    def forward(self, view):
        return selfish(view, own=8)


def own_weights(*rules):
    metrics = outagefl.compare(*rules, **SMALL).metrics.query("metric == 'self_weight'")
    return metrics.groupby("method", observed=True)["value"].mean().to_dict()


def test_every_kind_of_callable_trains_with_its_own_values():
    rules = [partial(selfish, own=2), partial(selfish, own=6), made_with(2), made_with(8), KeepsOwn(6)]
    rules += [KeepsOwn(8).weigh, lambda view, **_: selfish(view, own=2), Learned()]
    expected = {"selfish_own_2": 0.5, "selfish_own_6": 0.75, "made_own_2": 0.5, "made_own_8": 0.8, "keeps_own": 0.75}
    assert own_weights(*rules) == pytest.approx(expected | {"weigh": 0.8, "own_rule": 0.5, "learned": 0.8})


def test_a_second_call_has_the_new_values_and_hooks_share_them():
    def remembering(view, *, own=1):
        return selfish(view, own=view.memory["own"])

    remembering.memory = lambda clients, *, own=1: {"own": np.array(own)}
    assert own_weights(partial(remembering, own=2)) == pytest.approx({"remembering": 0.5})
    assert own_weights(partial(remembering, own=6)) == pytest.approx({"remembering": 0.75})


@pytest.mark.parametrize(
    ("rules", "names"),
    [
        ([selfish, partial(selfish, own=-0.5)], ["selfish_own_1", "selfish_own_minus_0_5"]),
        ([partial(selfish, own=np.ones(1)), partial(selfish, own=np.zeros(1))], ["selfish_1", "selfish_2"]),
        ([lambda view: 1, lambda view: 2], ["own_rule_1", "own_rule_2"]),
    ],
)
def test_namesakes_get_distinct_names(rules, names):
    assert [rule.__name__ for rule in named_rules(rules)] == names


@pytest.mark.parametrize(
    ("rule", "message"),
    [
        (KeepsOwn, "the class KeepsOwn .expected: an object of it"),
        ("dfedavg", "pass the names of methods as methods="),
        (partial(selfish, onw=2), "selfish: .*onw"),
    ],
)
def test_what_is_no_rule_is_refused(rule, message):
    with pytest.raises(ConfigError, match=message):
        outagefl.compare(rule)


def test_an_error_names_the_file_of_a_partial_function():
    with pytest.raises(TrainingError, match=f"'selfish' .{__file__}"):
        own_weights(partial(selfish, own=-5))


def test_state_that_runs_share_is_told():
    class Counting:
        rounds = 0

        def __call__(self, view):
            self.rounds += 1
            return selfish(view)

    with pytest.warns(UserWarning, match="counting: rounds has changed during training") as caught:
        own_weights(Counting())
    assert [each.filename for each in caught if "counting" in str(each.message)] == [__file__]


def test_a_loss_and_a_builder_may_be_partial_functions():
    def build(sample_shape, classes, *, bias):
        network = nn.Sequential(nn.Flatten(), nn.Linear(64, classes))
        nn.init.zeros_(network[1].weight)
        network[1].bias.data = torch.eye(classes)[0] * bias
        return network

    def loss(outputs, targets, *, factor):
        return factor * F.cross_entropy(outputs, targets)

    for factor in (1, 3):
        given = {"model": partial(build, bias=0), "objective": partial(loss, factor=factor)}
        metrics = outagefl.compare(selfish, **given, **SMALL, training={"learning_rate": 1e-9}).metrics
        assert metrics.query("metric == 'loss'")["value"].mean() == pytest.approx(factor * np.log(10), rel=1e-4)
