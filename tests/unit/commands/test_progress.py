"""What is seen in place of Snakemake's output: how far everything is, notes and errors."""

from __future__ import annotations

import os
import pty
import re
import subprocess
import sys
import time
from pathlib import Path
from select import select

import pytest

from outagefl import live
from outagefl.commands.common import progress
from outagefl.commands.common.progress import Progress
from outagefl.execution.cache.fingerprint import PACKAGE
from outagefl.execution.orchestration.events import FAILED, FINISHED, PLANNED, STARTED, Event
from tests.support.recorded_results import write

RUNS = [f"runs/sfg/sfg-digits-s{seed}" for seed in range(4)]
SECONDS = {
    "train/sfg": dict.fromkeys(RUNS[:2], 60.0),
    "train/more": dict.fromkeys(RUNS[2:], 60.0),
    "runs/quick": {"runs/quick": 10.0},
}


def planned(*, has_costs: bool = True) -> Progress:
    """The jobs of ``SECONDS``, numbered from 7."""
    shown = Progress(lambda job: SECONDS[job.name], 1, has_costs=has_costs)
    for number, (name, parts) in enumerate(SECONDS.items(), 7):
        shown.update(Event(PLANNED, number, name, f"results/logs/{name}.log", [run for run in parts if run in RUNS]))
    return shown


class Clock:
    """A time that tests set, in the clock of files."""

    def __init__(self) -> None:
        self.now = 1e9

    def __call__(self) -> float:
        return self.now


@pytest.fixture
def clock(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Clock:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(progress, "time", clock := Clock())
    return clock


def log(job: str, text: str, clock: Clock) -> None:
    write(f"results/logs/{job}.log", text)
    os.utime(f"results/logs/{job}.log", (clock.now, clock.now))


def minutes_left(shown: Progress) -> float:
    count, unit = next(iter(shown.lines())).split()[1:3]
    return float(count) / {"s": 60, "min": 1, "h": 1 / 60}[unit]


def test_no_time_is_promised_for_unknown_data_until_the_speed_is_observed(clock: Clock) -> None:
    shown = planned(has_costs=False)
    shown.update(Event(STARTED, 7))
    assert next(shown.lines()) == "Measuring the speed. 0 of 4 runs are trained."
    clock.now += 60
    assert next(shown.lines()).startswith("Measuring the speed.")
    log("train/sfg", "08:01:00 sfg-digits-s0: round 5/20, accuracy 0.512, ETA 180 s\n", clock)
    clock.now += 60
    assert next(shown.lines()).startswith("About ")


def test_the_time_left_follows_the_speed_of_this_machine(clock: Clock) -> None:
    shown = planned()
    log("train/sfg", "08:00:00 sfg-digits-s0: round 29/30, accuracy 0.900, ETA 1 s\n", clock)  # of an earlier attempt
    clock.now += 10
    shown.update(Event(STARTED, 7))
    assert minutes_left(shown) == pytest.approx(250 / 60, rel=0.1)  # by recorded costs
    assert list(shown.lines())[1:] == ["  Snakemake prepares the next jobs."]

    clock.now += 60  # a quarter of a run in a minute: four times slower than recorded
    log("train/sfg", "08:01:00 sfg-digits-s0: round 5/20, accuracy 0.512, ETA 180 s\n", clock)
    assert list(shown.lines())[1] == "  sfg-digits-s0: round 5/20, accuracy 0.512, ETA 180 s"
    assert minutes_left(shown) == pytest.approx(4 * 235 / 60, rel=0.2)

    clock.now += 420
    shown.update(Event(FINISHED, 7))
    assert next(iter(shown.lines())).endswith("2 of 4 runs are trained.")
    assert minutes_left(shown) == pytest.approx(4 * 130 / 60, rel=0.1)


def test_rounds_from_a_checkpoint_do_not_count_as_speed(clock: Clock) -> None:
    write("results/.checkpoints/sfg/sfg-digits-s0.pt", 'digest\n{"round": 80}\n')
    shown = planned()
    shown.update(Event(STARTED, 7))
    clock.now += 30  # half of the 20 rounds that were left, in half of their expected time
    log("train/sfg", "08:00:30 sfg-digits-s0: round 90/100, accuracy 0.512, ETA 30 s\n", clock)
    assert minutes_left(shown) == pytest.approx(220 / 60, rel=0.1)
    assert shown.share == pytest.approx(30 / 250)


def test_a_job_that_fails_is_not_waited_for_unless_it_is_tried_again(clock: Clock) -> None:
    shown = planned()
    shown.update(Event(STARTED, 7))
    shown.update(Event(FAILED, 7))
    assert minutes_left(shown) == pytest.approx(130 / 60, rel=0.1)
    shown.update(Event(STARTED, 7))
    assert minutes_left(shown) == pytest.approx(250 / 60, rel=0.1)


def test_a_warning_in_the_logs_of_running_jobs_is_shown_once(tmp_path, monkeypatch, capsys) -> None:
    monkeypatch.chdir(tmp_path)
    shown, view, warning = planned(), live.View(), "outagefl: warning: the model cnn trains with plain PyTorch"
    Path("results/logs/train").mkdir(parents=True)
    for job, name in enumerate(("sfg", "more"), 7):
        shown.update(Event(STARTED, job))
        log = Path(f"results/logs/train/{name}.log")
        log.write_text(f"08:00:00 {warning}\n08:00:01 trains\n")
        os.utime(log, (2e9, 2e9))
    list(shown.lines())
    shown.show_warnings(view)
    assert capsys.readouterr().err == f"{warning}\n"
    assert shown.read(warning, view)  # the workflow repeats it at its end
    assert not capsys.readouterr().err


FOLLOW = """
import sys
from outagefl import live
from outagefl.commands.common.progress import Progress
live.SECONDS = {True: 0.1, False: 0.1}
from outagefl.commands.common.display import display
shown = Progress(lambda job: {"runs/sfg/a": 1.0}, 1)
with display(lambda: shown.share) as view:
    command = ["sh", "-c", "exec >&2; " + sys.argv[1]]
    sys.exit(live.follow(command, lambda line: shown.read(line, view), shown.lines, view))
"""
FAILS = f"""
echo "outagefl: note: local: svhn: not read"; echo "Building DAG of jobs..."
echo '{Event(PLANNED, 7, missing=["runs/sfg/a"]).line()}'; echo '{Event(STARTED, 7).line()}'; sleep 0.5
echo "Error in rule train:"; echo '{Event(FAILED, 7).line()}'
echo "08:00:00 a: round 1/2"; echo "outagefl: 1 of 2 runs failed"; echo "    no idea"; echo "===="
echo "Exiting because a job execution failed."; echo "outagefl: results/logs/train/sfg.log: 1 of 2 runs failed"
echo "    no idea"; exit 1
"""


def printed(script: str, terminal: str) -> tuple[int, str]:
    """The exit status and what a ``terminal`` of this kind gets while a shell script plays Snakemake."""
    screen, end = pty.openpty()
    environment = {**os.environ, "PYTHONPATH": str(PACKAGE.parent), "TERM": terminal}
    process = subprocess.Popen([sys.executable, "-c", FOLLOW, script], stderr=end, env=environment)
    text = b""
    while process.poll() is None or select([screen], [], [], 0.5)[0]:
        if select([screen], [], [], 0.1)[0]:
            text += os.read(screen, 10_000)
    os.close(screen)
    os.close(end)
    return process.wait(), text.decode().replace("\r", "")


@pytest.mark.slow
def test_notes_and_errors_stay_and_all_else_is_drawn_again_in_place() -> None:
    status, text = printed(FAILS, "xterm")
    assert status == 1
    assert "0 of 1 run is trained" in text
    kept = [""]  # the screen
    for part in re.split(r"(\x1b\[[\d;?]*\w|\n)", text):
        if part == "\n":
            kept.append("")
        elif part == "\x1b[1A":
            assert kept.pop() == ""
        elif part == "\x1b[2K":
            kept[-1] = ""
        elif not part.startswith("\x1b"):
            kept[-1] += part
    told = ["outagefl: note: local: svhn: not read", "outagefl: 1 of 2 runs failed", "    no idea"]
    assert list(filter(None, kept)) == [*told, "outagefl: results/logs/train/sfg.log: 1 of 2 runs failed"]


@pytest.mark.slow
def test_without_a_terminal_a_line_says_how_far_it_is() -> None:
    _, text = printed(FAILS, "dumb")
    assert re.search(r"^\d\d:\d\d  About \S+ s left. 0 of 1 run is trained.  Snakemake prepares", text, re.MULTILINE)
    assert "\x1b" not in text


@pytest.mark.slow
def test_what_snakemake_says_is_shown_when_it_fails_before_any_job() -> None:
    status, text = printed("echo 'Building DAG'; echo 'unrecognized arguments: --corse'; exit 2", "dumb")
    assert status == 2
    assert text.endswith("Building DAG\nunrecognized arguments: --corse\n")


@pytest.mark.slow
def test_jobs_that_outlive_snakemake_are_not_waited_for() -> None:
    started = time.monotonic()
    assert printed("sleep 100 & exit 0", "dumb")[0] == 0
    assert time.monotonic() - started < 90
