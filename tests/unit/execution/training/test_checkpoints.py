"""Checkpoints: which files are not used, when one is written, and jobs that are asked to end."""

from __future__ import annotations

import json
import logging
import os
import pickle
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
import torch

from outagefl.execution.cache import fingerprint
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import checkpoint_file
from outagefl.execution.training import checkpoints, interrupts, train_job
from outagefl.execution.training.checkpoints import RunCheckpoint, UnusableCheckpointError, read, write
from outagefl.execution.training.interrupts import Interrupted
from outagefl.simulation.engines.gossip import GossipState, start
from tests.unit.execution.training.test_train_job import planned, rule

HEADER: dict[str, Any] = {"made_with": {}, "round": 1, "seconds": 0, "resumed_from": []}


def state(round_number: int = 3) -> GossipState:
    made = start(torch.arange(5.0), 4, 6)
    made.round = round_number
    return made


def checkpoint(folder: Path, minutes: float = 0, device: str = "cpu") -> RunCheckpoint:
    return RunCheckpoint(folder / "sfg-s0.pt", device, 6, minutes)


@pytest.fixture
def asked(monkeypatch: pytest.MonkeyPatch) -> Callable[[str], None]:
    """Say that a signal came."""
    return lambda name: monkeypatch.setattr(interrupts._process, "asked", name)


def keep(folder: Path, round_number: int = 3) -> Path:
    """A checkpoint, as it is written on request."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(interrupts._process, "asked", "SIGTERM")
        with pytest.raises(Interrupted):
            checkpoint(folder).offer(round_number, state(round_number))
    return folder / "sfg-s0.pt"


def resumed(folder: Path, caplog: pytest.LogCaptureFixture, device: str = "cpu") -> tuple[Any, str]:
    caplog.clear()
    with caplog.at_level(logging.INFO):
        return checkpoint(folder, device=device).resume(GossipState), caplog.text


def test_what_is_kept_comes_back(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    keep(tmp_path)
    assert os.listdir(tmp_path) == ["sfg-s0.pt"]
    found, told = resumed(tmp_path, caplog)
    assert "sfg-s0 goes on from round 3/6" in told
    for name, value in vars(state()).items():
        require_same(getattr(found, name), value)


def test_a_state_from_before_the_first_evaluation_is_one_to_go_on_from(
    tmp_path: Path, asked: Callable[[str], None]
) -> None:
    one = checkpoint(tmp_path)
    asked("SIGTERM")
    with pytest.raises(Interrupted, match="sfg-s0 starts again"):
        one.resume(GossipState)
    for leaves in (lambda: one.offer(0, state(0)), lambda: checkpoint(tmp_path).resume(GossipState)):
        with pytest.raises(Interrupted, match="sfg-s0 goes on from round 0/6"):
            leaves()


def test_strides_and_shared_memory_come_back(tmp_path: Path) -> None:
    rows = torch.arange(40.0).view(4, 10)
    kept = [rows[1], rows[:, :7], rows, np.asfortranarray(np.eye(3)), np.array([True]), [(1, 0.5)], {2: "a"}]
    write(tmp_path / "a", HEADER, kept)
    _, found = read(tmp_path / "a", {}, [])
    require_same(found[:5], kept[:5])
    assert found[5:] == kept[5:]
    assert found[3].flags.f_contiguous
    found[2][1, 0] = -1
    assert found[0][0] == found[1][1, 0] == -1


def require_same(found: object, kept: Any) -> None:
    assert type(found) is type(kept)
    torch.testing.assert_close(found, kept, rtol=0, atol=0, equal_nan=True, check_stride=True)


@pytest.mark.parametrize("damage", ["cut", "flip", "empty", "text", "longer"])
def test_a_damaged_file_is_told_and_not_used(tmp_path: Path, caplog: pytest.LogCaptureFixture, damage: str) -> None:
    whole = keep(tmp_path).read_bytes()
    places = range(0, len(whole), 37)
    damaged = {
        "cut": [whole[:place] for place in places],
        "flip": [whole[:place] + bytes([whole[place] ^ 1 << place % 8]) + whole[place + 1 :] for place in places],
        "empty": [b""],
        "text": [b"{}\n"],
        "longer": [whole + b"\0"],
    }
    for number, content in enumerate(damaged[damage]):
        (tmp_path / "sfg-s0.pt").write_bytes(content)
        found, told = resumed(tmp_path, caplog)
        assert found is None, number
        assert re.search(r"sfg-s0\.pt: damaged.*ignored.*starts again", told)


def test_a_folder_in_place_of_the_checkpoint_stops_nothing(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    (tmp_path / "sfg-s0.pt" / "x").mkdir(parents=True)
    found, told = resumed(tmp_path, caplog)
    assert found is None
    assert "Is a directory" in told
    checkpoint(tmp_path, minutes=1e-9).offer(1, state())
    assert "no checkpoint after round 1" in caplog.text
    runs = planned(tmp_path, {})
    [path] = runs
    (checkpoint_file(tmp_path, path) / "x").mkdir(parents=True)
    for _ in ("is trained", "exists"):
        caplog.clear()
        train_job.train_missing(runs, tmp_path, "cpu")
        assert (tmp_path / path / "run.json").is_file()
        assert re.search(rf"{re.escape(Path(path).name)}\.pt: not removed.*finished", caplog.text)


def test_a_checkpoint_left_beside_a_finished_run_is_removed(tmp_path: Path) -> None:
    runs = planned(tmp_path, {})
    [path] = runs
    train_job.train_missing(runs, tmp_path, "cpu")
    file = checkpoint_file(tmp_path, path)
    file.parent.mkdir(parents=True)
    file.touch()
    train_job.train_missing(runs, tmp_path, "cpu")
    assert not file.exists()


def test_a_checkpoint_of_another_device_or_version_is_reported_and_not_used(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = keep(tmp_path)
    found, told = resumed(tmp_path, caplog, device="NVIDIA A100")
    assert found is None
    assert re.search(f"{re.escape(str(file))}: .*device cpu.*ignored.*starts again", told)
    monkeypatch.setattr(checkpoints.np, "__version__", "9.0")
    found, told = resumed(tmp_path, caplog)
    assert found is None
    assert f"{file}: made with numpy {np.version.version}; the checkpoint is ignored" in told


def test_a_run_goes_on_on_another_model_of_gpu(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    for done, device in enumerate(["A100", "H200", "L4"]):
        one = checkpoint(tmp_path, minutes=1e-12, device=device)
        one.resume(GossipState)
        assert one.began == done
        one.offer(done + 1, state(done + 1))
    assert one.devices_before == ["A100", "H200"]
    assert "changes from L4 to A100" in resumed(tmp_path, caplog, device="A100")[1]
    assert resumed(tmp_path, caplog, device="cpu")[0] is None


def test_a_full_gpu_is_not_mistaken_for_a_damaged_checkpoint(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def full(*_: object, **__: object) -> None:
        raise torch.OutOfMemoryError("CUDA out of memory")

    keep(tmp_path)
    monkeypatch.setattr(torch, "load", full)
    with pytest.raises(torch.OutOfMemoryError):
        checkpoint(tmp_path).resume(GossipState)


class Evil:
    def __reduce__(self) -> Any:
        return os.system, ("touch /tmp/outagefl-was-here",)


def test_reading_executes_nothing(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    write(tmp_path / "sfg-s0.pt", HEADER, [Evil()])
    found, told = resumed(tmp_path, caplog)
    assert found is None
    assert "not a checkpoint" in told
    write(tmp_path / "a", HEADER, state())
    with pytest.raises(UnusableCheckpointError):  # a class that is not named
        read(tmp_path / "a", {}, [])
    (tmp_path / "b").write_bytes(pickle.dumps(Evil()))
    with pytest.raises(UnusableCheckpointError):
        read(tmp_path / "b", {}, [])
    assert not Path("/tmp/outagefl-was-here").exists()


def test_a_checkpoint_is_written_when_it_is_due(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """At the interval, or so long after the last that writing takes a small share of the time."""
    now, took = 0.0, 0.0
    rounds: list[int] = []

    def note(file: Path, header: dict[str, Any], state: object) -> int:
        nonlocal now
        now += took
        rounds.append(header["round"])
        return 0

    monkeypatch.setattr(time, "monotonic", lambda: now)
    monkeypatch.setattr("outagefl.execution.training.checkpoints.write", note)
    one, never = checkpoint(tmp_path, minutes=1), checkpoint(tmp_path, minutes=0)
    for at, takes in ((59, 0), (60, 1), (120, 1), (121, 10), (330, 0), (331, 0)):
        now, took = at, takes
        for each in (one, never):
            each.offer(at, state())
    assert rounds == [60, 121, 331]


def test_a_full_disk_ends_no_training_and_the_older_one_stays(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch, asked: Callable[[str], None]
) -> None:
    keep(tmp_path)

    def full(*_: object) -> None:
        raise OSError(28, "No space left on device")

    with monkeypatch.context() as patch:
        patch.setattr(checkpoints.os, "fsync", full)
        one = checkpoint(tmp_path, minutes=1e-9)
        one.resume(GossipState)
        one.offer(4, state(4))
        assert re.search("no checkpoint.*round 4.*No space left", caplog.text)
        asked("SIGTERM")
        with pytest.raises(Interrupted, match=r"sfg-s0 .*from round 3/6"):
            one.offer(5, state(5))
        asked("")
    assert os.listdir(tmp_path) == ["sfg-s0.pt"]
    assert resumed(tmp_path, caplog)[0].round == 3


@pytest.mark.slow
def test_a_full_disk_is_recognised_inside_torch_save(tmp_path: Path) -> None:
    """Of a process of its own, which may write no more than a few bytes to a file."""
    script = (
        "import resource, signal, sys, torch; from pathlib import Path\n"
        "from outagefl.execution.training.checkpoints import write\n"
        "signal.signal(signal.SIGXFSZ, signal.SIG_IGN); resource.setrlimit(resource.RLIMIT_FSIZE, (99_999, 99_999))\n"
        "try: write(Path(sys.argv[1]) / 'a', {}, torch.zeros(1_000_000))\n"
        "except OSError as error: print(error)\n"
    )
    environment = {**os.environ, "PYTHONPATH": str(fingerprint.PACKAGE.parent)}
    command = [sys.executable, "-c", script, str(tmp_path)]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=True)
    assert "File too large" in done.stdout
    assert os.listdir(tmp_path) == []


class Unfit:
    def __reduce__(self) -> Any:
        raise RuntimeError("a fault of the program")


def test_a_fault_of_the_program_is_no_full_disk(tmp_path: Path) -> None:
    file = keep(tmp_path)
    before = file.read_bytes()
    with pytest.raises(RuntimeError, match="a fault of the program"):
        checkpoint(tmp_path, minutes=1e-9).offer(4, [torch.zeros(1000), Unfit()])
    assert file.read_bytes() == before
    assert os.listdir(tmp_path) == [file.name]


SCRIPT = """
import json, sys, time
from pathlib import Path
from outagefl.execution.training.interrupts import deferred, listen
from outagefl.execution.orchestration.job_log import logged
with logged(sys.argv[2]):
    listen()
    if sys.argv[3] == "reading":
        print("ready", flush=True)
        time.sleep(60)
    if sys.argv[3] == "training":
        with deferred():
            print("ready", flush=True)
            time.sleep(60)
    from outagefl.execution.training import train_job
    from outagefl.execution.cache.plan import PlannedRun
    from outagefl.simulation.training import stacked
    stacked.trainer_class = lambda *_: stacked.StackedTrainer
    root = Path(sys.argv[1])
    runs = {path: PlannedRun(**run) for path, run in json.loads((root / "job").read_text()).items()}
    train_job.train_together(runs, root, "cpu")
"""


def begin(root: Path, what: str) -> subprocess.Popen[bytes]:
    """A job in a process of its own; waits until it is at work."""
    environment = {**os.environ, "PYTHONPATH": str(fingerprint.PACKAGE.parent)}
    log = root / "log"
    work = subprocess.Popen([sys.executable, "-c", SCRIPT, str(root), str(log), what], env=environment)
    end = time.monotonic() + 60
    while not (log.exists() and ("ready\n" in log.read_text() or log.read_text().count("accuracy") >= 2)):
        assert work.poll() is None, log.read_text()
        assert time.monotonic() < end
        time.sleep(0.05)
    return work


@pytest.mark.slow
def test_a_job_that_is_asked_to_end_keeps_every_run_of_its_pack(tmp_path: Path) -> None:
    runs = planned(tmp_path, {"rounds": 20_000}, {"rounds": 20_000, **rule(1.0)})
    (tmp_path / "job").write_text(json.dumps({path: vars(run) for path, run in runs.items()}))
    with begin(tmp_path, "pack") as work:
        work.send_signal(signal.SIGTERM)
        assert work.wait(timeout=300) == os.EX_TEMPFAIL
    told = (tmp_path / "log").read_text().splitlines()[-1]
    assert told.startswith("outagefl: interrupted by SIGTERM; ")
    assert told.count("goes on from round") == 2
    assert all(checkpoint_file(tmp_path, path).is_file() for path in runs)
    assert not list(tmp_path.rglob(".tmp-*"))


@pytest.mark.parametrize("sent", interrupts.SIGNALS, ids=lambda sent: sent.name)
def test_a_signal_ends_a_job_at_once_before_training(tmp_path: Path, sent: signal.Signals) -> None:
    with begin(tmp_path, "reading") as work:
        work.send_signal(sent)
        assert work.wait(timeout=300) == os.EX_TEMPFAIL
    assert (
        tmp_path / "log"
    ).read_text() == f"ready\noutagefl: interrupted by {sent.name}; start the same command again to continue\n"


@pytest.mark.slow
@pytest.mark.parametrize("times", [{signal.SIGINT: 1}, {signal.SIGTERM: 2}, {signal.SIGUSR1: 2}], ids=str)
def test_during_training_only_ctrl_c_after_a_signal_ends_a_job_at_once(
    tmp_path: Path, times: dict[signal.Signals, int]
) -> None:
    with begin(tmp_path, "training") as work:
        for sent in [sent for sent, count in times.items() for _ in range(count)]:
            work.send_signal(sent)
            with pytest.raises(subprocess.TimeoutExpired):
                work.wait(0.3)
        work.send_signal(signal.SIGINT)
        assert work.wait(timeout=300) == -signal.SIGINT
    assert (tmp_path / "log").read_text() == "ready\n"


def ask_in_round(monkeypatch: pytest.MonkeyPatch, round_number: int) -> None:
    """Ask this process to end once a run has come to a round."""
    offer = RunCheckpoint.offer

    def asks(self: RunCheckpoint, number: int, state: object) -> None:
        interrupts._process.asked = "SIGTERM" if number == round_number else ""
        offer(self, number, state)

    monkeypatch.setattr(RunCheckpoint, "offer", asks)
    monkeypatch.setattr(interrupts._process, "asked", "")


def test_a_run_goes_on_and_says_so(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    runs: dict[str, PlannedRun] = planned(tmp_path, {"rounds": 6})
    [path] = runs
    for round_number in (2, 5):
        with pytest.MonkeyPatch.context() as patch:
            ask_in_round(patch, round_number)
            with pytest.raises(Interrupted, match=f"goes on from round {round_number}/6"):
                train_job.train_missing(runs, tmp_path, "cpu")
    assert not (tmp_path / path).exists()
    train_job.train_missing(runs, tmp_path, "cpu")
    record = json.loads((tmp_path / path / "run.json").read_text())
    assert record["resumed_from"] == [2, 5]
    assert record["seconds_before"] > 0
    assert not checkpoint_file(tmp_path, path).exists()
    found = pd.read_parquet(tmp_path / path / "metrics.parquet")
    (tmp_path / path).rename(tmp_path / "before")
    train_job.train_missing(runs, tmp_path, "cpu")
    pd.testing.assert_frame_equal(pd.read_parquet(tmp_path / path / "metrics.parquet"), found, check_exact=True)
    assert json.loads((tmp_path / path / "run.json").read_text())["resumed_from"] == []


@pytest.mark.parametrize(("left_by", "resumed"), [("compiled", "state"), ("autograd", None), (None, "state")])
def test_a_state_of_another_back_end_is_not_used_but_one_of_an_earlier_release_is(tmp_path, left_by, resumed):
    first, second = (RunCheckpoint(tmp_path / "run.pt", "cpu", 9, minutes=1e-12) for _ in range(2))
    if left_by:
        first.trained_by(left_by)
    first.offer(1, "state")
    second.trained_by("compiled")
    assert second.resume() == resumed


def test_a_class_that_an_earlier_release_left_to_autograd_goes_on_compiled(tmp_path):
    header = {"made_with": {"backend": "autograd"}}
    checkpoints.write(tmp_path / "run.pt", header, "state")
    assert checkpoints.read(tmp_path / "run.pt", {"backend": "compiled"}, ()) == (header, "state")


def test_cpu_time_adds_up_over_a_resumed_run_and_leaves_out_waiting(tmp_path, monkeypatch):
    clock = {"cpu": 100.0}
    monkeypatch.setattr(time, "process_time", lambda: clock["cpu"])
    first = checkpoint(tmp_path, minutes=1e-12)
    clock["cpu"] += 7
    first.offer(1, {})
    clock["cpu"] += 50  # lost work
    second = checkpoint(tmp_path)
    second.resume()
    clock["cpu"] += 2
    assert second.cpu_seconds == 9


def test_a_checkpoint_that_names_the_module_of_an_earlier_release_is_read(tmp_path, monkeypatch):
    file = tmp_path / "run.pt"
    with monkeypatch.context() as earlier:
        earlier.setattr(checkpoints._array, "__module__", "outagefl.execution.checkpoints")
        checkpoints.write(file, {"made_with": {}}, {"lag": np.arange(3.0)})
    assert b"outagefl.execution.checkpoints" in file.read_bytes()
    assert checkpoints.read(file, {}, ())[1]["lag"].tolist() == [0, 1, 2]
