"""A rule that loses numbers or messages unawares is told, one that provides for it is not, and clear forms are read."""

from collections.abc import Mapping

import numpy as np
import pandas as pd
import pytest
import torch

from outagefl.errors import RuleError
from outagefl.simulation.local import message_check as told
from tests.support.engine_runs import CLIENTS, play
from tests.support.local_rules import Kept, values

PEERS = ["gossip", "events"]
ALWAYS = {"availability": {"kind": "always"}}
LOSSLESS = {"links": {"kind": "homogeneous", "loss": 0}}
UNEVEN = ALWAYS | LOSSLESS | {"speeds.intervals": [0.3, 1.0]}
WHOLE = ALWAYS | {"chunk": 10**9}


class Warned(Kept):
    warnings = ()

    def warn(self, warnings):
        self.warnings = list(warnings)


def warnings_of(engine, changes, hooks):
    play(engine, changes, hooks, run := Warned())
    return list(run.warnings)


def rule(send, merge):
    return {"send_message": send, "merge_messages": merge}


def change(peer, messages):
    return sum((each.weight * (each["model"] - peer.model) for each in messages), 0 * peer.model)


def average(peer, messages):
    return peer.model + change(peer, messages)


def complete(messages):
    return [message for message in messages if all(mask.all() for mask in message.arrived.values())]


def quantise(peer):
    peer.state["calls"] = peer.state.get("calls", 0) + 1
    scale = peer.model.abs().max() / 127
    return {"bytes": (peer.model / scale).round().to(torch.int8), "scale": scale}


def eight_bits(peer, messages):
    return peer.model + sum(each.weight * (each["bytes"] * each["scale"] - peer.model) for each in messages)


def masked_by(*names):
    def merge(peer, messages):
        model = peer.model.clone()
        for each in messages:
            step = each.weight * (each["bytes"] * each["scale"] - peer.model)
            for name in names:
                step *= each.arrived[name]
            model += step
        return model

    return merge


def send_change(peer):
    before, peer.state["sent"] = peer.state.get("sent", peer.model), peer.model
    return peer.model - before


def add_changes(peer, messages):
    return peer.model + sum(each.weight * each["model"] for each in messages if each.is_new)


def push_sum(among="receivers", *, once=True):
    def share(peer):
        weight = peer.state.get("weight", torch.ones(1)) / (len(getattr(peer, among)) + 1)
        return {"mass": peer.model * weight, "weight": weight}

    def merge(peer, messages):
        parts = [share(peer), *(each for each in messages if not once or each.is_new)]
        peer.state["weight"] = sum(part["weight"] for part in parts)
        return sum(part["mass"] for part in parts) / peer.state["weight"]

    return rule(share, merge)


def running_totals():
    """Push-sum as the manual advises it."""

    def share(peer):
        return peer.state.get("weight", torch.ones(1)) / (len(peer.neighbours) + 1)

    def send(peer):
        for name, part in {"mass": peer.model * share(peer), "weight": share(peer)}.items():
            peer.state["sent", name] = peer.state.get(("sent", name), 0) + part
        return {name: peer.state["sent", name] for name in ("mass", "weight")}

    def merge(peer, messages):
        weight = share(peer) if peer.receivers else peer.state.get("weight", torch.ones(1))
        mass = peer.model * weight
        for each in complete(messages):
            last = peer.state.get(each.sender, {"mass": 0, "weight": 0})
            mass = mass + each["mass"] - last["mass"]
            weight = weight + each["weight"] - last["weight"]
            peer.state[each.sender] = each.content
        peer.state["weight"] = weight
        return mass / weight

    return rule(send, merge)


def with_age(peer):
    peer.state["age"] = peer.state.get("age", 0) + 1.0
    return {"model": peer.model, "age": peer.state["age"]}


def average_new(peer, messages):
    return average(peer, [each for each in messages if each.is_new])


def by_turns(peer):
    return [peer.model if (peer.round + place) % 2 else {} for place in range(len(peer.receivers))]


@pytest.mark.parametrize(
    ("engine", "changes", "hooks", "warning"),
    [
        ("events", ALWAYS, rule(quantise, eight_bits), told.LOST_NUMBERS),
        ("events", WHOLE, rule(quantise, eight_bits), told.LOST_NUMBERS),
        ("events", ALWAYS, rule(quantise, masked_by("bytes")), told.LOST_NUMBERS),
        ("events", ALWAYS, rule(send_change, add_changes), told.LOST_NUMBERS),
        ("events", UNEVEN, push_sum(), told.REPLACED),
        ("events", UNEVEN, rule(send_change, add_changes), told.REPLACED),
        ("events", UNEVEN, rule(by_turns, lambda peer, got: average(peer, list(filter(None, got)))), told.REPLACED),
        ("gossip", {}, push_sum("neighbours"), told.DROPPED),
        ("gossip", ALWAYS | {"links": {"kind": "homogeneous", "loss": 0.3}}, push_sum("neighbours"), told.DROPPED),
        *((engine, {}, {"merge_messages": change}, told.MERGES_A_CHANGE) for engine in PEERS),
        ("gossip", {"order": "train_then_mix"}, {"merge_messages": lambda *a: -change(*a) / 2}, told.MERGES_A_CHANGE),
        *((engine, {}, {"send_message": send_change}, told.SENDS_A_CHANGE) for engine in PEERS),
    ],
)
def test_a_rule_that_goes_wrong_unawares_is_told_once(engine, changes, hooks, warning):
    assert warnings_of(engine, changes, hooks) == [warning]


def test_a_rule_that_counts_an_increment_twice_is_told():
    assert told.REPEATED in warnings_of("events", UNEVEN, push_sum(once=False))


@pytest.mark.parametrize(
    ("engine", "changes", "hooks"),
    [
        ("events", {}, rule(quantise, masked_by("bytes", "scale"))),
        ("events", {}, rule(quantise, lambda peer, messages: eight_bits(peer, complete(messages)))),
        ("events", {}, rule(quantise, eight_bits) | {"weights": lambda view, memory: (view.completeness == 1) / 3}),
        ("events", UNEVEN, rule(quantise, eight_bits)),
        ("gossip", {}, rule(quantise, eight_bits)),
        ("events", {"speeds.intervals": [0.3, 1.0]}, rule(lambda peer: peer.model.half(), average_new)),
        ("events", UNEVEN, rule(with_age, average_new)),
        ("events", ALWAYS | LOSSLESS, push_sum()),
        ("gossip", {}, push_sum()),
        ("gossip", {}, running_totals()),
        ("events", UNEVEN, running_totals()),
        ("events", {"chunk": 10**9, "speeds.intervals": [0.3, 1.0]}, running_totals()),
        ("gossip", {}, {"merge_messages": lambda peer, messages: 0.1 * average(peer, messages)}),
        ("gossip", {}, {"send_message": lambda peer: peer.model * (peer.index > 0) + 1e-4}),
        ("gossip", {"rule": {"kind": "model_memory"}}, None),
        ("gossip", {"rule": {"kind": "relative_variance", "forgetting": 0.1}}, None),
    ],
)
def test_a_rule_that_provides_for_losses_is_left_alone(engine, changes, hooks):
    assert warnings_of(engine, changes, hooks) == []


def test_running_totals_find_the_mean_despite_uneven_speeds_and_lost_messages():
    def start_at_own_number(module, client):
        if not client.round:
            for parameter in module.parameters():
                parameter.data.fill_(client.index + 1)
        return client.update(module)

    changes = WHOLE | {"speeds.intervals": [0.5, 1.0], "rounds": 40, "evaluation.every": 40}
    play("events", changes, running_totals() | {"local_training": start_at_own_number}, kept := Kept())
    assert [float(row.mean()) for row in kept.models] == pytest.approx([(1 + CLIENTS) / 2] * CLIENTS, abs=0.02)


def test_a_huge_chunk_loses_whole_messages():
    shares = set()

    def merge(peer, messages):
        shares.update(float(each.arrived["model"].float().mean()) for each in messages)
        return average(peer, messages)

    by_hand = play("events", WHOLE, {"merge_messages": merge})
    assert shares == {0, 1}
    pd.testing.assert_frame_equal(by_hand, play("events", WHOLE), rtol=1e-4)


@pytest.mark.parametrize("sends", [{}, {"send_message": lambda peer: peer.model}])
def test_a_message_is_a_mapping(sends):
    def merge(peer, messages):
        for each in messages:
            assert isinstance(each, Mapping)
            assert ("model" in each, "other" in each, len(each), each.get("other")) == (True, False, 1, None)
            assert list(each) == list(each.keys()) == list({**each}) == ["model"]
            assert dict(each.items())["model"] is each.get("model")
        return average(peer, messages)

    pd.testing.assert_frame_equal(play("gossip", hooks={"merge_messages": merge} | sends), play("gossip"), rtol=1e-4)


@pytest.mark.parametrize("engine", PEERS)
@pytest.mark.parametrize(
    "hooks",
    [
        {"send_message": lambda peer: dict.fromkeys(reversed(peer.receivers), peer.model)},
        {"send_message": lambda peer: {np.int64(other): {"model": peer.model} for other in peer.neighbours}},
        {"send_message": lambda peer: (peer.model for _ in peer.receivers)},
        {"send_message": lambda peer: peer.model.numpy()},
        {"merge_messages": lambda peer, messages: {"model": average(peer, messages)}},
        {"merge_messages": lambda peer, messages: average(peer, messages).numpy()},
    ],
)
def test_a_form_with_one_meaning_is_accepted(engine, hooks):
    pd.testing.assert_frame_equal(play(engine, hooks=hooks), play(engine), rtol=1e-4)


@pytest.mark.parametrize("engine", PEERS)
@pytest.mark.parametrize(
    "send",
    [lambda peer: {peer.receivers[0]: peer.model}, lambda peer: [peer.model, None]],
)
def test_a_receiver_that_is_left_out_gets_nothing(engine, send):
    sent = values(play(engine, ALWAYS, {"send_message": send}), "bytes_sent")[-1]
    assert 2 * sent == values(play(engine, ALWAYS), "bytes_sent")[-1]


@pytest.mark.parametrize(
    ("hooks", "cause"),
    [
        ({"send_message": lambda peer: (peer.model, peer.model)}, "a dictionary that names the parts"),
        ({"send_message": lambda peer: {peer.index: peer.model}}, "none of the neighbours"),
        ({"send_message": lambda peer: {peer.receivers[0]: peer.model, "age": 1}}, "'age' is none of the neighbours"),
        ({"merge_messages": lambda peer, messages: None}, "peer.model is a copy"),
        ({"merge_messages": lambda peer, messages: sum([])}, "a sum over no messages"),
        ({"merge_messages": lambda peer, messages: peer.model[None].median(dim=0)}, "its attribute values"),
        ({"merge_messages": lambda peer, messages: {"model": peer.model, "age": 1}}, "other values in peer.state"),
    ],
)
def test_another_form_is_refused_with_its_cause(hooks, cause):
    with pytest.raises(RuleError, match=cause):
        play("gossip", hooks=hooks)
