"""Curves of accuracy for TensorBoard, of runs in training beside finished ones."""

from __future__ import annotations

import os
import subprocess
import sys
from argparse import Namespace
from pathlib import Path

import pandas as pd
import psutil
import pytest
from tensorboard.backend.event_processing.event_multiplexer import EventMultiplexer

from outagefl.commands.watch import TAG, Curves, execute
from outagefl.errors import OutageflError
from tests.support.recorded_results import write
from tests.workflow.conftest import REPOSITORY


def curves(folder: Path) -> dict[str, list[tuple[int, float]]]:
    """Run → round and accuracy, as TensorBoard reads them."""
    events = EventMultiplexer().AddRunsFromDirectory(str(folder)).Reload()
    return {run: [(point.step, round(point.value, 3)) for point in events.Scalars(run, TAG)] for run in events.Runs()}


def test_a_curve_grows_during_the_training_and_is_whole_afterwards(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    shown = Curves(tmp_path / "curves")
    shown.update()  # before there is anything
    write("results/.locks/sfg-s0.5.lock", "")
    write(
        "results/logs/train/a.log",
        "08:00:00 sfg-s0.5: round 2/6, accuracy 0.250, ETA 9 s\n08:00:00 gone: round 1/6, accuracy 0.1, ETA 9 s\n",
    )
    shown.update()
    assert curves(tmp_path / "curves") == {"sfg-s0.5": [(2, 25)]}

    with open("results/logs/train/a.log", "a") as log:
        log.write("08:00:04 sfg-s0.5: round 4/6, accuracy 0.500, ETA 4 s\n")
    shown.update()
    assert curves(tmp_path / "curves") == {"sfg-s0.5": [(2, 25), (4, 50)]}

    Path("results/.locks/sfg-s0.5.lock").unlink()
    folder = Path("results/runs/sfg/sfg-s0.5")
    write(f"{folder}/run.json", "{}")
    rows = [(round_, float(round_), client, "accuracy", round_ / 8) for round_ in range(1, 7) for client in (-1, 0)]
    table = pd.DataFrame(rows, columns=["round", "time", "client", "metric", "value"])
    table.to_parquet(folder / "metrics.parquet")
    shown.update()
    assert curves(tmp_path / "curves") == {"sfg-s0.5": [(round_, 12.5 * round_) for round_ in range(1, 7)]}


@pytest.mark.slow
def test_killing_the_command_ends_its_server(tmp_path: Path) -> None:
    environment = os.environ | {"PYTHONPATH": str(REPOSITORY / "workflow")}
    words = [sys.executable, "-m", "outagefl", "watch", "--port", "0"]
    with subprocess.Popen(words, cwd=tmp_path, env=environment, stderr=subprocess.PIPE, text=True) as command:
        assert any("http://localhost:" in line for line in command.stderr)
        servers = psutil.Process(command.pid).children(recursive=True)
        command.terminate()
        status = command.wait(60)

    _, survivors = psutil.wait_procs(servers, timeout=10)
    for server in survivors:
        server.terminate()
    assert servers
    assert (status, survivors) == (0, [])


def test_without_tensorboard_the_error_says_what_to_install(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "tensorboard", None)
    with pytest.raises(OutageflError, match=r"extra 'watch'.*pip install tensorboard"):
        execute(Namespace(port="6006"))
