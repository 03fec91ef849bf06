"""``compare`` on several cores: the same numbers as on one, and a user who learns what happens in the workers."""

import importlib
import logging
import os
import pickle
import signal
import subprocess
import sys
import threading
import time
import warnings
from functools import partial

import joblib
import numpy as np
import pandas as pd
import psutil
import pytest
import torch

import outagefl
from outagefl.errors import ConfigError, TrainingError
from outagefl.execution.thread_shares import ThreadShares
from outagefl.interactive import pool, sending
from outagefl.interactive.objects import GivenObjects
from outagefl.simulation.training.threads import thread_count
from tests.paths import REPOSITORY

SMALL = {"methods": [], "seeds": 2, "rounds": 2, "clients": 5}

pytestmark = pytest.mark.filterwarnings("ignore:.*the same seed may give different results")  # of clocks and IDs


@pytest.fixture
def two_cores(monkeypatch):
    monkeypatch.setattr(joblib, "cpu_count", lambda: 2)


@pytest.fixture
def at_once(two_cores, monkeypatch):
    """Workers start without delay, and none is left at the end."""
    monkeypatch.setattr(pool, "PATIENCE_SECONDS", 0)
    monkeypatch.setattr(pool, "CHECK_SECONDS", 0.01)
    before = set(psutil.Process().children())
    yield
    assert set(psutil.Process().children()) <= before


def is_worker_else_wait(caller, mark):
    """Hold the calling process back until a worker has come here, so that both train however slowly workers start."""
    if os.getpid() != caller:
        mark.touch()
        return True
    deadline = time.monotonic() + 120
    while not mark.exists():
        assert time.monotonic() < deadline, "no worker has trained"
        time.sleep(0.05)
    return False


@pytest.mark.slow
def test_workers_tune_and_train_the_users_objects_to_the_same_bits_and_their_output_arrives(
    at_once, tmp_path, capsys, caplog, recwarn
):
    caller, base = os.getpid(), 0.5

    def half_life(view):
        if is_worker_else_wait(caller, tmp_path / "mark"):
            print("printed by a worker")
            warnings.warn("warned by a worker", UserWarning, stacklevel=1)
            logging.getLogger("mine").warning("logged by a worker")
        return base ** view.gap(view.lag)

    class Network(torch.nn.Module):
        def __init__(self):
            super().__init__()
            self.layer = torch.nn.Linear(4, 2)

        def forward(self, x):
            return self.layer(x.tanh())

    x = np.random.default_rng(0).normal(size=(300, 4))
    tune = {"space": {"training.learning_rate": {"low": 0.01, "high": 1}}, "seeds": [7, 8], "trials": 3}
    options = SMALL | {"methods": ["dfedavg"], "model": Network(), "dataset": (x, (x[:, 0] > 0) * 1), "tune": tune}
    both = outagefl.compare(half_life, **options)
    assert "printed by a worker\n" in capsys.readouterr().out
    assert "logged by a worker" in caplog.messages
    assert [str(each.message) for each in recwarn if "a worker" in str(each.message)] == ["warned by a worker"]
    pd.testing.assert_frame_equal(
        both.metrics, outagefl.compare(half_life, cores=1, **options).metrics, check_exact=True
    )


@pytest.mark.slow
def test_workers_get_partial_functions_and_the_hooks_of_parameters_and_of_all_modules(at_once, tmp_path):
    def half_life(view, *, base, caller):
        is_worker_else_wait(caller, tmp_path / "mark")
        return base ** view.gap(view.lag)

    rule = partial(half_life, base=0.5, caller=os.getpid())
    network = torch.nn.Linear(4, 2)
    network.weight.register_hook(lambda gradient: gradient + network.weight.detach())
    x = np.random.default_rng(0).normal(size=(300, 4))
    options = SMALL | {"model": network, "dataset": (x, (x[:, 0] > 0) * 1)}
    with torch.nn.modules.module.register_module_forward_hook(lambda _layer, _inputs, outputs: 2 * outputs):
        both, alone = (outagefl.compare(rule, cores=cores, **options).metrics for cores in (2, 1))
    pd.testing.assert_frame_equal(both, alone, check_exact=True)


@pytest.mark.slow
def test_the_run_of_a_killed_worker_is_trained_by_the_calling_process(at_once, tmp_path):
    caller = os.getpid()

    def fatal(view):
        if is_worker_else_wait(caller, tmp_path / "mark"):
            os.kill(os.getpid(), signal.SIGKILL)
        return 0.5 ** view.gap(view.lag)

    with pytest.warns(UserWarning, match="a worker process has failed .it was killed, perhaps because it ran out"):
        trial = outagefl.compare(fatal, **SMALL)
    assert set(trial.metrics["seed"]) == {100, 101}


@pytest.mark.slow
def test_failures_in_all_processes_are_reported_together(at_once, tmp_path):
    caller = os.getpid()

    def broken(view):
        raise ValueError("in a worker" if is_worker_else_wait(caller, tmp_path / "mark") else "in the caller")

    with pytest.raises(TrainingError, match="2 of 2 runs failed") as raised:
        outagefl.compare(broken, **SMALL)
    assert "ValueError: in a worker" in str(raised.value)
    assert "ValueError: in the caller" in str(raised.value)


def test_ctrl_c_ends_the_workers_and_the_waiting_searches(at_once):
    def interrupted(view):
        while not psutil.Process().children():
            time.sleep(0.01)
        raise KeyboardInterrupt

    threads = set(threading.enumerate())
    with pytest.raises(KeyboardInterrupt):
        outagefl.compare(interrupted, tune=True, **SMALL)
    assert set(threading.enumerate()) <= threads


def test_code_that_cannot_be_sent_trains_in_the_calling_process_on_all_cores_with_one_warning(at_once):
    lock, threads = threading.Lock(), []

    def locking(view):
        with lock:
            time.sleep(0.05)
            threads.append(thread_count())
        return 0.5 ** view.gap(view.lag)

    with pytest.warns(UserWarning, match="cannot be sent to other processes .*cannot pickle '_thread.lock'") as caught:
        trial = outagefl.compare(locking, **SMALL | {"seeds": 3})
    assert sum("cannot be sent" in str(each.message) for each in caught) == 1
    assert set(trial.metrics["seed"]) == {100, 101, 102}
    assert set(threads) == {2}


@pytest.mark.parametrize(
    ("setting", "value"), [("PATIENCE_SECONDS", 600), ("IMPORTS_BYTES", 1e15)], ids=["little work", "little memory"]
)
def test_no_worker_starts_with(at_once, monkeypatch, setting, value):
    monkeypatch.setattr(pool, setting, value)
    started = []
    monkeypatch.setattr(pool.Pool, "_start_worker", lambda self: started.append(self._give_up("")))
    assert set(outagefl.compare(**SMALL | {"methods": ["dfedavg"]}).metrics["seed"]) == {100, 101}
    assert not started


@pytest.mark.parametrize("cores", [0, -1, 1.5, "all", True])
def test_a_wrong_number_of_cores_is_refused(cores):
    with pytest.raises(ConfigError, match=f"cores: {cores!r} .expected: a whole number above 0"):
        outagefl.compare(cores=cores)


def test_a_users_module_is_sent_as_it_is_in_memory(tmp_path, monkeypatch):
    (tmp_path / "my_rules.py").write_text("BASE = 1\ndef rule():\n    return BASE\n")
    monkeypatch.syspath_prepend(tmp_path)
    module = importlib.import_module("my_rules")
    module.BASE = 2
    sending.save(module.rule, tmp_path / "saved")
    del sys.modules["my_rules"]
    rule = pickle.loads((tmp_path / "saved").read_bytes())
    assert rule() == 2
    assert rule.__code__.co_filename == str(tmp_path / "my_rules.py")


def test_the_data_are_not_sent(tmp_path):
    x = np.random.default_rng(0).normal(size=(500, 100))
    given = GivenObjects.of(None, (x, np.arange(500) % 2), None)
    sending.save(given.without_data().registered, tmp_path / "saved")
    assert (tmp_path / "saved").stat().st_size < x.nbytes / 100


@pytest.mark.parametrize(("cores", "expected"), [(1, [1, 1, 1]), (3, [1, 1, 1]), (4, [2, 1, 1]), (8, [3, 3, 2])])
def test_cores_are_divided_evenly(tmp_path, cores, expected):
    shares = ThreadShares(tmp_path / "threads.json")
    shares.divide(64, ["c"])
    shares.divide(cores, ["a", "b", "c"])
    assert [ThreadShares(tmp_path / "threads.json").read(name) for name in "abc"] == expected


SCRIPT = """
import os, pathlib, time, joblib, outagefl
print("the script runs", flush=True)
joblib.cpu_count = lambda: 2
caller = os.getpid()

def endless(view):
    if os.getpid() != caller:
        print(os.getpid(), flush=True)
    time.sleep(600)

outagefl.compare(endless, methods=[], seeds=2, rounds=1, clients=5)
"""


@pytest.mark.slow
def test_a_script_needs_no_main_guard_and_its_worker_ends_when_it_is_killed(tmp_path):
    (tmp_path / "script.py").write_text(SCRIPT)
    environment = os.environ | {"PYTHONPATH": str(REPOSITORY / "workflow"), "TMPDIR": str(tmp_path)}
    command = [sys.executable, "-u", "script.py"]
    with subprocess.Popen(command, cwd=tmp_path, env=environment, stdout=subprocess.PIPE, text=True) as script:
        try:
            assert script.stdout.readline() == "the script runs\n"
            assert psutil.Process(int(script.stdout.readline())).ppid() == script.pid
        finally:
            script.kill()
        assert script.communicate(timeout=60)[0] == ""  # the pipe closes only when the worker has ended too
