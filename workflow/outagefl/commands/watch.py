"""Show the score of running and finished runs in TensorBoard, until you press Ctrl-C.

The page is reachable only from this machine. The command only reads the logs and metrics in results/, so the training
itself may run elsewhere.
"""

import argparse
import subprocess
import sys
import time
from importlib.util import find_spec
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from outagefl.analysis.measurements.runs import curve
from outagefl.commands.common.arguments import RESULTS
from outagefl.commands.common.signals import sigterm_as_interrupt
from outagefl.errors import OutageflError
from outagefl.execution.orchestration.job_log import training_scores
from outagefl.execution.store.run_folder import is_finished
from outagefl.simulation.metric_info import SCORE, read_objective

TAG = "accuracy in %"  # of runs with the default score
SECONDS = 5  # from one look at the results to the next


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    parser.add_argument("--port", default="6006", help="the port of the page; default: %(default)s")


@sigterm_as_interrupt()
def execute(arguments: argparse.Namespace) -> int:
    """Serve the page; returns the exit status. Raises OutageflError without TensorBoard."""
    if find_spec("tensorboard") is None:
        raise OutageflError(
            "watch needs TensorBoard, which is not installed; install outagefl with its extra 'watch', "
            f"or run: {sys.executable} -m pip install tensorboard"
        )
    with TemporaryDirectory() as folder:
        curves = Curves(Path(folder))
        page = ["--logdir", folder, "--host", "localhost", "--port", arguments.port, "--reload_interval", str(SECONDS)]
        server = subprocess.Popen([sys.executable, "-m", "tensorboard.main", *page])
        try:
            while server.poll() is None:
                curves.update()
                time.sleep(SECONDS)
            return server.returncode
        except KeyboardInterrupt:
            return 0
        finally:
            server.terminate()
            server.wait()


def _tag(score: str, unit: str) -> str:
    """Return the title of a chart. Runs with different scores get different charts."""
    return f"{score} in {unit}" if unit else score


class Curves:
    """The score of every run, in files for TensorBoard."""

    def __init__(self, folder: Path) -> None:
        from torch.utils.tensorboard import SummaryWriter  # noqa: PLC0415 (torch takes seconds)

        self._folder, self._writer_class = folder, SummaryWriter
        self._writers: dict[str, Any] = {}  # of runs in training
        self._written: dict[str, int] = {}  # their last rounds
        self._finished: set[Path] = set()

    def update(self) -> None:
        """Add what is new. A run in training has a lock, and its log has a score every few seconds."""
        in_training = {lock.stem for lock in RESULTS.glob(".locks/*.lock")}
        for log in RESULTS.glob("logs/train/*.log") if in_training else ():
            text = log.read_text(encoding="utf-8", errors="replace")
            for name, round_, score, unit, value in training_scores(text):
                if name in in_training and round_ > self._written.get(name, 0):
                    if name not in self._writers:
                        self._writers[name] = self._writer_class(self._folder / name)
                    self._writers[name].add_scalar(_tag(score, unit), value, round_)
                    self._written[name] = round_
        for writer in self._writers.values():
            writer.flush()
        for run in set(RESULTS.glob("runs/*/*")) - self._finished:
            if is_finished(run):
                if run.name in self._writers:
                    self._writers.pop(run.name).close()
                metric = read_objective(run).score
                with self._writer_class(self._folder / run.name, purge_step=0) as writer:  # in place of what was there
                    for point in curve(run, SCORE).itertuples():
                        writer.add_scalar(_tag(metric.name, metric.unit), point.value, point.round)
                self._finished.add(run)
