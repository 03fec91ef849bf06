"""Server runs with cohorts, devices and clocks, on a few small images."""

from functools import partial

import numpy as np
import pandas as pd
import pytest
import torch

from outagefl import components
from outagefl.errors import SelectionError
from outagefl.simulation.engines import server
from outagefl.simulation.engines.common import NONE
from outagefl.simulation.fleet.client_accuracy import ClientAccuracy
from outagefl.simulation.rules.server import fedavg_active
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training import stacked
from outagefl.simulation.training.stacked import make_trainer
from tests.unit.simulation.engines.test_events_engine import bright_or_dark
from tests.unit.simulation.engines.test_resumed_runs import require_same_when_killed
from tests.unit.simulation.engines.test_server_engine import SPEC

DATA = bright_or_dark()
CLIENTS, ROUNDS = 8, 9
PARTS = tuple(np.split(np.arange(80), [4, 10, 18, 28, 38, 50, 64]))
PARTITION = Partition(PARTS, (np.arange(0),) * CLIENTS)
ONLINE = np.random.default_rng(1).random((ROUNDS, CLIENTS)) < 0.7
BASE = SPEC | {"engine": "server", "clients": CLIENTS, "rounds": ROUNDS, "model": {"kind": "mlp", "hidden": [8]}}
BASE["training"] = {"steps": 4, "batch_size": 4, "learning_rate": 0.05}
TIMED = {"devices": {"kind": "lognormal"}, "slot_minutes": 1, "slots": ROUNDS}
EQUAL = np.tile([16 / 60, np.finfo(float).max / 1e6, np.finfo(float).max / 1e6], (CLIENTS, 1))  # a round takes a minute
UNEQUAL = np.column_stack([16 / np.array([5, 9, 14, 22, 31, 44, 52, 70]), np.ones((CLIENTS, 2))])
THREE = {"kind": "uniform", "size": 3}
FEDSWE = {"kind": "fedswe", "k": 4, "innovation_clip": None}


def play(checkpoint=NONE, *, online=ONLINE, speeds=None, **changes):
    spec = BASE | (TIMED if speeds is not None else {}) | changes
    trainer = make_trainer(spec, DATA, PARTITION, "cpu")
    return server.run(spec, trainer, online, lambda *_: None, None, checkpoint, speeds)


def values(table, metric):
    return table.loc[(table["metric"] == metric) & (table["client"] == -1), "value"].tolist()


def views_of(**arguments):
    """Return what a rule that averages sees in each round."""
    seen = []

    def watching(view, memory):
        seen.append(view)
        return fedavg_active.step(view, memory)

    with components.defined("server rule", [watching]):
        play(rule={"kind": "watching"}, **arguments)
    return seen


def play_selection(select, **arguments):
    with components.defined("cohort", [select]):
        return play(cohort={"kind": select.__name__, "size": 3}, **arguments)


@pytest.mark.parametrize("rule", [{"kind": "fedavg_active"}, {"kind": "scaffold"}, FEDSWE], ids=lambda r: r["kind"])
@pytest.mark.parametrize(
    "fleet",
    [
        {"speeds": EQUAL},
        {"speeds": EQUAL, "clock": {"kind": "synchronous", "late": "stale"}},
        {"cohort": {"kind": "uniform", "size": CLIENTS}},
        {"clock": {"kind": "stragglers", "share": 0}},
    ],
    ids=["equal speeds", "stale", "everyone", "no stragglers"],
)
def test_equal_speeds_without_a_deadline_change_no_accuracy(rule, fleet):
    plain, timed = play(rule=rule), play(rule=rule, **fleet)
    for metric in ("accuracy", "loss", "train_loss", "online"):
        assert values(timed, metric) == values(plain, metric)
    assert timed["time"].max() == pytest.approx(ROUNDS * (60 if "speeds" in fleet else 1))


def test_a_buffer_of_the_cohorts_size_is_synchronous_training_at_equal_speeds():
    arguments = {"speeds": EQUAL, "cohort": THREE, "online": np.ones_like(ONLINE)}
    assert values(play(**arguments, clock={"kind": "buffered", "buffer": 3}), "loss") == values(
        play(**arguments), "loss"
    )


def test_a_run_without_a_fleet_records_nothing_new():
    assert set(play()["metric"]) == set(server.METRICS[: server.METRICS.index("selected")]) - {
        "unamplified_accuracy",
        "global_model_accuracy",
        "consensus_error",
    }


def test_a_rule_can_tell_offline_from_not_selected_and_from_late():
    views = views_of(cohort={"kind": "uniform", "size": 4}, clock={"kind": "stragglers", "share": 0.5})
    for view, online in zip(views, ONLINE, strict=True):
        assert (view.online == online).all()
        assert view.selected.sum() == min(4, online.sum())
        assert (view.available <= view.selected).all()
        assert (view.selected <= view.online).all()
        assert view.available.sum() == len(view.innovations) == round(view.selected.sum() / 2)


def test_a_stale_update_is_the_one_that_its_client_computed_from_the_model_of_its_start():
    views = views_of(speeds=UNEQUAL, clock={"kind": "buffered", "buffer": 2}, online=np.ones_like(ONLINE))
    trainer = make_trainer(BASE, DATA, PARTITION, "cpu")
    assert max(view.staleness.max() for view in views) > 2
    for view in views:
        for client, age, start, innovation in zip(
            view.clients, view.staleness, view.starts, view.innovations, strict=True
        ):
            assert torch.equal(start, views[view.number - age].model)
            row = start.clone()
            trainer.train([row], np.array([client]), view.number - age + 1, np.array([0]))
            assert torch.equal(innovation, start - row)


def test_partial_work_has_fewer_steps():
    views = views_of(speeds=UNEQUAL, clock={"kind": "synchronous", "deadline": 23, "late": "partial"},
                     online=np.ones_like(ONLINE))  # fmt: skip
    assert views[0].step_sums / 0.05 == pytest.approx([4, 4, 4, 4, 2, 2, 1, 1])


def test_methods_of_one_seed_share_cohorts_and_times():
    fleet = {"speeds": UNEQUAL, "cohort": THREE, "clock": {"kind": "synchronous", "deadline": 40}}
    one, other = play(**fleet), play(**fleet, rule={"kind": "mifa"}, server_learning_rate=2.0)
    shared = ["selected", "updates", "bytes_sent", "wasted_work", "participations"]
    first, second = (table[table["metric"].isin(shared)].reset_index(drop=True) for table in (one, other))
    pd.testing.assert_frame_equal(first, second)
    assert values(one, "loss") != values(other, "loss")
    assert values(play(**fleet, seed=1), "bytes_sent") != values(one, "bytes_sent")


def test_a_selection_sees_the_losses_sizes_and_durations_of_the_clients_that_have_reported():
    seen = []

    def first_three(view):
        seen.append((view.losses.copy(), view.rms_losses.copy(), view.durations.copy(), view.times_selected.copy()))
        assert view.sizes.tolist() == list(map(len, PARTS))
        view.memory.setdefault("losses", view.current_losses(np.arange(3)))
        if view.number == 1:
            assert view.losses[:3] == pytest.approx(view.memory["losses"])
        return view.candidates[:3]

    play_selection(first_three, speeds=UNEQUAL, online=np.ones_like(ONLINE))
    assert np.isnan(seen[0][:3]).all()
    losses, rms, durations, times = seen[1]
    trainer = make_trainer(BASE, DATA, PARTITION, "cpu")
    each = [float(trainer.measure(trainer.network.state, DATA.x_train, DATA.y_train, [i])[1]) for i in PARTS[1]]
    assert (losses[1], rms[1]) == pytest.approx((np.mean(each), np.sqrt(np.mean(np.square(each)))), rel=1e-5)
    assert durations[:3] == pytest.approx([5, 9, 14], abs=0.1)
    assert np.isnan(losses[3:]).all()
    assert times.tolist() == [1, 1, 1, 0, 0, 0, 0, 0]


@pytest.mark.parametrize(
    ("cohort", "message"),
    [
        (lambda view: view.candidates[:4], "at most view.count = 3 clients, found 4"),
        (lambda view: view.candidates[[0, 0]], "found client 0 twice"),
        (lambda view: [int(np.flatnonzero(~ONLINE[0])[0])], "out of view.candidates, found client 1"),
        (lambda view: [99], "found client 99"),
        (lambda view: view.sizes > 0, "client numbers, found ndarray with bool"),
        (lambda view: None, "found NoneType"),
        (lambda view: view.memory.update(seen={1}) or [], r"memory\['seen'\].*found set"),
    ],
)
def test_a_selection_that_returns_no_cohort_is_named(cohort, message):
    cohort.__name__ = "faulty"
    with pytest.raises(SelectionError, match=message):
        play_selection(cohort)


@pytest.mark.parametrize("speeds", [None, UNEQUAL], ids=["rounds", "seconds"])
def test_time_passes_when_a_selection_takes_nobody(speeds):
    def nobody(view):
        return []

    table = play_selection(nobody, speeds=speeds)
    assert table["time"].max() == ROUNDS * (1 if speeds is None else 60)
    assert values(table, "updates") == [0] * ROUNDS


def test_a_rule_can_read_what_the_selection_keeps():
    def counting(view):
        view.memory["calls"] = view.number + 1
        return view.candidates[:1]

    with components.defined("cohort", [counting]):
        views = views_of(cohort={"kind": "counting", "size": 1})
    assert views[-1].selection_memory == {"calls": ROUNDS}


def test_a_diverged_run_has_rising_times_and_guesses_for_every_client():
    table = play(speeds=UNEQUAL, training=BASE["training"] | {"learning_rate": 1e30})
    assert values(table, "diverged") == [1] * 4
    assert values(table, "worst_tenth_accuracy") == [0.5] * 4
    assert table.loc[table["metric"] == "client_accuracy", "value"].tolist() == [0.5] * (CLIENTS + 1)
    assert (table.loc[table["metric"] == "accuracy", "time"].diff().dropna() > 0).all()


def test_participations_count_the_updates_that_have_arrived():
    table = play(speeds=UNEQUAL, clock={"kind": "buffered", "buffer": 2})
    assert values(table, "participations") == [2 * ROUNDS / CLIENTS]
    shares = table[(table["metric"] == "online_share") & (table["client"] >= 0)]
    assert shares["value"].tolist() == ONLINE.mean(axis=0).tolist()
    assert set(shares["round"]) == {ROUNDS}


@pytest.mark.parametrize(
    "fleet",
    [
        {"cohort": {"kind": "power_of_choice", "size": 3, "candidates": 5}, "rule": FEDSWE},
        {"clock": {"kind": "stragglers", "share": 0.5, "late": "partial"}, "rule": {"kind": "fedprox", "mu": 0.1}},
        {"speeds": UNEQUAL, "clock": {"kind": "synchronous", "deadline": 20, "late": "stale"}, "rule": FEDSWE},
        {"speeds": UNEQUAL, "clock": {"kind": "buffered", "buffer": 2}, "cohort": THREE, "rule": {"kind": "scaffold"}},
    ],
    ids=["selection", "stragglers", "stale", "buffered"],
)
def test_a_killed_run_resumes_to_the_same_bits(fleet, tmp_path):
    require_same_when_killed(partial(play, **fleet), tmp_path / "run.pt")


def test_the_memory_and_history_of_a_selection_survive_a_checkpoint(tmp_path):
    def by_running_loss(view):
        view.memory["total"] = view.memory.get("total", 0) + np.nansum(view.losses)
        order = np.argsort(np.nan_to_num(view.losses)[view.candidates] * np.sin(view.memory["total"]))
        return view.candidates[order[: view.count]]

    run = partial(play_selection, by_running_loss, speeds=UNEQUAL, clock={"kind": "buffered", "buffer": 2})
    require_same_when_killed(lambda checkpoint: run(checkpoint=checkpoint), tmp_path / "run.pt")


class Labels:
    y_train, y_test, classes = np.array([0, 0, 0, 1, 1, 2, 2]), np.array([0, 0, 1, 1]), "abc"


def test_a_client_without_test_samples_has_the_accuracy_of_its_label_mix():
    train = (np.array([0, 1, 2, 3]), np.array([4, 5]), np.array([6]))
    by_client = ClientAccuracy(Labels, Partition(train, (np.arange(0),) * 3), np.array([[1, 0, 0], [1, 1, 0]]) > 0)
    accuracies = by_client.of_clients(np.array([1.0, 1, 1, 0]))
    np.testing.assert_equal(accuracies, [3 / 4 + 1 / 4 * 0.5, 0.5, np.nan])  # class c has no test sample
    assert by_client.summary(accuracies) == {
        "worst_tenth_accuracy": 0.5,
        "rarely_online_accuracy": 0.5,
        "often_online_accuracy": 0.875,
    }


def test_a_client_with_test_samples_has_its_accuracy_on_them():
    test = (np.array([0, 3]), np.arange(0), np.array([1]))
    by_client = ClientAccuracy(Labels, Partition((np.array([0]),) * 3, test), np.ones((1, 3), dtype=bool))
    np.testing.assert_equal(by_client.of_clients(np.array([1.0, 1, 1, 0])), [0.5, np.nan, 1])


def test_the_back_end_of_gpus_gives_the_same_fleet_run(monkeypatch):
    clock = {"kind": "synchronous", "deadline": 23, "late": "partial"}
    arguments = {"speeds": UNEQUAL, "clock": clock, "cohort": {"kind": "oort", "size": 4}}
    expected = play(**arguments)
    monkeypatch.setattr(stacked, "trainer_class", lambda *_: stacked.StackedTrainer)
    pd.testing.assert_frame_equal(play(**arguments), expected, rtol=1e-4)
