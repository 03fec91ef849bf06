"""The check of the fast path without a GPU: what counts as a disagreement or an accident, and what is remembered."""

import os
import sys
import time
from dataclasses import replace
from functools import partial
from multiprocessing import get_context

import pytest
import torch

from outagefl.errors import RuleError
from outagefl.execution.gpu import check_process, fast_path
from outagefl.execution.gpu.check_process import Outcome, check_in_new_process
from outagefl.execution.gpu.comparison import TOLERANCES, Subject, compute, disagreement, few_samples, shortened
from outagefl.execution.gpu.fast_path import FastPath, GpuLostError
from outagefl.execution.orchestration.job_log import repeat_warnings
from outagefl.execution.training import interrupts
from outagefl.execution.training.checkpoints import RunCheckpoint
from outagefl.execution.training.tiny_round import random_images
from outagefl.simulation.training import stacked
from outagefl.simulation.training.backends.stacked import Stacked
from outagefl.simulation.training.stacked_network import StackedNetwork
from outagefl.study.typed_run import typed_run
from tests.unit.execution.training.test_train_job import SPEC

CPU = torch.device("cpu")
DATA = random_images((8, 8, 1), 4)
PASSED, FAILED = Outcome("passed"), Outcome("failed", "it crashed")


def subject(**training):
    spec = typed_run(SPEC | {"training": SPEC["training"] | training})
    return Subject(stacked.network_builder(spec, DATA), few_samples(DATA, 4), shortened(spec.training))


def compared(monkeypatch, **training):
    monkeypatch.setattr(stacked, "trainer_class", lambda *_: stacked.StackedTrainer)
    on = partial(compute, subject(**training), CPU, precision="float32")
    return disagreement(
        on("auto"), on("autograd"), on("autograd", disturbance=TOLERANCES["float32"].rounding), "float32"
    )


@pytest.mark.parametrize(
    "training", [{"learning_rate": 1e30}, {"optimiser": "adam"}, {"momentum": 0.9, "clip_norm": 1}]
)
def test_sound_paths_agree(monkeypatch, training):
    assert compared(monkeypatch, **training) == ""


@pytest.mark.parametrize(
    ("owner", "method", "spoil", "training", "named"),
    [
        (StackedNetwork, "gradients", lambda found: found * 1.05, {}, "the update of 0.weight"),
        (StackedNetwork, "gradients", lambda found: found.roll(1, 0), {}, "the update of 0.weight"),
        (StackedNetwork, "gradients", lambda found: found * 1.05, {"optimiser": "adam"}, "optimiser's state"),
        (Stacked, "measure", lambda found: found * torch.tensor([1, 1.02]), {}, "test loss"),
        (Stacked, "measure_each", lambda found: found + torch.tensor([0.2, 0]), {}, "test accuracy"),
        (Stacked, "measure", lambda found: found * torch.nan, {}, "not finite"),
    ],
)
def test_wrong_results_disagree(monkeypatch, owner, method, spoil, training, named):
    sound = getattr(owner, method)
    monkeypatch.setattr(owner, method, lambda *arguments: spoil(sound(*arguments)))
    assert named in compared(monkeypatch, **training)


@pytest.mark.parametrize(
    ("script", "outcome"),
    [
        ("touch $0/fast; kill -SEGV $$", Outcome("failed", "it crashed with SIGSEGV")),
        ("touch $0/fast; kill -ALRM $$", Outcome("failed", "it did not finish in time")),
        ("touch $0/fast; kill -KILL $$", Outcome("inconclusive", "the check was ended by signal 9")),
        ("kill -SEGV $$", Outcome("inconclusive", "the plain path crashed with SIGSEGV")),
    ],
)
def test_a_death_counts_only_if_the_fast_path_caused_it(monkeypatch, script, outcome):
    monkeypatch.setattr(check_process, "COMMAND", ["sh", "-c", f"ulimit -c 0; {script}"])
    assert check_in_new_process(subject()) == outcome


def test_a_stop_signal_ends_the_check(monkeypatch):
    monkeypatch.setattr(check_process, "COMMAND", [sys.executable, "-c", "import time; time.sleep(600)"])
    monkeypatch.setattr(interrupts._process, "asked", "SIGTERM")
    with pytest.raises(interrupts.Interrupted):
        check_in_new_process(subject())


def in_fork(call):
    """Call a function in a process that has checked nothing yet."""
    process = get_context("fork").Process(target=call)
    process.start()
    return process


def fill_memory():
    raise torch.OutOfMemoryError("CUDA out of memory. Tried to allocate 2 MiB")


@pytest.mark.parametrize(
    ("trouble", "outcome"),
    [
        (partial(time.sleep, 600), Outcome("failed", "it did not finish in time")),
        (fill_memory, Outcome("inconclusive", "the GPU ran out of memory")),
        (partial(divmod, 1, 0), Outcome("failed", "ZeroDivisionError")),
    ],
)
def test_a_hang_or_an_error_fails_but_a_full_gpu_does_not(monkeypatch, tmp_path, trouble, outcome):
    plain = compute(subject(), CPU, "autograd", "float32")
    monkeypatch.setattr(check_process, "compute", lambda *given: trouble() if "auto" in given else plain)
    monkeypatch.setattr(check_process, "FAST_SECONDS", 0)
    monkeypatch.setattr(check_process, "inherit_memory_limit", lambda: None)
    (tmp_path / check_process.SUBJECT).write_bytes(check_process.pickle.dumps(subject()))
    process = in_fork(partial(check_process.main, tmp_path))
    process.join()
    found = check_process._read_outcome(tmp_path, process.exitcode)
    assert replace(found, reason=found.reason.partition(":")[0]) == outcome


@pytest.fixture
def checks(monkeypatch, tmp_path):
    """Pretend that there is a GPU. Returns a function that sets the outcome of checks, and one that counts them."""
    tally = tmp_path / "tally"
    tally.touch()

    def give(outcome):
        def check(_):
            with tally.open("a") as stream:
                stream.write("x")
            time.sleep(0.02)
            return outcome

        monkeypatch.setattr(fast_path, "check_in_new_process", check)

    monkeypatch.setattr(fast_path, "user_cache_path", lambda name: tmp_path / name)
    monkeypatch.setattr(fast_path, "POLL", 0.01)
    monkeypatch.setattr(fast_path, "gpu_fault", lambda: "")
    monkeypatch.setattr(fast_path, "_known", {})
    monkeypatch.setattr(torch.cuda, "get_device_name", lambda: "A100")
    monkeypatch.setattr(torch.cuda, "get_device_capability", lambda: (8, 0))
    return give, lambda: len(tally.read_text())


def in_new_job(data=DATA, **changes):
    fast_path._known.clear()
    return FastPath(typed_run(SPEC | changes), data)


def test_concurrent_jobs_share_one_check(checks):
    give, count = checks
    give(FAILED)
    in_new_job()
    jobs = [in_fork(lambda: os._exit(in_new_job().outcome() != FAILED)) for _ in range(4)]
    assert [job.join() or job.exitcode for job in jobs] == [0] * 4
    assert count() == 1


def test_an_outcome_holds_only_under_the_same_conditions(checks, monkeypatch):
    training = SPEC["training"]
    key = in_new_job().key
    assert in_new_job(seed=1, clients=9, training=training | {"learning_rate": 3, "steps": 7}).key == key
    others = [
        in_new_job(training=training | {"precision": "tf32"}).key,
        in_new_job(training=training | {"batch_size": 5}).key,
        in_new_job(model=SPEC["model"] | {"hidden": [5]}).key,
        in_new_job(random_images((9, 9, 1), 4)).key,
    ]
    for owner, name, value in [
        (torch.cuda, "get_device_name", "H200"),
        (fast_path, "_versions", {}),
        (fast_path, "closure", {}),
    ]:
        monkeypatch.setattr(owner, name, lambda *_, value=value: value)
        others.append(in_new_job().key)
    assert len({key, *others}) == 8


def test_an_accident_or_a_damaged_file_is_checked_again(checks, tmp_path, caplog):
    give, count = checks
    give(Outcome("inconclusive", "the GPU ran out of memory"))
    job = in_new_job()
    assert [job.outcome().backend for _ in range(2)] == ["autograd"] * 2
    assert (count(), caplog.text.count("could not be checked on A100")) == (1, 1)
    give(PASSED)
    assert [in_new_job().outcome() for _ in range(2)] == [PASSED] * 2
    assert count() == 2
    [file] = tmp_path.glob("outagefl/gpu_checks/*")
    file.write_text("[]")
    assert (in_new_job().outcome(), count()) == (PASSED, 3)
    give(FAILED)
    assert in_new_job().outcome(anew=True) == in_new_job().outcome() == FAILED


def test_a_cache_that_cannot_be_written_only_warns(checks, tmp_path, caplog):
    checks[0](PASSED)
    (tmp_path / "outagefl").touch()
    assert in_new_job().outcome() == PASSED
    assert "set XDG_CACHE_HOME" in caplog.text


@pytest.mark.parametrize(
    ("error", "fault", "raised"),
    [
        (RuleError("the rule is wrong"), "", RuleError),
        (KeyError("in a rule"), "", KeyError),
        (torch.OutOfMemoryError(), "", torch.OutOfMemoryError),
        (RuntimeError("CUDA error: uncorrectable ECC error"), "uncorrectable ECC error", GpuLostError),
    ],
)
def test_other_failures_of_a_run_do_not_count_against_the_fast_path(checks, monkeypatch, error, fault, raised):
    checks[0](PASSED)
    monkeypatch.setattr(fast_path, "gpu_fault", lambda: fault)

    def attempt(backend):
        assert backend == "auto"
        raise error

    with pytest.raises(raised):
        in_new_job().train(attempt, is_alone=True)
    assert in_new_job().outcome() == PASSED


@pytest.mark.parametrize(("any_backend", "state"), [(True, "state"), (False, None)])
def test_a_run_that_falls_back_keeps_its_checkpoint(tmp_path, any_backend, state):
    first, second = (RunCheckpoint(tmp_path / "run.pt", "A100", 9, 1e-12, any_backend=any_backend) for _ in range(2))
    first.trained_by("stacked")
    first.offer(4, "state")
    second.trained_by("autograd")
    assert second.resume() == state


def test_the_workflow_ends_with_each_warning_of_its_jobs_once(tmp_path, capsys):
    (tmp_path / "logs/train").mkdir(parents=True)
    (tmp_path / ".workflow.lock").touch()
    for name, warning in {"a": "plain", "b": "plain", "earlier": "old"}.items():
        (tmp_path / f"logs/train/{name}.log").write_text(f"08:00:00 outagefl: warning: {warning}\n08:00:01 trains\n")
    os.utime(tmp_path / "logs/train/earlier.log", (0, 0))
    repeat_warnings(tmp_path)
    assert capsys.readouterr().err == "outagefl: warning: plain\n"


def test_an_error_of_cudnn_that_may_hide_a_shortage_falls_back_without_a_lasting_failure(checks, monkeypatch):
    checks[0](PASSED)
    monkeypatch.setattr(fast_path, "gpu_fault", lambda: "")
    monkeypatch.setattr(fast_path.LocalTrainer, "__module__", __name__)  # so that the error comes from training
    error = RuntimeError("GET was unable to find an engine to execute this computation")

    def attempt(backend):
        if backend == "auto":
            raise error
        return backend

    backend, outcome = in_new_job().train(attempt, is_alone=True)
    assert (backend, outcome.check) == ("autograd", "inconclusive")
    assert str(error) in outcome.reason
    assert in_new_job().outcome() == PASSED
