"""A run has the same bits on any number of threads, whatever its network does."""

import logging
import threading
import time

import numpy as np
import pandas as pd
import pytest
import torch
from torch import nn
from torch.utils.checkpoint import checkpoint

from outagefl.errors import TrainingError
from outagefl.simulation.engines import gossip
from outagefl.simulation.training import local_trainer
from outagefl.simulation.training.backends import threaded
from outagefl.simulation.training.backends.compiled import Compiled
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.threads import for_each, thread_count, using_threads
from tests import recorded
from tests.support.networks import CLASSES, CLIENTS, SHAPES, trainer_of

EVERYONE = np.arange(CLIENTS)


@pytest.fixture(autouse=True)
def small_work_is_divided(monkeypatch):
    monkeypatch.setattr(threaded, "SHORTEST_TASK", 0)
    monkeypatch.setattr(Compiled, "part_size", 16)
    monkeypatch.setattr(local_trainer, "MOST_IMAGES", 16)


class Own(nn.Module):
    def __init__(self, middle):
        super().__init__()
        self.first, self.drop, self.last = nn.Linear(5, 8), nn.Dropout(0.3), nn.Linear(8, CLASSES)
        self.middle = middle

    def forward(self, x):
        return self.last(self.middle(self, self.first(x)))


def with_a_closure():
    module = Own(None)
    module.middle = lambda _copy, x: x + module.first.bias  # a copy would still read the original
    return module


def with_a_lock():
    module = Own(lambda _, x: x)
    module.lock = threading.Lock()
    return module


def with_frozen_weights():
    module = Own(lambda own, x: own.drop(x))
    module.first.requires_grad_(False)
    return module


def packaged(**model):
    return lambda: initial_model(model, SHAPES["images"], CLASSES, 0)


ON_THREADS = {
    "compiled mlp": (packaged(kind="mlp", hidden=[8], dropout=0.2), "images"),
    "compiled cnn": (packaged(kind="cnn", channels=[4], hidden=[8], dropout=0.2), "images"),
    "F.dropout": (lambda: Own(lambda own, x: nn.functional.dropout(x, 0.3, own.training)), "vectors"),
    "BatchNorm": (packaged(kind="residual_cnn", channels=[4, 4], hidden=[8], dropout=0.2), "images"),
    "frozen weights": (with_frozen_weights, "vectors"),
}
ON_ONE_THREAD = {
    "noise": (lambda: Own(lambda _, x: x + torch.randn_like(x)), "draws random numbers"),
    "noise from NumPy": (lambda: Own(lambda _, x: x * np.random.rand()), "draws random numbers"),  # noqa: NPY002
    "rare noise": (lambda: Own(lambda _, x: x + torch.rand(()) if x[0, 0] > 1 else x), "draws random numbers"),
    "checkpointing": (lambda: Own(lambda own, x: checkpoint(own.drop, x, use_reentrant=False)), "thread"),
    "closure": (with_a_closure, "a copy of it gives other results"),
    "no copy": (with_a_lock, "copying it raised"),
}


def rounds_of(build, kind, threads):
    """All that three rounds with momentum and every kind of evaluation give."""
    torch.manual_seed(0)
    trainer = trainer_of(build(), kind, momentum=0.9)
    rows, states, data = trainer.network.state.repeat(CLIENTS, 1), trainer.optimiser_states(CLIENTS), trainer.data
    found = [rows, states]
    with using_threads(threads):
        for done in range(3):
            trainer.train(list(rows), EVERYONE, done + 1, np.full(CLIENTS, done), list(states))
            found.append(torch.from_numpy(trainer.evaluate(rows, EVERYONE, done + 1)))
            found.append(trainer.measure(rows[0], data.x_test, data.y_test))
            found.append(trainer.measure_many(list(rows), data.x_test, data.y_test))
    return [each.tolist() for each in found]


@pytest.mark.parametrize("name", ON_THREADS)
def test_threads_share_the_work_and_change_no_bit(name, caplog, monkeypatch):
    expected = rounds_of(*ON_THREADS[name], threads=1)
    workers = []
    monkeypatch.setattr(threaded, "for_each", lambda items, each: (workers.append(len(each)), for_each(items, each)))
    before = torch.get_rng_state()
    with caplog.at_level(logging.INFO):
        assert rounds_of(*ON_THREADS[name], threads=3) == expected
    assert "one thread" not in caplog.text
    assert workers.count(3) == 3 * 4
    assert torch.equal(torch.get_rng_state(), before)


@pytest.mark.parametrize("name", ON_ONE_THREAD)
def test_a_network_that_threads_would_change_goes_on_with_one_and_says_why(name, caplog):
    build, reason = ON_ONE_THREAD[name]
    with caplog.at_level(logging.INFO):
        assert rounds_of(build, "vectors", threads=3) == rounds_of(build, "vectors", threads=1)
    assert caplog.text.count("goes on with one thread") == 1
    assert reason in caplog.text


def test_threads_that_give_up_together_say_so_once(caplog, monkeypatch):
    def slow_log(_record):
        time.sleep(0.2)  # lets the other threads finish their tasks while the first one writes
        return True

    monkeypatch.setattr(threaded.log, "filters", [slow_log])
    with caplog.at_level(logging.INFO):
        rounds_of(ON_ONE_THREAD["rare noise"][0], "vectors", threads=3)
    assert caplog.text.count("goes on with one thread") == 1


def test_the_number_of_threads_may_change_during_a_run():
    counts = iter([1, 4, 2, 0, 3] * 100)
    assert rounds_of(*ON_THREADS["BatchNorm"], lambda: next(counts)) == rounds_of(*ON_THREADS["BatchNorm"], 1)
    assert thread_count() == 1


def test_a_methods_own_term_is_called_in_the_order_of_the_clients():
    trainer, calls = trainer_of(Own(lambda _, x: x), "vectors", steps=2), []
    terms = [lambda model, client=client: calls.append(client) or 0 * model for client in range(CLIENTS)]
    with using_threads(3):
        trainer.train(list(trainer.network.state.repeat(CLIENTS, 1)), EVERYONE, 1, 0 * EVERYONE, terms=terms)
    assert calls == [0, 0, 1, 1, 2, 2, 3, 3]


def test_divergence_names_the_first_client_as_on_one_thread():
    trainer = trainer_of(Own(lambda _, x: x), "vectors")
    rows = trainer.network.state.repeat(CLIENTS, 1)
    rows[2:] = torch.nan
    with using_threads(3), pytest.raises(TrainingError, match="client 2: the model is not finite"):
        trainer.train(list(rows), EVERYONE, 1, 0 * EVERYONE)


@pytest.mark.parametrize("engine", ["gossip", "server"])
def test_a_whole_run_keeps_every_bit(engine, tmp_path, monkeypatch):
    monkeypatch.setattr(gossip, "SMALL", 0)
    monkeypatch.setitem(gossip.COLUMNS, "cpu", 64)
    spec = next(spec for spec in recorded.RUNS.values() if spec["engine"] == engine)
    found = []
    for threads in (1, 3):
        (tmp_path / str(threads)).mkdir()
        with using_threads(threads):
            found.append(recorded.play(spec, tmp_path / str(threads)))
    pd.testing.assert_frame_equal(*found, check_exact=True)


def test_workers_are_busy_at_the_same_time():
    both, done = threading.Barrier(2, timeout=60), []
    for_each("ab", [lambda item: (both.wait(), done.append(item))] * 2)
    assert sorted(done) == ["a", "b"]


def test_an_error_on_another_thread_reaches_the_caller():
    both = threading.Barrier(2, timeout=60)

    def fail(_item):
        both.wait()
        raise ValueError("from a worker")

    with pytest.raises(ValueError, match="from a worker"):
        for_each("ab", [lambda _item: both.wait(), fail])
